/** The tags of Jinja, ERB, Go and Terraform templates. */
import type { Span } from '../../../source/source.js';

export type TagContent =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'value' | 'if' | 'else-if'; readonly expression: string }
  | { readonly kind: 'for'; readonly variable: string; readonly expression: string }
  | { readonly kind: 'else' | 'end' | 'unsupported' };

export type Tag = Span & TagContent;

const SUFFIX = /\.(?:j2|jinja2?|erb|tpl|tmpl|tftpl|gotmpl)$/i;

export const isTemplate = (file: string): boolean => SUFFIX.test(file);

/** The name of the rendered file. */
export const renderedName = (file: string): string => file.replace(SUFFIX, '');

/** https://jinja.palletsprojects.com/en/stable/templates/. `${#name}` is shell, which authors leave alone by changing the comment tag. */
const JINJA =
  /\{%[-+]? *raw *[-+]?%\}(?<raw>[^]*?)\{%[-+]? *endraw *[-+]?%\}|(?<!\$)\{#[^]{0,5000}?#\}|\{\{(?<value>[^]{1,500}?)\}\}|\{%(?<code>[^]{1,500}?)%\}/g;
/** https://docs.ruby-lang.org/en/master/ERB.html */
const ERB = /<(?<raw>%)%|<%#[^]{0,5000}?%>|<%=(?<value>[^]{1,500}?)%>|<%(?<code>[^]{1,500}?)%>/g;
/** https://pkg.go.dev/text/template, and https://developer.hashicorp.com/terraform/language/expressions/strings */
const GO_OR_TERRAFORM =
  /\{\{-? *\/\*[^]{0,5000}?\*\/ *-?\}\}|\{\{(?<code>-? *(?:if|else|end|range|with|define|block|template|include)\b[^]{0,500}?)\}\}|\{\{(?<value>[^]{1,500}?)\}\}|\$(?<raw>\$\{)|\$\{(?<variable>[^{}\n]{1,500})\}|(?<=^[ \t]*)%\{(?<directive>[^{}\n]{1,500})\}/gm;

/** Without the signs that trim white space. */
const trimmed = (text: string): string => text.replaceAll(/^[-+~]|[-+~]$/g, '').trim();

function contentOfCode(code: string): TagContent {
  if (/^end(?:if|for)?$/.test(code)) return { kind: 'end' };
  if (code === 'else') return { kind: 'else' };
  const [, keyword, condition] = /^(if|elif|elsif|else if) ([^]+)$/.exec(code) ?? [];
  if (condition) return { kind: keyword === 'if' ? 'if' : 'else-if', expression: condition };
  const { variable, list } =
    (/^for (?<variable>\w+) in (?<list>.+)$/.exec(code) ?? /^(?<list>\S+)\.each do \|(?<variable>\w+)\|$/.exec(code))?.groups ?? {};
  return variable && list ? { kind: 'for', variable, expression: list } : { kind: 'unsupported' };
}

/** In a file that may also be a Go template, `${NAME}` is shell if it is in upper case, has an operator, or is assigned. */
function isShellVariable(expression: string, text: string): boolean {
  if (!/^[a-z]\w*$/.test(expression)) return !/^[a-z]\w*[.(]/.test(expression);
  return new RegExp(`(?:^|[\\s;])${expression}=(?!"?\\$\\{${expression}\\})|\\b(?:for|read)\\b.{0,80} ${expression}\\b`, 'm').test(text);
}

function contentOf({ raw, value, code, directive, variable }: Partial<Record<string, string>>, text: string): TagContent | undefined {
  if (variable !== undefined) return isShellVariable(variable, text) ? undefined : { kind: 'value', expression: variable };
  if (value !== undefined) return { kind: 'value', expression: trimmed(value) };
  const statement = code ?? directive;
  if (statement !== undefined) return contentOfCode(trimmed(statement));
  return { kind: 'text', text: raw === '%' ? '<%' : (raw ?? '') };
}

export function tagsOf(file: string, text: string): Tag[] {
  const pattern = /\.(?:j2|jinja2?)$/i.test(file) ? JINJA : /\.erb$/i.test(file) ? ERB : GO_OR_TERRAFORM;
  return [...text.matchAll(pattern)].flatMap((match) => {
    const content = contentOf(match.groups!, text);
    return content ? { ...content, start: match.index, end: match.index + match[0].length } : [];
  });
}

/** The name by which `--var` sets the value of an expression: `node_name` for `@node_name`, and `Node_Name` for `.Node.Name`. */
export const variableOf = (expression: string): string =>
  expression
    .replace(/\s*\|\s*(?:bool|quote|int|string)$/, '')
    .replaceAll(/\W+/g, '_')
    .replaceAll(/^_|_$/g, '') || 'value';
