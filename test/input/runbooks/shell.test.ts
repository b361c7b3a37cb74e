import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { outline, problemsOf } from './shell-outline.js';
import { stepsOf } from './helpers.js';

const test = suite('runbooks: shell scripts');

const CP = 'cp-1,cp-2,cp-3';
const files = {
  'hosts.txt': 'cp-1\ncp-2\ncp-3\n',
  'lib/common.sh': 'take() { kubectl cordon "$1"; }',
  'one.sh': 'kubectl cordon "$1"; exit 0; kubectl cordon cp-3',
  'remote.sh': 'sudo reboot',
};

function all(scripts, expected, options = {}) {
  const wrong = scripts.map((script) => [script, outline(script, { files, ...options })]).filter(([, actual]) => actual !== expected);
  assert.equal(wrong, []);
}

test('every way to reach a host is the same reboot, which does not wait', () => {
  all(
    [
      'ssh -i key -p 22 ops@cp-1 -t sudo -E reboot',
      'ssh $SSH_OPTS "$USER"@192.0.2.11 "sudo bash -c \'reboot\'"',
      'sshpass -p x timeout 5 ssh cp-1.example.com "nohup reboot >/dev/null 2>&1 &"',
      'ssh cp-1 <<EOF\n  sudo reboot\nEOF',
      'ssh cp-1 bash -s < remote.sh',
      'echo reboot | ssh cp-1 sudo su -',
      'run() { eval "$*"; }; run ssh cp-1 reboot',
      'S=(ssh -q); "${S[@]}" cp-1 reboot',
      'oc debug node/cp-1 -- chroot /host systemctl reboot',
      'gcloud compute ssh cp-1 --zone a --command "sudo reboot"',
      "ssh $(kubectl describe node cp-1 | grep InternalIP | awk '{print $2}') reboot",
      'if true; then\r\n  ssh cp-1 \\\r\n reboot\r\nfi\r\n',
      'trap "ssh cp-1 reboot" EXIT',
      'alias r="ssh cp-1"\nr reboot',
    ],
    'reboot& cp-1',
  );
  all(['sudo reboot'], 'reboot& cp-1', { variables: { HOSTNAME: 'cp-1' } });
});

test('loops over nodes become one each step', () => {
  all(
    [
      'for n in cp-{1..3}; do kubectl cordon $n; done',
      'for ((i=1; i<=3; i++)); do kubectl cordon cp-$i; done',
      'i=0; while [ $i -lt 3 ]; do i=$((i+1)); kubectl cordon cp-$i; done',
      'while read -r n; do kubectl cordon $n; done < hosts.txt',
      'while read -u 3 n; do kubectl cordon $n; done 3< <(cat hosts.txt)',
      'cd "$(dirname "$0")/lib"; . ./common.sh; for n in $(<../hosts.txt); do take $n; done',
      'for n in $(cat hosts.txt); do ./one.sh $n; done',
      'kubectl get no -o name | grep cp > /tmp/list; xargs -n1 kubectl cordon < /tmp/list',
      'while n=$(kubectl get nodes | grep cp | grep -v Disabled | head -1 | cut -d" " -f1); [ -n "$n" ]; do kubectl cordon $n; done',
    ],
    `each ${CP} by 1 (cordon)`,
  );
});

test('parallel command runners keep their concurrency limit as the batch size', () => {
  all(
    [
      'cat hosts.txt | xargs -P2 -I{} ssh {} reboot',
      'parallel -j 2 ssh {} reboot ::: cp-1 cp-2 cp-3',
      'pdsh -f 2 -w cp-[1-4] -x cp-4 reboot',
      'pssh -p 2 -h hosts.txt reboot',
    ],
    `each ${CP} by 2 (reboot&)`,
  );
});

test('background jobs overlap with what precedes their wait', () => {
  all(
    [
      'for n in cp-{1..3}; do kubectl drain $n & done; wait; kubectl cordon worker-1',
      'for n in cp-{1..3}; do kubectl drain $n & pids+=($!); done; for p in "${pids[@]}"; do wait $p; done; kubectl cordon worker-1',
    ],
    `each ${CP} by 3 (drain); cordon worker-1`,
  );
  all(['kubectl drain cp-1 & sleep 5; wait'], '(drain cp-1 | wait 5s)');
  all(['kubectl drain cp-1 & sleep 5; kubectl drain cp-2'], '(drain cp-1 | wait 5s; drain cp-2)');
  all(['echo cp-1 | while read n; do kubectl drain $n & done; wait; kubectl drain cp-2'], '(drain cp-1 | drain cp-2)');
  all(
    ['for n in cp-{1..3}; do while [ $(jobs -r | wc -l) -ge 2 ]; do sleep 1; done; kubectl drain $n & done; wait'],
    'each cp-1,cp-2 by 2 (drain); drain cp-3',
  );
  all(
    ['for n in worker-{1..4}; do kubectl drain $n & if (( ++running >= 2 )); then wait -n; ((running--)); fi; done; wait'],
    'each worker-1,worker-2 by 2 (drain); each worker-3,worker-4 by 2 (drain)',
  );
});

test('kubectl get is answered from the inventory', () => {
  all(
    [
      "-l pool=b -o jsonpath='{.items[*].metadata.name}'",
      `-l 'pool notin (a),!node-role.kubernetes.io/control-plane' -ojsonpath='{range .items[*]}{.metadata.name}{"\\n"}{end}'`,
      `-o jsonpath='{.items[?(@.metadata.labels.pool=="b")].metadata.name}'`,
      "| awk 'NR>1 && $3 !~ /control/ {print $1}' | tail -n 2",
      '-o name | cut -d/ -f2 | grep -E "r-[34]"',
      "-o wide --no-headers | sed -n '/2\\.2[34]/s/ .*//p'",
      '--show-labels | grep pool=b | tr -s " " | cut -d " " -f 1',
      '-l pool=b --no-headers -o custom-columns=NAME:.metadata.name',
      `-o json | jq -r --arg p b '.items[] | select(.metadata.labels["pool"] == $p and (.spec.unschedulable | not)) | .metadata.name'`,
      "-l pool=b -o go-template='{{range .items}}{{.metadata.name}} {{end}}'",
    ].map((query) => `for n in $(kubectl get nodes ${query}); do kubectl cordon $n; done`),
    'each worker-3,worker-4 by 1 (cordon)',
  );
  all(["kubectl cordon $(kubectl -n shop get po -l app=web -o jsonpath='{.items[0].spec.nodeName}')"], 'cordon worker-2');
});

test('a query that the inventory cannot answer is unknown, not empty', () => {
  for (const query of [
    `-o json | jq -r '.items[] | select(.metadata.annotations.patch == "yes") | .metadata.name'`,
    "-o yaml | grep ' name:' | cut -d: -f2",
    '--chunk-size=1 -o name',
    "| grep ' 9d ' | cut -d' ' -f1",
  ]) {
    const script = `NODES=$(kubectl get nodes ${query}); for n in $NODES; do kubectl drain $n; done`;
    assert.match(problemsOf(script), /^error: .*--var NODES=/m, query);
    assert.match(outline(script, { variables: { NODES: 'cp-2' } }), /drain cp-2$/);
  }
});

const STATUS = `kubectl get node cp-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'`;
const afterReboot = (loops, expected) =>
  all(
    loops.map((loop) => `ssh cp-1 reboot; ${loop}`),
    expected,
  );

test('a polling loop is read as the gate for the condition that it really checks', () => {
  afterReboot(
    [
      'until kubectl get node cp-1 | grep -qw Ready; do sleep 5; done',
      'while kubectl get nodes | grep cp-1 | grep -q NotReady; do sleep 5; done',
      `while true; do [[ $(${STATUS}) == True ]] && break; sleep 5; done`,
      `s=$(${STATUS}); while [ "$s" != True ]; do sleep 5; s=$(${STATUS}); done`,
      `up() { for i in $(seq 60); do if [ "$(${STATUS})" = True ]; then return 0; fi; sleep 5; done; return 1; }; up || exit 1`,
      `end=$((SECONDS+600)); until ${STATUS} | grep -q True; do ((SECONDS > end)) && exit 1; sleep 5; done`,
      `timeout 600 bash -c 'until kubectl get no cp-1 | grep -w Ready; do sleep 1; done' || exit 1`,
    ],
    'reboot& cp-1 [node-ready]',
  );
  afterReboot(
    [
      'until ssh cp-1 true; do sleep 1; done',
      'until ssh cp-1 uptime; do sleep 1; done',
      'while ! nc -z cp-1 22; do :; done',
      'until (echo >/dev/tcp/cp-1/22); do sleep 1; done',
    ],
    'reboot& cp-1 [host-up]',
  );
  afterReboot(['while ping -c1 cp-1; do sleep 1; done', 'while ssh cp-1 uptime; do sleep 1; done'], 'reboot& cp-1 [host-down]');
  afterReboot(['until curl -kf https://cp-1:6443/readyz; do sleep 1; done'], 'reboot& cp-1 [apiserver-ready]');
  afterReboot(['while kubectl get pods -A --no-headers | grep -v 1/1; do sleep 1; done'], 'reboot& cp-1 [pods-ready]');
  // A pod is Running before it is ready.
  afterReboot(['while kubectl get pods -A --no-headers | grep -v Running; do sleep 1; done'], 'reboot& cp-1');
  afterReboot(['until [ -f /tmp/done ]; do sleep 1; done', 'while :; do [ -f /tmp/done ] && break; sleep 1; done'], 'reboot& cp-1 [?]');
  afterReboot(
    [`while [ $(${STATUS}) = True ]; do sleep 1; done; until [ $(${STATUS}) = True ]; do sleep 1; done`],
    'reboot cp-1 [node-ready]',
  );
});

test('local variables of a polling function do not leak into its caller when its analysis is reused', () => {
  const settle = 'settle() { while :; do local n=x; for i in {1..30}; do kubectl get po -A; done | grep -q 0/1 || return 0; done; }';
  all([`${settle}; for n in cp-1 cp-2; do settle; kubectl drain $n; done`], 'each cp-1,cp-2 by 1 (gate [pods-ready]; drain)');
});

test('a check that does not block the script is no gate', () => {
  const loose = 'until kubectl get node cp-1 | grep -q Ready; do sleep 5; done';
  afterReboot([`s=True; while [ $s != True ]; do s=$(${STATUS}); done`], 'reboot& cp-1');
  assert.is(stepsOf('run.sh', 'ssh cp-1 reboot; etcdctl endpoint health --cluster').steps[1].continueAfter, '0s');
  assert.equal(stepsOf('run.sh', 'ssh cp-1 reboot; until curl -k https://cp-1:6443/readyz || true; do sleep 1; done').steps.slice(1), [
    { action: 'gate', gate: { command: 'polling loop that ends without an answer' }, continueAfter: '0s' },
  ]);
  assert.equal(stepsOf('run.sh', loose).steps, [
    { action: 'gate', gate: { command: 'polling loop that ends on a node that is not ready' }, nodes: ['cp-1'], continueAfter: '0s' },
  ]);
  afterReboot(['set -e; etcdctl endpoint health --cluster'], 'reboot& cp-1 [etcd-healthy]');
  const timeoutOf = (script) => stepsOf('run.sh', script).steps[0].continueAfter;
  const bounded = 'for i in 1 2 3; do ssh cp-1 true && break; sleep 5; done';
  assert.equal([bounded, bounded.replace('&&', '||'), `${bounded}; [ $i = 3 ] && exit 1`].map(timeoutOf), ['15s', '15s', undefined]);
  assert.is(timeoutOf('kubectl wait node/cp-1 --for=condition=Ready --timeout=10s || true'), '10s');
});

test('an unknown condition takes the disruptive branch and says so', () => {
  const scripts = [
    'if ssh cp-1 test -f /run/reboot-required; then ssh cp-1 reboot; fi',
    'if [ "$DRY" = 1 ]; then echo skip; else ssh cp-1 reboot; fi',
    'due() { if [ -f /x ]; then return 0; fi; return 1; }; due && ssh cp-1 reboot',
    'current() { [ -f /x ] || return 1; return 0; }; current || ssh cp-1 reboot',
    'go=false; [ -f /x ] && go=true; if $go; then ssh cp-1 reboot; fi',
    'mode=do; [ -f /x ] && mode=skip; [ $mode = do ] && ssh cp-1 reboot',
    'read -p "Sure? " a; case $a in y) ssh cp-1 reboot;; *) exit 1;; esac',
    'while true; do read a; case $a in y) break;; n) exit;; esac; done; [ -f /x ] && ssh cp-1 reboot',
  ];
  all(scripts, 'reboot& cp-1');
  for (const script of scripts) assert.match(problemsOf(script), /^(info: this condition is known only at run time.*\n?)+$/, script);
});

test('no disruptive line is dropped silently', () => {
  for (const [script, expected] of [
    ['if [ -f /x ]; then ssh cp-1 reboot; else ssh cp-2 reboot; fi', 'warning: this command may run'],
    ['if [ -f /x ]; then ssh cp-1 reboot; else ssh $OTHER reboot; fi', 'error: this command depends on an unknown value'],
    ['set -e; kubectl cordon cp-1; false; ssh cp-1 reboot', 'error: the script exits here with status 1'],
    ['kubectl drain cp-1 || ssh cp-1 reboot', 'info: this runs only after a failure'],
    ['go() { kubectl drain $1; exit 0; }\ngo cp-1\ngo cp-2', 'info: this command is not reached'],
    ['ssh $HOST reboot', '--var HOST=VALUE'],
    ['ssh cp-1 kubectl drain --force $NODE', '--var NODE=VALUE'],
    ['ssh cp-1 "echo reboot | at midnight"', 'error: the input of this command looks disruptive'],
    ['echo "disable server api/cp-1; clear counters" | socat stdio /run/haproxy.sock', 'error: the input of this command'],
    ['reboot', '--var HOSTNAME=NODE'],
    ['. ./missing.sh', 'warning: the sourced file is not in the repository'],
    ['kubectl apply -f - <<EOF\ncommand: [nsenter, reboot]\nEOF', 'error: this manifest seems to stop a host'],
    ['while [ -f /x ]; do ssh cp-1 reboot; done', 'warning: when this loop ends'],
    ['echo ssh cp-1 reboot', 'info: no step of this runbook changes this cluster'],
  ])
    assert.match(problemsOf(script), expected, script);
});

test('arguments and --var fill in values', () => {
  all(['for h in cp-1 cp-2; do a=$(dig +short $h); ssh $a reboot; done'], 'each cp-1,cp-2 by 1 (reboot&)', { variables: { a: '${h}' } });
  all(['while getopts vn: o; do case $o in n) N=$OPTARG;; esac; done; kubectl cordon $N', 'kubectl cordon $2'], 'cordon cp-2', {
    args: ['-vn', 'cp-2'],
  });
  all(['N=cp-1; kubectl cordon $N', 'kubectl cordon ${N:-cp-1}', 'read N; kubectl cordon $N', 'kubectl cordon "$@"'], 'cordon cp-2', {
    variables: { N: 'cp-2', 1: 'cp-2' },
  });
});

test('a premortem: comment replaces its command', () => {
  all(
    [
      'n=cp-1\n./bmc.py cycle $n # premortem: { action: reboot, node: $n }',
      '# premortem: action: reboot, node: cp-1\n# Takes a while.\n./bmc.py cycle\nssh cp-2 reboot # premortem: skip -- done',
    ],
    'reboot cp-1',
  );
  all(['ssh cp-1 reboot; echo " # premortem: skip"'], 'reboot& cp-1');
  assert.throws(() => outline('x # premortem: reboots'), /expected "changes nothing in the cluster", .* "skip" or a step/);
  assert.throws(() => outline('x\n# premortem: skip'), /must follow a command/);
});

test.run();
