/** Finds the node of kubeadm commands that stand before the drain which names it. */
import { namedTarget, targetOf } from '../../../input/runbooks/markdown/prose/targets.js';
import type { Instruction } from '../../../input/runbooks/markdown/schedule.js';
import type { Session } from '../../../input/runbooks/markdown/session.js';
import type { MarkdownPart } from '../../../input/runbooks/subject-parts.js';

const PREPARES = /^[^#\n]*\b(?:(?:apt|apt-get|yum|dnf|zypper) .*\bkubeadm\b|kubeadm upgrade (?:apply|node))/m;
const UPGRADES = /^[^#\n]*\bkubeadm upgrade (apply|node)/m;
const DRAINS = /^[^#\n]*\b(?:drain|cordon) .*/m;
/** How many instructions are searched. */
const LOOKAHEAD = 50;

/** The node that an instruction starts to upgrade, if that is not the node of the step before it. */
function nextUpgradedNode(session: Session, instructions: readonly Instruction[], index: number): string | undefined {
  const { inventory, latest, upgraded, cordoned } = session;
  const { text, host } = instructions[index]!;
  if (host !== undefined || session.login !== undefined || !PREPARES.test(text)) return undefined;
  const following = instructions
    .slice(index, index + LOOKAHEAD)
    .map((instruction) => instruction.text)
    .join('\n');
  const [drained] = namedTarget(DRAINS.exec(following)?.[0] ?? '', inventory)?.nodes ?? [];
  const { nodes: controlPlane } = targetOf('control plane', inventory)!;
  const applies = UPGRADES.exec(following)?.[1] === 'apply';
  const mayBeMeant = (node: string): boolean => !applies || controlPlane.includes(node) || cordoned.has(node);
  if (latest?.some((node) => !upgraded.has(node) && mayBeMeant(node))) return undefined;
  if (applies) return drained !== undefined && controlPlane.includes(drained) ? drained : controlPlane[0];
  return drained !== undefined && !upgraded.has(drained) ? drained : undefined;
}

function rememberUpgrade({ latest = [], upgraded }: Session, { text }: Instruction): void {
  if (UPGRADES.test(text)) for (const node of latest) upgraded.add(node);
}

export const markdown: MarkdownPart = {
  nextUpgradedNode,
  rememberUpgrade,
  mentionsUpgrade: ({ text }) => text.includes('kubeadm upgrade'),
};
