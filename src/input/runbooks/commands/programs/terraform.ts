/** https://developer.hashicorp.com/terraform/cli/commands/apply. The configuration is not evaluated. */
import { lazyRegexWith } from '../../../../model/regex.js';
import { providerNames } from '../../../../kubernetes/platforms/names.js';
import { hasUnknown } from '../../../../source/shell.js';
import { INERT, type Program, UNKNOWN } from '../program.js';
import { versionIn } from '../versions.js';

const clusterVersionPattern = lazyRegexWith('i')`^(?:--?var=|TF_VAR_)?(?:\w+_)?(?:cluster|kubernetes|k8s|${providerNames})_version=(.+)$`;

export const terraform: Program = (args, { environment }) => {
  if (!args.includes('apply')) return UNKNOWN;
  if (args.includes('-refresh-only')) return INERT;
  const settings = [
    ...Object.entries(environment).flatMap(([name, value]) => (name.startsWith('TF_VAR_') ? `${name}=${value}` : [])),
    ...args,
  ];
  const value = settings.flatMap((setting) => clusterVersionPattern().exec(setting)?.[1] ?? []).at(-1);
  if (value === undefined || args.some((arg) => /^--?(?:destroy|replace|target)\b/.test(arg))) return UNKNOWN;
  const version = hasUnknown(value) ? undefined : versionIn(value);
  return { effect: { kind: 'cluster-upgrade', by: 'provider', version }, ...(version === undefined && { unknownVersion: value }) };
};
