/** The options of a run, as the command line and the library pass them. */
import type { Severity } from './finding.js';

export interface RenderOptions {
  /** Let kustomize and helm download remote bases and charts. */
  readonly allowRemote?: boolean | undefined;
  /** The time limit for each run of kustomize or helm, in seconds. Default: 60. */
  readonly renderTimeout?: number | undefined;
}

/** Options shared by `lint` and `diff`. Paths are relative to the working directory. */
export interface ProjectOptions extends RenderOptions {
  /** The configuration file. Default: `premortem.yaml`, searched upward from each input. */
  readonly config?: string | undefined;
  /** The encoding of text files without a byte-order mark, such as `gb18030`. Default: `encoding` of the configuration, else UTF-8. */
  readonly encoding?: string | undefined;
  /** Inventories or dumps to use instead of those that the plans name. */
  readonly inventory?: readonly string[] | undefined;
  /** Values for the variables and placeholders of runbooks. */
  readonly vars?: Readonly<Record<string, string>> | undefined;
  /** The arguments of a runbook. */
  readonly args?: readonly string[] | undefined;
  /** Apply only these rules. */
  readonly only?: readonly string[] | undefined;
  /** The date that expiry dates and ages are compared with, such as `2026-11-24`. Default: the local date. */
  readonly today?: string | undefined;
  /** Selects the cases to explore when there are too many: an unsigned 32-bit integer. */
  readonly seed?: number | undefined;
  /** The mildest verdict or the lowest severity that fails the run. Default: `failOn` of the configuration, else each open harm, and each doubt about a plan. */
  readonly failOn?: 'review-first' | Severity | 'never' | undefined;
  /** Makes each unsettled doubt an error, as `failOnDoubt` in the configuration does. */
  readonly failOnDoubt?: boolean | undefined;
  /** Let a runbook without a cluster pass if it has no mistake or question on an assumed one, as `assumeCluster` in the configuration does. */
  readonly assumeCluster?: boolean | undefined;
  /** Disregard ignore comments, configured ignores and tolerations, annotations and baselines. */
  readonly noIgnores?: boolean | undefined;
  /** Downtime and data loss that do not count, each as for `--tolerate`: `30s`, `dev-*=any` or `shop/cache=data-loss`. */
  readonly tolerate?: readonly string[] | undefined;
  /** The workloads that may run as several pods for good, each as for `--scalable`: `shop/web` or `shop/queue=false`. */
  readonly scalable?: readonly string[] | undefined;
  /** Show the values of manifests that git does not store in every format, and not only in `pretty`. */
  readonly showUncommitted?: boolean | undefined;
  /** Do not count uncommitted edits as part of a change since an earlier commit. The command line sets this in CI. */
  readonly committedOnly?: boolean | undefined;
}

export interface LintOptions extends ProjectOptions {
  /** Render the manifests and apply them to the snapshots, as `diff` does. */
  readonly gitops?: boolean | undefined;
  /** Commands to simulate, in order, instead of the project's plans. They are never executed. */
  readonly run?: readonly string[] | undefined;
  /** Built-in drills or drill files to simulate instead of the project's plans. */
  readonly drill?: readonly string[] | undefined;
  /** Also fail when a fact that a rule needs is missing. */
  readonly failOnUnknown?: boolean | undefined;
  /** Check only what changed since this git revision. */
  readonly changedSince?: string | undefined;
}

/** Adds the options that only the command line offers. */
export interface RunOptions extends LintOptions {
  /** Check only this share of the clusters; `index` counts from 1. */
  readonly shard?: { readonly index: number; readonly of: number } | undefined;
  /** Read the files as git has staged them. */
  readonly staged?: boolean | undefined;
  /** Check only the runbooks that change a cluster, and that are among the paths or use one. */
  readonly onlyRunbooks?: boolean | undefined;
  /** Measure the time that each rule takes. */
  readonly stats?: boolean | undefined;
}

/** What to simulate instead of the project's plans and configured drills. */
export interface AdHocPlans {
  readonly run?: readonly string[] | undefined;
  readonly drill?: readonly string[] | undefined;
}

export const hasAdHocPlans = ({ run = [], drill = [] }: AdHocPlans): boolean => run.length + drill.length > 0;

/** Which manifests belong to which cluster. Paths are relative to the working directory. */
export interface GitOpsSettings {
  readonly clusters: readonly { readonly name: string; readonly paths: readonly string[]; readonly inventory: readonly string[] }[];
  readonly exclude: readonly string[];
}
