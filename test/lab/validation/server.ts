/** What a real API server says to a strict server-side apply. */
import { setTimeout as pause } from 'node:timers/promises';
import type { ControlPlane } from '../controllers/control-plane.js';

/** Distributions allow privileged containers, but the program's default does not. */
export const SERVER_FLAGS = { 'allow-privileged': 'true' };

export interface Reply {
  readonly verdict: 'refused' | 'warned' | 'accepted';
  readonly text: string;
  /** The object with its defaults, if the server has stored it. */
  readonly stored?: object;
}

export type Apply = (value, options: { readonly dryRun: boolean }) => Promise<Reply>;

/** Applies the `context` for good, and returns a function that applies one more manifest. */
export async function connect({ ask }: Pick<ControlPlane, 'ask'>, context: readonly object[]): Promise<Apply> {
  const discovered = new Map<string, { name: string; kind: string; namespaced: boolean }>();
  const prefixOf = (apiVersion: string) => `/${apiVersion.includes('/') ? 'apis' : 'api'}/${encodeURI(apiVersion)}`;
  async function resourceOf({ apiVersion, kind }) {
    if (typeof apiVersion !== 'string' || typeof kind !== 'string') return undefined;
    if (!discovered.has(`${apiVersion} ${kind}`)) {
      const { status, text } = await ask('GET', prefixOf(apiVersion), undefined, 'application/json');
      for (const one of (status === 200 && JSON.parse(text).resources) || [])
        if (!one.name.includes('/')) discovered.set(`${apiVersion} ${one.kind}`, one);
    }
    return discovered.get(`${apiVersion} ${kind}`);
  }
  const apply: Apply = async (value, { dryRun }) => {
    const [resource, { name, namespace = 'default' }] = [await resourceOf(value), value.metadata ?? {}];
    if (!resource) return { verdict: 'refused', text: 'no such kind' };
    if (typeof name !== 'string' || name === '') return { verdict: 'refused', text: 'no name' };
    const scope = resource.namespaced ? `/namespaces/${namespace}` : '';
    const query = `fieldManager=lab&force=true&fieldValidation=Strict${dryRun ? '&dryRun=All' : ''}`;
    const url = `${prefixOf(value.apiVersion)}${scope}/${resource.name}/${encodeURIComponent(name)}?${query}`;
    const { status, text, warnings } = await ask('PATCH', url, value, 'application/apply-patch+yaml');
    if (status >= 400) return { verdict: 'refused', text: text.startsWith('{') ? JSON.parse(text).message : text };
    return {
      verdict: warnings.length > 0 ? 'warned' : 'accepted',
      text: warnings.join('; '),
      ...(!dryRun && { stored: JSON.parse(text) }),
    };
  };
  for (const value of context) {
    const { verdict, text } = await apply(value, { dryRun: false });
    if (verdict === 'refused') throw new Error(text);
  }
  for (const { spec } of context.filter((value) => value.kind === 'CustomResourceDefinition')) {
    const apiVersion = `${spec.group}/${spec.versions.find(({ served }) => served).name}`;
    while (!(await resourceOf({ apiVersion, kind: spec.names.kind }))) await pause(50);
  }
  return apply;
}
