import { withIncludes } from '../../input/runbooks/open.js';
import type { LintedDocument } from '../../report/editor/annotations.js';
import { repairChanges } from '../../report/findings/repair-lines.js';
import { cacheLocations } from '../../report/reporter.js';
import type { LintedProject } from '../lint.js';
import { rowChange } from '../config/add-entries.js';

type Linted = Pick<LintedProject, 'report' | 'sources' | 'simulated' | 'parsed' | 'configuration'>;

export function lintedDocument(file: string, { report, sources, simulated, parsed, configuration }: Linted): LintedDocument {
  const own = withIncludes(parsed.filter((one) => one.file === file));
  return {
    file,
    ownFiles: new Set([file, ...own.map((one) => one.file)]),
    report,
    sources: cacheLocations(sources),
    changesOf: (mistake) => repairChanges(mistake, { simulated }, parsed),
    changeOfRow: (row) => rowChange(row, file, configuration),
  };
}

export const includedBy = ({ file, ownFiles }: LintedDocument): string[] => [...ownFiles].filter((one) => one !== file);
