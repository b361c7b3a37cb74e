/** The machines of the input that are no nodes: the hosts of load balancers and of etcd, and the servers that workloads rely on. */
import { isExternalServer } from '../../../kubernetes/dependencies/servers.js';
import type { Inventory } from '../../../model/inventory.js';
import { machinesOf } from '../../../model/machines.js';
import { resolveKnownHost } from '../hosts.js';
import { HOST_WORD, nodeNamed } from './prose/targets.js';

/** Only a word with a digit, a dot or a hyphen is looked up among the servers, because that builds the graph of dependencies. */
export function machineNamed(inventory: Inventory, word: string): string | undefined {
  if (nodeNamed(inventory, word)) return undefined;
  if (machinesOf(inventory).has(word)) return word;
  return resolveKnownHost(inventory, word) ?? (/[\d.-]/.test(word) && isExternalServer(inventory, word) ? word : undefined);
}

/** The words that may stand around the names, as in "the load balancer host lb-1 and lb-2". */
const FILLER =
  /^(?:the|both|each|of|and|then|or|load|balancers?|proxy|etcd|members?|hosts?|servers?|machines?|vms?|nodes?|active|standby)$/i;

/** The machines with which a phrase begins. In "lb-1, disable cp-1", the node is only the object. */
export function leadingMachines(phrase: string, inventory: Inventory): string[] {
  const machines: string[] = [];
  for (const word of phrase.match(HOST_WORD) ?? []) {
    const machine = machineNamed(inventory, word);
    if (machine) machines.push(machine);
    else if (!FILLER.test(word)) break;
  }
  return [...new Set(machines)];
}
