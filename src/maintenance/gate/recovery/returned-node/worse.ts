/** Whether a fact about a returned node is worse than it was. The form of a value and the words of its key decide, never the kind of its object. */
import { stringOf } from '../../../../model/values.js';
import { REDACTED } from '../../../../kubernetes/kept-fields.js';
import type { NodeState } from '../../node-state.js';
import { meaningOf, namesFailure, NOT_UNDERSTOOD } from '../condition-meaning.js';
import { isOlderVersion } from '../node-properties.js';
import { hasLostAddress } from './addresses.js';
import type { Fact } from './facts.js';
import type { Usual } from './peers.js';

export interface FactChange {
  readonly from: Fact;
  /** Undefined if the fact is lost. */
  readonly to: Fact | undefined;
  /** What the peers have at its path. */
  readonly usual: Usual | undefined;
  readonly earlier: NodeState;
  readonly node: NodeState;
  /** An item that stands for a part of the machine: one in the Node's own status, or one with conditions. */
  readonly isPart: boolean;
}

/** Keys and states that follow the maintenance itself, the pods on the node, or time. The project's own lists. */
const OF_MAINTENANCE =
  /boot|restart|updat|upgrad|drain|cordon|maint|patch|pending|desired|last|previous|leader|primary|active|idle|disabled|do-not/i;
const COUNTER =
  /count|generation|revision|version|time|second|used|usage|available|free|allocated|scheduled|running|pods|replicas|percent/i;

const asName = (words: string): string => words.replaceAll(/[\s._-]+/g, ' ');
const isWord = (value: string): boolean => /^[A-Za-z][A-Za-z _-]*$/.test(value) && !/^(?:true|false|REDACTED)$/i.test(value);
const isTrue = (value: string | undefined): boolean => value?.toLowerCase() === 'true';

/** Whether a fact reports a fault by itself: an unhealthy condition, a state such as `Degraded`, or a switch such as `failed: true`. */
export function isFault({ form, key, value, condition }: Fact): boolean {
  const meaning = meaningOf(asName(key));
  if (form === 'condition')
    return meaning === 'good' ? value !== 'True' : meaning === 'bad' ? value === 'True' : namesFailure(stringOf(condition?.reason));
  if (isWord(value))
    return /(?:state|status|phase|health|result)$/i.test(key) && !/last|previous|desired/i.test(key) && namesFailure(asName(value));
  return meaning === 'bad' && isTrue(value);
}

/** Whether a switch, number or state has left the value that all peers have, and not for a better one. */
function hasLeftUsual({ key, value: from }: Fact, to: string | undefined): boolean {
  if (OF_MAINTENANCE.test(key) || meaningOf(asName(key)) === 'bad') return false;
  if (isTrue(from)) return !isTrue(to);
  if (/^\d+$/.test(from)) return !COUNTER.test(key) && Number(to ?? 0) < Number(from) * (1 - TOLERANCE);
  if (!isWord(from) || to === undefined || !(isWord(to) || to === REDACTED)) return false;
  return !OF_MAINTENANCE.test(from) && !namesFailure(asName(from)) && meaningOf(asName(to)) !== 'good';
}

/** Another kernel or driver reports a little more or less. The project's own threshold. */
const TOLERANCE = 0.05;

/** For the node itself and the objects that it has of its own. Faults are judged by `isFault`. */
export function isWorse({ from, to, usual, earlier, node, isPart }: FactChange): boolean {
  if (isFault(from)) return false;
  if (from.form === 'item') return !to && (usual !== undefined || isPart);
  const meaning = meaningOf(asName(from.key));
  if (from.form === 'condition')
    return to ? meaning === NOT_UNDERSTOOD && !(usual?.hasSameValue && usual.value === to.value) : meaning === 'good';
  if (hasLostAddress(from.value, to?.value ?? '', earlier, node)) return true;
  if (to && /version$/i.test(from.key) && isOlderVersion(to.value, from.value)) return true;
  const wasHealthy = isTrue(from.value) ? meaning === 'good' : isWord(from.value) && meaningOf(asName(from.value)) === 'good';
  return (wasHealthy || (usual?.hasSameValue === true && usual.value === from.value)) && hasLeftUsual(from, to?.value);
}
