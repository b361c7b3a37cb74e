import { compareNames } from '../../model/compare-text.js';
import { rankOf } from '../../model/decision.js';
import type { NodeResult } from '../../model/maintenance.js';

const worstDowntime = ({ harms: [worst] }: NodeResult): number =>
  worst?.result === 'downtime' ? (worst.lasts ?? Number.MAX_SAFE_INTEGER) : 0;
const rankByAnyHarm = ({ harms }: NodeResult): number => Number(harms.length > 0);

export const worstNodeFirst = (a: NodeResult, b: NodeResult): number =>
  rankOf(a) - rankOf(b) || worstDowntime(b) - worstDowntime(a) || rankByAnyHarm(b) - rankByAnyHarm(a) || compareNames(a.name, b.name);
