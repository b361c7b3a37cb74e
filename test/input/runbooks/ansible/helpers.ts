import { lintRunbook, stepsOf } from '../helpers.js';

export const HOSTS = '[masters]\ncp-[1:3]\n[workers]\nworker-[1:4]\n[cluster:children]\nmasters\nworkers\n';

const withHosts = (options) => ({ ...options, files: { 'hosts.ini': HOSTS, ...options.files } });
export const readPlaybook = (text, options = {}) => stepsOf(options.file ?? 'site.yml', text, withHosts(options));
export const lintPlaybook = (text, options = {}) => lintRunbook(options.file ?? 'site.yml', text, withHosts(options));

/** A play in YAML. `header` starts with its hosts, and each task is the inside of a flow mapping. */
export const play = (header, ...tasks) => `- { hosts: ${header}, tasks: [\n${tasks.map((task) => `    { ${task} },\n`).join('')}  ] }\n`;

/** One line for each action, gate and wait, with every `each` expanded into its batches. */
export function timeline(steps, batch = []) {
  return steps.flatMap((step) => {
    if (step.parallel) return step.parallel.map((branch) => timeline(branch.sequence ?? [branch], batch).join(', ')).join(' | ');
    if (step.each) {
      const { nodes, batch: size } = step.each;
      return nodes.flatMap((_, index) => (index % size === 0 ? timeline(step.steps, nodes.slice(index, index + size)) : []));
    }
    const action = [
      step.async && 'async',
      step.operation ?? step.action,
      step.component ?? step.command,
      ...[step.node ?? step.nodes ?? batch].flat(),
    ];
    const own = step.action === 'wait' ? step.duration : step.action === 'gate' ? [] : action.filter(Boolean).join(' ');
    return [own, step.gate ?? [], step.wait ?? []].flat();
  });
}

export const timelineOf = (text, options = {}) => timeline(readPlaybook(text, options).steps);
