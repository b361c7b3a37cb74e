/** The control plane, etcd, certificates and plans that do not end. */
import {
  type FixCases,
  ACCEPTS,
  before,
  beside,
  CHECKS,
  configure,
  cures,
  cut,
  exempt,
  EXPLAINS,
  fact,
  first,
  from,
  given,
  last,
  run,
  steps,
  swap,
  upgrade,
} from './case.js';

const etcdFirst = (version: string) => first(`${upgrade('etcd', version)}, gate: etcd-healthy`);
const member = (operation: string, node: string) => `etcd-member, operation: ${operation}, node: ${node}`;
const installer = (name: string) => fact(`controlPlane: { installer: ${name} }`);
const API_SERVERS_FIRST = first(upgrade('kube-apiserver', 'v1.31.4'));
const SERVICE = from('outage/service-unreachable/bad');

export const CONTROL_PLANE: FixCases = {
  'certificate/ends-with-the-change': [
    cures('kubeadm certs renew all', first(`${run('kubeadm certs renew all')}, role: control-plane`)),
    ...given(
      [installer('k3s'), swap('name: apiserver', '$&, node: cp-2')],
      cures('restart the service', first('restart, component: k3s, role: control-plane, batch: 1')),
    ),
    ...given([installer('talos')], cures('Renew the certificate', swap('notAfter: 2026', 'notAfter: 2027'))),
  ],
  'control-plane/controllers-newer': [cures('Upgrade every kube-apiserver first', API_SERVERS_FIRST)],
  'control-plane/flag-replaced': [
    cures('Add the new value', swap('example.com', 'example.com,api')),
    exempt('Remove the old one', 'belongs to a later plan, and no input shows which tokens are still in use'),
  ],
  'control-plane/minor-downgrade': [
    cures('Restore the pre-upgrade', steps('restore, role: control-plane', upgrade('control-plane', 'v1.30.8'))),
    exempt('Rehearse', CHECKS),
  ],
  'control-plane/outside-skew': [
    cures(
      'Finish each minor',
      before('api-2', ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((name) => upgrade(name, 'v1.31.4'))),
    ),
  ],
  'control-plane/skipped-minor': [cures('Add a separate upgrade step', before('upgrade', upgrade('control-plane', 'v1.30.14')))],
  'etcd/auth-rolling-upgrade': [
    cures('Disable authentication', configure('etcd/authEnabled: false')),
    ...given(
      [swap('external', 'stacked')],
      cures(
        'stop all members',
        before('etcd', 'restart, component: etcd, operation: stop, role: control-plane'),
        swap('to: 3.5.21', '$&, role: control-plane'),
      ),
    ),
  ],
  'etcd/dead-member-listed': [
    cures('Add an etcd-member remove step', before('new-1', member('remove', 'cp-1')), before('new-2', member('remove', 'cp-2'))),
    ...given(
      [steps('remove, node: cp-1, mode: abrupt')],
      cures('etcdctl member remove', last(`${run('etcdctl member remove 8e9e05c52164694d')}, affects: {}`)),
      cures('kubeadm reset', first(`${run('kubeadm reset -f')}, affects: { nodes: [cp-1] }`)),
    ),
    ...given(
      [installer('k3s'), steps('remove, node: cp-1, mode: abrupt')],
      cures('delete the Node', steps('shutdown, node: cp-1, mode: abrupt', run('kubectl delete node cp-1'))),
    ),
  ],
  'etcd/defragmented-while-joining': [
    cures('separate windows', swap(/.*id: defrag.*\n/, '')),
    cures('upgrade to ... first', etcdFirst('3.5.23')),
  ],
  'etcd/flag-removed': [
    cures('Remove the flag', configure('etcd/flags: {}')),
    cures('use its replacement ... --watch-progress', configure('etcd/flags: { feature-gates: InitialCorruptCheck=true }')),
  ],
  'etcd/learner-promotion-lost': [cures('Upgrade to the latest 3.5', etcdFirst('3.5.26'))],
  'etcd/members-do-not-mix': [
    cures('Upgrade all members', etcdFirst('3.6.11')),
    cures('set etcd.local.imageTag', swap('3.6.6', '3.6.11')),
    exempt('install a later patch ... its etcd version', 'no input says which etcd a later patch of kubeadm installs'),
  ],
  'etcd/no-health-endpoints': [
    cures('Upgrade etcd', etcdFirst('3.5.11')),
    exempt('let kubeadm choose', 'the inventory has no field for local.imageTag'),
  ],
  'etcd/restored-alone': [
    cures('restore the same snapshot on every member', swap('node: cp-1', 'role: control-plane')),
    cures('To repair one member', steps(member('remove', 'cp-1'), member('add', 'cp-1'))),
    cures('remove the others first', first(member('remove', 'cp-2'), member('remove', 'cp-3'))),
    cures('add them again afterwards', last(member('add', 'cp-2'), member('add', 'cp-3'))),
  ],
  'etcd/skipped-minor': [cures('each intermediate minor', etcdFirst('3.5.26'))],
  'etcd/upgraded-along': [
    cures('Upgrade etcd', etcdFirst('3.5.26')),
    cures('set etcd.local.imageTag', swap('3.5.16', '3.5.26')),
    exempt('The latest 1.33 patches', EXPLAINS),
  ],
  'kubelet/newer-than-apiserver': [
    cures('Upgrade all API servers', API_SERVERS_FIRST),
    ...given([steps(upgrade('kube-apiserver', 'v1.29.9'))], cures('start with the kubelets', first(upgrade('kubelet', 'v1.29.9')))),
  ],
  'outage/etcd-no-quorum': [
    ...given(
      [swap(/.*name: cp-3.*\n/, ''), swap(', cp-3', ''), steps('reboot, node: cp-1, mode: graceful')],
      cures('Add a third member', first('add, node: cp-3, role: control-plane, gate: etcd-healthy')),
    ),
    cures('Stop one member ... Wait until', swap('4m', '4m, batch: 1, gate: etcd-healthy')),
    ...given([cut('cp-1, cp-2')], cures('Keep a majority', cut('cp-1'))),
    exempt('Announce the downtime', ACCEPTS),
    exempt('With a single member ... snapshot', ACCEPTS),
  ],
  'plan/gate-never-holds': [
    cures('Enable the member', from('plan/gate-never-holds/good')),
    cures('change the condition', swap('lb-member-up', 'apiserver-ready')),
    ...given(
      [steps('shutdown, node: cp-1, wait: 2m', 'gate, gate: node-ready')],
      cures('start it before the gate', swap('action: gate', 'action: start, node: cp-1')),
    ),
    ...given(
      [
        from('outage/dns-resolution/bad'),
        swap(', keepAliveInterval: 1800s', ''),
        swap('f5-bigip', 'haproxy'),
        swap('serviceDownAction: none', 'onMarkedDown: none'),
        swap('endpoints-in-api', 'endpoints-on-nodes'),
      ],
      cures('restart kube-proxy', before('move-a', 'restart, component: kube-proxy')),
    ),
    ...given(
      [SERVICE, steps('cordon, role: worker', 'evict, pods: web', 'gate, gate: pods-ready')],
      cures('uncordon an eligible node', swap('action: gate', 'action: uncordon, node: worker-3')),
    ),
    ...given(
      [from('outage/pods-pending/bad'), steps('rollout, workload: search, gate: pods-ready')],
      cures('use maxSurge: 0', beside('replicas', 'strategy: { maxSurge: 0, maxUnavailable: 1 }')),
    ),
  ],
  'plan/call-fails': [
    ...given(
      [
        steps(
          'reboot, nodes: [cp-1, cp-2, cp-3], duration: 4m, async: true, wait: 2m',
          'scale, workload: shop/api, replicas: 3, onFailure: stop',
        ),
      ],
      cures('Repeat the call', swap(', onFailure: stop', '')),
    ),
    cures('Move the step', from('plan/call-fails/good')),
    exempt('A webhook keeps working', EXPLAINS),
  ],
  'plan/deadline-too-short': [
    cures('Raise the timeout ... attempts', from('plan/deadline-too-short/good')),
    exempt('earlyEnd.howToState', 'states a fact, and changes no step'),
  ],
  'plan/controller-cannot-act': [
    cures('Make the controller Ready', from('plan/controller-cannot-act/good')),
    exempt('Install the controller', 'belongs to a warning'),
    exempt('Find out who has locked or paused', 'belongs to a warning'),
  ],
  'plan/left-degraded': [
    cures('Add a step that reverts the change', last('restart, component: kube-scheduler, operation: start')),
    exempt('If the change is meant to stay, accept', ACCEPTS),
  ],
  'plan/step-never-ends': [
    cures('Restore the unavailable', before('out', 'start, node: cp-1, gate: etcd-healthy')),
    cures('remove the dead member first', from('plan/step-never-ends/good')),
  ],
};
