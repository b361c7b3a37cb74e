/** Outages of workloads and drains. */
import {
  type FixCases,
  ACCEPTS,
  EXPLAINS,
  before,
  beside,
  CHECKS,
  configure,
  cures,
  cut,
  drain,
  exempt,
  fact,
  file,
  first,
  from,
  given,
  last,
  reduces,
  run,
  steps,
  swap,
} from './case.js';

const SERIAL = swap(/duration: \dm/, '$&, batch: 1, gate: pods-ready');
const DNS = from('outage/workload-below-budget/bad');
const NO_BUDGET = swap(/.*budget:.*\n/, '');
const SPARE = swap(/( {4}- \{ name: worker-)b(.*\n)/, '$&$1c$2');
const scale = (workload: string, replicas: number) => `scale, workload: ${workload}, replicas: ${replicas}, gate: pods-ready`;
const KEEP_TWO = swap('replicas: 0', 'replicas: 2');
const cordonAndDrain = (nodes: string) => steps('cordon, role: worker', `drain, nodes: [${nodes}], flags: { ignoreDaemonsets: true }`);
const NO_CORDON = swap(/.*action: cordon.*\n/, '');
const stopKubelets = (nodes: string) => steps(`restart, component: kubelet, operation: stop, nodes: [${nodes}]`);
const DATABASE = [swap('kind: Job', 'kind: StatefulSet'), swap(/job: .*/, "images: ['postgres:16']")];
const DATA_MOUNT = 'mounts: [{ volume: data, type: emptyDir, paths: [/var/lib/postgresql/data] }]';
const DELETE_SECRET = first(run('kubectl -n shop delete secret token'));
const KEEP_SECRET = swap(/.*delete secret.*\n/, '');
const NEEDS_SECRET = file(
  'web.yaml',
  `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop, uid: web }
spec: { template: { spec: { containers: [{ name: web, image: web, envFrom: [{ secretRef: { name: token } }] }] } } }
status: { replicas: 1 }`,
);
const withTemplate = (container, ...objects) => [
  swap(/name: migration\n[^]*backoffLimit: 0 \}/, 'name: web\n      namespace: shop\n      kind: Deployment'),
  file(
    'web.yaml',
    [
      `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop, uid: web }
spec: { template: { spec: { containers: [{ name: web, image: web, ${container} }] } } }
status: { replicas: 1 }`,
      ...objects.map((object) => `{ apiVersion: v1, ${object} }`),
    ].join('\n---\n'),
  ),
];
const policy = (kind, spec) => `kind: ${kind}, metadata: { name: shop, namespace: shop }, spec: ${spec}`;
const TWO_CORES = 'resources: { limits: { cpu: 2 } }';
const UNPROBED = file(
  'web.yaml',
  `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: web, namespace: shop, uid: web }
spec: { replicas: 2, template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: web }] } } }
status: { replicas: 2 }
${[0, 1]
  .map(
    (ordinal) => `---
apiVersion: v1
kind: Pod
metadata: { name: web-${ordinal}, namespace: shop, labels: { app: web }, ownerReferences: [{ kind: StatefulSet, name: web, controller: true }] }
spec: { nodeName: worker-${ordinal + 1}, containers: [{ name: web, image: web }] }
status: { phase: Running, conditions: [{ type: Ready, status: 'True' }], containerStatuses: [{ name: web, ready: true }] }`,
  )
  .join('\n')}`,
);
const WEB = from('outage/service-unreachable/bad');

export const OUTAGES: FixCases = {
  'outage/admission-refused': [
    cures('Exclude kube-system', swap('[kube-system]', '[kube-system, policy]'), swap('OwnNamespace: false', 'OwnNamespace: true')),
    cures('set failurePolicy', configure('webhooks/policy/failurePolicy: Ignore')),
    ...given([steps(drain('worker-a'))], cures("spread the webhook's pods", swap('p-1, node: worker-a', 'p-1, node: worker-b'))),
    exempt('Prepare the command', CHECKS),
  ],
  'outage/data-unavailable': [
    exempt('Drain one node ... database', 'is replaced by the remedy of the add-on'),
    cures('Check recovery with', from('outage/data-unavailable/good')),
  ],
  'outage/dependency-down': [
    cures('Stop the workloads', first(`${scale('web', 0)}, wait: 1m`)),
    cures(
      'an address that fails over',
      swap('node/worker-a', 'service/shop/db'),
      fact('services: [{ name: db, namespace: shop, endpoints: [{ name: a, node: worker-a }, { name: b, node: worker-b }] }]'),
    ),
    ...given(
      [
        swap('node/worker-a', 'service/shop/db'),
        fact('services: [{ name: db, namespace: shop }]'),
        first(`${run('kubectl -n shop delete service db')}, affects: {}`),
      ],
      cures('Keep the object', swap(/.*delete service.*\n/, '')),
    ),
  ],
  'outage/dependency-unavailable': [
    ...given(
      [steps(drain('worker-a'))],
      cures('spread its replicas', swap('replicas: 1', 'replicas: 2'), swap('3.2 }', '$&, { name: registry-1, node: worker-b }')),
      cures('move it before', first('surge, node: worker-a, pods: registry')),
    ),
    ...given([steps(`${scale('registry', 0)}, wait: 1m`, scale('registry', 1))], cures('Keep at least one replica', KEEP_TWO)),
    cures('Pull the images', swap('10.96.0.50:5000', 'docker.io')),
  ],
  'outage/dns-resolution': [
    cures('Move the DNS pods before', swap(/(.*id: reboot-cp-3.*\n)(.*\n)/, '$2$1'), swap('{ node: cp-3', '{ node: worker-1')),
    cures('restart kube-proxy', before('move-a', 'restart, component: kube-proxy')),
    ...given(
      [DNS, NO_BUDGET, swap('replicas: 2', 'replicas: 1'), swap(/.*coredns-b.*\n/, ''), steps(drain('worker-a'))],
      cures('Run at least two', first('cordon, node: worker-a', scale('coredns', 2))),
    ),
    ...given(
      [DNS, NO_BUDGET, swap('node: worker-b', 'node: worker-a'), steps(drain('worker-a'))],
      cures('Spread the DNS replicas', swap('-b, node: worker-a', '-b, node: worker-b')),
    ),
    ...given([DNS, SPARE], reduces('in different batches', SERIAL), cures('Drain their nodes', first(drain('worker-a, worker-b')))),
    ...given([DNS, SPARE, cut('worker-a')], cures('before the network cut', first(drain('worker-a')))),
    ...given(
      [DNS, steps('delete, pods: coredns')],
      cures('Wait until one replica', steps('delete, pods: coredns-a, gate: pods-ready', 'delete, pods: coredns-b')),
    ),
    ...given([DNS, steps(scale('coredns', 0))], cures('Do not scale DNS', KEEP_TWO)),
    ...given([from('dns/overloaded-when-fewer/bad')], reduces('Add DNS replicas', first(scale('coredns', 3)))),
    ...given(
      [DNS, SPARE, NO_BUDGET, beside('provider', 'tolerations: []'), cordonAndDrain('worker-a, worker-b')],
      reduces('Keep a node schedulable', NO_CORDON),
    ),
    ...given(
      [DNS, SPARE, stopKubelets('worker-a, worker-b')],
      cures('Drain a node before ... runtime', first(drain('worker-a, worker-b'))),
    ),
  ],
  'outage/drain-blocked': [
    cures('Relax the PodDisruptionBudget', configure('workloads/web/budget/minAvailable: 1')),
    cures('add a replica', first(scale('web', 3))),
    reduces('Set a drain timeout', swap('ignoreDaemonsets: true', '$&, timeout: 5m')),
    exempt('Plan what to do', CHECKS),
    ...given(
      [swap('minAvailable: 2', 'minAvailable: 1'), cordonAndDrain('worker-1, worker-2')],
      cures('Keep a node schedulable', NO_CORDON),
    ),
    ...given(
      [swap('minAvailable: 2', 'minAvailable: 1'), first('restart, component: kubelet, operation: stop, node: worker-1')],
      cures('Bring the kubelet back', before('drain', 'restart, component: kubelet, operation: start, node: worker-1')),
    ),
  ],
  'outage/drain-failed': [
    ...given(
      [swap('kind: Deployment', 'kind: DaemonSet'), steps('drain, node: worker-1, flags: { ignoreDaemonsets: false }')],
      cures('Add --ignore-daemonsets', swap('false', 'true')),
    ),
    ...given(
      [swap(/.*volumes.*\n/, ''), swap('name: web-a', '$&, unmanaged: true')],
      cures('Add --force', swap('ignoreDaemonsets: true', '$&, force: true')),
    ),
    exempt('Add the required flag ... pod', 'is replaced by the advice on the missing flag'),
    cures('Add --delete-emptydir-data', swap('ignoreDaemonsets: true', '$&, deleteEmptydirData: true')),
    ...given(
      [swap(/volumes: .*/, 'terminationGracePeriodSeconds: 600'), swap('ignoreDaemonsets: true', '$&, timeout: 1m')],
      cures('Set a timeout above', swap('timeout: 1m', 'timeout: 11m')),
    ),
    ...given([from('outage/drain-failed/bad-budgets')], cures('only one selects', swap(', others: [front]', ''))),
    ...given(
      [
        from('outage/data-unavailable/bad'),
        fact('webhooks: [{ name: strimzi-drain-cleaner.strimzi.io, kind: Validating }]'),
        swap(/.*volumes.*\n/, ''),
        steps(drain('worker-a')),
      ],
      cures('Repeat the drain', swap('action: drain', '$&, repeats: true')),
    ),
  ],
  'outage/irreversible-loss': [
    cures('Wait for the Job', first(run('kubectl -n shop wait --for=condition=complete job/migration'))),
    cures('Give future Jobs', from('outage/irreversible-loss/good')),
    ...given(
      [...DATABASE, beside('images', DATA_MOUNT), swap('ignoreDaemonsets: true', '$&, deleteEmptydirData: true')],
      cures('move it to a PersistentVolumeClaim', swap('type: emptyDir', 'type: persistentVolumeClaim')),
    ),
    ...given(
      [...DATABASE, beside('images', 'mounts: []'), beside('images', 'losesData: true')],
      cures(
        'give the workload a',
        swap('mounts: []', DATA_MOUNT),
        swap('losesData: true', ''),
        swap('type: emptyDir', 'type: persistentVolumeClaim'),
      ),
    ),
    exempt('Tolerate the loss', ACCEPTS),
    exempt(
      'Back up the data, or wait until each replica has been copied',
      'no input shows that the data of an unknown application was copied',
    ),
    ...given(
      [WEB, steps('wait, duration: 1m'), DELETE_SECRET, NEEDS_SECRET],
      cures('Create or keep', KEEP_SECRET),
      cures('remove the reference', swap('{ secretRef: { name: token } }', '')),
    ),
    ...given(
      withTemplate(
        'securityContext: { privileged: true }',
        'kind: Namespace, metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: baseline } }',
      ),
      cures('meet the level', swap('privileged: true', '')),
      cures('lower the label', swap('enforce: baseline', 'enforce: privileged')),
    ),
    ...given(
      withTemplate(TWO_CORES, policy('LimitRange', '{ limits: [{ type: Container, max: { cpu: 1 } }] }')),
      cures('within the LimitRange', swap('cpu: 2', 'cpu: 1')),
      cures('widen that', swap('cpu: 1', 'cpu: 2')),
    ),
    ...given(
      withTemplate(TWO_CORES, policy('ResourceQuota', '{ hard: { limits.cpu: 1 } }, status: { used: { limits.cpu: 2 } }')),
      cures('Raise the ResourceQuota', swap('limits.cpu: 1', 'limits.cpu: 8')),
    ),
    ...given(
      withTemplate('resources: {}', policy('ResourceQuota', '{ hard: { limits.cpu: 8 } }')),
      cures('give each container', swap('resources: {}', TWO_CORES)),
    ),
    ...given(
      withTemplate('imagePullPolicy: Never', 'kind: Node, metadata: { name: worker-b }, status: { images: [{ names: [pause] }] }'),
      cures('Load the image', swap('[pause]', '[web]')),
      cures('push it to a registry', swap('Never', 'IfNotPresent')),
    ),
  ],
  'outage/pod-network': [
    cures(
      'select route reflectors',
      first('label, node: cp-1, label: bgp=core', 'configure, set: { networking/routeReflectors/nodeSelector: { bgp: core } }'),
    ),
    reduces('restore the label', last('label, node: cp-1, label: role=reflector')),
  ],
  'outage/pods-pending': [
    cures('Add a temporary node', first('add, node: spare, role: worker')),
    ...given(
      [
        swap(
          '  workloads:\n',
          '$&    - { name: batch, kind: Deployment, replicas: 1, requests: { memory: 6Gi }, pods: [{ name: batch-1, node: worker-2 }] }\n',
        ),
      ],
      cures('scale down', first(`${scale('batch', 0)}, wait: 1m`)),
    ),
    ...given(
      [WEB, steps('drain, role: worker, flags: { ignoreDaemonsets: true }')],
      cures(
        'Use smaller batches. Uncordon',
        steps(drain('worker-1, worker-2, worker-3'), 'uncordon, role: worker', drain('worker-4, worker-5, worker-6')),
      ),
    ),
    ...given(
      [
        WEB,
        swap('count: 6', '$&, labels: { old: a, new: a }'),
        beside('replicas', 'nodeSelector: { old: a }'),
        steps('label, role: worker, label: old-', 'evict, pods: web'),
      ],
      cures('change the nodeSelector or node affinity', swap('{ old: a }', '{ new: a }')),
    ),
    exempt('agree on the downtime', ACCEPTS),
  ],
  'outage/service-unreachable': [
    ...given([swap('mode: abrupt', '$&, unplanned: true')], reduces('Spread the replicas', swap('node: worker-2', 'node: worker-3'))),
    ...given([from('outage/service-unreachable/bad-alone')], cures('run as two pods', first('cordon, node: worker-1', scale('web', 2)))),
    cures('Drain nodes before', first(drain('worker-1'), drain('worker-2'))),
    reduces('in different batches', SERIAL),
    ...given([stopKubelets('worker-1, worker-2')], cures('Drain a node before ... runtime', first(drain('worker-1'), drain('worker-2')))),
    ...given([cut('worker-1')], cures('before the network cut', first(drain('worker-1')))),
    ...given([steps(scale('web', 0))], cures('Keep at least one replica', swap('replicas: 0', 'replicas: 1'))),
    ...given(
      [beside('replicas', 'strategy: { type: Recreate }'), steps('rollout, workload: web')],
      cures('Roll out with', swap('Recreate', 'RollingUpdate, maxUnavailable: 1')),
    ),
    ...given(
      [
        swap(/ {2}workloads:\n(?: {4}.*\n)+/, ''),
        steps('rollout, workload: web'),
        UNPROBED,
        swap('image: web', '$&, ports: [{ containerPort: 80 }]'),
      ],
      cures('Add a readinessProbe', swap('image: web', '$&, readinessProbe: { tcpSocket: { port: 80 } }')),
    ),
    ...given(
      [steps(run('kubectl -n shop set selector service web tier=front'))],
      cures('Change the selector only after', first(run('kubectl -n shop label pod --all tier=front'))),
    ),
    ...given([cordonAndDrain('worker-1, worker-2')], reduces('Keep a node schedulable', NO_CORDON)),
    ...given(
      [
        swap(
          '  loadBalancers:\n',
          '$&    - { name: edge, vendor: haproxy, fronts: shop/web, members: [worker-3, worker-4], monitor: none }\n',
        ),
        swap('protocol: TCP', 'type: NodePort'),
        steps('reboot, node: worker-3'),
      ],
      cures(
        "Disable the node's",
        first('lb-member, loadBalancer: edge, member: worker-3, operation: disable'),
        last('lb-member, loadBalancer: edge, member: worker-3, operation: enable'),
      ),
    ),
    ...given(
      [
        swap(
          / {4}- \{ name: worker, count: 6.*\n/,
          [1, 2, 3].map((n) => `    - { name: worker-${n}, providerID: 'aws:///eu-west-1a/i-${n}' }\n`).join(''),
        ),
        swap('protocol: TCP', 'type: LoadBalancer'),
        steps('reboot, node: worker-3'),
      ],
      cures(
        'Give the node the label',
        first('label, node: worker-3, label: node.kubernetes.io/exclude-from-external-load-balancers=true, wait: 3m'),
        last('label, node: worker-3, label: node.kubernetes.io/exclude-from-external-load-balancers-'),
      ),
      exempt('The script of waves', EXPLAINS),
    ),
    exempt('If a workload has only one pod ... downtime', ACCEPTS),
    ...given(
      [swap('Deployment', 'DaemonSet'), swap('protocol: TCP', 'type: LoadBalancer'), steps('reboot, node: worker-1, mode: graceful')],
      cures('shutdownGracePeriod', swap('count: 6', '$&, kubelet: { shutdownGracePeriod: 30s }')),
    ),
  ],
  'outage/workload-below-budget': [
    ...given(
      [SPARE],
      cures('Drain nodes instead ... pods', first(drain('worker-a, worker-b'))),
      cures('scale up', first(scale('coredns', 3))),
      cures('spread it', swap('node: worker-b', 'node: worker-c')),
    ),
    ...given([SPARE, cut('worker-a, worker-b')], cures('before the network cut', first(drain('worker-a, worker-b')))),
    cures('Use smaller batches', SERIAL),
    ...given([steps(scale('coredns', 0))], cures('Keep as many replicas', KEEP_TWO)),
  ],
};
