import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { matchPattern, problemOfPattern } from '../../../../src/input/runbooks/vocabulary/pattern.js';
import { problemOfEntry } from '../../../../src/input/runbooks/vocabulary/problems.js';

const test = suite('the rows of commands: patterns and words');

const valuesOf = (pattern: string, command: string) => {
  const captures = matchPattern(pattern, command.split(' '));
  return captures && Object.fromEntries(captures);
};

for (const [pattern, command, values] of [
  ['./notify.sh *', './notify.sh', {}],
  ['./notify.sh *', 'scripts/notify.sh a b', {}],
  ['./notify.sh *', 'bash notify.sh a', {}],
  ['./notify.sh *', './un-notify.sh a', undefined],
  ['./notify.sh', './notify.sh a', undefined],
  ['/opt/tool *', '/tmp/opt/tool a', undefined],
  ['tool * status', 'tool a status', {}],
  ['tool * status', 'tool a b status', undefined],
  ['tool --url=https://$node-ilo', 'tool --url=https://w-1-ilo', { node: 'w-1' }],
  ['tool a.b', 'tool axb', undefined],
  ['tool $namespace/$name *', 'tool shop/web -v', { namespace: 'shop', name: 'web' }],
  ['tool $node ${node}-bmc', 'tool w-1 w-1-bmc', { node: 'w-1' }],
  ['tool $node ${node}-bmc', 'tool w-1 w-2-bmc', undefined],
] as const)
  test(`${pattern} ${values ? 'matches' : 'does not match'} ${command}`, () => assert.equal(valuesOf(pattern, command), values));

for (const pattern of [
  '*',
  '$tool x',
  'a | b',
  'a; b',
  'A=1 b',
  'a > b',
  'sudo *',
  'ssh * *',
  'aws *',
  'kubectl -n *',
  'python3 *',
  'a *b*c*',
])
  test(`the pattern ${pattern} is invalid`, () => assert.type(problemOfPattern(pattern), 'string'));

for (const [does, problem] of [
  ['skip', /cannot skip/],
  ['is harmless', /expected "changes nothing in the cluster"/],
  ['stops $host', /\$host is not in run/],
  ['stops $node for ever', /expected a duration/],
  ['{ action: explode, node: $node }', /explode/],
] as const)
  test(`a row cannot say: ${does}`, () => assert.match(problemOfEntry({ run: 'tool $node', does }), problem));

for (const does of [
  'stops $node for 8m',
  'stops kubelet on $node',
  'waits for the reboot of $node',
  'waits for Longhorn',
  '{ action: drain, node: $node }',
])
  test(`a row can say: ${does}`, () => assert.is(problemOfEntry({ run: 'tool $node', does }), undefined));

test.run();
