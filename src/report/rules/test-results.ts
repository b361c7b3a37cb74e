import { changes } from '../text/line-diff.js';
import { escape } from '../../model/escape.js';
import { excerpt } from '../text/excerpt.js';
import { type Line, line, paint } from '../text/paint.js';
import type { DisplayOptions } from '../reporter.js';
import { plural } from '../../model/list.js';
import { columnsOf, wrap } from '../text/wrap.js';

/** A missing or unexpected result of a case. `line` is 1-based. */
export interface CaseFailure {
  readonly line: number;
  readonly message: string;
  /** Whether to underline the line. */
  readonly here: boolean;
  /** The file of the problem, if it is not the case itself. */
  readonly in?: { readonly file: string; readonly text: string };
}

/** A case's failures, its marked lines and the lines that the rule reported. */
export interface CaseOutcome {
  readonly failures: readonly CaseFailure[];
  readonly marked: readonly number[];
  readonly blamed: readonly number[];
}

export interface FailedCase extends CaseOutcome {
  readonly file: string;
  readonly text: string;
}

/** Each failed case with its mismatches and a diff of the reported lines, then the totals. */
export function cases(
  failed: readonly FailedCase[],
  count: { readonly rules: number; readonly cases: number; readonly unloaded: number },
  look: DisplayOptions,
): string {
  const columns = columnsOf(look.columns);
  const total = `${plural(count.rules, 'rule')}, ${plural(count.cases, 'case')}: `;
  const without = count.unloaded === 0 ? '' : `; ${count.unloaded} rule${count.unloaded === 1 ? ' does' : 's do'} not load`;
  const isClean = failed.length === 0 && count.unloaded === 0;
  const result = failed.length > 0 ? `${failed.length} failed` : !isClean && count.cases === 0 ? 'nothing was tested' : 'all passed';
  const summary = line(`${total}${result}${without}`, isClean ? undefined : 'error');
  return paint([...failed.flatMap((one) => [...caseLines(one, look, columns), line('')]), summary], look.colour);
}

function caseLines({ file, text, failures, marked, blamed }: FailedCase, look: DisplayOptions, columns: number): Line[] {
  const rows = text.split(/\r?\n/);
  const same = marked.length === blamed.length && marked.every((one, i) => one === blamed[i]);
  return [
    line(`FAIL  ${escape(file)}`, 'error'),
    ...failures.flatMap(({ line: at, message, here, in: other }): Line[] => {
      const raw = (other ? other.text.split(/\r?\n/) : rows)[at - 1] ?? '';
      const code = raw.replace(/\s*# <-.*$/, '');
      const first = Math.max(0, code.search(/\S/));
      const shown = excerpt(code, first, code.length, columns - 7, look.unicode ? '…' : '...');
      const carets = ' '.repeat(shown.start) + '^'.repeat(shown.length);
      return [
        line(`  --> ${escape(other?.file ?? file)}:${at}`),
        ...(here ? [line(`${String(at).padStart(4)} | ${shown.text}`), line(`     | ${carets}`, 'error')] : []),
        ...wrap(message, columns - 7).map((part) => line(`       ${part}`)),
      ];
    }),
    ...(same ? [] : [line('  reported lines, expected (-) and actual (+):'), ...difference(rows, marked, blamed, columns)]),
  ];
}

function difference(rows: readonly string[], marked: readonly number[], blamed: readonly number[], columns: number): Line[] {
  const listed = (lines: readonly number[]) =>
    lines.map((n) => `${String(n).padStart(4)} | ${(rows[n - 1] ?? '').replace(/\s*# <-.*$/, '')}`);
  return changes(listed(marked), listed(blamed)).map(({ kind, text }) =>
    kind === 'gap'
      ? line('  ...', 'dim')
      : line(`  ${kind} ${excerpt(text, 0, 0, columns - 4, '...').text}`, kind === '-' ? 'error' : kind === '+' ? 'info' : undefined),
  );
}
