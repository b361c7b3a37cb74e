/** Edits the fields of one step. */
import type { Json } from '../../model/values.js';
import { combineEdits, eolOf, lineStart, type Outcome } from './edit.js';
import { appendToBlockList, type Editable, has, removeKey, renameKey, setValue } from './mapping.js';
import { jsonFlow, yamlFlow } from './write.js';

export const changedKeys = (old: Json, next: Json): string[] =>
  Object.keys({ ...old, ...next }).filter((key) => JSON.stringify(old[key]) !== JSON.stringify(next[key]));

/** The keys that can select a step's nodes. */
const TARGET_KEYS = ['node', 'nodes', 'role', 'labels'];

export function fieldEdits(document: Editable, pointer: string, old: Json, next: Json): Outcome {
  const changed = changedKeys(old, next);
  const outcomes = changed
    .filter((key) => !TARGET_KEYS.includes(key))
    .map((key) => {
      if (next[key] === undefined) return removeKey(document, pointer, key);
      if (key === 'gate' && old[key] !== undefined && has(document, pointer, key))
        return gateEdits(document, pointer, [old[key]].flat(), [next[key]].flat());
      return setValue(document, pointer, [key], next[key]);
    });
  return combineEdits(changed.some((key) => TARGET_KEYS.includes(key)) ? [...targetEdits(document, pointer, next), ...outcomes] : outcomes);
}

function targetEdits(document: Editable, pointer: string, next: Json): Outcome[] {
  const written = TARGET_KEYS.filter((key) => has(document, pointer, key));
  const wanted = TARGET_KEYS.filter((key) => next[key] !== undefined);
  const replacements = wanted.flatMap((key, index) => {
    const old = written[index] ?? key;
    return [...(old === key ? [] : [renameKey(document, pointer, old, key)]), setValue(document, pointer, [old], next[key])];
  });
  return [...replacements, ...written.slice(wanted.length).map((key) => removeKey(document, pointer, key))];
}

/** Existing gates keep their text: the model has commands in a normalized form, and without their secrets. */
function gateEdits(document: Editable, pointer: string, old: readonly unknown[], next: readonly unknown[]): Outcome {
  const { source, syntax } = document;
  const first = next.indexOf(old[0]);
  if (first < 0) return setValue(document, pointer, ['gate'], next);
  const [leading, trailing] = [next.slice(0, first), next.slice(first + old.length)];
  const appended = appendToBlockList(
    document,
    `${pointer}/gate`,
    leading.length > 0 ? next.filter((gate) => typeof gate === 'string') : trailing,
  );
  if (appended) return appended;
  const { start, end: valueEnd } = source.locate(`${pointer}/gate`);
  const isBlockMapping = /^\w+:/.test(source.text.slice(start, valueEnd));
  const end = isBlockMapping ? valueEnd + source.text.slice(valueEnd).search(/$/m) : valueEnd;
  const text = source.text.slice(start, end);
  const flow = syntax === 'json' ? jsonFlow : yamlFlow;
  const column = start - lineStart(source.text, start);
  const items = (own: string): string[] => [...leading.map(flow), own, ...trailing.map(flow)];
  const replacement = isBlockMapping
    ? `- ${items(text.replaceAll('\n', '\n  ')).join(`${eolOf(source.text)}${' '.repeat(column)}- `)}`
    : `[${items(text.replace(/^\[\s*|,?\s*\]$/g, '')).join(', ')}]`;
  return { edits: [{ file: source.file, start, end, text: replacement }] };
}
