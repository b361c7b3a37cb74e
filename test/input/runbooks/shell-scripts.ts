/** Generates scripts with nested loops and redirections. Every line of input is unique, so the output shows which command has read it. */
import { randomIntegers } from '../../property.js';

export function generateScript(seed: number): string {
  const below = randomIntegers(seed);
  const pick = (...choices) => choices[below(choices.length)];
  const oneOf = (...generators) => pick(...generators)();
  const preamble = ['v=; w=; : > log'];
  let serial = 0;
  const name = (prefix) => `${prefix}${serial++}`;

  const items = () => Array.from({ length: 1 + below(3) }, () => name('n'));
  const printItems = () => `printf '%s\\n' ${items().join(' ')}`;

  function createFile() {
    const file = name('list');
    preamble.push(`${printItems()} > ${file}`);
    return file;
  }

  /** A redirection of input, without its descriptor. */
  const source = () =>
    oneOf(
      () => `<<< $'${items().join('\\n')}'`,
      () => `< <(${printItems()})`,
      () => `< ${createFile()}`,
      () => `<<END\n${items().join('\n')}\nEND`,
    );

  const read = (descriptor, variable) =>
    descriptor === 0 ? `read -r ${variable}` : pick(`read -r -u ${descriptor} ${variable}`, `read -r ${variable} <&${descriptor}`);

  /** `open` has the descriptors that can be read. */
  const simple = (open) =>
    oneOf(
      () => 'echo "$v"',
      () => `${read(pick(...open), 'w')}; echo "$v+$w"`,
      () => `echo "$(${read(pick(...open), 'w')}; echo "$w")"`,
      () => `echo "$v" ${pick('>> log', '> log', '>&2', '>&1', '2>&1', '>/dev/null', '&>> log', '>&7', '2>&1 >/dev/null', '2>> log >&2')}`,
      () => `${pick('cat', 'tac', 'wc -l', 'grep n', 'xargs -r echo')} <&${pick(...open)}`,
      () => `${pick('cat', 'grep n', 'sed 1d')} ${createFile()}`,
      () => `mapfile -t -u ${pick(...open)} all; echo "\${all[*]}"`,
      () => pick('ssh cp-1 true', 'ssh -n cp-1 true', 'ssh cp-1 true </dev/null', 'echo a | ssh cp-1 true'),
    );

  function compound(open, depth) {
    const descriptor = pick(0, 0, 3, 4);
    const prefix = descriptor || '';
    const body = (...added) => block([...open, ...added], depth - 1);
    const loop = (from) => `while ${read(from, 'v')}; do\necho "$v"\n${body(from)}\n${pick('', '', '', 'break', 'continue')}\ndone`;
    const [local, saved] = [name('x'), 20 + serial];
    return oneOf(
      () => `${loop(descriptor)} ${prefix}${source()}`,
      () => `${loop(descriptor)} ${prefix}${source()}`,
      () => `${printItems()} | ${loop(0)}`,
      () => `${printItems()} | ${loop(3)} 3<&0 </dev/null`,
      () => loop(pick(...open)),
      () => `for v in ${items().join(' ')}; do\n${body()}\ndone ${pick('', '| cat', '>> log', '2>&1', '7>&1 >/dev/null')}`,
      () => `{\n${body(descriptor)}\n} ${prefix}<&${pick(...open)}`,
      () => `(\n${body()}\n)`,
      () => `echo "$(\n${body()}\n)"`,
      () => `${local}() {\n${body(descriptor)}\n}\n${local} ${prefix}${source()}`,
      () => `exec ${saved}<&0 ${source()}\n${loop(0)}\nexec <&${saved} ${saved}<&-`,
      () => `exec ${saved}>&1 >> log\n${body()}\nexec >&${saved} ${saved}>&-`,
      // A loop around it would never end if its own descriptor were opened again.
      () => (open.includes(descriptor) ? body() : `exec ${descriptor}${source()}\n${body(descriptor)}`),
      () => `exec {${local}}${source()}\n${loop(`$${local}`)}\nexec {${local}}<&-`,
    );
  }

  const block = (open, depth) =>
    Array.from({ length: 1 + below(2) }, () => (depth > 0 && below(3) > 0 ? compound(open, depth) : simple(open))).join('\n');

  const main = `{\n${compound([0], 3)}\n${block([0], 2)}\n} 7>> log ${source()}`;
  return [...preamble, main, 'cat log', ''].join('\n');
}
