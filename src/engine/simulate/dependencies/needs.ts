/** Declared dependencies and addresses during one run. A need blocks a start, breaks running pods, or makes a stop hang. */
import { describeBasis } from '../../../model/edge.js';
import { needsOf, type Provider, type ResolvedNeed, needsOfServer } from '../../../kubernetes/dependencies/needs.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import { groupBy } from '../../../model/collections.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import type { ImpactLedger } from '../engine/ledger.js';
import type { Observer } from '../observe/observer.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Dependency } from './dependency.js';
import { type ProviderContext, type ProviderState, watchProviders } from './providers.js';

export interface Needs {
  readonly toStart: readonly Dependency[];
  /** Calls `onGone` as soon as a terminating pod has what it needs to stop. */
  readonly whenStopped: (set: PodSet, onGone: () => void) => void;
  readonly observe: Observer | undefined;
}

interface Watched extends ProviderState {
  readonly need: ResolvedNeed;
  readonly userKeys: readonly string[];
}

const NO_NEEDS: Needs = { toStart: [], whenStopped: (_, onGone) => onGone(), observe: undefined };

const nameOf = (provider: Provider, inventory: Inventory): string =>
  'node' in provider ? provider.node : `${workloadKey(inventory, provider.workload)} ${provider.pods?.join()}`;

export function createNeeds(context: ProviderContext, now: () => number, ledger: ImpactLedger): Needs {
  const { inventory, workloads, machines } = context;
  const servers = machines.all.filter(({ host }) => host.isServer);
  const needs = [...needsOf(inventory), ...servers.flatMap(({ host }) => needsOfServer(inventory, host.name))];
  if (needs.length === 0) return NO_NEEDS;
  const sets = new Map(workloads.sets.map((set) => [set.facts.key, set]));
  const watched = needs.flatMap((need): Watched[] => {
    const state = watchProviders(context, sets, need);
    return state ? [{ ...state, need, userKeys: need.users.map((user) => workloadKey(inventory, user)) }] : [];
  });
  const phases = groupBy(watched, ({ need }) => need.edge.when);
  const lanes = groupBy(
    phases.get('run') ?? [],
    ({ need }) => `${need.providers.map((one) => nameOf(one, inventory)).join()} ${need.edge.basis}`,
  );
  const hanging = new Map<Watched, { readonly set: PodSet; readonly onGone: () => void }[]>();
  const seen = { pods: workloads.changes.length, machines: machines.version };

  /** A workload that is not simulated keeps the pods that it has. */
  function isRunning(user: Workload): boolean {
    const set = sets.get(workloadKey(inventory, user));
    return set ? set.healthy() > 0 : (user.pods?.some(({ ready }) => ready !== false) ?? user.replicas !== 0);
  }

  const causeOf = ({ edge }: ResolvedNeed, event: string): Cause => ({
    at: now(),
    event,
    label: `needed (${edge.via})`,
    place: edge.place,
  });

  function observeRunning(lane: string, own: readonly Watched[]): void {
    const isInUse = ({ need }: Watched): boolean => need.users.length === 0 || need.users.some(isRunning);
    const broken = own[0]!.isDown() ? own.filter(isInUse) : [];
    const [first] = broken;
    if (!first) return ledger.state('dependency-down', lane, null);
    const { target, edge } = first.need;
    const users = [...new Set(broken.flatMap(({ need }) => (need.users.length > 0 ? need.users.map(qualifiedName) : need.edge.from)))];
    const isInferred = edge.basis === 'inferred';
    const verb = isInferred ? 'may need' : users.length === 1 ? 'needs' : 'need';
    const reason = causeOf(first.need, `${firstOf(users, 3)} ${verb} it (${describeBasis(edge)})`);
    const causes = [...first.causes(), reason];
    ledger.state('dependency-down', lane, { class: { root: target }, target: first.name, exposure: isInferred, ...first.alone(), causes });
  }

  function whenStopped(set: PodSet, onGone: () => void): void {
    const blocker = phases.get('stop')?.find((one) => one.userKeys.includes(set.facts.key) && one.isDown());
    if (!blocker) return onGone();
    const waiting = hanging.get(blocker);
    if (waiting) return void waiting.push({ set, onGone });
    hanging.set(blocker, [{ set, onGone }]);
    const reason = causeOf(blocker.need, `pods of ${set.facts.label} stay Terminating without it (${blocker.need.edge.via})`);
    const entry = { class: { hang: blocker.name }, target: blocker.name, ...blocker.alone(), causes: [...blocker.causes(), reason] };
    ledger.state('dependency-down', `stop ${watched.indexOf(blocker)}`, entry);
  }

  function observe(): void {
    if (seen.pods === workloads.changes.length && seen.machines === machines.version) return;
    [seen.pods, seen.machines] = [workloads.changes.length, machines.version];
    for (const [lane, own] of lanes) observeRunning(lane, own);
    for (const [blocker, waiting] of [...hanging]) {
      if (blocker.isDown()) continue;
      hanging.delete(blocker);
      ledger.state('dependency-down', `stop ${watched.indexOf(blocker)}`, null);
      for (const { set, onGone } of waiting) whenStopped(set, onGone);
    }
  }

  const toStart = [...groupBy(phases.get('start') ?? [], ({ name }) => name)].map(([name, own]): Dependency => {
    const { need, sets: providers, isDown, causes } = own[0]!;
    const users = new Set(own.flatMap(({ userKeys }) => userKeys));
    const blocks: Dependency['blocks'] = ({ set, start }) => start !== undefined && users.has(set.facts.key);
    return { name, place: need.edge.place, providers, causes, isAvailable: () => !isDown(), blocks };
  });
  return { toStart, whenStopped, observe };
}
