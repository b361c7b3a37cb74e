/** What a merge does to Helm releases. It is known without their charts. */
import { posix } from 'node:path';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { identified } from '../../model/wording.js';
import { changedFields, type FieldPath, fieldText } from '../desired/changed-fields.js';
import { isEqual, recordOf, textAt, valueAt } from '../../model/values.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import type { Deployer, InstalledChart } from '../delivery.js';
import { LISTED, type Outcome } from './outcome.js';
import { shortName } from './sides.js';
import { isBroken } from './unknown-effects.js';

interface Release extends InstalledChart {
  readonly deployer: Deployer;
  /** Pairs the two sides. */
  readonly key: string;
}

const releasesOf = (deployers: ReadonlyMap<string, Deployer>): Release[] =>
  [...deployers.values()].flatMap((deployer) =>
    deployer.charts
      .filter(() => deployer.object)
      .map((chart) => ({ ...chart, deployer, key: deployer.charts.length > 1 ? `${deployer.id} ${chart.chart}` : deployer.id })),
  );

type Chart = Pick<InstalledChart, 'chart' | 'version'>;

const nameOf = ({ namespace, name }: Release): string => `Release ${namespace}/${name}`;
const chartOf = ({ chart, version }: Chart): string => `chart ${posix.basename(chart)}${version === undefined ? '' : ` ${version}`}`;
const specOf = ({ deployer }: Release, path: string): string | undefined => textAt(deployer.object?.value, `spec.${path}`);

/** `installer` is the key of the release's deployer. Deleted releases are listed with their deployers instead. */
export function releaseOutcomes(cluster: ClusterChange): (Outcome & { readonly installer: string })[] {
  const [old, now] = [releasesOf(cluster.deployers.base), releasesOf(cluster.deployers.head)];
  const [before, after] = [new Map(old.map((one) => [one.key, one])), new Set(now.map(({ key }) => key))];
  const uninstalled = old.filter(({ key, deployer }) => !after.has(key) && deployer.cascades && !cluster.head.has(deployer.id));
  const outcomesOf = (release: Release): Outcome[] => {
    const previous = before.get(release.key);
    if (previous) return isRetargeted(previous, release) ? [reinstallation(previous, release)] : upgrade(previous, release);
    const { deployer } = release;
    // A deployer that was not rendered in the base may have had the release.
    if (cluster.maybeOld.has(deployer.id) || isBroken(cluster, 'base', deployer.id)) return [];
    const isOnlyUse = old.filter(({ chart }) => chart === release.chart).length === 1;
    const renamed = uninstalled.find(
      ({ chart, name, values }) => chart === release.chart && (isOnlyUse || name === release.name || isEqual(values, release.values)),
    );
    if (renamed) return [reinstallation(renamed, release)];
    return [{ effect: { action: 'create', object: nameOf(release), details: [`installs ${chartOf(release)}`] }, findings: [] }];
  };
  return now.flatMap((release) => outcomesOf(release).map((outcome) => ({ ...outcome, installer: release.deployer.id })));
}

/** https://github.com/fluxcd/helm-controller/blob/main/internal/action/verify.go, ReleaseTargetChanged */
function isRetargeted(old: Release, now: Release): boolean {
  if (now.deployer.kind !== 'HelmRelease') return false;
  const storage = (release: Release): string | undefined =>
    specOf(release, 'storageNamespace') ?? textAt(release.deployer.object?.value, 'metadata.namespace');
  // Only a chart from a Helm repository is certain to have the name that refers to it.
  const isNamed = [old, now].every((release) => specOf(release, 'chart.spec.sourceRef.kind') === 'HelmRepository');
  const isOtherChart = isNamed && posix.basename(old.chart) !== posix.basename(now.chart);
  return (
    nameOf(old) !== nameOf(now) ||
    storage(old) !== storage(now) ||
    (isOtherChart && specOf(now, 'upgrade.chartNameChangeStrategy') !== 'InPlaceUpdate')
  );
}

function reinstallation(old: Release, now: Release): Outcome {
  const as = nameOf(old) === nameOf(now) ? 'again' : `as ${nameOf(now)}`;
  const clause = `is uninstalled and installed ${as}: its pods stop, and its data may be deleted or left behind`;
  const { place, id } = now.deployer;
  const message = identified(`${nameOf(old)} of ${shortName(old.deployer.id)} ${clause}`, 'reinstalled-release', nameOf(old), id);
  const at = { ...place, pointer: `${place.pointer}/metadata/name` };
  const finding: Finding = problem('manifest/release-reinstalled', at, message, 'installs a new release', 'warning');
  return {
    effect: { action: 'replace', object: nameOf(old), details: [`uninstalled and installed ${as}`], data: 'at-risk' },
    findings: [finding],
  };
}

/** Of all values, only an image tag and a version number are shown. */
function describeValue(path: FieldPath, sides: readonly unknown[]): string {
  const field = fieldText(path);
  const [before, after] = sides.map((values) => String(valueAt(values, field) ?? '').split('@')[0]!);
  const isVersion = /version$/i.test(field) && [before, after].every((text) => /^v?\d+(?:\.\d+){1,2}$/.test(text!));
  return (isVersion || /(?:^|\.)image\.tag$/.test(field)) && before && after && before !== after ? `${field} ${before} to ${after}` : field;
}

const versionChange = (old: Chart, now: Chart): string[] =>
  chartOf(old) === chartOf(now)
    ? []
    : [`from ${chartOf(old)} to ${old.chart === now.chart ? (now.version ?? 'the latest') : chartOf(now)}`];

function upgrade(old: Release, now: Release): Outcome[] {
  const pairs = now.wrapped.flatMap((chart) =>
    old.wrapped.filter(({ key }) => key === chart.key).map((former) => [former, chart] as const),
  );
  const sides = [old, now].map(({ values }, side) => ({
    ...recordOf(values),
    ...Object.fromEntries(pairs.map((pair) => [pair[0].key, pair[side]!.values])),
  }));
  const values = changedFields(sides[0]!, sides[1]!).map((path) => describeValue(path, sides));
  const details = [
    ...versionChange(old, now).map((text) => `upgraded ${text}`),
    ...pairs.flatMap((pair) => versionChange(...pair)).map((text) => `its dependency goes ${text}`),
    ...(values.length === 0 ? [] : [`reconfigured: ${firstOf(values, LISTED)}`]),
  ];
  return details.length === 0 ? [] : [{ effect: { action: 'update', object: nameOf(now), details }, findings: [] }];
}
