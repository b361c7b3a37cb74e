/** The tabs, and which of them have something to show. */
import { selectedCluster } from './cluster/answers.js';
import { hasWorkloadRows } from './cluster/tables.js';
import { noTimelineReason } from './no-timeline.js';
import { runbookOf } from './runbook/items.js';
import { isSnapshotOnly, shown, type State } from './state.js';

export const TABS = [
  { key: '1', title: 'Findings', name: 'findings' },
  { key: '2', title: 'Timeline', name: 'timeline' },
  { key: '3', title: 'Plan', name: 'plan' },
  { key: '4', title: 'What if', name: 'tries' },
  { key: '5', title: 'Runbook', name: 'runbook' },
  { key: '6', title: 'Nodes', name: 'nodes' },
  { key: '7', title: 'Workloads', name: 'workloads' },
  { key: '8', title: 'Waves', name: 'waves' },
  { key: '9', title: 'Staged', name: 'staged' },
] as const;

export type TabName = (typeof TABS)[number]['name'];

/** Why a tab is not shown. Undefined if it has content. */
export function whyHidden(state: State, name: TabName): string | undefined {
  const subject = shown(state);
  switch (name) {
    case 'findings':
      return isSnapshotOnly(subject) && subject.report.findings.length === 0 ? 'there are no findings about the input' : undefined;
    case 'timeline':
    case 'plan':
    case 'tries':
      return subject.report.timelines.length === 0 ? noTimelineReason(subject) : undefined;
    case 'runbook':
      return runbookOf(state.subject, state.timeline) ? undefined : 'the plan is no script, playbook or runbook';
    case 'nodes':
    case 'waves':
      return selectedCluster(state)?.hasPods ? undefined : 'the input has no pods with their nodes';
    case 'workloads':
      return hasWorkloadRows(state) ? undefined : 'no workload stands in the way';
    case 'staged':
      return state.maintenance.staged.length > 0 ? undefined : 'nothing is staged';
  }
}

/** The tabs of the title. They depend only on the input, so they are the same on every screen. */
export function titledTabs(state: State): (typeof TABS)[number][] {
  const has = (name: TabName): boolean => whyHidden(state, name) === undefined;
  return TABS.filter(({ name }) => has(name === 'workloads' || name === 'staged' ? 'nodes' : name));
}
