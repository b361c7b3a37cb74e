/** The kinds of mistake, each with the rules that name it. */
export const RULES_BY_KIND = {
  'no-drain': ['plan/no-drain'],
  'failure-ignored': ['drain/failure-ignored'],
  'drain-flags': ['drain/refused', 'drain/ignores-budgets'],
  'no-wait': ['plan/no-wait'],
  'wrong-wait': ['plan/wrong-wait'],
  'too-many': ['plan/too-many-at-once'],
  'wrong-order': ['plan/wrong-order'],
  'not-undone': ['plan/left-cordoned', 'plan/left-offline', 'plan/left-stopped', 'plan/left-down', 'plan/uncordoned-too-late'],
};

export type Kind = keyof typeof RULES_BY_KIND;

export const KINDS = Object.keys(RULES_BY_KIND) as Kind[];

/** Undefined for a rule that names no mistake. */
export const kindOfRule = (rule: string): Kind | undefined => KINDS.find((kind) => RULES_BY_KIND[kind].includes(rule));
