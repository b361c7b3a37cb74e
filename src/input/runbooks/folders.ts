import { resolve } from '../../source/paths.js';

const MAX_LEVELS = 16;

/** A folder and those above it, nearest first. Those outside the repository have no files. */
export const ancestorsOf = (folder: string): string[] => [
  ...new Set(Array.from({ length: MAX_LEVELS }, (_, levels) => resolve(folder, '../'.repeat(levels)))),
];
