/** Six months of one routine, with another ticket, version and snapshot in each. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, type Files, run, snapshotOf } from '../engine/decision/cluster.js';
import { pasted, STRICT } from './accepting.js';
import { long } from '../long.js';

const test = suite('approval: a routine');

const identity = (uid: string) => [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-system', uid } }];

function filesOfMonth(month: number): Files {
  const nodes = (text: string) => text.replaceAll('worker-', `node${month}-`);
  const script = `#!/bin/bash
set -euo pipefail
${'# Reviewed again.\n'.repeat(month)}TICKET=CHG-${4400 + month}
VERSION=2.${month}.0
./notify.py begin "$TICKET"
silencectl add --comment="patching $TICKET" --until=2027-0${month}-15
for node in worker-1 worker-2; do
  ${drainCommand('"$node"')}
  ssh "$node" sudo fwctl install "$VERSION"
  ssh "$node" "agentctl upgrade --to v$VERSION --config agent.ini"
  kubectl uncordon "$node"
  sleep 300
done
./notify.py end "$TICKET"
`;
  return {
    'patch.sh': nodes(script),
    'notify.py': 'post(sys.argv)\n',
    'agent.ini': 'mode = safe\n',
    'cluster.json': nodes(snapshotOf([identity('prod'), app('shop/db', [1 + (month % 2)])])),
  };
}

const lint = (files: Files, plan = 'patch.sh') => run(files, 'lint', plan, 'cluster.json', '--no-mitigations');

function firstEntries(): string {
  const files = { ...filesOfMonth(1), 'premortem.yaml': STRICT };
  const printed = pasted(files, lint(files).stdout)['premortem.yaml'];
  return printed.replaceAll('CHG-4401', 'CHG-*').replaceAll('2.1.0', '*').replaceAll('2027-01-15', '*');
}

test('no entry is added after the first month', () => {
  const entries = firstEntries();
  assert.is(entries.match(/command:/g).length, 5);
  for (let month = 1; month <= 6; month++) {
    const { status, stdout } = lint({ ...filesOfMonth(month), 'premortem.yaml': entries });
    assert.is(status, 0, stdout);
    assert.match(stdout, 'ONLY ACCEPTED RISKS: 1 outage and 5 steps');
  }
});

const HARMFUL_EDITS: readonly (readonly [file: string, from: string | RegExp, to: string])[] = [
  ['patch.sh', 'VERSION=2.6.0', 'VERSION=--wipe'],
  ['patch.sh', 'VERSION=2.6.0', "VERSION='2.6.0; wipectl'"],
  ['patch.sh', 'fwctl install', 'fwctl erase'],
  ['patch.sh', 'fwctl install', 'fwctl install --force'],
  ['patch.sh', 'TICKET=', 'export FWCTL_UNSAFE=1\nTICKET='],
  ['patch.sh', /kubectl drain.*/, 'kubectl cordon "$node"'],
  ['patch.sh', /(ssh .* fwctl .*)/, '$1 &'],
  ['patch.sh', /(ssh .* fwctl .*)/, '$1 <<< erase'],
  ['patch.sh', 'ssh "$node" sudo', 'ssh nfs-1 sudo'],
  ['patch.sh', 'sleep 300', 'kubectl -n shop scale deploy/db --replicas=0'],
  ['notify.py', 'post', 'delete_everything'],
  ['agent.ini', 'safe', 'destructive'],
  ['cluster.json', '"prod"', '"staging"'],
  ['cluster.json', /"shop"/g, '"bank"'],
];

long(test)('each harmful edit still fails in the last month, and so does another plan', () => {
  const files = { ...filesOfMonth(6), 'premortem.yaml': firstEntries() };
  for (const [file, from, to] of HARMFUL_EDITS) assert.is(lint({ ...files, [file]: files[file].replace(from, to) }).status, 1, to);
  assert.is(lint({ ...files, 'other/patch.sh': files['patch.sh'] }, 'other/patch.sh').status, 1);
});

test.run();
