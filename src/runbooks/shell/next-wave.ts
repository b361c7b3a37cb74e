/** `premortem waves --next` in a script. The real command decides on the live cluster, so one node at a time stands for its waves. */
import { matchesSelectorString } from '../../kubernetes/selector.js';
import { isSince } from '../../kubernetes/versions.js';
import { isControlPlane } from '../../model/inventory.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { hasUnknown, type SimpleCommand } from '../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { commandSteps } from '../commands/steps.js';
import { nodesOf } from '../hosts.js';
import { ignoresFailure } from './effects.js';
import { print, report, type State } from './state.js';
import { addSteps } from './steps.js';

/** The options of `waves` that take a value. */
const FLAGS = `l|selector= run= to= max-wave= since= forecast= wait= settle= interval= check= alerts= accept= current= fail-on= context=
  kubeconfig= f|format= o|output= tolerate= seed= config= inventory= today= color=`;

/** Adds the wait of the gate, and prints the first selected node that the script has not touched. False for any other command. */
export function answerNextWave(state: State, program: string, { words }: SimpleCommand): boolean {
  const { inventory } = state.session.context;
  if (program !== 'premortem' || words[1] !== 'waves' || !words.includes('--next') || !inventory) return false;
  const { operands, value } = parseArguments(words.slice(2), FLAGS);
  const selector = value('selector');
  if ([...operands, selector ?? ''].some(hasUnknown) || ['format', 'output', 'current'].some((name) => value(name) !== undefined))
    return false;
  const all = nodesOf(inventory);
  const named = all.filter(({ name }) => operands.includes(name));
  const selected = all.filter((one) =>
    selector === undefined
      ? named.length === 0 || named.includes(one)
      : named.includes(one) || matchesSelectorString(one.node.labels ?? {}, selector),
  );
  const to = value('to');
  // An upgrade of the control plane changes its nodes, but leaves their kubelets to the loop.
  const isDone = ({ name, node }: (typeof all)[number]): boolean =>
    to === undefined ? state.changes.has(name) : isSince(node.kubeletVersion, to) || state.changes.get(name)?.wasInWave === true;
  const remaining = selected.filter((one) => one.node.ready !== false && !one.node.unschedulable && !isDone(one));
  const serversGoFirst = to !== undefined && platformOf(inventory)?.bundlesKubelet === true;
  const next = remaining.find(({ node }) => isControlPlane(node) === serversGoFirst) ?? remaining[0];
  if (next) state.changes = new Map(state.changes).set(next.name, { ...state.changes.get(next.name), wasInWave: true });

  const timing = ['since', 'wait', 'settle'].flatMap((name) => (value(name) === undefined ? [] : [`--${name}`, value(name)!]));
  const gate = { words: ['premortem', 'gate', ...timing], environment: {}, writes: [] };
  const documents = commandSteps(gate, { inventory, ignoresFailure: ignoresFailure(state) });
  addSteps(
    state,
    documents.map((document) => ({ at: state.at, document })),
  );
  report(
    state,
    'info',
    'waves --next is simulated as one node at a time, without its preparation',
    'premortem waves forecasts the waves that it chooses',
  );
  print(state, next ? `${next.name}\n` : '');
  return true;
}
