/** What an edit brings into a runbook. Nothing shows that such a name, address, program or privilege exists, so the edit is not written. */
import type { Inventory } from '../../../../model/inventory.js';
import { machinesOf } from '../../../../model/machines.js';
import type { Pair } from '../../../../model/plan.js';
import type { Source } from '../../../../source/source.js';
import type { Change } from '../../change.js';
import { filesOf } from '../access/access.js';
import { textOf } from '../access/calls.js';
import { tasksAsShell, templateOf } from '../access/playbook-access.js';
import { type ScriptText, scriptText, type WrittenCommand } from '../access/script-text.js';
import { newNodeVariables } from './node-names.js';
import { type Commands, newPrograms } from './programs.js';

type File = Pick<Source, 'file' | 'text'>;

interface Content {
  readonly parts: readonly Commands[];
  readonly becomes: boolean;
  /** Without comments. */
  readonly words: ReadonlySet<string>;
}

/** A URL, an IPv4 address, or a path that depends on the installation. */
const ADDRESS = /\w+:\/\/[\w.:-]+|\b\d+(?:\.\d+){3}\b|(?<![\w/])\/(?:etc|opt|root|run|usr|var)\/[\w./-]+/g;
/** A static Pod has the name of its node after that of its component. */
const NAME = /(?<=\betcd-)[\w.-]+|[\w.]+(?:-[\w.]+)*/g;
/** The variable that the script of an appliance requires. */
const REQUIRED_VARIABLE = /(?<=\$\{)[A-Z_]+(?=:\?)/g;

const withoutComments = (text: string): string => text.replaceAll(/(?:^|\s)#.*/g, '');

function wordsIn(files: readonly File[]): Set<string> {
  const text = files.map((one) => withoutComments(one.text)).join('\n');
  const names = (text.match(NAME) ?? []).flatMap((name) => [name, name.replace(/^etcd-/, ''), name.split('.')[0]!]);
  return new Set([...names, ...(text.match(ADDRESS) ?? []), ...(text.match(REQUIRED_VARIABLE) ?? []).map((name) => `$${name}`)]);
}

function contentOf(files: readonly File[], format: string): Content {
  const words = wordsIn(files);
  if (format !== 'ansible') {
    const script = scriptText(files.map(({ file, text }) => ({ file, text, offset: 0 })));
    return { parts: [{ ...script, isRemote: false }], becomes: false, words };
  }
  const tasks = tasksAsShell(files);
  const parts = tasks.map(({ text, isRemote }) => ({ ...scriptText([{ file: '', text, offset: 0 }]), isRemote }));
  return { parts, becomes: tasks.some(({ becomes }) => becomes), words };
}

const joined = ({ parts }: Content): ScriptText => ({
  commands: parts.flatMap(({ commands }) => commands),
  bindings: parts.flatMap(({ bindings }) => bindings),
});

function namesIn(inventory: Inventory): Set<string | undefined> {
  const { nodes, workloads, services } = inventory;
  return new Set([
    ...machinesOf(inventory),
    ...nodes.map(({ name }) => name),
    ...[...workloads, ...services].flatMap(({ name, namespace }) => [name, namespace]),
  ]);
}

function newNames(edited: Content, written: Content, inventory: Inventory): string[] {
  const names = namesIn(inventory);
  const isAddress = (word: string): boolean => word.match(ADDRESS) !== null;
  const isRequired = (word: string): boolean => word.startsWith('$') && !written.words.has(word.slice(1));
  return [...edited.words.difference(written.words)].filter((word) => names.has(word) || isAddress(word) || isRequired(word));
}

/** Returns a function that lists what some changes of the runbook bring in, as noun phrases. */
export function newTermsOf(
  { plan, inventory }: Pair,
  sources: ReadonlyMap<string, Source>,
  format: string,
): (changes: readonly Change[]) => string[] {
  const files = filesOf(plan, sources, format);
  const written = contentOf(files, format);
  const script = joined(written);
  const commands = new Set(script.commands.map(({ words }) => textOf(words)));
  const isAdded = ({ words }: WrittenCommand): boolean => !commands.has(textOf(words));

  return (changes) => {
    const unchanged = files.filter(({ file }) => !changes.some((change) => change.file === file));
    const edited = contentOf([...unchanged, ...changes.map(({ file, after }) => ({ file, text: after }))], format);
    const added = edited.parts.map((part) => ({ ...part, commands: part.commands.filter(isAdded) }));
    const terms = [
      ...newPrograms(added, written.parts),
      ...(edited.becomes && !written.becomes ? ['become'] : []),
      ...newNames(edited, written, inventory),
      ...newNodeVariables(joined(edited), isAdded, script).map((name) => `${templateOf(name) ?? `$${name}`} as the name of a Node`),
    ];
    return [...new Set(terms)];
  };
}
