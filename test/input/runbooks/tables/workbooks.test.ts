/** The two sample workbooks were written by the Python libraries that they are named after. */
import { readFileSync } from 'node:fs';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { runbookSteps } from '../../../../src/input/runbooks/interpret.js';
import { openWorkbook } from '../../../../src/input/runbooks/tables/workbook/open.js';
import { inventory, runbook } from '../helpers.js';
import { summary } from '../tickets/helpers.js';

const sample = (name) => readFileSync(new URL(`${name}.xlsx`, import.meta.url));
const SHEET = 'xl/worksheets/sheet1.xml';

function edited(change) {
  const parts = unzipSync(sample('xlsxwriter'));
  return Buffer.from(zipSync({ ...parts, [SHEET]: strToU8(change(strFromU8(parts[SHEET]))) }, { level: 1 }));
}

function stepsIn(bytes, variables = {}) {
  const { text, sheets } = openWorkbook('a.xlsx', bytes);
  return summary('a.xlsx', text, variables, Object.fromEntries(sheets)).replaceAll(/@\d+/g, '');
}

test('reads dates, durations, rich text, line breaks and cached formula results', () => {
  assert.equal(openWorkbook('a.xlsx', sample('xlsxwriter')).sheets.get('a.xlsx#Steps').split('\n'), [
    'Start\tAction\tDuration\tCommand',
    '2026-05-01 22:00:00\tReboot cp-1\t0:05:00\tsync⏎sudo reboot',
    '\tReboot cp-2\t7 min\t',
  ]);
  assert.is(stepsIn(sample('xlsxwriter')), 'reboot cp-1 5m; reboot cp-2 7m');
});

test('merged cells apply to each row, and a formula without a result is an error', () => {
  assert.is(stepsIn(sample('openpyxl')), 'drain cp-1 5m; reboot cp-1 6m; parallel (reboot cp-2; reboot cp-3); error');
});

test('hidden rows, hidden sheets and a rollback sheet are set aside at their sheet and row', () => {
  const { text, sheets } = openWorkbook('a.xlsx', sample('openpyxl'));
  const parsed = runbook('a.xlsx', text, { files: Object.fromEntries(sheets) });
  const { lines } = runbookSteps(parsed, parsed.runbook, inventory).reading;
  assert.equal(
    lines.filter(({ reason }) => /hidden|rollback/.test(reason)).map(({ file, line, status }) => `${file}:${line} ${status}`),
    ['a.xlsx#Old:2 guessed', 'a.xlsx#Rollback:2 guessed', 'a.xlsx#变更 步骤:6 guessed'],
  );
});

test('the SHEET variable selects a sheet', () => {
  assert.is(stepsIn(sample('openpyxl'), { SHEET: 'Rollback' }), 'reboot cp-1');
  assert.is(stepsIn(sample('openpyxl'), { SHEET: 'Old' }), 'reboot w2');
  assert.throws(() => stepsIn(sample('openpyxl'), { SHEET: 'New' }), /the sheets are Cover, /);
});

test('the limit on unpacked size holds whatever the headers state', () => {
  const bytes = edited((xml) => xml + ' '.repeat(21 * 1024 ** 2));
  assert.match(openWorkbook('a.xlsx', bytes), 'at most 20 MiB');
  // The uncompressed size stands 8 bytes before the name in a local header, and 22 before it in the directory.
  bytes.writeUInt32LE(100, bytes.indexOf(SHEET) - 8);
  bytes.writeUInt32LE(100, bytes.lastIndexOf(SHEET) - 22);
  assert.match(openWorkbook('a.xlsx', bytes), 'at most 20 MiB');
});

test('ranges that span a whole sheet are not expanded', () => {
  const spans =
    '<mergeCells><mergeCell ref="F1:XFD1048576"/></mergeCells><hyperlinks><hyperlink ref="A1:XFD1048576" location="A1"/></hyperlinks>';
  assert.is(stepsIn(edited((xml) => xml.replace('</sheetData>', `$&${spans}`))), 'reboot cp-1 5m; reboot cp-2 7m');
});

test('damaged and encrypted workbooks are refused', () => {
  const { [SHEET]: _sheet, ...others } = unzipSync(sample('xlsxwriter'));
  for (const bytes of [sample('xlsxwriter').subarray(0, 3000), strToU8('Action\nReboot cp-1'), new Uint8Array(), zipSync(others)])
    assert.match(openWorkbook('a.xlsx', bytes), 'it is damaged');
  assert.match(openWorkbook('a.xlsx', Buffer.from('d0cf11e0a1b11ae1', 'hex')), 'encrypted');
});

test.run();
