/** Reads a folder of planted mistakes. Each of its YAML files names one sound plan. CONTRIBUTING.md describes the format. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { load } from 'js-yaml';
import { filesOf } from '../procedures/files.js';
import { applyEdit, type Edit, linesOf, type Span } from './edits.js';
import type { Expected } from './first-item.js';
import { KINDS, type Kind } from './mistake-rules.js';
import { DOCUMENTED_PLANS, type Plan, WRITTEN_PAIRS } from './pairs.js';
import { proceduresIn } from './public-procedures.js';
import { type Subject, subjectOfPlan, subjectOfProcedure } from './subjects.js';

export const PLANTED = join(import.meta.dirname, 'planted');

interface Entry extends Edit {
  readonly name: string;
  readonly kind: Kind;
  /** The edited file, if it is not the plan itself. */
  readonly file?: string;
  readonly lines: readonly Span[];
}

export interface Mistake extends Expected {
  readonly name: string;
  readonly subject: Subject;
  readonly editedText: string;
}

export interface SoundPlan {
  readonly subject: Subject;
  /** The kinds of mistake that it really has. */
  readonly has: readonly Kind[];
  readonly mistakes: readonly Mistake[];
}

const CAREFUL = [...WRITTEN_PAIRS.map(({ careful }) => careful), ...DOCUMENTED_PLANS].map(subjectOfPlan);

function publicSubjects(checkouts: string): Subject[] {
  const procedures = [...proceduresIn(checkouts, 'development', 'sound'), ...proceduresIn(checkouts, 'trial', 'sound')];
  return procedures.map(subjectOfProcedure);
}

/** `cluster` is the name of a test cluster, or a list of files in the folder. `files` are beside the plan. */
function ownPlan(folder: string, { plan, cluster = [], files = [], args = [] }): Plan {
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const clusterFiles = Array.isArray(cluster) ? Object.fromEntries(cluster.map((path) => [basename(path), read(path)])) : filesOf(cluster);
  const file = basename(plan);
  const beside = Object.fromEntries([file, ...files].map((name) => [name, read(join(dirname(plan), name))]));
  return { name: plan, files: { ...clusterFiles, ...beside }, args: [file, ...Object.keys(clusterFiles), ...args] };
}

function checkedKind(kind: Kind): Kind {
  if (!KINDS.includes(kind)) throw new Error(`${kind} is not one of ${KINDS.join(', ')}`);
  return kind;
}

function declaredKind({ kind, reason }): Kind {
  if (!reason) throw new Error(`the declared ${kind} needs a reason`);
  return checkedKind(kind);
}

function withContext<T>(context: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw new Error(`${context}: ${cause.message}`, { cause });
  }
}

function plant(subject: Subject, entry: Entry): Mistake {
  const file = entry.file ?? subject.file;
  return {
    name: `${subject.name}: ${entry.name} (${entry.kind})`,
    subject,
    kind: checkedKind(entry.kind),
    file,
    lines: entry.lines.flatMap(linesOf),
    editedText: applyEdit(subject.read(file), entry),
  };
}

function soundPlanOf(base, folder: string, known: readonly Subject[]): SoundPlan {
  const name = base.careful ?? base.public;
  const subject = base.plan ? subjectOfPlan(ownPlan(folder, base)) : known.find((other) => other.name === name);
  if (!subject) throw new Error(`no careful plan or sound public procedure is named ${name}`);
  const { has = [], mistakes = [] } = base;
  return { subject, has: has.map(declaredKind), mistakes: mistakes.map((entry) => withContext(entry.name, () => plant(subject, entry))) };
}

/** The parsed files of the folder. */
export function basesIn(folder: string) {
  const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
  return names.sort().map((name) => ({ name, base: load(readFileSync(join(folder, name), 'utf8')) }));
}

/**
 * The plans that the folder names, and for our own folder every other sound plan too.
 * Public procedures are left out unless there is a folder with their checkouts.
 */
export function soundPlansIn(folder: string, checkouts?: string): SoundPlan[] {
  const known = checkouts ? [...CAREFUL, ...publicSubjects(checkouts)] : CAREFUL;
  const bases = basesIn(folder).filter(({ base }) => checkouts || !base.public);
  const named = bases.map(({ name, base }) => withContext(name, () => soundPlanOf(base, folder, known)));
  if (folder !== PLANTED) return named;
  const others = known.filter((subject) => !named.some((plan) => plan.subject === subject));
  return [...named, ...others.map((subject) => ({ subject, has: [], mistakes: [] }))];
}
