/** Reads the forecast and the facts of `waves --next`. */
import type { RunOptions } from '../../model/options.js';
import { loadConfiguration } from '../config/settings.js';
import { inputPaths } from '../discovery/discover.js';
import { normalizePath, readTextFile } from '../discovery/files.js';
import { CommandError } from '../../model/command-error.js';
import type { OpenedGate } from './open-gate.js';
import type { Progress } from '../../model/progress.js';
import { type Forecast, readForecast } from '../../maintenance/waves/forecast.js';
import { factsOfMaintenance, openCluster } from './open-cluster.js';
import { createRollout, type Rollout, type RolloutRequest } from '../../maintenance/waves/rollout.js';

interface RolloutOptions extends Omit<RolloutRequest, 'forecast'> {
  readonly paths: readonly string[];
  /** The path of the forecast. */
  readonly forecast: string | undefined;
  readonly options: RunOptions;
}

function loadForecast(path: string): Forecast {
  const file = normalizePath(path);
  const text = readTextFile(file);
  if (typeof text !== 'string') throw new CommandError(`cannot read ${file}: ${text.why}`);
  return readForecast(file, text);
}

/** Throws a CommandError for invalid input. `files` are all that were read. */
export function openRollout(
  gate: OpenedGate,
  request: RolloutOptions,
  progress: Progress,
): Rollout & { readonly files: readonly string[] } {
  const { paths, options } = request;
  const forecast = request.forecast === undefined ? undefined : loadForecast(request.forecast);
  const own = [gate.before!.file, gate.current?.state.file, forecast?.file].flatMap((file) => file ?? []);
  const facts = factsOfMaintenance(paths, options, own, progress);
  return {
    ...createRollout(gate, { ...request, forecast }, ({ parsed }) => openCluster(paths, options, progress, parsed, facts), progress),
    files: [...own, ...inputPaths(facts.parsed, loadConfiguration(options.config))],
  };
}
