/** A mistake is in the course of a maintenance, and not in the way in which that is written. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests, randomIntegers } from '../../property.js';
import { BOOT_ID, BOOTED, DRAIN, outcomesOf, READY, UNCORDON } from './outcomes.js';

const test = suite('the checker, on other styles');
const property = propertyTests(test);

const KNOWN_WORK = ['ssh "$n" sudo systemctl reboot', 'ssh "root@$n" "shutdown -r now"', 'ipmitool -H "$n-bmc" chassis power cycle'];
const UNKNOWN_WORK = [
  'ilocli reboot --url "$n-ilo"',
  'ssh "$n" /opt/acme/flash',
  './cycle-node "$n"',
  'acmectl --host="$n.example.com" apply',
];

/** The body of a loop, by the fault that it has. */
const BODIES: Record<string, (work: string) => string[]> = {
  '': (work) => [DRAIN, work, BOOTED, READY, UNCORDON],
  'no-drain': (work) => [work, BOOTED, READY],
  'drained-late': (work) => [work, BOOTED, DRAIN, UNCORDON],
  'drain-ignored': (work) => [`${DRAIN} || true`, work, BOOTED, UNCORDON],
  'skipped-while-cordoned': (work) => [`${DRAIN} || continue`, work, BOOTED, UNCORDON],
  concurrent: (work) => [`{ ${[DRAIN, work, BOOTED, UNCORDON].join('; ')}; } &`],
  'no-check': (work) => [DRAIN, work, UNCORDON],
  'check-passes-at-once': (work) => [DRAIN, work, READY, UNCORDON],
  'check-ignored': (work) => [DRAIN, work, 'sleep 90', `${READY} || true`, UNCORDON],
  'uncordoned-early': (work) => [DRAIN, UNCORDON, work, BOOTED],
  'never-uncordoned': (work) => [DRAIN, work, BOOTED],
};

const LOOPS = [
  (body: string) => `for n in w1 w2 w3 w4; do\n${body}\ndone`,
  (body: string) => `for n in $(kubectl get nodes -o name); do\n${body}\ndone`,
  (body: string) => `while read -r n <&3; do\n${body}\ndone 3< nodes.txt`,
  (body: string) => `all=(w1 w2 w3)\nfor ((i = 0; i < \${#all[@]}; i++)); do\nn=\${all[$i]}\n${body}\ndone`,
];

/** Each gets a number for its names. */
const WRAPPERS = [
  (inner: string, id: number) => `part${id}() {\n${inner}\n}\npart${id} "$@"`,
  (inner: string) => `if ssh admin test -f /etc/window; then\n${inner}\nfi`,
  (inner: string) => `if [ -f /etc/freeze ]; then echo frozen; else\n${inner}\nfi`,
  (inner: string) => `case "\${1:-status}" in\nstatus) kubectl get nodes ;;\nroll)\n${inner}\n;;\nesac`,
  (inner: string, id: number) =>
    `go${id}=0\nwhile getopts y o; do case $o in y) go${id}=1 ;; esac; done\n[ $go${id} = 1 ] || exit 0\n${inner}`,
  (inner: string, id: number) => `if [ "\${APPLY${id}:-false}" = true ]; then\n${inner}\nfi`,
  (inner: string) => `(\n${inner}\n)`,
];

const faultsOf = (text: string) => [...new Set(outcomesOf(text).flatMap((one) => (one.includes('?') ? [] : one.split('@')[0])))];

function sampleOf(seed: number) {
  const next = randomIntegers(seed);
  const pick = <T>(options: readonly T[]) => options[next(options.length)];
  const fault = Object.keys(BODIES)[seed % Object.keys(BODIES).length];
  const loop = pick(LOOPS);
  const loopWith = (work: string) => loop([`old=$(${BOOT_ID})`, ...BODIES[fault](work)].join('\n'));
  return { pick, loopWith, expected: fault === '' ? [] : [fault] };
}

property('replacing the work with an unknown command keeps the mistake', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 110, inCi: 33 }, (seed, checked) => {
    const { pick, loopWith, expected } = sampleOf(seed);
    for (const work of [pick(KNOWN_WORK), pick(UNKNOWN_WORK)]) {
      const text = `set -e\n${loopWith(work)}`;
      assert.equal(faultsOf(text), expected, text);
    }
    checked();
  }),
);

property('moving the loop into a function, a branch or behind a flag keeps the mistake', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 110, inCi: 33 }, (seed, checked) => {
    const { pick, loopWith, expected } = sampleOf(seed);
    const wrapped = [1, 2].reduce((inner, id) => pick(WRAPPERS)(inner, id), loopWith(pick([...KNOWN_WORK, ...UNKNOWN_WORK])));
    assert.equal(faultsOf(`set -e\n${wrapped}`), expected, wrapped);
    checked();
  }),
);

test.run();
