/** Judges the advice of a report by applying each fix and linting again. */
import { isDeepStrictEqual } from 'node:util';
import { buildReport, judgePair } from '../../src/check.js';
import { decide, harmsAfterPolicy, topicOf } from '../../src/engine/decision/decide.js';
import { compareHarms } from '../../src/advice/compare.js';
import { headlineIndices } from '../../src/advice/mitigations/effect.js';
import { counts } from '../../src/model/decision.js';
import type { Finding } from '../../src/model/finding.js';
import { actionsOf, type Pair } from '../../src/model/plan.js';
import type { Timeline } from '../../src/model/timeline.js';
import { consistencyProblems } from '../../src/input/load/validate/consistency.js';
import { fixesOf } from '../../src/report/findings/verified-fixes.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { proposalsOf } from '../../src/advice/catalogue/registry.js';
import { outageKey } from '../../src/engine/simulate/results/impact-totals.js';
import { catalogueRules as rules } from '../engine/judge/rules.js';

export function lintPair(pair: Pair, changes = true) {
  const judged = runToCompletion(judgePair(pair, rules, { changes }));
  const read = {
    pairs: [pair],
    inventories: [],
    findings: consistencyProblems(pair.plan, pair.inventory, undefined),
    sources: new Map(),
    invalid: false,
    readings: [],
  };
  const { report } = buildReport(read as never, [judged], rules);
  const timeline = report.timelines[0]!;
  return { findings: report.findings, timeline, harms: decide(report, timeline).harms };
}

type Linted = ReturnType<typeof lintPair>;

const headlineOf = (finding: Finding, timeline: Timeline) =>
  headlineIndices(finding, timeline)
    .map((index) => timeline.impacts[index]!)
    .filter(({ covered }) => !covered);

/** Why a fix is not verified for a finding. An outage that is only a note must be gone too. */
function objections(finding: Finding, before: Linted, after: Linted): string[] {
  const { removed, added } = compareHarms(before.harms, after.harms);
  const gone = new Set(removed.map(topicOf));
  const outages = new Set(after.timeline.impacts.filter(({ covered }) => !covered).map(outageKey));
  return [
    ...harmsAfterPolicy(finding, before.timeline)
      .filter((harm) => counts(harm) && !gone.has(topicOf(harm)))
      .map(({ message }) => `remains: ${message}`),
    ...headlineOf(finding, before.timeline)
      .filter((impact) => outages.has(outageKey(impact)))
      .map((impact) => `remains: ${outageKey(impact)}`),
    ...added.map(({ message }) => `new: ${message}`),
  ];
}

/** Each request of advice, with a test of whether the input has that already. `targets` are the workloads that the advice is about. */
function requests({ plan, inventory: { workloads, dns, nodes } }: Pair, targets: readonly string[]) {
  const named = (text: string) => workloads.filter(({ namespace, name }) => text.split(/[ ,]+/).includes(`${namespace}/${name}`));
  const harmed = named(targets.join(' '));
  const drains = actionsOf(plan.steps).filter(({ action }) => action === 'drain');
  const allDrains = (flag: string) => drains.length > 0 && drains.every(({ flags }) => flags?.[flag]);
  const dnsNodes = dns?.pods?.map(({ node }) => node) ?? [];
  const stepsIn = (text: string) => actionsOf(plan.steps).filter(({ id }) => text.split(/[ ,]+/).includes(id));
  return [
    [/Run at least two DNS replicas/, () => dnsNodes.length > 1],
    [/Spread the DNS replicas/, () => new Set(dnsNodes).size > 1],
    [/Add a PodDisruptionBudget/, () => harmed.length > 0 && harmed.every(({ budget }) => budget)],
    [/Run a second replica/, () => harmed.length > 0 && harmed.every(({ replicas = 0 }) => replicas > 1)],
    [/Upgrade kube-proxy to at least/, () => nodes.every(({ kubeProxyVersion = '' }) => /^v1\.[23]\d\./.test(kubeProxyVersion))],
    [/Set a drain timeout/, () => allDrains('timeout')],
    [/[Aa]dd --delete-emptydir-data|use --delete-emptydir-data/, () => allDrains('deleteEmptydirData')],
    [/set (?:the kubelet's )?shutdownGracePeriod/, () => nodes.every(({ kubelet }) => kubelet?.shutdownGracePeriod)],
    [/a PodDisruptionBudget (?:\(.*?\) )?for (.*)/, ([, names]) => named(names).some(({ budget }) => budget)],
    [/(?:two replicas|second replica) .*?(shop\/.*)/, ([, names]) => named(names).some(({ replicas = 0 }) => replicas > 1)],
    [/scale (\S+) to (\d+)/, ([, name, count]) => named(name).some(({ replicas = 0 }) => replicas >= Number(count))],
    [/scale coredns to (\d+)/i, ([, count]) => dnsNodes.length >= Number(count)],
    [/add gate: (\S+) after (.*)/, ([, gate, ids]) => stepsIn(ids).some(({ gates }) => gates.includes(gate as never))],
  ] satisfies [RegExp, (match: string[]) => boolean][];
}

function redundantRequests(advice: string, pair: Pair, targets: readonly string[]): string[] {
  return requests(pair, targets).flatMap(([pattern, isPresent]) => {
    const match = pattern.exec(advice.replaceAll(/\s+/g, ' '));
    return match && isPresent(match) ? `has it already: ${match[0]}` : [];
  });
}

/** The labels of all fixes that the report prints, and what is wrong with the advice. */
export function auditAdvice(pair: Pair) {
  const before = lintPair(pair);
  const { findings, timeline } = before;
  const { behind } = proposalsOf(pair, timeline);
  const applied = new Map<object, Linted>();
  const [labels, faults]: string[][] = [[], []];
  for (const finding of findings) {
    const targets = [...headlineOf(finding, timeline), ...(finding.harms ?? [])].flatMap(({ target }) => target ?? []);
    const report = (advice: string, found: string[]) => faults.push(...found.map((fault) => `${finding.rule}: ${advice}: ${fault}`));
    report('general advice', redundantRequests(finding.remediation ?? '', pair, targets));
    for (const { label, mitigation } of fixesOf(finding, timeline)) {
      const { plan, inventory } = behind(mitigation)!;
      labels.push(/\((.*)\)/.exec(label)![1]!);
      report(mitigation.change, redundantRequests(mitigation.change, pair, targets));
      if (isDeepStrictEqual([plan, inventory], [pair.plan, pair.inventory])) report(mitigation.change, ['changes nothing']);
      if (!label.includes('verified by simulation')) continue;
      if (!applied.has(mitigation)) applied.set(mitigation, lintPair({ plan, inventory }, false));
      report(mitigation.change, objections(finding, before, applied.get(mitigation)!).slice(0, 1));
    }
  }
  return { labels, faults };
}
