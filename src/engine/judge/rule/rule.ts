import { isRecord, lookUp } from '../../../model/values.js';
import { type Confidence, type Meaning, MEANINGS, SEVERITIES, type Severity } from '../../../model/finding.js';
import { type Place, token } from '../../../model/place.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import { locationOf } from '../../../source/location.js';
import { didYouMean } from '../../../source/nearest.js';
import type { Location, Source } from '../../../source/source.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import { type Conjunct, conjunctsOf, type FieldPath, fieldsIn } from '../cel/condition.js';
import { compile, type Evaluate } from '../cel/evaluate.js';
import type { Syntax } from '../cel/syntax.js';
import { defectsIn } from './defects.js';
import type { Language } from '../cel/expression.js';
import type { RuleVariables } from '../cel/inspect.js';
import type { Binding } from '../join.js';
import type { Relation } from '../relation.js';
import { type Template, template } from '../cel/template.js';
import { type ResourceBinding, resourceRelation } from './resource-relation.js';
import { resourceBindingErrors } from './resource-binding.js';
import { fieldReaders, reporter, type ReportProblem } from './fields.js';
import { describeFix, type FixItem, fixItemsOf, readFixList } from './fix-items.js';
import { cluster } from '../relations/cluster.js';
import { type Misspelling, misspellingsIn } from '../cel/misspellings.js';

const CONFIDENCES: readonly Confidence[] = ['high', 'medium', 'low'];

/** An item of evidence: a bound row or one of its fields, with the label shown at its location. */
export interface Blame {
  readonly name: string;
  readonly field?: string;
  readonly label: Template;
}

export interface Rule {
  /** `area/hazard`, the rule's folder. */
  readonly id: string;
  readonly severity: Severity | Evaluate;
  readonly severityText: string;
  /** Only a custom rule may lack it. */
  readonly meaning?: Meaning | undefined;
  readonly confidence: Confidence;
  readonly for: readonly Binding[];
  readonly when: readonly Conjunct[];
  readonly say: Template;
  /** The values that tell its findings apart; `say` is used if absent. */
  readonly identity?: Template | undefined;
  /** The evidence, with the primary location first. Defaults to every bound row. */
  readonly blame: readonly Blame[];
  /** The kinds of outage that it causes if its primary location is in their cause chain. Otherwise it is reported separately. */
  readonly explains?: readonly ImpactKind[];
  /** Its fix takes precedence over the general advice of an outage that it explains. */
  readonly fixFirst?: true;
  /** A plan may pass through the state that its warning reports, but `upgradable` refuses a cluster that would stay in it. */
  readonly blocksUpgrade?: true | undefined;
  readonly why: string;
  /** Describes when it does not apply. */
  readonly unless?: string | undefined;
  /** The part of the rule that no source confirms. Requires low confidence. */
  readonly inferred?: string | undefined;
  /** All of its advice. */
  readonly fix: string;
  /** Set if the fix is a list. A finding then gets only the items that fit. */
  readonly fixItems?: readonly FixItem[] | undefined;
  readonly sources: readonly string[];
  /** The first affected and first fixed version, in prose, for a hazard that is not in the defect table. */
  readonly since?: string | undefined;
  readonly until?: string | undefined;
  /** The entries of the defect table that its condition tests. */
  readonly defects: readonly string[];
  /** The fields that its condition reads. */
  readonly reads: readonly FieldPath[];
  /** Mistakes in a custom rule that do not prevent it from loading. */
  readonly warnings?: readonly RuleWarning[];
  /** The source of a custom rule, used to locate evaluation errors. */
  readonly source?: Source;
}

export interface RuleWarning extends Misspelling {
  readonly place: Place;
}

/** An error that prevents a rule from loading. */
export interface RuleProblem {
  readonly rule: string;
  readonly message: string;
  readonly location: Location;
}

/** A problem of a rule as a whole, at the start of its file. */
export const problemOfFile = (rule: string, file: string, message: string): RuleProblem => ({
  rule,
  message,
  location: { file, line: 1, column: 1, endLine: 1, endColumn: 1 },
});

const REQUIRED = ['severity', 'confidence', 'for', 'say', 'why', 'fix', 'sources'] as const;
const KEYS: readonly string[] = [
  ...REQUIRED,
  'meaning',
  'when',
  'identity',
  'blame',
  'explains',
  'fixFirst',
  'blocksUpgrade',
  'unless',
  'inferred',
  'since',
  'until',
];
const NAME = /^[a-z][A-Za-z0-9]*$/;

/** Loads one rule, or returns all its problems. Never throws on invalid input. `id` is its folder below `rules/`. */
export function loadRule(
  id: string,
  file: string,
  text: string,
  relations: readonly Relation[],
  language: Language,
): { readonly rule: Rule } | { readonly problems: readonly [RuleProblem, ...RuleProblem[]] } {
  const { source, documents, problems: syntax } = parseYaml(file, text);
  const problems: RuleProblem[] = syntax.map(({ message, span }) => ({ rule: id, message, location: locationOf(source, span) }));
  const rule = problems.length === 0 ? readRule(id, source, documents, relations, language, problems) : undefined;
  const [first, ...rest] = problems;
  if (first) return { problems: [first, ...rest] };
  return { rule: { ...rule!, source } };
}

/** Returns undefined and adds to `problems` if the document is invalid. */
function readRule(
  id: string,
  source: Source,
  documents: readonly unknown[],
  relations: readonly Relation[],
  language: Language,
  problems: RuleProblem[],
): Rule | undefined {
  const { report, reportAt } = reporter(id, source, problems);
  const warnings: RuleWarning[] = [];
  const [document] = documents;
  if (!/^[a-z0-9-]+\/[a-z0-9-]+$/.test(id)) return report(misnamed(id), '/0');
  if (documents.length !== 1 || !isRecord(document))
    return report('a rule must be one mapping with severity, confidence, for, when, say, why, fix, sources', '/0');
  for (const key of Object.keys(document))
    if (!KEYS.includes(key)) report(`unknown rule field "${key}"${didYouMean(key, KEYS)}`, `/0/${token(key)}`, true);
  for (const key of REQUIRED) if (document[key] === undefined || document[key] === null) report(`"${key}" is missing`, '/0');

  const { stringAt, enumAt, stringsAt, kindsAt } = fieldReaders(document, report);
  const filled = (value: string | undefined, pointer: string, scope: RuleVariables): Template | undefined => {
    if (value === undefined) return undefined;
    const read = template(value, language, scope);
    return 'problem' in read ? reportAt(pointer, value, read.problem) : read.template;
  };

  const confidence = enumAt('confidence', CONFIDENCES);
  const meaning = enumAt('meaning', MEANINGS);
  const why = stringAt('why');
  const bindsOutage = isRecord(document.for) && Object.values(document.for).includes('outage');
  const fix = Array.isArray(document.fix) ? readFixList(document.fix, bindsOutage, report) : stringAt('fix');
  const sources = stringsAt('sources');
  const [unless, inferred, since, until] = [stringAt('unless'), stringAt('inferred'), stringAt('since'), stringAt('until')];
  if (inferred !== undefined && confidence !== undefined && confidence !== 'low')
    report('a rule with "inferred" must have confidence low', '/0/confidence');
  const explains = kindsAt('explains');
  for (const key of ['fixFirst', 'blocksUpgrade'])
    if (document[key] !== undefined && document[key] !== true) report(`"${key}" must be true or omitted`, `/0/${key}`);
  if (document.fixFirst === true && !explains) report('"fixFirst" requires "explains"', '/0/fixFirst');
  const bindings = readBindings(document.for, relations, report);
  if (!bindings) return undefined;
  const scope: RuleVariables = Object.fromEntries(bindings.map(({ name, relation }) => [name, relation]));
  const severityText = stringAt('severity');
  const severity = severityText === undefined ? undefined : readSeverity(severityText);
  const condition = stringAt('when');
  const when =
    condition === undefined
      ? { conjuncts: [], defects: [], reads: [] }
      : checked(condition, '/0/when', ['bool'], (syntax) => ({
          conjuncts: conjunctsOf(syntax),
          defects: defectsIn(syntax),
          reads: fieldsIn(syntax),
        }));
  const sentence = filled(stringAt('say'), '/0/say', scope);
  const identity = filled(stringAt('identity'), '/0/identity', scope);
  const blame = readBlame(document.blame, scope);
  if (!severity || !severityText || !confidence || !when || !sentence || !blame || !why || !fix || !sources) return undefined;
  return {
    id,
    severity,
    severityText,
    ...(meaning && { meaning }),
    confidence,
    for: bindings.map((binding) => withFinerRows(binding, document)),
    when: when.conjuncts,
    defects: when.defects,
    reads: when.reads,
    say: sentence,
    ...(identity && { identity }),
    blame,
    why,
    fix: describeFix(fix),
    fixItems: fixItemsOf(fix, (text, index) => checked(text, `/0/fix/${index}/when`, ['bool'], compile, { cluster, ...scope })),
    sources,
    ...(warnings.length > 0 && { warnings }),
    ...(explains && { explains }),
    ...(document.fixFirst === true && { fixFirst: true as const }),
    ...(document.blocksUpgrade === true && { blocksUpgrade: true as const }),
    ...(unless && { unless }),
    ...(inferred && { inferred }),
    ...(since && { since }),
    ...(until && { until }),
  };

  function readSeverity(value: string): Severity | Evaluate | undefined {
    if ((SEVERITIES as readonly string[]).includes(value)) return value as Severity;
    if (/^\w+$/.test(value) && !Object.hasOwn(scope, value))
      return report(
        `"severity" must be ${SEVERITIES.join(', ')} or an expression that returns one${didYouMean(value, SEVERITIES)}`,
        '/0/severity',
      );
    return checked(value, '/0/severity', ['string'], compile);
  }

  function checked<T>(value: string, pointer: string, types: readonly string[], use: (syntax: Syntax) => T, bound = scope): T | undefined {
    const result = language.check(value, bound, types);
    if ('problem' in result) return reportAt(pointer, value, result.problem);
    for (const found of misspellingsIn(result.syntax, bound)) warnings.push({ ...found, place: { file: source.file, pointer } });
    return use(result.syntax);
  }

  function readBlame(value: unknown, bound: RuleVariables): readonly Blame[] | undefined {
    if (value === undefined || value === null) return bindings!.map(({ name }) => ({ name, label: () => '' }));
    if (!isRecord(value) || Object.keys(value).length === 0)
      return report('"blame" must map rows or fields to labels, such as stop: stops abruptly', '/0/blame');
    const entries = Object.entries(value).map(([path, label]): Blame | undefined => {
      const pointer = `/0/blame/${token(path)}`;
      const [name = '', field, ...more] = path.split('.');
      const relation = lookUp(bound, name);
      if (!relation || more.length > 0)
        return report(`"${name}" is not defined in "for"${didYouMean(name, Object.keys(bound))}`, pointer, true);
      if (field !== undefined && !Object.hasOwn(relation.fields, field))
        return report(`${relation.name} has no field "${field}"${didYouMean(field, Object.keys(relation.fields))}`, pointer, true);
      if (typeof label !== 'string') return report('a "blame" label must be a string', pointer);
      const text = filled(label, pointer, bound);
      return text && { name, ...(field !== undefined && { field }), label: text };
    });
    return entries.every((entry) => entry !== undefined) ? entries : undefined;
  }
}

function readBindings(value: unknown, relations: readonly Relation[], report: ReportProblem): Binding[] | undefined {
  if (value === undefined || value === null) return undefined;
  if (!isRecord(value) || Object.keys(value).length === 0) return report('"for" must map names to relations, such as stop: stop', '/0/for');
  const bindings = Object.entries(value).map(([name, wanted]): Binding | undefined => {
    const pointer = `/0/for/${token(name)}`;
    if (!NAME.test(name) || RESERVED.has(name))
      return report(
        `invalid name "${name}": use letters and digits, start with a lowercase letter, and avoid reserved words`,
        pointer,
        true,
      );
    if (isRecord(wanted)) {
      const errors = [...resourceBindingErrors(wanted)];
      for (const [message, below] of errors) report(message, pointer + below);
      return errors.length > 0 ? undefined : { name, relation: resourceRelation(wanted as unknown as ResourceBinding) };
    }
    const relation = relations.find((candidate) => candidate.name === wanted);
    if (relation) return { name, relation };
    const known = relations.map((candidate) => candidate.name);
    return report(`unknown relation "${String(wanted)}"${didYouMean(String(wanted), known)}`, pointer);
  });
  return bindings.every((binding) => binding !== undefined) ? bindings : undefined;
}

/** A rule directory that is one level too high makes every id too long, so suggest the right one. */
function misnamed(id: string): string {
  const above = /^(.+)\/[a-z0-9-]+\/[a-z0-9-]+$/.exec(id)?.[1];
  return `invalid rule id "${id}": ${above === undefined ? 'its folder must be named area/hazard, in lowercase' : `pass the folder ${above}, which contains area/hazard`}`;
}

/** Reserved words of CEL: google/cel-spec, doc/langdef.md, "Syntax". */
const RESERVED = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(' '),
);

/** Any expression of a rule may read the field, also one in a message. */
function withFinerRows({ name, relation }: Binding, document: unknown): Binding {
  const { finer } = relation;
  const isRead = finer && JSON.stringify(document).includes(`${name}.${finer.field}`);
  return { name, relation: isRead ? { ...relation, rows: finer.rows } : relation };
}
