/** The volumes that a container's own settings declare to be a cache. */
import { type Json, recordsOf, stringOf } from '../../../../model/values.js';

/** Such as `--cache-dir`, `XDG_CACHE_HOME` or `TMPDIR`. This word list is the project's own. */
const CACHE_SETTING = /(?:^|[^a-z])(?:cache|te?mp|scratch)/i;

/** The flags and variables of a container as names and values. A word without `=` is the value of the flag before it. */
function settingsOf({ command, args, env }: Json): (readonly [name: string, value: string])[] {
  const words = [command, args].flat().map((word) => stringOf(word));
  const flags = words.map((word, index) => {
    const [, name, value] = /^(-[\w.-]+)=(.*)$/.exec(word) ?? [];
    const previous = words[index - 1] ?? '';
    return [name ?? (/^-[\w.-]+$/.test(previous) ? previous : ''), value ?? word] as const;
  });
  return [...flags, ...recordsOf(env).map(({ name, value }) => [stringOf(name), stringOf(value)] as const)];
}

const asFolder = (path: string): string => (path.endsWith('/') ? path : `${path}/`);

/** The mount paths that a cache setting names as a whole, and that no other setting refers to. */
export function cachePathsOf(container: Json): string[] {
  const paths = recordsOf(container.volumeMounts).map(({ mountPath }) => stringOf(mountPath));
  const settings = paths.length > 0 ? settingsOf(container).filter(([, value]) => value.includes('/')) : [];
  return paths.filter((path) => {
    const users = settings.filter(([, value]) => value.includes(path.replace(/\/$/, '')));
    const isCache = ([name]: (typeof users)[number]): boolean => CACHE_SETTING.test(name) && !/templ/i.test(name);
    return users.every(isCache) && users.some(([, value]) => asFolder(value) === asFolder(path));
  });
}
