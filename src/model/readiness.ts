import type { Result } from './decision.js';

/**
 * Where the current version comes from. `input`: a file states it. `pod-image`: the tag of the kube-apiserver pod. `server-node`: a node whose
 * kubelet is part of the API server's binary. `kubelet`: any other control-plane node, whose API server may be newer. `option`: `--from`.
 */
export type VersionSource = 'input' | 'pod-image' | 'server-node' | 'kubelet' | 'option';

/** What `upgradable` concludes besides its findings. */
export interface Readiness {
  /** The decision: `blocked`, `unknown` or `safe`. */
  readonly result: Result;
  readonly cluster: string;
  /** The title of the platform, if the input shows it. */
  readonly platform: string | undefined;
  readonly from: string;
  readonly fromSource: VersionSource;
  /** One version for each minor, the last being the target. */
  readonly path: readonly string[];
  /** The topics whose rules were all decided, and found nothing. */
  readonly checked: readonly string[];
  /** What no finding reports as unknown, as clauses. */
  readonly unchecked: readonly string[];
  /** Facts about the target that are no findings, as clauses. */
  readonly notes: readonly string[];
  /** The advice for each text of `unchecked` and `notes`. */
  readonly remedies: Readonly<Record<string, string>>;
  /** The date of the oldest version table that the verdict relies on. */
  readonly dataDate: string;
  /** The version data cannot vouch for the target: it ends before it or at one of its pre-releases, or is too old. */
  readonly dataProblem: 'beyond' | 'incomplete' | 'stale' | undefined;
}
