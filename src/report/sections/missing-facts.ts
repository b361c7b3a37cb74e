import { appliances } from '../../kubernetes/balancers/vendors.js';
import { compareText } from '../../model/compare-text.js';
import type { Finding } from '../../model/finding.js';
import { lazyRegex } from '../../model/regex.js';
import type { Report } from '../../model/report.js';
import { nodePrograms } from '../../kubernetes/platforms/names.js';
import { commandLines, hanging } from '../text/frame.js';
import { mergeCommands } from './merge-commands.js';
import { type Line, line } from '../text/paint.js';
import { plural } from '../../model/list.js';
import { wrap } from '../text/wrap.js';

/** A command that collects missing facts, with the number of rules that it and the commands before it decide. */
export interface Collecting {
  readonly command: string;
  readonly decides: number;
  /** The fields to fill in by hand, because premortem cannot read the command's output. */
  readonly typed: readonly string[];
}

/** How to obtain the missing facts, most useful command first. */
export interface Collection {
  readonly commands: readonly Collecting[];
  /** Facts that must be written into an inventory or the plan because no command collects them, most needed first. */
  readonly facts: readonly string[];
  /** Advice for facts that can be neither collected nor written down, such as a version that premortem does not know. */
  readonly remedies: readonly string[];
}

/** Chooses a minimal set of commands for the missing facts. Each next command is the one that leaves the fewest rules undecided. */
export function collection(findings: readonly Finding[]): Collection {
  const all = findings.filter(({ rule }) => rule === 'input/unknown');
  const beyond = all.filter(({ missing: one, remediation }) => one && one.collect === undefined && remediation !== undefined);
  const missing = all.flatMap((finding) => (finding.missing && !beyond.includes(finding) ? [finding.missing] : []));
  const commandOf = mergeCommands([...new Set(missing.flatMap(({ collect }) => collect ?? []))]);
  // What each rule needs: commands, and facts without a command.
  const waits = new Map<string, Set<string>>();
  const uses = new Map<string, Set<string>>();
  const byHand = new Map<string, number>();
  const typedOf = new Map<string, Set<string>>();
  for (const { fact, collect, typed, rules = [] } of missing) {
    const command = collect === undefined ? undefined : commandOf.get(collect)!;
    if (command === undefined) byHand.set(fact, Math.max(byHand.get(fact) ?? 0, rules.length));
    const source = command ?? `by hand: ${fact}`;
    if (command !== undefined && typed !== undefined) typedOf.set(command, (typedOf.get(command) ?? new Set()).add(typed));
    if (command !== undefined) uses.set(command, new Set([...(uses.get(command) ?? []), ...rules]));
    for (const rule of rules) waits.set(rule, (waits.get(rule) ?? new Set()).add(source));
  }
  const left = new Set(uses.keys());
  const commands: Collecting[] = [];
  while (left.size > 0) {
    const decidedBy = (command: string): number =>
      [...waits.values()].filter((sources) => sources.has(command) && [...sources].every((one) => one === command || !left.has(one)))
        .length;
    const [best] = [...left].sort((a, b) => decidedBy(b) - decidedBy(a) || uses.get(b)!.size - uses.get(a)!.size || compareText(a, b));
    const decides = [...waits.values()].filter((sources) => sources.has(best!) && sources.size === 1).length;
    commands.push({ command: best!, decides, typed: [...(typedOf.get(best!) ?? [])].sort() });
    left.delete(best!);
    for (const sources of waits.values()) sources.delete(best!);
  }
  return {
    commands,
    facts: [...byHand].sort(([a, x], [b, y]) => y - x || compareText(a, b)).map(([fact]) => fact),
    remedies: [...new Set(beyond.map(({ remediation }) => remediation!))].sort(),
  };
}

/** Whether `premortem collect` obtains a missing fact. */
const isCollectable = ({ collect, isAfterCollect }: NonNullable<Finding['missing']>): boolean =>
  !isAfterCollect && collect?.startsWith('kubectl ') === true;

const HOST_SCRIPT = 'premortem collect --host-script';
const HOW_TO_RUN = 'Run the script on each node, for example: ssh "$node" sudo sh < host-facts.sh >> hosts.txt';

/** The advice for facts that one of the two forms of `premortem collect` obtains; undefined if neither does. */
export function collectAdvice(facts: readonly NonNullable<Finding['missing']>[]): string | undefined {
  const onHosts = facts.some(({ collect }) => collect?.startsWith(HOST_SCRIPT));
  if (facts.some(isCollectable)) return `Run \`premortem collect\`${onHosts ? ', also with `--host-script`' : ''}.`;
  return onHosts ? `Run the script from \`${HOST_SCRIPT}\` on the nodes.` : undefined;
}

/** Distinguishes a shell command from an instruction to the reader. */
const commandPattern = lazyRegex`^(?:premortem|kubectl|${nodePrograms}|etcdctl|${() => appliances().map(({ program }) => program)}|aws|grep|cat|networkctl|systemctl|swapon|stat|echo|ps) `;

/** Tells the user whether to pass the commands' output to premortem, type it in, or both. */
function whatToDo(commands: readonly Collecting[]): string {
  if (commands.length === 0) return '';
  if (commands.every(({ typed }) => typed.length > 0)) return '; run these, and add the results to the inventory';
  if (commands.every(({ typed }) => typed.length === 0)) return '; run these, and pass their output to lint with the inventory';
  return '; run these, and pass their output to lint with the inventory; set the fields named below a command in the inventory';
}

/** `78 rules: 61 decided, 17 need facts`, then the commands to run and the facts to add by hand. Empty if all rules were decided. */
export function missingFacts({ findings, summary }: Report, columns: number): Line[] {
  const { decided, unknown } = summary.rules;
  const { commands, facts, remedies } = collection(findings);
  if (unknown === 0 || commands.length + facts.length + remedies.length === 0) return [];
  const lead = `${plural(decided + unknown, 'rule')}: ${decided} checked, ${unknown} need${unknown === 1 ? 's' : ''} more data`;
  return [
    ...wrap(`${lead}${whatToDo(commands)}:`, columns).map((text) => line(text, 'bold')),
    ...commands.flatMap(({ command, decides, typed }) => [
      ...(commandPattern().test(command) ? commandLines(command, 4, columns) : hanging('    - ', command.replace(/^# /, ''), columns, 6)),
      ...typed.flatMap((field) => hanging('      set ', field, columns, 8, 'dim')),
      ...(decides === 0 ? [] : [line(`      enables ${plural(decides, 'rule')}`, 'dim')]),
    ]),
    ...(facts.length > 0 ? hanging('  ', `add to the inventory: ${facts.join('; ')}`, columns, 4) : []),
    ...(findings.some(({ missing }) => missing && isCollectable(missing))
      ? [line('  `premortem collect` gathers the kubectl data in one step.')]
      : []),
    ...(commands.some(({ command }) => command.startsWith(HOST_SCRIPT)) ? hanging('  ', HOW_TO_RUN, columns, 4) : []),
    ...remedies.flatMap((remedy) => hanging('  ', remedy, columns, 4)),
  ];
}
