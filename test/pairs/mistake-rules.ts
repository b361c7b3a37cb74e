/** The kinds of mistake, each with the rules that name it. */
export const RULES_BY_KIND = {
  'no-drain': ['plan/no-drain'],
  'failure-ignored': ['drain/failure-ignored', 'plan/failure-ignored'],
  'drain-flags': ['drain/refused', 'drain/ignores-budgets', 'drain/grace-cut-short'],
  'no-wait': ['plan/no-wait'],
  'wrong-wait': ['plan/wrong-wait'],
  'too-many': ['plan/too-many-at-once'],
  'wrong-order': ['plan/wrong-order', 'plan/uncordoned-too-early'],
  'not-undone': ['plan/not-undone'],
  deadline: ['plan/deadline-too-short', 'drain/timeout-too-short', 'plan/call-fails'],
};

export type Kind = keyof typeof RULES_BY_KIND;

export const KINDS = Object.keys(RULES_BY_KIND) as Kind[];

/** Undefined for a rule that names no mistake. */
export const kindOfRule = (rule: string): Kind | undefined => KINDS.find((kind) => RULES_BY_KIND[kind].includes(rule));
