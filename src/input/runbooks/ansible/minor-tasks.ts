/** Tasks that are no steps. Roles have hundreds of them, so those with a risk share one doubt. */
import { describeRisks, destroysData, destroysNode, type Footprint, isRoutine, type WorkRisk } from '../../../model/footprint.js';
import { judgeFootprint, type Surroundings } from '../footprints/judge.js';
import type { Call } from './modules/call.js';
import { report, type Run } from './state.js';
import { keyOfWork } from '../comment-scope.js';
import { REVIEW_AND_ACCEPT } from '../../../model/plan.js';

export const surroundingsOf = ({ run, node }: Call): Surroundings => ({
  inventory: run.context.inventory,
  hosts: node === undefined ? undefined : [node],
});

/** Records a task, if it has a risk. */
export function noteMinorTask({ run, at, node }: Call, name: string, risks: readonly WorkRisk[]): void {
  if (risks.length === 0) return;
  if (destroysData(risks)) {
    run.context.noteWork?.({ kind: 'unsimulated', key: keyOfWork(at, name) });
    return report(run, 'error', at, `this task ${describeRisks(risks)}, which destroys the data of etcd`, REVIEW_AND_ACCEPT);
  }
  const key = `${at.file}:${at.start}`;
  const task = run.minorTasks.get(key) ?? { name, at, risks: new Map(), drains: new Set() };
  run.minorTasks.set(key, task);
  for (const risk of risks) task.risks.set([risk.action, risk.path, risk.name].join(), risk);
  task.drains.add(run.drains.get(node ?? ''));
  if (describeRisks(risks) !== undefined) run.context.noteWork?.({ kind: 'unsimulated', key: keyOfWork(at, name) });
}

/** Adds a footprint to the invocation of its task. */
export function recordFootprint({ run, at, node }: Call, footprint: Footprint): void {
  const invocation = run.context.invocations.at(-1);
  if (invocation?.at === at) invocation.footprints?.push({ footprint, host: node });
}

/** Records a task whose footprint has a risk. */
export function noteFootprint(call: Call, footprint: Footprint, name = call.task.module): void {
  recordFootprint(call, footprint);
  noteMinorTask(call, name, judgeFootprint(footprint, surroundingsOf(call)));
}

const FORMATS_DISKS = /(?:^|\.)(?:filesystem|parted)$/;

export function reportMinorTasks(run: Run): void {
  const members = [...run.minorTasks.values()];
  if (members.length === 0) return;
  const risks = members.flatMap((task) => [...task.risks.values()]);
  const drains = [...new Set(members.flatMap((task) => [...task.drains]))];
  const names = [...new Set(members.map(({ name }) => name))].sort().join(', ');
  const work = describeRisks(risks.toSorted((a, b) => Number(b.kind === 'hidden') - Number(a.kind === 'hidden')));
  const missed = risks.find(({ kind }) => kind === 'hidden') ?? risks.find(({ damage }) => damage);
  const sentences = [
    `these commands and modules are not simulated: ${names}`,
    ...(work ? [`The work ${work}`] : []),
    ...(missed ? [`A wait for Ready would not notice ${missed.damage}`] : []),
  ];
  report(run, 'info', members[0]!.at, sentences.join('. '), {
    advice:
      'review these tasks and accept them, or write `# premortem: changes nothing in the cluster` above an unknown task that is harmless',
    members: members.map(({ name, at }) => ({ name, at })),
    isDoubt: true,
    isDestructive: destroysNode(risks) || members.some(({ name }) => FORMATS_DISKS.test(name)),
    ...(isRoutine(risks) && drains.every((drain) => drain !== undefined) && { drains }),
  });
}
