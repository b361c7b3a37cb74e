/** What an approver reads first, in the ticket, in Markdown and in HTML. Untrusted text may stand in every string. */
import { uniqueBy } from '../../model/collections.js';
import type { Extent } from '../../model/concern.js';
import { type AcceptedBy, reasonWithScenario } from '../../model/decision.js';
import { plural } from '../../model/list.js';
import type { ClusterInput } from '../../model/timeline.js';
import type { Place } from '../../model/place.js';
import type { AcceptedRisk, RiskKind } from '../../model/verdict.js';
import type { Headline } from '../text/headline.js';
import { firstClauses } from '../text/phrases.js';

export interface Entry {
  readonly text: string;
  /** The cause of an open risk, or the reason for an accepted one. */
  readonly note?: string | undefined;
  /** The command that it is about, whole. It may have several lines. */
  readonly command?: string | undefined;
  readonly kind?: RiskKind | undefined;
  /** The plan must not start because of it. */
  readonly isBlocking?: boolean;
}

export interface Opening {
  readonly headline: Headline;
  /** The plan, its cluster, their size and the duration. */
  readonly subject: string | undefined;
  /** Sentences on the unsaved changes of a review. */
  readonly trials: readonly string[];
  /** What is done to which nodes, and at what pace. */
  readonly work?: readonly Entry[];
  /** What is proved about the procedure. */
  readonly properties?: readonly Entry[];
  /** The values that the verdict assumes for variables that were not given. */
  readonly defaults?: readonly Entry[];
  /** The lines that a `premortem:` comment skips or declares. */
  readonly declared?: readonly Entry[];
  /** The rows of `commands` that the plan relies on. */
  readonly described?: readonly Entry[];
  readonly conditions: readonly Entry[];
  readonly open: readonly Entry[];
  readonly accepted: readonly Entry[];
  readonly inputs: readonly Entry[];
  readonly notChecked: readonly Entry[];
}

const TITLES = [
  ['work', 'What the plan does'],
  ['properties', 'Properties of the procedure'],
  ['defaults', 'Linted with these defaults'],
  ['conditions', 'Start only if'],
  ['open', 'Open risks'],
  ['accepted', 'Accepted risks'],
  ['declared', 'Skipped or declared by a comment'],
  ['described', 'Described in the configuration'],
  ['inputs', 'Inputs'],
  ['notChecked', 'Not checked'],
] as const;

export interface Section {
  readonly key: (typeof TITLES)[number][0];
  readonly title: string;
  readonly entries: readonly Entry[];
}

export const entryKey = ({ text, note, command }: Entry): string => `${text}\0${note}\0${command}`;

/** The lists that have entries, in the order of the page. */
export const sectionsOf = (opening: Opening): Section[] =>
  TITLES.map(([key, title]) => ({
    key,
    title,
    entries: uniqueBy(opening[key] ?? [], entryKey),
  })).filter(({ entries }) => entries.length > 0);

/** The lines of an entry's command, unless its text has all of it. */
export const commandLines = ({ text, command }: Entry): string[] =>
  !command || text.includes(`\`${command}\``) ? [] : command.split('\n');

export const plainEntries = (texts: readonly string[]): Entry[] => texts.map((text) => ({ text }));

function describeAcceptance(acceptance: AcceptedBy): string {
  const { owner, ticket, until } = acceptance;
  const terms = [owner && `accepted by ${owner}`, ticket && `ticket ${ticket}`, until ? `until ${until}` : 'no expiry'];
  return `${reasonWithScenario(acceptance) || 'none is given'} (${terms.filter(Boolean).join(', ')})`;
}

function describeExtent({ downtime, share, dataLoss }: Extent, kind: RiskKind): string {
  const length = downtime === undefined ? [] : [`downtime ${downtime}`, ...(share === undefined ? [] : [`share ${share}`])];
  const loss = kind === 'lost-work' ? 'loss of its work' : 'loss of data';
  return [...length, ...(dataLoss ? [loss] : [])].join(', ') || 'no downtime';
}

/** The size of a harm in the worst scenario, and the size that its acceptance allows. */
const describeBounds = ({ predicted, granted, kind }: AcceptedRisk): string =>
  predicted && granted ? `Predicted at worst: ${describeExtent(predicted, kind)}. Granted: ${describeExtent(granted, kind)}. ` : '';

/** One entry for each risk and reason. */
export function acceptedEntries(risks: readonly AcceptedRisk[], commandAt?: (places: readonly Place[]) => string): Entry[] {
  const distinct = uniqueBy(risks, ({ topic, acceptance }) => `${topic}\0${acceptance?.reason}`);
  return distinct.map((risk) => ({
    text: risk.text,
    kind: risk.kind,
    command: risk.places && commandAt?.(risk.places),
    note: `${describeBounds(risk)}Reason: ${risk.acceptance ? describeAcceptance(risk.acceptance) : 'the configuration gives its rule the severity info'}`,
  }));
}

const DATES = { collected: 'a snapshot of', heartbeat: 'last node heartbeat on', observed: 'oldest dated fact of' } as const;

export function inputEntry({ file, age }: ClusterInput): Entry {
  if (!age) return { text: `${file}: its age is unknown` };
  const { basis, day, days } = age;
  const ago = days === 0 ? 'today' : `${plural(Math.abs(days), 'day')} ${days > 0 ? 'old' : 'in the future'}`;
  return { text: `${file}: ${DATES[basis]} ${day} (${ago})` };
}

const MAX_FACTS = 12;

/** The path of a field, such as `controlPlane/apiserver/flags`, as words. */
const inWords = (fact: string): string => (/^[a-z/]+$/i.test(fact) ? fact.replaceAll(/\/|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase() : fact);

export const missingFactTexts = (facts: readonly string[]): string[] =>
  facts.length === 0 ? [] : [`the rules that need this data: ${firstClauses([...new Set(facts.map(inWords))], MAX_FACTS)}`];
