/** The oracle "replacing an Ansible module with its command never alters a verdict", under `review-first`. */
import type { Outcome } from '../../../pairs/concerns.js';
import { lintPlan } from '../../../pairs/judge.js';
import { randomIntegers } from '../../../property.js';
import { checkedTasks, CLUSTER_FILES, HOSTS, playbook } from '../footprints/plans.js';
import { type Pick, randomTwins } from './module-tasks.js';

export interface Comparison {
  readonly moduleTask: string;
  readonly commandTask: string;
  readonly ofModule: Outcome;
  readonly ofCommand: Outcome;
}

const PLACES = {
  drained: (task: string) => playbook(checkedTasks(task)),
  undrained: (task: string) => playbook([...checkedTasks('ping:'), task]),
  local: (task: string) => `${playbook(checkedTasks('ping:'))}- hosts: localhost\n  tasks:\n    - ${task}\n`,
};

function lint(text: string): Outcome {
  const files = { ...CLUSTER_FILES, ...HOSTS, 'plan.yml': text };
  return lintPlan({ name: 'plan.yml', files, args: ['plan.yml', ...Object.keys(CLUSTER_FILES)] });
}

/** Lints one playbook with a module, and the same playbook with its command. */
export function compare(seed: number): Comparison {
  const below = randomIntegers(seed);
  const pick: Pick = (...options) => options[below(options.length)];
  const { module, args, command, isLocal } = randomTwins(pick);
  const place = isLocal ? pick('drained', 'undrained') : pick('drained', 'drained', 'undrained', 'local');
  const moduleTask = JSON.stringify({ name: place, [module]: args });
  const commandTask = JSON.stringify({ name: place, shell: command, ...(isLocal && { delegate_to: 'localhost' }) });
  return { moduleTask, commandTask, ofModule: lint(PLACES[place](moduleTask)), ofCommand: lint(PLACES[place](commandTask)) };
}

export const isFalsePass = ({ ofModule, ofCommand }: Comparison): boolean => ofModule.status === 0 && ofCommand.status !== 0;
export const isFalseAlarm = ({ ofModule, ofCommand }: Comparison): boolean => ofModule.status !== 0 && ofCommand.status === 0;

export function describe({ moduleTask, commandTask, ofModule, ofCommand }: Comparison): string {
  const linesOf = (task: string, { verdict, concerns }: Outcome) => [
    `  ${verdict}: ${task}`,
    ...concerns.map(({ rule, message }) => `    ${rule}: ${message}`),
  ];
  return [...linesOf(moduleTask, ofModule), ...linesOf(commandTask, ofCommand)].join('\n');
}
