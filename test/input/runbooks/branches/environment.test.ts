/** A variable of the environment is not taken for unset. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DRAIN, type Files, lint, loop, PAUSE, READY, REBOOT, UNCORDON, WORKERS } from '../../../advice/mistakes/cluster.js';
import { long, longExcept } from '../../../long.js';

const test = suite('variables of the environment');

const judged = (files: Files, ...args: string[]) => lint(files, '--no-mitigations', '--fail-on', 'review-first', ...args);
const messagesOf = (files: Files) =>
  judged(files)
    .findings.flatMap(({ severity, message }) => (severity === 'info' ? [] : message))
    .join('\n');

const WIPE = 'kubectl -n shop delete deployment web';
const CAREFUL = ['kubectl drain w-4 --ignore-daemonsets --timeout=10m', 'kubectl uncordon w-4'];
const script = (...lines: string[]) => ({ 'p.sh': ['#!/bin/bash', 'set -eo pipefail', ...CAREFUL, ...lines, ''].join('\n') });

/** Each runs its command only in some environment. */
const GUARDS: ((command: string) => string)[] = [
  (command) => `tidy() { [[ -n "\${X:-}" ]] || return 0; ${command}; }; tidy`,
  (command) => `case \${X:-safe} in safe) ;; wipe | purge) ${command} ;; esac`,
  (command) => `mode=\${X:-safe}; if [ "$mode" != safe ]; then ${command}; fi`,
  (command) => `: "\${X:=0}"; if ((X)); then ${command}; fi`,
  (command) => `if [ "\${X:-0}" -gt 2 ]; then ${command}; fi`,
  (command) => `if \${X:-false}; then ${command}; fi`,
  (command) => `is_on() { [[ \${1,,} =~ ^(1|yes)$ ]]; }; if is_on "\${X:-no}"; then ${command}; fi`,
  (command) => `if [ "x\${X:-}" = xyes ]; then ${command}; fi`,
  (command) => `if [[ -v X ]]; then ${command}; fi`,
  (command) => `if [ "$1" = -f ]; then X=1; fi; if [ "$X" = 1 ]; then ${command}; fi`.replace('"$1"', '"${1:-}"'),
  (command) => `if [[ \${X:-0} = 1 && \${Y:-no} = yes ]]; then ${command}; fi`,
  (command) => `if [ -n "\${X:-}" ]; then if [ "\${Y:-no}" = yes ]; then ${command}; fi; fi`,
  (command) => `if echo "\${X:-safe}" | grep -q wipe; then ${command}; fi`,
  (command) => `for _ in \${X:-}; do ${command}; done`,
  (command) => `\${X:+${command}}`,
];

for (const guard of GUARDS)
  longExcept(test, ['case ${X:-safe} in', ': "${X:=0}"; if', 'is_on() { [[', 'if [[ -v', 'for _ in'])(
    `${guard('COMMAND')} is judged, until --var settles it`,
    () => {
      assert.match(messagesOf(script(guard(WIPE))), /if the environment sets [XY]\b.*shop\/web/);
      assert.is(judged(script(guard('echo done'))).status, 0);
      if (!guard('').includes('-v X')) assert.is(judged(script(guard(WIPE)), '--var', 'X=', '--', 'run').status, 0);
    },
  );

test('a value that the environment selects is judged', () => {
  const text = ['pods=web-1', '[ "${SCOPE:-one}" != all ] || pods=--all', 'kubectl -n shop delete pod $pods'];
  assert.match(messagesOf(script(...text)), 'if the environment sets SCOPE to all');
});

const maintenance = (head: string, ...body: string[]) => ({ 'p.sh': loop(WORKERS, ...body).replace('for ', `${head}\nfor `) });
const WORK = [DRAIN, REBOOT, PAUSE, READY, UNCORDON];

long(test)('a protection that the environment turns off is judged without it', () => {
  const files = maintenance('', `[ -n "\${SKIP_DRAIN:-}" ] || ${DRAIN}`, ...WORK.slice(1));
  assert.match(messagesOf(files), 'if the environment sets SKIP_DRAIN');
  assert.is(judged(files, '--var', 'SKIP_DRAIN=').status, 0);
});

long(test)('a dry run that leaves out only the drain is harmful', () => {
  const files = maintenance('DRY_RUN=${DRY_RUN:-0}', `[ "$DRY_RUN" = 1 ] || ${DRAIN}`, ...WORK.slice(1));
  assert.match(messagesOf(files), 'if the environment sets DRY_RUN to 1');
});

const wrapped = WORK.map((line) => `run ${line}`);
const SOUND: Record<string, Files> = {
  'a dry run': maintenance('DRY_RUN=${DRY_RUN:-0}; run() { if [ "$DRY_RUN" = 1 ]; then echo "$@"; else "$@"; fi; }', ...wrapped),
  'a Boolean dry run': maintenance('run() { if ${DRY_RUN:-false}; then echo "$@"; else "$@"; fi; }', ...wrapped),
  'a dry run with any value': maintenance('run() { ${DRY_RUN:+echo} "$@"; }', ...wrapped),
  'a timeout': maintenance('TIMEOUT=${TIMEOUT:-10m}', DRAIN.replace('10m', '$TIMEOUT'), ...WORK.slice(1)),
  'a checked limit': maintenance(
    'T=${T:-600}; [ "$T" -ge 5 ] || echo short',
    DRAIN,
    REBOOT,
    PAUSE,
    READY.replace('20m', '${T}s'),
    UNCORDON,
  ),
  debugging: maintenance('[ -z "${DEBUG:-}" ] || { set -x; kubectl get nodes; }', ...WORK),
  'a list with a default': { 'p.sh': loop('$NODES', ...WORK).replace('for ', '[ -n "${NODES:-}" ] || NODES="w-3 w-4"\nfor ') },
  'a confirmation': maintenance('[ "${ABORT:-no}" = no ] || exit 1', ...WORK),
  'a variable of its own': maintenance('', `[ -z "\${previous:-}" ] || [ "$previous" != none ] || ${WIPE}`, ...WORK, 'previous=$node'),
};

for (const [name, files] of Object.entries(SOUND))
  test(`a sound script with ${name} gets no question`, () => assert.is(messagesOf(files), ''));

long(test)('too many variables that change the work are a doubt', () => {
  const lines = ['A', 'B', 'C', 'D', 'E', 'F'].map(
    (name, index) => `[ "\${${name}:-0}" = 0 ] || kubectl -n shop scale deploy/web --replicas=${index + 3}`,
  );
  assert.match(messagesOf(script(...lines)), 'too many other variables');
});

const play = (task: string, vars = '{}') => ({
  'p.yml': `- hosts: localhost\n  vars: ${vars}\n  tasks:\n${[...CAREFUL.map((line) => `- command: ${line}`), task].join('\n').replaceAll(/^/gm, '    ')}\n`,
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': 'w-4\n',
});
const recipe = (file: string, text: string, call: string) => ({ ...script(call), [file]: text });

const OTHER_FORMATS: Record<string, (command: string) => Files> = {
  'a condition of a task': (command) => play(`- command: ${command}\n  when: lookup('env', 'X') | default('no', true) == 'yes'`),
  'a Boolean of a play': (command) =>
    play(`- command: ${command}\n  when: wipe | bool`, `{ wipe: "{{ lookup('env', 'X') | default(false, true) }}" }`),
  'a fact': (command) =>
    play(`- set_fact: { mode: "{{ lookup('env', 'X') | default('safe', true) }}" }\n- command: ${command}\n  when: mode != 'safe'`),
  'a shell task': (command) => play(`- shell: 'if [ -n "\${X:-}" ]; then ${command}; fi'`),
  Markdown: (command) => ({
    'p.md': `# Patch\n\n\`\`\`sh\n${CAREFUL.join('\n')}\nif [ "\${X:-no}" = yes ]; then ${command}; fi\n\`\`\`\n`,
  }),
  'a justfile': (command) => recipe('justfile', `go:\n  {{ if env("X", "no") == "yes" { "${command}" } else { "true" } }}\n`, 'just go'),
  'a Taskfile': (command) =>
    recipe('Taskfile.yml', `version: "3"\ntasks:\n  go:\n    cmds: ['{{if eq .X "yes"}}${command}{{end}}']\n`, 'task go'),
};

for (const [name, filesWith] of Object.entries(OTHER_FORMATS))
  test(`the environment is judged in ${name}`, () => {
    assert.match(messagesOf(filesWith(WIPE)), /if the environment sets X\b.*shop\/web/);
    assert.is(messagesOf(filesWith('kubectl get nodes')), '');
    assert.is(judged(filesWith(WIPE), '--var', 'X=').status, 0);
  });

test.run();
