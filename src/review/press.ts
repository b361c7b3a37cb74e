import { nextTopic, withMaintenance } from './cluster/answers.js';
import { press as drain } from './cluster/drain-screen.js';
import { countUnsaved, followCluster, undo } from './cluster/staging.js';
import { isClusterScreen, isTable, tableScreen } from './cluster/state.js';
import { press as table } from './cluster/table-screen.js';
import { press as workload } from './cluster/workload-screen.js';
import { itemsOf } from './list.js';
import { typed } from './prompt.js';
import { accepting, press as accept } from './screens/accept.js';
import { press as accepted } from './screens/accepted.js';
import { press as diff } from './screens/diff.js';
import { exportScreen, press as exporting } from './screens/export.js';
import { press as finding } from './screens/finding.js';
import { choose, press as findings, rowOf } from './screens/findings.js';
import { press as runbook } from './runbook/screen.js';
import { press as standing } from './runbook/standing.js';
import { press as help } from './screens/help.js';
import { planAt, press as plan } from './screens/plan.js';
import { press as pods } from './screens/pods.js';
import { press as text } from './screens/text.js';
import { press as timeline } from './screens/timeline.js';
import { press as tries } from './screens/what-if.js';
import { markdownOf } from './markdown.js';
import {
  FINDINGS,
  RUNBOOK,
  type Next,
  isSnapshotOnly,
  opened,
  withNotice,
  type Screen,
  screenOf,
  shown,
  type State,
  stay,
  unfinished,
} from './state.js';
import { type TabName, TABS, whyHidden } from './tabs.js';
import { isPaste } from './key.js';
import { propertyClause } from '../engine/decision/properties.js';
import { propertyLines } from '../report/sections/properties.js';
import { paint } from '../report/text/paint.js';

/**
 * The next state and the effects of a key. Pure. Ctrl-C works everywhere. An open prompt gets the key first, then the visible
 * screen, then the global keys.
 */
export function press(given: State, key: string): Next {
  if (key === 'ctrl-c') return quit(given, 'Ctrl-C', given.leaving ?? countUnsaved(given.maintenance) + given.decisions.length === 0);
  if (key === 'ctrl-z') return { state: given, effects: [{ do: 'suspend' }] };
  const { notice: _, leaving, ...state } = given;
  const screen = screenOf(state);
  if (isPaste(key) && !state.prompt && screen.name !== 'accept') return withNotice(state, 'pasted text was ignored: no text field is open');
  const next = state.prompt
    ? typed(state, state.prompt, key)
    : (ofScreen(state, screen, key) ?? everywhere(state, screen, key, leaving ?? false));
  const asksAnew =
    next.state.maintenance !== state.maintenance || JSON.stringify(nextTopic(next.state)) !== JSON.stringify(nextTopic(state));
  return asksAnew ? { ...next, effects: [...next.effects, { do: 'ask' }] } : next;
}

function unsavedWork({ maintenance, decisions, tries }: State): { readonly what: string; readonly tabKey: number } | undefined {
  if (countUnsaved(maintenance) > 0) return { what: 'staged choices are', tabKey: 9 };
  if (decisions.length > 0) return { what: 'answers are', tabKey: 5 };
  return tries.length > 0 ? { what: `${tries.length}`, tabKey: 4 } : undefined;
}

function quit(state: State, key: string, isAtOnce: boolean): Next {
  const unsaved = unsavedWork(state);
  if (isAtOnce || !unsaved) return { state, effects: [{ do: 'quit' }] };
  return withNotice({ ...state, leaving: true }, `${unsaved.what} unsaved: ${key} again quits, ${unsaved.tabKey} then W saves`, true);
}

function ofScreen(state: State, screen: Screen, key: string): Next | undefined {
  switch (screen.name) {
    case 'findings':
      return findings(state, screen, key);
    case 'finding':
      return finding(state, screen, key);
    case 'timeline':
      return timeline(state, screen, key);
    case 'plan':
      return plan(state, screen, key);
    case 'pods':
      return pods(state, screen, key);
    case 'tries':
      return tries(state, screen, key);
    case 'runbook':
      return runbook(state, screen, key);
    case 'standing':
      return standing(state, screen, key);
    case 'nodes':
    case 'workloads':
    case 'waves':
    case 'staged':
      return table(state, screen, key);
    case 'workload':
      return workload(state, screen, key);
    case 'drain':
      return drain(state, screen, key);
    case 'accept':
      return accept(state, screen, key);
    case 'accepted':
      return accepted(state, screen, key);
    case 'diff':
      return diff(state, screen, key);
    case 'text':
      return text(state, screen, key);
    case 'export':
      return exporting(state, screen, key);
    case 'help':
      return help(state, screen, key);
  }
}

function everywhere(state: State, screen: Screen, key: string, leaving: boolean): Next {
  const numbered = TABS.find((one) => one.key === key);
  if (numbered) return tab(state, numbered.name);
  if (isClusterScreen(screen) && key === 'u') return stay(undo(state));
  if (isClusterScreen(screen) && key === 'W') return stay(withMaintenance(state, { saving: 'all' }));
  switch (key) {
    case 'esc':
    case 'backspace':
      return stay(state.stack.length > 1 ? back(state) : state);
    case 'q':
      return quit(state, 'q', leaving);
    case '?':
      return screen.name === 'help' ? stay(state) : opened(state, { name: 'help', top: 0 });
    case 't':
      return tab(state, 'timeline');
    case 'p':
      return tab(state, 'plan');
    case 'w':
      return tab(state, 'tries');
    case '[':
    case ']':
      return withItsCluster(state, (shown(state).report.timelines.length > 0 ? otherPlan : otherCluster)(state, key === ']' ? 1 : -1));
    case 'o':
      if (!state.tried && !state.trial) return withNotice(state, 'no trial changes: 4 lists the fixes');
      return withNotice(
        { ...state, shows: state.shows === 'tried' ? 'written' : 'tried' },
        state.shows === 'tried' ? 'without the trial changes' : 'with the trial changes',
      );
    case 'a':
      return ofFinding(state, (name) => accepting(state, name));
    case 'A':
      return screen.name === 'accepted' ? stay(state) : opened(state, { name: 'accepted', row: 0, top: 0 });
    case 'V':
      return openProperties(state);
    case 'm':
      return ofFinding(
        state,
        (name) =>
          later(state) ??
          opened(state, { name: 'text', title: 'Markdown', text: markdownOf(shown(state), name), file: 'finding.md', top: 0 }),
      );
    case 'F':
      return isClusterScreen(screen) || isSnapshotOnly(state.subject) ? tab(state, 'workloads') : { state, effects: [{ do: 'fix' }] };
    case 'x':
      return opened(state, exportScreen(state));
    default:
      return withNotice(state, 'no such key here: ? lists them');
  }
}

function openProperties(state: State): Next {
  const timeline = shown(state).report.timelines[state.timeline];
  if (state.decisions !== state.simulatedDecisions) return withNotice(state, 'no results yet: simulating with your answers');
  if (!timeline?.properties?.length) return withNotice(state, propertyClause(timeline ?? {}));
  const text = paint(propertyLines(timeline, state.size.columns), false);
  return opened(state, { name: 'text', title: 'Properties of the procedure', text, top: 0 });
}

/** Closes screens, but never the first. */
export const back = (state: State, by = 1): State => {
  const kept = state.stack.slice(0, Math.max(1, state.stack.length - by));
  return { ...state, stack: kept as unknown as State['stack'] };
};

/** Opens a tab. If it is already on the stack, the screens above it are closed. */
function tab(state: State, name: TabName): Next {
  // The workloads are known only once the nodes have been decided, which opening their table begins.
  const hidden = whyHidden(state, name === 'workloads' ? 'nodes' : name);
  if (hidden !== undefined) return withNotice(state, hidden);
  const from = screenOf(state);
  const against = from.name === 'finding' ? { against: from.finding } : {};
  const there = state.stack.findIndex((screen) => screen.name === name && !(screen.name === 'workloads' && screen.ofNodes));
  if (there >= 0) return stay({ ...state, stack: state.stack.slice(0, there + 1) as unknown as State['stack'] });
  const selected = shown(state).report.timelines[state.timeline];
  const screens = {
    findings: FINDINGS,
    runbook: RUNBOOK,
    nodes: tableScreen('nodes'),
    workloads: tableScreen('workloads'),
    waves: tableScreen('waves'),
    staged: tableScreen('staged'),
    timeline: momentOf(state),
    plan: selected ? planAt(state, selected, 0) : ({ name: 'plan', step: 0, top: 0 } as const),
    tries: { name: 'tries', row: 0, top: 0, below: 0, ...against },
  } as const;
  return opened(state, screens[name]);
}

/** The timeline at the start of the selected finding. */
function momentOf(state: State): Screen {
  const name = chosenOf(state);
  const { report, names } = shown(state);
  const finding = name === undefined ? undefined : report.findings[names.indexOf(name)];
  const begins = (finding?.impacts ?? []).flatMap((index) => report.timelines[state.timeline]?.impacts[index]?.from ?? []);
  return { name: 'timeline', at: begins.length === 0 ? 0 : Math.min(...begins), row: 0, top: 0, below: 0 };
}

function otherPlan(state: State, by: number): Next {
  const count = shown(state).report.timelines.length;
  if (count < 2) return withNotice(state, 'there is only one plan');
  const timeline = (state.timeline + by + count) % count;
  const { plan, cluster } = shown(state).report.timelines[timeline]!;
  const next = { ...state, timeline };
  const screen = screenOf(next);
  const at = screen.name === 'findings' ? choose(next, screen) : next;
  return withNotice(at, `${timeline + 1} of ${count}: ${plan} on ${cluster}`);
}

function otherCluster(state: State, by: number): Next {
  const { clusters } = state.subject;
  if (clusters.length < 2) return withNotice(state, 'there is no other plan or cluster');
  const timeline = (state.timeline + by + clusters.length) % clusters.length;
  return withNotice({ ...state, timeline }, `${timeline + 1} of ${clusters.length}: ${clusters[timeline]!.name}`);
}

/** The staged choices belong to one cluster, so another cannot be selected while some are unsaved. */
export function withItsCluster(before: State, { state }: Next): Next {
  const next = followCluster(state);
  return next !== state && countUnsaved(before.maintenance) > 0
    ? withNotice(before, 'save or undo the staged choices first', true)
    : stay(next);
}

/** A notice if results are still being computed and cannot be exported yet. */
function later(state: State): Next | undefined {
  const why = unfinished(state);
  return why === undefined ? undefined : withNotice(state, why, true);
}

function ofFinding(state: State, then: (name: string) => Next): Next {
  const name = chosenOf(state);
  return name === undefined ? withNotice(state, 'select a finding first: 1 lists them') : then(name);
}

/** The open finding, or the one selected in the list. A node table that covers both has no selected finding. */
function chosenOf(state: State): string | undefined {
  const screen = state.stack.findLast((one) => one.name === 'finding' || one.name === 'findings' || isTable(one));
  if (screen?.name === 'finding') return screen.finding;
  if (screen?.name !== 'findings') return undefined;
  const item = itemsOf(shown(state), screen, state.timeline)[rowOf(state, screen)];
  return item && !item.missing ? shown(state).names[item.index] : undefined;
}
