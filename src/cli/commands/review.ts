import '../../plugins/registry/all.js';
import { useEncodings } from '../../project/config/encodings.js';
import { toolMetadata } from '../../project/reporting/about.js';
import type { DisplayOptions } from '../../report/reporter.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { openReviewHost } from '../../project/review/host.js';
import { outputCapabilities, printRuleProblems } from '../output.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { showStatus, waitOrQuit, withStatus } from '../terminal/loading.js';
import { runEditor } from '../terminal/editor.js';
import { openScreen } from '../terminal/screen.js';
import { streamOf } from '../terminal/streams.js';
import { clearScreen, copyToClipboard, enterFullScreen, prepareInk } from '../terminal/terminal.js';
import { watchFiles } from '../watch.js';
import { optionsOf } from '../flags/options.js';

/** Opens the review, full screen or with `--plain` line by line. Returns 0 when the user quits. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  // ink's variable for screen readers, which need the line-based interface.
  const isPlain = values.plain === true || process.env.INK_SCREEN_READER === 'true';
  checkUsage(paths, values, isPlain);
  const host = await openHost(paths, values, isPlain);
  const look = outputCapabilities(values);
  try {
    if (isPlain) await (await import('../terminal/plain-review.js')).runPlainReview(host, look);
    else await runFullScreen(host, paths, look);
  } finally {
    host.close();
  }
  return 0;
}

function checkUsage(paths: readonly string[], values: Values, isPlain: boolean): void {
  if (paths.includes('-') || values.inventory?.includes('-'))
    throw new CommandError('review uses standard input for the keyboard: pass the input as files', 'premortem lint - reads standard input');
  if (!isPlain && (!process.stdin.isTTY || !streamOf('stdout').isTTY || process.env.TERM === 'dumb'))
    throw new CommandError(
      'review needs a terminal',
      'premortem lint prints the same findings; premortem review --plain has a line-based interface',
    );
}

type Host = ReturnType<typeof openReviewHost>;

async function openHost(paths: readonly string[], values: Values, isPlain: boolean): Promise<Host> {
  const options = optionsOf(values);
  const known = await loadRuleset((paths.length > 0 ? paths : ['.']).flatMap((path) => loadConfiguration(values.config).of(path).rules));
  const open = () => openReviewHost(paths, options, known, toolMetadata(known.rules), copyToClipboard);
  const host = isPlain ? open() : withStatus('reading ...', open);
  if (printRuleProblems(known.problems) !== 0) throw new CommandError('some rules failed to load: a review without them could miss risks');
  return host;
}

async function runFullScreen(host: Host, paths: readonly string[], look: DisplayOptions): Promise<void> {
  const { stdin } = process;
  const stdout = streamOf('stdout');
  // The first simulation runs before the full screen opens, so that Ctrl-C ends it like any command.
  showStatus('reading and simulating ...');
  const first = await waitOrQuit((listener) => host.open().simulate(listener));
  if (!first) return;
  prepareInk();
  const { mount } = await import('../../review/mount.js');
  const screen = openScreen(stdout);
  const resizes = (changed: () => void) => {
    const resized = () => {
      clearScreen();
      changed();
      screen.again();
    };
    stdout.on('resize', resized);
    return () => stdout.off('resize', resized);
  };
  let leave = enterFullScreen();
  const release = () => {
    screen.pause();
    leave();
  };
  const retake = () => {
    leave = enterFullScreen();
    stdin.setRawMode(true);
    screen.again();
  };
  const edit = (file: string, line: number) => {
    release();
    const failure = runEditor(file, line);
    retake();
    return failure;
  };
  const suspend = () => {
    release();
    const resume = () => {
      clearTimeout(unstopped);
      process.off('SIGCONT', resume);
      retake();
    };
    process.on('SIGCONT', resume);
    process.kill(process.pid, 'SIGTSTP');
    // Without job control, SIGTSTP is ignored and no SIGCONT follows.
    const unstopped = setTimeout(resume, 50);
  };
  try {
    await mount(host, first, { stdin, stdout: screen.stdout, look, suspend, edit, resizes, schedule }, (saved) =>
      watchFiles(host.texts, paths.length > 0 ? paths : ['.'], saved),
    );
  } finally {
    leave();
  }
}

function schedule(run: () => void, delay: number): () => void {
  const timer = setTimeout(run, delay);
  return () => clearTimeout(timer);
}
