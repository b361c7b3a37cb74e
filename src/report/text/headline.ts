/** A verdict in words and in JSON, the same for every command. */
import { countBy } from '../../model/collections.js';
import { firstOf, list } from '../../model/list.js';
import {
  HEADLINES,
  type Verdict,
  type VerdictCode,
  type RiskKind,
  type AcceptedRisk,
  RISK_KINDS,
  CLEAN,
  ONLY_ACCEPTED,
} from '../../model/verdict.js';
import { shorten } from './escape.js';

/** A verdict in parts: the headline, its severity, and the text that follows the headline. */
export interface Headline {
  readonly words: string;
  readonly grade: 'error' | 'warning' | 'bold';
  readonly more: string;
  /** Further sentences, each of which starts a line in a terminal. */
  readonly details?: readonly string[];
}

const GRADES: Readonly<Record<VerdictCode, Headline['grade']>> = {
  'do-not-start': 'error',
  'no-verdict': 'error',
  incomplete: 'warning',
  'start-only-if': 'warning',
  'review-first': 'warning',
  'no-impact-predicted': 'bold',
};

/** The grounds of milder verdicts that a reader must not miss, each with the start of its sentence. */
const FURTHER_GROUNDS: Readonly<Partial<Record<VerdictCode, Partial<Record<VerdictCode, string>>>>> = {
  'do-not-start': { 'no-verdict': 'Also,', incomplete: 'Also INCOMPLETE:' },
  'no-verdict': { 'do-not-start': 'Also found:' },
  incomplete: { 'start-only-if': 'Also, start only if', 'review-first': 'Also review:' },
  'start-only-if': { 'review-first': 'Also review:' },
};

const MAX_CONDITIONS = 5;
/** In cells. The finding itself has the whole message. */
const MAX_REASON = 200;

const RISK_NOUNS: Readonly<Record<RiskKind, readonly [one: string, many: string]>> = {
  outage: ['outage', 'outages'],
  'data-loss': ['loss of data', 'losses of data'],
  'lost-work': ['Job that loses its work', 'Jobs that lose their work'],
  harm: ['known hazard', 'known hazards'],
  step: ['step that was not simulated', 'steps that were not simulated'],
  doubt: ['doubt', 'doubts'],
};

function countsOf(risks: readonly AcceptedRisk[]): (readonly [RiskKind, number])[] {
  const counts = countBy(risks, ({ kind }) => kind);
  return RISK_KINDS.filter((kind) => counts.has(kind)).map((kind) => [kind, counts.get(kind)!]);
}

/** The clauses of a clean verdict begin with the counts of its accepted risks. */
function clausesFor(code: VerdictCode, { grounds }: Verdict): readonly string[] {
  const clauses = (grounds[code] ?? []).filter((clause) => clause !== grounds.mistake);
  if (code !== CLEAN || !grounds.accepted) return clauses;
  const counts = countsOf(grounds.accepted).map(([kind, count]) => `${count} ${RISK_NOUNS[kind][count === 1 ? 0 : 1]}`);
  return [list(counts), ...clauses];
}

function reasonFor(code: VerdictCode, verdict: Verdict): string {
  const clauses = clausesFor(code, verdict);
  if (code === 'start-only-if') return firstOf(clauses, MAX_CONDITIONS);
  if (code === 'no-impact-predicted') return clauses.join('; ');
  return `${shorten(clauses[0] ?? '', MAX_REASON, '...')}${clauses.length > 1 ? ` (and ${clauses.length - 1} more)` : ''}`;
}

const asSentence = (text: string): string => (text.endsWith('?') ? text : `${text}.`);

/** The headline, the reason, and then `details`, which are sentences without their full stops. */
export function headlineOf(verdict: Verdict, details: readonly string[] = []): Headline {
  const { code, grounds } = verdict;
  const reason = reasonFor(code, verdict);
  const further = Object.entries(FURTHER_GROUNDS[code] ?? {}) as [VerdictCode, string][];
  const others = further
    .filter(([other]) => clausesFor(other, verdict).length > 0)
    .map(([other, start]) => `${start} ${reasonFor(other, verdict)}`);
  const sentences = [...others, ...details].map(asSentence);
  const grade = GRADES[code];
  if (code === 'start-only-if') return { words: `${HEADLINES[code]} ${reason}`, grade, more: '.', details: sentences };
  const reasons = grounds.mistake === undefined ? [reason] : [grounds.mistake, `Also, ${reason}`];
  const [first, ...rest] = reason === '' ? sentences : [...reasons.map(asSentence), ...sentences];
  const words = code === CLEAN && grounds.accepted ? ONLY_ACCEPTED : HEADLINES[code];
  return { words, grade, more: first === undefined ? '.' : `: ${first}`, details: rest };
}

export const headlineParagraphs = ({ words, more, details = [] }: Headline): string[] => [`${words}${more}`, ...details];

export const headlineText = (headline: Headline): string => headlineParagraphs(headline).join(' ');

/** The text after the headline, as a paragraph of its own. */
export const belowHeadline = ({ more, details = [] }: Headline): string => [more, ...details].join(' ').replace(/^[:,.](?: |$)/, '');

export function verdictJson(verdict: Verdict): Record<string, unknown> {
  const { code, grounds } = verdict;
  // JSON counts the work of a Job under the kind of toleration that accepts it.
  const risks = grounds.accepted?.map((risk): AcceptedRisk => (risk.kind === 'lost-work' ? { ...risk, kind: 'data-loss' } : risk));
  return {
    code,
    reasons: [grounds.mistake ?? [], clausesFor(code, verdict)].flat(),
    accepted: risks && Object.fromEntries(countsOf(risks)),
  };
}
