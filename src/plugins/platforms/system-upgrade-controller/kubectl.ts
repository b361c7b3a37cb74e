/** `kubectl patch` of a Plan's version or channel, after which the controller applies the Plan again. */
import type { KubectlPart } from '../../../input/runbooks/subject-parts.js';
import { hasUnknown } from '../../../source/shell.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import { described, type Reading } from '../../../input/runbooks/commands/program.js';
import { objectsOf } from '../../../input/runbooks/commands/programs/kubectl/objects.js';

const PLAN = /^plans?(?:\.(?:v1\.)?upgrade(?:\.cattle(?:\.io)?)?)?(?:\/|$)/i;
const SETTING = /^\{spec:\{((?:(?:version|channel):[^,{}]+,?)+)\}\}$/;
const OPERATION = /\{op:(add|replace|remove),path:\/spec\/(version|channel)(?:,value:([^,{}]+))?\}/g;

/** The fields that a patch sets. Undefined if it has others. */
function settingsOf(body: string): string[] | undefined {
  if (!body.startsWith('[')) return SETTING.exec(body)?.[1]!.split(',');
  if (!/^\[,*\]$/.test(body.replaceAll(OPERATION, ''))) return undefined;
  return [...body.matchAll(OPERATION)].map(([, , field, value = 'null']) => `${field}:${value}`);
}

/** `body` is the patch without quotes and spaces. Undefined for other objects and fields. */
function patchedUpgradePlan(body: string, { operands }: Arguments): Reading | undefined {
  if (!PLAN.test(operands[0] ?? '') || !/version|channel|image/.test(body)) return undefined;
  const { named } = objectsOf(operands);
  const settings = settingsOf(body)?.filter((setting) => !setting.endsWith(':null'));
  if (named.length !== 1 || !settings?.length) return described('changes what an upgrade Plan installs', true);
  const written = settings.find((setting) => setting.startsWith('version:'))?.slice('version:'.length);
  const version = /^v\d+\.\d+(?:\.\d+)?(?:[-+][\w.]+)?$/.exec(written ?? '')?.[0].replace(/-(?=k3s|rke2)/, '+');
  return {
    ...described('sets the version of an upgrade Plan that is not among the inputs', true),
    immediate: true,
    patchedPlan: {
      name: named[0]!.name,
      version: version ?? (written === undefined ? /\/(v\d+\.\d+)$/.exec(settings.join())?.[1] : undefined),
    },
    ...(version === undefined && { unknownVersion: hasUnknown(written ?? '') ? written! : '' }),
  };
}

/** The manifest that installs the controller, which upgrades nothing until it is given a Plan. */
const CONTROLLER_MANIFEST = /(?:^|\/)system-upgrade-controller\.yaml$/;

export const kubectl: KubectlPart = { patch: patchedUpgradePlan, harmlessManifest: CONTROLLER_MANIFEST };
