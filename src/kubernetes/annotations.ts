/** Whether a controller may act on an annotation. Controllers put the domain of their project into the keys that they read. */
import { lazy } from '../model/memoize.js';
import { fromAddons } from './addons/installations.js';
import table from './annotation-owners.json' with { type: 'json' };
import { networkPlugins } from './network-plugins.js';
import { fromPlatforms } from './platforms/names.js';

/** The name before the top-level domain of each API group in a public catalog, and the names of the plugins. */
const owners = lazy((): ReadonlySet<string> => {
  const plugins = [...fromAddons(({ name }) => name), ...fromPlatforms(({ name }) => name), ...networkPlugins().map(({ name }) => name)];
  return new Set([...table.owners, ...plugins.map((name) => name.toLowerCase())]);
});

/** Annotations of other kinds, such as a Service, an Ingress or a custom resource, are nearly always meant for a controller. */
const KINDS_WITH_NOTES: ReadonlySet<string> = new Set(['Node', 'Namespace', 'Deployment', 'StatefulSet', 'DaemonSet', 'ConfigMap']);

/** For an annotation or a label. A key without a prefix may have a reversed domain, as in `io.example.name`. */
export function hasKnownOwner(key: string): boolean {
  const [prefix = '', name] = key.split('/');
  const labels = prefix.toLowerCase().split('.');
  const domains = name === undefined ? labels.slice(1, 2) : labels.slice(-2);
  return domains.some((label) => owners().has(label));
}

/** Whether an annotation is only a note for people. */
export const isNote = (kind: string, key: string): boolean => KINDS_WITH_NOTES.has(kind) && !hasKnownOwner(key);
