import { parseCommand } from '../../../src/input/runbooks/commands/parse.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { impactsOfKind, web } from '../../engine/simulate/small.js';
import { impactKinds, load, pool, timeline } from './helpers.js';
import { long, longExcept } from '../../long.js';

const test = suite('node pools: creation and resizing');
const CREATE = {
  eks: 'aws eks create-nodegroup --cluster-name c --nodegroup-name new --node-role r',
  eksctl: 'eksctl create nodegroup --cluster c --name new',
  aks: 'az aks nodepool add -g g --cluster-name c -n new',
  gke: 'gcloud container node-pools create new --cluster c',
};
const DRAIN = 'eksctl delete nodegroup --cluster c --name a';
const cluster = (fields = {}, node = {}, placement = ['a-1', 'a-2']) => ({
  nodes: pool('a', 2).map((own, index) => ({
    ...own,
    zone: `eu-${index + 1}`,
    labels: { ...own.labels, tier: 'web', 'node.kubernetes.io/instance-type': 'small' },
    ...node,
  })),
  workloads: [web({ budget: { maxUnavailable: 1 }, ...fields }, placement)],
});
function migrates(spec, create, objects = []) {
  const { impacts } = timeline(spec, [create, DRAIN], objects);
  return !impacts.some(({ kind, worst }) => /drain-blocked|pods-pending/.test(kind) && (worst.to ?? Infinity) - worst.from > 10 * 60_000);
}

test('a drain that waits for a new pool is harmless, unless it times out', () => {
  const create = `${CREATE.eks} --subnets subnet-1 subnet-2 --instance-types large --disk-size 50`;
  assert.equal(impactKinds(cluster(), [create, DRAIN]), []);
  assert.ok(
    impactsOfKind(timeline(cluster(), [create, `${DRAIN} --timeout 1m`]), 'drain-blocked')[0]
      .cause.at(-1)
      .event.includes('times out'),
  );
});

for (const [platform, labels, taints] of [
  ['eks', '--labels x=y,tier=web', '--taints key=a,effect=PREFER_NO_SCHEDULE key=gpu,value=yes,effect=NO_SCHEDULE'],
  ['eks', `--labels '{"tier": "web"}'`, `--taints '[{"key": "gpu", "effect": "NO_EXECUTE"}]'`],
  ['aks', '--labels x=y tier=web', '--node-taints gpu=yes:NoSchedule'],
  ['gke', '--node-labels=tier=web', '--node-taints=gpu=yes:NoSchedule'],
])
  longExcept(test, ['--labels x=y,tier=web'])(`${platform}: the flags ${labels} and ${taints} decide which pods fit a new pool`, () => {
    const selective = cluster({ nodeSelector: { tier: 'web' } });
    assert.not.ok(migrates(selective, CREATE[platform]));
    assert.ok(migrates(selective, `${CREATE[platform]} ${labels}`));
    assert.not.ok(migrates(cluster(), `${CREATE[platform]} ${taints}`));
    assert.ok(migrates(cluster({ tolerations: [{ key: 'gpu', operator: 'Exists' }] }), `${CREATE[platform]} ${taints}`));
  });

long(test)('a pod that selects the old pool does not fit the new one', () => {
  assert.not.ok(migrates(cluster({ nodeSelector: { 'eks.amazonaws.com/nodegroup': 'a' } }), CREATE.eksctl));
  assert.ok(migrates(cluster({ nodeSelector: { 'kubernetes.io/os': 'linux' } }), CREATE.eksctl));
});

test('AKS taints Spot pools', () => {
  assert.not.ok(migrates(cluster(), `${CREATE.aks} --priority Spot`));
});

long(test)('a new pool needs the zones of the volumes', () => {
  const zonal = cluster({ kind: 'StatefulSet', volumes: [{ type: 'zonal' }] });
  assert.equal(
    [`${CREATE.aks} --zones 1 2`, `${CREATE.aks} --zones 2 3`, CREATE.aks].map((create) => migrates(zonal, create)),
    [true, false, false],
  );
  assert.ok(migrates(zonal, `${CREATE.eksctl} --subnet-ids subnet-1,subnet-2`));
  assert.not.ok(migrates(zonal, `${CREATE.eksctl} --subnet-ids subnet-1`));
});

long(test)('a known instance type limits the capacity', () => {
  const full = cluster({ requests: { cpu: '900m' } }, { allocatable: { cpu: '2' } }, ['a-1', 'a-1', 'a-2', 'a-2']);
  assert.not.ok(migrates(full, `${CREATE.eksctl} -t small -N 1`));
  assert.ok(migrates(full, `${CREATE.eksctl} -t small -N 2`));
  assert.ok(migrates(full, `${CREATE.eksctl} -t small -N 1 --nodes-max 2`));
  assert.ok(migrates(full, `${CREATE.gke} -m small --num-nodes 1`), 'one node in each zone');
});

test('eksctl creates the new groups of its configuration', () => {
  const config = (group) => [
    {
      apiVersion: 'eksctl.io/v1alpha5',
      kind: 'ClusterConfig',
      metadata: { name: 'c' },
      managedNodeGroups: [{ name: 'a' }, { name: 'b', ...group }],
    },
  ];
  const [selective, create] = [cluster({ nodeSelector: { tier: 'web' } }), 'eksctl create nodegroup -f objects.yaml'];
  assert.ok(migrates(selective, create, config({ labels: { tier: 'web' } })));
  assert.not.ok(migrates(selective, create, config({})));
  assert.not.ok(migrates(cluster(), create, config({ taints: [{ key: 'gpu', effect: 'NoSchedule' }] })));
  const described = { nodegroup: { nodegroupName: 'b', clusterName: 'c' } };
  assert.match(load(cluster(), [create], [...config({}), described]).warnings[0], 'no ClusterConfig with a new node group');
  assert.match(load(cluster(), [create]).warnings[0], 'no ClusterConfig');
});

test('eksctl refuses --approve without a configuration file', () => {
  for (const verb of ['drain', 'delete']) {
    const fails = (flags) => parseCommand(`eksctl ${verb} nodegroup ${flags}`).calls[0].fails === true;
    assert.equal(['--name a --approve', '--name a', '-f a.yaml --approve'].map(fails), [true, false, false]);
  }
});

const RESIZE = [
  (size) => `aws eks update-nodegroup-config --nodegroup-name a --scaling-config minSize=0,desiredSize=${size}`,
  (size) => `eksctl scale nodegroup --name a --nodes ${size}`,
  (size) => `az aks nodepool scale -n a -c ${size}`,
  (size) => `az aks scale -n c --nodepool-name a -c ${size}`,
  (size) => `gcloud container clusters resize c --node-pool a --num-nodes ${size}`,
];

for (const resize of RESIZE)
  test(`${resize('N')} adds or removes nodes`, () => {
    const changes = (size) =>
      actionsOf(load({ nodes: pool('a', 2) }, [resize(size)]).plan.steps).flatMap(({ action, nodes }) =>
        action === 'add' || action === 'remove' ? `${action} ${nodes.names.join()}` : [],
      );
    assert.equal([0, 2, 4].map(changes), [['remove a-1,a-2'], [], ['add a-3,a-4']]);
    assert.match(load(cluster({}, { zone: 'x' }, ['a-2']), [resize(1)]).warnings[0], /chooses which 1 of the 2 nodes.*removal of a-2/);
  });

test('scaling down ignores budgets on EKS, but not on AKS', () => {
  const spec = { ...cluster(), nodes: [...pool('a', 2), ...pool('b', 2)] };
  assert.ok(impactKinds(spec, [RESIZE[0](0)]).includes('service-unreachable'));
  assert.not.ok(impactKinds(spec, [RESIZE[2](0)]).includes('service-unreachable'));
  assert.ok(impactKinds(spec, ['az aks nodepool delete-machines -n a --machine-names a-1 a-2']).includes('service-unreachable'));
});

test('pool creation values that are not understood are reported', () => {
  assert.match(load(cluster(), [`${CREATE.gke} --node-taints gpu`]).warnings[0], '--node-taints=gpu');
});

long(test)('later steps find a new pool by its label, and deleting it evicts its pods', () => {
  const ready = 'kubectl wait --for=condition=Ready nodes -l eks.amazonaws.com/nodegroup=new --timeout=20m';
  assert.not.ok(
    impactKinds(cluster(), [
      CREATE.eks,
      'aws eks wait nodegroup-active --nodegroup-name new',
      ready,
      'aws eks delete-nodegroup --nodegroup-name a',
    ]).includes('service-unreachable'),
  );
  const recreate = (flags) =>
    impactKinds(cluster(), [
      CREATE.aks,
      'az aks nodepool delete -n a',
      `az aks nodepool add -n a ${flags}`,
      'az aks nodepool delete -n new',
    ]);
  assert.not.ok(recreate('').includes('pods-pending'));
  assert.ok(recreate('--node-taints gpu=yes:NoSchedule').includes('pods-pending'));
  assert.ok(recreate('-c 1 --max-pods 1').includes('pods-pending'));
});

test.run();
