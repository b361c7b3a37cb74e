/** The advice for a predicted outage, in the words of every format. */
import { describeCertainty, describeEffect, describeTrade, type Effect, headlineIndices } from '../../advice/mitigations/effect.js';
import { adviceFor, mitigationsAgainst } from '../../advice/mitigations/ranking.js';
import { approximateDuration } from '../../model/duration.js';
import type { Finding } from '../../model/finding.js';
import { type Counterfactual, OPERATOR, type Timeline } from '../../model/timeline.js';

export interface SimulatedFix {
  readonly mitigation: Counterfactual;
  /** `Fix`, `Permanent fix` or `Workaround for this window`, and whether it is verified. */
  readonly label: string;
  /** The change, with what remains of the outage, who must make it and the time that it adds. */
  readonly text: string;
  readonly caveat: string | undefined;
  readonly commands: readonly string[];
}

const TEAMS: ReadonlySet<string> = new Set(['network', 'platform']);

function remarksOn(effect: Effect): string[] {
  const { who, shortWho = who, adds, fits, likelyFits, isSeparateChange } = effect.mitigation;
  return [
    ...(effect.left === 0 && effect.kept === undefined ? [] : [describeEffect(effect)]),
    ...describeTrade(effect.mitigation),
    ...(who === OPERATOR ? [] : [`needs ${TEAMS.has(who) ? `the ${who} team` : shortWho}`]),
    ...(adds > 0 ? [`adds ${approximateDuration(adds)}`] : []),
    ...(fits === false && !isSeparateChange ? [likelyFits ? 'may exceed the window' : 'exceeds the window'] : []),
  ];
}

function fixOf(title: string, effect: Effect): SimulatedFix {
  const { mitigation } = effect;
  const remarks = remarksOn(effect);
  return {
    mitigation,
    label: `${title} (${describeCertainty(effect)})`,
    text: remarks.length === 0 ? mitigation.change : `${mitigation.change} (${remarks.join('; ')})`,
    caveat: mitigation.cost,
    commands: mitigation.commands ?? [],
  };
}

/** The cure of an outage, then its workaround. Either may be missing. */
export function fixesOf(finding: Finding, timeline: Timeline | undefined): SimulatedFix[] {
  if (timeline === undefined) return [];
  const { cure, workaround } = adviceFor(headlineIndices(finding, timeline), timeline);
  if (cure && workaround) return [fixOf('Permanent fix', cure), fixOf('Workaround for this window', workaround)];
  return [cure ?? workaround ?? []].flat().map((effect) => fixOf('Fix', effect));
}

const MAX_OTHERS = 2;

/** Further changes that prevent an outage with several causes, and that risk nothing. Without any, the other cures that shorten it. */
export function otherFixesOf(finding: Finding, timeline: Timeline, advised: readonly SimulatedFix[]): string[] {
  const isOther = ({ mitigation }: Effect): boolean =>
    mitigation.role !== 'idea' && !mitigation.loses && !mitigation.worsens && !advised.some((fix) => fix.mitigation === mitigation);
  const others = mitigationsAgainst(headlineIndices(finding, timeline), timeline).filter(isOther);
  const complete = others.filter(({ left }) => left === 0);
  if (complete.length > 0) return complete.slice(0, MAX_OTHERS).map(({ mitigation }) => mitigation.change);
  const settings = others.filter(({ mitigation }) => mitigation.role === 'cure' && mitigation.kind === 'setting');
  return settings.slice(0, 1).map((effect) => `${effect.mitigation.change} (${describeEffect(effect)})`);
}

/** A fix as one paragraph, for formats that have no layout of their own. */
export function fixSentence({ label, text, caveat, commands }: SimulatedFix): string {
  const lines = commands.map((command) => `\`${command}\``);
  return [
    `${label}: ${text}`,
    ...(caveat === undefined ? [] : [`Caveat: ${caveat}`]),
    ...(lines.length > 0 ? [lines.join(', then ')] : []),
  ].join('. ');
}
