/** Judges the footprints of a plan again, now that the cluster and the hosts of each step are known. */
import { type Call, callsOf } from '../../../../model/effects.js';
import { changedPaths } from '../../../../model/footprint.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { NodeTarget, Plan } from '../../../../model/plan.js';
import { targetMatchesNode } from '../../../../model/targets.js';
import { judgeFootprint } from '../../footprints/judge.js';
import { isNodeVariable } from '../parse.js';
import { asInert } from '../reassess.js';
import { rewriteActions } from './rewrite.js';

const touchesHost = ({ footprint = {} }: Call): boolean => changedPaths(footprint).length > 0 || footprint.changes !== undefined;

function hostsOf({ host }: Call, target: NodeTarget | undefined, { nodes }: Inventory): string[] | undefined {
  if (host !== undefined && !(target && isNodeVariable(host))) return [host];
  return target && [...target.names, ...nodes.filter((node) => targetMatchesNode(target, node)).map(({ name }) => name)];
}

function judgeCall(call: Call, target: NodeTarget | undefined, inventory: Inventory): Call {
  const risks = judgeFootprint(call.footprint!, { inventory, hosts: hostsOf(call, target, inventory) });
  const { kind } = call.effect;
  if (risks.length > 0 && (kind === 'inert' || kind === 'log')) return { ...call, risks, effect: { kind: 'unknown' } };
  const isCleared = risks.length === 0 && kind === 'unknown' && call.risks?.length;
  return isCleared ? asInert({ ...call, risks }) : { ...call, risks };
}

export const withJudgedFootprints = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    if (step.action !== 'run' || step.unknownPart !== undefined || !callsOf(step).some(touchesHost)) return undefined;
    const calls = callsOf(step).map((call) => (touchesHost(call) ? judgeCall(call, step.nodes ?? batch, inventory) : call));
    return [{ ...step, effects: { ...step.effects!, calls } }];
  });
