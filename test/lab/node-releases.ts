/**
 * Why each older release is tested:
 * - 1.18.8: kube-proxy stays on a dead watch, as in the published incident. The kubelet closes its own connections.
 * - 1.20.1: kube-proxy detects the dead connection. The kubelet still closes its own.
 * - 1.23.6: the kubelet waits for the HTTP/2 health check, which is too late for a grace period of 40 s.
 * - 1.30.3: kube-proxy leaves clients that reuse a source port on deleted pods.
 */
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';

/** A program of Kubernetes nodes, and its version. */
export interface Release {
  readonly program: string;
  readonly version: string;
}

const older = (process.env['KUBE_PROXIES'] ?? '').split(':').filter((program) => program !== '');

/** The older releases that are not among `usable`, so that their tests can be counted as skipped. */
export function missingReleases(usable: readonly Release[]): readonly string[] {
  if (older.length === 0) return ['older releases (KUBE_PROXIES is not set)'];
  return older.map(dirname).filter((folder) => !usable.some(({ program }) => dirname(program) === folder));
}

/** The release on the `PATH`, and those further ones whose kube-proxies `KUBE_PROXIES` names, with colons between them; what else runs on nodes lies beside them. */
export function releasesOf(name: 'kube-proxy' | 'kubelet'): readonly Release[] {
  return [name, ...older.map((program) => join(dirname(program), name))].flatMap((program): Release[] => {
    const version = /v\d\S+/.exec(spawnSync(program, ['--version'], { encoding: 'utf8', timeout: 20_000 }).stdout ?? '')?.[0];
    return version === undefined ? [] : [{ program, version }];
  });
}
