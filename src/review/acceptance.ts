import { type Finding, isCountedSeparately, placesOf } from '../model/finding.js';
import { groupBy } from '../model/collections.js';
import { type Place, token } from '../model/place.js';
import { matches } from '../model/suppression.js';
import type { Change } from '../advice/repair/change.js';
import { applyEdits, combineEdits, type EditFailure, editFailure } from '../advice/repair/edit.js';
import { type Ignore, ignoreInConfig, ignoreInDocument } from '../advice/repair/suppress.js';
import type { AcceptScreen } from './state.js';
import type { Subject } from './subject.js';

type Destination = AcceptScreen['into'];

/** One suppression to write: for a rule in a file, or as a comment for a rule at a line. */
interface Target {
  readonly rule: string;
  readonly place: Place;
  readonly into: Destination;
}

/** What accepting a finding takes with it. */
export interface Acceptance {
  readonly targets: readonly Target[];
  /** Causes that would otherwise be left as findings of their own. */
  readonly causes: readonly Finding[];
  /** Other findings that the same suppressions match. */
  readonly others: readonly Finding[];
  /** Causes whose rule is locked, if leaving them would raise the number of errors. */
  readonly lockedCauses: readonly Finding[];
}

/** The configuration that locks a finding's rule, if any. */
export const lockOf = ({ configFor }: Subject, finding: Finding): string | undefined =>
  placesOf(finding)
    .map(({ file }) => configFor(file))
    .find(({ locked }) => locked.some((pattern) => matches(pattern, finding.rule)))?.file;

/** The suppressions that accept a finding and its causes. A cause stays while it still explains another outage. */
export function acceptanceOf(subject: Subject, finding: Finding, into: Destination): Acceptance {
  const { findings } = subject.report;
  const targets = new Map<string, Target>();
  const keyOf = ({ rule, place, into: where }: Target): string =>
    JSON.stringify([rule, place.file, where === 'document' ? subject.sources.locate(place).line : 0]);
  const add = (one: Finding): void => {
    for (const place of placesOf(one)) {
      const takesComments = one === finding || isCommentable(subject, place.file);
      const target = { rule: one.rule, place, into: takesComments ? into : 'config' };
      targets.set(keyOf(target), target);
    }
  };
  const isAccepted = (one: Finding): boolean =>
    placesOf(one).every((place) => (['config', into] as const).some((where) => targets.has(keyOf({ rule: one.rule, place, into: where }))));
  const remainingEffects = ({ causeOf = [] }: Finding) => causeOf.filter((index) => findings[index] && !isAccepted(findings[index]));
  const countsAfterwards = (one: Finding): boolean => isCountedSeparately({ ...one, causeOf: remainingEffects(one) }, findings);
  const isOrphaned = (one: Finding): boolean =>
    Boolean(one.causeOf?.length) &&
    !isAccepted(one) &&
    (remainingEffects(one).length === 0 || (countsAfterwards(one) && !isCountedSeparately(one, findings)));
  const orphans = () => findings.filter((one) => isOrphaned(one) && lockOf(subject, one) === undefined);

  for (let next = [finding]; next.length > 0; next = orphans()) next.forEach(add);

  const along = findings.filter((one) => one !== finding && isAccepted(one));
  const isCause = (one: Finding): boolean => remainingEffects(one).length < (one.causeOf?.length ?? 0);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const rises =
    errors.filter((one) => !isAccepted(one) && countsAfterwards(one)).length >
    errors.filter((one) => isCountedSeparately(one, findings)).length;
  return {
    targets: [...targets.values()],
    causes: along.filter(isCause),
    others: along.filter((one) => !isCause(one)),
    lockedCauses: rises ? errors.filter(isOrphaned) : [],
  };
}

/** The findings that are accepted along with the chosen one, as lines of text. */
export function describeAlong({ causes, others }: Acceptance): string[] {
  const part = (title: string, findings: readonly Finding[]): string[] => {
    const rules = [...groupBy(findings, ({ severity, rule }) => `${severity} ${rule}`)];
    return findings.length === 0
      ? []
      : [`${title}: ${rules.map(([name, own]) => (own.length > 1 ? `${name} (${own.length})` : name)).join(', ')}`];
  };
  return [...part('Also accepts its causes', causes), ...part('Also accepts other findings that the same suppressions match', others)];
}

function isCommentable({ documents }: Subject, file: string): boolean {
  const document = documents.get(file);
  return document?.syntax === 'yaml' && !document.made;
}

/** The reason, owner, ticket and expiry that every suppression of an acceptance gets. */
export type Terms = Omit<Ignore, 'rule' | 'paths'>;

/** The changes that write an acceptance, one for each file. */
export function acceptanceChanges(subject: Subject, { targets }: Acceptance, terms: Terms): Change[] | EditFailure {
  const byFile = groupBy(targets, ({ place, into }) => (into === 'config' ? subject.configFor(place.file).file : place.file));
  const changes: Change[] = [];
  for (const own of byFile.values()) {
    const change = own[0]!.into === 'config' ? configChange(subject, own, terms) : documentChange(subject, own, terms);
    if ('trouble' in change) return change;
    changes.push(change);
  }
  return changes;
}

function configChange({ configFor }: Subject, targets: readonly Target[], terms: Terms): Change | EditFailure {
  const { file, source } = configFor(targets[0]!.place.file);
  const entries = [...groupBy(targets, ({ rule }) => rule)].map(([rule, own]) => ({
    rule,
    paths: own.map(({ place }) => relative(file, place.file)),
    ...terms,
  }));
  const after = ignoreInConfig(source, ...entries);
  return typeof after === 'string' ? { file, before: source?.text, after } : after;
}

function documentChange({ documents }: Subject, targets: readonly Target[], terms: Terms): Change | EditFailure {
  const { file } = targets[0]!.place;
  const document = documents.get(file);
  if (!document || document.made) return editFailure(`${file} is not a document that can be edited: accept it in the configuration`);
  const { source, syntax } = document;
  const outcome = combineEdits(
    targets.map(({ rule, place: { pointer, key } }) => {
      const { start } = source.locate(pointer === '' ? `/${token(0)}` : pointer, key);
      const edit = ignoreInDocument(source, syntax, start, { rule, paths: [], ...terms });
      return 'trouble' in edit ? edit : { edits: [edit] };
    }),
  );
  return 'trouble' in outcome ? outcome : { file, before: source.text, after: applyEdits(source.text, outcome.edits)! };
}

export function relative(config: string, file: string): string {
  if (file.startsWith('/') !== config.startsWith('/')) return file;
  const [from, to] = [config.split('/').slice(0, -1), file.split('/')];
  while (from.length > 0 && from[0] === to[0] && to.length > 1) {
    from.shift();
    to.shift();
  }
  return [...from.map(() => '..'), ...to].join('/');
}
