import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules as rules } from '../../engine/judge/rules.js';

const document = (kind: string, name: string, spec: object) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: ${JSON.stringify(spec)}\n`;

export const table = (kind: string, spec: object) =>
  document(kind, 'own', { date: '2026-12-26', sources: ['https://example.com'], ...spec });

export const cluster = (version: string, spec: object = {}, name = 'prod') =>
  document('ClusterInventory', name, {
    kubernetesVersion: version,
    nodes: [{ name: 'cp-1', roles: ['control-plane'], kubeletVersion: version, kubeProxyVersion: version }],
    ...spec,
  });

export const upgrade = (to: string, component = 'control-plane', name = 'upgrade') =>
  document('ChangePlan', name, { steps: [{ id: 'up', action: 'upgrade', component, to, duration: '1m' }] });

export const parsed = (...texts: string[]) => texts.map((text, index) => parseInput({ file: `${index}.yaml`, text }));

/** The report of one rule on some documents. */
export const reportOf = (rule: string, texts: string[], today = '2026-12-26') =>
  check(
    parsed(...texts),
    rules.filter(({ id }) => id === rule),
    { changes: false, today },
  ).report;

/** The severity and message of the rule's findings, and of the facts that it lacks. */
export function findings(rule: string, ...texts: string[]): string {
  const report = reportOf(rule, texts);
  if (report.invalid) throw new Error(report.findings[0]!.message);
  return report.findings
    .filter((finding) => finding.rule === rule || finding.missing?.rules?.includes(rule))
    .map(({ severity, message }) => `${severity}: ${message}`)
    .join('\n');
}
