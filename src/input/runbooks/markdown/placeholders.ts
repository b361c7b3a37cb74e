/** Fills in the placeholders of commands: `<node-name>`, `{{ node }}`, `NODE_NAME`, an unset `$NODE`, and versions such as `1.34.x`. */
import { ASSUMED_NODE } from '../../../model/assumed-cluster.js';
import { findNode } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { lazyRegex, lazyRegexWith } from '../../../model/regex.js';
import { distributionNames, fromPlatforms, kubeletPackages, nodeApiClients, platformsWith } from '../../../kubernetes/platforms/names.js';
import { unknownValue } from '../../../source/shell.js';
import { partOfName } from './name-parts.js';
import {
  isNodeList,
  isNodeName,
  isNodeOperand,
  isPoolName,
  mayBeCurrentNode,
  type NodeRole,
  numberedNode,
  roleOfName,
  variableName,
  withPlaceholders,
} from './placeholder-names.js';
import { targetOf } from './prose/targets.js';
import { type Excerpt, report, type Session } from './session.js';

export interface Binding {
  /** What a node placeholder stands for. */
  readonly node?: string | undefined;
  /** Where the commands are typed. */
  readonly host?: string | undefined;
  /** What a placeholder for a node pool stands for. */
  readonly pool?: string | undefined;
  /** Replaces the node of the original steps when they are repeated for another. */
  readonly rename?: ((text: string) => string) | undefined;
}

const PLACEHOLDER =
  /(?<!<)<(\p{L}(?:[\p{L}\d_ ./+-]{0,60}[\p{L}\d])?)>|\{\{ ?((?!end|else)[a-zA-Z][\w-]*) {0,40}\}\}|\$\{(\w+)\}|\$(\w+)|(?<=[ /@=])[[{]?((?:NODE|WORKER)(?:[_-]?(?:NAME|IP))?|node[_-](?:name|ip))[\]}]?(?=\s|$)/gu;
const partialVersionPattern = lazyRegexWith(
  'gi',
)`(${() => fromPlatforms(({ installerImage }) => installerImage)}[\w/.-]*:v?)?(?<![\d.])(?:1|x+)\.(\d+|x+|y+|n+)\.(?:x+|y+|z+|n+|(?<=[xyn]\.)\d+)\b`;

/** A longer line is data. Our own limit, stated in docs/reference/inputs.md. */
const MAX_LINE = 2_000;

const products = lazy(() => ['k8s', 'kube', 'kubernetes', ...distributionNames()].map((name) => name.toUpperCase()));
const versionNamePattern = lazyRegex`^V?(?:[1X]_[\dXY]+_[XYZ]|(?:(?:NEW|NEXT|TARGET|DESIRED)_)?(?:${products}_)?VERSION)$`;
const packageVersionPrefixPattern = lazyRegexWith('g')`(?<=\b(?:${kubeletPackages}|kubectl)[=-]['"]?)v(?=1\.\d)`;
const KUBECTL_ALIAS = /^(\s*)k (?=get|drain|(?:un)?cordon|delete|taint|label|rollout|scale|apply|-n)/;
const takesNodeListPattern = lazyRegex`\b${nodeApiClients} |--nodes`;

interface Placeholder {
  readonly whole: string;
  readonly written: string;
  readonly name: string;
  readonly isNode: boolean;
}

function placeholderOf([whole, ...groups]: readonly (string | undefined)[], text: string, offset: number): Placeholder {
  const written = groups.slice(0, 5).join('');
  const name = variableName(written);
  // A variable of a loop or a function is no placeholder, and its name is usually in lower case.
  const isOperand = !/^\$\{?[a-z]/.test(whole!) && mayBeCurrentNode(name) && isNodeOperand(text, offset);
  return { whole: whole!, written, name, isNode: isNodeName(name) || isOperand };
}

function placeholdersIn(commands: string): Placeholder[] {
  const lines = commands.split('\n').flatMap((line) => (line.length <= MAX_LINE ? withPlaceholders(line) : []));
  return lines.flatMap((text) => [...text.matchAll(PLACEHOLDER)].map((match) => placeholderOf(match, text, match.index)));
}

export const hasNodePlaceholder = (text: string): boolean => placeholdersIn(text).some(({ isNode }) => isNode);

const isAssigned = ({ assigned }: Session, { whole, written }: Placeholder): boolean => assigned.has(written) && /^[$NW]/.test(whole);
const givenValue = ({ context: { variables } }: Session, { written, name }: Placeholder): string | undefined =>
  variables.get(written) ?? variables.get(name);
const isOpen = (session: Session, placeholder: Placeholder): boolean =>
  !isAssigned(session, placeholder) && givenValue(session, placeholder) === undefined;

export const hasOpenPool = (session: Session, text: string): boolean =>
  placeholdersIn(text).some((placeholder) => isPoolName(placeholder.name) && isOpen(session, placeholder));

/** The role that the placeholders of a line name, as in `kubectl drain <worker>`. A server to connect to does not count. */
export function roleOfPlaceholders(session: Session, line: string, code: string): NodeRole | undefined {
  const targets = placeholdersIn(line.replaceAll(/https:\S+|(?:-e|--endpoints)[ =]\S+/g, '')).filter(({ isNode }) => isNode);
  const last = targets.at(-1);
  const isSet = last?.whole.startsWith('$') && new RegExp(`\\b${last.written}(?:=(?!["']?<)| in )`).test(code);
  return last && !isSet && isOpen(session, last) && !numberedNode(last.name, session.inventory) ? roleOfName(last.name) : undefined;
}

/** `<control-plane-ip>` among the steps of a worker is the first control plane node. So are the only one, and that of `upgrade-k8s`. */
function nodeFor({ inventory, context }: Session, name: string, line: string, current: string | undefined): string | undefined {
  const node = current ?? context.variables.get(ASSUMED_NODE);
  const { nodes } = targetOf('control plane', inventory)!;
  if (/\bupgrade-k8s\b/.test(line)) return nodes[0];
  return roleOfName(name) === 'control plane' && (node === undefined ? nodes.length === 1 : !nodes.includes(node)) ? nodes[0] : node;
}

export const givenVersion = ({ context: { variables } }: Session): string | undefined =>
  ['VERSION', 'TARGET_VERSION', 'NEW_VERSION'].map((name) => variables.get(name)).find(Boolean);

/** Without a matching `--var`, `1.34.x` is the first release of that minor version. */
function completeVersion(session: Session, { at }: Excerpt, installer: string, minor: string): string {
  const [system] = platformsWith(({ installerImage }) => installerImage && installer.toLowerCase().startsWith(installerImage));
  const name = system ? `${system.toUpperCase()}_VERSION` : 'VERSION';
  const given = (installer ? session.context.variables.get(name) : givenVersion(session))?.replace(/^v/, '');
  if (!/\d/.test(minor) || given?.startsWith(`1.${minor}.`)) return given ?? unknownValue(name);
  if (given !== undefined) return given;
  report(session, at, 'info', `this version is simulated as 1.${minor}.0`, `pass --var ${name}=VERSION`);
  return `1.${minor}.0`;
}

/** `<worker-ips>` and the like are all nodes of their role, separated as the command needs. */
function listOf(session: Session, { whole, name }: Placeholder, given: string | undefined, { text, at }: Excerpt): string | undefined {
  const isLoop = /^\s*for \w+ in /.test(text);
  if (given !== undefined) return isLoop && !whole.startsWith('$') ? given.replaceAll(',', ' ') : undefined;
  const role = isNodeList(name) && (isLoop || takesNodeListPattern().test(text)) && roleOfName(name);
  if (!role) return undefined;
  report(session, at, 'info', `${whole} is assumed to be all nodes of that role`, `pass --var ${name}=NODE,NODE if it is not`);
  return targetOf(role, session.inventory)!.nodes.join(isLoop ? ' ' : ',');
}

function valueOf(session: Session, placeholder: Placeholder, line: Excerpt, { node, pool }: Binding): string {
  const { whole, name, isNode } = placeholder;
  if (isAssigned(session, placeholder)) return whole;
  const given = givenValue(session, placeholder);
  const numbered = given === undefined ? numberedNode(name, session.inventory) : undefined;
  if (numbered) report(session, line.at, 'info', `${whole} is assumed to be ${numbered}`, `pass --var ${name}=NODE if it is not`);
  const isCurrent = isNode && (given === undefined || (isNodeName(name) && roleOfName(name) !== 'control plane'));
  const current = isCurrent ? nodeFor(session, name, line.text, node) : given === undefined && isPoolName(name) ? pool : undefined;
  const nodes = listOf(session, placeholder, given, line) ?? numbered ?? current;
  if (nodes !== undefined) return nodes;
  const version = given === undefined && versionNamePattern().test(name) ? givenVersion(session) : undefined;
  return version ?? (whole.startsWith('$') ? whole : (given ?? unknownValue(isNode ? 'NODE' : name)));
}

export function fill(session: Session, line: Excerpt, binding: Binding): string {
  session.context.spend(line.at, line.text.length / 20);
  const renamed = binding.rename?.(line.text) ?? line.text;
  if (line.text.length > MAX_LINE) return renamed;
  const text = withPlaceholders(renamed.replaceAll('\u00A0', ' '), session.inventory).replace(KUBECTL_ALIAS, '$1kubectl ');
  return text
    .replaceAll(PLACEHOLDER, (...match: string[]) => {
      const start = Number(match[6]);
      const value = valueOf(session, placeholderOf(match, text, start), { ...line, text }, binding);
      return findNode(session.inventory, value) ? partOfName(value, text.slice(0, start), text.slice(start + match[0]!.length)) : value;
    })
    .replaceAll(/\bvv(?=1\.\d)/g, 'v')
    .replaceAll(packageVersionPrefixPattern(), '')
    .replaceAll(partialVersionPattern(), (_, image = '', minor: string) => image + completeVersion(session, line, image, minor));
}
