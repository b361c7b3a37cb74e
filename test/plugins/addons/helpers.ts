import { readdirSync, readFileSync } from 'node:fs';
import { NO_BUDGETS } from '../../input/read/no-budgets.js';
import { check } from '../../../src/check.js';
import { configMaps, collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import type { Finding } from '../../../src/model/finding.js';
import { parseInput } from '../../../src/input/read/parse.js';

export { budget, madeBy, pinned, pod } from '../../engine/simulate/dumps.js';

export type Json = Readonly<Record<string, unknown>>;

const folder = new URL('../../../rules/', import.meta.url);
const ids = [
  ...readdirSync(new URL('outage', folder)).map((name) => `outage/${name}`),
  'drain/unknown-operator',
  'workload/data-left-behind',
];
const { rules } = loadRules(ids.map((id) => ({ id, file: id, text: readFileSync(new URL(`${id}/rule.yaml`, folder), 'utf8') })));

export const NODES = ['n1', 'n2', 'n3'];

export const nodes = (labels: Json = {}, names = NODES): Json[] =>
  names.map((name) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    status: { nodeInfo: { kubeletVersion: 'v1.31.4' } },
  }));

export const object = (apiVersion: string, kind: string, name: string, rest: Json = {}): Json => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'db' },
  ...rest,
});

export const drain = (...names: string[]) => ({ action: 'drain', nodes: names });
export const run = (command: string) => ({ action: 'run', command });
export const reboot = (more: Json = {}) => ({ action: 'reboot', nodes: NODES, batch: 1, duration: '3m', gate: 'pods-ready', ...more });
export const roll = (action = 'reboot', ...after: Json[]) => ({
  each: { nodes: NODES },
  steps: [{ action: 'drain' }, { action, duration: '3m' }, { action: 'uncordon' }, ...after],
});

export function inputs(items: readonly Json[], steps: readonly Json[], header: Json = { apiVersion: 'v1', kind: 'List' }) {
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } };
  const dump = [JSON.stringify({ ...header, items }), ...(header.kind === 'List' ? [NO_BUDGETS] : [])].join('\n');
  return Object.entries({ 'cluster.json': dump, 'plan.json': JSON.stringify(plan) }).map(([file, text]) => parseInput({ file, text }));
}

const resourceOf = ({ apiVersion, kind }: Json) =>
  [configMaps(), ...collectedResources()].find(
    (one) => one.kind === kind && String(apiVersion).replace(/\/?v\d\w*$/, '') === one.name.replace(/^[^.]*\.?/, ''),
  )!;

export const collected = (items: readonly Json[]): Json[] => items.flatMap((item) => trimObject(item, resourceOf(item)) ?? []);

/** Lints what `collect` keeps of the objects, so that every test also checks the allow-lists. */
export function lint(items: readonly Json[], steps: readonly Json[], changes = false, runs = 24) {
  const { report } = check(inputs(collected(items), steps), rules, { changes, runs });
  if (report.invalid) throw new Error(report.findings.map(({ message }) => message).join('\n'));
  const timeline = report.timelines[0]!;
  const outage = (kind: string) => report.findings.find(({ rule, severity }) => rule === `outage/${kind}` && severity !== 'info');
  return {
    findings: report.findings,
    timeline,
    outage,
    blocked: outage('drain-blocked'),
    data: outage('data-unavailable'),
    fixes: timeline.counterfactuals.map(({ change }) => change).join('\n'),
  };
}

/** The gate that a finding's remedy suggests. */
export const suggestedGate = (finding: { readonly remediation?: string } | undefined) => ({
  command: finding!.remediation!.split('recovery with: ')[1]!,
});

/** The likely scenario, and those with minimum and maximum durations. */
export const FEW_RUNS = 6;

/** Every cluster here has pods in only one namespace, which is reported too. */
export const inputWarnings = (findings: readonly Finding[]): string[] =>
  findings.flatMap(({ rule, severity, message }) =>
    rule.startsWith('input/') && severity !== 'info' && !message.includes('only the namespace') ? message : [],
  );

const OUTCOMES = { 'drain-blocked': 'blocked', 'drain-failed': 'failed', 'data-unavailable': 'data', 'service-unreachable': 'unreachable' };

/** A result in a few words, or `ok`. A question mark stands for a warning, and `stuck` for a gate that never opens. */
export function outcomeOf({ outage, timeline, findings }: ReturnType<typeof lint>): string {
  const words = Object.entries(OUTCOMES).flatMap(([kind, word]) =>
    outage(kind) ? word + (outage(kind)!.severity === 'error' ? '' : '?') : [],
  );
  const isStuck = timeline.stuck && !outage('drain-blocked') && !outage('drain-failed');
  const isWarned = inputWarnings(findings).length > 0;
  return [...words, ...(isStuck ? ['stuck'] : []), ...(isWarned ? ['warned'] : [])].join(' ') || 'ok';
}
