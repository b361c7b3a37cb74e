/** The local chart and the values of a `helm upgrade`. */
import { hasUnknown } from '../../../source/shell.js';
import type { Json } from '../../../model/values.js';
import { parseArguments } from './flags.js';
import { declaredFlags } from './program.js';
import { HELM_FLAGS, UPGRADE_FLAGS } from './programs/helm.js';

const SETTERS = ['set', 'set-string', 'set-literal'] as const;

/** Paths are written like the plan's own. */
export interface LocalRelease {
  readonly name: string;
  readonly namespace: string;
  readonly chart: string;
  readonly valueFiles: readonly string[];
  readonly parameters: readonly { readonly flag: (typeof SETTERS)[number]; readonly path: string; readonly value: string }[];
}

/** All the objects of a release, or undefined if any of it cannot be rendered. */
export type ChartRenderer = (release: LocalRelease, kubernetesVersion: string | undefined) => readonly Json[] | undefined;

/** The content then depends on the installed release, or on something else that is not read. */
const NOT_RENDERED = ['reuse-values', 'reset-then-reuse-values', 'set-file', 'set-json', 'repo', 'post-renderer'];

/** Undefined unless the arguments determine the content of the release. Paths are as written in the command. */
export function localReleaseOf(words: readonly string[]): LocalRelease | undefined {
  const { operands, unknown, all, has, value } = parseArguments(words, declaredFlags(HELM_FLAGS, UPGRADE_FLAGS));
  const [verb, name, chart] = operands;
  const namespace = value('namespace');
  if (verb !== 'upgrade' || !name || !chart || !namespace || unknown.length > 0 || has(...NOT_RENDERED)) return undefined;
  // Without any values, Helm reuses those of the installed release (helm/helm pkg/action/upgrade.go, reuseValues).
  if (!has('values', 'reset-values', ...SETTERS)) return undefined;
  const parameters = SETTERS.flatMap((flag) =>
    all(flag)
      .flatMap((list) => (flag === 'set-literal' ? list : list.split(/(?<!\\),(?![^{]*\})/)))
      .map((assignment) => ({ flag, path: assignment.split('=', 1)[0]!, value: assignment.slice(assignment.indexOf('=') + 1) })),
  );
  const release = { name, namespace, chart, valueFiles: all('values').flatMap((list) => list.split(',')), parameters };
  return hasUnknown(JSON.stringify(release)) ? undefined : release;
}
