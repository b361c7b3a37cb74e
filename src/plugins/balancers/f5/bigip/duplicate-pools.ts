import type { Finding } from '../../../../model/finding.js';
import { append } from '../../../../model/collections.js';
import { Remarks } from '../../../../model/remarks.js';
import type { Given } from '../../../../input/read/fragment.js';
import { contradiction, keepsClients } from '../../../../input/read/merge.js';
import { SERVICE_DOWN_ACTION } from './defaults.js';
import { candidates } from './names.js';
import type { F5Objects, Pool } from './objects.js';

interface PoolInDump {
  readonly pool: Pool;
  readonly by: F5Objects;
}

/**
 * Merges pools with the same path and members in different dumps, such as a saved configuration and a REST response of one device. Keeps
 * the copy that a virtual server uses, or else the first, and reports contradictions. Pools without listed members are left alone, since
 * they may belong to different devices.
 */
export function deduplicatePools(all: readonly F5Objects[]): {
  readonly objects: readonly F5Objects[];
  readonly findings: readonly Finding[];
} {
  const groups = new Map<string, PoolInDump[]>();
  for (const by of all)
    for (const pool of by.pools) {
      const members = (pool.members ?? []).flatMap(({ address, port }) => (address ? `${address.value}:${port?.value}` : []));
      if (members.length === 0) continue;
      append(groups, [pool.path, ...members.sort()].join('\n'), { pool, by });
    }
  const remarks = new Remarks();
  const instead = new Map<Pool, Pool | undefined>();
  for (const held of groups.values()) {
    const kept = held.find(isUsed) ?? held[0]!;
    for (const other of held.filter((one) => one !== kept && one.by !== kept.by && !isUsed(one))) {
      instead.set(kept.pool, mergePools(instead.get(kept.pool) ?? kept.pool, other.pool, remarks));
      instead.set(other.pool, undefined);
    }
  }
  if (instead.size === 0) return { objects: all, findings: [] };
  const objects = all.map((one) => ({
    ...one,
    pools: one.pools.flatMap((pool) => (instead.has(pool) ? (instead.get(pool) ?? []) : pool)),
  }));
  return { objects, findings: remarks.findings() };
}

/** Whether a virtual server in the same dump uses the pool. */
const isUsed = ({ pool, by }: PoolInDump): boolean =>
  by.virtuals.some((virtual) => virtual.pool !== undefined && candidates(virtual.pool.value, virtual.path).includes(pool.path));

function mergePools(kept: Pool, other: Pool, remarks: Remarks): Pool {
  const [action, next] = [actionOf(kept), actionOf(other)];
  const differ = action && next && action.value !== next.value;
  // It is unknown which dump is newer, or from which device of a pair, so the riskier value wins.
  const takesOther = differ && next.value === SERVICE_DOWN_ACTION;
  if (differ) disagree('serviceDownAction', kept, takesOther ? next : action, takesOther ? action : next, remarks);
  const [monitor, check] = [kept.monitor, other.monitor];
  if (monitor && check && JSON.stringify(monitor.value) !== JSON.stringify(check.value)) disagree('monitor', kept, monitor, check, remarks);
  return {
    ...kept,
    ...(other.declared && { declared: other.declared }),
    ...((takesOther || !action) && next && { serviceDownAction: next }),
    ...(!monitor && check && { monitor: check }),
  };
}

const actionOf = ({ serviceDownAction, complete, place }: Pool): Given<string> | undefined =>
  serviceDownAction ?? (complete ? { value: SERVICE_DOWN_ACTION, place, basis: 'default' } : undefined);

const disagree = (field: string, { path }: Pool, used: Given<unknown>, other: Given<unknown>, remarks: Remarks): void =>
  contradiction({ kind: 'pool', name: path }, field, { ...used, written: false, worse: keepsClients(field) }, other, remarks);
