/** Prints a runbook as the ChangePlan that was understood. */
import { ASSUMED, namesInventedObject } from '../model/assumed-cluster.js';
import type { Inventory } from '../model/inventory.js';
import type { RunbookReading } from '../model/reading.js';
import type { Parsed } from '../input/read/fragment.js';
import { API_VERSION } from '../input/read/native/kind.js';
import { listField } from '../input/runbooks/documents.js';
import { runbookSteps } from '../input/runbooks/interpret.js';
import { planName, type Runbook, withIncludes } from '../input/runbooks/open.js';
import { summaryOf } from '../input/runbooks/readings/guesses.js';
import type { FileSpan, RunbookStep } from '../input/runbooks/runbook.js';
import { yamlLines, yamlString } from '../advice/repair/write.js';
import { guessTable, lineStatusText } from './sections/guesses.js';
import { escape } from '../model/escape.js';
import { locationOf } from '../source/location.js';
import { showUnknown } from '../source/shell.js';
import { maskedLines } from './masking/redact.js';
import { maskerFor } from './masking/secrets.js';

const COLUMNS = 96;
const ONE_BRANCH = 'this condition is known only at run time, and the plan has the steps of only one of its branches';

export function importedPlan(parsed: Parsed, runbook: Runbook, inventory: Inventory, { guesses, lines }: RunbookReading): string {
  const { steps, problems } = runbookSteps(parsed, runbook, inventory);
  const mask = maskerFor([parsed], [{ plan: steps, inventory }]);
  const files = new Map(withIncludes([parsed]).map((file) => [file.file, { source: file.source, lineAt: maskedLines(file) }]));

  function cite(at: FileSpan): string {
    const { source, lineAt } = files.get(at.file)!;
    const { line } = locationOf(source, at);
    const text = mask(lineAt(line) ?? '').trim();
    return escape(`${at.file}:${line}: ${text.replaceAll('\t', ' ').slice(0, 200)}`);
  }

  function linesOf({ document, at, fields = {}, steps: inner }: RunbookStep): string[] {
    const { [listField(document)]: _list, ...own } = mask(document);
    const body = [...yamlLines(own), ...(inner ? [`${listField(document)}:`, ...inner.flatMap(linesOf)] : [])];
    const sources = new Set([at, ...Object.values(fields)].map(cite));
    return [...[...sources].map((source) => `  # ${source}`), ...body.map((line, index) => `  ${index === 0 ? '-' : ' '} ${line}`)];
  }

  const unresolved = problems.flatMap(({ at, severity, message, isDoubt, recovery }) => [
    `  # ${cite(at)}`,
    `  - severity: ${severity}`,
    `    message: ${yamlString(recovery?.variant ? ONE_BRANCH : mask(showUnknown(message)))}`,
    ...(isDoubt || recovery?.variant ? ['    isDoubt: true'] : []),
  ]);
  const unconfirmed = guesses
    .filter(({ answer }) => !answer)
    .map((guess) => ({
      guess: mask(guess),
      at: { file: guess.place.file, ...files.get(guess.place.file)!.source.locate(guess.place.pointer) },
    }))
    .sort((a, b) => a.at.start - b.at.start);
  for (const { guess, at } of unconfirmed)
    unresolved.push(
      `  # ${cite(at)}`,
      ...yamlLines({ severity: 'info', message: 'unconfirmed guess', guess: { ...summaryOf(guess), steps: guess.steps } }).map(
        (line, index) => `  ${index === 0 ? '-' : ' '} ${line}`,
      ),
    );
  const rows = unconfirmed.map(({ guess, at }) => ({ guess, ...locationOf(files.get(at.file)!.source, at) }));
  const table =
    rows.length === 0
      ? []
      : ['Guessed from the text; confirm or correct with premortem review:', ...guessTable(rows, COLUMNS).map((row) => `  ${row}`)];
  const summary = [...lineStatusText(mask(lines), COLUMNS), ...table].map((line) => `# ${line}`);
  const spec = [
    steps.length > 0 ? 'steps:' : 'steps: []',
    ...steps.flatMap(linesOf),
    ...(unresolved.length > 0 ? ['unresolved:', ...unresolved] : []),
  ];
  const cluster = inventory.assumed?.description ?? `the cluster ${inventory.name}`;
  return [
    `# ${escape(`Imported from ${parsed.file} for ${cluster}.`)}`,
    ...(namesInventedObject(spec.join('\n'))
      ? [`# The names with "${ASSUMED}-" are invented. Import it with a snapshot to get those of your cluster.`]
      : []),
    ...summary,
    ...yamlLines({ apiVersion: API_VERSION, kind: 'ChangePlan', metadata: { name: planName(parsed.file) } }),
    'spec:',
    ...spec.map((line) => `  ${line}`),
    '',
  ].join('\n');
}
