/** What a careful operator does around the steps of a plan: waits for evicted pods, asks the gate, and keeps track of what is done. */
import { hasTrait } from '../../model/actions.js';
import { splitBefore } from '../../model/collections.js';
import type { Action } from '../../model/plan.js';
import { shellWord } from '../../model/shell-words.js';
import { type Command, NODE, timeoutOf } from '../platforms/command.js';
import { oneLine } from './shell.js';
import type { Stage, StageTask } from './stages.js';

/** A top-level step of a plan. "Held" means that something is cordoned, stopped or disabled. */
export interface StagedStep {
  readonly title: string;
  readonly actions: readonly Action[];
  readonly stages: readonly Stage[];
  readonly startsHeld: boolean;
  readonly endsHeld: boolean;
  /** No batch leaves anything held for a later one, and none restores anything but the cordon of an earlier step. */
  readonly hasIndependentBatches: boolean;
}

/** Prints the owner, its kind, the node and the readiness of each pod that has not finished. */
const LIST_PODS = `pods=$(kubectl get pods --all-namespaces --request-timeout=1m '--field-selector=status.phase!=Succeeded,status.phase!=Failed' -o jsonpath='{range .items[*]}{.metadata.namespace}/{.metadata.ownerReferences[0].name},{.metadata.ownerReferences[0].kind},{.spec.nodeName},{.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}')`;

function commandsFor(file: string): Record<'begin' | 'notePods' | 'awaitPods' | 'collect' | 'gate' | 'end', Command> {
  const [done, pods, snapshot] = ['', '.pods', '.json'].map((suffix) => shellWord(file + suffix));
  const helper = (name: string, title: string, text: string): Command => ({ title, text, helper: name, isPrecaution: true });
  return {
    begin: { title: 'Create the progress files', text: `touch ${done} ${pods}`, isPrecaution: true },
    notePods: helper(
      'note_pods',
      `Note the owners of the Ready pods on ${NODE}, and how many of their other pods are not Ready`,
      `${LIST_PODS} &&
echo "$pods" | awk -F, -v node=${NODE} '$4 != "True" { unready[$1]++ } $4 == "True" && $3 == node && $2 != "" && $2 != "Job" { owners[$1] }
  END { for (owner in owners) print owner "," unready[owner] + 0 }' >>${pods}`,
    ),
    awaitPods: {
      ...helper(
        'evicted_pods_are_ready',
        'Wait until the evicted pods have been replaced and are Ready',
        `${LIST_PODS} &&
echo "$pods" | awk -F, 'NF == 2 && !($1 in allowed) { allowed[$1] = $2 }
  NF == 4 && $4 != "True" && ($1 in allowed) && ++unready[$1] > allowed[$1] { print "A pod of " $1 " is not Ready"; failed = 1 }
  END { exit failed }' ${pods} -`,
      ),
      timeout: timeoutOf({}),
    },
    collect: helper(
      'collect_once',
      'If premortem is installed, keep a snapshot from before the first node',
      `if [ ! -e ${snapshot} ] && command -v premortem >/dev/null; then premortem collect --no-kubelets -o ${snapshot}; fi`,
    ),
    gate: helper(
      'gate',
      'Stop if anything is worse than in that snapshot',
      `if [ -s ${done} ] && [ -e ${snapshot} ]; then premortem gate --since ${snapshot} --wait ${timeoutOf({}) / 60}m; fi`,
    ),
    end: { title: 'Remove the progress files', text: `rm -f ${done} ${pods} ${snapshot}`, isPrecaution: true },
  };
}

const WORK: Command = { title: `YOUR WORK on ${NODE} goes here, such as patching`, text: ':', helper: 'work', isPlaceholder: true };
/** A plan with one of these says what the work is. */
const OWN_WORK: ReadonlySet<Action> = new Set(['run', 'upgrade', 'replace', 'remove', 'configure', 'restart', 'disconnect']);
/** The gate would stop for what these change on purpose. */
const CHANGES_CLUSTER: ReadonlySet<Action> = new Set([
  'shutdown',
  'remove',
  'label',
  'scale',
  'configure',
  'apply',
  'restore',
  'etcd-member',
]);

const disrupts = ({ actions }: StagedStep): boolean =>
  actions.some((action) => (['stopsHost', 'evictsPods', 'restartsProcess'] as const).some((trait) => hasTrait(action, trait)));
const batchCount = ({ stages }: StagedStep): number => stages.flatMap(({ batches }) => batches).length;
const uncordons = ({ tasks }: Stage): StageTask[] => tasks.filter(({ command }) => command.releases === 'cordon');

/** Whether a later step of the unit relies on the nodes that this step empties. A rollback uncordons them, so pods may have returned. */
const preparesLaterStep = (step: StagedStep, unit: readonly StagedStep[]): boolean =>
  step.actions.some((action) => hasTrait(action, 'evictsPods')) &&
  step.stages.some((stage) => uncordons(stage).length === 0) &&
  unit.slice(unit.indexOf(step) + 1).some((later) => disrupts(later) || later.actions.some((action) => OWN_WORK.has(action)));

/** Consecutive steps, after the last of which nothing is held. */
const unitsOf = (steps: readonly StagedStep[]): StagedStep[][] => splitBefore(steps, ({ startsHeld }) => !startsHeld);

const stageOf = (title: string, commands: readonly Command[]): Stage[] =>
  commands.length === 0 ? [] : [{ title, batches: [], tasks: commands.map((command) => ({ command, rollback: [] })), rollback: [] }];

/** `name` becomes the name of the progress file. */
export function withPrecautions(steps: readonly StagedStep[], name: string): Stage[] {
  if (!steps.some(disrupts)) return steps.flatMap(({ stages }) => stages);
  const file = `${name.replace(/^\W+|[^\w.-]+/g, '_')}.progress`;
  const { begin, notePods, awaitPods, collect, gate, end } = commandsFor(file);
  const actions = steps.flatMap((step) => step.actions);
  const units = unitsOf(steps);
  const repeated = new Set(units.flatMap((unit) => unit.filter((step) => preparesLaterStep(step, unit))));
  const isSkippable = (step: StagedStep): boolean =>
    step.hasIndependentBatches && disrupts(step) && batchCount(step) > Number(step.startsHeld) && !repeated.has(step);
  const drains = steps.some(({ stages }) => stages.some(({ tasks }) => tasks.some(({ command }) => command.drains)));
  const resumes = units.filter((unit) => unit.some(disrupts)).length > 1 || steps.some((step) => isSkippable(step) && batchCount(step) > 1);
  const usesGate = resumes && !actions.some((action) => CHANGES_CLUSTER.has(action));
  const work = actions.some((action) => OWN_WORK.has(action)) ? [] : [WORK];
  const checks = [...(drains ? [awaitPods] : []), ...(usesGate ? [gate] : [])];
  const mark = (key: string, word: string): Command => ({
    title: 'Note that this is done',
    text: `echo ${shellWord(key)} ${word} >>${shellWord(file)}`,
    isPrecaution: true,
  });

  const aroundDrains = (stage: Stage): Stage => ({
    ...stage,
    tasks: stage.tasks.flatMap((task) => {
      const { drains: isDrain, bootId } = task.command;
      const commands = isDrain ? [notePods, task.command, ...work] : [...(bootId === 'record' && !drains ? work : []), task.command];
      return commands.map((command) => ({ ...task, command }));
    }),
  });

  function batchByBatch(stage: Stage, key: string): Stage {
    const { rollback } = stage;
    const isHeld = rollback.length > 0;
    // While other nodes are cordoned the gate would stop, and pods may need the node that they left.
    const before = isHeld ? checks.filter((check) => check === awaitPods && uncordons(stage).length > 0) : checks;
    const tasksOf = (commands: readonly Command[]): Stage['tasks'] => commands.map((command) => ({ command, rollback }));
    const tasks = [...tasksOf(before), ...stage.tasks, ...tasksOf([mark(key, NODE)])];
    return { ...stage, tasks, batchProgress: { file, key, whenDone: isHeld ? uncordons(stage) : [] } };
  }

  function stagesOfUnit(unit: readonly StagedStep[], index: number): Stage[] {
    const [first, last] = [unit[0]!, unit.at(-1)!];
    const stages = unit.flatMap((step) =>
      step.stages.map(aroundDrains).map((stage) => (resumes && isSkippable(step) ? batchByBatch(stage, oneLine(step.title)) : stage)),
    );
    const onlyWaits = unit.every((step) => step.actions.every((action) => hasTrait(action, 'onlyWaits')));
    if (!resumes || onlyWaits || (unit.length === 1 && isSkippable(first))) return stages;
    const checked = [...stageOf(first.title, index > 0 && unit.some(disrupts) ? checks : []), ...stages];
    if (last.endsHeld) return checked;
    const unitProgress = { file, key: oneLine(first.title) };
    return [...checked, ...stageOf(last.title, [mark(unitProgress.key, 'all')])].map((stage) => ({ ...stage, unitProgress }));
  }

  const usesFiles = drains || resumes;
  return [
    ...stageOf('', usesFiles ? [begin, ...(usesGate ? [collect] : [])] : []),
    ...units.flatMap(stagesOfUnit),
    ...stageOf('', usesFiles ? [...(steps.at(-1)!.endsHeld ? [] : checks), end] : []),
  ];
}
