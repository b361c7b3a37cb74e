/** Compares the interpreter with Bash on scripts that only print. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../src/input/runbooks/context.js';
import { openShell } from '../../../src/input/runbooks/shell/shell.js';
import { requires } from '../../requires.js';

const test = suite('runbooks: shell semantics');

const SCRIPTS = [
  'x=node/a.b.c; echo ${x#*/} ${x##*.} ${x%.*} ${x%%.*} ${x/./-} ${x//./-} ${x:2:3} ${x: -1} ${#x} ${x^^}',
  'e=; echo "${e:-a}|${e-b}|${e:+c}|${u:=d}|$u"; p=u; echo ${!p}',
  'a=(x "y z"); a+=(w); printf "<%s>" "${a[@]}" ${a[@]} "${a[*]}" ${#a[@]} "${a[-1]}" "${!a[@]}" "${a[@]:1:1}" "p${a[@]}s"',
  'a=(); f() { echo $#; }; f "${a[@]}"; f ""; e=; f $e; f "$e"; f "${a[*]}"',
  'declare -A m=([a-1]=x); m[b]=y; k=a-1; echo ${m[$k]} ${m["b"]} ${#m[@]}',
  'echo w{08..11} {a,b{1,2}}x {c..a} {1..7..3} {}',
  'a=(4 5); i=1; echo $((a[i] + ${a[0]} * 2)) $((i++ + ++i)) $((7 / 2 % 2 ? 1 : 0)) $(( ${#a[@]} - 1 )) $(($i+1)); let i+=2; echo $i',
  'x=1; f() { local x=2; g; return 3; }; g() { echo $x; }; f; echo $? $x; (x=5); echo 6 | read x; echo $x',
  'set -- a b c; shift; echo "$@" ${@:2} $#; for w; do echo $w; done',
  'IFS=, read -ra p <<< "a,b c,d"; echo ${#p[@]} "${p[1]}"; read a b <<< " 1 2 3"; echo "$b"',
  'for i in 1 2 3; do for j in a b; do [ $i = 1 ] && continue 2; [ $i = 3 ] && break 2; echo $i$j; done; done',
  'case cp-1 in w*) echo w;; cp-[0-9]|x) echo c;& y) echo y;; *) echo n;; esac',
  '[[ v1.30 =~ ^v([0-9]+)\\.([0-9]+)$ ]] && echo ${BASH_REMATCH[2]}; [[ ab == "a*" ]] || echo no; [ 2 -lt 10 -a ! a = b ] && echo yes',
  'x=1; cat <<EOF\n$x \\$x "$(echo q)"\nEOF\ncat <<"EOF"\n$x\nEOF',
  'set -e; false || echo a; false && echo b; if false; then :; fi; ! true; echo c; false; echo d',
  'set -o pipefail; false | true; echo $?; echo `echo \\`echo a\\``',
  'mapfile -t l < <(seq -w 9 11); echo ${l[@]}; seq 5 | xargs -n2; seq 3 | tac | paste -sd,',
  'printf "b 2\\na 10\\nb 2\\n" | sort | uniq | awk \'$2 > 3 { print $1 "-" $NF }\' | tr a-z A-Z | sed "s/\\(A\\)-/&\\1/"',
  'echo Ready,X NotReady | grep -ow Ready | wc -l; echo a:b:c | cut -d: -f2-; seq 4 | sed 1d | tail -n +2 | head -1',
  'n=0; while (( n < 3 )); do echo $n; ((n++)); done; until [ $n = 0 ]; do n=$(expr $n - 1); done; echo $n',
  'f() { local -n out=$1; out+=(c); }; l=(a b); f l; echo ${l[@]}; declare -A m=([k]=1); k=k; [[ -v m[$k] && ! -v m[x] ]] && echo set',
  "x=1; env x=2 sh -c 'echo $x'; echo $x; basename a/b/",
  `t=$'b 2\\na 10\\nb 2\\nc 1'; sort -k2,2n -k1,1r <<< "$t"; sort <<< "$t" | uniq -c; sort -t' ' -uk2 <<< "$t"`,
  String.raw`seq 9 | grep -A1 -e 2 -e 7; seq 9 | sed -n '/3/,/5/p;8,$p'; echo 'a;b' | sed 's/;/-/;s/a/c/'; seq 3 | sed '2!d'`,
  String.raw`echo 'ip: 10.1 x' | grep -oP 'ip: \K[\d.]+'; echo a.b.c | rev | cut -d. -f1`,
  String.raw`seq 5 | awk 'BEGIN { ORS = "," } $1 % 2 { n += $1; next } { print $1 * 2 } END { print n, NR }'`,
  String.raw`printf 'a\nb\na\n' | awk '!seen[$0]++'; seq 6 | awk '/2/,/4/'; seq 3 | awk '$1 == 2 { f = 1 } END { exit !f }' && echo found`,
  String.raw`echo 'n=cp-1 "v1.2"' | awk '{ split($1, p, "="); gsub(/"/, "", $2); print toupper(p[2]), substr($2, 2), length($0) }'`,
  String.raw`echo 'a b c' | awk '{ for (i = NF; i > 0; i--) if (i == 2) continue; else printf "%s-", $i; print "" }'`,
  'seq -s, 3; seq -f n%02g 9 10; seq -2 -1; comm -23 <(seq 3) <(seq 2 4); comm -12 <(seq 3) <(seq 2 4)',
  'N_1=a; N_2=b; for v in ${!N_*}; do echo ${!v}; done; l=(x y); f() { echo "${!1}"; }; f l[@]; mapfile -d, -t p <<< a,b; echo ${p[0]}',
  'echo Y3AtMQo= | base64 -d; cat <(echo a) <(echo b)',
];

const DATA = '{"n": [{"name": "b", "zone": 2, "tags": ["x"]}, {"name": "a", "zone": 1}, {"name": "c", "zone": 2, "cp": true}]}';
const QUERIES = [
  '.n | sort_by(.name) | map(.name) | join(",")',
  '.n | group_by(.zone)[] | [.[].name] | first',
  '.n[] | if .cp then "cp" elif .zone > 1 then "far" else .name end',
  '.n as $all | $all[] | select(.tags // [] | index("x") | not) | "\\(.name | sub("a"; "z")):\\($all | length)"',
  '.n[0] | to_entries[] | select(.value | type == "string") | .key',
  '[.n[].zone] | (add * 2 - max), (unique - [1])[]',
  '.n[1:], .n[:1] | map(.name) | @csv',
  '.n[] | select(.name | IN("a", "b") and test("A"; "i")) | .name | @base64',
  '{a: null} | has("a"), has("b")',
  '.n[1] | {name, z: .zone} | keys',
  'first(.n[] | select(any(.tags[]?; . == "x")) | .name) # a comment',
  '.n[] | select(has("cp") and .cp == true) | [.name, .none, .zone] | @tsv',
].map((query) => `jq -r '${query}' <<< '${DATA}'`);

const interpreted = (text) => openShell(createContext()).run({ text, at: { file: 'a.sh', start: 0, end: text.length } }).stdout;

for (const [name, scripts, check] of [
  ['Bash', SCRIPTS, 'declare -A x && tac </dev/null && rev </dev/null'],
  ['jq', QUERIES, 'jq --version'],
] as const)
  requires(
    test,
    name,
    spawnSync('bash', ['-c', check]).status === 0,
  )(`prints what ${name} prints`, () => {
    assert.equal(
      scripts.map(interpreted),
      scripts.map((text) => spawnSync('bash', ['-c', text], { encoding: 'utf8' }).stdout),
    );
  });

test.run();
