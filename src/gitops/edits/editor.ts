/** Judges the edits of a plan in turn, each as `diff` judges the same change in a pull request. */
import type { Rule } from '../../engine/judge/rule/rule.js';
import { isWorkload, objectKey } from '../../input/read/desired-object.js';
import { problem } from '../../input/read/explain/problem.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { ObjectEditor, EditRequest, EditingStep, EditOutcome, LabelOutcome } from '../../input/runbooks/objects/request.js';
import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { editedSelectors } from '../../kubernetes/service-endpoints.js';
import { compareMinors, parseVersion } from '../../kubernetes/versions.js';
import { type ClusterEdit, NO_EDIT, type PodLabelEdit, withEdit } from '../../model/cluster-edit.js';
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import { identified, identityText } from '../../model/wording.js';
import type { ClusterChange } from '../clusters.js';
import { clusterState } from '../cluster-state.js';
import { workloadKey } from '../desired/workloads.js';
import { mergeOf } from '../merge/merge.js';
import { shortName } from '../merge/sides.js';
import { effectOfChange, unsimulatedEffects } from './effect.js';
import { inventoryEditOf } from './inventory-edits.js';
import { type LiveCluster, initialCluster, asClusterChange, clusterAfter } from './live-cluster.js';
import type { EditedObject } from './live-object.js';
import { editedObjectsOf } from './object-edits.js';
import { orphanFindings, orphansIn } from './orphans.js';
import { withRevisionNames, withRevisions } from './revisions.js';
import {
  initialSelections,
  isSimulated,
  overlooksPods,
  selectionsAfter,
  servicesWithoutPods,
  transientSelections,
  unknownBackends,
  unknownReadiness,
  unknownSuccessors,
  unmatchedSelectors,
} from './selections.js';
import { unjudgedParts } from './unjudged-parts.js';

/** These states do harm only through later events, which the plan's own steps show. They are reported if the plan leaves them. */
const LATENT = /^manifest\/(?:budget-\S+|network-removed|dns-single-replica|dns-on-control-plane|webhook-single-replica)$/;
/** The simulation shows for how long a workload is stopped, but not what a changed selector or label does. */
const STOPPED = /^manifest\/(?:service-without-pods|dns-stopped)$/;
/** These rules take the nodes as they are before the first step. */
const ABOUT_NODES = /^manifest\/(?:pods-unschedulable|rollout-stalls)$/;

/** As in `diff`, a finding is another one if another field causes it. */
function identityOf(finding: Finding): string {
  const field = /\/spec\/\w+$/.exec(finding.evidence[0].place.pointer)?.[0];
  return [finding.rule, finding.severity, identityText(finding), field].join(' ');
}

function refusalFinding({ key, refusal }: EditedObject, place: Place): Finding | undefined {
  if (refusal === undefined) return undefined;
  const message = identified(`the API server rejects ${shortName(key)}: ${refusal}`, 'rejected-update', key);
  return problem('manifest/rejected', place, message, 'fails');
}

/** A kubelet is never newer than the API server: https://kubernetes.io/releases/version-skew-policy/#kubelet */
function newestKubelet({ snapshot }: ClusterChange): string | undefined {
  const versions = new Set(snapshot?.inventory.nodes.flatMap(({ kubeletVersion }) => kubeletVersion ?? []));
  return [...versions].filter(parseVersion).sort((a, b) => compareMinors(parseVersion(b)!, parseVersion(a)!))[0];
}

function newFindings(change: ClusterChange, rules: readonly Rule[]): Finding[] {
  const version = newestKubelet(change);
  const findingsOn = (side: 'base' | 'head'): Finding[] => clusterState(change, side, change.snapshot, version, 'all').findings(rules);
  const found = change.changed.length === 0 ? [] : findingsOn('head');
  const old = new Set(found.length === 0 ? [] : findingsOn('base').map(identityOf));
  return found.filter((finding) => !old.has(identityOf(finding)));
}

/** Selectors can only be matched if the workloads have their labels, and a workload can only be compared if the input has its object. */
function isDescribed({ inventory, objects }: LiveCluster, edits: readonly EditedObject[]): boolean {
  const namespaces = new Set(edits.map(({ key }) => nameOfEntity(key).namespace));
  const unobserved = new Set(edits.flatMap(({ key }) => (objects.has(key) ? [] : key)));
  const neighbours = inventory.workloads.filter(({ namespace = 'default', kind }) => namespaces.has(namespace) && kind !== 'Pod');
  return neighbours.every((workload) => workload.labels && !unobserved.has(workloadKey(workload)));
}

export function openEditor(inventory: Inventory, files: readonly Parsed[], rules: readonly Rule[]): ObjectEditor {
  const initial = lazy(() => initialCluster(inventory, files));
  const hasWorkloads = (): boolean => [...initial().objects.values()].some(isWorkload);
  const followed: (readonly [EditRequest, EditingStep])[] = [];
  /** Each edited object, from its first version to its last. */
  const overall = new Map<string, EditedObject>();
  const harms: { readonly finding: Finding; readonly place: Place; readonly mustLast: boolean }[] = [];
  let latest: LiveCluster | undefined;
  const current = (): LiveCluster => latest ?? initial();
  let selections = initialSelections(inventory);

  /** Records an edit, and returns those of its findings that hold for the labels of single pods too. */
  function select(effect: ClusterEdit, found: readonly Finding[], place: Place): Finding[] {
    const edited = editedSelectors(selections.inventory, effect);
    selections = selectionsAfter(selections, effect, place);
    return found.filter((finding) => !overlooksPods(finding, selections, edited));
  }

  function commit(edits: readonly EditedObject[], change = asClusterChange(current(), edits)): void {
    latest = clusterAfter(current(), change, edits);
    for (const edit of edits) overall.set(edit.key, { ...edit, before: (overall.get(edit.key) ?? edit).before });
  }

  function editsOf(request: EditRequest, step: EditingStep): EditedObject[] | undefined {
    const edits = editedObjectsOf(request, current().objects, step);
    return edits && withRevisions(edits, step.id);
  }

  function catchUp(): void {
    for (const [request, step] of followed.splice(0)) {
      const edits = editsOf(request, step);
      if (edits) commit(edits);
    }
  }

  function editObjects(request: EditRequest, step: EditingStep): EditOutcome | undefined {
    const { place, followsNodeChange } = step;
    if (!hasWorkloads()) return undefined;
    catchUp();
    const edits = editsOf(request, step);
    if (!edits || !isDescribed(current(), edits) || edits.some(({ key }) => key.startsWith('Node '))) return undefined;
    const sent = edits.filter(({ refusal }) => refusal === undefined);
    const requested = asClusterChange(current(), sent);
    const found = [...edits.flatMap((one) => refusalFinding(one, place) ?? []), ...newFindings(requested, rules)];
    const uncertain = found.filter(({ rule }) => followsNodeChange && ABOUT_NODES.test(rule));

    const rejected = new Set(mergeOf(requested).objects.flatMap(({ action, object }) => (action === 'reject' ? object : [])));
    const accepted = sent.filter(({ key }) => !rejected.has(shortName(key)));
    const change = rejected.size === 0 ? requested : asClusterChange(current(), accepted);
    commit(accepted, change);
    const uncompared = new Set(accepted.flatMap(({ key, mayKeepTemplate }) => (mayKeepTemplate ? key : [])));
    const effect = withRevisionNames(effectOfChange(change, uncompared), current().objects);
    const keepsSelection = effect.services.size === 0 && !effect.workloads.some(({ fields }) => fields.includes('labels'));
    const certain = found.filter((one) => !uncertain.includes(one));
    for (const finding of select(effect, certain, place))
      harms.push({ finding, place, mustLast: LATENT.test(finding.rule) || (keepsSelection && STOPPED.test(finding.rule)) });
    const { unjudged, listed } = unjudgedParts(change, accepted);
    return {
      edit: effect,
      ids: accepted.map(({ key }) => key),
      unjudged: [...unjudged, ...(uncertain.length > 0 ? ['whether the new pods fit on the nodes that the plan has changed'] : [])],
      unsimulated: unsimulatedEffects(change, effect),
      listed,
    };
  }

  function editInventory(effect: ClusterEdit, place: Place): void {
    const before = selections.inventory;
    const found = effect.services.size > 0 ? servicesWithoutPods(before, withEdit(before, effect), rules) : [];
    for (const finding of select(effect, found, place)) harms.push({ finding, place, mustLast: false });
  }

  /** An inventory has all that an edit of only a selector needs. */
  function editSelector(request: EditRequest, step: EditingStep): EditOutcome | undefined {
    const before = selections;
    const { edit: effect, isComplete, guessedNamespaces } = inventoryEditOf(request, before.inventory);
    const services = [...editedSelectors(before.inventory, effect).values()];
    if (!isComplete || !services.every((service) => isSimulated(inventory, service))) return undefined;
    editInventory(effect, step.place);
    const guesses = guessedNamespaces.map((name) => `whether the kubeconfig context has the namespace ${name}`);
    const ids = services.map(({ namespace = 'default', name }) => objectKey('Service', namespace, name));
    const unjudged = [...guesses, ...unknownBackends(inventory, selections, services)];
    return { edit: effect, ids, unjudged, unsimulated: [], listed: [] };
  }

  /** The selectors of a request that only an earlier step, which is not read, can make match. */
  const undecidedSelectors = (request: EditRequest, step: EditingStep): string[] =>
    step.followsUnknownLabels ? unmatchedSelectors(selections, inventoryEditOf(request, selections.inventory).edit) : [];

  function edit(request: EditRequest, step: EditingStep): EditOutcome | undefined {
    const isOfSelector = request.verb === 'patch' && request.isOfSelector === true;
    const undecided = isOfSelector ? undecidedSelectors(request, step) : [];
    if (undecided.length > 0) {
      const unjudged = undecided.map((labels) => `whether an earlier step, which is not read, gives pods the labels ${labels}`);
      return { edit: NO_EDIT, ids: [], unjudged, unsimulated: [], listed: [] };
    }
    const before = selections.inventory;
    const outcome = editObjects(request, step) ?? (isOfSelector ? editSelector(request, step) : undefined);
    if (!outcome) return undefined;
    const services = [...editedSelectors(before, outcome.edit).values()];
    const unknown = [...unknownSuccessors(selections, services), ...unknownReadiness(inventory, selections, services)];
    return { ...outcome, unjudged: [...outcome.unjudged, ...unknown] };
  }

  function followLabels(request: EditRequest | PodLabelEdit, step: EditingStep): LabelOutcome {
    const { edit: effect, isComplete } =
      'verb' in request ? inventoryEditOf(request, selections.inventory) : { edit: { ...NO_EDIT, podLabels: request }, isComplete: true };
    const isKnown = [...editedSelectors(selections.inventory, effect).values()].every((service) => isSimulated(inventory, service));
    const mayHaveOtherPods = step.followsUnknownLabels || !isComplete;
    if (!isKnown || (mayHaveOtherPods && unmatchedSelectors(selections, effect).length > 0)) return { edit: NO_EDIT, isComplete: false };
    editInventory(effect, step.place);
    return { edit: effect, isComplete };
  }

  const lasting = lazy(() => {
    catchUp();
    return new Set(newFindings(asClusterChange(initial(), [...overall.values()]), rules).map(identityOf));
  });
  const allFindings = (): Finding[] =>
    harms
      .filter(({ finding, mustLast }) => !mustLast || lasting().has(identityOf(finding)))
      .map(({ finding, place }) => ({ ...finding, evidence: [{ ...finding.evidence[0], place }] }));

  return {
    edit,
    followLabels,
    follow: (request, step) => void followed.push([request, step]),
    orphans: () => (latest ? orphansIn(latest.objects) : []),
    findings: () => [...allFindings(), ...transientSelections(selections), ...(latest ? orphanFindings(latest.objects) : [])],
  };
}
