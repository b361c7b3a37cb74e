/**
 * The kubelet reads every file among the static Pod manifests whose name does not begin with a dot, whatever its extension
 * (https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/#configuration-files, kubernetes#55596).
 */
import type { Footprint } from '../../../model/footprint.js';
import type { Caveat } from '../../../model/plan.js';
import { baseName } from '../../../source/paths.js';
import { showUnknown } from '../../../source/shell.js';
import { IN_MANIFESTS } from '../footprints/node-paths.js';
import { splitHost } from '../footprints/paths.js';

const BACKUP_NAME = /\.(?:ya?ml|json)./;

const manifestsAmong = (paths: readonly string[] = []): string[] =>
  paths.map((path) => splitHost(path).path).filter((path) => IN_MANIFESTS.test(path) && baseName(path) !== 'manifests');

/** The backups and copies of manifests that a call leaves in their folder. */
export function strayManifestsOf({ reads, writes, keepsContent }: Footprint = {}): string[] {
  const sources = manifestsAmong(reads);
  const isCopy = (path: string): boolean => sources.length > 0 && !sources.includes(path) && !path.includes('*');
  return keepsContent ? [] : manifestsAmong(writes).filter((path) => BACKUP_NAME.test(baseName(path)) || isCopy(path));
}

export const strayManifest = (path: string): Caveat => ({
  key: 'stray manifest',
  severity: 'warning',
  isMistake: true,
  message: `the kubelet also reads ${showUnknown(baseName(path))} as a static Pod manifest, so it can keep the old Pod running despite an edit, an upgrade or a stop`,
  advice: 'put the copy outside /etc/kubernetes/manifests',
});
