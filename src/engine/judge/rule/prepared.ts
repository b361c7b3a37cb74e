import { type Confidence, type Meaning, SEVERITIES, type Severity } from '../../../model/finding.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import { fieldsIn, type Part } from '../cel/condition.js';
import { compile, compileLazily } from '../cel/evaluate.js';
import { defectsIn } from './defects.js';
import { describeFix, fixItemsOf, type WrittenFix } from './fix-items.js';
import type { Language } from '../cel/expression.js';
import { RELATIONS } from '../relations.js';
import type { Binding } from '../join.js';
import type { Blame, Rule } from './rule.js';
import type { Syntax } from '../cel/syntax.js';
import { type Template, template } from '../cel/template.js';
import { type ResourceBinding, resourceRelation } from './resource-relation.js';

/**
 * The precompiled built-in rules. `texts` holds the lazily parsed parts, one JSON value per line: V8 loads one long string faster than many
 * short ones.
 */
export interface Prepared {
  readonly rules: readonly PreparedRule[];
  readonly texts: string;
}

/** The fields that every run needs, and the line indices of the rest. */
export interface PreparedRule {
  readonly id: string;
  /** A severity, or an expression that returns one. */
  readonly severity: string;
  readonly meaning: Meaning;
  readonly confidence: Confidence;
  readonly for: Readonly<Record<string, string | ResourceBinding>>;
  readonly explains?: readonly ImpactKind[];
  readonly fixFirst?: true;
  /** The line with its `Condition[]`. Absent if the rule has no condition. */
  readonly when?: number;
  /** The line with its `RuleTexts`. */
  readonly words: number;
}

/** A conjunct whose syntax tree is still JSON text. Most are never parsed, because an earlier one is false. */
export interface Condition extends Omit<Part, 'syntax'> {
  readonly syntax: string;
}

/** A rule's texts, and the syntax trees of their expressions by source text. */
export interface RuleTexts {
  readonly say: string;
  readonly identity?: string | null;
  readonly blame?: Readonly<Record<string, string>> | null;
  readonly blocksUpgrade?: true;
  readonly why: string;
  readonly unless?: string | null;
  readonly inferred?: string | null;
  readonly fix: WrittenFix;
  readonly sources: readonly string[];
  readonly since?: string | null;
  readonly until?: string | null;
  readonly expressions: Readonly<Record<string, Syntax>>;
}

/**
 * Loads precompiled rules without the CEL parser or type checker. They behave like those from `loadRule`, but conditions and texts are
 * parsed on first use, since most rules never match. Throws if a relation does not exist.
 */
export function loadPrepared({ rules, texts }: Prepared): Rule[] {
  const lines = texts.split('\n');
  const relations = new Map(RELATIONS.map((relation) => [relation.name, relation]));
  return rules.map((one) => {
    const bindings = Object.entries(one.for).map(([name, wanted]) => {
      const relation = typeof wanted === 'string' ? relations.get(wanted) : resourceRelation(wanted);
      if (!relation) throw new Error(`the prepared rule ${one.id} does not load: there is no relation ${JSON.stringify(wanted)}`);
      return { name, relation };
    });
    return new LazyRule(one, bindings, lines);
  });
}

class LazyRule implements Rule {
  readonly id: string;
  readonly severityText: string;
  readonly meaning: Meaning;
  readonly confidence: Confidence;
  readonly for: readonly Binding[];
  readonly explains?: readonly ImpactKind[];
  readonly fixFirst?: true;
  readonly #prepared: PreparedRule;
  readonly #lines: readonly string[];
  #severity: Rule['severity'] | undefined;
  #when: Rule['when'] | undefined;
  #say: Template | undefined;
  #identity: Template | undefined;
  #blame: Rule['blame'] | undefined;
  #fixItems: Rule['fixItems'];
  #words: RuleTexts | undefined;

  constructor(prepared: PreparedRule, bindings: readonly Binding[], lines: readonly string[]) {
    this.#prepared = prepared;
    this.#lines = lines;
    this.id = prepared.id;
    this.severityText = prepared.severity;
    this.meaning = prepared.meaning;
    this.confidence = prepared.confidence;
    this.for = bindings;
    if (prepared.explains) this.explains = prepared.explains;
    if (prepared.fixFirst) this.fixFirst = true;
  }

  get texts(): RuleTexts {
    return (this.#words ??= JSON.parse(this.#lines[this.#prepared.words]!) as RuleTexts);
  }

  get #conditions(): readonly Condition[] {
    const { when } = this.#prepared;
    return when === undefined ? [] : (JSON.parse(this.#lines[when]!) as Condition[]);
  }

  /** An expression that is identical to the whole condition is stored only there. */
  #syntaxOf(text: string): Syntax {
    const both = (left: Syntax, right: Syntax) => ({ op: '&&', args: [left, right] }) as unknown as Syntax;
    return this.texts.expressions[text] ?? this.#conditions.map(syntaxOf).reduce(both);
  }

  #filled(text: string): Template {
    return templateOf(this.id, text, { check: (expression) => ({ syntax: this.#syntaxOf(expression) }) });
  }

  get severity(): Rule['severity'] {
    return (this.#severity ??= isSeverity(this.severityText) ? this.severityText : compile(this.#syntaxOf(this.severityText)));
  }

  get when(): Rule['when'] {
    return (this.#when ??= this.#conditions.map((one) => ({
      names: one.names,
      evaluate: compileLazily(() => syntaxOf(one)),
      ...(one.equality && { equality: one.equality }),
    })));
  }

  get defects(): readonly string[] {
    return [...new Set(this.#conditions.flatMap((one) => defectsIn(syntaxOf(one))))];
  }

  get reads(): Rule['reads'] {
    return this.#conditions.flatMap((one) => fieldsIn(syntaxOf(one)));
  }

  get say(): Template {
    return (this.#say ??= this.#filled(this.texts.say));
  }

  get identity(): Template | undefined {
    const { identity } = this.texts;
    return identity ? (this.#identity ??= this.#filled(identity)) : undefined;
  }

  get blame(): Rule['blame'] {
    return (this.#blame ??= this.texts.blame
      ? Object.entries(this.texts.blame).map(([path, label]): Blame => {
          const [name = '', field] = path.split('.');
          return { name, ...(field !== undefined && { field }), label: this.#filled(label) };
        })
      : this.for.map(({ name }): Blame => ({ name, label: () => '' })));
  }

  get blocksUpgrade(): true | undefined {
    return this.texts.blocksUpgrade;
  }

  get why(): string {
    return this.texts.why;
  }

  get fix(): string {
    return describeFix(this.texts.fix);
  }

  get fixItems(): Rule['fixItems'] {
    return (this.#fixItems ??= fixItemsOf(this.texts.fix, (condition) => compile(this.#syntaxOf(condition))));
  }

  get sources(): readonly string[] {
    return this.texts.sources;
  }

  get unless(): string | undefined {
    return this.texts.unless ?? undefined;
  }

  get inferred(): string | undefined {
    return this.texts.inferred ?? undefined;
  }

  get since(): string | undefined {
    return this.texts.since ?? undefined;
  }

  get until(): string | undefined {
    return this.texts.until ?? undefined;
  }
}

const syntaxOf = ({ syntax }: Condition): Syntax => JSON.parse(syntax) as Syntax;

const isSeverity = (text: string): text is Severity => (SEVERITIES as readonly string[]).includes(text);

function templateOf(id: string, text: string, language: Language): Template {
  const read = template(text, language, {});
  if ('problem' in read) throw new Error(`the prepared rule ${id} does not load: ${read.problem.message}`);
  return read.template;
}
