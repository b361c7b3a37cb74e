/** Collects the credentials in a run's inputs, and masks them in its results. See docs/reference/report.md. */
import { isPlan } from '../../input/load/documents.js';
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import type { Masked, Masker } from '../../model/masked.js';
import { memoize } from '../../model/memoize.js';
import type { Report } from '../../model/report.js';
import type { Parsed } from '../../input/read/fragment.js';
import { nodesOf } from '../../input/runbooks/hosts.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { playbookSecrets } from '../../input/runbooks/secrets.js';
import { withFingerprintOf } from '../../engine/judge/findings/fingerprint.js';
import { findSecrets, type Found, TEXT } from '../../source/secrets/find.js';
import { createMaskers, type Maskers, type Secret } from '../../source/secrets/masker.js';
import type { Dialect } from '../../source/secrets/pairs.js';
import { substitutionsIn } from '../../source/secrets/substitutions.js';
import { isOrdinary } from '../../source/secrets/values.js';
import { quoteWord } from '../../source/shell.js';
import { isTerraformJson } from '../../source/terraform.js';
import type { Source, Span } from '../../source/source.js';

/** A plan, or any data with its steps, and the cluster that it was read for. */
interface Pair {
  readonly plan: unknown;
  readonly inventory: Inventory;
}

interface Searched {
  readonly text: string;
  readonly dialect: Dialect;
  readonly found: Found;
}

const PRIVATE_FILE = /(?:^|[/.])env(?:rc|\.[\w.-]+)?$|(?:secret|cred|password|vault)[^/]*$/i;
const LIST_FILE = /(?:secret|cred|password|token)[\w-]*(?:\.txt)?$/i;
const DATA_FILE = /\.(?:ya?ml|json|ini|cfg|toml|properties)$/i;
/** Our own limit on chains such as `A=value; B=$A; tool --password $B`. */
const MAX_ALIASES = 4;

export function dialectOf({ file, syntax }: Parsed): Dialect {
  if (!['yaml', 'json', 'lines', 'runbook'].includes(syntax)) return { syntax: 'settings' };
  if (syntax !== 'runbook') return { syntax: 'data' };
  return { syntax: DATA_FILE.test(file) ? 'data' : 'text', isPrivate: PRIVATE_FILE.test(file) && !file.endsWith('.md') };
}

const foundBySource = new WeakMap<Source, Found>();

/** The credentials of a whole file, for those that span lines or follow a table's header. */
export const secretsInFile = (parsed: Parsed): Found =>
  foundBySource.getOrInsertComputed(parsed.source, ({ text }) => findSecrets(text, dialectOf(parsed)));

/** Cluster data is large, and its credentials reach no message. Only the lines that are shown of it are searched. The same holds for a Terraform plan. */
export const isProcedure = ({ syntax, documents, source }: Parsed): boolean =>
  syntax === 'runbook' ? !isTerraformJson(source.text) : documents.some(isPlan);

/** The last word before an offset on its line, with what follows it. */
const wordBefore = (text: string, at: number): string =>
  /[\p{L}\d][^\s]{0,40}[^\p{L}\d\n]{0,12}$/u.exec(text.slice(Math.max(0, at - 50), at))?.[0] ?? '';

function secretsAt(text: string, spans: readonly Span[]): Secret[] {
  return spans.flatMap(({ start, end }) => {
    const value = text.slice(start, end);
    if (value.includes('\n')) return value.split('\n').map((line) => ({ value: line.trim() }));
    // A cell may hold `NAME/PASSWORD`.
    const part = /^[a-z]+ ?[/:] ?(\S+)$/i.exec(value)?.[1];
    return [{ value, after: wordBefore(text, start) }, ...(part ? [{ value: part }] : [])];
  });
}

/** An entry lists the commands of a substitution one by one, with other quotes. */
function printedSecrets({ text, found }: Searched): Secret[] {
  const starts = new Set(found.spans.map(({ start }) => start));
  const literals = substitutionsIn(text).flatMap((substitution) => substitution.literals.filter(({ start }) => starts.has(start)));
  return literals.flatMap(({ start, end }) => {
    const written = wordBefore(text, start);
    const spellings = [written.replace(/\\?["']$/, ''), written.replaceAll(/\\?["']/g, '')];
    return spellings.flatMap((before) => [before, `${before}'`, `${before}"`]).map((after) => ({ value: text.slice(start, end), after }));
  });
}

/** The commands of a plan as they were expanded, and the names that its other fields use. */
const stringsOf = memoize((plan: object) => {
  const commands = new Set<string>();
  const names = new Set<string>();
  const visit = (value: unknown, key: string): void => {
    if (typeof value === 'string') {
      if (key === 'command' || key === 'rollback' || key === 'operation') commands.add(value);
      else if (['component', 'workload', 'to', 'loadBalancer', 'member'].includes(key)) names.add(value);
    } else if (typeof value === 'object' && value !== null && key !== 'at' && key !== 'effects')
      for (const [inner, item] of Object.entries(value)) visit(item, inner);
  };
  visit(plan, '');
  return { commands: [...commands], names: [...names] };
});

/** Where an ordinary word is a credential: in a command that was not written with it, so that a variable put it there. */
function expandedUses(value: string, commands: readonly string[], texts: readonly string[]): Secret[] {
  const word = new RegExp(`(?<=[\\s"'=:])${value.replaceAll(/\W/g, '\\$&')}(?=[\\s"'@;&|)]|$)`, 'g');
  const lines = texts.flatMap((text) => (text.includes(value) ? text.split('\n').filter((line) => line.includes(value)) : []));
  return commands
    .filter((command) => command.includes(value))
    .flatMap((command) => {
      const program = command.split(' ').find((part) => !part.includes('=')) ?? '';
      const isSpelledOut = texts.some((text) => text.includes(program));
      const isWritten = (at: number): boolean =>
        lines.some((line) =>
          isSpelledOut ? line.split(program).slice(1).join().search(word) >= 0 : line.includes(wordBefore(command, at) + value),
        );
      return [...command.matchAll(word)].flatMap(({ index }) => (isWritten(index) ? [] : { value, after: command.slice(0, index) }));
    });
}

/** A file such as `passwords.txt` has one credential at the end of each line. */
function listedIn({ file, source }: Parsed): Secret[] {
  const lines = LIST_FILE.test(file) && !source.text.startsWith('#!') ? source.text.split('\n') : [];
  return lines.flatMap((line) => /^(?:[\w.@-]+[\s:,]+){0,2}([^\s=]+)$/.exec(line.trim())?.[1] ?? []).map((value) => ({ value }));
}

/** Arguments that were cut out of a credential, as with `${PASSWORD:0:8}`. */
function partsUsed(secrets: readonly Secret[], commands: readonly string[]): Secret[] {
  const values = secrets.flatMap(({ value }) => (value.includes('://') ? [] : value)).join('\n');
  const words = values === '' ? [] : [...new Set(commands.flatMap((command) => command.split(/[\s"'=]+/)))];
  return words.filter((word) => word.length >= 6 && !isOrdinary(word) && values.includes(word)).map((value) => ({ value }));
}

/** `--var`, the `vars` of the configuration and the arguments after `--`, as the shell would write them. */
const givenTo = ({ runbook }: Parsed): string[] =>
  runbook ? [...[...runbook.variables].map(([name, value]) => `${name}=${quoteWord(value)}`), ` ${runbook.args.join(' ')}`] : [];

/** Call it after the files were read: runbooks learn their includes and the values of their variables only then. */
export function maskersFor(parsed: readonly Parsed[], pairs: readonly Pair[]): Maskers {
  const searched = (text: string, dialect: Dialect): Searched => ({ text, dialect, found: findSecrets(text, dialect) });
  const files = withIncludes(parsed).filter(isProcedure);
  const plans = pairs.map(({ plan }) => stringsOf(plan as object));
  const commands = [...new Set(plans.flatMap((plan) => plan.commands))];
  let texts = [
    ...files.map((file) => ({ text: file.source.text, dialect: dialectOf(file), found: secretsInFile(file) })),
    ...parsed.flatMap(givenTo).map((text) => searched(text, { ...TEXT, isPrivate: true })),
    ...commands.map((text) => searched(text, TEXT)),
  ];
  const variables = new Set<string>();
  for (let round = 0; round < MAX_ALIASES; round++) {
    const added = [...new Set(texts.flatMap(({ found }) => found.variables))].filter((name) => !variables.has(name));
    for (const name of added) variables.add(name);
    texts = texts.map((one) => (added.some((name) => one.text.includes(name)) ? searched(one.text, { ...one.dialect, variables }) : one));
  }
  const secrets = [
    ...texts.flatMap(({ text, found }) => secretsAt(text, found.spans)),
    ...texts.flatMap(printedSecrets),
    ...parsed.flatMap(({ runbook, repository }) =>
      [...(runbook?.secrets ?? (repository && playbookSecrets(repository)) ?? [])].map((value) => ({ value })),
    ),
  ];
  secrets.push(...files.flatMap(listedIn), ...partsUsed(secrets, commands));
  if (secrets.length === 0) return createMaskers([], () => false);

  const names =
    [...new Set(pairs.map(({ inventory }) => inventory))].map(namesOf).join('\n') + plans.flatMap((plan) => plan.names).join('\n');
  const isName = (value: string): boolean => names.includes(value);
  const written = files.filter((file) => listedIn(file).length === 0).map(({ source }) => source.text);
  const ordinary = [...new Set(secrets.map(({ value }) => value))].filter((value) => value.length > 2 && isOrdinary(value));
  const isNode = (value: string): boolean => pairs.some(({ inventory }) => nodesOf(inventory).some(({ name }) => name === value));
  const uses = ordinary.filter((value) => !isNode(value)).flatMap((value) => expandedUses(value, commands, written));
  return createMaskers([...secrets, ...uses], isName);
}

/** The masker of `maskersFor` whose results may be shown. */
export const maskerFor = (parsed: readonly Parsed[], pairs: readonly Pair[]): Masker => maskersFor(parsed, pairs).mask;

/** Masks the credentials of commands that premortem runs for the user, because their output may repeat them. */
export function maskerOfChecks(commands: readonly string[]): Masker {
  const secrets = commands.flatMap((text) => secretsAt(text, findSecrets(text, TEXT).spans));
  return createMaskers(secrets, () => false).mask;
}

const namesOf = memoize((inventory: Inventory): string =>
  [
    inventory.name,
    ...nodesOf(inventory).map(({ name }) => name),
    ...inventory.workloads.map((workload) => `${workload.namespace}/${workload.name}`),
    '',
  ].join('\n'),
);

/** The report without credentials. Every finding keeps its fingerprint. */
export function maskReport(report: Report, mask: Masker): Masked<Report> {
  const masked = mask(report);
  if (masked === report) return masked;
  const maskFinding = (finding: Finding): Finding => withFingerprintOf(finding, mask(finding));
  const withFingerprints: Report = {
    ...masked,
    findings: report.findings.map(maskFinding),
    suppressed: report.suppressed.map((one) => ({ ...mask(one), finding: maskFinding(one.finding) })),
  };
  return withFingerprints as Masked<Report>;
}
