import { FORMATS, isPageFormat, PAGE_FORMATS } from '../../report/reporters.js';
import { moved } from '../scroll.js';
import {
  type ExportScreen,
  type Next,
  withNotice,
  shown,
  type State,
  stay,
  unfinished,
  withScreen,
  isSnapshotOnly,
  screenOf,
} from '../state.js';
import { answerTo } from '../cluster/answers.js';
import type { Failure } from '../cluster/questions.js';
import { stagedTrials } from '../cluster/staging.js';
import { isClusterScreen } from '../cluster/state.js';
import type { ReviewHost } from '../host.js';

export interface Choice {
  readonly name: string;
  readonly about: string;
  readonly file: string;
}

const ENDINGS: Readonly<Record<string, string>> = {
  pretty: 'txt',
  concise: 'txt',
  json: 'json',
  sarif: 'sarif',
  junit: 'xml',
  markdown: 'md',
  html: 'html',
  gitlab: 'json',
  github: 'txt',
};

/** The available exports, the ticket text first. */
export const choices = ({ tries }: State, { ofWaves }: ExportScreen): readonly Choice[] => [
  ...(tries.length === 0 ? [] : [{ name: 'patch', about: 'the trial changes, as a patch for git apply', file: 'changes.patch' }]),
  { name: 'ticket', about: 'plain text of 72 columns for the change ticket', file: 'ticket.txt' },
  ...[...new Set([...PAGE_FORMATS.filter(() => ofWaves), ...FORMATS])]
    .filter((name) => name !== 'ticket')
    .map((name) => ({
      name,
      about: `the report as ${ofWaves && isPageFormat(name) ? 'waves' : 'lint'}${name === 'pretty' ? '' : ` -f ${name}`} prints it`,
      file: `report.${ENDINGS[name] ?? 'txt'}`,
    })),
];

export function press(state: State, screen: ExportScreen, key: string): Next | undefined {
  const all = choices(state, screen);
  const to = moved(screen.row, key, all.length, all.length);
  if (to !== undefined) return stay(withScreen(state, { ...screen, row: to }));
  if (key !== 'enter') return undefined;
  const { name, file } = all[Math.min(screen.row, all.length - 1)]!;
  const why = name === 'patch' ? undefined : unfinished(state);
  if (why !== undefined) return withNotice(state, why, true);
  return { state, effects: [{ do: 'export', format: name, file }] };
}

/** The export screen for what the user looks at. */
export const exportScreen = (state: State): ExportScreen => ({
  name: 'export',
  row: 0,
  ofWaves: isSnapshotOnly(state.subject) || isClusterScreen(screenOf(state)),
});

/** The text of an export, or why there is none. */
export async function exportedText(state: State, format: string, host: ReviewHost): Promise<string | Failure> {
  const screen = screenOf(state);
  if (screen.name !== 'export' || !screen.ofWaves || !isPageFormat(format)) return host.print(shown(state), format, state.timeline);
  const waves = answerTo(state, 'waves') ?? { why: 'still simulating the waves: try again shortly' };
  return 'why' in waves ? waves : host.printWaves(waves, format, stagedTrials(state));
}
