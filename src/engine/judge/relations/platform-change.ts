import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import { breakingChanges } from '../../../kubernetes/platforms/breaking-changes.js';
import { remediesIn } from '../../../kubernetes/versions/remedies.js';
import { callsOf, type Remedy } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { PlatformChange } from '../../../kubernetes/platforms/change.js';
import { type VersionedStep, versionHistory } from '../facts/version-history.js';
import { relation } from '../relation.js';
import type { ActionStep } from '../../../model/plan.js';

export const platformChange = relation({
  name: 'platformChange',
  what: 'An object that is affected by a breaking change of a managed platform, at the step that triggers the change.',
  example: '!platformChange.resolved',
  fields: {
    id: {
      type: 'string',
      what: 'the change',
      get words() {
        return breakingChanges().map(({ id }) => id);
      },
    },
    step: { type: 'string', what: "the step's id" },
    object: { type: 'string', what: 'the affected object, as namespace/name' },
    severity: { type: 'string', what: 'error if the inputs prove it, otherwise warning', words: ['error', 'warning'] },
    resolved: { type: 'bool', what: 'whether an earlier step applies the remedy' },
    effect: { type: 'string', what: 'what breaks' },
    remedy: { type: 'string', what: 'how to prevent it' },
    source: { type: 'string', what: 'where it is described' },
  },
  rows(world) {
    const { inventory } = world.whole ?? world;
    const history = versionHistory(world);
    return breakingChanges().flatMap(({ isPlatform, trigger, affected, resolvedBy, ...description }) => {
      const index = history.findIndex((step) => triggers(step, trigger, inventory));
      const execution = history[index]?.execution;
      if (!execution || !world.timeline.steps.includes(execution) || !inventory.nodes.some(isPlatform)) return [];
      const resolved = history.slice(0, index).some(({ execution: { step } }) => remediesOf(step).includes(resolvedBy));
      return affected(inventory).map((object) => ({
        values: { ...description, step: execution.id, object: qualifiedName(object), resolved },
        place: placeOf(execution.step, 'action'),
        places: { object: placeOf(object) },
        remedies: { 'upgrade/platform-change': `${description.remedy}.` },
        of: qualifiedName(object),
        steps: [execution.id],
      }));
    });
  },
});

const remediesOf = (step: ActionStep): readonly Remedy[] =>
  step.component === undefined ? callsOf(step).flatMap(({ remedies = [] }) => remedies) : remediesIn([step.action, step.component]);

function hasReached(version: string, minor: string): boolean {
  const parsed = parseVersion(version);
  return !!parsed && compareMinors(parsed, parseVersion(minor)!) >= 0;
}

/** A provider command creates a pool with the default image, whereas a written `add` step may extend an existing pool. */
const createsPool = (step: ActionStep): boolean => step.at.fields?.['action'] === 'command';

function triggers(
  { execution: { step }, before, after }: VersionedStep,
  trigger: PlatformChange['trigger'],
  { nodes }: Inventory,
): boolean {
  if ('kubernetes' in trigger) return !hasReached(before, trigger.kubernetes) && hasReached(after, trigger.kubernetes);
  if (step.action !== 'add' || nodes.every(({ osImage }) => osImage?.startsWith(trigger.osImage))) return false;
  return step.osImage?.startsWith(trigger.osImage) ?? (createsPool(step) && hasReached(after, trigger.defaultSince));
}
