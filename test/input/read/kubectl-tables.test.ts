import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, list, POD, readTexts } from './captures.js';

const test = suite('read: kubectl tables');

const NODES = `
NAME   STATUS                        ROLES           AGE   VERSION   INTERNAL-IP   OS-IMAGE           KERNEL-VERSION
cp-1   Ready                         control-plane   9d    v1.30.4   10.0.0.1      Ubuntu 22.04 LTS   5.15.0
w-1    Ready                         <none>          9d    v1.30.4   10.0.0.11     Ubuntu 22.04 LTS   5.15.0
w-2    NotReady,SchedulingDisabled   <none>          9d    v1.29.1   <none>        Ubuntu 22.04 LTS   5.15.0
`;
const PODS = `
NAMESPACE     NAME                   READY   STATUS      RESTARTS     AGE   IP           NODE
kube-system   etcd-cp-1              1/1     Running     0            9d    10.0.0.1     cp-1
kube-system   kube-proxy-bbbbb       1/1     Running     0            9d    10.0.0.1     cp-1
kube-system   kube-proxy-ccccc       1/1     Running     0            9d    10.0.0.11    w-1
shop          web-6d4b75cb6d-bbbbb   1/1     Running     2 (3d ago)   9d    10.244.1.2   w-1
shop          db-0                   1/2     Running     0            9d    10.244.1.3   w-1
shop          import-x7k2p           1/1     Running     0            9d    10.244.1.4   w-1
shop          backup-z7k2p           0/1     Completed   0            9d    10.244.1.5   w-1
`;
const OTHERS = `
$ kubectl -n shop get deploy,pdb,svc -o wide
NAME                  READY   UP-TO-DATE   AVAILABLE   AGE   CONTAINERS   IMAGES   SELECTOR
deployment.apps/web   1/1     1            1           9d    web          web:1    app=web

NAME                                 MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE
poddisruptionbudget.policy/web-pdb   1               N/A               0                     9d
poddisruptionbudget.policy/other     N/A             10%               0                     9d

NAME          TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE   SELECTOR
service/web   ClusterIP   10.96.0.5    <none>        80/TCP    9d    app=web
`;

for (const gap of ['$&', ' ', '\t'])
  test(`nodes and pods are read with gaps of ${JSON.stringify(gap)}, and what is not shown stays unknown`, () => {
    const { nodes, workloads } = clusterOf(...[NODES, PODS].map((text) => text.replace(/ {2,}/g, gap)));
    assert.equal(
      nodes.map((node) => [node.name, node.ready, node.unschedulable, node.kubeletVersion, node.internalIP]),
      [
        ['cp-1', true, false, 'v1.30.4', '10.0.0.1'],
        ['w-1', true, false, 'v1.30.4', '10.0.0.11'],
        ['w-2', false, true, 'v1.29.1', undefined],
      ],
    );
    const { roles, osImage, taints, labels } = nodes[0]!;
    assert.equal([roles, osImage, taints, labels], [['control-plane'], 'Ubuntu 22.04 LTS', undefined, undefined]);
    assert.equal(
      workloads.map(({ name, kind, pods }) => `${name} ${kind} ${pods?.map((pod) => `${pod.node}:${pod.ready}`).join()}`).sort(),
      ['db StatefulSet w-1:false', 'import-x7k2p undefined w-1:true', 'kube-proxy DaemonSet cp-1:true,w-1:true', 'web Deployment w-1:true'],
    );
    assert.ok(workloads.every(({ volumes, tolerations }) => volumes === undefined && tolerations === undefined));
  });

test('workloads, pods, budgets and Services are related across files', () => {
  const { workloads, services } = clusterOf(PODS, OTHERS);
  const web = workloads.find(({ name }) => name === 'web')!;
  assert.equal([web.namespace, web.replicas, web.images, web.pods?.length, web.budget?.minAvailable], ['shop', 1, ['web:1'], 1, 1]);
  assert.equal([services[0]?.clusterIP, services[0]?.selector], ['10.96.0.5', { app: 'web' }]);
  assert.match(readTexts(PODS, OTHERS).messages, /^8 warning .* shop\/other is not simulated/m);
});

test('nodes are read under an empty NAMESPACE column', () => {
  const text = `NAMESPACE   ${NODES.trim().replaceAll('\n', '\n            node/')}`;
  assert.equal(
    clusterOf(text).nodes.map(({ name }) => name),
    ['cp-1', 'w-1', 'w-2'],
  );
});

test('DaemonSets and StatefulSets give their desired replicas, and kube-proxy its version', () => {
  const { nodes, workloads } = clusterOf(`${NODES}
NAMESPACE NAME DESIRED CURRENT READY UP-TO-DATE AVAILABLE NODE SELECTOR AGE CONTAINERS IMAGES SELECTOR
kube-system kube-proxy 3 3 2 3 2 <none> 9d kube-proxy registry.k8s.io/kube-proxy:v1.29.1 k8s-app=kube-proxy
NAMESPACE NAME READY AGE
shop db 1/5 9d
`);
  assert.equal(
    workloads.map(({ kind, replicas }) => `${kind} ${replicas}`),
    ['DaemonSet 3', 'StatefulSet 5'],
  );
  assert.is(nodes[0]!.kubeProxyVersion, 'v1.29.1');
});

test('a full object takes precedence over its row in a kubectl table', () => {
  const { workloads } = clusterOf(list('Pod', { ...POD, metadata: { name: 'db-0', namespace: 'shop' } }), PODS);
  assert.equal(
    workloads.filter(({ name }) => name.startsWith('db')).map(({ kind }) => kind),
    ['Pod'],
  );
});

test('a full budget cannot select pods whose labels are unknown, which is a warning', () => {
  const budget =
    'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: b, namespace: shop }\nspec: { minAvailable: 1, selector: { matchLabels: { app: web } } }\n';
  assert.match(readTexts(PODS, budget).messages, /warning .*shop\/b may select/);
  assert.not.match(readTexts(PODS, OTHERS, budget).messages, /may select/);
});

test('a truncated row is an error at its line', () => {
  for (const row of ['w-3    Rea', 'w-3 Ready']) {
    const { invalid, messages } = readTexts(NODES + row);
    assert.ok(invalid);
    assert.match(messages, /^6 error/);
  }
});

test('kubectl version gives the version of the server, never of the client', () => {
  const version = (rest: string) => clusterOf(`Client Version: v1.31.0\nKustomize Version: v5.4.2\n${rest}\n`).kubernetesVersion;
  assert.is(version('Server Version: v1.30.4\nWARNING: version difference'), 'v1.30.4');
  assert.is(version('Server Version: version.Info{Major:"1", Minor:"18", GitVersion:"v1.18.6", GoVersion:"go1.13.9"}'), 'v1.18.6');
  assert.is(version('Server Version: 4.16.3\nKubernetes Version: v1.29.6'), 'v1.29.6');
  assert.is(version(''), undefined);
  assert.is(clusterOf('Client Version: v1.31.0\rServer Version: v1.30.4\r').kubernetesVersion, 'v1.30.4');
});

test.run();
