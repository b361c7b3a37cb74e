/** What the title of a section says about its content. */
import { inEnglish } from './languages.js';
import { isImperative } from './prose/grammar.js';
import { isRollback, withoutNumber } from './prose/vocabulary.js';
import { type Concept, says } from './words/words.js';

export const isTitled = (title: string, ...concepts: Concept[]): boolean => says(withoutNumber(title), ...concepts);

/** In a `background` section, only code blocks can be steps. In the others, text is a step only if no command does the same. */
export type Role = 'background' | 'explanation' | 'remarks';

export const roleOf = (title: string): Role | undefined =>
  (['background', 'explanation', 'remarks'] as const).find((role) => isTitled(title, role) && !(role === 'remarks' && isImperative(title)));

export const isFailureHandling = (title: string): boolean => isRollback(inEnglish(title)) || isTitled(title, 'symptom');
