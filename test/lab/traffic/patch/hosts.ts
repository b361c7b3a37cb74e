/** An `ssh` for the real nodes. It runs nothing: a node that is told to reboot loses its power, and boots again. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster } from '../cluster.js';
import { listPods } from '../deploy.js';
import { NODES } from '../network.js';
import { CLI } from '../premortem.js';

const OFF_MS = 10_000;

const PROGRAMS = {
  ssh: `while :; do case $1 in -o) shift 2 ;; -*) shift ;; *) break ;; esac; done
host=$1; shift
[ ! -e "$host.down" ] || exit 255
case "$*" in
  *boot_id*) kubectl get node "$host" -o 'jsonpath={.status.nodeInfo.bootID}' ;;
  *'systemctl reboot'*) : >"$host.down"; exit 255 ;;
  *"bash -c 'true'" | *patch-host*) ;;
  *) echo "not emulated: $*" >&2; exit 1 ;;
esac`,
  // The forecast is judged after the run.
  premortem: `cp .premortem-waves-*/*/forecast.* . 2>/dev/null\nexec '${process.execPath}' '${CLI}' "$@"`,
};

/** Writes the programs to `folder/bin`. Returns the list of reboots, which grows. */
export function startHosts(cluster: Cluster, folder: string) {
  mkdirSync(join(folder, 'bin'));
  for (const [name, text] of Object.entries(PROGRAMS)) writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const reboots: { node: string; isDrained: boolean }[] = [];
  async function serve(node: string) {
    for (const marker = join(folder, `${node}.down`); ; await pause(200)) {
      if (!existsSync(marker)) continue;
      reboots.push({ node, isDrained: (await listPods(cluster)).every(({ spec }) => spec.nodeName !== node) });
      await cluster.powerOff(node);
      await pause(OFF_MS);
      rmSync(marker);
      await cluster.powerOn(node);
    }
  }
  for (const node of NODES) void serve(node);
  return reboots;
}
