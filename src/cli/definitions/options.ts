/** The options that several commands share. */
import { DRILLS } from '../../input/read/native/drills.js';
import type { Option } from '../command.js';

export const help: Option = { name: 'help', short: 'h', help: 'print this help and exit' };
export const color: Option = {
  name: 'color',
  value: 'WHEN',
  choices: ['auto', 'always', 'never'],
  help: 'colour the output (auto: on a terminal)',
};
export const output: Option = { name: 'output', short: 'o', value: 'FILE', help: 'write to FILE atomically instead of standard output' };
export const quiet: Option = { name: 'quiet', short: 'q', help: 'do not print progress or notes to standard error' };
export const config: Option = {
  name: 'config',
  value: 'FILE',
  help: 'the configuration (default: premortem.yaml, found upward from PATH)',
};
export const encoding: Option = {
  name: 'encoding',
  value: 'NAME',
  help: 'the encoding of the files, such as gb18030 (default: UTF-8)',
};
export const inventory: Option = {
  name: 'inventory',
  value: 'PATH',
  repeatable: true,
  help: "use this inventory or dump instead of the plan's",
};
export const run: Option = {
  name: 'run',
  value: 'COMMAND',
  repeatable: true,
  help: 'simulate this command instead of the plans; never executed',
};
export const drill: Option = {
  name: 'drill',
  value: 'NAME',
  repeatable: true,
  help: `simulate a drill file instead, or one of ${Object.keys(DRILLS).join(', ')}`,
};
export const variable: Option = {
  name: 'var',
  value: 'NAME=VALUE',
  repeatable: true,
  help: 'set a variable of a runbook; its arguments follow --',
};
export const only: Option = { name: 'only', value: 'RULE', repeatable: true, help: 'apply only this rule' };
export const today: Option = { name: 'today', value: 'DATE', help: 'the date for expiry and age checks (default: today)' };
export const seed: Option = {
  name: 'seed',
  value: 'N',
  help: 'random seed for sampling scenarios (default: fixed)',
};

export const failOn: Option = {
  name: 'fail-on',
  value: 'LEVEL',
  choices: ['review-first', 'error', 'warning', 'info', 'never'],
  help: 'exit with 1 at this verdict or severity (default: for each open harm, and each doubt about a plan)',
};
export const assumeCluster: Option = { name: 'assume-cluster', help: 'let a runbook without a cluster pass if it passes on a typical one' };
export const failOnDoubt: Option = {
  name: 'fail-on-doubt',
  help: 'make each unsettled doubt an error, such as a step that is not simulated',
};
export const failOnUnknown: Option = { name: 'fail-on-unknown', help: 'also exit with 1 if a rule lacks the data that it needs' };
export const rendering = [
  { name: 'allow-remote', help: 'let kustomize and helm download remote bases and charts' },
  { name: 'render-timeout', value: 'N', help: 'seconds allowed for each run of kustomize or helm (default: 60)' },
  { name: 'uncommitted', help: 'count uncommitted edits as part of the change, also in CI' },
  { name: 'show-uncommitted', help: 'do not mask the values of manifests that git does not store' },
] as const;
export const cluster = [
  { name: 'context', value: 'NAME', help: 'the kubeconfig context (default: the current one)' },
  { name: 'kubeconfig', value: 'FILE', help: 'the kubeconfig file (default: as for kubectl)' },
] as const;
export const live: readonly Option[] = [{ name: 'live', help: 'collect the cluster first, using your kubectl' }, ...cluster];
export const selector: Option = { name: 'selector', short: 'l', value: 'SELECTOR', help: 'the labels of the nodes, as for kubectl' };
export const noIgnores: Option = { name: 'no-ignores', help: 'disregard ignores, baselines, and tolerations in files' };
export const tolerate: Option = {
  name: 'tolerate',
  value: 'HARM',
  repeatable: true,
  help: 'accept 30s, any or data-loss; only there: NAMESPACE[/NAME]=HARM',
};
export const scalable: Option = {
  name: 'scalable',
  value: 'NS/NAME',
  repeatable: true,
  help: 'this workload may run as several pods; or NS/NAME=false',
};
export const format: Option = { name: 'format', short: 'f', value: 'FORMAT', help: 'output format (default: pretty)' };
