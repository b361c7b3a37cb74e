/** The two kinds of error of a comparison with a real program. */
import { onFiles } from '../../maintenance/shop.js';

export interface Comparison {
  readonly seed: number;
  readonly text: string;
  /** What the real program did wrong, or refused. Undefined if all went well. */
  readonly harm: string | undefined;
  /** What premortem objects to. Undefined if nothing. */
  readonly alarm: string | undefined;
}

export const falsePasses = (all: readonly Comparison[]) => all.filter(({ harm, alarm }) => harm !== undefined && alarm === undefined);
export const falseAlarms = (all: readonly Comparison[]) => all.filter(({ harm, alarm }) => harm === undefined && alarm !== undefined);

export const describe = ({ seed, text, harm, alarm }: Comparison): string => `seed ${seed}: ${text}\n    ${harm ?? alarm}`;

/** Prints each disagreement and the totals. A false pass fails the run. */
export function printTally(title: string, all: readonly Comparison[]): void {
  const harmful = all.filter(({ harm }) => harm !== undefined).length;
  for (const one of falsePasses(all)) console.log(`false pass, ${describe(one)}`);
  for (const one of falseAlarms(all)) console.log(`false alarm, ${describe(one)}`);
  console.log(
    `${title}: ${falsePasses(all).length} false passes of ${harmful}, ${falseAlarms(all).length} false alarms of ${all.length - harmful}`,
  );
  if (falsePasses(all).length > 0) process.exitCode = 1;
}

export const seedsFrom = (first: number, count: number): number[] => Array.from({ length: count }, (_, index) => first + index);

/** The findings that are no notes. The first of the files is the plan. */
export function lintFiles(files: Record<string, string>) {
  const { status, stdout, stderr } = onFiles(files, 'lint', ...Object.keys(files).slice(0, 2), '--no-mitigations', '-q', '-f', 'json');
  if (stdout === '') throw new Error(stderr);
  const findings: { rule: string; message: string; severity: string }[] = JSON.parse(stdout).findings;
  return { status, findings: findings.filter(({ severity }) => severity !== 'info') };
}

/** Choices that depend only on a seed. */
export function choicesOf(seed: number) {
  let state = Math.imul(seed, 0x9e3779b1) >>> 0;
  function below(limit: number): number {
    state = (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x6d2b79f5) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  }
  below(1);
  return { below, pick: <T>(items: readonly T[]): T => items[below(items.length)]! };
}
