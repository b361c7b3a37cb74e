/**
 * All that the policy keeps for the ids and fingerprints of earlier releases. Users have stored these, so nothing here may change. No new id
 * depends on this file. The identity texts of fingerprints are in `model/released-identities.ts`.
 */
import { workloadsNamed } from '../../kubernetes/dependencies/selected-pods.js';
import { isAboutStep } from '../../model/coverage.js';
import { type DoubtContent, isGeneral } from '../../model/doubt.js';
import type { Finding } from '../../model/finding.js';
import { fnv1a } from '../../model/fnv1a.js';
import type { Inventory } from '../../model/inventory.js';
import type { Timeline } from '../../model/timeline.js';
import { identityText } from '../../model/wording.js';
import { withoutDirectSecrets } from '../../source/secrets/find.js';
import { identityOf } from '../judge/findings/fingerprint.js';
import { ERROR_MARK } from './concern-id.js';
import { type MaskedLines, textAt } from './masked-lines.js';

/** The input as version 0.9.0 masked it, which left the literals in command substitutions. Undefined if it has none. */
export const releasedSources = ({ locate, released }: MaskedLines): MaskedLines | undefined => released && { locate, ...released };

/** The length of the ids of version 0.7.0. */
export const SHORT_ID_LENGTH = 16;

/** The id that version 0.7.0 printed for a doubt. It covers only the first line of a step. */
export function shortDoubtId(finding: Finding, timelines: readonly Timeline[], sources: MaskedLines): string {
  const { rule, plan, cluster, doubt, evidence } = finding;
  if (!doubt) return fnv1a(identityOf(finding));
  const [{ place }] = evidence;
  const isOfStep =
    isAboutStep(finding) || (plan !== undefined && isGeneral(doubt) && timelines.some(({ planFile }) => planFile === place.file));
  const subject = isOfStep ? [plan, textAt(place, releasedSources(sources) ?? sources)] : [cluster, doubt.downtime && doubt.workloads];
  return fnv1a(JSON.stringify([rule, withoutDirectSecrets(identityText(finding)), subject]));
}

/**
 * Version 0.8.0 took the targets of a finding from its message. If that has been reworded and names none, a stored id may include those that
 * the identity names.
 */
export function releasedTargets(
  finding: Finding,
  common: readonly string[],
  inventory: Inventory | undefined,
): Pick<DoubtContent, 'releasedTexts' | 'clearedTexts'> {
  const namesIn = (text: string): string[] =>
    (text.match(/[\w-]+\/[\w.-]*\w/g) ?? []).filter((name) => inventory && workloadsNamed(inventory, name).length > 0);
  const named = namesIn([finding.message, ...(finding.conditions ?? [])].join(' '));
  return { releasedTexts: [...common, ...named], clearedTexts: named.length > 0 ? [] : namesIn(identityText(finding)) };
}

/** The folder is bound by a text of its own, so it did not always precede the command. */
const withoutDirectory = (texts: readonly string[]): readonly string[] =>
  texts.some((text) => text.startsWith('cd ')) ? texts.map((text) => text.replace(/^((?:\w+=\S* )*)PWD=\S+ /, '$1')) : texts;

/** The contents under which version 0.8.0 may have printed the id. Those of unknown work may have more tasks, or be marked as an error. */
export function releasedContents({ rule, doubt }: Finding, content: DoubtContent, isError: boolean): (readonly string[])[] {
  const { releasedTexts: texts = content.texts, clearedTexts = [] } = content;
  const isWork = doubt?.content !== undefined && rule === 'input/plan';
  const others = [...(isWork ? [withoutDirectory(texts)] : []), [...texts, ...clearedTexts]];
  const all = [texts, ...others.filter((other) => other.some((text, index) => text !== texts[index]))];
  const asErrors = all.map((one) => [...one, ERROR_MARK]);
  return isError ? asErrors : [...all, ...(isWork ? asErrors : [])];
}

/** Appends a clause to the message. A finding without an identity has its fingerprint from the message, and must keep it. */
export const withClause = (finding: Finding, clause: string): Finding => ({
  ...finding,
  identity: finding.identity ?? finding.missing?.fact ?? finding.message,
  message: `${finding.message}; ${clause}`,
});
