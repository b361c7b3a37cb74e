/** The findings about a runbook that one answer settles become one question, which gives the command line with that answer. */
import { uniqueBy } from '../../model/collections.js';
import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import type { Pair } from '../../model/plan.js';
import { widestUse } from '../../model/use.js';
import { quoteWord } from '../../source/shell.js';
import { type PlanSource, withWorkContent } from './content/work-content.js';
import { INVENTORY_OPTION } from './problems.js';

/** More files of a cluster would make the line unreadable. */
const MAX_FILES = 4;

const nameOf = (answer: string): string => answer.split('=')[0]!;
const namesIn = ({ asks = [] }: Finding): string[] => asks.map(nameOf);

/** The call of this run with all answers added. A value that the user has given is replaced only if it is asked for again. */
function commandLine(answers: readonly string[], { inventory }: Pair, { parsed: { file, runbook, assumed } }: PlanSource): string {
  const given = [...runbook!.variables].flatMap(([name, value]) => (assumed?.variables.has(name) ? [] : `${name}=${value}`));
  const variables = uniqueBy([...answers.filter((answer) => answer !== INVENTORY_OPTION), ...given], nameOf);
  const args = [...runbook!.args.map(quoteWord), ...(answers.includes(INVENTORY_OPTION) ? [INVENTORY_OPTION] : [])];
  const files = inventory.files.filter((other) => other !== file && !assumed).map(quoteWord);
  return [
    `premortem lint ${quoteWord(file)}`,
    ...(files.length > MAX_FILES ? ['FILE...'] : files),
    ...variables.map((assignment) => `--var ${/^[\w.,=:/@+-]+$/.test(assignment) ? assignment : quoteWord(assignment)}`),
    ...(args.length > 0 ? ['--', ...args] : []),
  ].join(' ');
}

/** Findings that share an answer, directly or through others. */
function byAnswer(findings: readonly Finding[]): Finding[][] {
  let groups: { names: Set<string>; members: Finding[] }[] = [];
  for (const finding of findings) {
    const related = groups.filter(({ names }) => namesIn(finding).some((name) => names.has(name)));
    const names = new Set([...related.flatMap((group) => [...group.names]), ...namesIn(finding)]);
    const members = [...related.flatMap((group) => group.members), finding];
    groups = [...groups.filter((group) => !related.includes(group)), { names, members }];
  }
  return groups.map(({ members }) => members);
}

/** One doubt that is bound to the work of all the findings. The report of a missing inventory leads, and otherwise the most severe. */
function merged(findings: readonly Finding[], pair: Pair, source: PlanSource): Finding {
  const ranked = findings.toSorted((a, b) => SEVERITY_RANK[b.severity] - SEVERITY_RANK[a.severity]);
  const lead = findings[0]!.asks!.includes(INVENTORY_OPTION) ? findings[0]! : ranked[0]!;
  const shown = uniqueBy([lead, ...ranked], ({ evidence: [{ place }] }) => place.file + place.pointer);
  const others = shown
    .slice(1)
    .map(({ message, evidence: [{ place }] }) => ({ place, label: message === lead.message ? 'also here' : message }));
  const alike = shown.map(({ evidence: [{ place }] }) => ({ place, count: 1 }));
  const asDoubts = ranked.flatMap((one) => (one.doubt ? one : withWorkContent([{ ...one, doubt: {} }], pair, source)));
  const contents = asDoubts.flatMap(({ doubt }) => doubt?.content ?? []);
  const isAlwaysAsked = findings.some(({ doubt }) => doubt?.isAlwaysAsked);
  const content = {
    subject: contents[0]?.subject ?? '',
    texts: contents.map(({ texts, use }) => [...new Set(texts.toSorted()), JSON.stringify(use)].join('\n')),
    use: widestUse(contents.flatMap(({ use }) => use ?? [])),
    ...(shown.length > 1 && {
      members: shown.map((one) => ({ name: one.doubt?.content?.subject || 'the text', place: one.evidence[0].place })),
    }),
    files: contents.flatMap(({ files = [] }) => files),
  };
  return {
    ...lead,
    severity: ranked[0]!.severity,
    evidence: [...lead.evidence, ...others],
    ...(alike.length > 1 && { alike, count: alike.length }),
    doubt: { ...(lead.doubt?.cause && { cause: lead.doubt.cause }), ...(isAlwaysAsked && { isAlwaysAsked }), content },
    ...(findings.some(({ guessesHosts }) => guessesHosts) && { guessesHosts: true }),
  };
}

/** `findings` are those of one runbook on one cluster that ask for something. */
export function questionsOf(findings: readonly Finding[], pair: Pair, source: PlanSource): Finding[] {
  const answers = findings.flatMap(({ asks = [] }) => asks);
  return byAnswer(findings).map((group) => {
    const { asks: _asks, ...finding } = group.length > 1 || !group[0]!.doubt ? merged(group, pair, source) : group[0]!;
    return { ...finding, isQuestion: true, remediation: `fill in the values and run: ${commandLine(answers, pair, source)}` };
  });
}
