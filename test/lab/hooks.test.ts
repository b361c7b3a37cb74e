/** The recipes of examples/gate on a real control plane. The tests share that control plane, and run in order. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { NODES, startCluster } from './hooks/cluster.js';
import { installUpgradeController, kubespray, omni, upgradeController } from './hooks/tools.js';
import { pathOf } from './traffic/programs.js';

const test = suite('lab: the gate in upgrade tools');
const labTest = requires(test, 'a control plane and ansible-playbook', !missing() && Boolean(pathOf('ansible-playbook')));

let cluster;
test.after(() => void cluster?.stop());

labTest('the shipped role may list pods, but may neither change a node nor read a Secret', async () => {
  cluster = await startCluster();
  await installUpgradeController(cluster);
  const answers = [];
  for (const request of ['list pods', 'patch nodes', 'list secrets'])
    answers.push((await cluster.runAs('premortem', 'gate', ['kubectl', 'auth', 'can-i', ...request.split(' ')])).passed);
  assert.equal(answers, [true, false, false]);
});

async function rollOut(tool, isBad) {
  const boots = async () => (await cluster.plane.list('/api/v1/nodes')).map(({ status }) => status.nodeInfo.bootID);
  const [before, stop, after] = [await boots(), await tool(cluster, isBad), await boots()];
  return { stop, upgraded: NODES.filter((_node, index) => before[index] !== after[index]) };
}

for (const [name, tool] of Object.entries({ 'system-upgrade-controller': upgradeController, Omni: omni, Kubespray: kubespray })) {
  long(labTest)(`${name}: a healthy rollout ends`, async () => {
    const { stop, upgraded } = await rollOut(tool, false);
    assert.equal([stop, upgraded], [undefined, NODES], stop);
  });

  const declare = tool === upgradeController ? labTest : long(labTest);
  declare(`${name}: a bad first node stops the rollout`, async () => {
    const { stop, upgraded } = await rollOut(tool, true);
    assert.equal(upgraded, ['w-1'], stop);
    assert.match(stop, /DaemonSet default\/csi has 2 of 3 pods ready/);
  });
}

test.run();
