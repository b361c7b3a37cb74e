/** A heuristic for programs that are not known: do the words of a call say that the call upgrades a cluster? */
import { lazyRegex } from '../../../model/regex.js';
import { distributionNames } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { OTHER_SERVICES } from '../other-services.js';

/** Providers abbreviate their Kubernetes Engine or Kubernetes Service. */
const clusterPattern = lazyRegex`^(?:clusters?|kubernetes|kube|k8s|${distributionNames}|[a-z]?k[es]|(?:node)?pools?)$`;
const UPGRADE = /^(?:upgrades?|recycle)$/;
/** These verbs also change names and sizes. */
const UPDATE = /^(?:update|modify|apply)$/;
const FILLER = /^(?:all|nodes?|rolling|start|version|sh|py)$/;
const versionFlagPattern = lazyRegex`^--(?:\w+-)?(?:kubernetes|kube|k8s|${distributionNames})[-_]version\b`;
const ONLY_READS =
  /(?:^|[-_])(?:get|list|ls|show|describe|status|plan|(?:pre)?checks?|available|history|wait|cancel|help|h|dry-run)(?:$|[-_.]|=(?!false))/;

export function suggestsClusterUpgrade([program = '', ...args]: readonly string[]): boolean {
  const flags = args.filter((word) => word.startsWith('-'));
  const operands = [program, ...args.filter((word) => !word.startsWith('-'))].map((word) => baseName(word).toLowerCase());
  const reads = [...operands, ...flags.filter((flag) => !flag.includes('wait'))].some((word) => ONLY_READS.test(word));
  if (reads || OTHER_SERVICES.test(operands.join('_').replaceAll('-', '_'))) return false;
  // A name with any other part, such as upgrade-cluster-autoscaler.sh, is about something else.
  const terms = operands
    .map((word) => word.split(/[-_.]/))
    .filter((parts) => parts.every((part) => [clusterPattern(), UPGRADE, UPDATE, FILLER].some((pattern) => pattern.test(part))))
    .flat();
  const has = (pattern: RegExp): boolean => terms.some((term) => pattern.test(term));
  if (flags.some((flag) => versionFlagPattern().test(flag))) return has(UPGRADE) || has(UPDATE);
  // An update without flags applies a configuration file, which has the version.
  return (
    has(clusterPattern()) && (has(UPGRADE) || (has(UPDATE) && (flags.length === 0 || flags.some((flag) => /^--version\b/.test(flag)))))
  );
}
