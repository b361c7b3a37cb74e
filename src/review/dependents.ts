/** The tree of `premortem impact` for the objects that a finding is about. */
import { API, DNS } from '../kubernetes/dependencies/entity.js';
import { type EntityId } from '../model/edge.js';
import { findEntities } from '../kubernetes/dependencies/find-entity.js';
import { graphOf } from '../kubernetes/dependencies/graph.js';
import { impactOf } from '../kubernetes/dependencies/impact.js';
import type { Finding } from '../model/finding.js';
import { kindHas } from '../model/impacts/kinds.js';
import type { Inventory } from '../model/inventory.js';
import type { Impact, Timeline } from '../model/timeline.js';
import { gapLines, impactLines } from '../report/impact/tree.js';
import { joinSections, line, paint } from '../report/text/paint.js';
import { type Next, opened, shown, type State, withNotice } from './state.js';
import { timelineOf } from './views/finding.js';
import { NOTHING_TO_MASK } from '../source/secrets/masker.js';
import { trialLines } from '../report/sections/trials.js';

const MAX_TREES = 5;

function entitiesOfImpact({ kind, target }: Impact, inventory: Inventory): EntityId[] {
  if (kind === 'dns-resolution') return [DNS];
  if (kindHas(kind, 'affectsControlPlane')) return [API];
  // A target is a name, which may be followed by a qualifier.
  return target === undefined ? [] : findEntities(inventory, target.split(' ')[0]!);
}

/** What an outage affects, or else the nodes of the finding's steps. */
function entitiesOf({ impacts = [], steps = [] }: Finding, timeline: Timeline, inventory: Inventory): EntityId[] {
  const distinct = new Map(impacts.flatMap((index) => timeline.impacts[index] ?? []).map((impact) => [impact.target, impact]));
  const affected = [...distinct.values()].slice(0, MAX_TREES + 1).flatMap((impact) => entitiesOfImpact(impact, inventory));
  if (affected.length > 0) return [...new Set(affected)];
  const nodes = new Set(timeline.steps.filter(({ id, step }) => steps.includes(id) || steps.includes(step.id)).flatMap((one) => one.nodes));
  return [...nodes].slice(0, MAX_TREES + 1).flatMap((node) => findEntities(inventory, node));
}

export function openDependents(state: State, finding: Finding): Next {
  const subject = shown(state);
  const timeline = timelineOf(subject, finding);
  const inventory = timeline && subject.simulated[subject.report.timelines.indexOf(timeline)]?.inventory;
  const entities = timeline && inventory ? entitiesOf(finding, timeline, inventory) : [];
  if (!inventory || entities.length === 0) return withNotice(state, 'this finding names no node, workload or Service');
  const options = { width: state.size.columns, unicode: state.look.unicode };
  const { locate, mask = NOTHING_TO_MASK } = subject.sources;
  const sections = [
    trialLines(subject.report, state.size.columns),
    ...entities.slice(0, MAX_TREES).map((id) => impactLines(mask(impactOf(inventory, id)), locate, options)),
    entities.length > MAX_TREES ? [line('For the other objects, run `premortem impact OBJECT`.')] : [],
    gapLines(graphOf(inventory).gaps),
  ];
  return opened(state, {
    name: 'text',
    title: 'What relies on it',
    text: paint(joinSections(sections), false),
    file: 'impact.txt',
    top: 0,
  });
}
