import type { Severity } from '../model/finding.js';
import type { DisplayOptions } from '../report/reporter.js';
import type { Change } from '../advice/repair/change.js';
import type { WhatIf } from '../advice/repair/what-if.js';
import type { Topic } from './cluster/questions.js';
import { type ClusterScreen, type Maintenance, newMaintenance, tableScreen } from './cluster/state.js';
import type { Proposal } from './cluster/tolerating.js';
import type { Files } from './host.js';
import type { Decision } from './runbook/draft.js';
import { type Position, runbookOf } from './runbook/items.js';
import type { Subject } from './subject.js';
import type { Repaired } from '../advice/repair/repair.js';

/** The terminal's size in cells. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export const ORDERS = ['severity', 'rule', 'step', 'place'] as const;
export type Order = (typeof ORDERS)[number];

/** Which findings are listed, and in which order. */
export interface Listing {
  readonly order: Order;
  /** Words that a finding must all contain. */
  readonly query: string;
  readonly least: Severity;
}

export interface FindingsScreen extends Listing {
  readonly name: 'findings';
  /** The fingerprint of the selected finding. If it disappears, `row` keeps the position. */
  readonly chosen: string;
  readonly row: number;
  readonly top: number;
}

export interface FindingScreen {
  readonly name: 'finding';
  readonly finding: string;
  /** The expanded link of the cause chain; -1 in the line-based review. */
  readonly link: number;
  readonly top: number;
}

export interface TimelineScreen {
  readonly name: 'timeline';
  /** The cursor, in milliseconds from the start of the plan. */
  readonly at: number;
  readonly row: number;
  readonly top: number;
  /** First visible line of the cluster state. */
  readonly below: number;
}

export interface PlanScreen {
  readonly name: 'plan';
  readonly step: number;
  readonly top: number;
}

export interface PodsScreen {
  readonly name: 'pods';
  /** An index into the timeline's steps, which has each batch. */
  readonly execution: number;
  readonly top: number;
}

export interface WhatIfScreen {
  readonly name: 'tries';
  /** The finding that the screen was opened from. Its mitigations are listed first. */
  readonly against?: string;
  readonly row: number;
  readonly top: number;
  /** First visible line of the results. */
  readonly below: number;
}

export interface AcceptedScreen {
  readonly name: 'accepted';
  readonly row: number;
  readonly top: number;
}

export const FIELDS = ['reason', 'owner', 'ticket', 'until', 'into'] as const;
export type Field = (typeof FIELDS)[number];

export interface AcceptScreen {
  readonly name: 'accept';
  readonly finding: string;
  readonly field: number;
  readonly values: Readonly<Record<Exclude<Field, 'into'>, string>>;
  readonly into: 'config' | 'document';
}

/** A diff that awaits confirmation. */
export interface DiffScreen {
  readonly name: 'diff';
  readonly title: string;
  /** Shown above the diff. */
  readonly summary?: readonly string[];
  readonly changes: readonly Change[];
  readonly top: number;
  /** The number of screens to close after writing. */
  readonly back: number;
  /** The staged choices that the changes save. */
  readonly saves?: Maintenance['saving'];
  /** The changes are those of `decisions`. */
  readonly isDraft?: true;
}

export interface TextScreen {
  readonly name: 'text';
  readonly title: string;
  readonly text: string;
  /** The default file to save it to; absent if it cannot be saved. */
  readonly file?: string;
  readonly top: number;
}

export interface ExportScreen {
  readonly name: 'export';
  /** The ticket, Markdown and HTML are those of the waves, and not of a plan. */
  readonly ofWaves?: boolean;
  readonly row: number;
}

/** The cursor is on a line if `at` is set. Otherwise it follows an item, by default the worst. */
export interface RunbookScreen {
  readonly name: 'runbook';
  readonly item?: string | undefined;
  readonly at?: Position;
  /** Where the cursor rests once no item is left. */
  readonly last?: Position | undefined;
}

export interface StandingScreen {
  readonly name: 'standing';
  readonly row: number;
  /** The keys of the marked risks. */
  readonly marked: readonly string[];
}

export interface HelpScreen {
  readonly name: 'help';
  readonly top: number;
}

export type Screen =
  | FindingsScreen
  | FindingScreen
  | TimelineScreen
  | PlanScreen
  | PodsScreen
  | WhatIfScreen
  | RunbookScreen
  | StandingScreen
  | ClusterScreen
  | AcceptScreen
  | AcceptedScreen
  | DiffScreen
  | TextScreen
  | ExportScreen
  | HelpScreen;

/** The input line at the bottom. */
export interface Prompt {
  readonly asks: 'search' | 'try' | 'file' | 'correction' | 'reason' | 'run' | 'max-wave' | 'acceptance' | 'stops' | 'waits' | 'everywhere';
  readonly text: string;
  /** The text that Esc restores. */
  readonly before: string;
  /** What a reason is for. */
  readonly proposal?: Proposal;
  /** Shown above the prompt. */
  readonly about?: string;
  /** The text is a proposal, which typing replaces. */
  readonly isProposed?: boolean;
  /** The texts that Tab goes through. */
  readonly choices?: readonly string[];
  /** The decision that the text makes, or why it makes none. */
  readonly settle?: (text: string) => Decision | string;
}

/** The background work in progress. */
export interface Busy {
  readonly with: 'reload' | 'decisions' | 'tries' | 'search' | 'fix' | Topic['asks'];
  /** Its progress, if known. */
  readonly far?: string;
}

/** A message that is shown until the next key. */
export interface Notice {
  readonly text: string;
  readonly bad: boolean;
}

/** The immutable state of all screens. */
export interface State {
  readonly size: Size;
  readonly look: DisplayOptions;
  readonly subject: Subject;
  /** The result with the trial changes, once they have been simulated. */
  readonly tried: Subject | undefined;
  readonly tries: readonly WhatIf[];
  /** What the trial changes do to the plan on which they were tried. */
  readonly repaired?: Repaired | undefined;
  /** What has been decided about a runbook and is not saved yet, the latest last. */
  readonly decisions: readonly Decision[];
  /** The decisions that `subject` has been simulated with. */
  readonly simulatedDecisions: readonly Decision[];
  /** The files with the trial changes, while they are being simulated. */
  readonly trial?: Files;
  /** Files need reloading, because an editor saved them or the review wrote them. */
  readonly stale?: 'saved' | 'written';
  /** The search of `fix` was requested and has not finished. */
  readonly fixing?: true;
  readonly maintenance: Maintenance;
  readonly busy?: Busy;
  /** Whether the screens show `subject` or `tried`. */
  readonly shows: 'written' | 'tried';
  /** The index of the selected timeline, or without timelines that of the selected cluster. */
  readonly timeline: number;
  /** The open screens, the visible one last. */
  readonly stack: readonly [Screen, ...Screen[]];
  readonly prompt?: Prompt;
  readonly notice?: Notice;
  /** The user pressed q once with unsaved changes. */
  readonly leaving?: true;
}

/** Work that the pure key handlers leave to the session. */
export type Effect =
  | { readonly do: 'quit' }
  | { readonly do: 'suspend' }
  | { readonly do: 'try'; readonly tries: readonly WhatIf[] }
  | { readonly do: 'write'; readonly changes: readonly Change[]; readonly back: number }
  | { readonly do: 'patch' }
  | { readonly do: 'decide' }
  | { readonly do: 'save-draft' }
  | { readonly do: 'edit'; readonly file: string; readonly line: number }
  | { readonly do: 'fix' }
  | { readonly do: 'ask' }
  | { readonly do: 'export'; readonly format: string; readonly file: string }
  | { readonly do: 'copy'; readonly text: string }
  | { readonly do: 'preview'; readonly file: string; readonly text: string; readonly title: string };

/** The result of a key. */
export interface Next {
  readonly state: State;
  readonly effects: readonly Effect[];
}

export const FINDINGS: FindingsScreen = { name: 'findings', order: 'severity', query: '', least: 'info', chosen: '', row: 0, top: 0 };

export const RUNBOOK: RunbookScreen = { name: 'runbook' };

export const NO_DECISIONS: readonly Decision[] = [];

/** Whether the files are a valid snapshot or dump with pods, and have no plan, drill or runbook. */
export const isSnapshotOnly = ({ report, readings, clusters }: Subject): boolean =>
  report.timelines.length + readings.length === 0 && !report.invalid && clusters.some(({ hasPods }) => hasPods);

/** The initial state. A runbook opens on its text, and a snapshot alone on its nodes. */
export const begin = (subject: Subject, size: Size, look: DisplayOptions): State => ({
  size,
  look,
  subject,
  tried: undefined,
  tries: [],
  shows: 'written',
  timeline: 0,
  decisions: NO_DECISIONS,
  simulatedDecisions: NO_DECISIONS,
  stack: [runbookOf(subject, 0) ? RUNBOOK : FINDINGS],
  maintenance: newMaintenance(subject.report.timelines[0]?.cluster ?? subject.clusters[0]?.name),
  ...(isSnapshotOnly(subject) && { stack: [tableScreen('nodes')] }),
});

/** The subject that the screens show, with or without the trial changes. */
export const shown = ({ subject, tried, shows }: State): Subject => (shows === 'tried' && tried ? tried : subject);

/** Says which results are still being computed; undefined if they are complete. */
export function unfinished(state: State): string | undefined {
  if (state.decisions !== state.simulatedDecisions || (state.trial && state.shows === 'tried'))
    return 'still simulating the changes: try again shortly';
  return shown(state).search ? 'still searching for fixes: try again shortly' : undefined;
}

export const screenOf = ({ stack }: State): Screen => stack.at(-1)!;

/** Rows between the two lines at the top and the two at the bottom. */
export const bodyRows = ({ rows }: Size): number => Math.max(3, rows - 4);

export const stay = (state: State): Next => ({ state, effects: [] });

export function withScreen(state: State, screen: Screen): State {
  return { ...state, stack: [...state.stack.slice(0, -1), screen] as unknown as State['stack'] };
}

/** Opens a screen on top of the visible one. */
export const opened = (state: State, screen: Screen): Next => stay({ ...state, stack: [...state.stack, screen] });

export const withNotice = (state: State, text: string, bad = false): Next => stay({ ...state, notice: { text, bad } });

export const prompted = (state: State, asks: Prompt['asks'], text = ''): Next => stay({ ...state, prompt: { asks, text, before: text } });

export const isEditing = (state: State): boolean => state.prompt !== undefined || ['accept', 'diff'].includes(screenOf(state).name);
