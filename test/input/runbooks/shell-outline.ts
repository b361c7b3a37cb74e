import { stepsOf } from './helpers.js';

function describe({ each, steps, parallel, sequence, action, nodes, node, workload, duration, gate = [], wait, async }) {
  if (each) return `each ${each.nodes.join()} by ${each.batch} (${list(steps)})`;
  if (parallel) return `(${parallel.map(describe).join(' | ')})`;
  if (sequence) return list(sequence);
  const gates = [gate].flat().map((one) => (one.command ? '[?]' : `[${String(one)}]`));
  return [action + (async ? '&' : ''), node ?? nodes?.join(), workload, action === 'wait' && duration, ...gates, wait && `+${wait}`]
    .filter(Boolean)
    .join(' ');
}

const list = (steps) => steps.map(describe).join('; ');

/** The steps of a script on one line: `&` marks a step that does not wait, `[gate]` a gate and `+5s` a wait. */
export const outline = (text, options = {}) => list(stepsOf('run.sh', text, options).steps);

export const problemsOf = (text, options = {}) =>
  stepsOf('run.sh', text, options)
    .problems.map(({ severity, message, advice }) => `${severity}: ${message} (${advice})`)
    .join('\n');
