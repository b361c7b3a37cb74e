import type { Meaning } from './finding.js';

/** The versions that have a hazard, in words. */
export interface AffectedVersions {
  /** The defect, if a rule covers several. */
  readonly what?: string;
  readonly since?: string;
  readonly until?: string;
}

/** What `explain` and `rules` print about a rule. */
export interface RuleDescription {
  readonly id: string;
  /** A severity, or all those that its expression can have. */
  readonly severity: string;
  /** Only a custom rule may lack it. */
  readonly meaning?: Meaning;
  readonly confidence: string;
  /** The title: one sentence without a full stop. */
  readonly what: string;
  /** Paragraphs. A line that starts with `- ` stays a list item. */
  readonly why: string;
  readonly fix?: string;
  /** When the rule does not apply. */
  readonly unless?: string;
  /** Reasoning that no source states. */
  readonly inferred?: string;
  /** The rule's own range, then those of its known defects. */
  readonly versions?: readonly AffectedVersions[];
  readonly sources: readonly string[];
}

/** A rule's description, with a one-word severity for lists. */
export interface Description extends RuleDescription {
  /** The highest severity that the rule can have. */
  readonly grade: string;
}

/** A relation that rules can bind, as documented for rule authors. */
export interface RelationEntry {
  readonly name: string;
  readonly what: string;
  readonly example?: string;
  /** The description and type of each field. */
  readonly fields: Readonly<Record<string, string>>;
}
