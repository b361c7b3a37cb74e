/** Compares the report on a generated file with its label. */
import type { Outcome } from '../mutants/score.js';
import type { Property } from './case.js';

const RULES: Record<Property, RegExp> = {
  'drained first': /^(plan\/no-drain|drain\/failure-ignored)$/,
  'one at a time': /^plan\/(too-many-at-once|not-undone)$/,
  checked: /^plan\/(no-wait|wrong-wait|uncordoned-too-early)$/,
  'put back': /^plan\/(not-undone|uncordoned-too-early)$/,
  'in order': /^plan\/(wrong-order|invalid-command|failure-ignored)$|not-loaded$/,
};

export function scoreOf(broken: readonly Property[], { end, mistakes }: Outcome) {
  const isSound = broken.length === 0;
  return {
    isSound,
    isNamed: broken.some((property) => mistakes.some((rule) => RULES[property].test(rule))),
    passes: !isSound && end === 'passes',
    hasFalseMistake: isSound && mistakes.length > 0,
  };
}
