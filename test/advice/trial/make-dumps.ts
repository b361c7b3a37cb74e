/**
 * Usage: tsx test/advice/trial/make-dumps.ts MANIFESTS_FOLDER DUMPS_FOLDER
 *
 * Applies each NAME.yaml to the namespace NAME of a real control plane with emulated kubelets, and saves the cluster as NAME.json.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { loadAll, YAML11_SCHEMA } from 'js-yaml';
import { type Json, startControlPlane } from '../../lab/controllers/control-plane.js';
import { startFakeKubelets } from '../../lab/controllers/kubelets.js';

interface ApiObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid: string; readonly creationTimestamp: string };
  readonly spec: Json & { readonly resources?: { readonly requests: Json }; readonly claimRef?: { readonly namespace: string } };
  readonly status: Json;
}

const WEBHOOKS = 'validatingwebhookconfigurations,mutatingwebhookconfigurations';
const WORKLOADS = 'deployments,statefulsets,daemonsets,replicasets';
const DUMPED = `nodes,namespaces,pods,${WORKLOADS},services,endpointslices,pdb,hpa,pvc,pv,configmaps,${WEBHOOKS}`;
/** No container runs, so nothing needs these kinds. An APIService without its server would break discovery. */
const SKIPPED = /^(Namespace|Secret|CustomResourceDefinition|OperatorConfiguration|APIService|(Cluster)?Role(Binding)?)$/;

const [manifests, dumps] = process.argv.slice(2);
if (!manifests || !dumps) throw new Error('usage: make-dumps.ts MANIFESTS_FOLDER DUMPS_FOLDER');

const plane = await startControlPlane({
  serverFlags: {
    'disable-admission-plugins': 'MutatingAdmissionWebhook,ValidatingAdmissionWebhook',
    'service-cluster-ip-range': '10.96.0.0/16',
    // The lab shortens these timeouts. The dumps need the defaults.
    'default-not-ready-toleration-seconds': '300',
    'default-unreachable-toleration-seconds': '300',
  },
  managerFlags: { 'node-monitor-grace-period': '50s', 'pvclaimbinder-sync-period': '1s' },
});

async function kubectl(args: readonly string[], input?: string): Promise<string> {
  const { status, out, err } = await plane.kubectl(args, input);
  if (status !== 0) throw new Error(`kubectl ${args.join(' ')}: ${err}`);
  return out;
}

const listOf = (items: readonly unknown[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2);

/** Gives each unbound claim a network volume that any node can attach. */
async function provision(namespace: string): Promise<void> {
  for (const { metadata, spec } of await plane.list<ApiObject>(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`)) {
    if (spec['volumeName']) continue;
    await plane.call('POST', '/api/v1/persistentvolumes', {
      metadata: { name: `pvc-${metadata.uid}` },
      spec: {
        capacity: spec.resources?.requests,
        accessModes: spec['accessModes'],
        storageClassName: spec['storageClassName'],
        claimRef: { namespace, name: metadata.name, uid: metadata.uid },
        csi: { driver: 'disk.csi.example.com', volumeHandle: metadata.uid },
      },
    });
  }
}

async function untilReady(namespace: string): Promise<void> {
  for (let tries = 0; tries < 180; tries++) {
    await provision(namespace);
    const lists = ['deployments', 'statefulsets'].map((kind) => plane.list<ApiObject>(`/apis/apps/v1/namespaces/${namespace}/${kind}`));
    const workloads = (await Promise.all(lists)).flat();
    // This pause also lets EndpointSlices and budgets catch up with the last pod.
    await pause(1500);
    if (workloads.every(({ spec, status }) => (status['readyReplicas'] ?? 0) === spec['replicas'])) return;
  }
  throw new Error(`${namespace} is not ready:\n${await kubectl(['-n', namespace, 'get', 'events'])}`);
}

/** The emulated kubelet stamps all conditions when the pod is Ready, which would read as a start that takes no time. */
async function restoreStartTimes(namespace: string): Promise<void> {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  for (const { metadata } of await plane.list<ApiObject>(path)) {
    const startTime = metadata.creationTimestamp;
    const conditions = ['PodScheduled', 'Initialized'].map((type) => ({ type, lastTransitionTime: startTime }));
    await plane.call(
      'PATCH',
      `${path}/${metadata.name}/status`,
      { status: { startTime, conditions } },
      'application/strategic-merge-patch+json',
    );
  }
}

/** A dump with pods of only one namespace would read as incomplete. */
async function addKubeProxy(): Promise<void> {
  const labels = { 'k8s-app': 'kube-proxy' };
  const containers = [{ name: 'kube-proxy', image: 'registry.k8s.io/kube-proxy:v1.34.3' }];
  const template = { metadata: { labels }, spec: { containers, tolerations: [{ operator: 'Exists' }] } };
  await plane.call('POST', '/apis/apps/v1/namespaces/kube-system/daemonsets', {
    metadata: { name: 'kube-proxy', labels },
    spec: { selector: { matchLabels: labels }, template },
  });
  await kubectl(['-n', 'kube-system', 'rollout', 'status', 'daemonset/kube-proxy', '--timeout=3m']);
}

const namespaceOf = ({ kind, metadata, spec }: ApiObject) =>
  kind === 'Namespace' ? metadata.name : kind === 'PersistentVolume' ? spec.claimRef?.namespace : metadata.namespace;

await startFakeKubelets(plane).add([1, 2, 3].map((number) => ({ name: `worker-${number}` })));
await addKubeProxy();
mkdirSync(dumps, { recursive: true });
const finished = new Set<string | undefined>();
for (const file of readdirSync(manifests).filter((name) => name.endsWith('.yaml'))) {
  const project = basename(file, '.yaml');
  const objects = loadAll(readFileSync(join(manifests, file), 'utf8'), { json: true, schema: YAML11_SCHEMA }) as (ApiObject | null)[];
  await kubectl(['create', 'namespace', project]);
  await kubectl(['-n', project, 'create', '--validate=false', '-f', '-'], listOf(objects.filter((one) => one && !SKIPPED.test(one.kind))));
  await untilReady(project);
  await restoreStartTimes(project);
  const { items } = JSON.parse(await kubectl(['get', DUMPED, '-A', '-o', 'json'])) as { items: ApiObject[] };
  // The namespaces of earlier projects may still be terminating, and their volumes are retained.
  writeFileSync(join(dumps, `${project}.json`), listOf(items.filter((item) => !finished.has(namespaceOf(item)))));
  await kubectl(['delete', WEBHOOKS, '--all']);
  await kubectl(['delete', 'namespace', project, '--wait=false']);
  finished.add(project);
  console.log(project);
}
process.exit(0);
