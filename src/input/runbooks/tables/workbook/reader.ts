/** Step tables in the sheets of a workbook. Discovery has already turned it into text. */
import { isWorkbookName, sheetFile } from '../../../../source/sheets.js';
import { openOutline } from '../../markdown/outline.js';
import { isRollback } from '../../markdown/prose/vocabulary.js';
import { schedule } from '../../markdown/schedule.js';
import { RunbookError, type RunbookReader } from '../../runbook.js';
import { NO_STEPS } from '../layout.js';
import { readSteps } from '../table.js';
import { nodesInEnglish } from '../translation.js';
import { sheetRows } from './sheet-text.js';

export const workbookReader: RunbookReader = {
  format: 'workbook',
  isProse: true,
  accepts: ({ file }) => isWorkbookName(file),
  read({ file, text }, context) {
    const start = { file, start: 0, end: 0 };
    const outline = openOutline(context, file);
    const all = text.split('\n').filter(Boolean);
    const chosen = context.variables.get('SHEET');
    if (chosen !== undefined && !all.includes(chosen))
      throw new RunbookError(start, `no sheet is named "${chosen}"; the sheets are ${all.join(', ')}`);
    const names = chosen === undefined ? all : [chosen];
    let hasSteps = false;
    let simulated: string | undefined;
    for (const name of names) {
      const sheet = sheetFile(file, name);
      const written = sheetRows({ file: sheet, text: context.files.read(sheet) ?? '' });
      // A hidden sheet that the user selects is meant to be simulated.
      const isWanted = chosen !== undefined && written.every(({ isHidden }) => isHidden);
      const rows = isWanted ? written.map((row) => ({ ...row, isHidden: false })) : written;
      const before = outline.instructions.length;
      const isUndoing = chosen === undefined && isRollback(nodesInEnglish(name));
      hasSteps = readSteps(outline, rows, { isWholeFile: names.length === 1, isUndoing }) || hasSteps;
      const first = outline.instructions[before];
      if (first && simulated !== undefined)
        context.report({
          at: first.at,
          severity: 'warning',
          message: `the steps of sheet "${name}" are simulated after those of sheet "${simulated}"`,
          advice: 'to check one sheet alone, pass --var SHEET=NAME',
        });
      if (first) simulated = name;
    }
    if (!hasSteps) throw new RunbookError(start, NO_STEPS);
    return schedule(outline.session, outline.instructions);
  },
};
