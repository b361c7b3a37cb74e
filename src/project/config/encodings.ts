/** Which encoding `--encoding` and the configuration name for a file. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { CommandError } from '../../model/command-error.js';
import type { ProjectOptions } from '../../model/options.js';
import { unlessThrows } from '../../model/values.js';
import { mirroredFolder } from '../changes/checkout-root.js';
import { setEncodings } from '../system/encoding/text.js';
import { type Layer, Layers } from './layers.js';
import { partsOf } from './settings.js';

/** JSON is UTF-8 (RFC 8259, section 8.1), and so are the files that premortem creates beside a runbook. */
const ALWAYS_UTF_8 = /\.json$|\.answers\.yaml$|[\\/]premortem\.ya?ml$/i;

/** Sets how this thread decodes files. Each command, library call and worker calls it before it reads a file. */
export function useEncodings({ config, encoding }: Pick<ProjectOptions, 'config' | 'encoding'>): void {
  const named = config === undefined ? undefined : resolve(config);
  const layers = new Layers();
  const byFolder = new Map<string, readonly Layer[]>();

  /** The run itself reports a configuration that cannot be read. */
  function nearestLayers(folder: string): readonly Layer[] {
    const file = named ?? join(folder, 'premortem.yaml');
    if (existsSync(file)) return unlessThrows(() => layers.of(file), CommandError) ?? [];
    return dirname(folder) === folder ? [] : layersIn(dirname(folder));
  }
  const layersIn = (folder: string): readonly Layer[] => byFolder.getOrInsertComputed(folder, nearestLayers);
  const isConfiguration = (path: string): boolean => layersIn(dirname(path)).some(({ file }) => resolve(file) === path);
  const configured = (path: string): string | undefined =>
    layersIn(dirname(path))
      .flatMap((layer) => partsOf(layer, path))
      .findLast(({ document }) => document.encoding !== undefined)?.document.encoding;

  setEncodings((file) => {
    const path = resolve(file);
    if (ALWAYS_UTF_8.test(path)) return undefined;
    // A revision that names no encoding takes that of the working tree, so that the change which adds the setting can be compared.
    const inWorkingTree = mirroredFolder(path) ?? path;
    const own = named === undefined ? path : inWorkingTree;
    return isConfiguration(own) ? undefined : (encoding ?? configured(own) ?? configured(inWorkingTree) ?? 'utf-8');
  });
}
