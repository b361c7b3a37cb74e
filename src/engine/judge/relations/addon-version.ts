import { MISMATCHES, type Support, SUPPORT_STATUSES, supportOf } from '../../../kubernetes/addon-support.js';
import { arrivingVersion } from '../../../kubernetes/bundles/changes.js';
import { distributionOf } from '../../../kubernetes/platforms/detect.js';
import { ADDON_SIGNS, versionsOf } from '../../../kubernetes/installed-addons.js';
import { type AddonSupport, addonsIn, addonsNamed, releaseOfChart } from '../../../kubernetes/versions/addons.js';
import { type VersionTables, versionTablesOf } from '../../../kubernetes/versions/tables.js';
import { callsOf } from '../../../model/effects.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { type VersionedStep, versionHistory } from '../facts/version-history.js';
import { relation, type Row, type World } from '../relation.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  name: { type: 'string', what: 'the add-on' },
  version: { type: 'string', what: 'its version after the step; empty if unknown' },
  kubernetes: { type: 'string', what: 'the Kubernetes version after the step; empty if unknown' },
  status: { type: 'string', what: 'whether it supports that version', words: SUPPORT_STATUSES },
  range: { type: 'string', what: 'the Kubernetes versions that it supports; empty if unknown' },
  mismatch: { type: 'string', what: 'why it is unsupported; empty otherwise', words: MISMATCHES },
  suitable: { type: 'string', what: 'the nearest release that supports that version; empty if none is known or needed' },
  tested: { type: 'bool', what: 'whether the source calls the range tested or expected, rather than supported' },
  expected: { type: 'bool', what: 'whether the source only expects or recommends the range' },
  failure: { type: 'string', what: 'what is known to fail on that version; empty if nothing' },
  failsAfter: { type: 'string', what: 'the last Kubernetes minor without that failure; empty if nothing fails' },
  partial: { type: 'bool', what: 'whether the failure affects only an optional feature' },
  inferredFrom: { type: 'string', what: 'the other release that range and failure describe; empty if they describe this one' },
  foundBy: { type: 'string', what: 'what reveals the add-on', words: [...ADDON_SIGNS, 'step'] },
  builtBy: { type: 'string', what: "the provider that built the image, if only upstream's table is known; otherwise empty" },
  lockstep: { type: 'bool', what: 'whether each release is made for one minor version of Kubernetes' },
  retired: { type: 'bool', what: 'whether its project has ended' },
  temporary: { type: 'bool', what: 'whether the next version change restores support' },
  preexisting: {
    type: 'bool',
    what: 'whether the step upgrades an add-on that was already unsupported, or the add-on was already too new',
  },
  source: { type: 'string', what: 'where the supported versions are published' },
  tableDate: { type: 'string', what: 'the date of the table' },
} as const;

export const addonVersion = relation({
  name: 'addonVersion',
  what: 'An add-on after a step that changes its version or the minor version of Kubernetes.',
  example: 'addonVersion.status == "unsupported"',
  fields,
  rows(world) {
    const tables = versionTablesOf(world.inventory);
    const changes = versionHistory(world)
      .map((versioned) => ({ ...versioned, installs: installedBy(versioned.execution.step, tables) }))
      .filter(({ changesMinor, installs }) => changesMinor || installs.size > 0);
    return changes.length === 0 ? [] : addonsIn(tables).flatMap((addon) => rowsOf(addon, changes, world));
  },
});

interface VersionChange extends VersionedStep {
  /** The add-ons that the step installs, with their versions: empty if unknown. */
  readonly installs: ReadonlyMap<AddonSupport, string>;
}

function installedBy(step: ActionStep, tables: VersionTables): VersionChange['installs'] {
  if (step.action === 'upgrade') return new Map(addonsNamed(tables, step.component ?? '').map((addon) => [addon, step.to ?? '']));
  const charts = callsOf(step).flatMap(({ chart }) => chart ?? []);
  return new Map(
    charts.flatMap(({ name, version = '' }) => addonsNamed(tables, name).map((addon) => [addon, releaseOfChart(addon, version) ?? ''])),
  );
}

/** Undefined where an upgrade of the add-on is the remedy. */
function remedyFor({ status, mismatch, failure }: Support, builtBy: string): string | undefined {
  if (builtBy && !failure)
    return `Look up whether ${builtBy} supports its build on the new version, or upgrades the add-on with the cluster.`;
  if (status === 'unknown')
    return 'Look up the Kubernetes versions that the installed release supports, and record them in an AddonSupport table.';
  return mismatch === 'too-new' ? 'Use a release that supports this Kubernetes version until the cluster has a newer one.' : undefined;
}

function rowsOf(addon: AddonSupport, allChanges: readonly VersionChange[], world: World): Row<typeof fields>[] {
  const changes = allChanges.filter(({ changesMinor, installs }) => changesMinor || installs.has(addon));
  if (changes.length === 0) return [];
  const { inventory } = world;
  const [platform, from] = [distributionOf(inventory), changes[0]!.before];
  let versions = versionsOf(inventory, addon).map((running) => ({
    version: running.version,
    at: placeOf(running.object),
    foundBy: running.foundBy as string,
    builtBy: running.builtBy,
    bundledWith: (to: string) => platform && arrivingVersion({ platform, from, to, inventory }, running),
  }));
  return changes.flatMap(({ execution, before, after: kubernetes, installs }, index) => {
    const place = placeOf(execution.step, execution.action === 'run' ? 'command' : 'to');
    const installed = installs.get(addon);
    const preexisting =
      installed !== undefined && versions.some(({ version }) => supportOf(addon, version, kubernetes).status === 'unsupported');
    if (installed !== undefined) versions = [{ version: installed, at: place, foundBy: 'step', builtBy: '', bundledWith: () => undefined }];
    if (!world.timeline.steps.includes(execution)) return [];
    const next = changes[index + 1];
    const { name, retired } = addon;
    return versions.map(({ version: running, at, foundBy, builtBy, bundledWith }) => {
      const bundled = bundledWith(kubernetes);
      const version = bundled ?? running;
      const temporary = !!next && supportOf(addon, next.installs.get(addon) ?? version, next.after).status === 'supported';
      const upstream = supportOf(addon, version, kubernetes);
      // A distribution supports what it bundles.
      const support: Support = bundled && !upstream.failure ? { ...upstream, status: 'supported', mismatch: '', suitable: '' } : upstream;
      const staysTooNew =
        installed === undefined && support.mismatch === 'too-new' && supportOf(addon, version, before).mismatch === 'too-new';
      const values = {
        step: execution.id,
        name,
        version,
        kubernetes,
        ...support,
        foundBy,
        builtBy,
        retired: !!retired,
        temporary,
        preexisting: preexisting || staysTooNew,
      };
      return {
        values,
        place,
        places: { version: at },
        remedies: { 'upgrade/addon-unsupported': remedyFor(support, builtBy) },
        isUndecided: support.status === 'unknown',
        of: name,
        steps: [execution.id],
      };
    });
  });
}
