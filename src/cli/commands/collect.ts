import '../../plugins/registry/all.js';
import { MAX_DUMP_BYTES } from '../../project/discovery/files.js';
import { readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { collectedResources } from '../../input/collect/resources.js';
import { type Snapshot, snapshotParts } from '../../input/collect/snapshot.js';
import { SNAPSHOT_KIND } from '../../input/read/kubectl/snapshot.js';
import { kubectlFor, type KubectlTarget } from '../collect/kubectl.js';
import { collectSnapshot } from '../collect/cluster.js';
import { withHealthFields } from '../../input/collect/health.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { writeOutput, note, printRuleProblems } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { describeSystemError } from '../../project/system/error-message.js';
import { firstOf } from '../../model/list.js';
import { withRequests } from '../../input/collect/requests.js';
import { resourceRequestsOf } from '../../engine/judge/rule/requests.js';
import { settings } from '../../project/config/settings.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { isGraphSource, NAME_SOURCES } from '../../input/read/kubectl/snapshot-sources.js';
import type { Rule } from '../../engine/judge/rule/rule.js';

interface CollectValues extends Values, KubectlTarget {
  readonly 'host-script'?: boolean;
  readonly 'no-kubelets'?: boolean;
  readonly 'secret-names'?: boolean;
  readonly 'helm-releases'?: boolean;
}

/** Writes a snapshot of the cluster. The file is replaced whole or left as it was. */
export async function run(_paths: readonly string[], values: CollectValues): Promise<number> {
  if (values['host-script']) return printHostScript(values);
  const file = values.output ?? 'snapshot.json';
  if (file !== '-') checkTarget(file, 'a snapshot', `"${SNAPSHOT_KIND}"`);
  const { rules, problems } = await loadRuleset(settings(values.config).rules);
  if (problems.length > 0) return printRuleProblems(problems);

  const snapshot = await takeSnapshot(rules, values);
  writeOutput(textOf(snapshot), file);
  if (!values.quiet) summarize(snapshot, file);
  return 0;
}

/** The rules may ask for further kinds and fields. */
function takeSnapshot(rules: readonly Rule[], values: CollectValues): Promise<Snapshot> {
  const requested = withRequests(collectedResources(), resourceRequestsOf(rules));
  const progress = terminalProgress(values.quiet === true);
  const scope = {
    kubelets: () => !values['no-kubelets'],
    secretNames: values['secret-names'] === true,
    helmReleases: values['helm-releases'],
    metrics: true,
  };
  return collectSnapshot(kubectlFor(values), withHealthFields(requested), scope, progress).finally(progress.end);
}

async function printHostScript(values: CollectValues): Promise<number> {
  const other = (['context', 'kubeconfig', 'no-kubelets', 'secret-names', 'helm-releases'] as const).find(
    (name) => values[name] !== undefined,
  );
  if (other) throw new CommandError(`--host-script does not connect to a cluster, so --${other} has no effect`, `remove --${other}`);
  const { default: script } = await import('premortem:host-script');
  const file = values.output ?? '-';
  if (file !== '-') checkTarget(file, 'the host script', '"premortem-host"');
  writeOutput([script], file);
  return 0;
}

/** Fails early if the folder is missing, or if the file holds something else, which lacks the marker. */
function checkTarget(file: string, content: string, marker: string): void {
  try {
    statSync(dirname(file));
    const existing = statSync(file, { throwIfNoEntry: false });
    if (!existing || existing.size === 0 || readFileSync(file).includes(marker)) return;
  } catch (error) {
    throw new CommandError(`cannot write ${file}: ${describeSystemError(error)}`);
  }
  throw new CommandError(`${file} exists and is not ${content}`, 'name another file with --output');
}

function textOf(snapshot: Snapshot): readonly string[] {
  const parts = snapshotParts(snapshot);
  const size = parts.reduce((sum, part) => sum + Buffer.byteLength(part), 0);
  if (size > MAX_DUMP_BYTES) throw new CommandError('the snapshot exceeds the 4096 MB that lint can read', 'nothing was written');
  return parts;
}

function summarize({ sources: all, serverVersion }: Snapshot, file: string): void {
  const sources = all.filter(({ isForGate }) => !isForGate);
  const objects = all.reduce((sum, { items }) => sum + items.length, 0);
  note(`wrote ${file === '-' ? 'the snapshot' : file}: ${objects} ${objects === 1 ? 'object' : 'objects'}, Kubernetes ${serverVersion}`);
  const withStatus = (status: string): string[] => sources.filter((source) => source.status === status).map(({ name }) => name);
  const lacking = withStatus('forbidden').filter(isGraphSource);
  if (lacking.length > 0)
    note(`dependencies are incomplete: the role lacks ${lacking.join(', ')}; update it from docs/reference/snapshots.md`);
  // The documented role leaves the names of ConfigMaps out on purpose.
  const isReported = (name: string): boolean => !lacking.includes(name) && name !== NAME_SOURCES.ConfigMap;
  if ([...withStatus('forbidden'), ...withStatus('failed')].includes(NAME_SOURCES.ConfigMap))
    note('ConfigMaps could not be listed, so a reference to a missing one is not detected');
  for (const status of ['forbidden', 'failed', 'partial']) {
    const names = withStatus(status).filter(isReported);
    if (names.length > 0) note(`${status}, recorded as unknown: ${names.join(', ')}`);
  }
  for (const status of ['forbidden', 'failed']) {
    const names = all.flatMap((source) => (source.isForGate && source.status === status ? source.name : []));
    if (names.length > 0)
      note(`premortem gate will not be able to compare ${firstOf(names, 5)} (${status}); see docs/reference/snapshots.md`);
  }
}
