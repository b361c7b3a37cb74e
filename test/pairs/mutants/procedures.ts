/** The procedures of `procedures.yaml`, in a folder that has each repository as OWNER/NAME at its commit. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { load } from 'js-yaml';
import type { Read } from './steps.js';

export interface Listed {
  readonly repository: string;
  readonly commit: string;
  readonly path: string;
  readonly format: 'shell' | 'ansible' | 'markdown';
}

export type Half = 'development' | 'frozen';

export const listedProcedures = (): Record<Half, Listed[]> => load(readFileSync(join(import.meta.dirname, 'procedures.yaml'), 'utf8'));

export const ownerOf = (repository: string): string => repository.split('/')[0].toLowerCase();

/** Reads no file outside the checkout, so no mutant has one. */
export function readerOf(checkout: string): Read {
  const inside = realpathSync(checkout) + sep;
  return (file) => {
    const path = join(checkout, file);
    const isFile = statSync(path, { throwIfNoEntry: false })?.isFile();
    return isFile && realpathSync(path).startsWith(inside) ? readFileSync(path, 'utf8') : undefined;
  };
}
