/** Measures `fix` on harmful scripts of ordinary jobs. The scripts are model-written, and must not be changed to make a test pass. */
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { cure } from './cure.js';
import { longExcept } from '../../long.js';

const FOLDER = new URL('scripts/', import.meta.url);

/** The number of added or changed lines, and the length of the longest. */
const CURED: Record<string, [lines: number, width: number]> = {
  'background-reboots.sh': [8, 119],
  'cordon-only.sh': [1, 67],
  'drain-or-true.sh': [1, 68],
  'drain-unchecked.sh': [1, 65],
  'move-manifests.sh': [6, 118],
  'no-uncordon.sh': [1, 36],
  'one-line-loop.sh': [11, 119],
  'patch-all-nodes.sh': [15, 120],
  'reboot-control-plane.sh': [10, 119],
  'reboot-workers.sh': [7, 119],
  'stale-ready.sh': [4, 123],
  'stop-etcd-containers.sh': [6, 118],
  'uncordon-at-once.sh': [5, 117],
};

const KNOWN_FAILURES: Record<string, string> = {
  'audit-log-age.sh': 'the outage is removed, but what the edit changes stays a doubt',
  'firmware.sh': 'no wait contains a program that cannot be read',
  'tune-kubelet.sh': 'no wait contains a script that cannot be read',
  'kill-api-servers.sh': 'lint predicts no harm if a poll follows the signal, and the lab measured none',
};

for (const name of readdirSync(FOLDER))
  longExcept(test, ['kill-api-servers.sh', 'background-reboots.sh'])(
    name in KNOWN_FAILURES ? `known failure: ${name}, because ${KNOWN_FAILURES[name]}` : `fix cures ${name}`,
    () => {
      const { isCured, added, printed } = cure('plan.sh', readFileSync(new URL(name, FOLDER), 'utf8'));
      assert.is(isCured, !(name in KNOWN_FAILURES), printed);
      if (isCured) assert.equal([added.length, Math.max(...added.map(({ length }) => length))], CURED[name], printed);
    },
  );

test.run();
