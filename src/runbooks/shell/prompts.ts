/** What the operator does while a script waits for input. */
import { namedNodes } from '../groups.js';
import { report, type State } from './state.js';
import { addSteps } from './steps.js';

const PAUSES = /\b(?:press|hit)\b/i;
const AWAITS_RETURN = /\b(?:when|once|after|until)\b.{0,60}\b(?:back|online|ready|up|(?:re)?booted|restarted)\b/i;
const ASKS_FOR_STOP = /(?:^|\b(?:please|manually|now|then)\s+|[:.)] +)(?:reboot|restart|shut ?down|power[ -]?(?:off|cycle))\s/im;
const ADVICE = 'describe it in a premortem: comment';

/** `text` is the prompt itself. The lines printed last belong to it. */
export function prompt(state: State, text = ''): void {
  const shown = `${state.stdout.slice(-400).split('\n').slice(-4).join('\n')}${text}`;
  const last = state.steps.findLast(({ document }) => document['action'] !== 'wait')?.document ?? {};
  const isPending = last['async'] === true;
  if (isPending && last['action'] === 'reboot' && AWAITS_RETURN.test(shown)) {
    const gates = ['node-rebooted', 'node-ready'].map((gate) => ({ action: 'gate', gate, nodes: namedNodes(last) }));
    addSteps(
      state,
      gates.map((document) => ({ at: state.at, document })),
    );
    report(state, 'info', 'the operator is assumed to wait here until the node is back and Ready', `otherwise ${ADVICE}`);
  } else if (isPending)
    report(state, 'info', 'how long the operator waits here is unknown: it is simulated as no wait', `${ADVICE} with a gate or a wait`);
  else if (PAUSES.test(shown) && AWAITS_RETURN.test(shown) && ASKS_FOR_STOP.test(shown))
    report(state, 'error', 'the operator seems to stop a host here, which is not simulated', ADVICE);
}
