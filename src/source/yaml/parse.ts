import { constructFromEvents, type Event, parseEvents, YAMLException } from 'js-yaml';
import { MAX_NESTING, MAX_ALIASED_NODES, unsafeAliases } from './aliases.js';
import { atMost, duplicateKeys } from './duplicate-keys.js';
import { firstLine } from '../lines.js';
import { isEmptyDocument, type Outline, outlineOf, SCHEMA } from './outline.js';
import { parseFastPath } from './fast-path.js';
import type { Source, SyntaxProblem } from '../source.js';
import { writtenSpan } from './spans.js';
import { isUnderIndented, parseUnderIndented, withoutExtraTags } from './kubectl-compat.js';
import { constructProblem, emptyProblem, syntaxProblem } from './errors.js';
import { yamlSource } from './positions.js';

/** A parsed text. Pointers that start with `/n` refer to `documents[n]`. Empty and unreadable documents are left out. */
export interface Parsed {
  readonly source: Source;
  readonly documents: unknown[];
  readonly problems: SyntaxProblem[];
  /** Whether the whole text is syntactically valid, whatever other problems it has. */
  readonly complete: boolean;
}

/** Parsing stops after this many invalid documents, because locating each error is expensive. */
const MOST_UNREADABLE = 50;

/**
 * Parses YAML (1.2's core schema plus merge keys). Reports the first syntax error and returns the documents before it. Reports every
 * duplicate key; the last one wins. Values are acyclic, nest fewer than 100 levels, and hold only null, booleans, numbers, strings, lists
 * and plain objects. Never throws on user input.
 */
export function parseYaml(file: string, text: string): Parsed {
  const regular = parseFastPath(text);
  if (regular) {
    return {
      source: yamlSource(file, regular.outline, regular.outline.documents, text.length),
      documents: [regular.value],
      problems: [],
      complete: true,
    };
  }
  const problems: SyntaxProblem[] = [];
  const { events, end } = readEvents(text, problems);
  const complete = problems.length === 0;
  const outline = outlineOf(text, events);
  const { documents, kept } = construct(withoutExtraTags(text, events), outline, problems);
  if (outline.documents.every((document) => isEmptyDocument(outline, document)) && complete) problems.push(emptyProblem(text));
  return { source: yamlSource(file, outline, kept, end), documents, problems: atMost(problems), complete };
}

/** Among undecodable bytes, two can form a control character by chance. YAML forbids those even in a comment. */
const withoutStrayControls = (text: string): string =>
  text.includes('\uFFFD') ? text.replaceAll(/#[^\n]*/g, (comment) => comment.replaceAll(/[\x80-\x9F\uFFFE\uFFFF]/g, '\uFFFD')) : text;

/** The events of a text or, after a syntax error, of the complete documents up to `end`. */
function readEvents(text: string, problems: SyntaxProblem[]): { events: Event[]; end: number } {
  try {
    return { events: parseEvents(withoutStrayControls(text), { maxDepth: MAX_NESTING }), end: text.length };
  } catch (error) {
    if (!isReadable(error)) throw error;
    const events = isUnderIndented(error) ? parseUnderIndented(text) : undefined;
    if (events) return { events, end: text.length };
    problems.push(syntaxProblem(text, error));
    return eventsBefore(text, error instanceof YAMLException ? (error.mark?.position ?? 0) : 0);
  }
}

/**
 * The events of the complete documents before an error. Only a `---` or `...` line ends a document, so it tries the last three of those.
 */
function eventsBefore(text: string, position: number): { events: Event[]; end: number } {
  const marker = /^(?:---|\.\.\.)(?=\s|$)/gm;
  const ends: number[] = [];
  for (let match = marker.exec(text); match && match.index <= position; match = marker.exec(text)) ends.push(match.index);
  for (const end of ends.slice(-3).reverse()) {
    try {
      return { events: parseEvents(text.slice(0, end), { maxDepth: MAX_NESTING }), end };
    } catch (error) {
      if (!isReadable(error)) throw error;
    }
  }
  return { events: [], end: 0 };
}

/** Whether an error is about the input. Any other is a bug. */
function isReadable(error: unknown): error is YAMLException | RangeError {
  return error instanceof YAMLException || error instanceof RangeError;
}

function construct(events: Event[], outline: Outline, problems: SyntaxProblem[]): { documents: unknown[]; kept: readonly number[] } {
  const options = { source: outline.text, schema: SCHEMA, maxTotalMergeKeys: MAX_ALIASED_NODES + outline.text.length };
  const unsafe = unsafeAliases(outline);
  const filled = outline.documents.filter((document) => !isEmptyDocument(outline, document));
  if (unsafe.size === 0) {
    try {
      const all = constructFromEvents(events, options);
      if (filled.length === all.length) return { documents: all, kept: filled };
      const wanted = new Set(filled);
      return { documents: all.filter((_, n) => wanted.has(outline.documents[n]!)), kept: filled };
    } catch (error) {
      if (!isReadable(error)) throw error;
    }
  }
  // A document is invalid, so each is read separately. Duplicate keys are reported, and the last one wins.
  const documents: unknown[] = [];
  const kept: number[] = [];
  for (const [index, document] of filled.entries()) {
    if (index - kept.length >= MOST_UNREADABLE) {
      const span = writtenSpan(outline, document + 1) ?? firstLine(outline.text);
      problems.push({
        message: `the ${filled.length - index} documents from here on are not read: too many earlier documents are invalid`,
        span,
      });
      break;
    }
    problems.push(...duplicateKeys(outline, document));
    const danger = unsafe.get(document);
    if (danger) {
      problems.push(...danger);
      continue;
    }
    try {
      documents.push(...constructFromEvents(events.slice(document, outline.mate[document]! + 1), { ...options, json: true }));
      kept.push(document);
    } catch (error) {
      if (!isReadable(error)) throw error;
      problems.push(constructProblem(outline, document, error));
    }
  }
  return { documents, kept };
}
