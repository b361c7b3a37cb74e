/** The worker thread of `fleet.ts`. It analyzes whole pairs of a plan and a cluster. */
import { parentPort, workerData } from 'node:worker_threads';
import { judgePair } from '../../check.js';
import { runToCompletion } from '../../engine/simulate/explore/work.js';
import type { FleetResponse, FleetPair, FleetTask } from './fleet.js';
import { selectRules } from '../../engine/judge/rule/ruleset.js';
import { loadRuleset } from '../rules/ruleset.js';
import type { WorkerData } from './start.js';
import '../../plugins/registry/all.js';

const { folders, only, options } = (workerData as WorkerData<FleetTask>).task;
const rules = loadRuleset(folders).then((known) => selectRules(known, only));

parentPort!.on('message', ({ number, pair }: FleetPair) => {
  void rules.then((applied) => {
    const answer: FleetResponse = { number, result: runToCompletion(judgePair(pair, applied, options)) };
    parentPort!.postMessage(answer);
  });
});
