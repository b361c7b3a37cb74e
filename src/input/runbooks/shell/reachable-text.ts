import type { State } from './state.js';

/** A piece of script, and the bodies of all functions that it may call. */
export function reachableTexts({ functions }: State, text: string): string[] {
  const texts = [text];
  const seen = new Set<string>();
  for (const one of texts)
    for (const word of one.match(/[\w:.-]+/g) ?? []) {
      const called = seen.has(word) ? undefined : functions.get(word);
      seen.add(word);
      if (called) texts.push(called.script.text.slice(called.body.pos, called.body.end));
    }
  return texts;
}
