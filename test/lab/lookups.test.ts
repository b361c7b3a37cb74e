/**
 * DNS lookups while one of two DNS pods is gone and stale rules still route to it. Measures, in a network namespace, the share of lookups
 * that the C library's resolver fails after its retries. The simulation predicts a range, because the share depends on whether packets are
 * rejected or dropped. Each end of the range is one case.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { of, timelineOf } from '../engine/simulate/timeline.js';
import { inside, partAt, firstOutput } from './inside.js';
import { missing } from './missing.js';
import { shell, activeNamespaces } from './network.js';

const test = suite('lab: lookups');
const SERVICE = '10.96.0.10';
const ALIVE = '10.244.0.2';
const LOOKUPS = 200;
/** Of 200 that fall on either side as a coin does, the share is within a tenth but for one run in two hundred. */
const WITHIN = 0.15;

const CASES = {
  // It asks again from the same port, and conntrack leads it to the same pod.
  'DNS lookups fail as predicted if a stale endpoint drops packets': {
    address: '10.244.1.2',
    how: 'ip neigh replace 10.244.1.2 lladdr 02:00:00:00:00:02 dev pods nud permanent',
    end: 'most',
  },
  // It opens another socket, which may be led to the other pod.
  'DNS lookups fail as predicted if a stale endpoint rejects packets': {
    address: '10.244.2.2',
    how: 'ip addr add 10.244.2.2/32 dev lo',
    end: 'least',
  },
} as const;

/** The share of lookups without an answer that the simulation predicts while one of two pods is gone unnoticed. */
function predicted(end: 'least' | 'most'): number {
  const dns = `  dns: { provider: coredns, pods: [{ name: dns-a, node: w-1, ip: 10.0.0.1 }, { name: dns-b, node: w-2, ip: 10.0.0.2 }] }`;
  const node = (name: string) => `{ name: ${name}, kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }`;
  const steps = ['{ id: stop, action: shutdown, node: w-1, mode: abrupt, duration: 1m }'];
  const [impact] = of(timelineOf({ version: 'v1.30.4', nodes: [node('w-1'), node('w-2')], more: dns, steps }), 'dns-resolution');
  return impact!.afterRetries![end];
}

async function measured({ address, how }: (typeof CASES)[keyof typeof CASES], space: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-lab-'));
  const { run, part, end } = inside(space, { UV_THREADPOOL_SIZE: String(LOOKUPS) });
  activeNamespaces.add(space);
  try {
    writeFileSync(join(folder, 'resolv.conf'), `nameserver ${SERVICE}\noptions timeout:1 attempts:2\n`);
    writeFileSync(
      join(folder, 'rules'),
      `table ip lab { chain out { type nat hook output priority -100; ip daddr ${SERVICE} udp dport 53 dnat to numgen random mod 2 map { 0: ${ALIVE}, 1: ${address} }; }; }\n`,
    );
    await shell(`
      ip netns add ${space}
      ip -n ${space} link set lo up
      ip -n ${space} link add pods type bridge
      ip -n ${space} link set pods up
      ip -n ${space} addr add ${ALIVE}/32 dev lo
      ip -n ${space} addr add 10.244.1.1/24 dev pods
      ip netns exec ${space} ${how}
      ip -n ${space} route add ${SERVICE}/32 dev pods
      ip netns exec ${space} nft -f ${folder}/rules
      ip netns exec ${space} sysctl -qw net.ipv4.icmp_ratelimit=0`);
    await firstOutput(part('zone.mjs', ALIVE, 53));
    // Mounts are the namespace's own.
    const own = `mount --bind ${folder}/resolv.conf /etc/resolv.conf && exec "$0" "$@"`;
    const resolver = run('sh', '-c', own, process.execPath, partAt('resolver.mjs'), String(LOOKUPS));
    return 1 - Number(await firstOutput(resolver)) / LOOKUPS;
  } finally {
    end();
    await shell(`ip netns del ${space}`).catch(() => undefined);
    activeNamespaces.delete(space);
    rmSync(folder, { recursive: true, force: true });
  }
}

const reason = missing();
for (const [index, [description, given]] of Object.entries(CASES).entries()) {
  if (reason !== undefined) test.skip(`${description}: ${reason}`, () => undefined);
  else
    test(description, async () => {
      const [thought, seen] = [predicted(given.end), await measured(given, `pmlab-${process.pid}-names-${index}`)];
      console.log(`  ${description}: predicted ${thought.toFixed(2)}, measured ${seen.toFixed(2)}`);
      assert.ok(Math.abs(thought - seen) <= WITHIN, `predicted ${thought}, measured ${seen}`);
    });
}

test.run();
