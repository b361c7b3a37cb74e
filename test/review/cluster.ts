/** A review of a cluster in a folder of its own, which is the working directory meanwhile. */
import { join } from 'node:path';
import type { LintOptions } from '../../src/model/options.js';
import type { ReviewHost } from '../../src/review/host.js';
import { finishPendingWork } from '../../src/review/pending-work.js';
import { answer, greeting, openPlain } from '../../src/review/plain.js';
import type { State } from '../../src/review/state.js';
import { folderWith } from '../cli/premortem.js';
import { DISPLAY, hostOf, NO_LISTENER, pressed, screen, stateOf } from './open.js';

export interface Review {
  readonly host: ReviewHost;
  readonly start: State;
  /** The screen after these keys, from the start. */
  readonly after: (keys: string) => Promise<string>;
  readonly folder: string;
  readonly config: string;
  readonly copied: readonly string[];
}

export async function reviewOf(
  files: Record<string, string>,
  run: (review: Review) => Promise<void>,
  options: LintOptions = {},
  path = '.',
) {
  const { folder, remove } = folderWith(files);
  const [home, copied] = [process.cwd(), [] as string[]];
  process.chdir(folder);
  const host = { ...hostOf(path, options), copy: (text: string) => void copied.push(text) };
  try {
    const start = await stateOf(host);
    const after = async (keys: string) => screen(await pressed(start, keys, host));
    await run({ host, start, after, folder, config: join(folder, 'premortem.yaml'), copied });
  } finally {
    process.chdir(home);
    host.close();
    remove();
  }
}

/** The greeting of the line-based review, and a function that types a line. */
export async function talkTo(host: ReviewHost) {
  let talk = { state: await finishPendingWork(openPlain(await host.open().simulate(NO_LISTENER), DISPLAY).state, host) };
  async function say(text: string) {
    const { next, says } = await answer(talk, text, host);
    talk = next;
    return says;
  }
  return { first: greeting(talk), say };
}
