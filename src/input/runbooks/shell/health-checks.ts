/** A check of one API server or etcd member that is not part of a polling loop. */
import { asSingleCheck, withTimeout } from '../failures.js';
import { retriedSeconds } from '../cluster/health-endpoints.js';
import type { StepDocument } from '../../../model/step-document.js';
import { attemptSteps } from './failures/attempts.js';
import { evidentConsequence } from './failures/evident.js';
import { failing, whileAnswering } from './poll-states.js';
import { query } from './queries.js';
import { fork, type State } from './state.js';

/** Adds a gate if the call has just observed a server that the script has disrupted, and fails without it. False if it fails in a replay. */
export function attemptCheck(state: State, program: string, args: readonly string[], observed: number): boolean {
  const { condition, node } = state.observations.slice(observed).at(-1) ?? {};
  const { upgrades, mayRefuse } = state.changes.get(node ?? '') ?? {};
  const isDisrupted = condition === 'etcd-healthy' || (condition === 'apiserver-ready' && (upgrades || mayRefuse));
  // Any query of a sole API server observes it, but only a request for its health shows that it is ready.
  if (state.fails || !isDisrupted || !/\/(?:readyz|healthz?)\b|\bendpoint health\b/.test(args.join(' '))) return true;
  // A client that fails on an answer also fails without one.
  if (!query(fork(state, { fails: whileAnswering(failing(condition)) }), program, args)?.status) return true;
  const seconds = program === 'curl' ? retriedSeconds(args) : 0;
  const consequence = evidentConsequence(state);
  if (seconds === 0 && consequence?.kind === 'continue' && !consequence.fails) return true;
  const document: StepDocument = { action: 'gate', gate: condition, ...(node !== undefined && { nodes: [node] }) };
  const step = { at: state.at, document };
  const isOnce = !args.some((arg) => arg.startsWith('--retry'));
  return attemptSteps(state, [isOnce ? asSingleCheck(step) : withTimeout(step, `${seconds}s`)]);
}
