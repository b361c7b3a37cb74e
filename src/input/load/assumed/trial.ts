/** Reads a runbook for a draft of its cluster, to see which hosts, versions and workloads it names. Nothing is simulated. */
import { uniqueBy } from '../../../model/collections.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { machinesOf } from '../../../model/machines.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import type { Parsed } from '../../read/fragment.js';
import { withSetupToolUpgrades } from '../../runbooks/commands/resolve/package-upgrades.js';
import { resolveCommands } from '../../runbooks/commands/resolve/resolve.js';
import { pendingPlan, expandRunbooks } from '../../runbooks/expand.js';
import { resolveHost } from '../../runbooks/hosts.js';
import type { Runbook } from '../../runbooks/open.js';
import type { Invocation, ListedHost } from '../../runbooks/runbook.js';
import { hostsInProse } from './prose-hosts.js';

/** What a runbook does with one name. */
export interface HostUse {
  readonly name: string;
  /** The draft has this host. */
  readonly isKnown: boolean;
  readonly steps: readonly ActionStep[];
  /** The commands that run on it. */
  readonly commands: readonly string[];
}

/** An upgrade of Kubernetes. One without hosts is done by a provider. */
export interface Upgrade {
  readonly to: string | undefined;
  readonly hosts: readonly string[];
}

export interface Trial {
  /** That of the runbook and of the files that it includes. */
  readonly text: string;
  readonly included: Runbook['included'];
  readonly isProse: boolean;
  /** False if the runbook is invalid. */
  readonly isRead: boolean;
  readonly endsEarly: boolean;
  readonly steps: readonly Step[];
  /** Those of other branches and of recoveries. */
  readonly otherSteps: readonly Step[];
  readonly findings: readonly Finding[];
  readonly uses: readonly HostUse[];
  readonly upgrades: readonly Upgrade[];
  /** The Ansible inventory that the runbook uses, and its hosts. */
  readonly listedIn: string | undefined;
  readonly listed: readonly ListedHost[] | undefined;
}

/** Each action with the names of its nodes, which may be those of the loop around it. */
function targetsOf(steps: readonly Step[], outer: readonly string[] = []): { name: string; step: ActionStep }[] {
  return steps.flatMap((step) => {
    if (step.kind !== 'action') return targetsOf(step.steps, step.kind === 'each' ? step.nodes.names : outer);
    const names = new Set([...(step.nodes?.names ?? outer), ...(step.affects?.nodes ?? [])]);
    return [...names].map((name) => ({ name, step }));
  });
}

const upgradesKubernetes = ({ action, component = '' }: ActionStep): boolean =>
  action === 'upgrade' && !/etcd|containerd|dns/.test(component);

function upgradesIn(steps: readonly Step[]): Upgrade[] {
  const targets = Map.groupBy(targetsOf(steps), ({ step }) => step);
  return actionsOf(steps)
    .filter(upgradesKubernetes)
    .map((step) => ({ to: step.to, hosts: (targets.get(step) ?? []).map(({ name }) => name) }));
}

/** `mentioned` are further names, on which nothing need run. */
function usesIn(steps: readonly Step[], invocations: readonly Invocation[], inventory: Inventory, mentioned: readonly string[]): HostUse[] {
  const calls = invocations.flatMap((call) => call.hosts.map((host) => ({ name: host.slice(host.lastIndexOf('@') + 1), call })));
  const callsByHost = Map.groupBy(calls, ({ name }) => name);
  const stepsByHost = Map.groupBy(targetsOf(steps), ({ name }) => name);
  const machines = machinesOf(inventory);
  return [...new Set([...mentioned, ...stepsByHost.keys(), ...callsByHost.keys()])].map((name) => ({
    name,
    isKnown: resolveHost(inventory, name) !== undefined || machines.has(name),
    steps: (stepsByHost.get(name) ?? []).map(({ step }) => step),
    commands: (callsByHost.get(name) ?? []).map(({ call }) => call.texts().join(' ')),
  }));
}

/** What a command does depends on whether its host is a node, so the one reading can be resolved for other clusters than the draft. */
export function readOnDraft(parsed: Parsed, runbook: Runbook, draft: Inventory): (cluster: Inventory) => Trial {
  const inventories = new Map<string, readonly ListedHost[]>();
  const included: Runbook['included'] = new Map();
  const own: Runbook = {
    ...runbook,
    isTrial: true,
    included,
    aliases: new Map(),
    listHosts: (file, hosts) => inventories.set(file, hosts),
  };
  const pending = { plan: pendingPlan(parsed).plans[0]!, inventory: draft };
  const { pairs, findings } = expandRunbooks([pending], [{ ...parsed, runbook: own }]);
  const [pair] = pairs;
  const isProse = runbook.reader.isProse === true;
  const endsEarly = pair?.plan.endsEarly === true;
  const [listedIn, listed] = [...inventories][0] ?? [];
  const text = [parsed, ...included.values()].map(({ source }) => source.text).join('\n');
  return (cluster) => {
    const plan = pair && resolveCommands(pair.plan, cluster);
    const steps = plan?.steps ?? [];
    const upgrades = plan ? upgradesIn(withSetupToolUpgrades(plan, cluster).steps) : [];
    const ofPlan = usesIn(steps, pair?.source?.invocations ?? [], cluster, isProse ? hostsInProse(parsed.source.text) : []);
    const otherPaths = (pair?.recoveries ?? []).map((other) => ({ ...other, plan: resolveCommands(other.plan, cluster) }));
    const ofOtherPaths = otherPaths.flatMap((other) => usesIn(other.plan.steps, other.source.invocations, cluster, []));
    const otherSteps = otherPaths.flatMap((other) => other.plan.steps);
    const uses = uniqueBy([...ofPlan, ...ofOtherPaths], ({ name }) => name);
    return {
      text,
      included,
      isProse,
      isRead: pair !== undefined,
      endsEarly,
      steps,
      otherSteps,
      findings,
      uses,
      upgrades,
      listedIn,
      listed,
    };
  };
}
