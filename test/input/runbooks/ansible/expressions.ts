/** Generates calls of filters, tests, methods and lookups with the parameters that Jinja and Ansible have, whether or not we apply them. */

const BOOL = ['true', 'false', '1', '0'];
const SMALL = ['0', '1', '2', '3'];
const NUMBER = ['0.5', '1.2', '2.5', '3', '(7 / 2)', '(0 - 1.5)', '14'];
const TEXT = [`'cp-1'`, `'Worker-10-a'`, `' a b  c '`, `'a.b.A'`, `'17'`, `'0x1f'`, `''`, 'lines'];
const PART = [`'-'`, `'a'`, `'.'`, `'cp'`, `'1'`];
const PATTERN = [`'^w'`, `'a$'`, `'[a-c]'`, `'^b'`, `'-([0-9])'`];
const LIST = [`['b', 'C', 'a', 'B']`, '[10, 9, 2, 9]', `['cp-2', 'cp-10']`, '[[10, 1], [9, 2]]'];
const ROWS = [`[{'n': 'b', 'z': 10}, {'n': 'C', 'z': 9}, {'n': 'a', 'z': 9}]`, `[{'n': 'w', 'z': 1, 'o': 2}, {'n': 'W', 'z': 0}]`];
const KEY = [`'n'`, `'z'`, `'o'`, `'z,n'`];
const MAP = [`{'a': {'x': [1]}, 'B': 1}`, `{'a': {'x': [2], 'y': 3}}`, `{'b': 1, 'C': 0}`];
const ANY = ['none', `''`, '0', `'x'`, '7', 'true'];
const VERSION = [`'1.9'`, `'1.9.0'`, `'1.10.2'`, `'1.9.1'`];

/** The forms of a call, its operands, its required arguments and its optional parameters. */
const CALLS = [
  ['|round', NUMBER, [], { precision: SMALL, method: [`'ceil'`, `'floor'`, `'common'`] }],
  ['|int', [...TEXT, ...NUMBER], [], { default: SMALL, base: ['8', '10', '16'] }],
  ['|float', [...TEXT, ...ANY], [], { default: SMALL }],
  ['|sort', LIST, [], { reverse: BOOL, case_sensitive: BOOL }],
  ['|sort', ROWS, [], { reverse: BOOL, case_sensitive: BOOL, attribute: KEY }],
  ['|unique,|min,|max', LIST, [], { case_sensitive: BOOL }],
  ['|unique,|min,|max', ROWS, [], { case_sensitive: BOOL, attribute: KEY }],
  ['|flatten', ['[1, [2, [none, 3]], none]'], [], { levels: SMALL, skip_nulls: BOOL }],
  ['|join', LIST.slice(0, 3), [], { d: PART }],
  ['|join', ROWS, [PART, [`'n'`, `attribute='z'`]], {}],
  ['|batch', LIST, [], { linecount: ['2', '3'], fill_with: ANY }],
  ['|map', ROWS, [[`attribute='o'`, `attribute='n'`]], { default: ANY }],
  ['|map', ['[1.2, 2.5]'], [[`'round'`]], { precision: ['0'], method: [`'ceil'`] }],
  ['|select,|reject', LIST.slice(0, 1), [[`'match'`, `'search'`], PATTERN], { ignorecase: BOOL }],
  ['|selectattr,|rejectattr', ROWS, [[`'n'`], [`'match'`], PATTERN], { ignorecase: BOOL }],
  ['|default', [...ANY, 'absent'], [], { default_value: ANY, boolean: BOOL }],
  ['|ternary', ANY, [], { true_val: SMALL, false_val: PART, none_val: ANY }],
  ['|combine', MAP, [MAP], { recursive: BOOL, list_merge: [`'append'`] }],
  ['|dictsort', MAP, [], { case_sensitive: BOOL, by: [`'key'`, `'value'`], reverse: BOOL }],
  ['|dict2items', MAP, [], { key_name: KEY, value_name: PART }],
  ['|items2dict', ROWS, [], { key_name: [`'n'`], value_name: KEY }],
  ['|extract', [`'a'`], [], { container: MAP, morekeys: [`'x'`] }],
  ['|subelements', [`[${MAP[0]}]`], [[`'a.x'`]], { skip_missing: BOOL }],
  ['|product', ['[1, 2]'], [LIST], { repeat: ['1', '2'] }],
  ['|reverse,|length,|first', [...TEXT, ...LIST], [], {}],
  ['|trim,.strip,.lstrip,.rstrip', TEXT, [], { chars: [...PART, 'none'] }],
  ['|replace,.replace', TEXT, [], { old: PART, new: PART, count: SMALL }],
  ['|split,.split,.rsplit', TEXT, [], { sep: [...PART, 'none'], maxsplit: SMALL }],
  ['.startswith,.endswith,.find,.count,.index', TEXT, [PART], { start: SMALL, end: SMALL }],
  ['.splitlines', TEXT, [], { keepends: BOOL }],
  ['|regex_replace', TEXT, [], { pattern: PATTERN, replacement: PART, ignorecase: BOOL, multiline: BOOL }],
  ['|regex_findall,|regex_search', TEXT, [PATTERN], { multiline: BOOL, ignorecase: BOOL }],
  [' is match, is search, is not regex', TEXT, [], { pattern: PATTERN, ignorecase: BOOL, multiline: BOOL, match_type: [`'match'`] }],
  [' is version', VERSION, [VERSION], { operator: [`'<'`, `'ge'`], strict: BOOL, version_type: [`'semver'`, `'strict'`] }],
  [' is truthy, is falsy', [...ANY, `'no'`], [], { convert_bool: BOOL }],
  [' is divisibleby', SMALL, [], { num: ['2', '3'] }],
  ['query', [''], [[`'vars'`], [`'lines'`, `'absent'`]], { default: SMALL }],
  ['query', [''], [[`'together'`], LIST.slice(0, 3), LIST.slice(0, 3)], {}],
  ['query', [''], [[`'sequence'`], [`'end=2'`, `'end=2', 'start=4 end=5'`]], {}],
];

export const VARIABLES = {
  lines: 'a\nb\nW',
  group: '\\1',
  pairs: `{% for key, value in {'a': 1, 'b': 2}.items() %}{{ key }}{{ value }}{% endfor %}`,
};

/** Calls that are not generated. */
export const FIXED_EXPRESSIONS = {
  known: [
    ...['7 % 3', '(0 - 7) % 3', '7 % (0 - 3)', '2 ** 3', '2 ** 3 ** 2', '2 * 3 ** 2', '(0 - 2) | abs', 'pairs', 'lines | mandatory'],
    ...[`['a', 'b'].index('b')`, `[1, 2, 3] | zip(['a', 'b']) | list`, '[1, 2] | zip([3, 4], [5]) | list', '[1, true].index(true)'],
    ...[`{'b': 1, 'a': 2}.values() | list`, `{'b': 1, 'a': 2}.items() | list`, `'/etc/a' | expanduser`, `'/absent/a' | realpath`],
    ...[`'cp-12' | regex_search('-([0-9]+)', group)`, `'cp' | regex_search('-([0-9]+)', group)`, `'a/b+c~' | urlencode`],
    ...[`'cp-1.a b' | regex_escape | length`, `'a/b:c=d,e@f' | regex_escape`],
  ],
  unknown: [`'a b' | urlencode`, '1 % 0'],
};

export function randomExpression(next) {
  const pick = (items) => items[Math.floor(next() * items.length)];
  const [forms, operands, required, optional] = pick(CALLS);
  const args = required.map(pick);
  let isNamed = args.some((arg) => /^\w+=/.test(arg));
  for (const [name, values] of Object.entries(optional)) {
    const isGiven = next() < 0.6;
    isNamed ||= !isGiven || next() < 0.4;
    if (isGiven) args.push(`${isNamed ? `${name}=` : ''}${pick(values)}`);
  }
  return `${pick(operands)}${pick(forms.split(','))}(${args.join(', ')})`;
}
