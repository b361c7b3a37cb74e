/** One way to lint a plan of this project and a public procedure, with or without an edit. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith } from '../cli/premortem.js';
import type { Ended } from '../cli/resident.js';
import type { Files } from '../procedures/files.js';
import { type Runner, runOnPlan } from './judge.js';
import type { Plan } from './pairs.js';
import { type Procedure, runOnProcedure } from './public-procedures.js';

export interface Subject {
  readonly name: string;
  /** The file of the plan, as a report names it. */
  readonly file: string;
  readonly isPublic: boolean;
  readonly read: (file: string) => string;
  /** The edited files take the place of the originals, which stay as they are. */
  readonly run: (command: readonly string[], runner: Runner, edited?: Files) => Ended;
  /** The same plan and arguments, without the files that describe its cluster. */
  readonly withoutCluster: () => Subject;
}

function planWithoutCluster(plan: Plan): Plan {
  const [file, ...rest] = plan.args;
  const end = rest.includes('--') ? rest.indexOf('--') : rest.length;
  const named = rest.slice(0, end).filter((arg) => arg in plan.files);
  const isOfCluster = (name: string) => named.includes(name) || (name !== file && /^kind: ClusterInventory/m.test(plan.files[name]));
  const files = Object.fromEntries(Object.entries(plan.files).filter(([name]) => !isOfCluster(name)));
  return { ...plan, files, args: plan.args.filter((arg) => !named.includes(arg)) };
}

export const subjectOfPlan = (plan: Plan): Subject => ({
  name: plan.name,
  file: plan.args[0],
  isPublic: false,
  read: (file) => plan.files[file],
  run: (command, runner, edited) => runOnPlan({ ...plan, files: { ...plan.files, ...edited } }, command, runner),
  withoutCluster: () => subjectOfPlan(planWithoutCluster(plan)),
});

function runOnCopy(procedure: Procedure, command: readonly string[], runner: Runner, edited: Files): Ended {
  const { folder, remove } = folderWith({});
  try {
    cpSync(procedure.checkout, folder, { recursive: true, verbatimSymlinks: true });
    for (const [file, text] of Object.entries(edited)) writeFileSync(join(folder, file), text);
    return runOnProcedure({ ...procedure, checkout: folder }, command, runner);
  } finally {
    remove();
  }
}

export const subjectOfProcedure = (procedure: Procedure): Subject => ({
  name: procedure.repository,
  file: procedure.path,
  isPublic: true,
  read: (file) => readFileSync(join(procedure.checkout, file), 'utf8'),
  run: (command, runner, edited) => (edited ? runOnCopy(procedure, command, runner, edited) : runOnProcedure(procedure, command, runner)),
  withoutCluster: () => subjectOfProcedure({ ...procedure, cluster: [] }),
});
