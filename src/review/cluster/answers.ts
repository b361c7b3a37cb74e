/** What the visible screen still has to ask about its cluster, and what has been answered. */
import { worstNodeFirst } from '../../engine/decision/node-order.js';
import { memoize } from '../../model/memoize.js';
import type { NodeRow, Obstacle, Offer } from '../../model/staging.js';
import { allows } from '../../model/toleration.js';
import { isEqual } from '../../model/values.js';
import { screenOf, type State } from '../state.js';
import type { ReviewedCluster } from '../subject.js';
import type { Answers, Failure, Question, Topic } from './questions.js';
import { isClusterScreen, type Maintenance } from './state.js';

/** The cluster of the selected plan. Without plans, the selection counts clusters. */
export function selectedCluster({ subject: { report, clusters }, timeline }: State): ReviewedCluster | undefined {
  const planned = report.timelines[timeline]?.cluster;
  return planned === undefined ? (clusters[timeline] ?? clusters[0]) : clusters.find(({ name }) => name === planned);
}

export const withMaintenance = (state: State, change: Partial<Maintenance>): State => ({
  ...state,
  maintenance: { ...state.maintenance, ...change },
});

export const keyOfTopic = (topic: Topic): string =>
  `${topic.asks} ${topic.asks === 'drain' ? topic.nodes.join() : topic.asks === 'offers' ? topic.workload : ''}`;

/** Undefined while the answer is pending, or while the files are reloaded. `about` is a workload, or nodes with commas between them. */
export const answerTo = <Asks extends keyof Answers>(
  { maintenance, stale }: State,
  asks: Asks,
  about = '',
): Answers[Asks] | Failure | undefined =>
  stale ? undefined : (maintenance.answers.get(`${asks} ${about}`) as Answers[Asks] | Failure | undefined);

export const unlessFailed = <T extends object>(answer: T | Failure | undefined): T | undefined =>
  answer && !('why' in answer) ? answer : undefined;

/** Every node that has been decided, worst first. The result of an opened drain replaces its row, which may be that of the quick check. */
export const nodeRows = memoize(({ rows, outdated, answers }: Maintenance): readonly NodeRow[] => {
  const opened = [...answers.values()].flatMap((answer) => ('row' in answer && answer.row.nodes.length === 1 ? answer.row : []));
  return [...new Map([...outdated, ...rows.values(), ...opened].map((row) => [row.name, row])).values()].sort(worstNodeFirst);
});

function settles({ choice, obstacle }: Offer, { workload, topic, harm }: Obstacle): boolean {
  if (choice.kind === 'tolerate' && choice.entries?.some((entry) => isEqual(entry, harm.entries?.[0]))) return true;
  if (choice.kind === 'tolerate')
    return obstacle?.workload === workload && harm.needs !== undefined && allows(choice.allowance, harm.needs);
  // That a workload may run as several pods only leads to a remedy.
  return obstacle?.topic === topic && (choice.kind !== 'declare' || choice.fact !== 'scalable');
}

/** The harms of the last waves, except those for which something has been staged since. */
export function harmsOfWaves({ lastWaves, staged }: Maintenance): readonly Obstacle[] {
  const later = staged.filter((offer) => !lastWaves?.staged.includes(offer));
  return lastWaves?.obstacles.filter((obstacle) => !later.some((offer) => settles(offer, obstacle))) ?? [];
}

/** After a reload or a choice, nothing that has been answered still holds. */
export const withoutAnswers = (state: State): State =>
  withMaintenance(state, { answers: new Map(), rows: new Map(), outdated: nodeRows(state.maintenance), saving: undefined });

export const withRows = (state: State, rows: readonly NodeRow[]): State =>
  withMaintenance(state, { rows: new Map([...state.maintenance.rows, ...rows.map((row) => [row.name, row] as const)]) });

/** What the user looks at comes before the table of nodes. The waves cannot be interrupted, so they are simulated only on demand. */
function neededTopics(state: State): Topic[] {
  const [screen, { maintenance }] = [screenOf(state), state];
  const { saving } = maintenance;
  const topics: Topic[] = [];
  if (screen.name === 'waves' || (screen.name === 'export' && screen.ofWaves) || saving === 'all') topics.push({ asks: 'waves' });
  if (saving) topics.push({ asks: 'files', onlySettings: saving === 'settings' });
  if (screen.name === 'drain') topics.push({ asks: 'drain', nodes: screen.nodes });
  if (screen.name === 'workload') {
    const { workload, nodes } = screen;
    topics.push({ asks: 'offers', workload, nodes, ofWaves: harmsOfWaves(maintenance).filter((one) => one.workload === workload) });
  }
  if (state.stack.some(isClusterScreen)) topics.push({ asks: 'nodes' });
  if (screen.name === 'workloads' && answerTo(state, 'nodes'))
    topics.push({
      asks: 'recommendations',
      nodes: nodeRows(maintenance).flatMap(({ name, obstacles }) => (obstacles.length > 0 ? name : [])),
    });
  return topics;
}

/** Whether a key makes a choice on an answer that is still pending. That key and all later ones wait, so that a reason stays text. */
export function awaitsAnswer(state: State, key: string): boolean {
  const screen = screenOf(state);
  if (state.prompt) return false;
  if (screen.name === 'export') return screen.ofWaves === true && key === 'enter' && !answerTo(state, 'waves');
  if (screen.name === 'workload') return [' ', 'enter', 't'].includes(key) && !answerTo(state, 'offers', screen.workload);
  if (screen.name !== 'workloads') return false;
  return key === 'R' ? !answerTo(state, 'recommendations') : ['t', 'T', 'n'].includes(key) && !answerTo(state, 'nodes');
}

export const nextTopic = (state: State): Topic | undefined =>
  neededTopics(state).find((topic) => !state.maintenance.answers.has(keyOfTopic(topic)));

export function questionOf(state: State, topic: Topic): Question {
  const { subject, maintenance } = state;
  const selected = selectedCluster(state);
  return {
    ...topic,
    cluster: subject.clusters.length > 1 ? selected?.name : undefined,
    configFile: subject.configFor(selected?.file ?? '').file,
    choices: maintenance.staged.map(({ choice }) => choice),
  };
}
