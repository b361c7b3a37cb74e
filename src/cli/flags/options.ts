import { parseTolerateOption } from '../../model/toleration.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { RunOptions } from '../../model/options.js';
import { TOLERATE_FORMS } from '../../project/options.js';
import type { Values } from '../command.js';
import { parseSeed } from './seed.js';
import { runbookOptions } from './runbook-options.js';
import { parseScalableOption, SCALABLE_FORMS } from '../../model/declaration.js';
import { isInCi } from './ci.js';

/** Converts parsed flags to the application's options. Throws a CommandError for an invalid value. */
export const optionsOf = (values: Values): RunOptions => ({
  config: values.config,
  encoding: values.encoding,
  inventory: values.inventory,
  only: values.only,
  ...runbookOptions(values),
  today: values.today,
  ...parseSeed(values),
  failOn: values['fail-on'],
  failOnDoubt: values['fail-on-doubt'],
  noIgnores: values['no-ignores'],
  tolerate: tolerationsOf(values),
  scalable: scalableOf(values),
  gitops: values.gitops,
  allowRemote: values['allow-remote'],
  showUncommitted: values['show-uncommitted'],
  committedOnly: isInCi() && !values.uncommitted,
  renderTimeout: renderTimeoutOf(values),
  run: values.run,
  drill: values.drill,
  assumeCluster: values['assume-cluster'],
  failOnUnknown: values['fail-on-unknown'],
  changedSince: values['changed-since'],
  shard: shardOf(values),
  onlyRunbooks: values['only-runbooks'],
  staged: values.staged,
  stats: values.stats,
});

function tolerationsOf({ tolerate }: Values): readonly string[] | undefined {
  const invalid = tolerate?.find((text) => !parseTolerateOption(text));
  if (invalid !== undefined) throw new CommandError(`--tolerate does not take ${quoted(invalid)}`, `write it like ${TOLERATE_FORMS}`);
  return tolerate;
}

function scalableOf({ scalable }: Values): readonly string[] | undefined {
  const invalid = scalable?.find((text) => !parseScalableOption(text));
  if (invalid !== undefined) throw new CommandError(`--scalable does not take ${quoted(invalid)}`, `write it like ${SCALABLE_FORMS}`);
  return scalable;
}

function renderTimeoutOf({ 'render-timeout': seconds }: Values): number | undefined {
  if (seconds === undefined) return undefined;
  if (!/^[1-9]\d{0,4}$/.test(seconds)) throw new CommandError(`--render-timeout takes a number of seconds, not ${quoted(seconds)}`);
  return Number(seconds);
}

/** Parses `--shard I/N`. Throws a CommandError if it is invalid. */
function shardOf({ shard }: Values): RunOptions['shard'] {
  if (shard === undefined) return undefined;
  const [, index, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(shard) ?? [];
  if (index === undefined || Number(index) < 1 || Number(index) > Number(of))
    throw new CommandError(`--shard takes I/N, such as 1/4, not ${quoted(shard)}`, 'I counts from 1');
  return { index: Number(index), of: Number(of) };
}
