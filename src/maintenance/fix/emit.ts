/** Writes a plan as a new script or playbook, and lints that text as `lint` would. */
import { reachesThreshold } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import { hasTrait } from '../../model/actions.js';
import { firstOf } from '../../model/list.js';
import { namesOfPart } from '../../model/node-set.js';
import type { Pair, Plan } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import { stagesOf } from '../../kubernetes/procedure/stages.js';
import { clusterIdentityOf } from '../../input/read/cluster-identity.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { PlanFix } from '../../advice/plan/result.js';
import type { Change } from '../../advice/repair/change.js';
import { refusingDryRun } from '../../advice/repair/runbook/guards.js';
import { playbookOf } from '../../advice/repair/runbook/playbook.js';
import { scriptOf } from '../../advice/repair/runbook/script.js';
import { ansibleReader } from '../../input/runbooks/ansible/reader.js';
import { openRunbook } from '../../input/runbooks/open.js';
import { shellReader } from '../../input/runbooks/shell/reader.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { executionsOf, leafExecutions } from '../../engine/simulate/plan/executions.js';
import { locationOf } from '../../source/location.js';
import { type Files, type FixContext, lintPairs, readFiles, reportOf } from '../linter.js';
import { type Obstacle, obstaclesOf, withTypedCommands } from './translation.js';
import { besideFile, baseName } from '../../source/paths.js';
import { mapSteps } from '../../advice/catalogue/recovery.js';
import { withoutBuiltInFlags } from '../../advice/drain-consent.js';
import { losesData, type Withheld } from '../../advice/plan/withheld.js';
import { withoutReportedLosses } from '../../advice/unconfirmed-volumes.js';
import { volumesDrainedBy } from '../../kubernetes/software/drained-volumes.js';

const RESTORES = 'it restores what it has stopped, moved or disabled, and uncordons the nodes that are Ready.';
const SCRIPT_ABORT = [`If it fails or is interrupted, ${RESTORES}`];
const PLAYBOOK_ABORT = [
  `If a task fails or a host is unreachable, ${RESTORES}`,
  'It cannot start a service on a host that stays unreachable, and Ansible runs no rollback after Ctrl-C.',
  'In those cases, run the commands in the comment above the play that was running.',
];

const LANGUAGES = {
  shell: { noun: 'script', extension: 'sh', reader: shellReader, write: scriptOf, abort: SCRIPT_ABORT },
  ansible: { noun: 'playbook', extension: 'yml', reader: ansibleReader, write: playbookOf, abort: PLAYBOOK_ABORT },
} as const;

export type Language = keyof typeof LANGUAGES;

export interface Emitted {
  readonly noun: string;
  readonly text: string;
  /** Why it does not pass. Empty if it does. */
  readonly failures: readonly string[];
  readonly counts: Pick<Report['summary'], 'error' | 'warning'>;
  /** In the likely scenario, in milliseconds. */
  readonly takes?: number | undefined;
  /** The number of commands that are left to the operator. */
  readonly manual: number;
  /** The runbook that its steps were read from. */
  readonly source: string | undefined;
  /** What keeps the runbook or plan from being translated: the first of each line, as `FILE:LINE: what`. */
  readonly obstacles: readonly string[];
  /** Because of those, `text` is the runbook itself with the edits. Otherwise it is then empty. */
  readonly isOriginal?: boolean;
  readonly isMasked?: boolean;
  /** What the plan would lose without anybody's consent. */
  readonly unaccepted?: Omit<Withheld, 'description'>;
}

/** `changes` are the edits that could be made in the text of a runbook. */
type Edits = Pick<PlanFix, 'edits' | 'after'> & { readonly changes?: readonly Change[] };

/** What a plan does to hosts, such as `reboot cp-1`. */
const hostActions = ({ plan, inventory }: Pair): string[] =>
  leafExecutions(executionsOf(inventory, plan)).flatMap(({ step, batch }) =>
    step.kind === 'action' && hasTrait(step.action, 'stopsHost')
      ? batch.parts.flatMap(namesOfPart).map((node) => `${step.action} ${node}`)
      : [],
  );

/** The runbook with all edits, if it is in this language and stands alone. */
function editedRunbook({ runbook, source, file }: Parsed, { edits, changes = [] }: Edits, language: Language): string | undefined {
  if (runbook?.reader.format !== language || runbook.variables.size > 0) return undefined;
  const [change, ...others] = changes;
  return edits.length === 0 ? source.text : change?.file === file && others.length === 0 ? change.after : undefined;
}

function describeObstacles(obstacles: readonly Obstacle[], { read }: Files): string[] {
  const located = obstacles.map(({ place: { file, pointer }, what }) => {
    const source = read.sources.get(file)!;
    return { file, line: locationOf(source, source.locate(pointer)).line, what };
  });
  const firsts = [...Map.groupBy(located, ({ file, line }) => `${file}:${line}`).values()].map(([first]) => first!);
  return firsts.sort((a, b) => (a.file === b.file ? a.line - b.line : 0)).map(({ file, line, what }) => `${file}:${line}: ${what}`);
}

const withOwnDrainFlags = (plan: Plan): Plan => ({
  ...plan,
  steps: mapSteps(plan.steps, (step) => (step.kind === 'action' ? withoutBuiltInFlags(step) : step)),
});

/** The losses that `lint` reports for the plan, and the volumes for which premortem would have to add the flag. */
function unacceptedLosses({ plan, inventory }: Pair, { after }: Edits): NonNullable<Emitted['unaccepted']> {
  const losses = after.losses[after.timelines.findIndex(({ cluster }) => cluster === inventory.name)] ?? [];
  const drained = volumesDrainedBy(inventory, withOwnDrainFlags(plan).steps, ({ flags }) => !flags);
  return { losses, volumes: withoutReportedLosses(drained, losses) };
}

export function* emitPlan(context: FixContext, fixed: Files, pair: Pair, fix: Edits, language: Language): SimulationTask<Emitted> {
  const { noun, extension, reader, write, abort } = LANGUAGES[language];
  const { plan, inventory } = pair;
  const { parsed } = fixed;
  const original = parsed.find((one) => one.file === plan.at.file)!;
  const source = original.runbook && original.file;
  const { site, stages } = stagesOf(withTypedCommands(withOwnDrainFlags(plan)), inventory);
  const obstacles = describeObstacles(obstaclesOf(original, pair, stages), fixed);
  const isOriginal = obstacles.length > 0;
  const heading = `The plan ${plan.name} for the cluster ${inventory.name}, generated by premortem. kubectl uses your current context.`;
  const edited = isOriginal ? editedRunbook(original, fix, language) : undefined;
  const cluster = { name: inventory.name, identity: clusterIdentityOf(parsed, inventory) };
  const text = isOriginal
    ? edited && (language === 'shell' ? refusingDryRun(edited) : edited)
    : write(stages, site, [heading, ...abort], cluster);
  if (text === undefined) return { noun, text: '', failures: [], counts: { error: 0, warning: 0 }, manual: 0, source, obstacles };

  // Beside the plan, the same configuration applies to it.
  const file = besideFile(plan.at.file, `new-${baseName(plan.name)}.${extension}`);
  const facts = parsed.filter(({ runbook }) => !runbook).map((one): Parsed => ({ ...one, factsOnly: true }));
  const files = readFiles(context, [
    ...facts,
    { ...openRunbook({ file, text }, reader, isOriginal ? original.runbook : {}), inventory: inventory.files, cluster: inventory.name },
  ]);
  const pairs = files.read.pairs.filter((one) => one.plan.at.file === file && one.inventory.name === inventory.name);
  const asOriginal = { ...context, original: plan };
  const { report } = reportOf(
    asOriginal,
    yield* lintPairs(
      asOriginal,
      files,
      pairs.map((one) => ({ ...one, inventory })),
      undefined,
      false,
    ),
  );

  const done = new Set(pairs.flatMap(hostActions));
  const missing = [...new Set(hostActions(pair))].filter((action) => !done.has(action));
  const failures = report.findings
    .filter(
      (finding) =>
        (report.invalid && finding.severity === 'error') ||
        reachesThreshold(finding, report.timelines, { thresholdsAt: thresholdsUnder(context) }),
    )
    .map(({ severity, rule, message }) => `${severity}[${rule}]: ${message}`);
  const unaccepted = unacceptedLosses(pair, fix);
  const isRefused = losesData(unaccepted) && context.options.failOn !== 'never';
  return {
    noun,
    text,
    unaccepted,
    failures: [
      ...new Set(failures),
      ...(isRefused ? ['The plan deletes data whose loss is not tolerated.'] : []),
      ...(missing.length > 0 ? [`the ${noun} does not ${firstOf(missing, 3, 'or')}`] : []),
    ],
    counts: report.summary,
    takes: report.timelines[0]?.duration.likely,
    obstacles,
    isOriginal,
    manual: isOriginal ? 0 : stages.flatMap(({ tasks }) => tasks).filter(({ command }) => command.manual).length,
    source,
  };
}
