/** What `lint` reports about the paths of a script that its default arguments do not reach. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint } from '../../input/assumed/helpers.js';
import { DRAIN, PAUSE, READY, REBOOT, UNCORDON } from './cluster.js';

const test = suite('paths that are not simulated');

const ROLL = `roll() { node=$1; ${[DRAIN, REBOOT, PAUSE, READY, UNCORDON].join('; ')}; }`;

/** The text behind the option is in line 5. */
const behindOption = (text: string) => ({
  'plan.sh': ['set -e', ROLL, 'for w in worker-1 worker-2; do roll $w; done', 'if [ "${1:-}" = --more ]; then', text, 'fi', ''].join('\n'),
});

const CASES = {
  'the removal of the data of etcd': ['ssh cp-2 sudo rm -rf /var/lib/etcd', ['input/plan:5']],
  'a taint that evicts all pods': ['kubectl taint nodes --all a=b:NoExecute', ['input/plan:5']],
  'an upgrade, whose order only a simulation checks': ['ssh cp-1 sudo kubeadm upgrade apply -y v1.34.3', ['input/plan:5']],
  'the same function as jobs': ['for w in worker-4 worker-5 worker-6; do roll $w & done; wait', ['plan/too-many-at-once:5']],
  'a drain that bypasses budgets': ['kubectl drain worker-3 --ignore-daemonsets --disable-eviction', ['drain/ignores-budgets:5']],
  'one more node': ['roll worker-3', []],
};

for (const [title, [text, items]] of Object.entries(CASES))
  test(`${title}, behind an option`, () => assert.equal(lint(behindOption(text)).items, items));

test('arguments that do not reach a destructive command settle its question', () => {
  assert.equal(lint(behindOption('ssh cp-2 sudo rm -rf /var/lib/etcd'), '--', '--less').items, []);
});

test.run();
