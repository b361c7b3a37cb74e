/** Queries of talosctl (siderolabs/talos `cmd/talosctl/cmd/talos/output` and `pkg/machinery/resources/cluster/member.go`). */
import { findNode, type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';
import { addressOf, nodesOf, resolveHost } from '../../../input/runbooks/hosts.js';
import { attempt, giveUp, joinLines, type Output } from '../../../input/runbooks/text/evaluation.js';
import { UNKNOWN_FIELD } from '../../../input/runbooks/text/fields.js';
import { renderJsonPath } from '../../../input/runbooks/text/jsonpath.js';
import { parseArguments } from '../../../input/runbooks/commands/flags.js';
import { etcdMember } from '../../../input/runbooks/cluster/etcd-member.js';
import { procFile } from '../../../input/runbooks/cluster/host.js';
import { type ClusterView, hasInitialVersions, outcome, type Queries } from '../../../input/runbooks/cluster/view.js';

const machineType = (node: Node): string => (isControlPlane(node) ? 'controlplane' : 'worker');

interface Resource {
  readonly id: string;
  readonly spec: unknown;
  readonly columns: readonly string[];
}

function members(view: ClusterView, inventory: Inventory): Resource[] {
  view.spend(nodesOf(inventory).length / 5);
  return nodesOf(inventory)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, node }) => {
      const operatingSystem = (hasInitialVersions(view, name) && node.osImage) || `Talos (${UNKNOWN_FIELD})`;
      const spec = { addresses: [addressOf(name, node)], hostname: name, machineType: machineType(node), operatingSystem };
      return { id: name, spec, columns: [name, spec.machineType, operatingSystem, JSON.stringify(spec.addresses)] };
    });
}

/** The specs of `hostname` and `nodename` are in `resources/network/hostname_status.go` and `resources/k8s/nodename.go`. */
function ownResource(kind: string, inventory: Inventory, host: string): Resource {
  const type = machineType(findNode(inventory, host)!);
  if (/^machinetypes?$/i.test(kind)) return { id: 'machine-type', spec: type, columns: [type] };
  const id = /^(hostname|nodename)(?:s|status)?$/i.exec(kind)?.[1]?.toLowerCase() ?? giveUp();
  return { id, spec: { [id]: id === 'hostname' ? host.split('.')[0] : host }, columns: [] };
}

function get(kind: string, format: string, view: ClusterView, host: string | undefined): string {
  const inventory = view.inventory ?? giveUp();
  const isMembers = /^members?$/i.test(kind);
  const own = isMembers ? undefined : ownResource(kind, inventory, host ?? giveUp());
  const resources = own ? [own] : members(view, inventory);
  const objects = resources.map(({ id, spec }) => ({ node: UNKNOWN_FIELD, metadata: { id }, spec }));
  if (format === 'json') return joinLines(objects.map((object) => JSON.stringify(object, undefined, 4)));
  if (format.startsWith('jsonpath=')) return joinLines(objects.map((object) => renderJsonPath(format.slice(9), object, view.spend)));
  if (format !== 'table' || own?.columns.length === 0) giveUp();
  const [type, headings] = isMembers ? ['cluster Member', 'HOSTNAME MACHINE TYPE OS ADDRESSES'] : ['config MachineType', 'TYPE'];
  const rows = resources.map(({ id, columns }) => [UNKNOWN_FIELD, type, id, UNKNOWN_FIELD, ...columns].join('   '));
  return joinLines([`NODE NAMESPACE TYPE ID VERSION ${headings}`, ...rows]);
}

function talosctl(args: readonly string[], view: ClusterView): Output | undefined {
  const options = parseArguments(args, 'n= nodes= e= endpoints= o= output= talosconfig= context= namespace= *');
  const [verb = '', operand = '', ...rest] = options.operands;
  const isStatus = verb === 'etcd' ? /^(?:status|members)$/.test(operand) : /^services?$/.test(verb) && /^(?:status)?$/.test(rest.join());
  if (!(isStatus || /^(?:version|get|read|time)$/.test(verb)) || options.has('client')) return undefined;
  const target = options.value('n', 'nodes') ?? '';
  const host = resolveHost(view.inventory, target);
  if (host !== undefined && !view.observe('host-up', host)) return outcome(false);
  const member = /^services?$/.test(verb) && operand === 'etcd' ? etcdMember(host, view, 'HEALTH   OK\n', 'HEALTH   Fail\n') : undefined;
  if (member) return { ...member, status: 0 };
  const isListing = verb === 'get' && rest.length === 0 && !target.includes(',');
  const text = isListing
    ? attempt(() => get(operand, options.value('o', 'output') ?? 'table', view, host))
    : verb === 'read' && host !== undefined
      ? procFile(view, host, operand)
      : undefined;
  return text !== undefined || (host !== undefined && verb === 'version') ? outcome(true, text) : undefined;
}

export const queries: Queries = { talosctl };
