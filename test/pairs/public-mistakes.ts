/** Compares the report of a public procedure with the labels of `public-mistakes.yaml`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { kindOfRule } from './mistake-rules.js';

export interface Label {
  readonly kind?: string;
  readonly lines: readonly (string | number)[];
  readonly why: string;
}

export interface Labels {
  readonly serious?: readonly Label[];
  readonly minor?: readonly Label[];
  readonly fair?: readonly Label[];
}

export const LABELS: Record<string, Labels> = load(readFileSync(join(import.meta.dirname, 'public-mistakes.yaml'), 'utf8'));

function isAt({ location }, { lines }: Label, path: string): boolean {
  return lines.some((span) => {
    const { file = path, from, to = from } = /^(?:(?<file>.*):)?(?<from>\d+)(?:-(?<to>\d+))?$/.exec(String(span))!.groups!;
    return location.file === file && location.line >= Number(from) && location.line <= Number(to);
  });
}

/** Reviewers disagree on whether a useless wait is wrong or missing. A fault of no kind is named by a rule of no kind, or as a wrong order. */
function isOfKind({ rule }, { kind }: Label): boolean {
  const reported = kindOfRule(rule) ?? 'other';
  if (kind === 'other') return reported === 'other' || reported === 'wrong-order';
  return reported.replace('wrong-wait', 'no-wait') === kind!.replace('wrong-wait', 'no-wait');
}

/** Whatever a report shows that is no mistake counts as a question, because the reader must deal with it. */
export function score(findings, path: string, { serious = [], minor = [], fair = [] }: Labels) {
  const shown = findings.filter(({ severity, guess }) => severity !== 'info' || guess);
  const mistakes = shown.filter(({ mistake }) => mistake && !mistake.question);
  const questions = shown.filter((finding) => !mistakes.includes(finding));
  const names = (finding, label: Label) => isAt(finding, label, path) && isOfKind(finding, label);
  const namerOf = (label: Label) => mistakes.find((finding) => names(finding, label))?.rule;
  // Faults of no kind differ from each other, so one rule names only the first of them.
  const isRepeat = (label: Label) =>
    label.kind === 'other' && serious.find((one) => one.kind === 'other' && namerOf(one) === namerOf(label)) !== label;
  const isNamed = (label: Label) => namerOf(label) !== undefined && !isRepeat(label);
  const isFair = (finding) => fair.some((label) => isAt(finding, label, path));
  return {
    named: serious.filter(isNamed),
    missed: serious.filter((label) => !isNamed(label)),
    trueMistakes: mistakes.filter((finding) => [...serious, ...minor].some((label) => names(finding, label))),
    falseMistakes: mistakes.filter((finding) => ![...serious, ...minor].some((label) => names(finding, label))),
    fairQuestions: questions.filter(isFair),
    needlessQuestions: questions.filter((finding) => !isFair(finding)),
  };
}
