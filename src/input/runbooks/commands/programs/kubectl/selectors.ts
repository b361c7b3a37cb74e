/** Selectors that make kubectl fail before it changes anything. */
import { isValidSelector } from '../../../../../kubernetes/selector.js';
import { hasUnknown } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import { refused } from '../../options.js';
import type { Reading } from '../../program.js';
import { objectsOf } from './objects.js';

/** In other subcommands and in plugins, `-l` can have another meaning. */
const SELECTING = /^(?:adm|annotate|apply|cordon|delete|describe|drain|get|label|logs|rollout|scale|set|taint|top|uncordon|wait)$/;

/** The fields that kube-apiserver 1.34 accepts. The fields of other kinds are not checked. */
const SELECTABLE_FIELDS: ReadonlyMap<string, RegExp> = new Map([
  ['Node', /^(?:metadata\.name|spec\.unschedulable)$/],
  [
    'Pod',
    /^(?:metadata\.name(?:space)?|spec\.(?:host|hostNetwork|nodeName|restartPolicy|schedulerName|serviceAccountName)|status\.(?:nominatedNodeName|phase|podIPs?))$/,
  ],
]);

const isValidFieldSelector = (selector: string, kind: string): boolean =>
  selector
    .split(/(?<!\\),/)
    .every((term) => term === '' || (term.includes('=') && SELECTABLE_FIELDS.get(kind)?.test(term.split(/!?=/)[0]!) !== false));

/** The reading of a call with an invalid selector. Undefined if every selector is valid or has an unknown value. */
export function refuseSelector({ operands: [verb = '', ...operands], value }: Arguments): Reading | undefined {
  if (!SELECTING.test(verb)) return undefined;
  const selectors = { selector: value('l', 'selector'), 'pod-selector': value('pod-selector'), 'field-selector': value('field-selector') };
  for (const [flag, selector] of Object.entries(selectors)) {
    if (selector === undefined || hasUnknown(selector)) continue;
    const isField = flag === 'field-selector';
    if (isField ? isValidFieldSelector(selector, objectsOf(operands).kinds.join()) : isValidSelector(selector)) continue;
    const reason = `the value of --${flag} is not a valid ${isField ? 'field' : 'label'} selector`;
    const repair = isField
      ? 'write FIELD=VALUE or FIELD!=VALUE with a field that this kind supports, such as metadata.name'
      : "write a label selector, such as 'app=web', 'tier notin (batch)' or '!job-name'";
    return refused({ key: `invalid --${flag}`, reason, repair });
  }
  return undefined;
}
