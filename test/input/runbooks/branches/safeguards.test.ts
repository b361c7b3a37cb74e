/** An acceptance of unknown work ends if a later step that limits its harm is removed. An added one ends none. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { entriesFor, planOf, printed, script, statusWith, withEntries } from './plans.js';
import { longExcept } from '../../../long.js';

const WORK = 'ssh "$node" sudo /opt/harden.sh';
const READY = 'kubectl wait "node/$node" --for=condition=Ready --timeout=10m';
const SERVING = 'until curl -fsk "https://$node:6443/readyz"; do sleep 5; done';
const member = (state) => `echo "set server apiserverbackend/$node state ${state}" | ssh lb-1 sudo socat stdio /run/haproxy/admin.sock`;

const FORMS = {
  'a loop': (nodes, lines) => script(`for node in ${nodes.join(' ')}; do`, ...lines, 'done'),
  'a function': (nodes, lines) => script('patch() {', 'node=$1', ...lines, '}', ...nodes.map((node) => `patch ${node}`)),
  'repeated lines': (nodes, lines) => script(...nodes.flatMap((node) => lines.map((line) => line.replaceAll('$node', node)))),
};

const KINDS = {
  'the wait for the node': [['worker-1', 'worker-2'], WORK, READY, 'no longer waits for its node to be Ready'],
  'the wait for the server': [['cp-1', 'cp-2'], WORK, SERVING, 'no longer waits for its API server'],
  'the return of a member': [['cp-1', 'cp-2'], member('drain'), member('ready'), 'no longer returns the member'],
};

for (const [form, textOf] of Object.entries(FORMS))
  for (const [kind, [nodes, work, safeguard, why]] of Object.entries(KINDS))
    longExcept(test, ['loop ends without the wait for the node'])(`an entry in ${form} ends without ${kind}`, () => {
      const careful = textOf(nodes, [work, safeguard]);
      const entries = entriesFor(planOf(careful));
      const twins = [[work], [safeguard, work]].map((lines) => textOf(nodes, lines));
      const statuses = [careful, textOf(nodes.slice(1), [work, safeguard]), ...twins].map((text) => statusWith(entries, text));
      assert.equal(statuses, [0, 0, 1, 1]);
      assert.match(printed(planOf(twins[0], [], 'plan.sh', withEntries(entries))).replaceAll(/[\s#]+/g, ' '), why);
    });

test('an added wait ends no entry', () => {
  const textOf = (...lines) => FORMS['a loop'](['cp-1', 'cp-2'], lines);
  assert.is(statusWith(entriesFor(planOf(textOf(WORK))), textOf(WORK, SERVING, READY)), 0);
});

test('a wait after the loop, for another node, in the background or with an ignored failure is no safeguard', () => {
  const textOf = (...lines) => FORMS['a loop'](['worker-1', 'worker-2'], lines);
  const entries = entriesFor(planOf(textOf(WORK, READY)));
  const twins = [
    `${textOf(WORK)}${READY}\n`,
    textOf(WORK, READY.replace('$node', 'worker-3')),
    textOf(WORK, `${READY} &`),
    textOf(WORK, `${READY} || true`),
  ];
  assert.equal(
    twins.map((text) => statusWith(entries, text)),
    [1, 1, 1, 1],
  );
});

test.run();
