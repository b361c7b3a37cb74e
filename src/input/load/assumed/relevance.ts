/** Whether a script, playbook or document changes a cluster at all. Most files of a repository do not. */
import { osNames, nodePrograms, fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { hasTrait } from '../../../model/actions.js';
import { callsOf, isReadOnlyCall } from '../../../model/effects.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { lazyRegexWith } from '../../../model/regex.js';
import type { Parsed } from '../../read/fragment.js';
import { traitsOf } from '../../runbooks/commands/programs.js';
import { looksDisruptive } from '../../runbooks/commands/steps.js';
import type { Runbook } from '../../runbooks/open.js';
import { hintsAtNodeDowntime, takesNodesDown } from './node-downtime.js';
import type { Trial } from './trial.js';

const clusterPattern = lazyRegexWith(
  'i',
)`kube|k8s|etcd|\bhelm\b|\boc adm\b|${nodePrograms}|${osNames}|control[-_ ]?plane|\b(?:worker|master|cp)-?\d`;

export const mentionsCluster = (text: string): boolean =>
  clusterPattern().test(text) ||
  fromPlatforms(({ clusterCommand }) => clusterCommand).some((pattern) =>
    text.split('\n').some((line) => pattern.test(line.slice(0, 300))),
  );

function changesCluster(step: ActionStep): boolean {
  const { action, nodes } = step;
  if (action !== 'run') return !hasTrait(action, 'onlyWaits');
  const changing = callsOf(step).filter((call) => !isReadOnlyCall(call) && call.effect.kind !== 'inert');
  return changing.some(({ program }) => nodes !== undefined || traitsOf(program).callsApi);
}

/** A disruptive command that lacks a value, or that is in an invalid file, has become no step. */
function hasUnreadDisruption({ text, findings, isRead }: Trial): boolean {
  const hasGap = !isRead || findings.some(({ severity, asks }) => severity === 'error' && asks !== undefined);
  return hasGap && text.split('\n').some((line) => clusterPattern().test(line) && looksDisruptive(line.slice(0, 1000)));
}

/** A quick test of the text. A playbook may show its cluster only in its roles or its inventory. */
export const mayTouchCluster = ({ source: { text } }: Parsed, { reader }: Runbook): boolean =>
  reader.format === 'ansible' || mentionsCluster(text) || hintsAtNodeDowntime(text) || /^\s*(?:source|\.) /m.test(text);

/** `trial` is the reading of the runbook on its assumed cluster. */
export function touchesCluster(trial: Trial, runbook: Runbook): boolean {
  if (!trial.isProse && takesNodesDown(trial)) return true;
  if (!mentionsCluster(trial.text)) return false;
  return (
    actionsOf(trial.steps).some(changesCluster) || hasUnreadDisruption(trial) || (!trial.isRead && runbook.reader.format === 'ansible')
  );
}

/** Also true for work on hosts that may be no nodes, and for a runbook of a cluster of which a part was not read. */
export const mayChangeCluster = ({ steps, uses, findings, isRead, text }: Trial): boolean =>
  uses.some(({ commands }) => commands.length > 0) ||
  actionsOf(steps).some(changesCluster) ||
  ((!isRead || findings.some(({ severity }) => severity === 'error')) && mentionsCluster(text));

/** A reader may need a cluster, or the name of a recipe, before it can read anything. */
export const isReadableAlone = ({ reader, args }: Runbook): boolean =>
  !reader.needsCluster && !(reader.needsArguments && args.length === 0);
