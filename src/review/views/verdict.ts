/** The second line of every screen: the verdict on the selected plan or cluster, with its reason. */
import { memoize } from '../../model/memoize.js';
import type { Report } from '../../model/report.js';
import { type Group, groupsOf } from '../../report/findings/grouping.js';
import { withReadableNames } from '../../report/findings/readable-names.js';
import { verdictOf } from '../../report/sections/verdict.js';
import type { Headline } from '../../report/text/headline.js';
import { type Line, line } from '../../report/text/paint.js';
import { isTable, tableScreen } from '../cluster/state.js';
import { listingOf } from '../cluster/tables.js';
import { isSnapshotOnly, shown, type State, screenOf } from '../state.js';
import { showsCluster } from './title.js';

const headlineOfPlan = memoize((original: Report) => {
  const report = withReadableNames(original);
  const groups = groupsOf(report);
  const headlineOfGroup = memoize((group: Group) => verdictOf(group, report));
  return (index: number): Headline => headlineOfGroup(groups[index] ?? groups[0]!);
});

function clusterVerdict(state: State): Line {
  const table = state.stack.filter(isTable).findLast(({ name }) => name !== 'staged') ?? tableScreen('nodes');
  const isExport = state.stack.some((screen) => screen.name === 'export' && screen.ofWaves);
  const { verdict, style } = listingOf(state, isExport ? tableScreen('waves') : table);
  return verdict === undefined ? line('No verdict yet.', 'dim') : line(verdict, style);
}

export function verdictLine(state: State): Line {
  if (showsCluster(state) || isSnapshotOnly(state.subject)) return clusterVerdict(state);
  const subject = (screenOf(state).name === 'tries' ? state.tried : undefined) ?? shown(state);
  if (state.decisions !== state.simulatedDecisions) return line('No verdict yet: simulating with your answers.', 'dim');
  const lead = subject === state.tried ? 'With the changes, ' : '';
  const { words, more, grade } = headlineOfPlan(subject.report)(state.timeline);
  return line(`${lead}${words}${more}`, grade === 'bold' ? 'good' : grade);
}
