/** Calls of kubectl that go to one API server, which the script has disrupted and not heard from since. */
import { OWN_API_SERVER } from '../../../model/plan.js';
import { kubectlOptions } from '../cluster/kubectl-get.js';
import { addressedServer, kubectlArguments } from '../cluster/probes.js';
import { withAnswerFrom } from '../cluster/view.js';
import { asSingleCheck, writesToApi } from '../failures.js';
import { gatesOf, namedNodes } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { attemptSteps } from './failures/attempts.js';
import { evidentConsequence } from './failures/evident.js';
import { viewOf } from './observations.js';
import type { State } from './state.js';

/** The subcommands that fail at once if the connection is refused, and change nothing. */
const READS = /^(?:get|describe|wait|cluster-info|top|logs|rollout status)\b/;
const HEALTH_PATH = /^\/(?:readyz|healthz|livez)/;

function unconfirmedServer(state: State, program: string, args: readonly string[]): string | undefined {
  if (!state.changes.size || state.listsCommands) return undefined;
  const own = kubectlArguments(program, args);
  const server = own && addressedServer(kubectlOptions(own), viewOf(state), state.hosts?.[0]);
  return server !== undefined && state.changes.get(server)?.mayRefuse ? server : undefined;
}

/** Adds a check of that server before a read whose failure the script does not ignore. False if it fails in a replay. */
export function attemptRead(state: State, program: string, args: readonly string[]): boolean {
  const server = unconfirmedServer(state, program, args);
  if (server === undefined) return true;
  const { operands, value } = kubectlOptions(kubectlArguments(program, args)!);
  if (!READS.test(operands.join(' '))) return true;
  const consequence = state.fails || state.isTested ? undefined : evidentConsequence(state);
  if (consequence?.kind === 'continue' && !consequence.fails) return true;
  // A request for the server's health is a check of its own.
  if (consequence && HEALTH_PATH.test(value('raw') ?? '')) return true;
  state.changes = withAnswerFrom(state.changes, server);
  if (!consequence) return true;
  return attemptSteps(state, [asSingleCheck({ at: state.at, document: { action: 'gate', gate: 'apiserver-ready', nodes: [server] } })]);
}

/** Names that server in the steps that write to the API. */
export function withAddressedServer(state: State, [program = '', ...args]: readonly string[], documents: StepDocument[]): StepDocument[] {
  const server = unconfirmedServer(state, program, args);
  if (server === undefined || !documents.some(writesToApi)) return documents;
  state.changes = withAnswerFrom(state.changes, server);
  // Iterations that differ only in their node can then be folded.
  const nameIn = (document: StepDocument): string => (namedNodes(document).join() === server ? OWN_API_SERVER : server);
  return documents.map((document) => (writesToApi(document) ? { ...document, apiServer: nameIn(document) } : document));
}

const awaitsStop = ({ document }: RunbookStep): boolean => gatesOf(document).at(-1) === 'node-not-ready' || document.gate === 'host-down';

/** Carries over which servers have answered a polling loop. `final` is the state in which that loop has ended. */
export function keepAnswers(state: State, final: State, steps: readonly RunbookStep[]): void {
  if (steps.length > 0 && steps.every(awaitsStop)) return;
  for (const [node, { mayRefuse }] of state.changes)
    if (mayRefuse && !final.changes.get(node)?.mayRefuse) state.changes = withAnswerFrom(state.changes, node);
}
