/** A runbook as an input file. Its steps depend on the cluster, so until it is paired with one it is a plan without steps. */
import type { AssumedCluster } from '../../model/assumed-cluster.js';
import { excerptUpTo, runbookTooLarge } from '../../source/limits.js';
import { firstLine, withLineFeeds } from '../../source/lines.js';
import { withOffsets } from '../read/explain/problem.js';
import type { Input, Parsed } from '../read/fragment.js';
import { API_VERSION } from '../read/native/kind.js';
import type { ChartRenderer } from './commands/local-charts.js';
import { NO_FILES } from './context.js';
import type { KustomizationRenderer } from './objects/manifests.js';
import type { RunbookContext, RunbookReader, Vocabulary } from './runbook.js';

export interface Runbook
  extends Pick<RunbookContext, 'files' | 'variables' | 'args' | 'secrets' | 'aliases' | 'trace' | 'listHosts' | 'vocabulary'> {
  readonly reader: RunbookReader;
  /** The reading only looks at the steps. It leaves out other environments, hidden variables, and what an acceptance is bound to. */
  readonly isTrial?: true;
  /** The variables to which an assumed cluster has given its nodes. */
  readonly filled?: ReadonlySet<string>;
  /** The limit that its text exceeds. Only an excerpt is then kept. */
  readonly refusal: string | undefined;
  /** The other files that it has read so far. */
  readonly included: Map<string, Parsed>;
}

declare module '../read/fragment.js' {
  interface Parsed {
    /** Set if the file is a runbook that was named as a plan. */
    readonly runbook?: Runbook;
    /** Nothing names the runbook: it was found in a folder. */
    readonly isFound?: true;
    /** Nothing names a cluster for the runbook, and no file beside it describes one. */
    readonly lacksCluster?: true;
    /** The cluster that is assumed instead, its ClusterInventory, and the variables that were given its nodes. */
    readonly assumed?: { readonly cluster: AssumedCluster; readonly inventory: Parsed; readonly variables: Runbook['variables'] };
    /** Set for a plan whose commands may call Ansible or apply manifests. */
    readonly repository?: Runbook['files'];
    /** Set for a plan whose commands may upgrade a local Helm chart. */
    readonly renderChart?: ChartRenderer;
    readonly renderKustomization?: KustomizationRenderer;
  }
}

export const planName = (file: string): string => file.slice(file.lastIndexOf('/') + 1).replace(/(?<=.)\.\w+$/, '');

export const planDocument = (file: string, steps: readonly unknown[]): object => ({
  apiVersion: API_VERSION,
  kind: 'ChangePlan',
  metadata: { name: planName(file) },
  spec: { steps },
});

/** A file whose places are offsets. Its syntax is never `yaml`, so that nothing edits it as a plan. */
export function runbookText(input: Input, reader: RunbookReader): Parsed {
  const source = withOffsets({
    ...input,
    locate: () => firstLine(input.text),
    raw: () => undefined,
    comments: () => reader.comments?.(input) ?? [],
  });
  return { file: input.file, source, syntax: 'runbook', documents: [], problems: [] };
}

export function openRunbook(
  input: Input,
  reader: RunbookReader,
  given: Partial<Pick<Runbook, 'files' | 'variables' | 'args'>> & { readonly vocabulary?: Pick<Vocabulary, 'rows'> } = {},
): Parsed {
  const refusal = runbookTooLarge(input.text);
  // A shell does not end a line at CR, and its reader says so.
  const text = reader.format === 'shell' ? input.text : withLineFeeds(input.text);
  return {
    ...runbookText({ ...input, text: refusal === undefined ? text : excerptUpTo(text, 0) }, reader),
    documents: [planDocument(input.file, [])],
    runbook: {
      files: NO_FILES,
      variables: new Map(),
      args: [],
      ...given,
      reader,
      refusal,
      included: new Map(),
      secrets: new Set(),
      aliases: new Map(),
      vocabulary: { rows: given.vocabulary?.rows ?? [], uses: new Map() },
    },
  };
}

/** The files, and what the runbooks among them have included. Complete only after `read`. */
export function withIncludes(files: readonly Parsed[]): readonly Parsed[] {
  const included = new Map(files.flatMap(({ runbook }) => [...(runbook?.included ?? [])]));
  for (const { file } of files) included.delete(file);
  return included.size === 0 ? files : [...files, ...included.values()];
}
