/** A polling loop is understood by trying it on a node in each state. One stand-in serves for every node, and shows nothing else. */
import type { Inventory } from '../../../model/inventory.js';

export const STAND_IN = 'stand-in';

const at = { file: '', pointer: '' };

export const STAND_IN_CLUSTER: Inventory = {
  name: STAND_IN,
  at,
  nodes: [{ name: STAND_IN, at }],
  loadBalancers: [],
  services: [],
  workloads: [],
  webhooks: [],
  certificates: [],
  clients: [],
  believed: [],
  files: [],
};
