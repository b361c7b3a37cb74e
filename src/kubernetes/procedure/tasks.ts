/** Combines the commands for several nodes, and tracks what an abort has to restore. */
import { type Command, isPerNode } from '../platforms/command.js';

/** A command and the nodes that need it. It runs once for all of them unless it is per node. */
export interface Task {
  readonly command: Command;
  readonly nodes: readonly string[];
}

/** What a command does, without its step's identity. */
export const identityOf = ({ title, text, host, bootId, holds }: Command): string => JSON.stringify([title, text, host, bootId, holds]);

/** Merges the commands of each node into one list that keeps every node's order. Without nodes, `render` is called with an empty name. */
export function tasksOf(nodes: readonly string[], render: (node: string) => readonly Command[]): Task[] {
  if (nodes.length === 0) return render('').map((command) => ({ command, nodes }));
  const merged: { id: string; command: Command; nodes: string[] }[] = [];
  for (const node of nodes) {
    let next = 0;
    let fresh: typeof merged = [];
    for (const command of render(node)) {
      const id = identityOf(command);
      const index = merged.findIndex((task, at) => at >= next && task.id === id);
      if (index < 0) {
        fresh.push({ id, command, nodes: [node] });
        continue;
      }
      merged[index]!.nodes.push(node);
      merged.splice(index, 0, ...fresh);
      next = index + fresh.length + 1;
      fresh = [];
    }
    merged.push(...fresh);
  }
  return merged.map(({ command, nodes: own }) => ({ command, nodes: own }));
}

/** The task that reverts what is held under a name. */
export interface Hold extends Task {
  readonly name: string;
}

/** The holds while a task runs, newest first. They include its own, because an abort may come at any moment. */
export function holdsDuring(holds: readonly Hold[], { command: { undo, holds: name }, nodes }: Task): readonly Hold[] {
  return undo && name !== undefined ? withHold(holds, { name, command: undo, nodes }) : holds;
}

export function withHold(holds: readonly Hold[], hold: Hold): readonly Hold[] {
  const same = holds.find(({ name, command }) => name === hold.name && identityOf(command) === identityOf(hold.command));
  if (!same) return [hold, ...holds];
  return holds.map((one) => (one === same ? { ...same, nodes: [...new Set([...same.nodes, ...hold.nodes])] } : one));
}

/** The holds once a task has succeeded. An empty name releases all that concerns its nodes. */
export function holdsAfter(holds: readonly Hold[], task: Task): readonly Hold[] {
  const { releases } = task.command;
  const during = holdsDuring(holds, task);
  if (releases === undefined) return during;
  const released = new Set(task.nodes);
  return during.flatMap((hold) => {
    if (!hold.name.startsWith(releases)) return [hold];
    if (!isPerNode(hold.command)) return releases === '' ? [hold] : [];
    const nodes = hold.nodes.filter((node) => !released.has(node));
    return nodes.length > 0 ? [{ ...hold, nodes }] : [];
  });
}
