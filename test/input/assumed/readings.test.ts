/** How often a runbook is read to assume its cluster. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { assumeCluster } from '../../../src/input/load/assumed/assume.js';
import { ansibleReader } from '../../../src/input/runbooks/ansible/reader.js';
import { procedureOf } from '../../../src/input/runbooks/interpret.js';
import { openRunbook } from '../../../src/input/runbooks/open.js';
import type { RunbookReader } from '../../../src/input/runbooks/runbook.js';
import { shellReader } from '../../../src/input/runbooks/shell/reader.js';
import { onAssumedCluster } from '../../../src/project/discovery/assumed-clusters.js';
import { DRAIN, loop, REBOOT, UNCORDON } from './helpers.js';

const test = suite('the readings for an assumed cluster');

/** Includes the procedure that the real reading asks for. */
function readingsOf(text: string, reader: RunbookReader = shellReader) {
  const counts = { trials: 0, procedures: 0 };
  const parsed = openRunbook(
    { file: 'plan', text },
    {
      ...reader,
      read(input, context) {
        counts.trials++;
        return reader.read(input, context);
      },
      readProcedure(input, context) {
        counts.procedures++;
        return reader.readProcedure(input, context);
      },
    },
  );
  const { source, runbook } = onAssumedCluster(parsed, parsed.runbook, assumeCluster(parsed, parsed.runbook), true);
  procedureOf(source, runbook);
  return counts;
}

test('one trial shows the hosts and the version of an upgrade', () => {
  const install = 'ssh "$node" "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -"';
  assert.equal(readingsOf(loop('server-1 server-2', DRAIN, install, UNCORDON)), { trials: 1, procedures: 1 });
});

test('one further trial serves all variables for nodes', () => {
  const lines = [DRAIN, REBOOT.replace('$node', '$NODE_IP'), UNCORDON];
  assert.equal(readingsOf(lines.join('\n')), { trials: 2, procedures: 1 });
});

test('a play without serial is not tried on more workers', () => {
  assert.equal(readingsOf('- hosts: workers\n  tasks:\n    - reboot:\n', ansibleReader), { trials: 1, procedures: 1 });
});

test.run();
