import type { Finding } from '../model/finding.js';
import type { Inventory } from '../model/inventory.js';
import { type Place, samePlace } from '../model/place.js';
import type { Plan } from '../model/plan.js';
import type { RunbookReading } from '../model/reading.js';
import { identified } from '../model/wording.js';
import { locator } from '../source/location.js';
import { didYouMean } from '../source/nearest.js';
import { openKubectlText } from '../source/kubectl-text.js';
import { type Opened, openText } from '../source/open.js';
import { KUBECTL_ERROR, openCapture } from '../source/terminal.js';
import { isReadableText } from './tables/tables.js';
import { matchesPath, resolve } from '../source/paths.js';
import { openConfiguration } from '../balancers/detect.js';
import { lineSource, linesOf } from '../source/line-source.js';
import type { Source, SyntaxProblem } from '../source/source.js';
import { ADAPTERS } from './adapters.js';
import { withUniqueNames } from './unique-names.js';
import { isCertificateTable } from '../platforms/kubeadm/certificate-table.js';
import { tableOf } from './connections/table.js';
import { problem, syntaxFinding, withOffsets } from './explain/problem.js';
import type { Fragment, Given, Input, Parsed, Reading } from './fragment.js';
import { isHostOutput } from './hosts/records.js';
import { joinFragments } from './join/join.js';
import { withNames } from './plan/patterns.js';
import { withAppliedObjects } from '../runbooks/commands/resolve/applied-objects.js';
import { withKubeadm } from '../platforms/kubeadm/upgrade-steps.js';
import { withDrains } from './plan/drains.js';
import { withMachines } from './plan/machines.js';
import { withNewNodes } from './plan/new-nodes.js';
import { withPools } from './plan/node-pools.js';
import { withServers } from './plan/servers.js';
import { withBatchSizes } from './plan/batch-sizes.js';
import { unawaited, withUpgradePlans } from '../platforms/system-upgrade-controller/applied-plans.js';
import { resolveCommands } from '../runbooks/commands/resolve/resolve.js';
import { API_VERSION, isNative, isObservation, KINDS } from './native/kind.js';
import { consistencyProblems } from './validate/consistency.js';
import { replicaLimitProblems } from './validate/replica-limit.js';
import { settingProblems } from './validate/settings.js';
import { canonicalPlan } from './plan/canonical.js';
import { expandRunbooks, pendingPlan } from '../runbooks/expand.js';
import { withIncludes } from '../runbooks/open.js';
import { withUnrecognizedLines } from '../runbooks/readings/lines.js';
import { isMetrics } from './metrics.js';

/** The first line that counts of a document as Kubernetes and premortem write it, behind comments: no other format need be asked. */
const DOCUMENT = /^(?:[ \t]*(?:#.*)?\r?\n)*apiVersion:/;

/** A text taken apart once; what is wrong with it stands in `problems`. Never throws. */
export function parseInput({ file, text }: Input): Parsed {
  const opened = DOCUMENT.test(text) ? openDocuments(file, text) : openForeign(file, text);
  return {
    file,
    source: withOffsets(opened.source),
    syntax: opened.syntax,
    documents: opened.documents,
    problems: opened.problems.map((one) => syntaxFinding(file, one)),
  };
}

/** A text whose beginning does not say what it is, asked format by format. */
function openForeign(file: string, text: string): Pick<Parsed, 'source' | 'syntax' | 'documents'> & { readonly problems: SyntaxProblem[] } {
  if (isHostOutput(text) || isMetrics(text) || tableOf(text) || isCertificateTable(text.slice(0, 16_384).split(/\r?\n/)))
    return { source: lineSource(file, text), syntax: 'lines', documents: [linesOf(text)], problems: [] };
  const printed = openKubectlText(file, text);
  if (printed && isReadableText(printed.documents[0])) return printed;
  return openConfiguration(file, text) ?? openDocuments(file, text);
}

/** What troubleshoot.sh writes in place of addresses and secrets. It can make two keys equal. */
export const REDACTED = '***HIDDEN***';

/** Terminal text is skipped only around dumps. In a plan, a stray command may be a step, so it remains an error. */
function openDocuments(file: string, text: string): Opened {
  const opened = openText(file, text);
  // An error of kubectl is often valid YAML.
  if ((opened.problems.length === 0 && (opened.syntax === 'json' || !KUBECTL_ERROR.test(text))) || text.includes('premortem.dev/'))
    return opened;
  const dump = openCapture(file, text) ?? opened;
  const isRedactedDuplicate = ({ span, related }: SyntaxProblem): boolean =>
    dump.complete && related !== undefined && text.slice(span.start, span.end).includes(REDACTED);
  return { ...dump, problems: dump.problems.filter((one) => !isRedactedDuplicate(one)) };
}

/** Marks a file as undecodable at an offset. Nothing in it is read, because a wrongly decoded value would look valid. */
export const invalidInput = ({ file, source, syntax }: Parsed, at: number, message: string): Parsed => ({
  file,
  source,
  syntax,
  documents: [],
  problems: [syntaxFinding(file, { message, span: { start: at, end: at + 1 } })],
});

/** Whether a file holds something that an adapter reads, or means to: its problems count only then. */
export const recognized = (parsed: Parsed): boolean =>
  !isObservation(parsed) &&
  parsed.documents.some((document) => isOurs(document) || ADAPTERS.some((adapter) => adapter.accepts(document, parsed)));

/** Whether a file says something of a cluster. */
export const holdsFacts = (parsed: Parsed): boolean =>
  parsed.documents.some((document) => !isPlan(document) && ADAPTERS.some((adapter) => adapter.accepts(document, parsed)));

/** Whether a plan in a file names no inventory: what lies beside it is meant then. */
export const usesSiblingFiles = (parsed: Parsed): boolean =>
  parsed.documents.some((document) => {
    const spec = (document as { spec?: { inventory?: unknown } | null } | null)?.spec;
    return isPlan(document) && (spec?.inventory === undefined || spec.inventory === null);
  });

/** Whether a file is a case of its own: it holds a plan and the inventory that it is about. */
const isWhole = ({ documents }: Parsed): boolean =>
  documents.some(isPlan) && documents.some((document) => isNative(document, 'ClusterInventory'));

const isPlan = (document: unknown): boolean => isNative(document, 'ChangePlan') || isNative(document, 'Drill');

/**
 * Whether an unparsable file was meant as input: it names one of premortem's kinds or a kubectl list. Other files in a folder, such as
 * templates, may be invalid.
 */
export const looksLikeInput = ({ source: { text }, syntax, problems }: Parsed): boolean =>
  problems.length > 0 &&
  (/premortem\.dev\//.test(text) ||
    new RegExp(`\\bkind["']?\\s*:\\s*["']?(?:${KINDS.join('|')})\\b`).test(text) ||
    ((syntax === 'json' || KUBECTL_ERROR.test(text)) && /"kind"\s*:\s*"(?:\w*List|Node|Pod|Deployment|DaemonSet|ConfigMap)"/.test(text)));

/** The inventories that the plans of a file name, as written, and where. */
export function references(parsed: Parsed): Given<string>[] {
  return parsed.documents.flatMap((document, index) => {
    const named = (document as { kind?: unknown; spec?: { inventory?: unknown } } | null)?.spec?.inventory;
    if (!isOurs(document) || named === undefined || named === null) return [];
    const list: unknown[] = Array.isArray(named) ? named : [named];
    return list.flatMap((value, i) =>
      typeof value === 'string'
        ? [{ value, place: { file: parsed.file, pointer: `/${index}/spec/inventory${Array.isArray(named) ? `/${i}` : ''}` } }]
        : [],
    );
  });
}

/**
 * Whether a file's plans use another file as inventory, or would if it existed: by path, folder, link or glob, or because it lies beside
 * them.
 */
export function mayBeJudgedBy(parsed: Parsed, file: string): boolean {
  if (parsed.factsOnly || !parsed.documents.some(isPlan)) return false;
  const folder = parsed.file.includes('/') ? parsed.file.slice(0, parsed.file.lastIndexOf('/')) : '';
  const beside = parsed.inventory ?? [folder];
  const named = [...(usesSiblingFiles(parsed) ? beside : []), ...references(parsed).map(({ value }) => resolve(folder, value))];
  return named.some((one) => isMeant(file, one) || one.startsWith(`${file}/`));
}

/** Everything that was read, and which plan is checked against which inventory. */
export interface Read {
  readonly pairs: readonly { readonly plan: Plan; readonly inventory: Inventory }[];
  readonly plans: readonly Plan[];
  readonly inventories: readonly Inventory[];
  readonly findings: readonly Finding[];
  readonly sources: ReadonlyMap<string, Source>;
  readonly invalid: boolean;
  /** One for each runbook and cluster, also if the runbook has no steps. */
  readonly readings: readonly RunbookReading[];
}

/** Reads documents into inventories and plans and pairs them. Never throws on what a user may write. */
export function read(files: readonly Parsed[], options: { readonly inventory?: readonly string[]; readonly today?: string } = {}): Read {
  const findings: Finding[] = [];
  const readings = files.map((parsed) => ({ file: parsed.file, ...readFile(parsed) }));
  for (const reading of readings) findings.push(...reading.problems);
  let invalid = readings.some((reading) => reading.invalid) || files.some(({ problems }) => problems.length > 0);
  const plans = readings.flatMap((reading) => reading.plans);
  const wholes = new Set(files.filter(isWhole).map(({ file }) => file));
  const configured = new Map(
    readings.flatMap(({ plans: own }, i) => own.flatMap((plan) => (files[i]!.inventory ? [[plan, files[i]!.inventory] as const] : []))),
  );
  const instead = (plan: Plan) => options.inventory ?? (plan.inventory.length === 0 ? configured.get(plan) : undefined);
  const clusterOfFile = new Map(files.map(({ file, cluster }) => [file, cluster]));
  const joined = new Map<string, Inventory[]>();
  const upgrades = readings.flatMap(({ fragments }) => fragments.flatMap(({ upgradePlans }) => upgradePlans ?? []));
  const inventoriesOf = (fragments: readonly Fragment[]): Inventory[] => {
    const key = fragments.map(({ at }) => `${at.file}${at.pointer}`).join('\n');
    let known = joined.get(key);
    if (!known) {
      const result = joinFragments(fragments);
      known = result.inventories;
      joined.set(key, known);
      for (const finding of result.findings) if (!findings.includes(finding)) findings.push(finding);
    }
    return known;
  };
  const meantPairs = plans.flatMap((plan) => {
    const apart = instead(plan) === undefined && plan.inventory.length === 0 && wholes.has(plan.at.file);
    const own = readings.filter(({ file }) => belongs(file, plan, instead(plan)) && !(apart && file !== plan.at.file && wholes.has(file)));
    const inventories = inventoriesOf(own.flatMap((reading) => reading.fragments));
    if (inventories.length === 0) {
      invalid = true;
      // One that is there and wrong says so itself, at its own lines.
      const isWrong = readings.some((one, i) => (one.invalid || files[i]!.problems.length > 0) && belongs(one.file, plan, instead(plan)));
      if (isWrong) return [];
      findings.push(
        missing(
          plan,
          readings.filter(({ fragments }) => fragments.length > 0).map(({ file }) => file),
          options.inventory !== undefined,
        ),
      );
    }
    const intended = inventories.filter(({ name }) => name === clusterOfFile.get(plan.at.file));
    return (intended.length > 0 ? intended : inventories).map((inventory) => ({ plan, inventory }));
  });
  if (options.inventory === undefined)
    findings.push(
      ...unused(
        plans.filter((plan) => instead(plan) === undefined),
        readings,
      ),
    );
  findings.push(...casesBeside(plans, files, wholes));
  if (plans.length === 0) inventoriesOf(readings.flatMap((reading) => reading.fragments));
  const expanded = expandRunbooks(meantPairs, files);
  findings.push(...expanded.findings);
  if (expanded.pairs.length < meantPairs.length) invalid = true;
  const sources = new Map(withIncludes(files).map(({ file, source }) => [file, source]));
  // A plan with an invalid value is not simulated: without the value it would be another plan.
  const canonical = expanded.pairs.map(({ plan, inventory }) => ({ ...canonicalPlan(plan, inventory, sources), inventory }));
  findings.push(...canonical.flatMap(({ notes }) => notes));
  const distinct = withUniqueNames(canonical);
  const pairs = distinct.pairs.filter(({ plan, inventory }) => {
    const wrong = [...settingProblems(plan, inventory, sources), ...replicaLimitProblems(resolveCommands(plan, inventory), inventory)];
    const told = ({ message, evidence: [{ place }] }: Finding) =>
      findings.some((other) => other.message === message && samePlace(other.evidence[0].place, place));
    for (const finding of wrong) if (!told(finding)) findings.push({ ...finding, plan: plan.name });
    if (wrong.length > 0) invalid = true;
    return wrong.length === 0;
  });
  const upgraded = pairs.map(({ plan, inventory }) => ({ plan: withUpgradePlans(plan, inventory, upgrades), inventory }));
  for (const [index, { plan }] of upgraded.entries()) findings.push(...unawaited(pairs[index]!.plan, plan));
  const applied = upgraded.map(({ plan, inventory }) => ({ plan: withAppliedObjects(plan, inventory, files), inventory }));
  for (const { plan, inventory } of applied)
    findings.push(...consistencyProblems(resolveCommands(plan, inventory), inventory, options.today));
  const resolved = applied.map(({ plan, inventory }) => ({ plan: asMeant(plan, inventory), inventory }));
  const planOf = ({ file, cluster }: RunbookReading): Plan | undefined =>
    resolved.find(({ plan, inventory }) => plan.at.file === file && inventory.name === cluster)?.plan;
  return {
    pairs: resolved,
    readings: expanded.readings.map((reading) => withUnrecognizedLines(reading, planOf(reading), locator(sources))),
    plans,
    inventories: [...joined.values()].flat().map((one) => distinct.clusters.get(one) ?? one),
    findings,
    sources,
    invalid,
  };
}

/** The facts and plans of one file, before they are joined with others. */
export function readFile(parsed: Parsed): Reading {
  if (parsed.runbook) return pendingPlan(parsed);
  const readings = parsed.documents.map((document, index): Reading => {
    // kubectl skips the null documents that templates leave between manifests.
    if ((document === null && holdsFacts(parsed)) || (parsed.factsOnly && isPlan(document)))
      return { fragments: [], plans: [], problems: [], invalid: false };
    const adapter = ADAPTERS.find((candidate) => candidate.accepts(document, parsed));
    return adapter ? adapter.read(document, index, parsed) : stranger(document, index, parsed);
  });
  return {
    fragments: readings
      .flatMap(({ fragments }) => fragments)
      .map((fragment) => (parsed.overlay ? { ...fragment, overlay: parsed.overlay } : fragment)),
    plans: readings.flatMap(({ plans }) => plans),
    problems: [...parsed.problems, ...readings.flatMap(({ problems }) => problems)],
    invalid: readings.some(({ invalid }) => invalid),
  };
}

/** Resolves a plan against its cluster: commands, node names, batch sizes, and the steps that its installer and provider add. */
const asMeant = (plan: Plan, inventory: Inventory): Plan =>
  [resolveCommands, withDrains, withNewNodes, withNames, withServers, withKubeadm, withBatchSizes, withPools, withMachines].reduce(
    (known, read) => read(known, inventory),
    plan,
  );

/** Reports a document that no adapter accepts. */
function stranger(document: unknown, index: number, parsed: Parsed): Reading {
  const kind = typeof document === 'object' && document !== null ? (document as { kind?: unknown }).kind : undefined;
  const pointer = `/${index}`;
  const hint = didYouMean(String(kind), KINDS);
  const message =
    kind === undefined
      ? identified(
          `this document has no kind: premortem reads ${KINDS.join(', ')}, Kubernetes objects and load balancer configurations`,
          'missing-kind',
          KINDS.join(', '),
        )
      : isOurs(document)
        ? identified(`"${String(kind)}" is not a kind of ${API_VERSION}${hint}`, 'unknown-kind', String(kind), API_VERSION, hint)
        : identified(`premortem does not read documents of kind ${String(kind)}${hint}`, 'unsupported-kind', String(kind), hint);
  return {
    fragments: [],
    plans: [],
    problems: [
      problem('input/kind', { file: parsed.file, pointer: kind === undefined ? pointer : `${pointer}/kind` }, message, 'not known'),
    ],
    invalid: true,
  };
}

function isOurs(document: unknown): boolean {
  if (typeof document !== 'object' || document === null) return false;
  const { apiVersion, kind } = document as Record<string, unknown>;
  return (
    (typeof apiVersion === 'string' && apiVersion.startsWith('premortem.dev/')) ||
    (typeof kind === 'string' && (KINDS as readonly string[]).includes(kind))
  );
}

/** Reports inventories beside a plan that no plan uses, because the plan names other files. */
function unused(plans: readonly Plan[], readings: readonly ({ readonly file: string } & Reading)[]): Finding[] {
  const left = readings.filter(
    ({ file, fragments }) =>
      fragments.some(({ upgradePlans }) => upgradePlans === undefined) && !plans.some((plan) => belongs(file, plan, undefined)),
  );
  return plans.flatMap((plan): Finding[] => {
    const beside = left.filter(({ file }) => belongs(file, { ...plan, inventory: [] }, undefined));
    const dumped = beside.filter(({ fragments }) => fragments.some(({ authority }) => authority === 'dumped'));
    if (beside.length === 0) return [];
    const said = (dumped.length > 0 ? dumped : beside).map(({ file }) => file);
    const files = said.length > 3 ? `${said.slice(0, 3).join(', ')} and ${said.length - 3} more` : said.join(', ');
    const place: Place = { file: plan.at.file, pointer: `${plan.at.pointer}/spec/inventory` };
    const message = identified(
      `${plan.name} is checked only against ${plan.inventory.join(', ')}: ${files} in the same directory ${said.length === 1 ? 'is' : 'are'} not used`,
      'unlisted-inventories',
      plan.name,
      plan.inventory.join(', '),
      files,
    );
    const advice = "remove this line to use every file in the plan's directory, or list the files to use";
    return [{ ...problem('input/ignored', place, message, advice, dumped.length > 0 ? 'warning' : 'info'), plan: plan.name }];
  });
}

/** Reports self-contained files beside a self-contained plan. Their facts describe another cluster or time, so they are not used. */
function casesBeside(plans: readonly Plan[], files: readonly Parsed[], wholes: ReadonlySet<string>): Finding[] {
  const others = files.filter(({ file, factsOnly }) => factsOnly && wholes.has(file)).map(({ file }) => file);
  return plans.flatMap((plan): Finding[] => {
    const beside = plan.inventory.length === 0 && wholes.has(plan.at.file) ? others.filter((file) => belongs(file, plan, undefined)) : [];
    if (beside.length === 0) return [];
    const named = beside.length > 3 ? `${beside.slice(0, 3).join(', ')} and ${beside.length - 3} more` : beside.join(', ');
    const message = identified(
      `${named} next to ${plan.at.file} ${beside.length === 1 ? 'is' : 'are'} not used: ${beside.length === 1 ? 'it contains' : 'each contains'} its own plan and inventory, as this file does`,
      'self-contained-neighbors',
      named,
      plan.at.file,
      beside.length,
    );
    return [
      {
        ...problem(
          'input/ignored',
          { file: plan.at.file, pointer: plan.at.pointer },
          message,
          'to use it, list it under inventory',
          'info',
        ),
        plan: plan.name,
      },
    ];
  });
}

/** Whether a file is an inventory of a plan: among the overrides, else among those that the plan names, else in its folder. */
function belongs(file: string, plan: Plan, override: readonly string[] | undefined): boolean {
  if (override !== undefined) return override.some((one) => isMeant(file, one));
  const folder = plan.at.file.includes('/') ? plan.at.file.slice(0, plan.at.file.lastIndexOf('/')) : '';
  if (plan.inventory.length === 0) return file === plan.at.file || matchesPath(file, folder);
  return file === plan.at.file || plan.inventory.some((named) => isMeant(file, resolve(folder, named)));
}

/** Whether a reference means a file: by itself, or by a folder above it, which a glob may mean too. */
const isMeant = (file: string, reference: string): boolean =>
  matchesPath(file, reference) || (file.includes('/') && isMeant(file.slice(0, file.lastIndexOf('/')), reference));

function missing(plan: Plan, files: readonly string[], overridden: boolean): Finding {
  const [named] = plan.inventory;
  const place: Place = { file: plan.at.file, pointer: `${plan.at.pointer}/spec${named === undefined ? '' : '/inventory'}` };
  return problem(
    'input/reference',
    place,
    overridden
      ? identified(
          `the files that replace the inventories of ${plan.name} contain no readable inventory`,
          'unreadable-replacement',
          plan.name,
        )
      : named === undefined
        ? identified(
            `there is no inventory for ${plan.name}: the plan names none, and its directory contains none`,
            'no-inventory',
            plan.name,
          )
        : identified(
            `the inventory "${named}" of ${plan.name} is missing or cannot be read${didYouMean(named, files)}`,
            'missing-inventory',
            named,
            plan.name,
            didYouMean(named, files),
          ),
    'no inventory',
  );
}
