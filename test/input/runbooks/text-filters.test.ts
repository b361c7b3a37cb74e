/** Compares the text filters and the templates of kubectl with the real programs. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../src/input/runbooks/context.js';
import { openShell } from '../../../src/input/runbooks/shell/shell.js';
import { attempt } from '../../../src/input/runbooks/text/evaluation.js';
import { renderGoTemplate } from '../../../src/input/runbooks/text/go-template/kubectl.js';
import { hasUnknown } from '../../../src/source/shell.js';
import { requiresPrograms } from '../../requires.js';
import { runbook } from './helpers.js';

const test = suite('text filters');
const rows = (text: string) => text.trim().split(/\n| ;; /);

function interpreted(text: string) {
  const { stdout } = openShell(createContext({ files: runbook('run.sh', text).runbook.files })).run({
    text,
    at: { file: 'run.sh', start: 0, end: text.length },
  });
  return hasUnknown(stdout) ? 'unknown' : stdout;
}

const real = (text: string) => spawnSync('sh', ['-c', text], { encoding: 'utf8', env: { PATH: process.env.PATH } }).stdout;

function printsTheSame(commandFor: (row: string) => string, known: string, unknown: string) {
  assert.equal(
    [...rows(known), ...rows(unknown)].map((row) => `${row}: ${interpreted(commandFor(row))}`),
    [...rows(known).map((row) => `${row}: ${real(commandFor(row))}`), ...rows(unknown).map((row) => `${row}: unknown`)],
  );
}

requiresPrograms(test, 'jq')('functions have the same results as in jq', () => {
  printsTheSame(
    (query) => `echo null | jq -c '${query}'`,
    String.raw`
[1, null, false] | map(values) ;; [[3, 1, 2], []] | map(min) ;; [1, 2] | reverse ;; [1, [2, [3]]] | flatten ;; ["12", 3] | map(tonumber)
["cp-1", "w"] | [contains(["cp"]), contains(["cp", "x"]), contains([])] ;; "cp-1" | [contains("p-"), contains("w")] ;; [1] | contains([1])
"Cp-Ä" | ascii_downcase ;; "cp-1" | [startswith("cp"), startswith("1"), endswith("1"), endswith("cp")]
"a-a" | [ltrimstr("a"), ltrimstr("-"), rtrimstr("a"), rtrimstr("-"), rtrimstr("")] ;; ["a,b,", ""] | map(split(","))
["a", 1] | contains([1])`,
    `"1.5" | tonumber ;; {"a": 1} | contains({"a": 1}) ;; "ab" | reverse ;; null | contains([])`,
  );
});

requiresPrograms(test, 'awk')('functions and operators have the same results as in awk', () => {
  printsTheSame(
    (program) => `echo 'Cp-1 7.9 -2.5 3x' | awk '{ ${program} }'`,
    String.raw`
print tolower($1), int($2), int($3), int($4), int($1) ;; print index($1, "-"), index($1, "x") ;; print -$2, -$1, 1 - -1
print sprintf("%s:%02d", $1, $2) ;; print sprintf("%d %d", $3, $5) ;; print sprintf("%03d", -5)
gsub(/[0-9]/, "<&>"); print ;; sub(/-/, "\\&"); print $1
seen[$1] = 1; print ($1 in seen), ($2 in seen) ;; x = seen[$1]; print ($1 in seen) ;; print ($2 > 10 ? "a" : $3 < 0 ? "b" : "c")`,
    'print sprintf("%.1f", $2) ;; print sprintf("%d", $4) ;; print sprintf("%s", 1, 2)',
  );
});

requiresPrograms(
  test,
  'egrep',
  'fgrep',
)('line filters print the same as the real programs', () => {
  printsTheSame(
    (filter) => `printf '%s\\n' v1.10 v1.9 v1x9 v1.9.1 v1.9-rc n.example.com n-1.example.com | ${filter}`,
    "sort -V ;; sort -rV - ;; egrep '10|x' ;; fgrep 1.9 ;; cut -d. -f2 -",
    'sort other.txt ;; column -s. -t',
  );
});

test('yq prints mappings, lists and JSON, and column keeps the fields', () => {
  const yq = (args: string) => interpreted(`printf 'a: {b: Ä, c: [1, 2]}\\n' | yq ${args}`);
  assert.equal([yq('.a.c'), yq('-o json .a.b'), yq("'.a.b | downcase'")], ['- 1\n- 2\n', '"Ä"\n', 'ä\n']);
  assert.is(interpreted("printf 'a:\\n  b: c\\n' | yq .a"), 'b: c\n');
  assert.is(interpreted("echo 'cp-1 Ready' | column -t | awk '{ print $2 }'"), 'Ready\n');
});

const OBJECT = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'a', finalizers: ['x', 'y'] },
  data: { zone: 'east', city: 'Köln' },
};

requiresPrograms(test, 'kubectl')('template functions have the same results as in kubectl', () => {
  const templates = rows(String.raw`
{{ne .data.zone "east"}} {{ne .data.zone "west"}} {{not .data}} {{not ""}} ;; {{len .metadata.finalizers}} {{len .data.city}}
{{println .data.zone 1}} ;; {{printf "%s-%02d %v" .data.zone 7 true}} ;; {{.data.zone | and 1}} {{"a" | or 0}}
{{range $key, $value := .data}}{{$key}} {{end}}`);
  const args = ['label', '--local', '-f', '-', 'a=b', '-o', `go-template=${templates.join('§')}`];
  const { stdout } = spawnSync('kubectl', args, { input: JSON.stringify(OBJECT), encoding: 'utf8', env: { PATH: process.env.PATH } });
  assert.equal(
    templates.map((template) => attempt(() => renderGoTemplate(template, OBJECT, () => {}))),
    stdout.split('§'),
  );
});

test('a template is unknown if it needs all keys of a mapping, or a format of Go', () => {
  for (const template of ['{{len .data}}', '{{printf "%q" .data.zone}}', '{{printf "%s" 1 2}}'])
    assert.is(
      attempt(() => renderGoTemplate(template, OBJECT, () => {})),
      undefined,
      template,
    );
});

test.run();
