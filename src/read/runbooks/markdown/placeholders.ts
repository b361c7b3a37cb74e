/** Fills in the placeholders of commands: `<node-name>`, `{{ node }}`, `NODE_NAME`, an unset `$NODE`, and versions such as `1.34.x`. */
import { unknownValue } from '../../../source/shell.js';
import { nodeNamed, targetOf } from './prose/targets.js';
import type { Excerpt, Session } from './session.js';

export interface Binding {
  /** What a node placeholder stands for. */
  readonly node?: string | undefined;
  /** Where the commands are typed. */
  readonly host?: string | undefined;
  /** Replaces the node of the original steps when they are repeated for another. */
  readonly rename?: ((text: string) => string) | undefined;
}

const PLACEHOLDER =
  /(?<!<)<(\p{L}(?:[\p{L}\d_ ./+-]{0,60}[\p{L}\d])?)>|\{\{ ?((?!end|else)[a-zA-Z][\w-]*) ?\}\}|\$\{(\w+)\}|\$(\w+)|(?<=[ /@=])[[{]?((?:NODE|WORKER)(?:[_-]?(?:NAME|IP))?|node[_-](?:name|ip))[\]}]?(?=\s|$)/gu;
/** An invented name or address, as in `kubectl drain worker-node` and `ssh root@10.0.0.X`. */
const INVENTED =
  /(?<=[ @])(?:(?:\w{1,20}-){0,2}(?:worker|master|node|cp|agent|control-?plane)(?:-node|(?:-node)?[-_](?:name|ip|hostname)|[-_]?0?[xn]{1,2})|(?:your|my|the|target)[-_](?:worker|node)|(?:\d{1,3}\.){3}\d?\d?x+|[xn])(?=[\s"';]|$)/gi;
const EXPECTS_NODE = /\b(?:(?:un)?cordon|drain|ssh|talosctl\b.* (?:-n|--nodes)|(?:delete|describe|get) nodes?) $|\bssh .*@$/;
const expectsNode = (text: string, offset: number): boolean => EXPECTS_NODE.test(text.slice(Math.max(0, offset - 200), offset));
const PARTIAL_VERSION = /(installer[\w/.-]*:v?)?(?<![\d.])(?:1|x+)\.(\d+|x+|y+)\.(?:x+|y+|z+)\b/gi;
const CONTROL_PLANE = /MASTER|CONTROL_?PLANE|(?:^|_)CP(?:_|$)/i;

const variableName = (placeholder: string): string => placeholder.toUpperCase().replaceAll(/[ ./+-]/g, '_');
const isNodeName = (name: string): boolean =>
  (/NODE|HOST|WORKER|AGENT|节点|主机|^(?:(?:TARGET|SERVER|VM)_)?IP$/i.test(name) || CONTROL_PLANE.test(name)) &&
  !/S$|POOL|GROUP|PORT|VERSION|LABEL|LIST|COUNT|NEW|OTHER|POD|TOKEN|CONFIG|FILE|REPLICA|(?:^|_)NOT_|\d/i.test(
    name.replace(/ADDRESS$/i, ''),
  );
const isVersionName = (name: string): boolean => /^V?(?:[1X]_[\dXY]+_[XYZ]|(?:(?:NEW|NEXT|TARGET|DESIRED)_)?VERSION)$/.test(name);

export const hasNodePlaceholder = (text: string): boolean =>
  [...text.matchAll(INVENTED)].some(({ index }) => expectsNode(text, index)) ||
  [...text.matchAll(PLACEHOLDER)].some((match) => isNodeName(variableName(match.slice(1).join(''))));

/** `<control-plane-ip>` among the steps of a worker, or of no node, is the first control plane node. */
function nodeFor({ inventory }: Session, name: string, line: string, node: string | undefined): string | undefined {
  if (!CONTROL_PLANE.test(name) || /WORKER/.test(name)) return node;
  const { nodes } = targetOf('control plane', inventory)!;
  if (node !== undefined) return nodes.includes(node) ? node : nodes[0];
  return nodes.length === 1 || /\b(?:health|snapshot|status|members|upgrade-k8s|version)\b/.test(line) ? nodes[0] : undefined;
}

export const givenVersion = ({ context: { variables } }: Session): string | undefined =>
  ['VERSION', 'TARGET_VERSION', 'NEW_VERSION'].map((name) => variables.get(name)).find(Boolean);

/** Without a matching `--var`, `1.34.x` is the first release of that minor version. */
function completeVersion(session: Session, { at }: Excerpt, installer: string | undefined, minor: string): string {
  const name = installer ? 'TALOS_VERSION' : 'VERSION';
  const given = (installer ? session.context.variables.get(name) : givenVersion(session))?.replace(/^v/, '');
  if (!/\d/.test(minor) || given?.startsWith(`1.${minor}.`)) return given ?? unknownValue(name);
  if (given !== undefined) return given;
  session.context.report({
    at,
    severity: 'info',
    message: `this version is simulated as 1.${minor}.0`,
    advice: `pass --var ${name}=VERSION`,
  });
  return `1.${minor}.0`;
}

export function fill(session: Session, line: Excerpt, { node, rename }: Binding): string {
  const { context, assigned } = session;
  const text = (rename?.(line.text) ?? line.text).replace(/(?<=\S) (?:\.\.\.|…)\s*$/, '');
  return text
    .replaceAll(INVENTED, (name, offset: number) =>
      !expectsNode(text, offset) || nodeNamed(session.inventory, name)
        ? name
        : CONTROL_PLANE.test(variableName(name))
          ? '<master>'
          : '<node>',
    )
    .replaceAll(/<[\w -]{1,40}>(?=:(?:6443|9345)\b)/g, (name) =>
      context.variables.has(variableName(name.slice(1, -1))) ? name : '<master>',
    )
    .replace(/^(\s*)k (?=get|drain|(?:un)?cordon|delete|taint|label|rollout|scale|describe|apply|-n)/, '$1kubectl ')
    .replaceAll(PLACEHOLDER, (whole, ...groups: string[]) => {
      const written = groups.slice(0, 5).join('');
      const name = variableName(written);
      if (assigned.has(written) && /^[$NW]/.test(whole)) return whole;
      const given = context.variables.get(written) ?? context.variables.get(name);
      const current =
        isNodeName(name) && (given === undefined || !CONTROL_PLANE.test(name)) ? nodeFor(session, name, text, node) : undefined;
      if (current !== undefined) return current;
      if (whole.startsWith('$')) return whole;
      return given ?? (isVersionName(name) ? givenVersion(session) : undefined) ?? unknownValue(isNodeName(name) ? 'NODE' : name);
    })
    .replaceAll(/\bvv(?=1\.\d)/g, 'v')
    .replaceAll(
      PARTIAL_VERSION,
      (_, installer: string | undefined, minor: string) => (installer ?? '') + completeVersion(session, line, installer, minor),
    );
}
