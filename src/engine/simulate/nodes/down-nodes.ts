import { hasTrait } from '../../../model/actions.js';
import { placeOf, type Place } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Batch } from '../plan/batches.js';

/** Group nodes of one class that a step has taken down. Group nodes are counted, not simulated individually. */
export interface DownBatch {
  readonly step: string;
  readonly nodeClass: string;
  readonly at: number;
  /** All nodes of the step's batch. */
  readonly parts: Batch['parts'];
  readonly batch: Batch;
  /** The plan continues while they are down. */
  readonly async: boolean;
  /** How many go down in total, and how many at the same time. */
  nodes: number;
  readonly concurrent: number;
  /** All nodes that the step takes down, including individually simulated hosts. */
  readonly all: number;
  /** How long each node is down, in milliseconds. Undefined if the step does not start them again. */
  readonly downtime: number | undefined;
  readonly place: Place;
  /** The process that stops, if the nodes themselves stay up. */
  readonly process?: string;
  /** They keep running without a network. */
  readonly isCut: boolean;
  /** They are drained and cordoned, so no pod is left to evict. */
  readonly isDrained: boolean;
}

/** The group nodes that are down now. */
export interface DownNodes {
  readonly all: readonly DownBatch[];
  /** Nodes that are being replaced or removed. They do not become NotReady, and their pods are rescheduled if they fit elsewhere. */
  readonly removed: readonly DownBatch[];
  readonly stop: (
    batch: Batch,
    step: ActionStep,
    id: string,
    at: number,
    lasts: number | undefined,
    isDrained: boolean,
    isPermanent: boolean,
  ) => void;
  /** Ends the downtime of a step: its nodes, or their replacements, are up. */
  readonly endStep: (id: string) => void;
  /** Starts a number of nodes of each class, whichever step stopped them. */
  readonly start: (classes: ReadonlyMap<string, number>) => void;
}

export function createDownNodes(): DownNodes {
  const downNodes: { all: DownBatch[]; removed: DownBatch[] } & Omit<DownNodes, 'all' | 'removed'> = {
    all: [],
    removed: [],
    stop(batch, step, id, at, lasts, isDrained, isPermanent) {
      const { classes, parts, rounds, count: all } = batch;
      for (const [nodeClass, count] of classes)
        downNodes[isPermanent ? 'removed' : 'all'].push({
          step: id,
          nodeClass,
          at,
          parts,
          batch,
          async: step.async === true,
          nodes: count,
          all,
          concurrent: Math.ceil(count / rounds),
          downtime: lasts === undefined ? undefined : lasts / rounds,
          isDrained,
          isCut: step.action === 'disconnect',
          ...(hasTrait(step.action, 'restartsProcess') && { process: step.component! }),
          place: placeOf(step, step.mode === undefined ? 'action' : 'mode'),
        });
    },
    endStep(id) {
      const isDown = ({ step, downtime }: DownBatch) => step !== id || downtime === undefined;
      downNodes.all = downNodes.all.filter(isDown);
      downNodes.removed = downNodes.removed.filter(isDown);
    },
    start(classes) {
      for (const [nodeClass, count] of classes) {
        let left = count;
        for (const down of [...downNodes.all, ...downNodes.removed]) {
          if (down.nodeClass !== nodeClass) continue;
          const started = Math.min(left, down.nodes);
          down.nodes -= started;
          left -= started;
        }
      }
      downNodes.all = downNodes.all.filter(({ nodes }) => nodes > 0);
      downNodes.removed = downNodes.removed.filter(({ nodes }) => nodes > 0);
    },
  };
  return downNodes;
}
