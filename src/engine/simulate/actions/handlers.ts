import type { Action } from '../../../model/plan.js';
import type { ActionHandler } from './handler.js';
import { lbConnections, lbMember, failover } from './balancer.js';
import { configure } from './configure.js';
import { defrag } from './defrag.js';
import { backup, etcdMember, restore } from './etcd.js';
import { add, reboot, remove, replace, shutdown, start } from './hosts.js';
import { label } from './labels.js';
import { apply, cordon, drain, evict, rollout, scale, uncordon } from './pods.js';
import { restart } from './processes.js';
import { run } from './run.js';
import { surge } from './surge.js';
import { taint } from './taint.js';
import { upgrade } from './upgrade.js';

/** For actions that only take time. */
const nothing: ActionHandler = { begin: () => undefined };

export const ACTION_HANDLERS: Readonly<Record<Action, ActionHandler>> = {
  reboot,
  replace,
  shutdown,
  remove,
  start,
  add,
  cordon,
  uncordon,
  drain,
  label,
  taint,
  evict,
  delete: evict,
  restart,
  upgrade,
  scale,
  rollout,
  surge,
  apply,
  configure,
  'lb-member': lbMember,
  'lb-connections': lbConnections,
  failover,
  'etcd-member': etcdMember,
  backup,
  restore,
  defrag,
  wait: nothing,
  gate: nothing,
  run,
};
