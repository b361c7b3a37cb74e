/** Usage: npm run pairs -- [--released] [--verbose] [--planted] [--no-cluster] [--public FOLDER] [--from FOLDER] [PART ...]. See CONTRIBUTING.md. */
import { parseArgs } from 'node:util';
import { memoize } from '../../src/model/memoize.js';
import { kindOf, printCounts } from './concerns.js';
import { described } from './described.js';
import { lintPlan, ownConcerns, runBuild, withoutMitigations } from './judge.js';
import { LAST_RELEASE, lintWithLastRelease, runLastRelease } from './last-release.js';
import { MUTATED_PAIRS, type Pair, type Plan, WRITTEN_PAIRS } from './pairs.js';
import { PLANTED, soundPlansIn } from './planted.js';
import { printPlanted, printPlantedWithoutCluster, printSound } from './planted-figures.js';
import { printList, printShare } from './print.js';

const { values: options, positionals: parts } = parseArgs({
  options: {
    released: { type: 'boolean' },
    verbose: { type: 'boolean' },
    planted: { type: 'boolean' },
    'no-cluster': { type: 'boolean' },
    public: { type: 'string' },
    from: { type: 'string' },
  },
  allowPositionals: true,
});
const lint = memoize((plan: Plan) => (options.released ? lintWithLastRelease(plan) : lintPlan(plan)));
const matches = ({ name }: { name: string }) => parts.length === 0 || parts.some((part) => name.includes(part));
const isSelected = ({ twin }: Pair) => matches(twin);
const passes = (plan: Plan) => lint(plan).status === 0;
const hasOwnConcern = (pair: Pair) => !passes(pair.twin) && ownConcerns(pair, lint).length > 0;

function printFigures(title: string, pairs: readonly Pair[]): void {
  if (pairs.length === 0) return;
  const harmful = pairs.filter(({ isHarmless }) => !isHarmless);
  const harmless = pairs.filter(({ isHarmless }) => isHarmless);
  const careful = [...new Set(pairs.map((pair) => pair.careful))];
  console.log(`\n${title}`);
  printShare('Harmful plans that pass', harmful, ({ twin }) => passes(twin));
  printShare('Harmful plans that fail for their own fault', harmful, hasOwnConcern);
  printShare('Careful plans that pass', careful, passes);
  printShare('Harmless twins with a further concern', harmless, hasOwnConcern);
  const kinds = careful.map((plan) => lint(plan).concerns.map(kindOf));
  printCounts('Concerns of the careful plans', kinds);
}

/** A careful plan that passes needs no configuration. */
function printDescribed(pairs: readonly Pair[]): void {
  if (pairs.length === 0) return;
  const configured = pairs.map((pair) => (passes(pair.careful) ? pair : described(pair)));
  console.log('\nThe same with rows of commands and tolerations');
  printShare('Harmful plans that pass', configured, ({ twin }) => passes(twin));
  printShare('Careful plans that pass', configured, ({ careful }) => passes(careful));
}

function describeConcerns(plan: Plan): string[] {
  return lint(plan).concerns.map(({ location, rule, message }) => `${location.file}:${location.line} ${rule}: ${message}`);
}

function describeChange(plan: Plan): string[] {
  const before = lintWithLastRelease(plan).status;
  const now = lint(plan).status;
  return before === now ? [] : [`${plan.name}: ${before} to ${now}`];
}

function isWrong(pair: Pair): boolean {
  if (pair.isHarmless) return hasOwnConcern(pair);
  return MUTATED_PAIRS.includes(pair) ? !hasOwnConcern(pair) : passes(pair.twin);
}

const namesOf = (pairs: readonly Pair[]) => pairs.map(({ twin }) => twin.name);

function printPairs(selected: readonly Pair[]): void {
  if (selected.length === 0) return;
  const plans = [...new Set(selected.flatMap(({ careful, twin }) => [careful, twin]))];
  if (options.verbose) for (const plan of plans) printList(plan.name, describeConcerns(plan));
  printFigures('Pairs in test/pairs/cases', WRITTEN_PAIRS.filter(isSelected));
  if (!options.released) printDescribed(WRITTEN_PAIRS.filter(isSelected));
  printFigures('Mutations of the documented procedures', MUTATED_PAIRS.filter(isSelected));
  printList('Harmful plans that pass', namesOf(selected.filter(({ twin, isHarmless }) => !isHarmless && passes(twin))));
  if (options.released) return;
  printList(`Exit statuses that differ from ${LAST_RELEASE}`, plans.flatMap(describeChange));
  const unexpected = selected.filter((pair) => isWrong(pair) !== (pair.knownFailure !== undefined));
  printList('New failures, and known failures that are fixed', namesOf(unexpected));
  process.exitCode = Number(unexpected.length > 0);
}

const pairs = options.planted || options.from || options['no-cluster'] ? [] : [...WRITTEN_PAIRS, ...MUTATED_PAIRS].filter(isSelected);
const allSound = soundPlansIn(options.from ?? PLANTED, options.public);
const sound = allSound.filter(({ subject }) => matches(subject));
const mistakes = allSound.flatMap((plan) => plan.mistakes).filter(matches);
if (pairs.length + sound.length + mistakes.length === 0) throw new Error(`no plan matches ${parts.join(' or ') || 'these options'}`);

const runner = options.released ? withoutMitigations(runLastRelease) : runBuild;
printPairs(pairs);
if (options['no-cluster']) {
  const bare = sound.map((plan) => ({ ...plan, subject: plan.subject.withoutCluster() }));
  printPlantedWithoutCluster(mistakes, runner, options.verbose === true);
  printSound(bare, runner);
} else {
  printPlanted(mistakes, runner, options.verbose === true);
  printSound(sound, runner);
}
