/** An address, a name or an instance ID that a script looks up for a node stands for that node. */
import { findNode } from '../../../model/inventory.js';
import { lazyRegexWith } from '../../../model/regex.js';
import { osNames } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, replaceUnknown, type Syntax } from '../../../source/shell.js';
import { addressOf, resolveHost } from '../hosts.js';
import { report, type State } from './state.js';
import { outputName, referencesIn } from './unknowns.js';

const identifierPattern = lazyRegexWith(
  'i',
)`^(?:(?:node|target|host|ssh|public|private|internal|external|ec2|vm|${osNames}|k8s|kube|worker|agent|master|cp|current)_?)*(?:(ip|ip_?addr(?:ess)?|addr(?:ess)?)|host|(?:host|node|instance|vm|k8s|kube)_?name|fqdn|node|(?:instance|provider|vm)_?id|instance|iid)$`;
/** Programs and functions that print the address of their argument. */
const RESOLVER =
  /^[$(`\s]*(?:dig|getent|nslookup|(?:(?:get|node|host|lookup|find)_)+(?:ip|addr|address)\w*|ip_(?:of|for)\w*|resolve_(?:ip|host|node)\w*)\s/i;
/** A query for nothing but the ID or an address of an EC2 instance. */
const INSTANCE_QUERY = /^[$(`\s]*aws .*describe-instances[^]*\.(?:InstanceId|P(?:rivate|ublic)(?:IpAddress|DnsName))['"]?\s/;
/** A query is often sent to such a node, and is then about another. */
const ENDPOINT = /master|control|cp|endpoint|server|first|primary|leader|bootstrap|api/i;

/** Whether a variable is named like the name, the address or the ID of a node. */
export const identifiesNode = (name: string): boolean => identifierPattern().test(name);

/** A node, and the variable that holds it. */
interface Mention {
  readonly node: string;
  readonly variable: string;
}

function mentionIn(state: State, text: string): Mention | undefined {
  const isEndpoint = (name: string): boolean => ENDPOINT.test(name) && !state.script.text.includes(`for ${name} in`);
  const [first, ...others] = referencesIn(state, text).flatMap(({ name, value = '' }) => {
    const node = resolveHost(state.session.context.inventory, value);
    return node === undefined || isEndpoint(name) ? [] : { node, variable: name };
  });
  return others.every(({ node }) => node === first!.node) ? first : undefined;
}

const mentionedNode = (state: State, text: string): string | undefined => mentionIn(state, text)?.node;

/** Remembers the node of a virtual machine whose ID comes from a table, as in `vmid=${VMID[$node]}`. */
export function rememberMachine(state: State, name: string, value: string, text: string): void {
  const node = /(?:vm|ct)_?id$/i.test(name) && /^\d+$/.test(value) ? mentionedNode(state, text) : undefined;
  if (node !== undefined) state.session.machines.set(value, node);
}

/** The value of a variable that depends on one node, if its name shows that it identifies the node. Otherwise `--var` has to say so. */
export function valueForNode(state: State, name: string, { node, variable }: Mention, kindOf = name): string | undefined {
  const { context, sampleValues } = state.session;
  const kind = identifierPattern().exec(kindOf);
  if (context.variables.has(name)) return undefined;
  if (!kind || (ENDPOINT.test(name) && !ENDPOINT.test(variable))) return void sampleValues.set(name, `\${${variable}}`);
  report(state, 'info', `${name} is assumed to identify the node that its command mentions`, `pass --var ${name}=VALUE if it does not`);
  return kind[1] ? addressOf(node, findNode(context.inventory!, node)!) : node;
}

/** Undefined unless the value is one unknown result of a command that mentions exactly one node. */
export function lookedUpNode(state: State, name: string, value: string, text: string): string | undefined {
  const mention = value !== '' && replaceUnknown(value, () => '') === '' && /\$\(|`/.test(text) ? mentionIn(state, text) : undefined;
  const isInstance = /providerID|InstanceId/.test(text) && !/zone|^az$|region|group|asg|state|type/i.test(name);
  return mention && valueForNode(state, name, mention, isInstance && !identifiesNode(name) ? 'instance' : name);
}

function assumedAddress(state: State, node: string | undefined): string | undefined {
  const { inventory } = state.session.context;
  if (node === undefined || !inventory) return undefined;
  report(state, 'info', 'this lookup is assumed to give the address of its node', 'otherwise describe the line in a premortem: comment');
  return addressOf(node, findNode(inventory, node)!);
}

/** The address that a substitution such as `$(dig +short "$node")` stands for, if its output is unknown. */
export function resolvedAddress(state: State, output: string, { text, pos }: Syntax.CommandExpansionPart): string | undefined {
  const { variables } = state.session.context;
  if (!hasUnknown(output) || replaceUnknown(output, () => '').trim() !== '') return undefined;
  const target = /(\w+)="?$/.exec(state.script.text.slice(Math.max(0, pos - 80), pos))?.[1];
  if (!RESOLVER.test(text) && (target !== undefined || !INSTANCE_QUERY.test(text.slice(0, 1000)))) return undefined;
  return variables.has(target ?? outputName(state) ?? '') ? undefined : assumedAddress(state, mentionedNode(state, text));
}

/** The entry for a node in a table of addresses whose content is unknown, as in `${IPS[$node]}`. */
export const addressInTable = (state: State, table: string, key: string): string | undefined =>
  /(?:^|_)(?:ip|addr|address|host)(?:e?s)?(?:_|$)/i.test(table)
    ? assumedAddress(state, resolveHost(state.session.context.inventory, key))
    : undefined;
