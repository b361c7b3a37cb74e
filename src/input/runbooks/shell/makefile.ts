/** The plain part of a Makefile: variables, explicit rules and includes. A test compares it with `make -n`. */
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import type { FileSpan, RunbookContext } from '../runbook.js';

export interface RecipeLine {
  readonly text: string;
  readonly at: FileSpan;
}

export interface Rule {
  readonly prerequisites: string[];
  recipe: RecipeLine[];
  /** It depends on a conditional, or has variables of its own. */
  isOpaque: boolean;
}

export interface Makefile {
  readonly rules: Map<string, Rule>;
  /** Not yet expanded. */
  readonly variables: Map<string, string>;
  readonly exported: Set<string>;
  /** It uses a feature that can change any rule. */
  isOpaque: boolean;
}

export interface MakeEnvironment {
  readonly context: RunbookContext;
  readonly at: FileSpan;
  /** Variables that assignments do not change, such as those of the command line. */
  readonly overrides: ReadonlyMap<string, string>;
  readonly inherited: (name: string) => string | undefined;
  readonly include: (path: string) => { file: string; text: string } | undefined;
}

function closingBracket(text: string, start: number): number {
  const [open, close] = text[start] === '(' ? '()' : '{}';
  for (let index = start, depth = 0; index < text.length; index++) {
    depth += Number(text[index] === open) - Number(text[index] === close);
    if (depth === 0) return index;
  }
  return text.length;
}

/** `$(shell ...)` becomes a command substitution. Other functions and undefined variables are unknown. */
export function expandMake(text: string, makefile: Makefile, environment: MakeEnvironment): string {
  const { context, at, overrides, inherited } = environment;
  const expand = (inner: string): string => context.nested(at, () => expandMake(inner, makefile, environment));
  function valueOf(reference: string): string {
    if (reference.startsWith('shell ')) return `$(${expand(reference.slice('shell '.length))})`;
    if (!/^(?:[\w-]+|@)$/.test(reference)) return unknownValue('output');
    const defined = makefile.variables.get(reference);
    return overrides.get(reference) ?? (defined === undefined ? (inherited(reference) ?? unknownValue(reference)) : expand(defined));
  }
  let result = '';
  let position = 0;
  for (let start = text.indexOf('$'); start >= 0; start = text.indexOf('$', position)) {
    const next = text[start + 1] ?? '$';
    const end = '({'.includes(next) ? closingBracket(text, start + 1) : start + 1;
    result += text.slice(position, start) + (next === '$' ? '$' : valueOf(end > start + 1 ? text.slice(start + 2, end) : next));
    position = end + 1;
    context.spend(at, 1 + result.length / 1000);
  }
  return result + text.slice(position);
}

/** Lines joined at a final backslash, which is kept. */
function logicalLines(file: string, text: string): RecipeLine[] {
  const lines: RecipeLine[] = [];
  let start = 0;
  for (const { index } of text.matchAll(/(?<![\\\r])\r?\n|$/g)) {
    lines.push({ text: text.slice(start, index), at: { file, start, end: index } });
    start = text.indexOf('\n', index) + 1;
  }
  return lines;
}

const ASSIGNMENT = /^(export )?([\w.-]+) ?(\?|\+|::?|!)?= ?(.*)$/;

function assign(makefile: Makefile, environment: MakeEnvironment, match: RegExpExecArray, isConditional: boolean): void {
  const [, exported, name = '', operator = '', value = ''] = match;
  const { variables } = makefile;
  if (exported) makefile.exported.add(name);
  if (name === '.RECIPEPREFIX' || (name === 'MAKEFLAGS' && /-j|--jobs/.test(value))) makefile.isOpaque = true;
  if (operator === '?' && (variables.has(name) || environment.inherited(name) !== undefined)) return;
  if (isConditional || operator === '!') variables.set(name, unknownValue(name));
  else if (operator.startsWith(':')) variables.set(name, expandMake(value, makefile, environment).replaceAll('$', '$$$$'));
  else variables.set(name, operator === '+' && variables.has(name) ? `${variables.get(name)} ${value}` : value);
}

function addRules(makefile: Makefile, line: string, isConditional: boolean): Rule[] {
  const colon = line.indexOf(':');
  const rest = line.slice(colon + 1);
  return (line.slice(0, colon).match(/\S+/g) ?? []).map((target) => {
    const rule = makefile.rules.get(target) ?? { prerequisites: [], recipe: [], isOpaque: false };
    makefile.rules.set(target, rule);
    rule.prerequisites.push(...(rest.match(/[^\s|]+/g) ?? []));
    rule.isOpaque ||= isConditional || /[:=;]/.test(rest) || hasUnknown(rest);
    return rule;
  });
}

/** Adds the definitions of a file. Conditionals are not evaluated. */
export function readMakefile(makefile: Makefile, file: string, text: string, environment: MakeEnvironment): void {
  const { context, at } = environment;
  let current: Rule[] = [];
  let recipe: RecipeLine[] = [];
  let conditionals = 0;
  let isInDefine = false;
  for (const written of logicalLines(file, text)) {
    context.spend(at, 0.1 + current.length / 10);
    const line = written.text
      .replace(/#[^]*/, '')
      .replaceAll(/\\\r?\n/g, ' ')
      .replaceAll(/\s+/g, ' ')
      .trim();
    const assignment = ASSIGNMENT.exec(line);
    const [keyword = '', ...operands] = line.split(' ');
    if (isInDefine) isInDefine = keyword !== 'endef';
    else if (/^\$\((?:error|warning|info) /.test(line) || line === '' || keyword === 'else') continue;
    else if (written.text.startsWith('\t') && current.length > 0) {
      recipe.push(written);
      for (const rule of current) Object.assign(rule, { recipe, isOpaque: rule.isOpaque || conditionals > 0 });
    } else if (/^(?:ifn?(?:eq|def)|endif)\b/.test(line)) conditionals += keyword === 'endif' ? -1 : 1;
    else if (assignment) assign(makefile, environment, assignment, conditionals > 0);
    else if (keyword === 'define') isInDefine = true;
    else if (keyword === 'export') for (const name of operands.length > 0 ? operands : '*') makefile.exported.add(name);
    else if (/^[-s]?include$/.test(keyword))
      for (const path of operands) {
        const found = environment.include(expandMake(path, makefile, environment));
        if (found && conditionals === 0) context.nested(at, () => readMakefile(makefile, found.file, found.text, environment));
        else makefile.isOpaque ||= found !== undefined || keyword === 'include';
      }
    else {
      const expanded = expandMake(line, makefile, environment);
      current = expanded.includes(':') ? addRules(makefile, expanded, conditionals > 0) : [];
      recipe = [];
      makefile.isOpaque ||= current.length === 0 || keyword.startsWith('.ONESHELL');
    }
  }
}
