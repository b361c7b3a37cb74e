/** What each gate waits for, for the author of a runbook, who does not know its name. */
import type { Gate } from './plan.js';

const CONDITIONS: Readonly<Record<Extract<Gate, string>, string>> = {
  'node-ready': 'the node is Ready',
  'etcd-healthy': 'etcd is healthy',
  'apiserver-ready': 'the API server is ready',
  'endpoints-in-api': 'the API lists the new endpoints',
  'endpoints-on-nodes': 'every node routes to the new endpoints',
  'lb-member-up': 'the load balancer has marked the member up',
  'pods-ready': 'the pods are Ready',
  'node-not-ready': 'the node is NotReady',
  'node-rebooted': 'the node has a new boot ID',
  'host-down': 'the host is down',
  'host-up': 'the host answers',
  'lb-member-drained': 'the member has no connections',
  'lb-ready': 'the load balancer runs',
};

/** A clause that follows "until". */
export const conditionOf = (gate: Gate): string => (typeof gate === 'string' ? CONDITIONS[gate] : `\`${gate.command}\` succeeds`);
