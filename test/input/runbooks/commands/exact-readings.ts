import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { actionsOf } from '../../../../src/model/plan.js';
import { CLUSTER, runbook } from '../helpers.js';

/** The resolved steps of a script, and the messages of its doubts. */
export function resolved(lines: readonly string[], cluster = CLUSTER) {
  const script = runbook('run.sh', ['#!/bin/bash', 'set -e', ...lines].join('\n'));
  const { pairs, findings } = read([parseInput({ file: 'cluster.yaml', text: cluster }), script]);
  const doubts = findings.filter(({ rule, severity }) => rule === 'input/plan' && severity !== 'info');
  return { steps: actionsOf(pairs[0].plan.steps), doubts: doubts.map(({ message }) => message).join('\n') };
}

export const on = (host: string, ...commands: string[]) => commands.map((command) => `ssh ${host} '${command}'`);
