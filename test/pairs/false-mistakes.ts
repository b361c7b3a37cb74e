/** The mistakes that a JSON report ascribes to a sound plan. */
import type { Concern } from './concerns.js';
import { type Kind, kindOfRule } from './mistake-rules.js';

export interface Finding extends Concern {
  readonly severity: string;
}

/** The warnings and errors that name a kind of mistake which the plan does not have. */
export function falseMistakes(findings: readonly Finding[], has: readonly Kind[]): Finding[] {
  return findings.filter(({ rule, severity }) => {
    const kind = kindOfRule(rule);
    return kind !== undefined && !has.includes(kind) && ['warning', 'error'].includes(severity);
  });
}
