import { identified } from '../../../model/wording.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Notes, NoteTemplate } from '../../../input/read/notes.js';
import { deciding, type HaproxyFile, type Line, type Proxy, settingOf, word, wordAt } from './config.js';

/** A frontend with one of its backends. Either may be in a file that was not provided. */
export interface Route {
  readonly name: string;
  readonly front?: Proxy;
  readonly back?: Proxy;
  /** The global `maxconn` line. */
  readonly processLimit?: Line | undefined;
}

/**
 * The routes that start in a file: each `listen`, each `frontend` with every backend it may use, and each unused backend. A route is named
 * after its frontend, or `frontend/backend` if that has several.
 */
export function routesOf(file: HaproxyFile, all: readonly HaproxyFile[], notes: Notes): Route[] {
  const proxies = all.flatMap((one) => one.proxies);
  const backends = new Map(proxies.filter(({ kind }) => kind === 'backend' || kind === 'listen').map((proxy) => [proxy.name, proxy]));
  const used = new Set(proxies.flatMap((proxy) => targets(proxy).map(({ value }) => value)));
  const names = new Set<string>();
  const unique = (name: string, other: string): string => {
    const chosen = names.has(name) ? other : name;
    names.add(chosen);
    return chosen;
  };
  const routes = file.proxies.flatMap((proxy): Route[] => {
    if (proxy.kind === 'defaults' || isOff(proxy, notes)) return [];
    if (proxy.kind === 'backend') {
      if (used.has(proxy.name) || !hasServers(proxy)) return [];
      notes.believe('unused', proxy.name, proxy.place, {
        one: (name) => `backend ${name} is treated as a separate load balancer: no frontend uses it`,
        many: (count, list) => `${count} backends are treated as separate load balancers: no frontend uses them (${list})`,
      });
      return [{ name: unique(proxy.name, `backend ${proxy.name}`), back: proxy }];
    }
    const own = hasServers(proxy) ? [{ name: unique(proxy.name, `listen ${proxy.name}`), front: proxy, back: proxy }] : [];
    const others = targets(proxy).map(({ value, place }, index): Route => {
      const back = backends.get(value);
      const name = index === 0 && own.length === 0 ? proxy.name : `${proxy.name}/${value}`;
      if (!back) notes.missing('backend', [value, proxy.name], place, MISSING_BACKEND);
      return { name: unique(name, `${proxy.name}/${value}`), front: proxy, ...(back && { back }) };
    });
    return [...own, ...others];
  });
  const processLimit = file.processLimit ?? all.findLast((one) => one.processLimit)?.processLimit;
  return routes.map((route) => ({ ...route, processLimit }));
}

const UNKNOWN = 'servers and checks are unknown';

const MISSING_BACKEND: NoteTemplate = {
  one: (name, frontend) =>
    identified(`backend ${name} of ${frontend} is not in the input: its ${UNKNOWN}`, 'missing-backend', name, frontend),
  many: (count) => identified(`the backends of ${count} frontends are not in the input: their ${UNKNOWN}`, 'missing-backends', count),
  label: 'not found',
  remediation: 'add every file that HAProxy is started with (-f)',
};

const hasServers = (proxy: Proxy): boolean => proxy.lines.some(({ words }) => words[0] === 'server' || words[0] === 'server-template');

/** The backends that a frontend may use, the default one first, each once. */
export function targets(proxy: Proxy): Given<string>[] {
  return proxy.kind === 'frontend' || proxy.kind === 'listen' ? namedBackends(proxy) : [];
}

/** A backend inherits no `default_backend` and ignores its own, but HAProxy still resolves the name (measured with 2.6). */
export function namedBackends(proxy: Proxy): Given<string>[] {
  const line = settingOf(proxy.kind === 'backend' ? { ...proxy, preset: 'documented' } : proxy, 'default_backend');
  const ruled = proxy.lines.filter(({ words }) => words[0] === 'use_backend');
  const found = [...(line ? [line] : []), ...ruled].flatMap((one) => word(one, 1) ?? []);
  return found.filter(({ value }, index) => !value.includes('%[') && found.findIndex((other) => other.value === value) === index);
}

/** HAProxy does not start a disabled proxy (manual, `disabled`). */
export const isDisabled = (proxy: Proxy): boolean =>
  deciding(proxy, (words) => words.length === 1 && (words[0] === 'disabled' || words[0] === 'enabled'))?.words[0] === 'disabled';

function isOff(proxy: Proxy, notes: Notes): boolean {
  if (!isDisabled(proxy)) return false;
  notes.ignore('disabled', proxy.name, wordAt(settingOf(proxy, 'disabled')!, 0), {
    one: (name) => identified(`${name} is disabled: it is ignored`, 'disabled-proxy', name),
    many: (count, list) => identified(`${count} proxies are disabled (${list}): they are ignored`, 'disabled-proxies', count, list),
    label: 'disabled',
  });
  return true;
}
