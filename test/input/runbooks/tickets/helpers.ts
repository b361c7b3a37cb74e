import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { createContext } from '../../../../src/input/runbooks/context.js';
import { markdownReader } from '../../../../src/input/runbooks/markdown/reader.js';
import { inventory as cluster, stepsOf } from '../helpers.js';

export const fence = (code, language = 'sh') => `\n\`\`\`${language}\n${code}\n\`\`\`\n`;

export function describe({
  each,
  steps,
  parallel,
  sequence,
  action,
  async,
  command,
  component,
  pods,
  workload,
  to,
  node,
  nodes,
  mode,
  duration,
  gate,
  wait,
}) {
  if (each) return `${each.nodes} by ${each.batch} (${steps.map(describe).join('; ')})`;
  if (parallel) return `parallel (${parallel.map(describe).join('; ')})`;
  if (sequence) return sequence.map(describe).join(', ');
  return [command ?? action + (async ? '&' : ''), component, pods, workload, to, node ?? nodes, mode, duration, gate, wait && `+${wait}`]
    .filter(Boolean)
    .join(' ');
}

/** The steps on one line, followed by the severity and line of every error and warning. */
export function summary(file, text, variables = {}, files = {}, inventory = null) {
  const { steps, problems } = stepsOf(file, text, { variables, files, inventory });
  const reported = problems
    .filter(({ severity, message }) => severity !== 'info' && !message.startsWith('no step'))
    .map(({ severity, at }) => `${severity}@${text.slice(0, at.start).split('\n').length}`);
  return [...steps.map(describe), ...reported].join('; ').replaceAll('worker-', 'w');
}

/** The lines of a Markdown runbook at which a guess starts. */
export function guessedLines(text) {
  const context = createContext({ inventory: cluster });
  markdownReader.read({ file: 'a.md', text }, context);
  return context.guesses.map(({ at }) => text.slice(0, at.start).split('\n').length);
}

/** A cluster of nodes that are given as YAML mappings without their braces. */
export function inventoryOf(version, ...nodes) {
  const spec = `{ kubernetesVersion: ${version}, nodes: [${nodes.map((node) => `{ ${node} }`).join(', ')}] }`;
  const text = `{ apiVersion: premortem.dev/v1alpha1, kind: ClusterInventory, metadata: { name: shop }, spec: ${spec} }`;
  return read([parseInput({ file: 'cluster.yaml', text })]).inventories[0];
}

export const poolsOf = (label) =>
  inventoryOf('v1.33.4', ...['a1', 'a2', 'b1'].map((name) => `name: ${name}, roles: [worker], labels: { ${label}: ${name[0]} }`));
