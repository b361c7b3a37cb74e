import { bootRiskOf } from '../../../kubernetes/boot/assess.js';
import type { BootRisk } from '../../../kubernetes/boot/risk.js';
import { hasTrait } from '../../../model/actions.js';
import { callsOf } from '../../../model/effects.js';
import { type BootPair, findNode, type Node } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { namesOfPart, sizeOfPart } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { withOsDefaults } from '../facts/os-defaults.js';
import { coversName, partsOf, stepsOnSameNodes } from '../facts/targets.js';
import { relation, type Row, unknownRow, type World } from '../relation.js';

const KINDS: readonly BootPair['kind'][] = ['unit', 'kernel', 'module', 'sysctl', 'mount', 'hostname', 'version', 'selinux'];

const fields = {
  step: { type: 'string', what: 'id of the plan step, across all batches' },
  kind: { type: 'string', what: 'what differs', words: KINDS },
  name: { type: 'string', what: 'the unit, module, setting, mount point or program; "-" for the kernel, the host name and SELinux' },
  nodes: { type: 'list<string>', what: 'the nodes with this difference' },
  where: { type: 'string', what: 'those nodes, as a phrase' },
  difference: { type: 'string', what: 'the difference, as a clause' },
  effect: { type: 'string', what: 'what happens after the boot, as a clause' },
  certain: { type: 'bool', what: 'whether the input shows that something relies on the present state' },
} as const;

export const NEXT_BOOT_RULE = 'node/next-boot-differs';

/** A difference that some nodes share in one step of the plan. Without `risk`, their next boot is unknown. */
interface Group {
  readonly execution: TimelineStep;
  readonly node: Node;
  readonly pair: BootPair | undefined;
  readonly risk: BootRisk | undefined;
  readonly names: Set<string>;
  readonly steps: Set<string>;
  count: number;
}

export const bootRisk = relation({
  name: 'bootRisk',
  what: 'What differs after a step boots a node, if something relies on it and neither the node nor an earlier step restores it.',
  example: 'bootRisk.kind == "mount" && bootRisk.certain',
  fields,
  rows(world) {
    const { inventory, timeline } = world;
    const groups = new Map<string, Group>();
    const groupOf = (execution: TimelineStep, node: Node, pair?: BootPair, risk?: BootRisk): Group => {
      const key = JSON.stringify([execution.step.id, pair?.kind, risk]);
      const group = groups.getOrInsertComputed(
        key,
        (): Group => ({ execution, node, pair, risk, names: new Set(), steps: new Set(), count: 0 }),
      );
      group.steps.add(execution.id);
      return group;
    };
    for (const execution of timeline.steps.filter(({ action }) => hasTrait(action, 'bootsHost')))
      for (const part of partsOf(execution, inventory)) {
        const node = findNode(inventory, part.entry);
        if (!node) continue;
        const { nextBoot } = withOsDefaults(node, inventory);
        if (!nextBoot) groupOf(execution, node).count += sizeOfPart(part);
        for (const name of nextBoot?.length ? namesOfPart(part) : [])
          for (const pair of nextBoot!.filter((one) => (one.node ?? name) === name)) {
            const risk = pair.next === 'unknown' ? undefined : bootRiskOf(pair, { inventory, node, name });
            const isOpen = risk ? !isSettled(pair, risk, stepsBefore(world, execution, name)) : pair.next === 'unknown';
            if (isOpen) groupOf(execution, node, pair, risk).names.add(name);
          }
      }
    return [...groups.values()].map(rowOf);
  },
});

function stepsBefore({ inventory, timeline, whole }: World, boot: TimelineStep, name: string): TimelineStep[] {
  const onNode = stepsOnSameNodes((whole?.timeline ?? timeline).steps, boot, inventory);
  return onNode.filter((earlier) => earlier.to <= boot.from && coversName(earlier, inventory)(name));
}

/** Whether earlier steps have run the commands that make the state last, or have brought the installed version into use. */
function isSettled(pair: BootPair, { commands }: BootRisk, earlier: readonly TimelineStep[]): boolean {
  if (pair.kind === 'version' && earlier.some((execution) => installs(execution, pair))) return true;
  const set = new Set(earlier.flatMap(({ step }) => callsOf(step).flatMap(({ setsAtBoot = [] }) => setsAtBoot)));
  return commands.length > 0 && commands.every(({ sets }) => set.has(sets));
}

const installs = ({ step: { action, component = 'kubernetes' } }: TimelineStep, { name }: BootPair): boolean =>
  action === 'upgrade' && (component === name || (name === 'kubelet' && component === 'kubernetes'));

function adviceOf({ commands, advice }: BootRisk, names: readonly string[]): string {
  const quoted = commands.map(({ text }) => `\`${text}\``);
  const run = `Before the reboot, run on ${names.length === 1 ? names[0] : 'each of these nodes'}: ${quoted.join(' and then ')}`;
  return [...(commands.length > 0 ? [`${run}.`] : []), ...(advice === undefined ? [] : [advice])].join(' ');
}

function rowOf({ execution: { step }, node, pair, risk, names, steps, count }: Group): Row<typeof fields> {
  const nodes = [...names];
  const place = placeOf(node, pair ? `nextBoot/${node.nextBoot!.indexOf(pair)}` : 'nextBoot');
  if (!pair || !risk) {
    const { unlisted: _, ...unknown } = unknownRow(fields, place, 'nextBoot');
    return { ...unknown, of: nodes[0] ?? node.name, count: count + nodes.length };
  }
  const { difference, effect, isCertain } = risk;
  return {
    values: { step: step.id, kind: pair.kind, name: pair.name, nodes, where: firstOf(nodes, 3), difference, effect, certain: isCertain },
    place,
    places: { step: placeOf(step, 'action') },
    identity: { where: nodes.toSorted().join() },
    count: nodes.length,
    steps: [...steps],
    remedies: { [NEXT_BOOT_RULE]: adviceOf(risk, nodes) },
  };
}
