/** Resolves the workloads that a command reaches through a selector or a Helm release. */
import { dnsWorkload } from '../../../../kubernetes/procedure/site.js';
import { matchesSelectorString } from '../../../../kubernetes/selector.js';
import { deletesOf, type Effect, type WorkloadQuery } from '../../../../model/effects.js';
import { type Inventory, type Workload, workloadAliases, workloadPath } from '../../../../model/inventory.js';
import { list } from '../../../../model/list.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../../model/plan.js';
import { definedFields } from '../../../../model/values.js';
import { normalizeReference } from '../../../../model/workload-ref.js';
import { asKubeProxyRestart } from '../../plan/kube-proxy.js';
import { soleEffect } from '../run-step.js';
import { inferredEffects, rewriteActions, simulatedAs, withCaveat } from './rewrite.js';

interface Selection {
  readonly references: readonly string[];
  readonly caveats: readonly Caveat[];
}

const namespaceOf = ({ namespace = 'default' }: Workload): string => namespace;
export const referenceOf = (workload: Workload): string => [namespaceOf(workload), workload.kind ?? [], workload.name].flat().join('/');
const warning = (key: string, message: string, advice: string): Caveat => ({ key, severity: 'warning', message, advice });
const NO_MATCH = warning('no-match', 'the command selects no workload of the inventory', 'check the namespace and the labels');
/** The real cluster may well have what the command names. */
const NOT_ASSUMED: Caveat = {
  ...warning('no-match', 'the command stops workloads that the assumed cluster does not have', 'lint the plan with a snapshot'),
  isDestructive: true,
};
const nothing = (caveat: Caveat): Selection => ({ references: [], caveats: [caveat] });

function isInScope(workload: Workload, { references, kinds, namespace }: WorkloadQuery): boolean {
  if (references.length > 0)
    return workloadAliases(workload).some((alias) => references.map(normalizeReference).includes(normalizeReference(alias)));
  const hasKind = kinds.includes('Pod') || workload.kind === undefined || kinds.includes(workload.kind);
  return hasKind && (namespace === undefined || namespace === '*' || namespace === namespaceOf(workload));
}

/** The workloads of the inventory that a query selects. */
export function selectWorkloads(query: WorkloadQuery, inventory: Inventory): Selection {
  const dns = query.references.length > 0 && inventory.dns?.pods && dnsWorkload(inventory);
  const isListed = inventory.workloads.some((workload) => isInScope(workload, query));
  const workloads = dns && !isListed ? [dns] : inventory.workloads;
  const { selector, namespace, kinds } = query;
  const candidates = workloads.filter((workload) => isInScope(workload, query));
  const matches = candidates.filter(({ labels }) => selector === undefined || (labels && matchesSelectorString(labels, selector)));
  const namespaces = [...new Set(matches.map(namespaceOf))];
  if (matches.length === 0) return nothing(inventory.assumed ? NOT_ASSUMED : NO_MATCH);
  if (namespace === undefined && namespaces.length > 1)
    return nothing(
      warning(
        'ambiguous-namespace',
        `the command is ambiguous: it selects workloads in the namespaces ${list(namespaces)}`,
        'add --namespace',
      ),
    );
  const caveats: Caveat[] = [];
  const unlabelled = candidates.filter(({ labels }) => labels === undefined).map(referenceOf);
  if (selector !== undefined && unlabelled.length > 0) {
    const names = unlabelled.length > 1 ? `${unlabelled[0]} and ${unlabelled.length - 1} more` : unlabelled[0];
    caveats.push(
      warning('unknown-labels', `the selector may also match ${names}, whose labels are unknown`, 'add labels to the inventory'),
    );
  }
  if (selector !== undefined && !kinds.includes('Pod')) {
    const message = 'workloads are assumed to have the same labels as their pods';
    caveats.push({ key: 'pod-labels', severity: 'info', message, advice: 'name the workloads if their labels differ' });
  }
  return { references: matches.map(referenceOf), caveats };
}

export const withSelectedWorkloads = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const effect = soleEffect(inferredEffects(step));
    if (inventory.assumed && deletesOf(step).namespaces.length > 0) return [withCaveat(step, NOT_ASSUMED)];
    if (effect?.kind !== 'workloads' || (effect.action === 'gate' && effect.replicas !== undefined)) return undefined;
    const { query, action } = effect;
    // Validation reports named workloads that do not exist.
    const isNamed = query.references.length > 0 && action !== 'gate';
    const { references, caveats } = isNamed ? { references: query.references, caveats: [] } : selectWorkloads(query, inventory);
    // A selector may match unknown labels, and kube-system has pods that belong to no workload.
    const isExact = query.selector === undefined && !['*', 'kube-system', undefined].includes(query.namespace);
    if (references.length === 0) return action === 'gate' ? undefined : [{ ...step, caveats, ...(isExact && { affects: {} }) }];
    // The step's own nodes only say where kubectl runs.
    const { nodes: _nodes, ...untargeted } = step;
    const returns = effect.async && step.duration === undefined && { async: true };
    if (action !== 'gate') return [onWorkloads({ ...returns, ...untargeted, caveats }, effect, references)];
    const at = { ...step.at, fields: { ...step.at.fields, gate: 'command' } };
    return [
      simulatedAs(
        { ...untargeted, at },
        { action, pods: references, gates: ['pods-ready', ...step.gates], ...definedFields({ until: effect.until }) },
      ),
    ];
  });

function onWorkloads(
  step: ActionStep,
  { action, replicas, node }: Extract<Effect, { kind: 'workloads' }>,
  references: readonly string[],
): Step {
  if (action === 'delete' || action === 'evict')
    return asKubeProxyRestart(simulatedAs(step, { action, pods: references, ...(node !== undefined && { nodes: { names: [node] } }) }));
  const on = (base: ActionStep, workload: string): ActionStep =>
    asKubeProxyRestart(simulatedAs(base, { action, workload, ...(replicas !== undefined && { replicas }) }));
  if (references.length === 1) return on(step, references[0]!);
  const { wait, caveats = [], ...shared } = step;
  const steps = references.map((workload, index) => on({ ...shared, id: `${step.id}/${index + 1}`, gates: [], unwritten: true }, workload));
  return { kind: 'parallel', id: step.id, at: step.at, gates: step.gates, ...(wait && { wait }), caveats, unwritten: true, steps };
}

/** Lists the workloads of uninstalled releases under `affects`. */
export const withReleases = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const uninstalls = inferredEffects(step).calls.flatMap(({ effect }) => (effect.kind === 'uninstall' ? [effect] : []));
    if (uninstalls.length === 0) return undefined;
    const workloads = inventory.workloads
      .filter((workload) =>
        uninstalls.some(({ releases, namespace }) => releases.some((release) => belongsTo(workload, release, namespace))),
      )
      .map(workloadPath);
    if (workloads.length === 0) return undefined;
    return [{ ...step, affects: { workloads }, at: { ...step.at, fields: { ...step.at.fields, affects: 'command' } } }];
  });

/**
 * Charts label and name their objects after the release (https://helm.sh/docs/chart_best_practices/labels/, `fullname` in `helm create`).
 */
function belongsTo({ name, namespace, labels }: Workload, release: string, releaseNamespace: string | undefined): boolean {
  if (releaseNamespace !== undefined && namespace !== undefined && releaseNamespace !== namespace) return false;
  const instance = labels?.['app.kubernetes.io/instance'];
  return instance === undefined ? name === release || name.startsWith(`${release}-`) : instance === release;
}
