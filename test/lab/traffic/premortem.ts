/** The lab's only contact with premortem: the built command line, or the one that PREMORTEM names. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { entry } from '../../cli/premortem.js';

export const CLI = resolve(process.env.PREMORTEM ?? entry);

export interface Harm {
  readonly target: string;
  readonly result: string;
  readonly kind: string;
  readonly seconds?: number | null;
  readonly atLeast?: boolean;
  readonly possible?: boolean;
}

export interface Prediction {
  readonly nodes: readonly {
    harms: readonly Harm[];
    preparation?: { commands: string[]; avoids: string[] };
    forGood?: { changes: { commands: string[] }[] };
  }[];
}

export interface Advice {
  /** For `bash -e`. */
  readonly script: string;
  /** The workloads, as namespace/name, that must then lose no request. */
  readonly promised: readonly string[];
}

/** Whether a target names a workload, with or without a suffix such as " from outside". */
export const names = (target: string, workload: string) => target === workload || target.startsWith(`${workload} `);

/** The standard output of a command that ends with 0 or 1. */
export const premortem = (...args: string[]) =>
  new Promise<string>((done, failed) => {
    execFile(process.execPath, [CLI, ...args], { maxBuffer: 1 << 28 }, (error, stdout) =>
      error && (error.code !== 1 || stdout === '') ? failed(error) : done(stdout),
    );
  });

export const collect = (kubeconfig: string, snapshot: string) => premortem('collect', '--kubeconfig', kubeconfig, '-o', snapshot);

export const predict = async (node: string, input: string): Promise<Prediction> =>
  JSON.parse(await premortem('drainable', node, input, '-f', 'json'));

export function preparationOf({ nodes: [{ preparation }] }: Prediction): Advice | undefined {
  return preparation?.commands.length ? { script: `${preparation.commands.join('\n')}\n`, promised: preparation.avoids } : undefined;
}

/** The workloads that the JSON of `fix` changes and leaves without a harm; undefined if the JSON has another shape or no change. */
export function promisedByFix(answer: { changes?: { workload: string }[]; remaining?: { target: string }[] }) {
  const { changes, remaining } = answer;
  if (!Array.isArray(changes) || !Array.isArray(remaining) || changes.length === 0) return undefined;
  const changed = new Set(changes.map(({ workload }) => workload));
  return [...changed].filter((workload) => !remaining.some(({ target }) => names(target, workload)));
}

/** A `fix` that fails gives no advice. */
export async function fixOf(snapshot: string): Promise<Advice | undefined> {
  try {
    const promised = promisedByFix(JSON.parse(await premortem('fix', snapshot, '-f', 'json')));
    return promised && { script: await premortem('fix', snapshot), promised };
  } catch {
    return undefined;
  }
}
