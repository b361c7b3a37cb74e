/** Careful plans and their twins: the files in `cases/`, and the mutations of the documented procedures. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { type Files, filesOf, REFERRED_FILES, scriptNamed } from '../procedures/files.js';
import { FALSE_ALARMS, HARMLESS, MUTATIONS } from '../procedures/mutations.js';
import { PROCEDURES } from '../procedures/table.js';

export interface Plan {
  readonly name: string;
  readonly files: Files;
  /** The arguments of `lint`. The first is the file of the plan. */
  readonly args: readonly string[];
}

export interface Pair {
  readonly careful: Plan;
  readonly twin: Plan;
  /** The rules that would name the fault of the twin. Any rule, if absent. */
  readonly reportedBy?: readonly string[];
  readonly isHarmless?: boolean;
  /** Why the twin is known to get the wrong result. */
  readonly knownFailure?: string;
}

const CASES = join(import.meta.dirname, 'cases');
const PLAN_FILE = /^care(?:ful|less)\./;

function readPair(name: string): Pair {
  const folder = join(CASES, name);
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => statSync(join(folder, file)).isFile());
  const { cluster, args = [], fault, reportedBy, knownFailure } = load(read('pair.yaml'));
  if (!fault || !reportedBy) throw new Error(`${name}/pair.yaml needs fault and reportedBy`);
  const clusterFiles = cluster ? filesOf(cluster) : {};
  const others = names.filter((file) => file !== 'pair.yaml' && !PLAN_FILE.test(file)).sort();
  const shared = { ...clusterFiles, ...Object.fromEntries(others.map((file) => [file, read(file)])) };

  // Both plans get the same name, so that their messages can be compared.
  function planOf(side: string): Plan {
    const source = names.find((file) => file.startsWith(`${side}.`));
    if (!source) throw new Error(`${name} has no ${side} plan`);
    const file = source.replace(side, 'plan');
    return { name: `${name}/${source}`, files: { ...shared, [file]: read(source) }, args: [file, ...Object.keys(clusterFiles), ...args] };
  }
  return { careful: planOf('careful'), twin: planOf('careless'), reportedBy, knownFailure };
}

export const WRITTEN_PAIRS: readonly Pair[] = readdirSync(CASES).sort().map(readPair);

export const DOCUMENTED_PLANS: readonly Plan[] = PROCEDURES.map(({ script, cluster }) => ({
  name: `${script} on ${cluster}`,
  files: { ...REFERRED_FILES, ...filesOf(cluster), 'plan.sh': scriptNamed(script) },
  args: ['plan.sh', ...Object.keys(filesOf(cluster))],
}));

export const MUTATED_PAIRS: readonly Pair[] = PROCEDURES.flatMap(({ script }, index) => {
  const careful = DOCUMENTED_PLANS[index];
  const original = careful.files['plan.sh'];
  const planOf = (name: string, text: string): Plan => ({ ...careful, name, files: { ...careful.files, 'plan.sh': text } });
  return Object.entries(MUTATIONS)
    .filter(([, mutate]) => mutate(original) !== original)
    .map(([mutation, mutate]) => ({
      careful,
      twin: planOf(`${careful.name}: ${mutation}`, mutate(original)),
      isHarmless: HARMLESS[script]?.[mutation] !== undefined,
      knownFailure: FALSE_ALARMS[`${script}: ${mutation}`],
    }));
});
