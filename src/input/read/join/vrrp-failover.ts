import { milliseconds } from '../../../model/duration.js';
import type { FloatingAddress } from '../fragment.js';
import type { Unsimulated } from '../balancers/unsimulated.js';

type TrackingScripts = FloatingAddress['watched'];

/**
 * Whether the failure of these scripts on the first host moves the address. An unweighted script always does. Otherwise the next host needs
 * the higher priority and must preempt (keepalived 1.2 to 2.3, `vrrp_state_backup`). Assumed where a priority is unknown.
 */
export function moves(failed: TrackingScripts, first: FloatingAddress, next: FloatingAddress): boolean {
  if (failed.some(({ weight }) => weight === 0)) return true;
  if (!next.returns) return false;
  if (first.priority === undefined || next.priority === undefined) return true;
  return first.priority + priorityChange(first.watched, failed) < next.priority + priorityChange(next.watched, []);
}

/** Positive weights count while a script succeeds, negative ones while it fails (keepalived.conf(5), "VRRP script(s)"). */
const priorityChange = (scripts: TrackingScripts, failed: TrackingScripts): number =>
  scripts.reduce((sum, script) => sum + (failed.includes(script) ? Math.min(0, script.weight) : Math.max(0, script.weight)), 0);

/** The tracking scripts whose failure moves the virtual IP, in order: one if that suffices. Empty if the address never moves. */
export function decidingScripts(first: FloatingAddress, next: FloatingAddress): TrackingScripts {
  const scripts = first.watched.toSorted((a, b) => milliseconds(a.after)! - milliseconds(b.after)!);
  const alone = scripts.find((script) => moves([script], first, next));
  if (alone) return [alone];
  const last = scripts.findIndex((_, index) => moves(scripts.slice(0, index + 1), first, next));
  return scripts.slice(0, last + 1);
}

/** What a script tests is unknown, so a failover that needs several of them rests on an assumption. */
export function jointFailure(scripts: TrackingScripts): Unsimulated[] {
  if (scripts.length < 2) return [];
  const effect = `the virtual IP moves only if ${scripts.map(({ name }) => name).join(' and ')} fail together, which is assumed`;
  return scripts.map(({ place }) => ({ setting: 'the failure of a single script', effect, place }));
}
