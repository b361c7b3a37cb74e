import { repair, type Repaired } from '../advice/repair/repair.js';
import type { WhatIf } from '../advice/repair/what-if.js';
import { afterSaving } from './cluster/staging.js';
import type { ReviewHost } from './host.js';
import { back } from './press.js';
import { type Effect, type Notice, opened, screenOf, type State } from './state.js';
import type { Subject } from './subject.js';
import { savingTrials, trialPatch } from './saving.js';
import { exportedText } from './screens/export.js';

/** Carries out an effect. Long work is left to `runPendingWork`, and `quit` and `suspend` to the caller. */
export function perform(state: State, effect: Effect, host: ReviewHost): State | Promise<State> {
  switch (effect.do) {
    case 'ask':
    case 'quit':
    case 'suspend':
      return state;
    case 'fix':
      return { ...state, fixing: true };
    case 'try':
      return tried(state, effect.tries, host);
    case 'patch':
      return savingTrials(state);
    case 'write': {
      const why = host.write(effect.changes);
      if (why !== undefined) return noted(state, why, true);
      const files = effect.changes.map(({ file }) => file).join(', ');
      const saved = effect.changes.every(({ file }) => state.subject.documents.has(file)) && effect.back === 1;
      const screen = screenOf(state);
      const { answers, ...rest } = screen.name === 'diff' && screen.saves ? afterSaving(state, screen.saves) : state;
      const answersSaved = state.subject.readings.some((reading) => effect.changes.some(({ file }) => file === reading.answers.file));
      const next = back({ ...rest, ...(answers && !answersSaved && { answers }), tries: saved ? [] : state.tries }, effect.back);
      return { ...next, stale: 'written', notice: { text: `written: ${files}`, bad: false } };
    }
    case 'copy':
      host.copy(effect.text);
      return noted(
        state,
        `sent to the terminal clipboard${screenOf(state).name === 'text' ? '; if that is unsupported, W saves it to a file' : ''}`,
      );
    case 'preview': {
      const there = host.text(effect.file);
      if ('why' in there) return noted(state, there.why, true);
      if (there.text === effect.text) return noted(state, `${effect.file} is already up to date`);
      return opened(state, {
        name: 'diff',
        title: `Save ${effect.file}`,
        changes: [{ file: effect.file, before: there.text, after: effect.text }],
        top: 0,
        back: 2,
      }).state;
    }
    case 'export':
      if (effect.format === 'patch')
        return opened(state, { name: 'text', title: 'Export patch', text: trialPatch(state), file: effect.file, top: 0 }).state;
      return exportedText(state, effect.format, host).then((text) =>
        typeof text !== 'string'
          ? noted(state, text.why, true)
          : opened(state, { name: 'text', title: `Export ${effect.format}`, text, file: effect.file, top: 0 }).state,
      );
  }
}

/** Applies trial changes to a copy of the files. Those that cannot be applied are dropped, and the first reason is shown. */
export function tried(state: State, tries: readonly WhatIf[], host: ReviewHost): State {
  const { trial: _, ...rest } = state;
  const none: State = { ...rest, tries: [], tried: undefined, repaired: undefined, shows: 'written' };
  if (tries.length === 0) return none;
  const repaired = applyTries(state.subject, state.timeline, tries);
  if (!repaired) return noted(none, 'no plan was simulated', true);
  const { failures } = repaired;
  const kept = tries.filter((one) => !failures.some((bad) => bad.one === one));
  const notice: { readonly notice?: Notice } = failures.length > 0 ? { notice: { text: failures[0]!.why, bad: true } } : {};
  if (kept.length === 0) return { ...none, ...notice };
  const files = host.withChanges(repaired.trial);
  if (files.wrong !== undefined && !state.subject.report.invalid) return noted(state, `${files.wrong}: not simulated`, true);
  return { ...rest, tries: kept, tried: undefined, trial: files, repaired, ...notice };
}

function applyTries({ simulated: pairs, documents, wanted }: Subject, timeline: number, tries: readonly WhatIf[]): Repaired | undefined {
  const pair = pairs[timeline];
  if (!pair) return undefined;
  const proposals = wanted(timeline);
  return repair(tries, { ...pair, pairs, documents, proposed: (change) => proposals.find((one) => one.change === change) });
}

const noted = (state: State, text: string, bad = false): State => ({ ...state, notice: { text, bad } });
