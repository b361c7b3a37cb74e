/** Text filters, evaluated on known input. Any option that is not listed makes the output unknown. */
import { encodeBase64, parseBase64 } from '../../../model/base64.js';
import { lookUp, unlessThrows } from '../../../model/values.js';
import { awk } from './awk/program.js';
import { type Filter, giveUp, joinLines, known, splitLines, splitWords, unescape, knownArguments } from './evaluation.js';
import { grep } from './grep.js';
import { jq, yq } from './jq/programs.js';
import { type Arguments } from '../commands/flags.js';
import { sed } from './sed.js';

function withoutOperands(args: readonly string[], declared: string): Arguments {
  const options = knownArguments(args, declared);
  return options.operands.every((operand) => operand === '-') ? options : giveUp();
}

const cut: Filter = (args, input) => {
  const options = withoutOperands(args, 'd= f= c=');
  const ranges = (options.value('f', 'c') ?? giveUp()).split(',', 100).map((range) => range.split('-'));
  const isSelected = (_: string, index: number): boolean =>
    ranges.some(([from, to = from]) => index + 1 >= Number(from) && index + 1 <= Number(to || Infinity));
  const separator = options.has('c') ? '' : (options.value('d') ?? '\t');
  const lines = splitLines(options.has('c') ? known(input) : input);
  return joinLines(lines.map((line) => (line.includes(separator) ? line.split(separator).filter(isSelected).join(separator) : line)));
};

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const UPPER = LOWER.toUpperCase();
const SETS = {
  '[:lower:]': LOWER,
  'a-z': LOWER,
  '[:upper:]': UPPER,
  'A-Z': UPPER,
  '[:space:]': ' \t\r\n',
  '[:blank:]': ' \t',
  '0-9': '0123456789',
};

const tr: Filter = (args, input) => {
  const options = knownArguments(args, 'd s');
  const [from = '', to = from] = options.operands.map((set) =>
    unescape(set).replaceAll(/\[:\w+:\]|\w-\w|\\\d/g, (name) => lookUp(SETS, name) ?? giveUp()),
  );
  const translate = (letter: string): string => (options.has('d') ? '' : (to[from.indexOf(letter)] ?? to.slice(-1)));
  const text = input.replaceAll(/[^]/g, (letter) => (from.includes(letter) ? translate(letter) : letter));
  return options.has('s') ? text.replaceAll(/([^])\1+/g, (run, letter: string) => (to.includes(letter) ? letter : run)) : text;
};

/** Letters precede punctuation, and a suffix such as `.example.com` only breaks ties (GNU coreutils, "Version sort ordering"). */
function versionKey(text: string): string {
  if (text.includes('~')) giveUp();
  const parts = text.split('.');
  const stem = parts.slice(0, Math.max(1, parts.findLastIndex((part) => !/^[a-z][a-z\d]*$/i.test(part)) + 1)).join('.');
  return [stem, text]
    .map((part) => part.replaceAll(/[^a-z\d]/gi, '{$&').replaceAll(/\d+/g, (digits) => digits.padStart(20, '0')))
    .join('\0');
}

const sort: Filter = (args, input) => {
  const options = withoutOperands(args, 'k= t= r u n V s');
  const global = ['n', 'V', 'r'].filter((letter) => options.has(letter)).join('');
  const separator = options.value('t');
  const keys = (options.has('k') ? options.all('k') : ['1']).map((key) => {
    const [, from, early = '', to, late = ''] = /^(\d+)([nVr]*)(?:,(\d+)([nVr]*))?$/.exec(key) ?? giveUp();
    const flags = early + late || global;
    const valueOf = (line: string): string | number => {
      const fields = separator ? line.split(separator) : options.has('k') ? splitWords(line) : [line];
      const text = fields.slice(Number(from) - 1, to === undefined ? undefined : Number(to)).join(separator ?? ' ');
      if (flags.includes('n')) return Number.parseFloat(known(splitWords(text)[0] ?? '')) || 0;
      return flags.includes('V') ? versionKey(text) : text;
    };
    return (a: string, b: string): number => order(valueOf(a), valueOf(b)) * (flags.includes('r') ? -1 : 1);
  });
  const byKeys = (a: string, b: string): number => keys.map((key) => key(a, b)).find(Boolean) ?? 0;
  const lastResort = options.has('s', 'u') ? 0 : options.has('r') ? -1 : 1;
  const lines = splitLines(input).sort((a, b) => byKeys(a, b) || order(a, b) * lastResort);
  return joinLines(lines.filter((line, index) => index === 0 || !options.has('u') || byKeys(lines[index - 1]!, line) !== 0));
};

const order = (a: string | number, b: string | number): number => Number(a > b) - Number(a < b);

const uniq: Filter = (args, input) => {
  const counts = withoutOperands(args, 'c').has('c');
  const lines = splitLines(input);
  const starts = [...lines.keys()].filter((index) => lines[index] !== lines[index - 1]);
  return joinLines(
    starts.map((start, index) => (counts ? `${(starts[index + 1] ?? lines.length) - start} `.padStart(8) : '') + lines[start]),
  );
};

function lineCount(args: readonly string[]): string {
  const count = args.length === 1 && /^[-+]\d+$/.test(args[0]!) ? args[0]!.replace('-', '') : withoutOperands(args, 'n=').value('n');
  return /^[-+]?\d+$/.test(count ?? '10') ? (count ?? '10') : giveUp();
}

const onLines =
  (transform: (lines: string[]) => string[]): Filter =>
  (args, input) =>
    args.length > 0 ? giveUp() : joinLines(transform(splitLines(input)));

/** Scripts encode JSON objects to pass them through a `for` loop. Unknown values survive the round trip. */
function decodeBase64(text: string): string {
  return unlessThrows(() => parseBase64(text)) ?? giveUp();
}

export const FILTERS: Readonly<Record<string, Filter>> = {
  awk,
  gawk: awk,
  jq,
  yq,
  grep,
  sed,
  cut,
  tr,
  sort,
  egrep: (args, ...rest) => grep(['-E', ...args], ...rest),
  fgrep: (args, ...rest) => grep(['-F', ...args], ...rest),
  cat: (args, input) => (args.every((arg) => arg === '-') ? input : giveUp()),
  tee: (_, input) => input,
  tac: onLines((lines) => lines.reverse()),
  // The given order is one of the possible ones.
  shuf: (args, input) => joinLines(splitLines(input).slice(0, Number(withoutOperands(args, 'n=').value('n') ?? Infinity))),
  envsubst: (args, input, _, environment) =>
    input.replaceAll(/\$(?:\w+|\{\w+\})/g, (reference) => {
      const name = reference.replaceAll(/\W/g, '');
      return args.length === 0 || args[0]!.split(/\W+/).includes(name) ? environment(name) : reference;
    }),
  uniq,
  column: (args, input) => (args.join() === '-t' ? input : giveUp()),
  base64: (args, input) =>
    /^(?:-d|--decode)$/.test(args.join()) ? decodeBase64(input) : /^-w,?0$/.test(args.join()) ? encodeBase64(input) : giveUp(),
  rev: onLines((lines) => lines.map((line) => known(line).split('').reverse().join(''))),
  head: (args, input) => joinLines(splitLines(input).slice(0, Number(lineCount(args)))),
  tail(args, input) {
    const count = lineCount(args);
    const lines = splitLines(input);
    return joinLines(lines.slice(Math.max(0, count.startsWith('+') ? Number(count) - 1 : lines.length - Math.abs(Number(count)))));
  },
  wc(args, input) {
    if (args.join() === '-c') return `${new TextEncoder().encode(known(input)).length}\n`;
    return `${lookUp({ '-l': input.split('\n').length - 1, '-w': splitWords(input).length }, args.join()) ?? giveUp()}\n`;
  },
  paste(args, input) {
    const options = withoutOperands(args, 'd= s');
    const delimiter = unescape(options.value('d') ?? '\t');
    return options.has('s') && delimiter.length <= 1 ? `${splitLines(input).join(delimiter)}\n` : giveUp();
  },
};
