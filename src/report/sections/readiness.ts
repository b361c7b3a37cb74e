/** The verdict of `upgradable`, and the kind of row that each finding gets. */
import type { Finding } from '../../model/finding.js';
import { list, plural } from '../../model/list.js';
import type { Readiness, VersionSource } from '../../model/readiness.js';
import type { Report } from '../../model/report.js';
import type { Headline } from '../text/headline.js';

export const STANDINGS = ['blocks', 'warning', 'unknown', 'note'] as const;
export type Standing = (typeof STANDINGS)[number];

/** The key of the finding that says where the current version comes from. Its value is the source. */
export const VERSION_SOURCE = 'version/source';

const SOURCES: Readonly<Record<Exclude<VersionSource, 'input'>, string>> = {
  'pod-image': 'taken from the image of the kube-apiserver pod',
  'server-node': 'taken from the oldest server node',
  kubelet: 'assumed from the oldest control-plane kubelet',
  option: 'given with --from',
};

/** Says where the current version comes from, as a clause. Undefined if the input states the version. */
export function versionSourceText(version: string, source: VersionSource): string | undefined {
  if (source === 'input') return undefined;
  const advice = source === 'kubelet' ? ' (set another with --from)' : '';
  return `the input does not state the API server's version: ${version} is ${SOURCES[source]}${advice}`;
}

/** Of all sources, only a kubelet leaves the API server's version in doubt. */
const isReliableSource = (identity = ''): boolean => identity.startsWith(VERSION_SOURCE) && identity !== `${VERSION_SOURCE} kubelet`;

/** Whether a note names something that could not be checked. */
const isUnknown = ({ rule, severity, meaning, identity }: Finding): boolean =>
  severity === 'info' && !isReliableSource(identity) && (meaning === 'doubt' || rule === 'input/unknown');

export const standingOf = (finding: Finding): Standing =>
  finding.severity === 'error' ? 'blocks' : finding.severity === 'warning' ? 'warning' : isUnknown(finding) ? 'unknown' : 'note';

export const hasUnknown = ({ findings }: Report, { unchecked }: Readiness): boolean => unchecked.length > 0 || findings.some(isUnknown);

/** `1.34.3 to 1.36.3, through 1.35.8 (kubeadm)` */
export const pathText = ({ from, fromSource, path, platform }: Readiness): string =>
  `${from}${fromSource === 'input' ? '' : ` (${SOURCES[fromSource]})`} to ${path.at(-1)}${path.length > 1 ? `, through ${list(path.slice(0, -1))}` : ''}${platform ? ` (${platform})` : ''}`;

const CAVEATS = {
  beyond: 'THE TARGET IS NEWER THAN THE VERSION DATA',
  incomplete: 'THE VERSION DATA OF THE TARGET IS INCOMPLETE',
  stale: 'THE VERSION DATA IS OUT OF DATE',
} as const;

/** READY is only said if nothing is left to read. */
export function readinessVerdict({ findings, summary }: Report, { result, unchecked, dataDate, dataProblem }: Readiness): Headline {
  const count = (standing: Standing): number => findings.filter((finding) => standingOf(finding) === standing).length;
  const [blockers, warnings, unknown] = [count('blocks'), count('warning'), count('unknown') + unchecked.length];
  const counts = [
    ...(blockers > 0 ? [plural(blockers, 'blocker')] : []),
    ...(warnings > 0 ? [plural(warnings, 'warning')] : []),
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(summary.suppressed > 0 ? [`${summary.suppressed} accepted`] : []),
  ];
  const more = `${counts.length > 0 ? `: ${counts.join(', ')}` : ''}. Version data as of ${dataDate}.`;
  const caveat = dataProblem && CAVEATS[dataProblem];
  if (result === 'blocked') return { words: `NOT READY${caveat ? `, AND ${caveat}` : ''}`, grade: 'error', more };
  if (result === 'unknown') return { words: `UNKNOWN, ${caveat ?? 'THE INPUT IS INCOMPLETE'}`, grade: 'error', more };
  return counts.length > 0 || caveat ? { words: 'NO KNOWN BLOCKER', grade: 'warning', more } : { words: 'READY', grade: 'bold', more };
}
