/** Upgrades that are written as a package or a replaced binary. */
import { NO_TIME } from '../../../../model/duration.js';
import type { Call, InstalledComponent } from '../../../../model/effects.js';
import { findNode, type Inventory, type Node, isEtcdMachine } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import type { ActionStep, Caveat, NodeTarget, Plan } from '../../../../model/plan.js';
import { isDocker, isSameService, OCI_RUNTIMES } from '../../../../kubernetes/platforms/components.js';
import { selectNodes } from '../../../read/pools/groups.js';
import { resolveHost } from '../../hosts.js';
import { significantCalls } from '../parse.js';
import { restartAtBoot, SERVICE_START } from './distributions.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';

export const UNKNOWN_VERSION: Caveat = {
  key: 'runtime version',
  severity: 'warning',
  message: 'the target version is unknown, so the changes in that version are not checked',
  advice: 'write the version in the command',
};

function soleCall(step: ActionStep): Call | undefined {
  const { calls, flow } = inferredEffects(step);
  const [call, other] = significantCalls(calls);
  return step.action === 'run' && flow === 'sequential' && !other ? call : undefined;
}

/** Empty if the target has a host that is not yet a node. */
export const nodesOf = (target: NodeTarget | undefined, inventory: Inventory): Node[] =>
  target?.names.every((name) => name.includes('*') || findNode(inventory, name)) ? selectNodes(inventory, target) : [];

/** Installing another runtime is a migration, which starts when the kubelet is pointed at it. Docker runs on containerd. */
function mayRun({ containerRuntimeVersion }: Node, component: string): boolean {
  const runtime = containerRuntimeVersion?.split(':')[0]!.replace('cri-o', 'crio');
  return runtime === undefined || runtime === component || (isDocker(runtime) && component !== 'crio');
}

/** The packages of container runtimes restart their service (`%systemd_postun_with_restart` in docker/containerd-packaging `rpm/containerd.spec`). */
export const withRuntimePackages = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    const call = soleCall(step);
    const { components = [], isPartial } = call?.installs ?? {};
    if (!call || components.length === 0 || components.some(({ source }) => source !== undefined)) return undefined;
    const nodes = nodesOf(step.nodes ?? batch, inventory);
    if (nodes.length === 0 || !components.every(({ component }) => nodes.every((node) => mayRun(node, component)))) return undefined;
    const { gates, wait, ...command } = step;
    const upgrades = components.map(
      ({ component, version }, index): ActionStep => ({
        ...simulatedAs(
          { duration: SERVICE_START, ...command, gates: [] },
          { action: 'upgrade', component, ...(version && { to: version }) },
        ),
        ...((isPartial || index > 0) && { id: `${step.id}/${component}`, unwritten: true, caveats: [] }),
        ...(version === undefined && { caveats: [...(step.caveats ?? []), UNKNOWN_VERSION] }),
      }),
    );
    if (!isPartial) return upgrades.with(-1, { ...upgrades.at(-1)!, gates, ...(wait && { wait }) });
    // The command stays for its other packages. With the runtime taken out, a kubelet among them is followed to its restart.
    const { effect } = call;
    const hasKubelet = effect.kind === 'install-packages' && (effect.kubelet ?? call.unknownVersion) !== undefined;
    const rest = hasKubelet ? { ...call, effect: { ...effect, system: false } } : call;
    return [...upgrades, { ...step, effects: { ...step.effects!, calls: [rest] } }];
  });

interface Pending extends Pick<InstalledComponent, 'component'> {
  readonly version: string;
  /** The download, if there was one, and the installation. */
  readonly steps: readonly ActionStep[];
  /** `withKubeletPackages` follows a package to a restart. */
  readonly isPackage: boolean;
}

const keysOf = (target: NodeTarget | undefined): readonly string[] =>
  target?.names.length ? target.names : target ? [JSON.stringify(target)] : [];

const runsAs = (binary: string, service: string | undefined): boolean =>
  isSameService(binary, service) || (isDocker(binary) && isDocker(service)) || (binary === 'crio' && service === 'cri-o');

/** A replaced binary of a known version is an upgrade once its service starts again, or its node reboots. An OCI runtime has no service. */
export function withReplacedBinaries(plan: Plan, inventory: Inventory): Plan {
  const downloads = new Map<string, { readonly version: string; readonly step: ActionStep }>();
  const pending = new Map<string, Pending[]>();
  const used = new Set<ActionStep>();

  function record(step: ActionStep, call: Call, target: NodeTarget | undefined): void {
    for (const file of call.downloads?.files ?? []) downloads.set(file, { version: call.downloads!.version, step });
    const { effect, installs, targetHost } = call;
    const binaries = (installs?.components ?? []).flatMap(({ component, version, source }): Pending[] => {
      const download = version === undefined && source !== undefined ? downloads.get(source) : undefined;
      const known = version ?? download?.version;
      return source === undefined || known === undefined
        ? []
        : [{ component, version: known, steps: download ? [download.step, step] : [step], isPackage: false }];
    });
    const packages =
      effect.kind === 'install-packages' && effect.kubelet && !effect.system
        ? [{ component: 'kubelet', version: effect.kubelet, steps: [step], isPackage: true }]
        : [];
    // `withDistributions` follows the download of a distribution.
    const added = effect.kind === 'install' ? [] : [...binaries, ...packages];
    const keys = targetHost === undefined ? keysOf(target) : [resolveHost(inventory, targetHost) ?? targetHost];
    for (const key of added.length > 0 ? keys : [])
      pending.set(key, [
        ...(pending.get(key) ?? []).filter(({ component }) => !added.some((one) => one.component === component)),
        ...added,
      ]);
  }

  /** Removes the installations that all these nodes have, and returns them. */
  function take(keys: readonly string[], starts: (one: Pending) => boolean): Pending[] {
    const isSame = (one: Pending) => (other: Pending) => other.component === one.component && other.version === one.version;
    const taken = (pending.get(keys[0]!) ?? []).filter((one) => starts(one) && keys.every((key) => pending.get(key)?.some(isSame(one))));
    for (const key of taken.length > 0 ? keys : []) {
      const [started, left] = [true, false].map((wanted) => pending.get(key)!.filter((one) => taken.some(isSame(one)) === wanted));
      for (const step of started!.flatMap(({ steps, isPackage }) => (isPackage ? [] : steps))) used.add(step);
      pending.set(key, left!);
    }
    return taken;
  }

  const asUpgrade = ({ operation: _operation, ...step }: ActionStep, { version, steps }: Pending): ActionStep => ({
    duration: SERVICE_START,
    ...step,
    at: { ...step.at, fields: { ...step.at.fields, to: placeOf(steps[0]!, 'command') } },
    action: 'upgrade',
    to: version,
    onlyRestarts: true,
  });

  const upgraded = rewriteActions(plan, (step, batch) => {
    const target = step.nodes ?? batch;
    const call = soleCall(step);
    if (call) record(step, call, target);
    if (pending.size === 0 || !(nodesOf(target, inventory).length > 0 || target?.names.some((name) => isEtcdMachine(inventory, name))))
      return undefined;
    const [runtime] = call ? take(keysOf(target), ({ component }) => OCI_RUNTIMES.includes(component)) : [];
    if (runtime) return [simulatedAs(step, { action: 'upgrade', component: runtime.component, to: runtime.version, duration: NO_TIME })];
    if (step.action === 'restart' && step.operation !== 'stop') {
      const [started] = take(keysOf(target), ({ component }) => runsAs(component, step.component));
      return started && !started.isPackage ? [asUpgrade(step, started)] : undefined;
    }
    if (step.action !== 'reboot') return undefined;
    const started = take(keysOf(target), () => true);
    for (const { steps } of started) used.add(steps.at(-1)!);
    // The upgrade comes first, so that the gates and the wait stay with the reboot.
    const upgrades = started.map((one) => asUpgrade({ ...restartAtBoot(step, one.component), component: one.component }, one));
    return upgrades.length > 0 ? [...upgrades, step] : undefined;
  });
  return rewriteActions(upgraded, (step) => (used.has(step) ? [{ ...step, affects: {} }] : undefined));
}
