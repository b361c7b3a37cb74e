import { type TextSpan, rewrite } from '../source.js';
import { type Event, parseEvents, YAMLException } from 'js-yaml';
import { MAX_NESTING } from './aliases.js';

/** Each under-indented line costs one more parse. These are the project's own limits on that work. */
const MAX_PARSED_CHARACTERS = 50_000_000;
const MAX_LINES = 1000;
const PADDING = ' '.repeat(128);
const OFFSET_FIELD = /^start$|Start$|End$/;

const isManifest = (text: string): boolean => /^\uFEFF?apiVersion:/m.test(text) && !text.includes('premortem.dev/');

/** Drops the tags that kubectl and kustomize accept in a manifest and that YAML 1.2's core schema lacks. Binary values stay encoded. */
export function withoutExtraTags(text: string, events: Event[]): Event[] {
  if (!text.includes(' !') || !isManifest(text)) return events;
  return events.map((event) => {
    if (!('tagStart' in event) || !/^!(?:!binary$|!timestamp$|\w)/.test(text.slice(event.tagStart, event.tagEnd))) return event;
    return { ...event, tagStart: -1, tagEnd: -1 };
  });
}

export const isUnderIndented = (error: unknown): error is YAMLException =>
  error instanceof YAMLException && error.reason.startsWith('deficient indentation');

/**
 * Parses YAML whose brackets or quotes continue on lines indented less than YAML 1.2 requires, which kubectl and kustomize accept.
 * Outside Kubernetes manifests and Ansible files only closing brackets may do so: a forgotten quote must not swallow the steps of a plan.
 * Returns undefined if anything else is wrong.
 */
export function parseUnderIndented(text: string): Event[] | undefined {
  const paddings: TextSpan[] = [];
  while (paddings.length <= Math.min(MAX_LINES, MAX_PARSED_CHARACTERS / text.length)) {
    const padded = rewrite(text, paddings);
    try {
      return parseEvents(padded.text, { maxDepth: MAX_NESTING }).map((event) => translate(event, padded.originalOffset));
    } catch (error) {
      if (!(error instanceof YAMLException || error instanceof RangeError)) throw error;
      if (!isUnderIndented(error)) return undefined;
      const position = padded.originalOffset(error.mark?.position ?? 0);
      const start = Math.max(text.lastIndexOf('\n', position - 1), text.lastIndexOf('\r', position - 1)) + 1;
      const next = text.slice(position, position + 3);
      const isAnsible = /^- (?:name|hosts):/m.test(text) && !/^apiVersion:/m.test(text);
      const allowed = isManifest(text) || isAnsible ? next !== '---' && next !== '...' : /^[\]}]/.test(next);
      if (!allowed || start <= (paddings.at(-1)?.start ?? -1)) return undefined;
      paddings.push({ start, end: start, text: PADDING });
    }
  }
  return undefined;
}

function translate(event: Event, originalOffset: (offset: number) => number): Event {
  const offsets = Object.entries(event).filter(([field, value]) => OFFSET_FIELD.test(field) && typeof value === 'number');
  return { ...event, ...Object.fromEntries(offsets.map(([field, value]) => [field, originalOffset(value as number)])) };
}
