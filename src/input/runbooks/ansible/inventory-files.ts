/** Reads INI and YAML inventories. */
import { jsonOrUndefined } from '../../../model/values.js';
import { LIMITS } from '../context.js';
import { type FileSpan, type RunbookContext, RunbookError } from '../runbook.js';
import { child, type Located, parseDocument, spanOf } from './documents.js';
import type { HostInventory } from './inventory.js';
import { isMapping, type Mapping, mappingOf } from './jinja/values.js';
import { keyValues, unquote } from './key-values.js';

/** Expands ranges such as `worker-[01:12]` and `rack-[a:c]`, and drops a port. */
function expandHosts(pattern: string, at: FileSpan, context: RunbookContext): string[] {
  context.spend(at);
  const range = /\[(\d*|[a-z]):(\d+|[a-z])(?::([1-9]\d*))?\]/i.exec(pattern);
  if (!range) return [pattern.replace(/^([^:]+):\d+$/, '$1')];
  const [written, first = '', last = '', stride = '1'] = range;
  const isNumeric = /\d/.test(last);
  const [start, end] = isNumeric ? [Number(first), Number(last)] : [first.charCodeAt(0), last.charCodeAt(0)];
  if (!(start <= end)) throw new RunbookError(at, `invalid host range ${written}`);
  const hosts: string[] = [];
  for (let value = start; value <= end; value += Number(stride)) {
    const name = pattern.replace(written, isNumeric ? String(value).padStart(first.length, '0') : String.fromCharCode(value));
    hosts.push(...context.nested(at, () => expandHosts(name, at, context)));
    if (hosts.length > LIMITS.iterations) throw new RunbookError(at, `the range has more than ${LIMITS.iterations} hosts`);
  }
  return hosts;
}

/** INI values are Python literals where they parse as such: `False` is a Boolean, `false` is text. */
function literal(text: string): unknown {
  if (text === 'True' || text === 'False') return text === 'True';
  return /^(?:-?\d+$|[[{])/.test(text) ? (jsonOrUndefined(text.replaceAll("'", '"')) ?? text) : unquote(text);
}

function addVariables(inventory: HostInventory, name: string, variables: Mapping): void {
  const group = inventory.group(name);
  group.variables = { ...group.variables, ...variables };
}

function readIni(inventory: HostInventory, file: string, text: string, context: RunbookContext): void {
  let [group, kind] = ['ungrouped', 'hosts'];
  // Ansible adds a child that is not yet defined when it reaches the definition, which affects the order of hosts.
  const pending = new Map<string, { parents: string[]; at: FileSpan }>();
  for (const { 0: written, index: start } of text.matchAll(/[^\r\n]+/g)) {
    const line = written.replace(/\s#.*/, '').trim();
    if (/^(?:[#;]|$)/.test(line)) continue;
    const at = { file, start, end: start + written.length };
    const section = /^\[([^\s:\]]+)(?::(vars|children|hosts))?\]$/.exec(line);
    if (section) {
      [group, kind] = [section[1]!, section[2] ?? 'hosts'];
      inventory.group(group);
      for (const parent of pending.get(group)?.parents ?? []) inventory.addChild(parent, group);
      pending.delete(group);
    } else if (kind === 'children') {
      if (inventory.groups.has(line)) inventory.addChild(group, line);
      else pending.set(line, { at, parents: [...(pending.get(line)?.parents ?? []), group] });
    } else if (kind === 'vars') {
      const equals = line.indexOf('=');
      if (equals < 0) throw new RunbookError(at, 'expected NAME=VALUE');
      addVariables(inventory, group, { [line.slice(0, equals).trim()]: literal(line.slice(equals + 1).trim()) });
    } else {
      const { pairs, rest } = keyValues(line);
      if (!/^\S+$/.test(rest) || /^\[[^\]]*\]?$/.test(rest))
        throw new RunbookError(at, 'expected [GROUP], or a host followed by NAME=VALUE pairs');
      const variables = Object.fromEntries(Object.entries(pairs).map(([name, value]) => [name, literal(value)]));
      for (const host of expandHosts(rest, at, context)) inventory.addHost(group, host, variables);
    }
  }
  for (const [name, { at }] of pending) throw new RunbookError(at, `the group ${name} is not defined`);
}

function entriesOf(node: Located): [string, Located][] {
  if (typeof node.value === 'string') return [[node.value, { ...node, value: null }]];
  if (node.value != null && !isMapping(node.value)) throw new RunbookError(spanOf(node), 'expected a mapping of Ansible groups or hosts');
  return Object.keys(mappingOf(node.value)).map((key) => [key, child(node, key)]);
}

function readGroup(inventory: HostInventory, group: string, node: Located, context: RunbookContext): void {
  addVariables(inventory, group, mappingOf(child(node, 'vars').value));
  for (const [pattern, entry] of entriesOf(child(node, 'hosts')))
    for (const host of expandHosts(pattern, spanOf(entry, true), context)) inventory.addHost(group, host, mappingOf(entry.value));
  for (const [name, entry] of entriesOf(child(node, 'children'))) {
    inventory.addChild(group, name);
    readGroup(inventory, name, entry, context);
  }
}

/** A program, or the configuration of an inventory plugin. */
export const isDynamic = (text: string): boolean => text.startsWith('#!') || /^plugin:/m.test(text);

export function readInventoryFile(inventory: HostInventory, file: string, text: string, context: RunbookContext): void {
  if (isDynamic(text)) return;
  if (!/\.(?:ya?ml|json)$/.test(file) && !/^[\w-]+: *\r?$/m.test(text)) return readIni(inventory, file, text, context);
  for (const [name, group] of entriesOf(parseDocument(file, text))) readGroup(inventory, name, group, context);
}
