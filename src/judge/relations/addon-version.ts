import { ADDON_SUPPORT, addonNamed } from '../../addons/registry.js';
import { imageTag, SUPPORT_STATUSES, supportOf } from '../../kubernetes/addon-support.js';
import { ADDON_TABLE, type AddonSupport } from '../../kubernetes/versions/addons.js';
import { callsOf } from '../../model/effects.js';
import { type Place, placeOf } from '../../model/place.js';
import type { ActionStep } from '../../model/plan.js';
import { type VersionedStep, versionHistory } from '../facts/version-history.js';
import { relation, type Row, type World } from '../relation.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  name: { type: 'string', what: 'the add-on' },
  version: { type: 'string', what: 'its version after the step; empty if unknown' },
  kubernetes: { type: 'string', what: 'the Kubernetes version after the step; empty if unknown' },
  status: { type: 'string', what: 'whether it supports that version', words: SUPPORT_STATUSES },
  range: { type: 'string', what: 'the Kubernetes versions that it supports; empty if unknown' },
  temporary: { type: 'bool', what: 'whether the next version change restores support' },
  preexisting: { type: 'bool', what: 'whether the step upgrades an add-on that was already unsupported' },
  source: { type: 'string', what: 'where the supported versions are published' },
  tableDate: { type: 'string', what: 'the date of the bundled table' },
} as const;

export const addonVersion = relation({
  name: 'addonVersion',
  what: 'An add-on after a step that changes its version or the minor version of Kubernetes.',
  example: 'addonVersion.status == "unsupported"',
  fields,
  rows(world) {
    const history = versionHistory(world);
    return ADDON_SUPPORT.flatMap((addon) => rowsOf(addon, history, world));
  },
});

/** The version that a step installs: empty if unknown, undefined if it leaves the add-on alone. */
function installedBy(step: ActionStep, addon: AddonSupport): string | undefined {
  if (step.action === 'upgrade') return addonNamed(step.component) === addon ? (step.to ?? '') : undefined;
  const chart = callsOf(step).findLast((call) => call.chart && addonNamed(call.chart.name) === addon)?.chart;
  if (!chart) return undefined;
  return (addon.versionOfChart ? addon.versionOfChart(chart.version ?? '') : chart.version) ?? '';
}

function runningVersions(addon: AddonSupport, { inventory }: World): Map<string, Place> {
  const versions = new Map<string, Place>();
  for (const workload of inventory.workloads) {
    const tag = imageTag(workload, addon.image);
    if (tag !== undefined && !versions.has(tag)) versions.set(tag, placeOf(workload));
  }
  return versions;
}

function rowsOf(addon: AddonSupport, history: readonly VersionedStep[], world: World): Row<typeof fields>[] {
  const changes = history.filter(({ execution, changesMinor }) => changesMinor || installedBy(execution.step, addon) !== undefined);
  if (changes.length === 0) return [];
  let versions = runningVersions(addon, world);
  return changes.flatMap(({ execution, after: kubernetes }, index) => {
    const place = placeOf(execution.step, execution.action === 'run' ? 'command' : 'to');
    const installed = installedBy(execution.step, addon);
    const preexisting =
      installed !== undefined && [...versions.keys()].some((old) => supportOf(addon, old, kubernetes).status === 'unsupported');
    if (installed !== undefined) versions = new Map([[installed, place]]);
    if (!world.timeline.steps.includes(execution)) return [];
    const next = changes[index + 1];
    const { name, source } = addon;
    return [...versions].map(([version, versionPlace]) => {
      const temporary = !!next && supportOf(addon, installedBy(next.execution.step, addon) ?? version, next.after).status === 'supported';
      const values = {
        step: execution.id,
        name,
        version,
        kubernetes,
        ...supportOf(addon, version, kubernetes),
        temporary,
        preexisting,
        source,
        tableDate: ADDON_TABLE.date,
      };
      return { values, place, places: { version: versionPlace }, of: name, steps: [execution.id] };
    });
  });
}
