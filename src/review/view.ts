import { cells } from '../report/text/escape.js';
import { escape } from '../model/escape.js';
import { type Line, line } from '../report/text/paint.js';
import { wrap } from '../report/text/wrap.js';
import { selectedCluster } from './cluster/answers.js';
import { view as drain } from './cluster/drain-screen.js';
import { view as table } from './cluster/table-screen.js';
import { presetExpiryOf } from './cluster/tolerating.js';
import { view as workload } from './cluster/workload-screen.js';
import { uniqueBy } from '../model/collections.js';
import { type KeyHelp, KEYS, keyWords } from './keys.js';
import { describeTypedEnd } from './expiry.js';
import { asksReason, choicesOf } from './prompt.js';
import { bodyRows, type Busy, type Prompt, type RunbookScreen, type Screen, screenOf, type State } from './state.js';
import { view as accept } from './views/accept.js';
import { view as accepted } from './views/accepted.js';
import { view as diff } from './views/diff.js';
import { view as exporting } from './views/export.js';
import { view as findings } from './views/findings.js';
import { findingLines } from './views/finding.js';
import { actionsAt } from './runbook/actions.js';
import { cursorOf } from './runbook/cursor.js';
import { view as standing } from './runbook/standing.js';
import { view as runbook } from './runbook/view.js';
import { view as help } from './views/help.js';
import { view as plan } from './views/plan.js';
import { view as pods } from './views/pods.js';
import { exactly, filled } from './views/row.js';
import { view as text } from './views/text.js';
import { view as timeline } from './views/timeline.js';
import { view as tries } from './views/what-if.js';
import { headingOf, noticeLine, statusLine, title } from './views/title.js';
import { TABS } from './tabs.js';
import { verdictLine } from './views/verdict.js';

/** The whole screen: title, verdict, body, notice or prompt, and keys. It has exactly the size of the terminal. Pure. */
export function view(state: State): Line[] {
  const { size, look } = state;
  const mark = look.unicode ? '…' : '...';
  const status = statusLines(state);
  // A notice of several lines covers the end of the body until the next key.
  const rows = bodyRows(size);
  const lines = [
    title(state),
    [...headingOf(state), ...verdictLine(state)],
    ...filled(body(state, screenOf(state)), rows).slice(0, Math.max(1, rows + 1 - status.length)),
    ...status,
    keys(state),
  ];
  return lines.slice(0, size.rows).map((one) => exactly(one, size.columns, mark));
}

function body(state: State, screen: Screen): Line[] {
  switch (screen.name) {
    case 'findings':
      return findings(state, screen);
    case 'finding':
      return findingLines(state, screen).lines.slice(screen.top, screen.top + bodyRows(state.size)) as Line[];
    case 'timeline':
      return timeline(state, screen);
    case 'plan':
      return plan(state, screen);
    case 'pods':
      return pods(state, screen);
    case 'tries':
      return tries(state, screen);
    case 'runbook':
      return runbook(state, screen);
    case 'standing':
      return standing(state, screen);
    case 'nodes':
    case 'workloads':
    case 'waves':
    case 'staged':
      return table(state, screen);
    case 'workload':
      return workload(state, screen);
    case 'drain':
      return drain(state, screen);
    case 'accept':
      return accept(state, screen);
    case 'accepted':
      return accepted(state, screen);
    case 'diff':
      return diff(state, screen);
    case 'text':
      return text(state, screen);
    case 'export':
      return exporting(state, screen);
    case 'help':
      return help(state, screen);
  }
}

const PROMPTS: Readonly<Record<Prompt['asks'], { readonly lead: string; readonly enter: string; readonly hint?: string }>> = {
  search: { lead: '/', enter: 'keep' },
  try: { lead: 'try: ', enter: 'try it' },
  file: { lead: 'save to: ', enter: 'show the diff' },
  reason: { lead: 'reason: ', enter: 'stage it' },
  run: { lead: 'run for each node: ', enter: 'stage it' },
  'max-wave': { lead: 'most nodes of a wave: ', enter: 'stage it' },
  acceptance: { lead: 'reason: ', enter: 'accept it' },
  stops: { lead: 'it stops ', enter: 'answer', hint: 'NODE, kubelet on NODE, or NAMESPACE/NAME' },
  waits: { lead: 'it waits for ', enter: 'answer', hint: 'or a duration' },
  everywhere: { lead: 'in all runbooks, it ', enter: 'answer' },
  correction: { lead: 'correct: ', enter: 'correct it', hint: 'any of action=NAME nodes=A,B batch=N|all' },
};

/** Most rows that one notice takes. */
const NOTICE_ROWS = 6;

function aboutPrompt(prompt: Prompt): string | undefined {
  const { proposal, about, text } = prompt;
  if (!asksReason(prompt) || proposal?.offers.length === 0) return proposal?.summary ?? about;
  return `${proposal?.summary ?? about} ${describeTypedEnd(text, proposal && presetExpiryOf(proposal.offers))}`;
}

/** The prompt, the notice or the progress line. A notice is wrapped instead of cut. */
function statusLines(state: State): Line[] {
  const { prompt, notice, size } = state;
  const rowsOf = (message: string | undefined): string[] => (message ? wrap(message, size.columns) : []);
  // What a reason would grant is never cut, and stays in view beside a notice.
  const wrapped = [...rowsOf(prompt && aboutPrompt(prompt)), ...rowsOf(notice?.text).slice(0, NOTICE_ROWS)];
  if (notice && !prompt) {
    const rows = wrapped.map((text) => line(text, notice.bad ? 'warning' : 'bold'));
    return rows.length === 1 ? [noticeLine(state, rows[0]!)] : rows;
  }
  const decided = state.busy?.with === 'nodes' && { far: `${state.maintenance.rows.size} of ${selectedCluster(state)?.nodes ?? '?'}` };
  if (!prompt) return [statusLine(state, state.busy && busyWords({ ...state.busy, ...decided }))];
  const { lead, hint = '' } = PROMPTS[prompt.asks];
  const hints = notice ? '' : prompt.asks === 'try' ? choicesOf(state, prompt.text).slice(0, 8).join('  ') : hint;
  const room = state.size.columns - cells(escape(prompt.text)) - lead.length - 3;
  // Long input shows its end.
  const typed =
    room < 0
      ? Array.from(prompt.text)
          .slice(-Math.max(8, state.size.columns - lead.length - 4))
          .join('')
      : prompt.text;
  return [
    ...wrapped.map((text) => line(text, 'warning')),
    [
      { text: `${lead}${typed}_`, style: 'bold' },
      { text: `  ${hints}`, style: 'dim' },
    ],
  ];
}

const BUSY: Readonly<Record<Busy['with'], string>> = {
  reload: 'files changed: reloading and simulating',
  decisions: 'simulating with your answers',
  tries: 'simulating all scenarios with the changes',
  search: 'searching for fixes',
  fix: 'searching for a plan that passes',
  nodes: 'simulating the drain of each node',
  drain: 'simulating all scenarios of the drain',
  offers: 'simulating the remedies',
  recommendations: 'simulating the remedies',
  waves: 'simulating the waves',
  files: 'preparing the diff',
};

export const busyWords = ({ with: what, far }: Busy): string => `${BUSY[what]}${far === undefined ? ' ...' : `: ${far}`}`;

/** The keys to fix and to export are never crowded out of a tab, unless the terminal is narrower than usual. */
function actionKeys({ size }: State, { name }: Screen): string {
  if (size.columns < 80 || !(name === 'finding' || TABS.some((tab) => tab.name === name))) return '';
  // The tab of the workloads is where a cluster is fixed, and a runbook has keys for each of its items.
  if (name === 'runbook') return '';
  return name === 'workloads' ? 'x export  ' : 'F fix  x export  ';
}

/** What settles the item under the cursor comes first. */
function runbookKeys(state: State, screen: RunbookScreen): readonly KeyHelp[] {
  const own = actionsAt(state, screen).map(({ key, label }): KeyHelp => [key, label]);
  const isStanding = cursorOf(state, screen).item?.kind === 'standing';
  const draft: readonly KeyHelp[] =
    state.decisions.length > 0
      ? [
          ['W', 'save'],
          ['u', 'undo'],
        ]
      : [];
  return [...own, ...(isStanding ? [['t', 'list them'] as const] : []), ['e', 'edit'], ['n', 'next'], ...draft, ['Enter', 'details']];
}

function promptKeys(prompt: Prompt): readonly KeyHelp[] {
  const { asks, choices = [] } = prompt;
  if (asksReason(prompt))
    return [
      ['Enter', PROMPTS[asks].enter],
      ['Tab', 'set an expiry, or type until=YYYY-MM-DD'],
      ['Esc', 'back'],
    ];
  const tab: readonly KeyHelp[] = asks === 'try' ? [['Tab', 'complete']] : choices.length > 1 ? [['Tab', 'another answer']] : [];
  return [['Enter', PROMPTS[asks].enter], ...tab, ['Esc', 'back']];
}

function keysOf(state: State, screen: Screen): readonly KeyHelp[] {
  if (state.prompt) return promptKeys(state.prompt);
  if (screen.name === 'runbook') return runbookKeys(state, screen);
  if (screen.name === 'accept' || screen.name === 'diff') return KEYS[screen.name];
  const back: readonly KeyHelp[] = state.stack.length > 1 ? [['Esc', 'back']] : [];
  return uniqueBy([...KEYS[screen.name].slice(0, 6), ...back], ([key]) => key);
}

/** The keys that work here, as many as fit; `?` lists all. */
function keys(state: State): Line {
  const screen = screenOf(state);
  const own = keysOf(state, screen);
  const last =
    state.prompt || screen.name === 'accept' ? '' : screen.name === 'runbook' ? '? keys' : `${actionKeys(state, screen)}q quit  ? all keys`;
  let text = '';
  for (const [key, does] of own) {
    const next = `${text}${text === '' ? '' : '  '}${keyWords(key, state.look.unicode)} ${does}`;
    if (cells(next) + 2 + last.length > state.size.columns) break;
    text = next;
  }
  return line(`${text}${last === '' ? '' : `  ${last}`}`, 'dim');
}
