import { namespaceOf } from '../../../kubernetes/webhooks.js';
import { list } from '../../../model/list.js';
import type { Cause } from '../../../model/timeline.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import type { Dependency } from '../dependencies/dependency.js';
import type { Blocked } from '../dependencies/wait-list.js';
import type { ImpactLedger } from '../engine/ledger.js';
import type { Observer } from './observer.js';

const kindOf = ({ webhook, absence }: Dependency): ImpactKind =>
  absence ? 'irreversible-loss' : webhook ? 'admission-refused' : 'dependency-unavailable';
const keyOf = ({ webhook, name }: Dependency): string => webhook?.name ?? name;

/** Records the periods in which pods wait for a dependency. */
export function observeDependencies(blocked: Blocked, now: () => number, ledger: ImpactLedger): Observer {
  /** Later causes are appended, so that a period stays one interval. */
  const open = new Map<string, { readonly dependency: Dependency; readonly causes: Set<Cause>; hasLoop: boolean }>();

  function record(dependency: Dependency): void {
    const { name, place, webhook, providers, absence } = dependency;
    const known = open.get(name);
    // A DaemonSet loses a pod with every node, which explains nothing new.
    const losses = providers.flatMap((set) => (known && set.facts.kind === 'DaemonSet' ? [] : set.losses()));
    if (!known && providers.length === 0) losses.push(...(dependency.causes?.() ?? []), ...stopsOfWaitingPods(dependency, blocked));
    const period = known ?? { dependency, causes: new Set([...losses, causeOf(dependency, blocked, now())]), hasLoop: false };
    const before = known?.causes.size;
    open.set(name, period);
    for (const loss of losses) period.causes.add(loss);
    const loop = period.hasLoop || webhook ? undefined : findLoop(dependency, dependency, blocked, new Set());
    if (loop) {
      period.hasLoop = true;
      period.causes.add({
        at: now(),
        code: 'circular-dependency',
        event: `circular dependency: ${loop.join(', and ')}`,
        label: 'needed for its own recovery',
        place,
      });
    }
    if (period.causes.size === before) return;
    const target = dependency.workload ?? keyOf(dependency);
    ledger.state(kindOf(dependency), keyOf(dependency), {
      class: absence ? { loss: 'start' } : webhook ? { webhook: target } : { dependency: target },
      ...(absence && { onlyIfEndless: true }),
      target,
      causes: [...period.causes],
    });
  }

  return () => {
    if (blocked.size === 0 && open.size === 0) return;
    const current = [...blocked.keys()].filter((dependency) => dependency.webhook || !isRecovering(dependency, blocked));
    for (const [name, { dependency }] of open) {
      if (current.some((other) => other.name === name)) continue;
      open.delete(name);
      ledger.state(kindOf(dependency), keyOf(dependency), null);
    }
    current.forEach(record);
  };
}

const stopsOfWaitingPods = (dependency: Dependency, blocked: Blocked): Cause[] =>
  [...blocked.get(dependency)!.keys()].flatMap((set) => set.losses());

/** Waiting for a pod that is already starting is part of an ordinary start. */
function isRecovering({ providers }: Dependency, blocked: Blocked): boolean {
  const unblocked = providers.filter((set) => ![...blocked.values()].some((waiting) => waiting.has(set)));
  return unblocked.some(({ pods }) => pods.some(({ readyAt, terminating }) => readyAt !== undefined && !terminating));
}

/** The waits that lead from the providers of `from` to `goal`. */
function findLoop(from: Dependency, goal: Dependency, blocked: Blocked, visited: Set<Dependency>): string[] | undefined {
  for (const [next, waiting] of blocked) {
    const provider = from.providers.find((set) => waiting.has(set));
    if (!provider || visited.has(next)) continue;
    visited.add(next);
    const rest = next === goal ? [] : findLoop(next, goal, blocked, visited);
    if (rest) return [`${provider.facts.label} needs ${next.name}`, ...rest];
  }
  return undefined;
}

function causeOf(dependency: Dependency, blocked: Blocked, at: number): Cause {
  const { name, place, webhook, providers, absence } = dependency;
  const waiting = [...blocked.get(dependency)!.keys()];
  const labels = waiting.filter((set) => !webhook || !providers.includes(set)).map(({ facts }) => facts.label);
  const names = [...labels.slice(0, 2), ...(labels.length > 2 ? [`${labels.length - 2} more`] : [])];
  if (absence) {
    const event = `pods of ${list(names)} can never start again: ${absence}`;
    return { at, event, label: 'needed to start pods', place, ...(dependency.code && { code: dependency.code }) };
  }
  if (!webhook) return { at, event: `${name} is needed by ${names.join(', ')}`, label: 'needed to start pods', place };
  const blocksItself = labels.length < waiting.length;
  const rejected = blocksItself ? ['the webhook itself', ...names, `because ${namespaceOf(webhook)} is not exempt`] : names;
  return {
    at,
    event: `${name} is unavailable, so the API server rejects new pods of ${rejected.join(', ')}`,
    label: blocksItself ? 'the webhook must also admit its own pods' : 'the webhook must admit new pods',
    place,
    hazard: 'webhook/backend-stopped',
  };
}
