/** Slow work runs in the background: keys still work, only the latest what-if change is simulated, and no saved file is missed. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { ReviewHost, Files, ProgressListener } from '../../src/review/host.js';
import { openSession } from '../../src/review/session.js';
import { begin, screenOf, type State } from '../../src/review/state.js';
import type { Subject } from '../../src/review/subject.js';
import { view } from '../../src/review/view.js';
import { LARGE, DISPLAY, SMALL, text } from './open.js';
import { changed, hostOf, filesOf, written } from './subject.js';

const beside = suite('review: background work');

/** Files whose playing ends when the test says so. */
function slow(subject: Subject) {
  let done: (subject: Subject) => void = () => undefined;
  let waiting: ProgressListener | undefined;
  const files: Files = {
    ...filesOf(subject),
    simulate: (given) => {
      waiting = given;
      return new Promise((resolve) => {
        done = resolve;
      });
    },
  };
  return {
    files,
    end: () => done(subject),
    report: (far: string) => waiting!.report(far),
    begun: () => waiting !== undefined,
    dropped: () => waiting?.signal.aborted === true,
  };
}

/** A subject from which a host can be lost: what is tried is found in its plan. */
const subjectWithHosts: Subject = {
  ...written,
  simulated: [
    {
      plan: { at: { file: 'plan.yaml', pointer: '' }, steps: [{ kind: 'action', id: 's', at: { file: 'plan.yaml', pointer: '' } }] },
      inventory: { nodes: [{ name: 'a' }, { name: 'b' }] },
    } as unknown as Subject['played'][number],
  ],
  documents: new Map([['plan.yaml', { source: {} as never, syntax: 'yaml' }]]),
};

function open(given: ReviewHost, first: Subject = subjectWithHosts, size = SMALL) {
  let over = false;
  const session = openSession(begin(first, size, DISPLAY), given, {
    changed: () => undefined,
    quit: () => {
      over = true;
    },
    suspend: () => undefined,
    failed: (error) => {
      throw error;
    },
  });
  const press = (...keys: string[]) => {
    for (const key of keys) session.press(key);
  };
  return { session, press, over: () => over, try: (words: string) => press('4', '+', ...Array.from(words), 'enter') };
}

/** Lets what has been resolved be heard of. */
const turn = () => new Promise((resolve) => setImmediate(resolve));
const shown = (state: State) => text(view(state));

beside('while what-if changes are simulated, the likely scenario is shown, keys work, and no finding is marked as gone', async () => {
  const trial = slow(changed);
  const review = open(hostOf({ withChanges: () => trial.files }), subjectWithHosts, LARGE);
  review.try('lose a at s');
  const at = shown(review.session.state());
  assert.match(at, /only the likely scenario so far/);
  assert.match(at, /AS WRITTEN.*WITH/);
  assert.not.match(at, /GONE|NO IMPACT PREDICTED/);
  trial.report('7 runs so far');
  assert.match(shown(review.session.state()), /with the changes: 7 runs so far/);
  review.press('1', 'j', 'enter');
  assert.is(screenOf(review.session.state()).name, 'finding', 'keys count meanwhile');
  review.press('4', 'o');
  assert.match(shown(review.session.state()), /AS WRITTEN, SIMULATING CHANGES/);
  review.press('m');
  assert.match(review.session.state().notice?.text ?? '', /still simulating/);
  trial.end();
  await turn();
  assert.is(review.session.state().tried, changed);
  assert.is(review.session.state().busy, undefined);
  assert.match(shown(review.session.state()), /WITH 1 CHANGE[^]*GONE +DNS lookups fail/);
});

beside('Ctrl-C quits during a simulation and cancels it', () => {
  const trial = slow(changed);
  const review = open(hostOf({ withChanges: () => trial.files }));
  review.try('lose a at s');
  assert.ok(trial.begun());
  review.press('ctrl-c');
  assert.ok(review.over() && trial.dropped());
});

beside('a new what-if change cancels the running simulation, whose late result is ignored', async () => {
  const [one, two] = [slow(written), slow(changed)];
  const all = [one, two];
  const review = open(hostOf({ withChanges: () => all.shift()!.files }));
  review.try('lose a at s');
  review.try('lose b at s');
  assert.ok(one.dropped() && two.begun());
  one.end();
  await turn();
  assert.is(review.session.state().tried, undefined, 'what comes too late is not shown');
  two.end();
  await turn();
  assert.is(review.session.state().tried, changed);
  assert.is(review.session.state().tries.length, 2);
  const third = slow(changed);
  all.push(third);
  review.press('k', 'd');
  assert.is(review.session.state().trial, undefined, 'nothing is tried any more');
  assert.is(review.session.state().busy, undefined);
});

beside('files saved during a simulation are reloaded, and the what-if changes are applied again', async () => {
  const [trial, again, saved] = [slow(changed), slow(changed), slow(subjectWithHosts)];
  const looks = [trial, again];
  const review = open(hostOf({ withChanges: () => looks.shift()!.files, read: () => saved.files }));
  review.try('lose a at s');
  review.session.reread();
  assert.ok(trial.dropped() && saved.begun() && !again.begun());
  assert.match(shown(review.session.state()), /reloading and simulating/);
  saved.end();
  await turn();
  assert.ok(again.begun());
  assert.match(review.session.state().notice?.text ?? '', /reloaded/);
  again.end();
  await turn();
  assert.is(review.session.state().tried, changed);
});

beside('the search for fixes runs after the interface has opened', async () => {
  const search = slow(subjectWithHosts);
  const review = open(hostOf({ print: async () => 'a ticket' }), {
    ...subjectWithHosts,
    search: (waiting) => search.files.simulate(waiting),
  });
  assert.match(shown(review.session.state()), /searching for fixes/);
  review.press('x', 'enter');
  assert.match(review.session.state().notice?.text ?? '', /still searching/);
  search.end();
  await turn();
  assert.is(review.session.state().subject.search, undefined);
  review.press('enter');
  await turn();
  assert.is(screenOf(review.session.state()).name, 'text');
});

beside.run();
