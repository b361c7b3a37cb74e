import { type Evidence, PUBLISHED_CHANGE } from '../../../model/finding.js';
import { memoize } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import { type Assessment, assess } from '../changes/assess.js';
import { describeHazard, describeTarget, mergeHazards } from '../changes/hazard.js';
import { commandsUpTo, componentUpgrades, type PlannedUpgrade } from '../facts/component-upgrades.js';
import { relation, type Row, type World } from '../relation.js';

const NOT_READ = 'upgrade/notes-not-read';

/** Each upgrade of a phase, with what its published changes mean for the cluster as it is then. */
export const assessedUpgrades = memoize((world: World): readonly (PlannedUpgrade & Assessment)[] =>
  componentUpgrades(world).map((upgrade) => ({ ...upgrade, ...assess(upgrade, world.inventory, commandsUpTo(upgrade.execution, world)) })),
);

const fields = {
  step: { type: 'string', what: "the step's id" },
  component: { type: 'string', what: 'the component that the step upgrades' },
  to: { type: 'string', what: 'its version after the step; empty if unknown' },
  id: { type: 'string', what: 'the change; empty in a row about what is not known' },
  rule: { type: 'string', what: 'the built-in rule that reports the row' },
  isKnown: { type: 'bool', what: 'true, or unknown in a row about what was not checked' },
  severity: { type: 'string', what: 'error if the inputs prove a failure, otherwise warning', words: ['error', 'warning'] },
  objects: { type: 'list<string>', what: 'the objects that use what changes' },
  message: { type: 'string', what: 'what the step brings, and what that breaks' },
} as const;

/** These have rules of their own, whose fingerprints are released. */
const RULES_OF_WAYS: Partial<Record<PlannedUpgrade['way'], string>> = {
  distribution: 'upgrade/bundled-component',
  platform: 'upgrade/platform-change',
};

function rowsOf(upgrade: PlannedUpgrade & Assessment): Row<typeof fields>[] {
  const { execution, component, to = '', way, hazards, unchecked, doubt } = upgrade;
  const place: Place = placeOf(execution.step, execution.action === 'upgrade' ? 'to' : 'action');
  const row = { place, of: component.title, steps: [execution.id] };
  const base = {
    step: execution.id,
    component: component.component,
    to,
    id: '',
    rule: PUBLISHED_CHANGE,
    isKnown: true,
    severity: 'warning',
    objects: [],
    message: '',
  };
  const found = mergeHazards(hazards, 'id').map((hazard): Row<typeof fields> => {
    const { id, severity, objects, source, remedy } = hazard;
    const rule = RULES_OF_WAYS[way] ?? ((to && hazard.rule) || PUBLISHED_CHANGE);
    const message = `step ${execution.id} brings ${describeHazard(upgrade, hazard)}`;
    const uses = objects.map((object): Evidence => ({ place: object.place, label: 'uses what changes' }));
    return {
      ...row,
      values: { ...base, id, rule, severity, objects: objects.map(({ name }) => name), message },
      chain: [{ place, label: 'brings the change' }, ...uses],
      references: [source],
      remedies: { [PUBLISHED_CHANGE]: remedy },
    };
  });
  const message = `step ${execution.id} brings ${describeTarget(upgrade)}, whose changes are unknown: ${doubt}`;
  return [
    ...found,
    ...unchecked.map((reason) => ({ ...row, values: { ...base, isKnown: undefined }, unusable: { isKnown: reason } })),
    ...(doubt === undefined ? [] : [{ ...row, values: { ...base, rule: NOT_READ, message } }]),
  ];
}

export const publishedChange = relation({
  name: 'publishedChange',
  what: 'A published change that the cluster uses, at the step that brings it. Further rows stand for what is not known about an upgrade.',
  example: 'publishedChange.component == "cilium" && publishedChange.id != ""',
  fields,
  rows: (world) => assessedUpgrades(world).flatMap(rowsOf),
});
