import { milliseconds } from '../model/duration.js';
import { describeWhatIf } from '../advice/repair/what-if.js';
import { parseWhatIf } from '../advice/repair/parse-what-if.js';
import { chart } from '../report/chart/chart.js';
import { escape } from '../model/escape.js';
import { groupsOf } from '../report/findings/grouping.js';
import { type Line, line, paint } from '../report/text/paint.js';
import type { DisplayOptions } from '../report/reporter.js';
import { withoutBatch } from '../report/simulation/hazards.js';
import { propertyLines } from '../report/sections/properties.js';
import { verdict } from '../report/sections/verdict.js';
import { plural } from '../model/list.js';
import { formatOffset } from '../model/offset.js';
import { acceptedOf, describeExpiry, describeOrigin } from './accepted.js';
import { clusterStateLines } from './cluster-state.js';
import { withMaintenance } from './cluster/answers.js';
import { answerOnCluster, CLUSTER_HELP, screenText } from './cluster/plain.js';
import { countUnsaved } from './cluster/staging.js';
import { isClusterScreen } from './cluster/state.js';
import { EXPIRY_HINT } from './expiry.js';
import type { ReviewHost } from './host.js';
import { itemsOf } from './list.js';
import { spokenTimeline } from './linear.js';
import { markdownOf } from './markdown.js';
import { shownDiff } from '../report/text/shown-diff.js';
import { finishPendingWork } from './pending-work.js';
import { perform } from './perform.js';
import { answerOnRunbook, RUNBOOK_HELP } from './runbook/plain.js';
import { back, press, withItsCluster } from './press.js';
import { describeHelp } from './effects.js';
import { measuredOutages, rowsOf } from './proposals.js';
import { accepting } from './screens/accept.js';
import { cardScreen } from './screens/plan.js';
import { begin, FINDINGS, isSnapshotOnly, screenOf, shown, type State, stay, opened } from './state.js';
import type { Subject } from './subject.js';
import { noTimelineReason } from './no-timeline.js';
import { findingLines } from './views/finding.js';
import { planSteps } from './views/plan.js';
import { podsLines } from './views/pods.js';
import { summary, triedLines } from './views/what-if.js';
import { exportedText, exportScreen } from './screens/export.js';
import { briefStepName, withReadableNames } from '../report/findings/readable-names.js';
import { messageOf } from './title.js';

/** The state of a line-based review. */
export interface Plain {
  readonly state: State;
}

const SIZE = { columns: 100, rows: 24 };
const MOST = 20;

const HELP = `list [WORDS]      list findings that contain these words; list all shows every finding
N                 show finding N
next              continue a long list
timeline          list events in order; bars draws a chart; at 9m10s shows the cluster at that time
plan              list the steps; plans lists the plans; plan N selects one
pods STEP         list the pods that a step or a batch (drain#2) stops; card STEP shows its card
${CLUSTER_HELP}
changes           list proposed fixes; try N or try set PATH VALUE simulates one; drop discards all
fix               search for a plan that passes, and show its diff
with, without     show results with or without the trial changes
${RUNBOOK_HELP}
accept N REASON   accept a finding; owner=NAME ticket=ID until=DATE may precede the reason;
                  start with "document" to write an ignore comment
accepted          list accepted findings with reason and expiry; withdraw N removes one
save              save answers, trial changes, or the settings, patches and script of a cluster
export FORMAT FILE  save the report; also ticket [FILE] and markdown N
again             reload the files; also help, quit
${EXPIRY_HINT} No file is written until you confirm its diff with yes.`;

export const openPlain = (subject: Subject, look: DisplayOptions): Plain => ({
  state: begin(subject, SIZE, { ...look, columns: SIZE.columns, unicode: false }),
});

/** The verdict and the first findings, or for a snapshot alone the first nodes. */
export function greeting({ state }: Plain): string {
  const screen = screenOf(state);
  const first = isClusterScreen(screen) ? screenText(state, screen) : `${verdictOf(state)}${listed(state, '', 0)}`;
  return `${first}Type help to list the commands.`;
}

export interface Answer {
  readonly next: Plain;
  readonly says: string;
  readonly over: boolean;
}

/** Handles one typed line. */
export async function answer({ state }: Plain, typed: string, host: ReviewHost): Promise<Answer> {
  const text = typed.trim();
  const [verb = '', ...rest] = text.split(/\s+/);
  const say = (says: string, next = state): Answer => ({
    next: { state: next },
    says: says === '' || says.endsWith('\n') ? says : `${says}\n`,
    over: false,
  });
  const waiting = screenOf(state);
  if (waiting.name === 'diff') {
    const done = press(state, verb === 'yes' ? 'y' : 'n');
    let next = done.state;
    for (const effect of done.effects) next = await finishPendingWork(await perform(next, effect, host), host);
    const { notice, ...after } = next;
    const below = screenOf(next);
    const result = verb === 'yes' && below.name === 'drain' ? `\n${screenText(next, below)}` : '';
    // A failed write is not offered again.
    return say(escape(notice?.text ?? '') + result, { ...after, stack: [FINDINGS] });
  }
  const settled = answerOnRunbook(state, verb, rest);
  if (typeof settled === 'string') return say(settled);
  if (settled) {
    const { notice, ...next } = await finishPendingWork(settled.state, host);
    return say(`${escape(notice?.text ?? '')}\n${settled.effects.length > 0 ? verdictOf(next) : ''}`, next);
  }
  const reply = await answerOnCluster(
    state,
    verb === 'fix' && isSnapshotOnly(state.subject) ? 'workloads' : verb,
    text.slice(verb.length).trim(),
    host,
  );
  if (reply) return reply.says === undefined ? asked(reply.state, say) : say(reply.says, reply.state);
  switch (verb) {
    case '':
      return say('');
    case 'help':
    case '?':
      return say(HELP);
    case 'quit':
    case 'q':
      return { next: { state }, says: '', over: true };
    case 'list':
      return say(rest[0] === 'all' ? listed(state, '', 0, Infinity) : listed(state, rest.join(' '), 0), {
        ...state,
        stack: [{ ...FINDINGS, query: rest[0] === 'all' ? '' : rest.join(' ') }],
      });
    case 'next': {
      const screen = waiting.name === 'findings' ? waiting : FINDINGS;
      return say(listed(state, screen.query, screen.top + MOST), { ...state, stack: [{ ...screen, top: screen.top + MOST }] });
    }
    case 'timeline': {
      const timeline = shown(state).report.timelines[state.timeline];
      return say((timeline ? spokenTimeline(timeline) : [noTimelineReason(shown(state))]).map(escape).join('\n'));
    }
    case 'bars': {
      const timeline = shown(state).report.timelines[state.timeline];
      return say(timeline ? painted(chart(timeline, SIZE.columns, false)) : escape(noTimelineReason(shown(state))));
    }
    case 'with':
    case 'without': {
      if (!state.tried) return say('No trial changes.');
      const next: State = { ...state, shows: verb === 'with' ? 'tried' : 'written', stack: [FINDINGS] };
      return say(
        `${verb === 'with' ? `With ${plural(state.tries.length, 'change')}` : 'Without the trial changes'}.\n${verdictOf(next)}`,
        next,
      );
    }
    case 'at':
      return say(moment(state, rest.join('')));
    case 'plans':
      return say(
        shown(state)
          .report.timelines.map(
            ({ plan, cluster }, i) => `${i + 1}. ${escape(plan)} on ${escape(cluster)}${i === state.timeline ? ' (selected)' : ''}`,
          )
          .join('\n') || escape(noTimelineReason(shown(state))),
      );
    case 'plan': {
      if (rest[0] === undefined) return say(steps(state));
      const other = /^\d+$/.test(rest[0]) ? shown(state).report.timelines[Number(rest[0]) - 1] : undefined;
      if (!other) return say('plan N: use a number from plans; plan without a number lists the steps.');
      const next = withItsCluster(state, stay({ ...state, timeline: Number(rest[0]) - 1 })).state;
      if (next.notice) return asked(next, say);
      return say(`${escape(other.plan)} on ${escape(other.cluster)}:\n${steps(next)}`, next);
    }
    case 'pods':
    case 'card':
      return say(aboutStep(state, verb, rest.join(' ')));
    case 'fix':
      return asked(await finishPendingWork({ ...state, fixing: true }, host), say);
    case 'changes':
      return say(
        rowsOf(state)
          .map(
            ({ words, on, proposal }, i) =>
              `${i + 1}. ${on ? 'TRIED: ' : ''}${escape(words)}${proposal ? ` (${escape([proposal.who, ...describeHelp(proposal, measuredOutages(state))].join('; '))})` : ''}`,
          )
          .join('\n') || 'No fixes are proposed.',
      );
    case 'try': {
      const row = /^\d+$/.test(rest[0] ?? '') && rest.length === 1 ? rowsOf(state)[Number(rest[0]) - 1] : undefined;
      const one = row?.one ?? parseWhatIf(rest.join(' '));
      if ('trouble' in one) return say(escape(one.trouble));
      const kept = state.tries.filter((other) => describeWhatIf(other) !== describeWhatIf(one));
      return tried(await finishPendingWork(await perform(state, { do: 'try', tries: [...kept, one] }, host), host), say);
    }
    case 'drop':
      return say('Trial changes discarded.', await perform(state, { do: 'try', tries: [] }, host));
    case 'save':
      if (isSnapshotOnly(state.subject) || countUnsaved(state.maintenance) > 0 || waiting.name === 'waves')
        return asked(await finishPendingWork(withMaintenance(state, { saving: 'all' }), host), say);
      return asked(await perform(state, { do: state.decisions.length > 0 ? 'save-draft' : 'patch' }, host), say);
    case 'accept':
      return asked(accepted(state, rest), say);
    case 'accepted':
      return say(
        acceptedOf(shown(state))
          .map((one, i) => {
            const { reason, owner, ticket: id } = one.suppression;
            const who = `${owner === undefined ? '' : `, owner ${owner}`}${id === undefined ? '' : `, ticket ${id}`}`;
            const { severity, message, rule } = one.finding;
            return escape(
              `${i + 1}. ${describeExpiry(one)}: ${severity}: ${message} [${rule}]; accepted: ${reason ?? ''}${who}; by ${describeOrigin(one, shown(state))}`,
            );
          })
          .join('\n') || 'No accepted findings.',
      );
    case 'withdraw': {
      const row = /^\d+$/.test(rest[0] ?? '') ? Number(rest[0]) - 1 : -1;
      if (!acceptedOf(shown(state))[row]) return say('withdraw N: use a number from accepted.');
      const listing: State = { ...state, shows: 'written', stack: [FINDINGS, { name: 'accepted', row, top: 0 }] };
      return asked(press(listing, 'D').state, say);
    }
    case 'markdown': {
      const name = nameOf(state, rest[0]);
      return say(name === undefined ? NONE : markdownOf(shown(state), name));
    }
    case 'ticket':
    case 'export': {
      const [format = 'pretty', file] = verb === 'ticket' ? [verb, ...rest] : rest;
      if (file === undefined && format !== 'ticket') return say('export FORMAT FILE, such as export json report.json');
      const exported = await exportedText(await finishPendingWork(opened(state, exportScreen(state)).state, host), format, host);
      if (typeof exported !== 'string') return say(escape(exported.why));
      return file === undefined
        ? say(exported)
        : asked(await perform(state, { do: 'preview', file, text: exported, title: format }, host), say);
    }
    case 'again':
      return say('The files were reloaded.', await finishPendingWork({ ...state, stack: [FINDINGS], stale: 'written' }, host));
    default: {
      const name = nameOf(state, verb);
      if (name !== undefined) return say(painted(findingLines(state, { name: 'finding', finding: name, link: -1, top: 0 }, true).lines));
      return say(/^\d+$/.test(verb) ? NONE : `Unknown command "${escape(verb)}"; help lists the commands.`);
    }
  }
}

const NONE = 'There is no finding with this number; list shows them.';
const painted = (lines: readonly Line[]): string => paint(lines, false);

/** Numbers refer to the unfiltered list, so that they are stable. */
function nameOf(state: State, number: string | undefined): string | undefined {
  const subject = shown(state);
  const item = /^\d+$/.test(number ?? '') ? itemsOf(subject, FINDINGS)[Number(number) - 1] : undefined;
  return item && subject.names[item.index];
}

function listed(state: State, query: string, from: number, most = MOST): string {
  const subject = shown(state);
  const all = itemsOf(subject, FINDINGS);
  const items = query === '' ? all : itemsOf(subject, { ...FINDINGS, query }).map(({ index }) => all.find((item) => item.index === index)!);
  const rows = items.slice(from, from + most).map((item) => {
    const finding = subject.report.findings[item.index]!;
    const { severity, rule, causeOf, plan, cluster } = finding;
    const of =
      subject.report.timelines.length < 2 || plan === undefined ? '' : escape(` (${[plan, cluster].filter(Boolean).join(' on ')})`);
    return `${all.indexOf(item) + 1}. ${severity}: ${escape(messageOf(finding, subject.report))} [${rule}]${causeOf?.length ? ' (a cause)' : ''}${of}`;
  });
  const more = items.length - from - rows.length;
  return `${rows.length === 0 ? 'No findings.' : rows.join('\n')}\n${more > 0 ? `${plural(more, 'finding')} more: next.\n` : ''}`;
}

function verdictOf(state: State): string {
  const report = withReadableNames(shown(state).report);
  const groups = groupsOf(report);
  const several = groups.filter(({ timeline }) => timeline !== undefined).length > 1;
  return painted(
    groups.flatMap((group) => [
      ...(several && group.timeline ? [line(`${group.timeline.plan} on ${group.timeline.cluster}:`)] : []),
      ...verdict(group, report, SIZE.columns),
      ...propertyLines(group.timeline, SIZE.columns),
    ]),
  );
}

function moment(state: State, text: string): string {
  const timeline = shown(state).report.timelines[state.timeline];
  const at = milliseconds(text.replace(':', 'm').replace(/\d$/, '$&s'));
  if (!timeline || at === undefined) return 'at takes a time after the start of the plan, such as at 9m10s';
  return painted(clusterStateLines(shown(state), state.timeline, at, SIZE.columns));
}

function steps(state: State): string {
  const timeline = shown(state).report.timelines[state.timeline];
  if (!timeline) return escape(noTimelineReason(shown(state)));
  return planSteps(timeline)
    .map(
      ({ id, action, from, to }, i) =>
        `${i + 1}. ${escape(briefStepName(id, timeline))}: ${action}, ${formatOffset(from)} to ${formatOffset(to)}`,
    )
    .join('\n');
}

/** The pods or the card of a step, given by its id or its number in `plan`. */
function aboutStep(state: State, what: 'pods' | 'card', name: string): string {
  const timeline = shown(state).report.timelines[state.timeline];
  if (!timeline) return escape(noTimelineReason(shown(state)));
  const written = planSteps(timeline);
  const step = timeline.steps.find(({ id }) => id === name || withoutBatch(id) === name) ?? written[Number(name) - 1];
  if (!step) return `${what} STEP: use a name or a number from plan.`;
  if (what === 'pods') return painted(podsLines(state, { name: 'pods', execution: timeline.steps.indexOf(step), top: 0 }));
  return cardScreen(
    state,
    timeline,
    written.findIndex((one) => one.step === step.step),
  ).text;
}

const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

type Say = (says: string, next?: State) => Answer;

function tried(next: State, say: Say): Answer {
  const { notice, ...state } = next;
  if (!state.tried) return say(escape(notice?.text ?? 'No trial changes.'), state);
  return say(`${notice ? `${escape(notice.text)}\n` : ''}${capital(summary(state))}.\n${painted(triedLines(state))}`, state);
}

/** Prints the diff that awaits confirmation, or else the text or the notice. */
function asked(next: State, say: Say): Answer {
  const screen = screenOf(next);
  const { notice, ...state } = next;
  if (screen.name === 'text') return say(screen.text, back(state));
  if (screen.name !== 'diff') return say(escape(notice?.text ?? ''), { ...state, stack: [FINDINGS] });
  const lines = screen.changes
    .flatMap((change) => shownDiff(change, state.subject.sources))
    .map(({ kind, text }) => `${kind === 'file' || kind === '@' ? '' : kind}${escape(text)}`);
  return say(`${[...(screen.summary ?? []).map(escape), ...lines].join('\n')}\nType yes to write this, or anything else to cancel.`, state);
}

function accepted(state: State, words: readonly string[]): State {
  const into = words[0] === 'document' ? 'document' : 'config';
  const rest = into === 'document' ? words.slice(1) : words;
  const name = nameOf(state, rest[0]);
  if (name === undefined)
    return { ...state, notice: { text: 'accept N REASON: the number of a finding, and why it is accepted', bad: true } };
  const form = accepting(state, name).state;
  const screen = screenOf(form);
  if (screen.name !== 'accept') return form;
  const values = { reason: '', owner: '', ticket: '', until: '' };
  const reason = rest.slice(1).filter((word) => {
    const [, key, value] = /^(owner|ticket|until)=(.+)$/.exec(word) ?? [];
    if (key !== undefined) values[key as 'owner'] = value!;
    return key === undefined;
  });
  const filled = { ...screen, into, values: { ...values, reason: reason.join(' ') } } as const;
  return press({ ...form, stack: [...form.stack.slice(0, -1), filled] as unknown as State['stack'] }, 'ctrl-s').state;
}
