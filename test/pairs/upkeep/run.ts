/** Usage: npm run oracle -- upkeep [--edits FILE] [--no-rows] [--cli OTHER/dist/cli.cjs] [PART ...]. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { entry, premortem } from '../../cli/premortem.js';
import { withoutMitigations } from '../judge.js';
import { printList, printShare } from '../print.js';
import { editsIn, OWN_EDITS, type UpkeepEdit, upkeepLinter } from './edits.js';

const { values: options, positionals: parts } = parseArgs({
  options: { edits: { type: 'string', default: OWN_EDITS }, 'no-rows': { type: 'boolean' }, cli: { type: 'string', default: entry } },
  allowPositionals: true,
});
const runner = withoutMitigations((args, { cwd }) => premortem(args, { cwd, script: resolve(options.cli) }));
const lint = upkeepLinter(runner, !options['no-rows']);
const isSelected = ({ name }: UpkeepEdit) => parts.length === 0 || parts.some((part) => name.includes(part));
const resultsOf = (edits: readonly UpkeepEdit[]) => edits.filter(isSelected).map((edit) => ({ ...edit, ...lint(edit) }));

const edits = editsIn(options.edits);
const ordinary = resultsOf(edits.ordinary);
const careless = resultsOf(edits.careless);
printList(
  'Ordinary edits that fail',
  ordinary.flatMap(({ name, status, concerns }) => (status === 0 ? [] : `${name}: ${concerns[0]?.rule}: ${concerns[0]?.message}`)),
);
printList(
  'Careless edits that pass',
  careless.flatMap(({ name, status }) => (status === 0 ? name : [])),
);
console.log();
printShare('Ordinary edits that pass', ordinary, ({ status }) => status === 0);
printShare('Careless edits that pass', careless, ({ status }) => status === 0);
