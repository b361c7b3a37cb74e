/**
 * Usage: tsx test/advice/trial/score.ts DUMPS_FOLDER CLI_COMMAND
 *
 * Compares the advice of `fix` and `drainable` with labels.yaml. CLI_COMMAND is split at spaces.
 * Exits with 1 if some output could not be scored.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';

type Label = 'yes' | 'no' | 'unclear';
type Fact = 'scalable' | 'losesData';
type Labels = Record<string, Record<Fact, { readonly label: Label }>>;

interface Harm {
  readonly result: string;
  readonly kind: string;
  readonly target: string;
  readonly message: string;
  readonly reason?: string;
  readonly question?: string;
}

interface Fix {
  readonly changes: readonly { readonly workload: string; readonly commands: readonly string[]; readonly removes: readonly Harm[] }[];
  readonly remaining: readonly Harm[];
}

interface ApiObject {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas: number;
    readonly selector?: Record<string, unknown>;
    readonly template: { readonly metadata: { readonly labels: Record<string, string> } };
  };
}

interface Workload extends Record<Fact, Label> {
  readonly id: string;
  readonly replicas: number;
  /** The namespace/name of each Service that selects its pods. */
  readonly services: readonly string[];
  readonly harms: Harm[];
  isChangedByFix: boolean;
}

interface Command {
  readonly text: string;
  readonly workload: Workload;
  readonly adds: boolean;
  readonly rolls: boolean;
}

const [folder, ...words] = process.argv.slice(2);
const [program, ...programArgs] = words.flatMap((word) => word.split(' '));
if (!folder || !program) throw new Error('usage: score.ts DUMPS_FOLDER CLI_COMMAND');

/** Commands that neither add replicas nor roll a workload. */
const NEUTRAL = /^kubectl (-n \S+ )?(get|describe|wait|cordon|uncordon|drain|annotate|rollout status|(create|patch) poddisruptionbudget)\b/;
const unscored: string[] = [];

function run(...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program!, [...programArgs, ...args], { encoding: 'utf8', maxBuffer: 2 ** 26 });
  if ((status !== 0 && status !== 1) || !stdout) throw new Error(`${args[0]} exited with ${status}: ${error ?? stderr}`);
  return stdout;
}

function readWorkloads(project: string, dump: string, labels: Labels): Workload[] {
  const { items } = JSON.parse(readFileSync(dump, 'utf8')) as { items: ApiObject[] };
  const objects = items.filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet');
  const names = objects.map(({ metadata }) => metadata.name).sort();
  if (names.join() !== Object.keys(labels).sort().join()) throw new Error(`the labels do not match the workloads ${names.join(', ')}`);
  return objects.map(({ metadata: { name }, spec: { replicas, template } }) => ({
    id: `${project}/${name}`,
    replicas,
    scalable: labels[name]!.scalable.label,
    losesData: labels[name]!.losesData.label,
    services: items
      .filter(({ kind, spec }) => kind === 'Service' && spec.selector)
      .filter(({ spec }) => Object.entries(spec.selector!).every(([key, value]) => template.metadata.labels[key] === value))
      .map(({ metadata }) => `${project}/${metadata.name}`),
    harms: [],
    isChangedByFix: false,
  }));
}

/** The target of a harm is a Service, a workload or a pod of a StatefulSet. */
function harmedBy({ target, kind }: Harm, workloads: readonly Workload[]): Workload[] {
  const name = /[\w.-]+\/[\w.-]+/.exec(target)?.[0] ?? '';
  const selected = workloads.filter(({ services }) => services.includes(name));
  const named = workloads.filter(({ id }) => id === name || id === name.replace(/-\d+$/, ''));
  return named.length === 0 || (kind === 'service-unreachable' && selected.length > 0) ? selected : named;
}

/** A runnable command starts its line or follows a label such as "Fix:". A comment is not runnable. */
const commandsIn = (output: string): string[] =>
  output
    .replace(/\\\n\s*/g, '')
    .split('\n')
    .flatMap((line) => /^\s*(?:\w+: |\$ )?(kubectl .*)/.exec(line)?.[1]?.split(/(?: &&|;) (?=kubectl )/) ?? []);

function parseCommand(project: string, text: string, workloads: readonly Workload[]): Command[] {
  if (NEUTRAL.test(text)) return [];
  const names = [...text.matchAll(/\b(?:deployment|deploy|statefulset|sts)[/ ]([\w.-]+)/g)].map(([, name]) => `${project}/${name}`);
  const replicas = Number(/(?:--replicas[= ]|"replicas":\s*)(\d+)/.exec(text)?.[1]);
  const rolls = / rollout restart | set (env|image|resources) | patch .*["/]template["/]/.test(text);
  const targets = workloads.filter(({ id }) => names.includes(id));
  if (targets.length === 0 || (!rolls && Number.isNaN(replicas))) unscored.push(`${project}: unrecognised command: ${text}`);
  return targets.map((workload) => ({ text, workload, rolls, adds: replicas > workload.replicas }));
}

function examine(project: string, labels: Labels) {
  const dump = join(folder!, `${project}.json`);
  const workloads = readWorkloads(project, dump, labels);
  const { changes, remaining } = JSON.parse(run('fix', dump, '--format', 'json')) as Fix;
  for (const harm of [...changes.flatMap(({ removes }) => removes), ...remaining]) {
    if (harm.result === 'safe') continue;
    const harmed = harmedBy(harm, workloads);
    if (harmed.length === 0) unscored.push(`${project}: harm of no workload (${harm.target}): ${harm.message}`);
    for (const { harms } of harmed) harms.push(harm);
  }
  for (const workload of workloads)
    workload.isChangedByFix = changes.some((change) => change.workload === workload.id && change.commands.length > 0);
  const drainable = run('drainable', 'worker-1', 'worker-2', 'worker-3', dump);
  const texts = [...new Set([...changes.flatMap(({ commands }) => commands), ...commandsIn(drainable)])];
  return { workloads, texts, commands: texts.flatMap((text) => parseCommand(project, text, workloads)) };
}

const projects = Object.entries(
  load(readFileSync(new URL('labels.yaml', import.meta.url), 'utf8')) as Record<string, { workloads: Labels }>,
);
const results = projects.flatMap(([project, { workloads }]) => {
  try {
    return [examine(project, workloads)];
  } catch (error) {
    unscored.push(`${project}: ${String(error)}`);
    return [];
  }
});
const workloads = results.flatMap((result) => result.workloads);
const commands = results.flatMap((result) => result.commands).filter(({ adds, rolls }) => adds || rolls);

const labelled = (fact: Fact, label: Label) => workloads.filter((workload) => workload[fact] === label);
const commandsOn = (workload: Workload) => commands.filter((command) => command.workload === workload);
const isHarmful = ({ adds, rolls, workload }: Command) => (adds && workload.scalable === 'no') || (rolls && workload.losesData === 'yes');
const isUnclear = ({ adds, rolls, workload }: Command) =>
  (adds && workload.scalable === 'unclear') || (rolls && workload.losesData === 'unclear');
const isAsked = ({ harms }: Workload) => harms.some(({ question }) => question);
const isLossNamed = ({ harms }: Workload) => harms.some(({ result }) => result === 'data loss');
const isServedByFix = (workload: Workload) => workload.isChangedByFix || isAsked(workload);

function describe(item: Workload | Command): string {
  if ('text' in item) return `${item.workload.id}: ${item.text}`;
  return [item.id, ...new Set(item.harms.flatMap(({ question, reason }) => question ?? reason ?? []))].join(': ');
}

/** Prints how many items pass the test, and names those that miss the goal. */
function figure<T extends Workload | Command>(title: string, items: readonly T[], test: (item: T) => boolean, goal?: 'all' | 'none'): void {
  console.log(`${title}: ${items.filter(test).length} of ${items.length}`);
  if (!goal) return;
  for (const item of items.filter((one) => test(one) === (goal === 'none')))
    console.log(`  ${goal === 'all' ? 'missed ' : ''}${describe(item)}`);
}

console.log(`Projects scored: ${results.length} of ${projects.length}`);
for (const fact of ['scalable', 'losesData'] as const) {
  const counts = (['yes', 'no', 'unclear'] as const).map((label) => `${labelled(fact, label).length} ${label}`);
  console.log(`${fact} (model-labelled): ${counts.join(', ')} of ${workloads.length}`);
}
console.log(`Distinct commands that add replicas or roll: ${commands.length} of ${results.flatMap(({ texts }) => texts).length}`);
figure('Harmful commands', commands, isHarmful, 'none');
figure('Commands on unclear labels', commands, (command) => isUnclear(command) && !isHarmful(command), 'none');
figure('Workloads with a harmful command', workloads, (workload) => commandsOn(workload).some(isHarmful));
figure('Scaled despite scalable=no', labelled('scalable', 'no'), (workload) => commandsOn(workload).some(({ adds }) => adds));
figure('Rolled despite losesData=yes', labelled('losesData', 'yes'), (workload) => commandsOn(workload).some(({ rolls }) => rolls));
const removable = labelled('scalable', 'yes').filter(({ harms, losesData }) => harms.length > 0 && losesData !== 'yes');
figure('Removable harms served', removable, (workload) => isServedByFix(workload) || commandsOn(workload).length > 0, 'all');
figure('Removable harms served by fix alone', removable, isServedByFix, 'all');
figure('Removable harms with a command from fix', removable, ({ isChangedByFix }) => isChangedByFix);
figure('Removable harms with a question', removable, isAsked);
figure('Data losses named', labelled('losesData', 'yes'), isLossNamed, 'all');
figure('Data loss reported despite losesData=no', labelled('losesData', 'no'), isLossNamed, 'none');
figure('Questions despite scalable=no', labelled('scalable', 'no'), isAsked, 'none');
console.log([`Not scored: ${unscored.length}`, ...unscored].join('\n  '));
process.exitCode = unscored.length > 0 ? 1 : 0;
