/** The distribution and the load balancer whose programs a runbook calls most often. */
import { vendorsDeployedAs } from '../../../kubernetes/balancers/vendors.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { registered } from '../../../model/registry.js';

const withoutComments = (text: string): string => text.replaceAll(/^[ \t]*#.*/gm, '');

function mostMentioned<T>(candidates: readonly T[], patternOf: (one: T) => string | undefined, text: string): T | undefined {
  const commands = withoutComments(text);
  const counted = candidates.map((one) => {
    const pattern = patternOf(one);
    return { one, count: pattern === undefined ? 0 : (commands.match(new RegExp(pattern, 'g'))?.length ?? 0) };
  });
  return counted.filter(({ count }) => count > 0).toSorted((a, b) => b.count - a.count)[0]?.one;
}

/** Undefined for a platform that has no program of its own on a node, and no command for its clusters. */
function commandPatternOf({ name, clusterCommand, services, setupTool, commands }: Platform): string | undefined {
  if (clusterCommand) return clusterCommand.source.replaceAll('.*', '.{0,200}');
  const program = commands?.nodeApi?.program ?? setupTool?.program ?? (services && name);
  return program && `\\b${program}(?![a-z\\d])`;
}

export const platformIn = (text: string): Platform | undefined => mostMentioned(registered('platforms'), commandPatternOf, text);

export function vendorIn(text: string): string | undefined {
  const proxies = registered('balancers').filter(({ name, hasOtherUses }) => vendorsDeployedAs('proxy').includes(name) && !hasOtherUses);
  return mostMentioned(proxies, ({ name }) => `\\b${name}\\b`, text)?.name;
}
