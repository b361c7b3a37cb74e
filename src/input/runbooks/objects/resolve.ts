/** Gives each step that edits objects its effect, and adds what the controllers then do. */
import { nameOfEntity } from '../../../kubernetes/dependencies/entity.js';
import { hasTrait } from '../../../model/actions.js';
import type { ClusterEdit, PodLabelEdit } from '../../../model/cluster-edit.js';
import type { CallContent } from '../../../model/edits.js';
import { type Call, callsOf } from '../../../model/effects.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { placeOf } from '../../../model/place.js';
import { type Step, type Action, type ActionStep, type Caveat, type Plan, everyStep, actionsOf, type Pair } from '../../../model/plan.js';
import { registered } from '../../../model/registry.js';
import { definedFields, omit, pick } from '../../../model/values.js';
import { isWorkload } from '../../read/desired-object.js';
import { isWorkloadKind } from '../commands/programs/kubectl/objects.js';
import { createdObjectOf, templateImagesOf } from '../commands/resolve/applied-objects.js';
import { simulatedAs, rewriteActions } from '../commands/resolve/rewrite.js';
import { hasNewImage } from '../commands/resolve/rollouts.js';
import { referenceOf } from '../commands/resolve/workloads.js';
import type { PlanSource } from '../content/work-content.js';
import { asKubeProxyRestart } from '../plan/kube-proxy.js';
import { withGatesOnEdits } from './gates.js';
import { isEditingCall } from './kubectl.js';
import { mayLabelPods, podLabelsOf } from './labels.js';
import { withOrphanCaveats } from './orphaned-pods.js';
import type { EditingStep, EditRequest, EditOutcome, ObjectEditor } from './request.js';
import { appliesManifest, objectCallOf, requestReader, followedRequests, hidesRevision } from './step-requests.js';
import { withSimulatedObjects } from '../commands/reassess.js';

/** Each edit takes several passes over the cluster, so further ones stay doubts. The project's own limit. */
const MAX_EDITS = 100;
const NAMED = 3;
const CHANGES_NODES: ReadonlySet<Action> = new Set<Action>(['add', 'replace', 'label', 'taint']);

/** What the manifests of a request create. That is known even if the input lacks the objects. */
function contentOf(request: EditRequest): CallContent {
  if (!('manifests' in request) || request.verb === 'delete') return {};
  return {
    creates: request.manifests.map((value) => createdObjectOf(value, request.namespace)),
    images: request.manifests.filter((value) => isWorkload({ value })).flatMap(templateImagesOf),
  };
}

const withCalls = (step: ActionStep, replace: (call: Call) => Call | Call[]): ActionStep =>
  step.effects
    ? { ...step, effects: { ...step.effects, calls: callsOf(step).flatMap((call) => (isEditingCall(call) ? replace(call) : call)) } }
    : step;

/** The calls that stand for one whose edit is known: one for each object that it deletes or patches, and one for what was not judged. */
function knownCalls(call: Call, { verb }: EditRequest, ids: readonly string[], isJudged: boolean): Call[] {
  const ofObjects = (verb === 'delete' || verb === 'patch' || verb === 'undo' ? ids : []).map((id): Call => {
    const { kind, name, namespace } = nameOfEntity(id);
    const namespaces = kind === 'Namespace' ? [name] : [];
    const workloads = isWorkloadKind(kind) ? [`${namespace}/${name}`] : [];
    const stopsPods = verb === 'delete' && namespaces.length + workloads.length > 0;
    return {
      program: call.program,
      effect: stopsPods ? { kind: 'delete', namespaces, workloads } : { kind: 'inert' },
      immediate: true,
      objects: { verb: verb === 'delete' ? verb : 'edit', namespace, named: [{ kind, name }] },
    };
  });
  const rest = withSimulatedObjects(omit(call, ['rolls', 'policy', 'objects', 'unreadContent']));
  return [{ ...rest, effect: { kind: isJudged ? 'inert' : 'unknown' }, immediate: true }, ...ofObjects];
}

/** kubectl returns before the controllers have acted. */
function controllerSteps(step: ActionStep, { workloads }: ClusterEdit, inventory: Inventory): ActionStep[] {
  const reactions = workloads.flatMap(({ workload, fields, isCreated, hasNewTemplate }): Partial<ActionStep>[] => {
    const reference = referenceOf(workload);
    const { replicas, kind, images = [] } = workload;
    const isScaled = fields.includes('replicas') && replicas !== undefined && kind !== 'DaemonSet';
    const oldImages = inventory.workloads.find((one) => referenceOf(one) === reference)?.images ?? [];
    const rollout = {
      action: 'rollout',
      workload: reference,
      followsEdit: true,
      ...(hasNewImage(images, oldImages) && { newImages: true as const }),
    } as const;
    return [
      ...(isScaled ? [{ action: 'scale', workload: reference, replicas } as const] : []),
      ...(hasNewTemplate && !isCreated ? [rollout] : []),
    ];
  });
  const base = { kind: 'action', action: 'run', gates: [], unwritten: true, async: true, ...pick(step, ['at', 'onFailure']) } as const;
  return reactions.map((fields, index) => asKubeProxyRestart(simulatedAs({ ...base, at: step.at, id: `${step.id}/${index + 1}` }, fields)));
}

/** The gates and the wait of a step follow the reactions of the controllers. */
function withControllerSteps({ gates, wait, ...step }: ActionStep, edit: ClusterEdit, inventory: Inventory): Step[] {
  const own: ActionStep = { ...step, gates: [], edit };
  const steps = [own, ...controllerSteps(own, edit, inventory)];
  return [...steps.slice(0, -1), { ...steps.at(-1)!, gates, ...(wait && { wait }) }];
}

/** Only an edited selector depends on the labels of steps that are not judged. Each of these steps stays a doubt. */
function withFollowedLabels(plan: Plan, edits: ReadonlyMap<ActionStep, ClusterEdit>, inventory: Inventory): Plan {
  if (!actionsOf(plan.steps).some((step) => (edits.get(step) ?? step.edit)?.services.size)) return plan;
  return rewriteActions(plan, (step) => {
    const edit = edits.get(step);
    if (!edit) return undefined;
    // `withRollouts` adds the rollout of such a call.
    if (callsOf(step).some(({ rolls }) => rolls)) return [{ ...step, edit }];
    const unknownPart = step.action === 'apply' ? 'applies a manifest, of which only selectors and pod labels are simulated' : undefined;
    return withControllerSteps({ ...step, ...definedFields({ unknownPart }) }, edit, inventory);
  });
}

const listedCaveat = (listed: readonly string[]): Caveat => ({
  key: 'application settings',
  severity: 'info',
  message: `the settings of an application are not judged (${firstOf(listed, NAMED)})`,
  advice: 'the rest of the edit is simulated',
});

function editedSteps(step: ActionStep, request: EditRequest, outcome: EditOutcome, inventory: Inventory): Step[] {
  const { edit, ids, unjudged, listed } = outcome;
  const {
    workload: _workload,
    async: _async,
    caveats = [],
    ...command
  } = withCalls(step, (call) => knownCalls(call, request, ids, unjudged.length === 0));
  const own: ActionStep = {
    ...command,
    action: step.action === 'apply' ? 'apply' : 'run',
    editedObjects: ids,
    caveats: [...caveats.filter(({ key }) => !key.endsWith(' content')), ...(listed.length > 0 ? [listedCaveat(listed)] : [])],
    ...(unjudged.length > 0 && { unknownPart: `is simulated, but a part of its edit was not judged (${firstOf(unjudged, NAMED)})` }),
  };
  return withControllerSteps(own, edit, inventory);
}

/** The outermost loop or parallel group of each step. Edits are judged once and in their written order, which such a group may not keep. */
function groupsOf({ steps }: Plan): Map<Step, Step> {
  const groups = everyStep(steps).filter(({ kind }) => kind === 'each' || kind === 'parallel');
  return new Map(groups.toReversed().flatMap((group) => actionsOf([group]).map((step) => [step, group])));
}

interface EditedPlan {
  readonly plan: Plan;
  readonly findings: readonly Finding[];
  /** The files and folders whose objects the plan creates or updates. */
  readonly applied: readonly string[];
}

export function withEditedObjects({ plan, inventory }: Pair, source: PlanSource, openEditor: () => ObjectEditor | undefined): EditedPlan {
  const steps = actionsOf(plan.steps);
  if (!steps.some((step) => appliesManifest(step) || objectCallOf(step)))
    return { plan: withGatesOnEdits(plan, inventory), findings: [], applied: [] };
  const editor = openEditor();
  const paths: string[] = [];
  const firstVerbs = new Map<string, string | undefined>();
  const requestOf = requestReader(plan, source, (path) => paths.push(path));
  const groups = groupsOf(plan);
  const editedIn = new Map<string, Step | undefined>();
  const lastDisruption = steps.findLastIndex(({ action }) => hasTrait(action, 'affectsNodePods') || hasTrait(action, 'evictsPods'));
  const hasCordons = inventory.nodes.some(({ unschedulable }) => unschedulable);
  const firstNodeChange = steps.findIndex(({ action }) => CHANGES_NODES.has(action) || (hasCordons && action === 'uncordon'));
  const firstChange = steps.findIndex((step) => step.action !== 'gate' && (step.action !== 'run' || objectCallOf(step) !== undefined));
  let position = -1;
  let count = 0;
  let hasHiddenRevision = false;
  let hasUnknownLabels = false;
  const labelEdits = new Map<ActionStep, ClusterEdit>();

  function followLabels(step: ActionStep, request: EditRequest | PodLabelEdit | undefined, editing: EditingStep): void {
    const { edit, isComplete } = (request && editor?.followLabels(request, editing)) ?? {};
    if (edit && (edit.podLabels || edit.workloads.length + edit.services.size > 0)) labelEdits.set(step, edit);
    hasUnknownLabels ||= !isComplete && mayLabelPods(step);
  }

  /** What the position of an edit in the plan leaves unknown. */
  function unknownInPlan(step: ActionStep, { ids, unsimulated, edit }: EditOutcome): string[] {
    const group = groups.get(step);
    const dependsOnOrder = group?.kind === 'parallel' || (group && edit.workloads.some(({ hasNewTemplate }) => hasNewTemplate));
    const repeated = dependsOnOrder ? ids.filter((id) => editedIn.get(id) === group) : [];
    for (const id of ids) editedIn.set(id, group);
    const precedesDisruption = position < lastDisruption || (group !== undefined && lastDisruption >= 0);
    return [...repeated.map((id) => `the order of the edits of ${id}`), ...(precedesDisruption ? unsimulated : [])];
  }

  const edited = rewriteActions(plan, (step, batch) => {
    position++;
    if (count >= MAX_EDITS) return undefined;
    const place = placeOf(step, step.action === 'apply' ? 'manifest' : 'command');
    const editing = {
      id: step.id,
      place,
      followsNodeChange: firstNodeChange >= 0 && firstNodeChange < position,
      followsDisruption: firstChange < position,
      followsUnknownLabels: hasUnknownLabels,
    };
    const written = requestOf(step, (step.nodes ?? batch) !== undefined);
    // Each further undo in a loop returns to the other revision.
    const request = written?.verb === 'undo' && (hasHiddenRevision || groups.has(step)) ? undefined : written;
    for (const path of paths.splice(0)) firstVerbs.getOrInsertComputed(path, () => request?.verb);
    if (!request) {
      for (const followed of followedRequests(step, inventory)) editor?.follow(followed, editing);
      hasHiddenRevision ||= hidesRevision(step);
      followLabels(step, podLabelsOf(step), editing);
      return withOrphanCaveats(step, editor?.orphans() ?? []);
    }
    const [maintenance] = 'manifests' in request ? registered('addonCommands').flatMap((one) => one.maintenanceOf?.(request) ?? []) : [];
    if (maintenance) return [{ ...step, maintenance }];
    count++;
    const read = withCalls(step, (call) => ({ ...call, ...contentOf(request) }));
    const outcome = editor?.edit(request, editing);
    hasHiddenRevision ||= !outcome;
    if (!outcome) {
      followLabels(read, request, editing);
      return [read];
    }
    return editedSteps(read, request, { ...outcome, unjudged: [...outcome.unjudged, ...unknownInPlan(step, outcome)] }, inventory);
  });
  const findings = editor?.findings() ?? [];
  return {
    plan: withGatesOnEdits(withFollowedLabels(edited, labelEdits, inventory), inventory),
    applied: [...firstVerbs].flatMap(([path, verb]) => (verb === 'delete' ? [] : path)),
    findings: findings.map((finding) => ({ ...finding, plan: plan.name, cluster: inventory.name })),
  };
}
