import type { Finding } from '../../model/finding.js';
import { isDocument } from '../../source/file-names.js';
import { mayAffectCluster } from '../../gitops/infrastructure-files.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { relativeToCwd } from '../discovery/files.js';
import { type DiscoveredInputs, isUserFile } from '../../input/load/discovered-inputs.js';
import type { InputFilter } from '../discovery/loader.js';
import { loadDrill, uniquePlans } from '../discovery/drills.js';
import { commentedPlaces, changedSubject, isWithin } from '../../gitops/blame.js';
import { editedSnapshots, type RepositoryChange } from '../../gitops/change.js';
import type { Snapshot } from '../../gitops/repository.js';
import { type ClusterState, clusterState } from '../../gitops/cluster-state.js';
import type { ClusterVersions } from '../../gitops/bumps/clusters.js';
import type { DerivedPlans } from '../../gitops/bumps/derived-plans.js';
import type { ClusterChange } from '../../gitops/clusters.js';
import { atRestartedWorkload, rolloutPlans } from '../../gitops/merge/rollout-plan.js';
import { renderFindings } from '../../gitops/render-findings.js';
import { projectDenials } from '../../gitops/validation/rollout/projects.js';
import { unidentifiedDocuments } from '../../gitops/validation/unidentified.js';
import { cachingWalk, holdsDrill } from './repository.js';
import type { DesiredManifests } from '../../engine/policy/project-policy.js';

/** How the manifests of one side take part in the analysis of that side. */
export interface DesiredState extends Required<Omit<InputFilter, 'findRunbooks'>>, Pick<InputFilter, 'findRunbooks'>, DesiredManifests {
  /** Lays the manifests over the snapshots among the inputs. */
  readonly overlay: (inputs: DiscoveredInputs) => DiscoveredInputs;
  /** Drills for changed clusters that have no drill of their own, and derived plans. */
  readonly extraPlans: (inputs: DiscoveredInputs, config: Configuration) => Parsed[];
  readonly hasObjects: boolean;
}

const DEFAULT_DRILLS = ['control-plane-reboots', 'patch-in-batches'];

export function desiredState(
  change: RepositoryChange,
  side: 'base' | 'head',
  versions: ClusterVersions,
  derived?: DerivedPlans,
): DesiredState {
  const { tree, snapshots, withheld, deployments } = change[side];
  const states = change.clusters
    .filter(({ base, head }) => base.size + head.size > 0)
    .map((cluster) => {
      const named = snapshots.filter(({ inventory }) => inventory.name === cluster.snapshot?.inventory.name);
      const isSameFile = ({ file }: { readonly file: string }): boolean => file === cluster.snapshot?.file;
      const snapshot = named.find(isSameFile) ?? named[0] ?? snapshots.find(isSameFile);
      // Builds are only postponed if the findings of an unchanged cluster cannot differ.
      const isUnreached = deployments.postponed.size > 0 && cluster.changed.length + cluster.removals.size === 0;
      return clusterState(
        cluster,
        side,
        snapshot,
        versions.get(cluster),
        change.base === change.head ? 'all' : isUnreached ? 'none' : 'affected',
      );
    });
  const rendering = side === 'head' ? renderFindings(change) : [];
  const files = [...deployments.used].filter((file) => tree.kind(file) === 'file' && (isDocument(file) || change.changedFiles.has(file)));
  const isQuotable = (file: string): boolean =>
    deployments.rendered.has(file) || change.changedFiles.has(file) || /premortem/i.test(tree.text(file) ?? '');
  const sources = [...new Set([...files.filter(isQuotable).map((file) => tree.parsed(file)), ...(derived?.sources ?? [])])];
  const isRendered = (file: string): boolean => deployments.used.has(file) && !change[side].ownFiles.has(file);
  const needsDrills = [change.base, change.head].every((one) => !one.hasDrills && one.snapshots.length > 0);
  const redeployed = states.flatMap(({ cluster, snapshot }) => (snapshot && cluster.changed.length > 0 ? snapshot : []));
  const drilled = needsDrills ? [...new Set([...redeployed, ...editedSnapshots(change, side)])] : [];
  const hasComments = sources.some(({ source }) => source.text.includes('premortem-ignore'));
  return {
    parse: tree.parse,
    walk: cachingWalk(tree),
    skips: (file) => withheld.has(relativeToCwd(file)) || isRendered(relativeToCwd(file)),
    mayBeEmpty: [change.base, change.head].some((one) =>
      one.tree.files.some((file) => !one.ownFiles.has(file) && mayAffectCluster(one.tree, file)),
    ),
    overlay: (inputs) =>
      withOverlays(
        {
          ...inputs,
          problems: [...inputs.problems, ...(derived?.problems ?? []), ...rendering.filter(({ rule }) => rule.startsWith('input/'))],
        },
        states,
      ),
    extraPlans: (inputs, config) => [...defaultDrills(inputs, config, drilled), ...(derived?.inputs ?? [])],
    hasObjects: states.length > 0,
    findings: (rules) => [
      ...states.flatMap(({ findings }) => findings(rules)),
      ...(derived?.findings(rules) ?? []),
      ...unidentifiedDocuments(change, side),
      ...(side === 'head' ? projectDenials(change) : []),
      ...rendering.filter(({ rule }) => !rule.startsWith('input/')),
    ],
    isComplete: deployments.postponed.size === 0,
    files,
    sources,
    relocate: (finding) => derived?.relocate(finding) ?? finding,
    withCommentPlaces(finding) {
      const state = hasComments ? states.find(({ cluster }) => cluster.name === finding.cluster) : undefined;
      if (!state) return finding;
      const blamed = state.cluster[side].get(changedSubject(finding, state.cluster) ?? '');
      const subjects = state.objects.filter((object) => object === blamed || finding.evidence.some(({ place }) => isWithin(place, object)));
      return { ...finding, commentPlaces: subjects.flatMap((object) => commentedPlaces(tree, object)) };
    },
  };
}

function withOverlays(inputs: DiscoveredInputs, states: readonly ClusterState[]): DiscoveredInputs {
  const byFile = Map.groupBy(states, ({ snapshot }) => snapshot?.file ?? '');
  const parsed = inputs.parsed.map((input): Parsed => {
    const own = byFile.get(input.file);
    if (!own) return input;
    const overlay: Parsed['overlay'] = (observed) => {
      const name = observed.find(({ cluster }) => cluster)?.cluster?.value;
      const state = own.find(({ snapshot }) => name === undefined || snapshot?.inventory.name === name);
      return state?.apply(observed).fragments ?? observed;
    };
    const overlaid: Parsed['overlaid'] = (cluster) => {
      const state = own.find(({ snapshot }) => snapshot?.inventory.name === cluster) ?? own[0]!;
      return state.objects.filter(({ partial }) => !partial);
    };
    return { ...input, overlay, overlaid };
  });
  return { ...inputs, parsed };
}

const isDrill = (input: Parsed): boolean => !isUserFile(input.file) || holdsDrill(input);

/** A snapshot that only `--inventory` names gets the configured drills here, since it is below no configuration. */
function defaultDrills({ parsed }: DiscoveredInputs, config: Configuration, snapshots: readonly Snapshot[]): Parsed[] {
  const all = snapshots.flatMap((snapshot) => {
    if (!parsed.some(({ file }) => file === snapshot.file)) return [];
    if (parsed.some((input) => !input.factsOnly && isDrill(input) && input.inventory?.includes(snapshot.file))) return [];
    const { drills } = config.of('.');
    const entries = drills.length > 0 ? drills : DEFAULT_DRILLS.map((value) => ({ value, folder: '.', place: snapshot.inventory.at }));
    return entries.map((entry) => loadDrill(entry, snapshot.inventory)).filter((drill): drill is Parsed => !('rule' in drill));
  });
  return uniquePlans(all);
}

export const withMoreFindings = (state: DesiredState, more: readonly Finding[]): DesiredState => ({
  ...state,
  findings: (rules) => [...state.findings(rules), ...more],
});

/** The head of a comparison, with the rollout plan of each cluster that has a snapshot. */
export function withRolloutPlans(head: DesiredState, clusters: readonly ClusterChange[]): DesiredState {
  const plans = rolloutPlans(clusters);
  return {
    ...head,
    extraPlans: (inputs, config) => [...head.extraPlans(inputs, config), ...plans],
    relocate: (finding) => atRestartedWorkload(finding, clusters) ?? head.relocate(finding),
  };
}
