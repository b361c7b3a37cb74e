/** Stand-ins for the tools. Each creates the objects that its source does, and resolves to the output of the gate that stopped it, if any. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isReady } from '../controllers/objects.js';
import { NODES, recipe, recipePath } from './cluster.js';

const MERGE = 'application/merge-patch+json';
const newBoot = () => ({ status: { nodeInfo: { bootID: crypto.randomUUID() } } });

async function upgrade({ kubectl, plane }, node, drainFlags = '') {
  await kubectl(`drain ${node} --ignore-daemonsets --timeout 5m ${drainFlags}`.trim());
  await plane.call('PATCH', `/api/v1/nodes/${node}/status`, newBoot(), MERGE);
  await kubectl(`uncordon ${node}`);
}

/** Runs a container's command on this machine while the pod of its Job runs. The folder stands in for the mounted Secret. */
async function runJob({ apply, untilPods, runAs, folder }, job, { command, args }, mountPath, variables = {}) {
  const { name, namespace } = job.metadata;
  await apply(job);
  await untilPods((pods) => pods.some((pod) => pod.metadata.labels['job-name'] === name && (isReady(pod) || pod.status.containerStatuses)));
  const words = [...command, ...args.map((text) => text.replace(`${mountPath}/`, `${folder}/`))];
  return runAs(namespace, job.spec.template.spec.serviceAccountName, words, variables);
}

const deleteJob = ({ kubectl }, { metadata }) => kubectl(`-n ${metadata.namespace} delete job ${metadata.name} --cascade=foreground`);

const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };

export async function installUpgradeController({ apply, kubectl }) {
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  await apply(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'system-upgrade' } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'system-upgrade', namespace: 'system-upgrade' } },
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'plans.upgrade.cattle.io' },
      spec: { group: 'upgrade.cattle.io', scope: 'Namespaced', names: { kind: 'Plan', plural: 'plans' }, versions },
    },
  );
  await kubectl('wait --for=condition=Established crd/plans.upgrade.cattle.io');
}

/** rancher/system-upgrade-controller `pkg/upgrade/job/job.go`. */
function jobOf({ metadata: { name, namespace }, spec: { serviceAccountName, prepare, upgrade: container } }, node) {
  const labels = {
    'upgrade.cattle.io/controller': 'system-upgrade-controller',
    'upgrade.cattle.io/node': node,
    'upgrade.cattle.io/plan': name,
  };
  const spec = {
    serviceAccountName,
    hostNetwork: true,
    restartPolicy: 'Never',
    nodeSelector: { 'kubernetes.io/hostname': node },
    tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' }],
    volumes: [{ name: 'host-root', hostPath: { path: '/' } }],
    initContainers: [{ name: 'prepare', ...prepare }],
    containers: [{ name: 'upgrade', ...container, volumeMounts: [{ name: 'host-root', mountPath: '/host' }] }],
  };
  const metadata = { name: `apply-${name}-on-${node}`, namespace, labels };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template: { metadata: { labels }, spec } } };
}

export async function upgradeController(cluster, isBad) {
  const [binding, plan] = recipe('system-upgrade-plan.yaml');
  const report = (status, reason, applying) =>
    cluster.apply(binding, { ...plan, status: { applying, conditions: [{ type: 'Complete', status, reason }] } });
  await report('True', 'Complete', []);
  await cluster.collect();
  for (const node of NODES) {
    await report('False', 'SyncJob', [node]);
    const job = jobOf(plan, node);
    const { passed, output } = await runJob(cluster, job, plan.spec.prepare, plan.spec.secrets[0].path, { SYSTEM_UPGRADE_NODE_NAME: node });
    if (passed) await upgrade(cluster, node, '--pod-selector !upgrade.cattle.io/controller');
    await deleteJob(cluster, job);
    if (!passed) return output;
    if (isBad) await cluster.breakNode(node);
  }
  return undefined;
}

/** siderolabs/omni `talosupgrade/status.go`. */
export async function omni(cluster, isBad) {
  const [job] = recipe('omni-job.yaml');
  Object.assign(job.metadata, { name: 'omni-healthcheck-premortem', labels: { 'app.kubernetes.io/name': 'omni-health-checker' } });
  const [container] = job.spec.template.spec.containers;
  await cluster.collect();
  for (const node of NODES) {
    const { passed, output } = await runJob(cluster, job, container, container.volumeMounts[0].mountPath);
    await deleteJob(cluster, job);
    if (!passed) return output;
    await upgrade(cluster, node);
    if (isBad) await cluster.breakNode(node);
  }
  return undefined;
}

/** The order of kubernetes-sigs/kubespray `roles/upgrade`, in real Ansible. A bad node is drained and broken beforehand. */
export async function kubespray({ folder, plane, kubectl, collect, breakNode, runAs }, isBad) {
  const tasks = [
    { command: '{{ kubectl }} drain {{ inventory_hostname }} --ignore-daemonsets --timeout 5m' },
    { command: `{{ kubectl }} patch node {{ inventory_hostname }} --subresource status -p '${JSON.stringify(newBoot())}'` },
    { include_tasks: '{{ item }}', loop: '{{ post_upgrade_hooks }}' },
  ];
  const vars = { kubectl: `kubectl --kubeconfig ${plane.kubeconfig}`, needs_cordoning: true };
  writeFileSync(join(folder, 'upgrade.json'), JSON.stringify([{ hosts: 'kube_node', serial: 1, gather_facts: false, vars, tasks }]));
  const settings = '[all:vars]\nansible_connection=local\nansible_python_interpreter={{ ansible_playbook_python }}';
  writeFileSync(join(folder, 'hosts.ini'), ['[kube_control_plane]', 'server', '[kube_node]', ...NODES, settings].join('\n'));
  await collect();
  if (isBad) await kubectl(`drain ${NODES[0]} --ignore-daemonsets`).then(() => breakNode(NODES[0]));
  const extra = `{post_upgrade_hooks: ['${recipePath('kubespray-hook.yml')}'], premortem_since: '${folder}/before.json'}`;
  const command = ['bash', '-c', 'set -o pipefail; ansible-playbook -i hosts.ini upgrade.json -e "$0" </dev/null 2>&1 | cat', extra];
  const { passed, output } = await runAs('premortem', 'gate', command);
  return passed ? undefined : output;
}
