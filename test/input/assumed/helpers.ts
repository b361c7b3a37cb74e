/** Lints files in a folder without a cluster. */
import { onFiles } from '../../maintenance/shop.js';

export type Files = Record<string, string>;

export const DRAIN = 'kubectl drain "$node" --ignore-daemonsets --timeout=10m';
export const REBOOT = 'ssh "$node" sudo reboot';
export const NOT_READY = 'until kubectl get node "$node" | grep -qw NotReady; do sleep 5; done';
export const READY = 'kubectl wait --for=condition=Ready "node/$node" --timeout=20m';
export const UNCORDON = 'kubectl uncordon "$node"';
export const ALL_WORKERS = `$(kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o jsonpath='{.items[*].metadata.name}')`;

export { loop } from '../../advice/mistakes/cluster.js';

/** The first of the files is the plan. */
export const run = (files: Files, ...args: string[]) => onFiles(files, 'lint', '--no-mitigations', Object.keys(files)[0], ...args);

export const oneLine = (files: Files, ...args: string[]) => run(files, ...args).stdout.replaceAll(/\s+/g, ' ');

export function lint(files: Files, ...args: string[]) {
  const { status, stdout, stderr } = run(files, '-f', 'json', ...args);
  if (stdout === '') throw new Error(stderr);
  const report = JSON.parse(stdout);
  const open = report.findings.filter(({ severity }) => severity !== 'info');
  return {
    status,
    report,
    open,
    /** The errors and warnings, as `rule:line`. */
    items: open.map(({ rule, location }) => `${rule}:${location.line}`),
    cluster: report.timelines[0]?.assumedCluster,
    verdict: report.verdict.code,
  };
}
