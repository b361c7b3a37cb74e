/** The first line of every screen: the tabs, and the counts of the findings or of the nodes. */
import { sumOf, countBy } from '../../model/collections.js';
import { RESULTS } from '../../model/decision.js';
import { RESULT_STYLES } from '../../report/maintenance/drainable.js';
import { escape } from '../../model/escape.js';
import { type Line, line } from '../../report/text/paint.js';
import { plural } from '../../model/list.js';
import { nodeRows, selectedCluster } from '../cluster/answers.js';
import { isClusterScreen, isTable } from '../cluster/state.js';
import { isSnapshotOnly, type Screen, screenOf, shown, type State, FINDINGS } from '../state.js';
import { type TabName, TABS, whyHidden } from '../tabs.js';
import { ends } from './row.js';
import { isCountedSeparately } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { acceptedIn } from '../../report/findings/grouping.js';
import { itemsOf } from '../list.js';

const PARENTS: Partial<Record<Screen['name'], TabName>> = { finding: 'findings', drain: 'nodes', workload: 'workloads' };

const SPECIAL: Partial<Record<Screen['name'], string>> = {
  accept: 'Accept a finding',
  accepted: 'Accepted findings',
  pods: 'Pods of a step',
  export: 'Export',
  help: 'Help',
};

const tabOf = ({ name }: Screen): (typeof TABS)[number] | undefined => TABS.find((tab) => tab.name === (PARENTS[name] ?? name));

/** The screens of a plan show its tabs, and those of a cluster its own and the way back. */
function tabsOf(state: State): Line {
  const screen = screenOf(state);
  const here = tabOf(screen);
  if (!here) return line(` ${screen.name === 'text' || screen.name === 'diff' ? screen.title : (SPECIAL[screen.name] ?? '')} `, 'bold');
  const [ofPlan, ofCluster] = [TABS.filter((tab) => !isTable(tab)), TABS.filter((tab) => isTable(tab))];
  const tabs = isClusterScreen(screen) || isSnapshotOnly(shown(state)) ? [...ofCluster, TABS[0]] : ofPlan;
  return tabs
    .filter((tab) => tab === here || whyHidden(state, tab.name) === undefined)
    .flatMap((tab) => (tab === here ? line(`[${tab.key} ${tab.title}]`, 'bold') : line(` ${tab.key} ${tab.title} `, 'dim')));
}

const widthOf = (pieces: Line): number => sumOf(pieces, ({ text }) => text.length);

/** The number of nodes with each result, or if that does not fit, of the safe ones. */
function resultCounts(state: State, room: number): Line {
  const rows = nodeRows(state.maintenance);
  const countOf = (wanted: string): number => rows.filter(({ result }) => result === wanted).length;
  const all = RESULTS.filter((result) => countOf(result) > 0).flatMap((result, index) => [
    { text: index === 0 ? '' : ', ' },
    ...line(`${countOf(result)} ${result}`, RESULT_STYLES[result]),
  ]);
  return widthOf(all) < room
    ? all
    : line(`${countOf('safe')} of ${selectedCluster(state)?.nodes ?? rows.length} safe`, rows[0] && RESULT_STYLES[rows[0].result]);
}

/** The counts of the selected plan alone. */
function countsOfPlan(state: State): Pick<Report['summary'], 'error' | 'warning' | 'suppressed'> {
  const { report } = shown(state);
  const timeline = report.timelines[state.timeline];
  if (!timeline || report.timelines.length === 1) return report.summary;
  const listed = itemsOf(shown(state), FINDINGS, state.timeline).map(({ index }) => report.findings[index]!);
  const counts = countBy(
    listed.filter((finding) => isCountedSeparately(finding, report.findings)),
    ({ severity }) => severity,
  );
  return { error: counts.get('error') ?? 0, warning: counts.get('warning') ?? 0, suppressed: acceptedIn(report, timeline).length };
}

function findingCounts(state: State): Line {
  const { error, warning, suppressed } = countsOfPlan(state);
  const changes = state.tried
    ? `WITH ${plural(state.tries.length, 'change').toUpperCase()} `
    : state.trial && 'AS WRITTEN, SIMULATING CHANGES ';
  return [
    ...(state.shows === 'tried' && changes ? line(changes, 'warning') : []),
    ...line(plural(error, 'error'), error > 0 ? 'error' : undefined),
    { text: ', ' },
    ...line(plural(warning, 'warning'), warning > 0 ? 'warning' : undefined),
    ...(suppressed > 0 ? [{ text: `, ${suppressed} accepted` }] : []),
  ];
}

/** Whether the innermost open tab is about a cluster, as opposed to a plan. */
export const showsCluster = ({ stack }: State): boolean => isClusterScreen(stack.findLast(tabOf) ?? stack[0]);

export function title(state: State): Line {
  const { columns } = state.size;
  const [tabs, ellipsis] = [tabsOf(state), state.look.unicode ? '…' : '...'];
  if (showsCluster(state)) return ends(tabs, resultCounts(state, columns - widthOf(tabs)), columns, ellipsis);
  const { timelines } = shown(state).report;
  const at = timelines[state.timeline];
  const isWide = columns >= 100;
  const several = timelines.length > 1 ? ` (${state.timeline + 1}/${timelines.length} [ ])` : '';
  const name = at === undefined ? '' : `${escape(at.plan)}${isWide ? ` on ${escape(at.cluster)}` : ''}${several}`;
  if (isWide) return ends(tabs, [{ text: `${name}  ` }, ...findingCounts(state)], columns, ellipsis);
  return ends([...tabs, ...line(`  ${name}`, 'dim')], findingCounts(state), columns, ellipsis);
}
