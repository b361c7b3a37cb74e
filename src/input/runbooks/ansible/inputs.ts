/** Names unknown values after what `--var` can set, and takes their values from there. */
import { jsonOrUndefined } from '../../../model/values.js';
import { unknownNames, unknownValue } from '../../../source/shell.js';
import {
  isMapping,
  isUnknown,
  isWhollyUnknown,
  lazyMapping,
  memberOf,
  Missing,
  namesOf,
  OpenMapping,
  textOf,
  truthOf,
  wordSet,
} from './jinja/values.js';
import type { Run } from './state.js';

/** The attributes of a result that `--var result=TEXT` sets. */
const OUTPUT = wordSet('stdout stdout_lines user_input');

/** The names of unknown values that come from no variable. */
export const isAnonymous = (name: string): boolean => /^(?:template|expression|output|_|lines)$/.test(name);

/** Unlike `-e`, `--var reboot=false` is a Boolean. */
export const typed = (text: string): unknown => (/^(?:true$|false$|\d+$|[[{])/.test(text) ? (jsonOrUndefined(text) ?? text) : text);

const PLACEHOLDER = /^(?:<[\w -]+>|(?:change|replace|set)[-_ ]?(?:me|this)|todo|x{3,})$/i;

/** Undefined, empty or a placeholder. */
export const isUnset = (value: unknown): boolean =>
  value instanceof Missing ||
  (typeof value !== 'boolean' && value !== 0 && truthOf(value) === false) ||
  (typeof value === 'string' && PLACEHOLDER.test(value));

/** Commas separate the items of a `--var` that stands for a list. Any other value is unchanged. */
export const asList = ({ context }: Run, value: unknown): unknown =>
  typeof value === 'string' && [...context.variables.values()].includes(value) ? namesOf(value) : value;

/** The value of a variable. One that is required but empty, or that cannot be computed, is an unknown value of its own name. */
export function asInput({ required, context }: Run, name: string, value: unknown): unknown {
  if (required.has(name) && !context.variables.has(name) && (isUnset(value) || value === false)) return unknownValue(name);
  const isComputed = typeof value === 'string' && isWhollyUnknown(value) && unknownNames(value).some(isAnonymous);
  // A version that a command looks up at run time need not be set.
  const isLookedUp = unknownNames(isComputed ? value : '').includes('output') && /ver|release/i.test(name);
  return isComputed && !isLookedUp ? unknownValue(name) : value;
}

/** The value of a path such as `k8s.version`. The names of unknown values have no dots, so `--var k8s_version` also supplies it. */
export function attributeOf({ context, attributePaths, inventory }: Run, path: readonly string[], value: unknown): unknown {
  const [root] = path;
  const dotted = path.join('.');
  if (root !== 'groups' && context.variables.has(dotted)) return typed(context.variables.get(dotted)!);
  // An index selects one of the given hosts, not a letter of a name.
  const hosts = /^\w+\.-?\d+$/.test(dotted) ? namesOf(context.variables.get(root!)) : [];
  if (hosts.length > 0 && hosts.every((host) => inventory.hosts.has(host))) return memberOf(hosts, path[1]);
  if (root === 'item' && value instanceof Missing) return new Missing('expression');
  const name = dotted.replaceAll(/\W/g, '_');
  const parent = path.slice(0, -1).join('_').replaceAll(/\W/g, '_');
  const isOwn = (cause: unknown): boolean => isWhollyUnknown(value) && unknownNames(textOf(value))[0] === cause;
  const isInput = value instanceof Missing || (typeof value === 'string' && (isOwn(parent) || isOwn(root)));
  if (!isInput || root === 'item' || root === 'hostvars' || root!.startsWith('ansible_') || path.some((key) => OUTPUT.has(key)))
    return value;
  if (context.variables.has(name)) return typed(context.variables.get(name)!);
  attributePaths.set(name, dotted);
  return value instanceof Missing ? new Missing(name) : unknownValue(name);
}

/** `--var a.b` leaves the other keys of the mapping `a` alone. */
export function withAttributes(value: unknown, given: unknown): unknown {
  if (!(given instanceof OpenMapping)) return isUnknown(given) ? value : given;
  return isMapping(value) ? lazyMapping(Object.keys(value), (key) => withAttributes(value[key], given.get(key))) : given;
}
