import { EVENT_ID } from 'js-yaml';
import { tokens } from '../../model/place.js';
import { firstLine } from '../lines.js';
import { after, entries, isMergeKey, keyName, type Outline } from './outline.js';
import type { Comment, Source, Span } from '../source.js';
import { dashSpan, writtenSpan } from './spans.js';

/** A node on a pointer's path, with its key (-1 if none) or its position in a sequence. */
interface Step {
  readonly node: number;
  readonly key: number;
  readonly index?: { readonly sequence: number; readonly at: number };
}

/** Limits the depth of nested merges. */
const MOST_MERGES = 100;

/** The comments before `readTo`: each `#` outside a scalar that follows whitespace or starts a line. Takes linear time. */
function commentsOf(outline: Outline, readTo: number): Comment[] {
  const { text, type, start, end } = outline;
  const found: Comment[] = [];
  let event = 0;
  for (let i = text.indexOf('#'); i >= 0 && i < readTo; i = text.indexOf('#', i + 1)) {
    if (i > 0 && !isBlank(text.charCodeAt(i - 1))) continue;
    // Scalars are in source order, so this search never has to go back.
    while (event < type.length && (type[event] !== EVENT_ID.SCALAR || start[event]! < 0 || end[event]! <= i)) event++;
    if (event < type.length && start[event]! <= i) {
      i = end[event]! - 1;
      continue;
    }
    const lineStart = text.lastIndexOf('\n', i) + 1;
    const newline = text.indexOf('\n', i);
    let stop = newline < 0 ? text.length : newline;
    if (text.charCodeAt(stop - 1) === 13) stop--;
    const before = text.slice(lineStart, i);
    found.push({ span: { start: i, end: stop }, text: text.slice(i + 1, stop).trimEnd(), ownLine: before.trim() === '' });
    i = stop - 1;
  }
  return found;
}

const isBlank = (c: number): boolean => c === 32 || c === 10 || c === 9 || c === 13 || c === 0xfeff;

/**
 * Locates pointers in YAML. `documents` are the events of the documents that the caller received. Pointers follow aliases and merge keys to
 * where the value is written, but a pointer that ends at an alias locates the alias.
 */
export function yamlSource(file: string, outline: Outline, documents: readonly number[], readTo: number): Source {
  const { text } = outline;
  const lists = new Map<number, number[]>();
  const itemsOf = (sequence: number): number[] => {
    let items = lists.get(sequence);
    if (!items) {
      items = [];
      for (let i = sequence + 1; i < outline.mate[sequence]!; i = after(outline, i)) items.push(i);
      lists.set(sequence, items);
    }
    return items;
  };

  const follow = (node: number): number | undefined => (outline.type[node] === EVENT_ID.ALIAS ? outline.targets.get(node) : node);

  function member(mapping: number, name: string, depth: number): Step | undefined {
    let found: Step | undefined;
    const merges: number[] = [];
    for (const [key, node] of entries(outline, mapping)) {
      if (isMergeKey(outline, key)) merges.push(node);
      else if (keyName(outline, key) === name) found = { node, key };
    }
    if (found || depth > MOST_MERGES) return found;
    for (const merge of merges) {
      const target = follow(merge);
      if (target === undefined) continue;
      const maps = outline.type[target] === EVENT_ID.SEQUENCE ? itemsOf(target) : [target];
      for (const map of maps) {
        const merged = follow(map);
        const hit = merged !== undefined && outline.type[merged] === EVENT_ID.MAPPING ? member(merged, name, depth + 1) : undefined;
        if (hit) return hit;
      }
    }
    return undefined;
  }

  function child({ node }: Step, name: string): Step | undefined {
    const target = follow(node);
    if (target === undefined) return undefined;
    if (outline.type[target] === EVENT_ID.MAPPING) return member(target, name, 0);
    if (outline.type[target] !== EVENT_ID.SEQUENCE || !/^(0|[1-9]\d*)$/.test(name)) return undefined;
    const at = Number(name);
    const item = itemsOf(target)[at];
    return item === undefined ? undefined : { node: item, key: -1, index: { sequence: target, at } };
  }

  function find(pointer: string): { step: Step | undefined; whole: boolean } {
    const [document, ...path] = tokens(pointer);
    const root = document === undefined ? undefined : documents[Number(document)];
    if (root === undefined) return { step: undefined, whole: false };
    let step: Step = { node: root + 1, key: -1 };
    for (const name of path) {
      const next = child(step, name);
      if (!next) return { step, whole: false };
      step = next;
    }
    return { step, whole: true };
  }

  function spanOf({ node, key, index }: Step): Span {
    const span = writtenSpan(outline, node);
    if (span) return span;
    const end = key < 0 ? undefined : writtenSpan(outline, key)?.end;
    if (end !== undefined) return { start: end, end };
    return index ? dashSpan(outline, index.sequence, itemsOf(index.sequence), index.at) : firstLine(text);
  }

  let comments: readonly Comment[] | undefined;
  return {
    file,
    text,
    locate(pointer, key) {
      const { step } = find(pointer);
      if (!step) return firstLine(text);
      return (key && step.key >= 0 && writtenSpan(outline, step.key)) || spanOf(step);
    },
    comments: () => (comments ??= commentsOf(outline, readTo)),
    raw(pointer) {
      const { step, whole } = find(pointer);
      const node = step && whole ? follow(step.node) : undefined;
      if (node === undefined || outline.type[node] !== EVENT_ID.SCALAR || outline.start[node]! < 0) return undefined;
      const { start, end } = writtenSpan(outline, node)!;
      return text.slice(start, end);
    },
  };
}
