import { existsSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { ConfigDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import type { Place } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { readConfig } from '../../input/read/config.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import { CommandError } from '../../model/command-error.js';
import { canonicalPath, readOwnFile, normalizePath } from '../discovery/files.js';
import { isSymlink, firstProblemPosition } from '../discovery/unrecognized.js';
import { fileProblem } from '../discovery/file-problem.js';
import { refuseMisnamedConfiguration } from './misnamed.js';
import { commandRowsIn } from '../../input/read/command-rows.js';
import { rowProblems } from '../../input/runbooks/vocabulary/problems.js';

/** One configuration file, and the folder that its paths are relative to. */
export interface Layer {
  readonly file: string;
  readonly folder: string;
  readonly config: ConfigDocument;
  /** This file and those that it extends. Only they can configure its locked rules. */
  readonly builtOn: ReadonlySet<string>;
}

/** A configuration that is read from this text, whatever the disk has. */
export interface UnsavedFile {
  readonly file: string;
  readonly text: string;
}

/** Only the readers of runbooks can tell whether a row of `commands` is valid. */
function readWithRows(parsed: Parsed): ReturnType<typeof readConfig> {
  const read = readConfig(parsed);
  const findings = rowProblems(commandRowsIn(read.config, parsed.file), parsed);
  return findings.length > 0 ? { config: {}, findings } : read;
}

/** Reads configurations, each once. */
export class Layers {
  readonly #known = new Map<string, readonly Layer[]>();
  readonly problems: Finding[] = [];
  readonly parsed: Parsed[] = [];
  readonly #unsaved: readonly UnsavedFile[];

  constructor(unsaved: readonly UnsavedFile[] = []) {
    this.#unsaved = unsaved;
  }

  /** Every configuration that was read. */
  all(): readonly Layer[] {
    return uniqueBy([...this.#known.values()].flat(), ({ file }) => file);
  }

  /** A configuration, preceded by those that it extends. Throws a CommandError if the file itself cannot be read. */
  of(file: string): readonly Layer[] {
    const known = this.#known.get(file);
    if (known) return known;
    const content = this.#unsaved.find((one) => resolve(one.file) === resolve(file))?.text ?? readOwnFile(file);
    if (typeof content !== 'string') throw new CommandError(`cannot read the configuration ${file}: ${content.why}`);
    return this.#read(file, content, []);
  }

  #read(file: string, content: string, above: readonly string[]): readonly Layer[] {
    const id = canonicalPath(file);
    const parsed = parseInput({ file, text: content });
    this.parsed.push(parsed);
    const { config, findings } = readWithRows(parsed);
    if (findings.length > 0 && isSymlink(file)) {
      this.parsed.pop();
      const position = firstProblemPosition(parsed, findings);
      const message = identified(`${file} is a link to an invalid configuration${position}`, 'invalid-linked-config', file, position);
      this.problems.push(fileProblem(file, message));
    } else this.problems.push(...findings);
    const layers = [config.extends ?? []].flat().flatMap((named, index) => {
      const pointer = Array.isArray(config.extends) ? `/0/extends/${index}` : '/0/extends';
      return this.#extend(named, { file, pointer }, [...above, id]);
    });
    const unique = layers.filter((layer, i) => layers.findIndex((other) => other.file === layer.file) === i);
    const own: Layer = { file, folder: dirname(file), config, builtOn: new Set([file, ...unique.map((layer) => layer.file)]) };
    const result = [...unique, own];
    this.#known.set(file, result);
    return result;
  }

  /** Resolves an entry of `extends`, and reports errors at it. */
  #extend(named: string, place: Place, above: readonly string[]): readonly Layer[] {
    const fail = (message: string): readonly Layer[] => {
      this.problems.push(fileProblem(place.file, message, place));
      return [];
    };
    if (/^[a-z][a-z0-9+.-]+:\/\//i.test(named))
      return fail(`extends takes local files and does not download ${named}: keep a copy in the repository`);
    const file = normalizePath(resolveBeside(place.file, named));
    if (above.includes(canonicalPath(file))) return fail(`${named} extends itself through ${place.file}`);
    const known = this.#known.get(file);
    if (known) return known;
    const content = readOwnFile(file);
    if (typeof content !== 'string') return fail(`cannot read ${file}, which this extends: ${content.why}`);
    const parsed = parseInput({ file, text: content });
    const { findings } = readWithRows(parsed);
    if (findings.length > 0)
      return fail(
        `${file}, which this extends, is not a valid configuration${firstProblemPosition(parsed, findings)}: run premortem lint --config ${file} for details`,
      );
    return this.#read(file, content, above);
  }
}

/** Resolves a path relative to a configuration file. */
export const resolveBeside = (file: string, named: string): string => (isAbsolute(named) ? named : join(dirname(file), named));

/** The configurations in a folder and above it, up to `top` or the root, nearest first, relative to the working directory. */
export function upward(folder: string, top?: string, unsaved: readonly UnsavedFile[] = []): string[] {
  const found: string[] = [];
  for (let here = resolve(folder); ; here = dirname(here)) {
    refuseMisnamedConfiguration(here);
    const candidate = join(here, 'premortem.yaml');
    if (existsSync(candidate) || unsaved.some(({ file }) => resolve(file) === candidate))
      found.push(normalizePath(relative('.', candidate)));
    if (here === top || dirname(here) === here) return found;
  }
}

/** The path itself if it is a folder, or else its parent. */
export function nearestFolder(path: string): string {
  return existsSync(path) && statSync(path).isDirectory() ? path : dirname(path);
}
