import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CommandError } from '../../model/command-error.js';
import { normalizePath, readOwnFile } from '../discovery/files.js';

/** A top-level key of a configuration. A workflow or a playbook of the same name has none of them. */
const SETTING =
  /^\{?\s?["']?(?:extends|rules|versions|severity|disable|ignores|tolerate|workloads|commands|assumeCluster|failOnDoubt|failOn|locked|drills|inventory|plans|baseline|encoding|staleFactsAfter|gitops|overrides)["']?\s*:|^kind:\s*["']?Config\b/m;

const textOf = (file: string): string => {
  const content = existsSync(file) ? readOwnFile(file) : '';
  return typeof content === 'string' ? content : '';
};

/** Throws a CommandError if a folder has a configuration named `premortem.yml`, unless its `premortem.yaml` extends that file. */
export function refuseMisnamedConfiguration(folder: string): void {
  const file = join(folder, 'premortem.yml');
  const text = textOf(file);
  if (!SETTING.test(text) || /^kind:\s*["']?(?:ChangePlan|Drill)\b/m.test(text)) return;
  if (textOf(join(folder, 'premortem.yaml')).includes('premortem.yml')) return;
  throw new CommandError(
    `${normalizePath(relative('.', file))} looks like a configuration, but only premortem.yaml is read`,
    'move its settings to premortem.yaml, or pass it with --config',
  );
}
