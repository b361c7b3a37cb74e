/** Modules that edit the configuration of a Kubernetes component, as the equivalent commands. */
import { baseName } from '../../../../source/paths.js';
import { hasUnknown } from '../../../../source/shell.js';
import { readableText } from '../../edits/apply.js';
import { type ConfigurationFile, configurationFile } from '../../edits/files.js';
import { escapeRegex } from '../../../../model/regex.js';
import { render } from '../jinja/evaluate.js';
import { isYes, type Mapping, textOf } from '../jinja/values.js';
import { findFiles } from '../search.js';
import type { Call, Outcome } from './call.js';
import { commandLine, runEquivalent } from './shell.js';

const escapeSlashes = (text: string): string => text.replaceAll(/\\.|\//g, (token) => (token === '/' ? '\\/' : token));
const address = (pattern: string): string => `/${escapeSlashes(pattern)}/`;
const sedText = (text: string): string => text.replace(/\n$/, '').replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
const substitution = (pattern: string, replacement: string): string =>
  `s${address(pattern)}${escapeSlashes(replacement)
    .replaceAll('&', '\\&')
    .replaceAll('\n', '\\n')
    .replaceAll(/\\g<(\d)>/g, '\\$1')}/`;

function insertion({ insertafter: after, insertbefore: before }: Mapping, text: string): string {
  if (before !== undefined && before !== 'BOF') return `${address(textOf(before))}i\\${sedText(text)}`;
  return `${after === undefined || after === 'EOF' ? '$' : address(textOf(after))}a\\${sedText(text)}`;
}

function lineScripts(args: Mapping): string[] {
  const line = textOf(args['line'] ?? args['value']);
  const literal = args['search_string'] === undefined ? `^${escapeRegex(line)}$` : escapeRegex(textOf(args['search_string']));
  const pattern = textOf(args['regexp'] ?? args['regex'] ?? literal);
  if (args['state'] === 'absent') return [`${address(pattern)}d`];
  if (isYes(args['backrefs']))
    return [substitution(`${pattern.startsWith('^') ? '' : '^.*'}${pattern}${pattern.endsWith('$') ? '' : '.*'}`, line)];
  // An indented line only makes sense at the end of a file if the task asks for that.
  const isInPlace = /^\s/.test(line) && (args['insertafter'] ?? args['insertbefore']) === undefined;
  return isInPlace ? [`${address(pattern)}c\\${sedText(line)}`] : [`${address(pattern)}d`, insertion(args, line)];
}

/** Undefined if the task has options that sed does not. */
function scriptsOf(module: string, args: Mapping): string[] | undefined {
  if (module === 'lineinfile') return lineScripts(args);
  if (module === 'blockinfile' && args['state'] !== 'absent') return [insertion(args, textOf(args['block'] ?? args['content']))];
  const isWholeFile = module === 'replace' && (args['after'] ?? args['before']) === undefined;
  return isWholeFile ? [`${substitution(textOf(args['regexp']), textOf(args['replace'] ?? ''))}g`] : undefined;
}

function contentOf({ run, task, scope, at, environment, args }: Call, source: string, file: ConfigurationFile): string | undefined {
  const isTemplate = task.module === 'template';
  const isLocal = source !== '' && !hasUnknown(source) && !isYes(args()['remote_src']);
  const [found] = isLocal ? findFiles(source, isTemplate ? 'templates' : 'files', scope, at) : [];
  const text = found === undefined ? textOf(args()['content']) : run.context.files.read(found)!;
  run.context.spend(at, text.length / 20);
  return readableText(file, isTemplate ? textOf(render(text, environment)) : text, false);
}

/** Undefined for any other file. */
export function editConfiguration(call: Call, destination: string, source: string): Outcome | undefined {
  const { module } = call.task;
  const path = destination.endsWith('/') ? destination + baseName(source) : destination;
  const file = configurationFile(path);
  if (!file || file.manifest === 'staged' || module === 'file') return undefined;
  const scripts = scriptsOf(module, call.args());
  const text = module === 'copy' || module === 'template' ? contentOf(call, source, file) : undefined;
  if (scripts && !scripts.some(hasUnknown))
    return runEquivalent(call, commandLine('sed', '-i', '-E', ...scripts.map((script) => ['-e', script]), path));
  if (text === undefined && file.manifest) return undefined;
  // Unknown content is a file without any known setting, which the plan reports.
  const copy = `/tmp/${baseName(path)}.new`;
  call.run.host(call.host).scripts.set(copy, text ?? file.format.render({}));
  return runEquivalent(call, commandLine('cp', copy, path));
}
