/** Binds work to where its unknown values come from, and to how often they are produced. */
import { withoutDotSlash } from '../../../model/command-pattern.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { memoize, memoizePerKey } from '../../../model/memoize.js';
import { folderOf } from '../../../source/paths.js';
import { significantText } from '../../../source/secrets/significant.js';
import { formatCommand } from '../../../source/shell.js';
import type { Parsed } from '../../read/fragment.js';
import { withIncludes } from '../open.js';
import type { Invocation, ValueOrigin } from '../runbook.js';
import { withoutNodeNames, withoutPodNames } from './names.js';
import { hasTrait } from '../../../model/actions.js';
import { everyStep, type Pair, type Plan, type Step } from '../../../model/plan.js';
import { resolveHost } from '../hosts.js';
import { hostsOf } from './step-uses.js';

/** The texts in which the author or the caller of a runbook can name a node. */
const writtenTexts = memoize((parsed: Parsed): string[] => [
  ...withIncludes([parsed]).flatMap(({ file, source }) =>
    file === parsed.file || /\.(?:ba)?sh$/.test(file) ? significantText(source.text) : [],
  ),
  ...(parsed.runbook?.variables.values() ?? []),
  ...(parsed.runbook?.args ?? []),
]);

const commandOf = ({ shell }: Invocation, inventory: Inventory): string | undefined =>
  shell && withoutNodeNames(formatCommand(shell.command), inventory);

const callsByCommand = memoizePerKey((all: readonly Invocation[], inventory: Inventory) =>
  Map.groupBy(all, (call) => commandOf(call, inventory)),
);

/** The texts of the origins that reach some calls from several places. */
const repeatedOrigins = memoize((calls: readonly Invocation[]): ReadonlySet<string> => {
  const origins = new Set(calls.flatMap((call) => call.origins?.() ?? []));
  const byText = [...Map.groupBy([...origins], ({ text }) => text)];
  return new Set(byText.flatMap(([text, same]) => (same.some(({ site }) => site !== same[0]!.site) ? text : [])));
});

/** A key that is generated once for all nodes, and one that is generated for each, differ only in this. */
function withFrequency({ text, loops = 0 }: ValueOrigin, repeated: ReadonlySet<string> | undefined): string {
  const inLoops = loops > 0 ? [`at loop depth ${loops}`] : [];
  const atPlaces = repeated?.has(text) ? ['at several places'] : [];
  return [...inLoops, ...atPlaces, text].join('\n');
}

/** The only node that a plan cordons, drains or stops. */
const subjectNodeOf = memoizePerKey(({ steps }: Plan, inventory: Inventory): string | undefined => {
  const takesNodes = (step: Step): boolean =>
    step.kind === 'each' || (step.kind === 'action' && (/^(?:cordon|drain)$/.test(step.action) || hasTrait(step.action, 'stopsHost')));
  const targets = everyStep(steps).flatMap((step) => (takesNodes(step) && 'nodes' in step ? (step.nodes ?? []) : []));
  const [node, ...others] = new Set(targets.flatMap((target) => hostsOf(target, inventory)));
  return others.length === 0 ? node : undefined;
});

/** A runbook for one node is reused for another by replacing the name, so the origins have the role of that node in its place. */
export function withRoleOfSubject(origins: readonly string[], { plan, inventory }: Pair): string[] {
  const name = subjectNodeOf(plan, inventory);
  const node = name === undefined ? undefined : findNode(inventory, name);
  if (!node) return [...origins];
  const role = isControlPlane(node) ? '<the control-plane node>' : '<the worker>';
  const isOther = (spelling: string): boolean => resolveHost(inventory, spelling) !== name;
  return origins.map((text) => withoutNodeNames(text, inventory, isOther, role));
}

/** `own` are the calls of the work, among `all` of its plan. The name of a node counts if it is written down, and not if a snapshot supplies it. */
export function originsOf(own: readonly Invocation[], all: readonly Invocation[], parsed: Parsed, inventory: Inventory): string[] {
  function textsOf(call: Invocation): string[] {
    const origins = call.origins?.() ?? [];
    const similar = origins.length > 0 && call.shell ? callsByCommand(all, inventory).get(commandOf(call, inventory)) : undefined;
    const repeated = similar && repeatedOrigins(similar);
    return origins.map((origin) => withFrequency(origin, repeated));
  }
  const isWritten = (name: string): boolean => writtenTexts(parsed).some((text) => text.includes(name));
  const home = folderOf(parsed.file);
  const texts = [...new Set(own.flatMap(textsOf))].map((text) => (home ? text.replaceAll(`${home}/`, '') : text));
  return [...new Set(texts.map((text) => withoutNodeNames(withoutPodNames(withoutDotSlash(text), inventory), inventory, isWritten)))];
}
