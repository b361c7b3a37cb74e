/** Applies the rules about versions to the shortest plan that reaches a target. */
import { buildReport } from '../../check.js';
import { decide } from '../../engine/decision/decide.js';
import { componentUpgrades } from '../../engine/judge/facts/component-upgrades.js';
import type { Judgement } from '../../engine/judge/judge.js';
import type { World } from '../../engine/judge/relation.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import { describeChanges } from '../../kubernetes/bundles/changes.js';
import { type InstalledAddon, installedAddons } from '../../kubernetes/installed-addons.js';
import { dataDate, endOfLife, isBeyondTables, isDataStale, notesUpTo } from '../../kubernetes/versions/releases.js';
import { versionTablesOf } from '../../kubernetes/versions/tables.js';
import { loadPlan, planText } from '../plans.js';
import { isManaged, autoUpgradesKubeProxy, leavesKubeProxy, upgradePathSteps } from './upgrade-path.js';
import type { Decision } from '../../model/decision.js';
import { type Finding, VERSION_DATA } from '../../model/finding.js';
import { placeOf } from '../../model/place.js';
import type { Readiness } from '../../model/readiness.js';
import type { Timeline } from '../../model/timeline.js';
import { identified } from '../../model/wording.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { problem, unusedInput } from '../../input/read/explain/problem.js';
import { VERSION_SOURCE, versionSourceText } from '../../report/sections/readiness.js';
import { plural } from '../../model/list.js';
import { runToCompletion } from '../../engine/simulate/explore/work.js';
import { simulationWork } from '../../advice/mitigations/simulate.js';
import { applyPolicy, withFindings } from '../../engine/policy/apply-policy.js';
import { finalReport, type FinalReport, type MaskedReport } from '../../report/masking/final-report.js';
import { withPlan } from '../cluster.js';
import type { CurrentVersion, VersionedCluster } from './current-version.js';
import { judgeStatements, type Statement } from './statements.js';
import { pathTo } from './target-version.js';
import { isVersionRule, onceEach, withoutPlan, asLastingState } from './version-findings.js';
import { deriveCheckedTopics, findGaps } from './version-topics.js';
import { besideFile } from '../../source/paths.js';

/** The date of the oldest table that the rules read for this cluster. The path upgrades neither etcd itself nor an operator. */
function oldestTableDate(world: World, addons: readonly InstalledAddon[]): string {
  const { inventory } = world;
  const tables = versionTablesOf(inventory);
  const { name, bundlesKubelet } = platformOf(inventory) ?? {};
  const read = [
    ...(bundlesKubelet ? tables.of('Bundles').filter(({ platform }) => platform === name) : []),
    ...componentUpgrades(world).map(({ component }) => component),
    ...tables.of('Defects').filter(({ program }) => program !== 'etcd' || !isManaged(inventory)),
    ...tables.of('RemovedApis').filter(({ component }) => component === undefined),
    ...tables.of('RemovedFlags').filter(({ component }) => component !== 'etcd'),
    ...(['FeatureGates', 'RemovedAdmissionPlugins', 'RemovedVolumeTypes'] as const).flatMap((kind) => tables.of(kind)),
  ];
  return [dataDate(tables, 'kubernetes'), ...read.map(({ date }) => date), ...addons.map(({ tableDate }) => tableDate)].sort()[0]!;
}

/** A finding, because some formats have no verdict. */
function sourceFindings({ version, source, place }: CurrentVersion): Finding[] {
  const text = versionSourceText(version.text, source);
  const advice = 'Add the output of `kubectl version -o json` to the input.';
  return text === undefined
    ? []
    : [
        unusedInput('input/unknown', place, identified(text, VERSION_SOURCE, source), advice, {
          severity: 'info',
          irrelevant: 'the verdict states the version and its source',
        }),
      ];
}

/** The findings are statements about the cluster, so they get the plan's name back. A gap in the version data is a doubt like any other. */
function decideUpgrade(
  { inventory }: VersionedCluster,
  { report, policy }: FinalReport,
  timeline: Timeline,
  hasDataGap: boolean,
): Decision {
  const gap = unusedInput(VERSION_DATA, placeOf(inventory), 'the version data does not cover the target', '', { doubt: {} });
  const simulated = { pairs: [{ inventory }], isGenerated: true };
  const gaps = applyPolicy({ findings: hasDataGap ? [gap] : [], timelines: [timeline] }, [], policy, simulated).findings;
  const findings = [...report.findings, ...gaps].map((finding) => ({ ...finding, plan: timeline.plan }));
  return decide({ findings, suppressed: [] }, timeline);
}

const PROXY_SKEW = 'kube-proxy/outside-skew';
const REGRESSION = 'upgrade/regression';

/**
 * Where the platform leaves kube-proxy to the user, its skew is judged as if the user left it too. Its regressions are always listed with those
 * of the control plane, as their fingerprints require. The step of kube-proxy keeps its finding only if its older version adds a bug.
 */
function judgePath(rules: readonly Rule[], world: World): { judged: Judgement; statements: Statement[] } {
  const { judged, statements } = judgeStatements(rules, world);
  const withoutProxy = world.timeline.steps.filter(({ step }) => step.component !== 'kube-proxy');
  if (withoutProxy.length === world.timeline.steps.length) return { judged, statements };
  const statementsOf = (id: string, steps: Timeline['steps']): Statement[] =>
    judgeStatements(
      rules.filter((rule) => rule.id === id),
      { ...world, timeline: { ...world.timeline, steps } },
    ).statements.filter(({ finding }) => finding.rule === id);
  const regressions = statementsOf(
    REGRESSION,
    withoutProxy.map((one) => (one.step.component === 'control-plane' ? { ...one, step: { ...one.step, component: 'cluster' } } : one)),
  );
  const listedBugs = new Set(regressions.flatMap(({ items }) => items));
  const isLeft = leavesKubeProxy(world.inventory);
  const isReplaced = ({ finding, items }: Statement): boolean =>
    finding.rule === REGRESSION ? items.every((bug) => listedBugs.has(bug)) : isLeft && finding.rule === PROXY_SKEW;
  const others = statements.filter((statement) => !isReplaced(statement));
  return { judged, statements: [...regressions, ...others, ...(isLeft ? statementsOf(PROXY_SKEW, withoutProxy) : [])] };
}

export function checkUpgrade(cluster: VersionedCluster, wanted: string | undefined): MaskedReport {
  const { context, inventory, current } = cluster;
  const { today } = context.options;
  const path = pathTo(cluster, wanted);
  const steps = upgradePathSteps(path, autoUpgradesKubeProxy(inventory, current.version));
  const generated = loadPlan(inventory, planText('upgrade', steps), besideFile(inventory.at.file, '<upgrade>'));
  const { plan } = generated;
  const rules = context.ruleset.rules.filter(isVersionRule);
  // The rules need the order of the steps, but not what these do to pods.
  const timeline = runToCompletion(simulationWork({ ...inventory, workloads: [], services: [] }, plan, { runs: 1, changes: false }));
  const world = { inventory, plan, timeline, today };
  const { judged, statements } = judgePath(rules, world);
  const addons = installedAddons(inventory, path.at(-1)!);
  const supported = addons.filter(({ status }) => status === 'supported').length;
  const planFile = generated.parsed.file;
  const findings = onceEach(statements, planFile).map((one) => withoutPlan(asLastingState(one, rules, addons), inventory, planFile, path));
  const gaps = findGaps(inventory, [current.version.text, ...path]);
  const files = withPlan(cluster, generated, [
    ...cluster.files.read.findings.filter(({ severity }) => severity === 'warning'),
    ...sourceFindings(current),
    ...gaps.flatMap(({ rule, text, remedy }) =>
      rule ? problem(rule, placeOf(inventory), identified(text, 'upgrade/gap'), remedy, 'info') : [],
    ),
  ]);
  const checked = buildReport(
    { ...files.read, pairs: [{ plan, inventory }] },
    [{ plan, timeline, judged: { ...judged, findings } }],
    rules,
  );
  const [tables, target] = [versionTablesOf(inventory), path.at(-1)!];
  const isBeyond = isBeyondTables(tables, 'kubernetes', target);
  const end = endOfLife(tables, 'kubernetes', target);
  const lastRead = notesUpTo(tables, 'kubernetes', target);
  const dataProblem = isBeyond ? 'beyond' : lastRead ? 'incomplete' : isDataStale(tables, today) ? 'stale' : undefined;
  const final = finalReport({ ...checked, report: { ...checked.report, timelines: [] } }, context);
  const unmerged = statements.map(({ finding }) => finding);
  const passed = [...deriveCheckedTopics(inventory, rules, unmerged, gaps), ...(supported > 0 ? [plural(supported, 'add-on')] : [])];
  const unread = { text: `the changes after ${lastRead}, where the version data ends`, remedy: `Read the release notes of ${target}.` };
  const { suppressed } = final.report;
  const open = gaps.filter(({ rule }) => !suppressed.some(({ finding }) => finding.rule === rule));
  // An open gap is listed in `unchecked`, so its note would repeat it.
  const shown = final.report.findings.filter(({ rule, severity }) => severity !== 'info' || !open.some((gap) => gap.rule === rule));
  const unchecked = [...open, ...(lastRead ? [unread] : [])];
  const ended = { text: `upstream stopped maintaining the minor version of ${target} on ${end}`, remedy: 'Plan the next upgrade.' };
  const platform = platformOf(inventory);
  const bundled = platform?.bundlesKubelet && describeChanges({ platform, from: current.version.text, to: target, inventory });
  const notes = [
    ...(bundled ? [{ text: bundled, remedy: 'Read the release notes of these components.' }] : []),
    ...(end !== undefined && end < today ? [ended] : []),
  ];
  const readiness: Readiness = {
    result: decideUpgrade(cluster, final, timeline, dataProblem !== undefined).result,
    cluster: inventory.name,
    platform: platform?.title,
    from: current.version.text.replace(/^v/, ''),
    fromSource: current.source,
    path,
    checked: isBeyond || lastRead || final.report.findings.some(({ doubt }) => doubt) ? [] : passed,
    unchecked: unchecked.map(({ text }) => text),
    notes: notes.map(({ text }) => text),
    remedies: Object.fromEntries([...unchecked, ...notes].map(({ text, remedy }) => [text, remedy])),
    dataDate: oldestTableDate(world, addons),
    dataProblem,
  };
  const report = { ...withFindings(final.report, { findings: shown, suppressed }), readiness };
  return { ...final, report: final.sources.mask(report) };
}
