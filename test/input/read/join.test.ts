/** Joining inputs: from the API endpoint through the virtual server and pool to nodes, and how contradictions are resolved and reported. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { basisOf } from '../../../src/model/place.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read: joins');

const node = (name: string, ip: string, master = true) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: master ? { 'node-role.kubernetes.io/control-plane': '' } : {} },
  spec: {},
  status: { addresses: [{ type: 'InternalIP', address: ip }], nodeInfo: { kubeletVersion: 'v1.29.4' } },
});
const NODES = [node('m1', '10.0.0.11'), node('m2', '10.0.0.12'), node('m3', '10.0.0.13'), node('w1', '10.0.1.1', false)];
const list = (items: readonly object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 1);
const kubeadm = (endpoint: string) => `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: ${endpoint}\n`;
const kubeconfig = (server: string) => `apiVersion: v1\nkind: Config\nclusters: [{ name: c, cluster: { server: "${server}" } }]\n`;
const inventory = (spec: object) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'c' }, spec });

/** Virtual server and pool; \`at\` is what comes behind every address, such as a route domain. */
const bigip = ({ name = 'vs', vip = '10.0.0.100', at = '', partition = 'Common', hosts = ['10.0.0.11', '10.0.0.12', '10.0.0.13'] } = {}) =>
  `#TMSH-VERSION: 15.1.0
ltm pool /${partition}/${name}_pool {
    members {
${hosts.map((ip) => `        /${partition}/${ip}${at}:6443 {\n            address ${ip}${at}\n        }\n`).join('')}    }
    monitor /Common/tcp
}
ltm virtual /${partition}/${name} {
    destination /${partition}/${vip}${at}:6443
    ip-protocol tcp
    pool /${partition}/${name}_pool
    profiles {
        /Common/tcp { }
    }
}
`;

function join(files: Readonly<Record<string, string>>) {
  const all = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
  const [cluster] = all.inventories;
  return {
    cluster: cluster!,
    front: cluster!.loadBalancers.find(({ fronts }) => fronts === 'kube-apiserver'),
    members: (name: string) => cluster!.loadBalancers.find((one) => one.name === name)?.members?.map((member) => member.node),
    believed: cluster!.believed.map(({ text }) => text),
    found: all.findings.map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`),
    evidence: all.findings.map(({ evidence }) => evidence.map(({ place }) => `${place.file}${place.pointer}`)),
  };
}

test('the release of k3s servers is the version of their API server', () => {
  const of = (version: string) =>
    join({ 'n.json': list(NODES.map((one) => ({ ...one, status: { ...one.status, nodeInfo: { kubeletVersion: version } } }))) }).cluster
      .kubernetesVersion;
  assert.equal([of('v1.33.5+k3s1'), of('v1.33.5+rke2r1'), of('v1.33.5')], ['v1.33.5+k3s1', 'v1.33.5+rke2r1', undefined]);
});

test('the Service determines whether a node prefers its local DNS pod', () => {
  const service = (spec: object) => ({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'kube-dns', namespace: 'kube-system' }, spec });
  const of = (spec: object) =>
    join({ 'n.json': list([...NODES, service({ clusterIP: '10.96.0.10', ...spec })]) }).cluster.dns?.preferSameNode;
  assert.equal(
    [of({}), of({ trafficDistribution: 'PreferSameNode' }), of({ internalTrafficPolicy: 'Local' })],
    [undefined, true, undefined],
  );
});

test('etcd-manager is recognized as managing the members, and its image tag is not the etcd version', () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: 'etcd-manager-main-m1',
      namespace: 'kube-system',
      annotations: { 'kubernetes.io/config.source': 'file' },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'm1', controller: true }],
    },
    spec: { nodeName: 'm1', containers: [{ name: 'etcd-manager', image: 'registry.k8s.io/etcd-manager/etcd-manager-slim:v3.0.20250917' }] },
  };
  const { cluster } = join({ 'n.json': list([...NODES, pod]) });
  assert.equal([cluster.etcd?.topology, cluster.etcd?.version, cluster.controlPlane?.keeper], ['stacked', undefined, 'etcd-manager']);
});

for (const [how, endpoint] of Object.entries({
  "kubeadm's controlPlaneEndpoint": kubeadm('10.0.0.100:6443'),
  "a kubeconfig's server": kubeconfig('https://10.0.0.100:6443'),
})) {
  test(`${how} is resolved through the virtual server and its pool to the nodes`, () => {
    const { front, believed, found } = join({ 'n.json': list(NODES), 'e.yaml': endpoint, 'f.conf': bigip() });
    assert.equal([front?.name, front?.members?.map((member) => member.node)], ['vs', ['m1', 'm2', 'm3']]);
    assert.is(basisOf(front!, 'fronts'), 'joined');
    assert.is(basisOf(front!.members![0]!, 'node'), 'joined');
    assert.ok(believed.includes('VIP 10.0.0.100:6443 = f5-bigip "vs", members m1, m2, m3 by IP'));
    assert.equal(found, []);
  });
}

test('a managed control plane is inferred from node labels or versions, unless there is a control-plane node or the input says otherwise', () => {
  const labelled = (key: string, version = 'v1.34.9') => ({
    ...node('w', '10.0.1.1', false),
    metadata: { name: 'w', labels: { [key]: 'a' } },
    status: { nodeInfo: { kubeletVersion: version } },
  });
  const managed = (files: Record<string, string>) => join(files).cluster.controlPlane?.managed;
  assert.is(managed({ 'n.json': list([labelled('eks.amazonaws.com/nodegroup')]) }), true);
  assert.is(managed({ 'n.json': list([labelled('x', 'v1.34.9-gke.1000')]) }), true);
  assert.is(managed({ 'n.json': list([labelled('x', 'v1.34.9+rke2r1')]) }), undefined);
  assert.is(managed({ 'n.json': list([labelled('eks.amazonaws.com/nodegroup'), NODES[0]!]) }), undefined);
  assert.is(
    managed({ 'n.json': list([labelled('cloud.google.com/gke-nodepool')]), 'i.json': inventory({ controlPlane: { managed: false } }) }),
    false,
  );
  assert.match(
    join({ 'n.json': list([labelled('kubernetes.azure.com/cluster')]) }).believed.join(),
    'the control plane is managed by a provider',
  );
});

test('BIG-IP partitions and route domains do not prevent matching the API endpoint', () => {
  const { front, believed } = join({
    'n.json': list(NODES),
    'e.yaml': kubeadm('10.0.0.100:6443'),
    'f.conf': bigip({ at: '%2', partition: 'K8S' }) + bigip({ name: 'other', vip: '10.0.0.101', at: '%2', hosts: ['10.0.1.1'] }),
  });
  assert.equal([front?.name, front?.members?.map((member) => member.node)], ['vs', ['m1', 'm2', 'm3']]);
  assert.ok(believed.some((text) => text.startsWith('VIP 10.0.0.100:6443 = f5-bigip "vs"')));
});

test("neither of two virtual servers is chosen if both have the endpoint's address in different route domains", () => {
  const { front, found } = join({
    'n.json': list(NODES),
    'e.yaml': kubeadm('10.0.0.100:6443'),
    'f.conf': bigip({ at: '%1' }) + bigip({ name: 'vs2', at: '%2', hosts: ['10.0.0.13'] }),
  });
  assert.is(front, undefined);
  assert.ok(
    found.some((text) => text.includes('cannot tell which load balancer fronts the API: the candidates are vs, vs2')),
    found.join('\n'),
  );
});

test('if the endpoint is a DNS name, the load balancer is identified by its control-plane members', () => {
  const { front, believed } = join({
    'n.json': list(NODES),
    'e.yaml': kubeadm('api.example:6443'),
    'f.conf': bigip() + bigip({ name: 'web', vip: '10.0.0.101', hosts: ['10.0.1.1'] }),
  });
  assert.is(front?.name, 'vs');
  assert.ok(believed.includes('the API = f5-bigip "vs", members m1, m2, m3 by IP'));
});

test('reports that the API load balancer is unknown if there is no endpoint and no member is a node', () => {
  const { front, found } = join({ 'n.json': list(NODES), 'f.conf': bigip({ hosts: ['10.9.9.9'] }) });
  assert.is(front, undefined);
  assert.ok(found.some((text) => text.includes('cannot tell which load balancer fronts the API')));
});

test('a member that is no known node is reported', () => {
  const { found } = join({
    'n.json': list(NODES),
    'e.yaml': kubeadm('10.0.0.100:6443'),
    'f.conf': bigip({ hosts: ['10.0.0.11', '10.0.0.99'] }),
  });
  assert.equal(found, [
    "input/reference warning: member 10.0.0.99 of load balancer vs does not match the InternalIP of any node: the plan's effect on it is unknown",
  ]);
});

test('AS3 and iControl REST lead to the same nodes', () => {
  const as3 = {
    class: 'ADC',
    schemaVersion: '3.40.0',
    t: {
      class: 'Tenant',
      a: {
        class: 'Application',
        vs: { class: 'Service_TCP', virtualAddresses: ['10.0.0.100'], virtualPort: 6443, pool: 'p' },
        p: { class: 'Pool', monitors: ['tcp'], members: [{ servicePort: 6443, serverAddresses: ['10.0.0.11', '10.0.0.12', '10.0.0.13'] }] },
      },
    },
  };
  const icontrol = {
    kind: 'tm:ltm:virtual:virtualcollectionstate',
    items: [
      {
        kind: 'tm:ltm:virtual:virtualstate',
        name: 'vs',
        partition: 'Common',
        fullPath: '/Common/vs',
        destination: '/Common/10.0.0.100:6443',
        ipProtocol: 'tcp',
        pool: '/Common/p',
      },
    ],
  };
  const pools = {
    kind: 'tm:ltm:pool:poolcollectionstate',
    items: [
      {
        kind: 'tm:ltm:pool:poolstate',
        name: 'p',
        partition: 'Common',
        fullPath: '/Common/p',
        serviceDownAction: 'reset',
        monitor: '/Common/tcp',
        membersReference: {
          items: [11, 12, 13].map((last) => ({
            kind: 'tm:ltm:pool:members:membersstate',
            name: `10.0.0.${last}:6443`,
            partition: 'Common',
            address: `10.0.0.${last}`,
          })),
        },
      },
    ],
  };
  const endpoint = { 'n.json': list(NODES), 'e.yaml': kubeadm('10.0.0.100:6443') };
  const declared = join({ ...endpoint, 'as3.json': JSON.stringify(as3) });
  assert.equal([declared.front?.members?.map((member) => member.node), declared.front?.serviceDownAction], [['m1', 'm2', 'm3'], 'none']);
  assert.is(basisOf(declared.front!, 'serviceDownAction'), 'default');
  const answered = join({ ...endpoint, 'v.json': JSON.stringify(icontrol), 'p.json': JSON.stringify(pools) });
  assert.equal([answered.front?.members?.map((member) => member.node), answered.front?.serviceDownAction], [['m1', 'm2', 'm3'], 'reset']);
});

test('F5 defaults apply neither to a handwritten load balancer nor to a partial API response', () => {
  for (const vendor of ['f5-bigip', 'haproxy', undefined]) {
    const { cluster } = join({ 'i.json': inventory({ loadBalancers: [{ name: 'x', ...(vendor && { vendor }) }] }) });
    assert.equal([cluster.loadBalancers[0]!.serviceDownAction, cluster.loadBalancers[0]!.monitor], [undefined, undefined]);
  }
  const excerpt = join({ 'p.json': JSON.stringify([{ kind: 'tm:ltm:pool:poolstate', name: 'p', fullPath: '/Common/p' }]) });
  assert.is(excerpt.cluster.loadBalancers[0]!.serviceDownAction, undefined);
});

test('nodes that are already down are reported first', () => {
  const sick = { ...node('m2', '10.0.0.12'), status: { ...NODES[1]!.status, conditions: [{ type: 'Ready', status: 'Unknown' }] } };
  assert.ok(join({ 'n.json': list([NODES[0]!, sick]) }).believed.includes('m2 is not Ready before the plan begins'));
  assert.not.ok(
    join({ 'n.json': list(NODES) })
      .believed.join()
      .includes('not Ready'),
  );
});

test('a handwritten value overrides a dumped one, and the difference is reported', () => {
  const { cluster, found, evidence } = join({
    'n.json': list([NODES[0]!]),
    'i.json': inventory({ nodes: [{ name: 'm1', kubeletVersion: 'v1.28.0', zone: 'z1' }] }),
  });
  assert.equal(
    [cluster.nodes.length, cluster.nodes[0]!.kubeletVersion, cluster.nodes[0]!.zone, cluster.nodes[0]!.internalIP],
    [1, 'v1.28.0', 'z1', '10.0.0.11'],
  );
  assert.equal(found, [
    'input/contradiction warning: kubeletVersion of node m1 is v1.28.0 in i.json and v1.29.4 in n.json: the written inventory takes precedence',
  ]);
  assert.equal(evidence, [['i.json/0/spec/nodes/0/kubeletVersion', 'n.json/0/items/0/status/nodeInfo/kubeletVersion']]);
});

test('a handwritten value overrides a device default that the dump omits, and the difference is reported', () => {
  const { front, found } = join({
    'n.json': list(NODES),
    'f.conf': bigip(),
    'i.json': inventory({ loadBalancers: [{ name: 'vs', fronts: 'kube-apiserver', serviceDownAction: 'reset' }] }),
  });
  assert.equal([front?.serviceDownAction, basisOf(front!, 'serviceDownAction')], ['reset', 'given']);
  assert.equal(found, [
    'input/contradiction warning: serviceDownAction of balancer vs is reset in i.json and none by default in f.conf: the written inventory takes precedence',
  ]);
});

test('if only one HAProxy of a pair sets on-marked-down, the difference is reported and the riskier value is used', () => {
  const config = (more: string) =>
    `defaults\n  mode tcp\n  timeout client 1h\n  timeout server 1h\nlisten api\n  bind 10.0.0.5:6443\n  default-server inter 2s${more}\n  server m1 10.0.0.11:6443 check\n`;
  const [cuts, keeps] = [config(' on-marked-down shutdown-sessions'), config('')];
  const both = (a: string, b: string) => join({ 'n.json': list(NODES), 'a/haproxy.cfg': a, 'b/haproxy.cfg': b });
  const findingsFor = (a: string, b: string) => both(a, b).found;
  const contradiction = (keeping: string, cutting: string) =>
    `input/contradiction warning: onMarkedDown of balancer api is none by default in ${keeping}/haproxy.cfg and shutdown-sessions in ${cutting}/haproxy.cfg: the worse one is used`;
  assert.ok(findingsFor(cuts, keeps).includes(contradiction('b', 'a')), findingsFor(cuts, keeps).join('\n'));
  assert.ok(findingsFor(keeps, cuts).includes(contradiction('a', 'b')), findingsFor(keeps, cuts).join('\n'));
  assert.equal([both(cuts, keeps).front?.onMarkedDown, both(keeps, cuts).front?.onMarkedDown], ['none', 'none']);
  assert.not.ok(findingsFor(keeps, keeps).some((text) => text.includes('contradiction')));
});

test('different spellings of a version, address or duration are not a contradiction', () => {
  const { found } = join({
    'n.json': list([node('m1', 'fd00:0:0::1')]),
    'i.json': inventory({ nodes: [{ name: 'm1', kubeletVersion: '1.29.4', internalIP: 'FD00::1', roles: ['master'] }] }),
  });
  assert.equal(found, []);
});

test('two dumps that disagree are reported with both places, and the first is used', () => {
  const { cluster, found } = join({ 'a.yaml': kubeadm('10.0.0.1:6443'), 'b.yaml': kubeadm('10.0.0.2:6443') });
  assert.is(cluster.controlPlane?.endpoint, '10.0.0.1:6443');
  assert.equal(found, [
    'input/contradiction warning: endpoint of the API is 10.0.0.1:6443 in a.yaml and 10.0.0.2:6443 in b.yaml: the first one is used',
  ]);
});

test('a node group absorbs the dumped nodes with its name; a different count and nodes in no dump are reported', () => {
  const workers = [1, 2].map((number) => node(`w-${number}`, `10.0.1.${number}`, false));
  const like = (count: number) => inventory({ nodes: [{ name: 'w', count, kernelVersion: '3.10.0-1127.el7.x86_64' }] });
  const same = join({ 'n.json': list(workers), 'i.json': like(2) });
  assert.equal(
    [same.found, same.cluster.nodes.map(({ name, kernelVersion, internalIP }) => [name, kernelVersion, internalIP])],
    [
      [],
      [
        ['w-1', '3.10.0-1127.el7.x86_64', '10.0.1.1'],
        ['w-2', '3.10.0-1127.el7.x86_64', '10.0.1.2'],
      ],
    ],
  );
  assert.match(
    join({ 'n.json': list(workers), 'i.json': like(3) }).found.join('\n'),
    /group w declares 3 nodes, but the dump has 2 nodes of that name/,
  );
  assert.match(
    join({ 'n.json': list(workers), 'i.json': inventory({ nodes: [{ name: 'x' }] }) }).found.join('\n'),
    /x is in the inventory but not among the 2 nodes/,
  );
});

test('a balancer member that names a group becomes one member per node, and a pod or etcd member on a group is reported', () => {
  const { cluster, found, members } = join({
    'i.json': inventory({
      nodes: [
        { name: 'cp', count: 3, roles: ['control-plane'] },
        { name: 'w', count: 12 },
      ],
      etcd: { members: [{ name: 'e', node: 'cp' }] },
      loadBalancers: [{ name: 'vip', fronts: 'kube-apiserver', members: ['cp', 'w-4'] }],
      dns: {
        pods: [
          { name: 'dns-a', node: 'w', ip: '10.1.0.1' },
          { name: 'dns-b', node: 'w', ip: '10.1.0.2' },
          { name: 'dns-c', node: 'w-3', ip: '10.1.0.3' },
        ],
      },
    }),
  });
  assert.equal(members('vip'), ['cp-1', 'cp-2', 'cp-3', 'w-4']);
  assert.equal(
    cluster.dns?.pods?.map((pod) => pod.node),
    [undefined, undefined, 'w-3'],
  );
  assert.equal(found, [
    'input/reference error: etcd member e is on cp, which is 3 nodes (cp-1 to cp-3): list each node that runs a member',
    'input/reference warning: DNS pod dns-a, DNS pod dns-b are on w, which is 12 nodes (w-1 to w-12): specify the node; otherwise it is unknown when the pod is evicted',
  ]);
});

test('a claim on a node-local volume pins its workload to that node, but one that any node can attach does not', () => {
  const meta = (name: string) => ({ name, namespace: 'data' });
  const claimed = (name: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...meta(`${name}-0`), ownerReferences: [{ kind: 'StatefulSet', name, controller: true }] },
    spec: { nodeName: 'w1', containers: [], volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-${name}-0` } }] },
  });
  const volume = (name: string, spec: object) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pv-${name}` },
    spec: { ...spec, claimRef: meta(`data-${name}-0`) },
  });
  const on = (key: string, ...values: string[]) => ({
    nodeAffinity: {
      required: {
        nodeSelectorTerms: (values.length > 0 ? values : ['w1']).map((value) => ({
          matchExpressions: [{ key, operator: 'In', values: [value] }],
        })),
      },
    },
  });
  const azure = 'topology.disk.csi.azure.com/zone';
  const { inventories, findings } = read([
    parseInput({
      file: 'all.json',
      text: list([
        ...NODES,
        ...['kafka', 'topolvm', 'ebs', 'redundant', 'regional', 'bare'].map(claimed),
        volume('kafka', { local: { path: '/data' }, ...on('kubernetes.io/hostname') }),
        volume('topolvm', { csi: { driver: 'topolvm.io' }, ...on('topology.topolvm.io/node') }),
        volume('ebs', { csi: { driver: 'ebs.csi.aws.com' }, ...on('topology.ebs.csi.aws.com/zone') }),
        volume('redundant', { csi: { driver: 'disk.csi.azure.com' }, ...on(azure, 'eastus-1', 'eastus-2', '') }),
        volume('regional', { csi: { driver: 'disk.csi.azure.com' }, ...on(azure, '') }),
        volume('bare', { hostPath: { path: '/data' } }),
      ]),
    }),
  ]);
  const types = Object.fromEntries(inventories[0]!.workloads.map(({ name, volumes }) => [name, volumes?.map(({ type }) => type)]));
  assert.equal(types, {
    kafka: ['persistentVolumeClaim', 'local'],
    topolvm: ['persistentVolumeClaim', 'local'],
    ebs: ['persistentVolumeClaim', 'zonal'],
    redundant: ['persistentVolumeClaim'],
    regional: ['persistentVolumeClaim'],
    bare: ['persistentVolumeClaim', 'hostPath'],
  });
  assert.equal(
    findings.filter(({ rule, identity }) => rule === 'input/ignored' && identity !== 'some namespaces'),
    [],
  );
});

test('handwritten load balancer members with a port or an address are matched to nodes', () => {
  const members = (written: string[], ip?: string) => {
    const nodes = [
      { name: 'm', count: 2, roles: ['control-plane'] },
      { name: 'x', roles: ['control-plane'], ...(ip && { internalIP: ip }) },
    ];
    const { cluster, found } = join({
      'i.json': inventory({ nodes, loadBalancers: [{ name: 'vip', fronts: 'kube-apiserver', members: written }] }),
    });
    return [cluster.loadBalancers[0]!.members!.map(({ node, address }) => node ?? `at ${address}`), found.length];
  };
  assert.equal(members(['m-1:6443', 'm-2', '10.0.0.3:6443'], '10.0.0.3'), [['m-1', 'm-2', 'x'], 0]);
  assert.equal(
    members(['10.0.0.1:6443', '10.0.0.2', '10.0.0.3']),
    [['at 10.0.0.1', 'at 10.0.0.2', 'at 10.0.0.3'], 0],
    'one member for each server',
  );
  assert.equal(members(['10.0.0.1:6443', '10.0.0.2']), [['at 10.0.0.1', 'at 10.0.0.2'], 1], 'any server may be the one without a member');
  assert.equal(members(['10.0.0.1', 'x'], '10.0.0.3'), [['at 10.0.0.1', 'x'], 1]);
});

test('handwritten pods match nodes by other spellings; a pod on an unknown node is reported and may be on any node', () => {
  const pods = ['W-1', 'w-2.example.net', '10.0.0.9', 'w3', 'gone'].map((node, i) => ({ name: `p${i}`, node }));
  const { cluster, found } = join({
    'i.json': inventory({
      nodes: [
        { name: 'w', count: 3 },
        { name: 'x', internalIP: '10.0.0.9', roles: ['control-plane'] },
      ],
      etcd: { topology: 'stacked', members: [{ name: 'e', node: 'y' }] },
      workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', pods }],
    }),
  });
  assert.equal(
    cluster.workloads[0]!.pods!.map(({ node }) => node),
    ['w-1', 'w-2', 'x', undefined, undefined],
  );
  assert.is(cluster.etcd!.members, undefined, 'stacked: on the control plane');
  assert.equal(found, [
    'input/reference warning: pod p3 of shop/web is on w3, and there is no node of that name; did you mean "w-3"?',
    'input/reference warning: pod p4 of shop/web is on gone, and there is no node of that name',
    'input/reference warning: etcd member e is on y, and there is no node of that name; did you mean "x"?',
  ]);
});

test('reports references to unknown nodes and load balancers within an inventory', () => {
  const { found } = join({
    'i.json': inventory({
      nodes: [{ name: 'master-1', loadBalancer: 'vpi' }],
      loadBalancers: [
        { name: 'vip', fronts: 'kube-apiserver', members: ['master-1', 'master-l'] },
        { name: 'typo', fronts: 'apiserver' },
        { name: 'web', fronts: 'shop/web' },
      ],
      dns: { pods: [{ name: 'd', node: 'gone' }] },
      etcd: { topology: 'stacked', members: [{ name: 'e', node: 'mastre-1' }] },
    }),
  });
  assert.equal(found, [
    'input/reference warning: a member of balancer vip is on master-l, and there is no node of that name; did you mean "master-1"?',
    'input/reference warning: load balancer typo fronts apiserver, which is neither kube-apiserver nor a known Service: its clients are not simulated; did you mean "kube-apiserver"?',
    'input/reference warning: DNS pod d is on gone, and there is no node of that name',
    'input/reference warning: etcd member e is on mastre-1, and there is no node of that name; did you mean "master-1"?',
    'input/reference warning: there is no load balancer vpi; did you mean "vip"?',
  ]);
});

test('without etcd pods, members are inferred from the IP addresses in --etcd-servers, but not from DNS names or localhost', () => {
  const server = (servers: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'kube-apiserver-m1', namespace: 'kube-system', annotations: { 'kubernetes.io/config.source': 'file' } },
    spec: {
      nodeName: 'm1',
      containers: [{ name: 'kube-apiserver', image: 'kube-apiserver:v1.29.4', command: ['kube-apiserver', `--etcd-servers=${servers}`] }],
    },
  });
  const etcd = (servers: string) => join({ 'd.json': list([...NODES, server(servers)]) }).cluster.etcd;
  const outside = etcd('https://10.9.0.1:2379,https://10.9.0.2:2379');
  assert.equal(
    [outside?.topology, outside?.members?.map(({ address, node }) => [address, node])],
    [
      'external',
      [
        ['10.9.0.1', undefined],
        ['10.9.0.2', undefined],
      ],
    ],
  );
  const inside = etcd('https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379');
  assert.equal([inside?.topology, inside?.members?.map(({ node }) => node)], ['stacked', ['m1', 'm2', 'm3']]);
  assert.equal([etcd('https://127.0.0.1:2379'), etcd('https://etcd-1.example.org:2379')], [undefined, undefined]);
});

test('without other evidence, etcd members follow from the node roles of k3s and RKE2', () => {
  const server = (name: string, ip: string, ...roles: string[]) => ({
    ...node(name, ip, false),
    metadata: { name, labels: Object.fromEntries(roles.map((role) => [`node-role.kubernetes.io/${role}`, 'true'])) },
  });
  const etcd = (...servers: object[]) => join({ 'd.json': list([...servers, node('w1', '10.0.1.1', false)]) }).cluster.etcd;
  const all = ['control-plane', 'etcd', 'master'];
  const embedded = etcd(server('s1', '10.0.0.1', ...all), server('s2', '10.0.0.2', ...all), server('s3', '10.0.0.3', ...all));
  assert.equal([embedded?.topology, embedded?.members?.map((member) => member.node)], ['stacked', ['s1', 's2', 's3']]);
  const apart = etcd(server('s1', '10.0.0.1', 'etcd'), server('s2', '10.0.0.2', 'control-plane'));
  assert.equal([apart?.topology, apart?.members?.map((member) => member.node)], [undefined, ['s1']]);
  assert.is(etcd(server('s1', '10.0.0.1', 'control-plane', 'master')), undefined, 'SQLite or a database of its own');
});

test('a value that differs between several inputs is reported once', () => {
  const inventoryAt = (minor: number) =>
    inventory({ nodes: [{ name: 'm1', kubeletVersion: `v1.${minor}.0` }], etcd: { version: `3.5.${minor}` } });
  const { found } = join({ 'a.json': inventoryAt(1), 'b.json': inventoryAt(2), 'c.json': inventoryAt(3) });
  assert.equal(found, [
    'input/contradiction warning: kubeletVersion of node m1 differs between inputs, such as v1.1.0 and v1.2.0: the written inventory takes precedence',
    'input/contradiction warning: version of etcd differs between inputs, such as 3.5.1 and 3.5.2: the written inventory takes precedence',
  ]);
});

test('a JoinConfiguration names the API endpoint that it discovers the cluster through', () => {
  const join =
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\ndiscovery: { bootstrapToken: { apiServerEndpoint: "10.0.0.100:6443" } }\n';
  const [cluster] = read([
    parseInput({ file: 'nodes.json', text: list(NODES) }),
    parseInput({ file: 'join.yaml', text: join }),
  ]).inventories;
  assert.equal(
    cluster!.apiClients?.map(({ name, endpoint }) => [name, endpoint]),
    [['discovery', '10.0.0.100:6443']],
  );
});

test('the same invalid setting in two steps is reported at each, and the plan is not simulated', () => {
  const steps = ['a', 'b'].map((id) => ({ id, action: 'configure', set: { 'etcd/topology': 'ring' } }));
  const plan = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } });
  const { findings, pairs } = read([parseInput({ file: 'nodes.json', text: list(NODES) }), parseInput({ file: 'plan.json', text: plan })]);
  const pointers = findings.flatMap(({ rule, evidence }) => (rule === 'input/schema' ? evidence[0].place.pointer : []));
  assert.equal([pointers, pairs], [[0, 1].map((step) => `/0/spec/steps/${step}/set/etcd~1topology`), []]);
});

test.run();
