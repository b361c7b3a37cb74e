/** The builtin `getopts`, and getopt(1) of util-linux. */
import { quoteWord } from '../../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { print, type State, type Status } from './state.js';
import { scalarOf } from './variables.js';

/** The position within grouped options such as `-nv`. */
const LETTER_INDEX = '<getopts>';

export function getopts(state: State, [letters = '', name = '', ...given]: readonly string[]): Status {
  const args = given.length > 0 ? given : state.args;
  const index = Number(scalarOf(state, 'OPTIND')) || 1;
  const position = Number(scalarOf(state, LETTER_INDEX)) || 1;
  const arg = args[index - 1] ?? '';
  if (!/^-./.test(arg) || arg === '--') {
    state.variables.set('OPTIND', `${index + Number(arg === '--')}`);
    return 1;
  }
  const letter = arg[position] ?? '?';
  const rest = arg.slice(position + 1);
  const takesValue = letters.includes(`${letter}:`);
  const consumed = Number(takesValue) + Number(rest === '');
  state.variables
    .set(name, letters.includes(letter) ? letter : '?')
    .set('OPTARG', takesValue ? rest || (args[index] ?? '') : '')
    .set('OPTIND', `${index + consumed}`)
    .set(LETTER_INDEX, `${consumed === 0 ? position + 1 : 1}`);
  return 0;
}

export function getopt(state: State, args: readonly string[]): Status {
  const own = parseArguments(args, 'o= options= l= long= longoptions= n= name= *', true);
  const [letters = '', ...words] = own.has('o', 'options') ? [own.value('o', 'options')!, ...own.operands] : own.operands;
  const declared = [...(letters.match(/\w:?/g) ?? []), ...own.all('l', 'long', 'longoptions').flatMap((list) => list.split(','))];
  const valued = declared.flatMap((name) => (name.endsWith(':') ? name.slice(0, -1) : []));
  const { given, operands } = parseArguments(words, [...valued.map((name) => `${name}=`), '*'].join(' '));
  const options = given.flatMap(([name, value]) => [`${name.length > 1 ? '--' : '-'}${name}`, ...(valued.includes(name) ? [value] : [])]);
  return print(state, `${[...options, '--', ...operands].map(quoteWord).join(' ')}\n`);
}
