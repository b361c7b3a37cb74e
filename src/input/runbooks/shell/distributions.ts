/** Scripts that serve several roles or distributions try what a node has. */
import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';
import { lazyRegexWith } from '../../../model/regex.js';
import { nodePrograms, platformsWith, setupTools } from '../../../kubernetes/platforms/names.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { distributionUnitOf, type NodeRole, roleOf, runsUnit } from '../cluster/roles.js';
import { parseArguments } from '../commands/flags.js';
import type { State } from './state.js';

const roleOfHost = ({ hosts, session }: State): NodeRole | undefined =>
  hosts?.length === 1 ? roleOf(session.context.inventory, hosts[0]!) : undefined;

/** As in `systemctl restart k3s || systemctl restart k3s-agent`, where the first command fails on an agent. */
export function triesOtherUnit(state: State, { words: [program, ...args] }: SimpleCommand): boolean {
  if (program !== 'systemctl' || !state.isTested) return false;
  const role = roleOfHost(state);
  const [verb = '', unit = '', ...others] = parseArguments(args, '*').operands;
  if (!role || others.length > 0 || !/^(?:restart|stop|start)$/.test(verb) || runsUnit(role, unit) !== false) return false;
  return new RegExp(`${verb} ${distributionUnitOf(role)}(?![\\w-])`).test(state.script.text);
}

/** A distribution that leaves no sign on its nodes may be there unnoticed. */
const detectablePlatforms = lazy(() => [...setupTools(), ...platformsWith(({ services, signs }) => services && signs)]);
const distributionCheckPattern = lazyRegexWith('g')`(?:command -v|which) (${nodePrograms})\b`;

/** Whether a script that tells distributions apart by their programs looks for one that the node does not have. */
export function lacksDistribution(state: State, program: string): boolean {
  const role = detectablePlatforms().includes(program) ? roleOfHost(state) : undefined;
  const own = role?.distribution?.name ?? registered('defaultPlatform').setupTool?.program;
  return (
    role !== undefined && own !== program && [...state.script.text.matchAll(distributionCheckPattern())].some(([, name]) => name === own)
  );
}
