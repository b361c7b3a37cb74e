/** Prints and writes the migration of `fix --migrate`. */
import { escape, inert } from '../model/escape.js';
import { loadConfiguration } from '../project/config/settings.js';
import { type Migration, planMigration } from '../project/migration/migrate.js';
import type { Rewrite } from '../project/migration/rewrite.js';
import { writesOf } from '../project/system/write-changes.js';
import { patchLines } from '../report/text/shown-diff.js';
import type { Values } from './command.js';
import { noteWrites, refuseOverwriting, writeOutputs } from './output.js';

const REVIEW = 'An old id may have covered an edit that nobody reviewed, so compare each entry with what you agreed to:';
const NOTHING = 'The report shows no entry to migrate. It must be a report of premortem 0.10.0, made in this folder.';

function rewriteLines({ place, accepts, outcome }: Rewrite, { locate }: Migration['sources']): string[] {
  const { file, line } = locate(place);
  const result = 'trouble' in outcome ? `is not migrated, because ${outcome.trouble}. It accepted` : 'will accept';
  return [`${file}:${line} ${result}:`, ...accepts.map((text) => `  ${text}`)].map((text) => inert(escape(text)));
}

function describeMigration({ rewrites, changes, sources }: Migration): string[] {
  if (rewrites.length === 0) return [NOTHING];
  return [REVIEW, '', ...rewrites.flatMap((rewrite) => rewriteLines(rewrite, sources)), '', ...patchLines(changes, sources)];
}

/** The status is 1 if an entry must be migrated by hand. */
export function runMigration(report: string, values: Values & { readonly write?: boolean }): number {
  const migration = planMigration(report, loadConfiguration(values.config));
  const { rewrites, changes } = migration;
  const files = changes.map(({ file }) => file);
  refuseOverwriting(values.output, [report, ...files]);
  const text = `${describeMigration(migration).join('\n')}\n`;
  writeOutputs([{ text, file: values.output }], values.write ? writesOf(changes) : []);
  if (files.length > 0 && !values.quiet) noteWrites(files, values.write);
  return rewrites.some(({ outcome }) => 'trouble' in outcome) ? 1 : 0;
}
