/** Reports the tolerations that a change adds or widens, as it reports a baseline that grows. */
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { allows, formatAllowance, type Toleration } from '../../model/toleration.js';
import { identified } from '../../model/wording.js';

const MAX_NAMED = 3;

/** A missing list stands for everything. */
const includesAll = (wider: readonly string[] | undefined, narrower: readonly string[] | undefined): boolean =>
  wider === undefined || narrower?.every((item) => wider.includes(item)) === true;

/** Whether `old` accepted everything that `now` accepts. Patterns and selectors are compared as text. */
const covers = (old: Toleration, now: Toleration): boolean =>
  allows(old, now) &&
  (old.by === 'annotation' || old.place!.file === now.place!.file) &&
  (['namespaces', 'workloads', 'paths'] as const).every((key) => includesAll(old[key], now[key])) &&
  (old.selector === undefined || old.selector === now.selector) &&
  (old.until === undefined || (now.until !== undefined && now.until <= old.until));

function describeScope({ namespaces, selector, workloads }: Toleration): string {
  const parts = [
    ...(workloads ? [firstOf(workloads, MAX_NAMED)] : []),
    ...(selector === undefined ? [] : [`pods with ${selector}`]),
    ...(namespaces ? [`${namespaces.length === 1 ? 'the namespace' : 'the namespaces'} ${firstOf(namespaces, MAX_NAMED)}`] : []),
  ];
  return parts.length > 0 ? parts.join(' in ') : 'the whole cluster';
}

function describeAllowance({ downtime, dataLoss }: Toleration): string {
  const length = downtime === 'any' ? 'any downtime' : downtime !== undefined && `${formatAllowance({ downtime })} of downtime`;
  return [length, dataLoss && 'data loss'].filter(Boolean).join(' and ');
}

export const grownTolerations = (before: readonly Toleration[], after: readonly Toleration[]): Finding[] =>
  after
    .filter((now) => !before.some((old) => covers(old, now)))
    .map((now) => {
      const [what, where] = [describeAllowance(now), describeScope(now)];
      return {
        rule: 'suppression/grown',
        severity: 'error',
        confidence: 'high',
        ...identified(`this change tolerates ${what} for ${where}, which is more than before`, 'toleration/grown', what, where),
        evidence: [{ place: now.place!, label: now.reason }],
        references: [],
      };
    });
