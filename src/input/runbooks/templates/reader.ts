/** Reads a template of a runbook, such as `upgrade.sh.j2`, with the reader of the file that it renders to. */
import type { Input } from '../../read/fragment.js';
import type { RunbookContext, RunbookReader } from '../runbook.js';
import { readScript, readScriptPaths, shellReader } from '../shell/reader.js';
import { ShellSyntaxError } from '../shell/script.js';
import { renderFirst, renderScript } from './script.js';
import { isTemplate, renderedName, type Tag, tagsOf, variableOf } from './tags.js';

const isControl = ({ kind }: Tag): boolean => kind !== 'value' && kind !== 'text';

type Read<T> = (input: Input, context: RunbookContext) => T;

function readScriptTemplate<T>({ file, text }: Input, context: RunbookContext, read: (...args: Parameters<typeof readScript>) => T): T {
  const tags = tagsOf(file, text);
  const rendered = renderScript(file, text, tags, context.variables);
  try {
    return read({ file, text: rendered.text }, (span) => ({ file, ...rendered.locate(span) }), context);
  } catch (error) {
    // The branches of a template need not be whole commands.
    const control = error instanceof ShellSyntaxError ? tags.find(isControl) : undefined;
    throw control ? renderFirst(file, control) : error;
  }
}

/** Writes each tag as a placeholder of the same length, so that positions stay valid. A playbook evaluates Jinja itself. */
function withPlaceholders({ file, text }: Input, isProse: boolean): string {
  let result = text;
  for (const tag of tagsOf(file, text)) {
    const { start, end } = tag;
    if (tag.kind === 'value' && !isProse && /^\{\{[^.]/.test(text.slice(start, end).replaceAll(' ', ''))) continue;
    const placeholder = tag.kind === 'value' && isProse ? `{{${variableOf(tag.expression).padEnd(end - start - 4)}}}` : undefined;
    if (placeholder?.length !== end - start) throw renderFirst(file, tag);
    result = result.slice(0, start) + placeholder + result.slice(end);
  }
  return result;
}

/** Undefined if the file is no template of a runbook. One without a further extension is a script. */
export function templateReaderFor({ file, text }: Input, readers: readonly RunbookReader[]): RunbookReader | undefined {
  if (!isTemplate(file)) return undefined;
  const name = renderedName(file);
  const inner = readers.find((reader) => reader.accepts({ file: name, text })) ?? (/\.\w+$/.test(name) ? undefined : shellReader);
  if (!inner) return undefined;
  // Repairs are edits of a script's text, so a template gets instructions instead.
  if (inner === shellReader)
    return {
      ...inner,
      format: 'template',
      read: (input, context) => readScriptTemplate(input, context, readScript),
      readProcedure: (input, context) => readScriptTemplate(input, context, readScriptPaths),
    };
  const rendered =
    <T>(read: Read<T>): Read<T> =>
    (input, context) =>
      read({ ...input, text: withPlaceholders(input, inner.isProse === true) }, context);
  return { ...inner, read: rendered(inner.read), ...(inner.readProcedure && { readProcedure: rendered(inner.readProcedure) }) };
}
