/** Decides which handlers run, and in which order. */
import { baseName } from '../../../source/paths.js';
import { assumeConditions } from './assumptions.js';
import { type Located, spanOf } from './documents.js';
import { render } from './jinja/evaluate.js';
import { listOf, mappingOf, textOf } from './jinja/values.js';
import { type Batch, type TaskScope, type Target, targetOf } from './state.js';
import { environmentOf } from './variables.js';

interface Handler {
  readonly node: Located;
  readonly scope: TaskScope;
  readonly name: string;
  readonly topics: readonly string[];
  readonly pending: Map<string, Target>;
  /** By which topics each pending host has notified it. */
  readonly causes: Map<string, string[]>;
  readonly done: Set<string>;
}

export function handlersOf(batch: Batch): Handler[] {
  return [...batch.handlers.values()].map(({ node, scope }) => {
    const { name: written, listen } = mappingOf(node.value);
    batch.run.context.spend(spanOf(node), 0.1);
    const name = textOf(render(written, environmentOf(scope, targetOf(batch.hosts[0]!), spanOf(node))));
    const topics = [name, ...scope.roles.map((role) => `${baseName(role)} : ${name}`), ...listOf(listen).map(textOf)];
    return { node, scope, name, topics, pending: new Map(), causes: new Map(), done: new Set() };
  });
}

/** Moves notifications to their handlers. Of several handlers with one name, the last one counts. */
function dispatch({ notified }: Batch, handlers: readonly Handler[], hosts: readonly string[]): void {
  for (const [topic, notifying] of notified) {
    const listening = new Map(handlers.filter(({ topics }) => topics.includes(topic)).map((handler) => [handler.name || handler, handler]));
    for (const host of hosts.filter((name) => notifying.has(name))) {
      const target = { ...targetOf(host), assumptions: notifying.get(host) ? [] : [`"${topic}" is notified`] };
      for (const { pending, causes, done } of listening.values()) {
        if (done.has(host)) continue;
        pending.set(host, target);
        causes.set(host, [...(causes.get(host) ?? []), topic]);
      }
      notifying.delete(host);
    }
    if (notifying.size === 0) notified.delete(topic);
  }
}

/** In the order of their definition, including those that handlers notify meanwhile. Each runs once per host. */
export function* notifiedHandlers(
  batch: Batch,
  hosts: readonly string[],
): Generator<{ node: Located; scope: TaskScope; targets: Target[]; causes: ReadonlyMap<string, readonly string[]> }> {
  const handlers = batch.notified.size > 0 ? handlersOf(batch) : [];
  const before = batch.tasks.length;
  while (true) {
    dispatch(batch, handlers, hosts);
    const handler = handlers.find(({ pending }) => pending.size > 0);
    if (!handler) return;
    const targets = hosts.flatMap((host) => handler.pending.get(host) ?? []);
    const causes = new Map(handler.causes);
    handler.pending.clear();
    handler.causes.clear();
    for (const { host } of targets) handler.done.add(host);
    // Once one handler is assumed to act, those after it are assumed to run too, including those that only wait.
    for (const { host, assumptions } of batch.tasks.length > before ? targets : []) assumeConditions(batch.run.host(host), assumptions);
    yield { ...handler, targets, causes };
  }
}
