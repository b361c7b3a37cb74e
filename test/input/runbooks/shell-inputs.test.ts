/** Scripts that are damaged, lack variables or use several clusters. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { probe } from '../../../src/input/runbooks/cluster/probes.js';
import { runbookSteps } from '../../../src/input/runbooks/interpret.js';
import { leavesOf } from '../../../src/input/runbooks/groups.js';
import { CLUSTER, inventory, runbook, stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';

const test = suite('runbooks: incomplete shell scripts');

test('reads a sourced or called script up to its syntax error', () => {
  const files = {
    settings: 'NODE=cp-1\nNODE=cp-2; }\nNODE=cp-3\n',
    'open.sh': 'kubectl cordon cp-1\nif true; then\n  kubectl drain cp-2\n',
    'left.sh': 'exit 0\n)\n',
  };
  assert.is(outline('source settings; kubectl cordon $NODE', { files }), 'cordon cp-1');
  assert.match(problemsOf('source settings; kubectl cordon $NODE', { files }), /^warning: invalid shell syntax: .* rest of this script/);
  assert.match(problemsOf('set -e; source settings; kubectl drain $NODE', { files }), /^error: the script exits here with status 2/m);
  assert.is(outline('./open.sh; kubectl cordon cp-3', { files }), 'cordon cp-1; cordon cp-3');
  assert.match(problemsOf('./open.sh', { files }), /^error: invalid shell syntax/);
  assert.is(problemsOf('./left.sh; kubectl cordon cp-3', { files }), '');
  assert.match(problemsOf('ssh cp-1 "if true; then reboot"; kubectl cordon cp-3'), /^(?:error|warning): invalid shell syntax/);
});

test('names the cause for a script that was damaged by copying', () => {
  assert.throws(() => outline('#!/bin/sh\rkubectl drain cp-1\r'), /lines end with CR alone/);
  assert.throws(() => outline('\u001B[32mkubectl drain cp-1\u001B[0m'), /terminal color codes/);
  assert.throws(() => outline('kubectl \u001B[1mdrain\u001B[0m cp-1'), /terminal color codes/);
  assert.throws(() => outline(''), /has no commands/);
  assert.is(outline('R=\u001B[31m; echo \u001B[0m; printf "\u001B[1m"; kubectl drain cp-1'), 'drain cp-1');
});

test('names every missing variable in one run', () => {
  const lists = 'roll() { kubectl drain $1; }; A=$(ask a); B=$(ask b); for n in $A; do roll $n; done; for n in $B; do roll $n; done';
  assert.match(problemsOf(lists), /pass --var A=VALUE --var B=VALUE, or/);
  assert.is(outline(lists, { variables: { A: 'cp-1', B: 'cp-2' } }), 'run; run; drain cp-1; drain cp-2');
  assert.match(problemsOf('for n in $N; do ssh $n kubeadm upgrade apply $V; done'), /pass --var N=VALUE --var V=VALUE, or/);
  assert.match(problemsOf(lists, { variables: { A: 'cp-1' } }), /pass --var B=VALUE, or/);
});

test('reports a second kubeconfig file, but not another way to the same cluster', () => {
  for (const script of [
    'for c in a b; do export KUBECONFIG=$c; kubectl drain cp-1; done',
    'kubectl --kubeconfig a cordon cp-1; kubectl --kubeconfig=b cordon cp-2',
    'kubectl drain cp-1; KUBECONFIG=b kubectl drain cp-2',
    'kubectl drain cp-1; kubectl --kubeconfig b drain cp-2; kubectl drain cp-3',
  ])
    assert.match(problemsOf(script), /^warning: the steps for the kubeconfig b are simulated on the same cluster/m, script);
  for (const script of [
    'export KUBECONFIG=a; kubectl drain cp-1; kubectl --kubeconfig /etc/kubernetes/admin.conf drain cp-2; kubectl --kubeconfig ./a drain cp-3',
    'export KUBECONFIG=a; kubectl drain cp-1; ssh cp-2 kubectl --kubeconfig /root/admin drain cp-2',
    'kubectl drain cp-1; export KUBECONFIG=$HOME/.kube/config; kubectl drain cp-2',
    'kubectl --kubeconfig a drain cp-1; kubectl --kubeconfig b get machines',
    'if [ -f /x ]; then KUBECONFIG=a kubectl drain cp-1; else KUBECONFIG=b kubectl drain cp-1; fi',
  ])
    assert.not.match(problemsOf(script), /same cluster/, script);
});

const acts = (text, options = {}) => outline(text, options).replaceAll(/\brun; /g, '');

test('asks separately for two unknown lists that use the same loop variable', () => {
  const loops = 'for ip in $(ask a); do ssh $ip reboot; done\nfor ip in $(ask b); do ssh $ip reboot; done';
  const calls = 'roll() { local all=$(ask $1); for n in $all; do kubectl drain $n; done; }\nroll a\nroll b';
  assert.match(problemsOf(loops), /--var ip=VALUE[^]*--var ip_2=VALUE/);
  assert.match(problemsOf(loops, { variables: { ip: 'cp-1' } }), /^error.*--var ip_2=VALUE/);
  assert.is(acts(loops, { variables: { ip: 'cp-1', ip_2: 'worker-1' } }), 'reboot& cp-1; reboot& worker-1');
  assert.match(problemsOf(calls), /--var all=VALUE --var all_3=VALUE/);
  assert.match(acts(calls, { variables: { all: 'cp-1,cp-2', all_3: 'worker-1' } }), /cp-1,cp-2 by 1 \(drain\); drain worker-1$/);
  assert.match(problemsOf('get() { local o=$(ask $1); echo $o; }; A=$(get a); B=$(get b); kubectl drain $A $B'), /--var A=VALUE --var B=/);
  const again = 'for n in $(ask); do kubectl cordon $n; done\nfor n in $(ask); do kubectl drain $n; done';
  assert.is(acts(again, { variables: { n: 'cp-1' } }), 'cordon cp-1; drain cp-1');
});

test('accepts a list of nodes from --var in every kind of loop', () => {
  for (const script of [
    'L=$(ask); for n in $L; do ssh $n reboot; done',
    'for ((i = 0; i < ${#L[@]}; i++)); do ssh ${L[i]} reboot; done',
    'L=$(ask); mapfile -t a <<< "$L"; for n in "${a[@]}"; do ssh $n reboot; done',
    'echo "$L" | xargs -I{} ssh {} reboot',
    'while read L ip role; do ssh -n $ip reboot; done < /etc/nodes',
    'L=$(ask); while IFS=: read n ip; do ssh -n $ip reboot; done <<< "$L"',
    'IFS=, read a b <<< "$L"; for n in $a $b; do ssh $n reboot; done',
  ])
    assert.is(acts(script, { variables: { L: 'cp-1,cp-2' } }), 'each cp-1,cp-2 by 1 (reboot&)', script);
});

test("asks for a per-node value as an expression of the loop's node", () => {
  const script = 'for n in cp-1 cp-2; do a=$(grep $n /etc/hosts); ssh $a reboot; done';
  assert.match(problemsOf(script), "pass --var 'a=${n}', or");
  assert.is(outline(script, { variables: { a: '${n}' } }), 'each cp-1,cp-2 by 1 (reboot&)');
  assert.match(problemsOf('n=cp-1; v=$(ask $n); ssh $n systemctl restart $v'), '--var v=VALUE');
  assert.match(problemsOf('for i in $(ask); do ip=$(ask $i); ssh $ip reboot; done'), '--var i=NODE,NODE');
  assert.match(problemsOf('n=cp-1; master_ip=$(ask $n); ssh $master_ip reboot'), /^error/);
  assert.match(problemsOf('NODE="<name>"; kubectl drain $NODE'), '--var NODE=VALUE');
});

test('warns that nodes may be missed if a loop has no items', () => {
  assert.match(problemsOf('kubectl drain cp-1; for n in ${REST:-}; do kubectl drain $n; done'), /^warning.*no items \(pass --var REST=/);
  assert.match(problemsOf('kubectl drain cp-1; for n in $(kubectl get no | grep agent); do ssh $n reboot; done'), /^warning.*no items/);
  assert.match(
    problemsOf('kubectl drain cp-1; kubectl get no | grep agent | while read n _; do ssh -n $n reboot; done'),
    /^warning.*no items/,
  );
  for (const name of ['failed', 'todo'])
    assert.match(problemsOf(`kubectl drain cp-1; ${name}=(); for n in \${${name}[@]}; do ssh $n reboot; done`), /^warning.*no items/);
  assert.match(problemsOf('ip=; kubectl drain cp-1; ssh $ip "sudo reboot"'), /^error: the host of this command is empty/);
});

test('follows pasted terminal notes into and out of ssh sessions', () => {
  const restart = 'systemctl restart kubelet';
  assert.is(outline(`ssh cp-2\nsudo -i\n${restart}\nexit\nexit\nkubectl uncordon cp-2`), 'restart cp-2; uncordon cp-2');
  assert.is(
    outline(`kubectl drain cp-1\n${restart}\nkubectl uncordon cp-1\nkubeadm upgrade node\nkubectl drain worker-1\n${restart}`),
    'drain cp-1; restart cp-1; uncordon cp-1; run worker-1; drain worker-1; restart worker-1',
  );
  assert.match(problemsOf('ssh cp-1\nreboot\nlogout\nreboot'), /HOSTNAME/);
  assert.match(problemsOf('ssh -T git@example.com\nreboot'), /HOSTNAME/);
  assert.is(outline('sudo -i\nkubectl drain cp-1\nexit 0\nkubectl drain cp-2'), 'drain cp-1');
  assert.match(problemsOf('kubectl drain cp-1\nkubectl drain cp-2\nreboot'), /HOSTNAME/);
  assert.match(problemsOf('for n in cp-1; do kubectl drain $n; ssh $n; done'), /^warning: what the operator does in this session/);
  assert.match(problemsOf('apt-get install kubelet=<version>-00\nkubectl drain <node>'), /--var VERSION=/);
});

const IDIOMS = [
  'ssh $KEY -p 22 root@worker-1 reboot',
  'gcloud beta compute ssh worker-1 --ssh-flag -t --command reboot',
  'echo reboot > u.sh; scp u.sh worker-1:/tmp/; ssh worker-1 bash /tmp/u.sh',
  'ssh worker-1 "[ -d /var/lib/etcd ] && poweroff || reboot"',
  'v=$(uname -r); e="worker-1|$v"; ssh ${e%%|*} reboot',
  'v=$(uname -r); ssh $(echo "worker-1 $v" | sort | cut -d" " -f1) reboot',
  'for l in $(kubectl get no worker-1 -o jsonpath="{.spec.podCIDR},{.metadata.name}"); do ssh ${l##*,} reboot; done',
  'echo worker-1 > $HOME/n; ssh $(cat $HOME/n) reboot',
  'echo reboot > /tmp/u.sh; scp /tmp/u.sh worker-1:~; ssh worker-1 ./u.sh',
  'main() { ssh worker-1 reboot; }; (return 0 2>/dev/null) || main',
  'f() { ssh worker-1 reboot; }; [ "$(type -t f)" = function ] && f',
  'ssh worker-1 "echo reboot | at now"',
  'ssh worker-1 screen -dm reboot',
  'ssh worker-1 tmux new -d reboot',
  'ssh worker-1 runuser -u root -- reboot',
  'ssh worker-1 "echo $(echo reboot | base64 -w0) | base64 -d | sh"',
  'minikube ssh -n worker-1 sudo reboot',
  "n=worker-1; echo 'ssh $n reboot' | envsubst | sh",
  'ssh $(ssh worker-1 hostname -I) reboot',
  'ssh $(kubectl get no -l node-role.kubernetes.io/worker=true,kubernetes.io/os=linux -o jsonpath={..metadata.name} | cut -d" " -f1) reboot',
  'ssh $(kubectl get no -l kubernetes.io/role=node --no-headers | shuf -n 1 | cut -d" " -f1) reboot',
  'ssh $(kubectl describe nodes | grep ^Name: | grep -o worker-1) reboot',
  'n=worker-1; p=$(kubectl get no $n -o jsonpath={.spec.providerID}); ssh ${p##*/} reboot',
  'n=worker-1; ssh $(aws ec2 describe-instances --filters Values=$n --query Reservations[].Instances[].PublicIpAddress --output text) reboot',
  '[ $(aws eks describe-cluster --name a --query cluster.version --output text) = 1.34 ] && ssh worker-1 reboot || ssh cp-1 reboot',
];
for (const script of IDIOMS) test(`resolves the node that is rebooted by: ${script}`, () => assert.is(outline(script), 'reboot& worker-1'));

test('lists the node pools of a managed cluster', () => {
  const nodes = ['b', 'a', 'b'].map((pool, index) => ({
    name: `n${index}`,
    labels: { 'eks.amazonaws.com/nodegroup': pool, agentpool: pool },
  }));
  const view = { inventory: { ...inventory, nodes }, changes: new Map() };
  const query = (line) => probe(line.split(' ')[0], line.split(' ').slice(1), view as never, undefined)?.text;
  assert.is(query('aws eks list-nodegroups --cluster-name x --query nodegroups[] --output text'), 'a\tb\n');
  assert.is(query('az aks nodepool list -g x --cluster-name x --query [].name -o tsv'), 'a\nb\n');
  assert.match(query('eksctl get nodegroup --cluster x -o json'), '"Name": "a"');
  assert.is(query('az aks nodepool list --query [].mode -o tsv'), undefined);
  assert.is(query("az aks nodepool list --query [?mode=='User'].name -o tsv"), undefined);
});

test('reads a progress loop as a wait', () => {
  for (const check of ['kill -0 $p', 'ps -p $p', '[ -d /proc/$p ]'])
    assert.is(outline(`kubectl drain cp-1 & p=$!; while ${check}; do sleep 1; done; ssh cp-1 reboot`), 'drain cp-1; reboot& cp-1');
});

test('a later query sees the labels that an earlier step set', () => {
  const { steps } = stepsOf('run.sh', 'kubectl label no -l pool=a todo=1; kubectl cordon $(kubectl get no -l todo=1 -o name)');
  assert.equal(steps[1].nodes, ['worker-1', 'worker-2']);
});

test('reaches the commands behind option parsing and searches with unknown input', () => {
  const options = 'case $1 in go) shift; while [ $# -gt 0 ]; do case $1 in -a) shift 2;; esac; done; kubectl drain cp-1;; *) exit 2;; esac';
  assert.is(outline(options), 'drain cp-1');
  assert.is(outline('VER=${VER:-}; if [ -z "$VER" ]; then [ $# -gt 5 ] || exit 1; fi; kubectl drain cp-1'), 'drain cp-1');
  const search = 'via=""; for h in $(ask); do if [ $h != a ]; then if try $h; then via=$h; break; fi; fi; done';
  assert.match(outline(`${search}; [ -n "$via" ] || exit 1; ssh $via kubectl drain cp-1`), /drain cp-1$/);
  assert.match(problemsOf('case $M in a) ssh cp-1 reboot;; b|c) kubectl drain cp-1;; esac'), 'pass --var M=b to choose this branch');
});

test('reports the steps of a copied script at its own lines', () => {
  const { problems } = stepsOf('run.sh', 'scp a.sh cp-1:/tmp/; ssh cp-1 sh /tmp/a.sh', { files: { 'a.sh': 'kubectl drain $N' } });
  assert.is(problems[0].at.file, 'a.sh');
});

test("resolves a path that includes the checkout's directory", () => {
  const files = { 'conf/nodes.env': 'N=cp-1' };
  for (const path of ['ops/conf/nodes.env', '~/ops/conf/nodes.env'])
    assert.is(outline(`. ${path}; kubectl drain $N`, { files }), 'drain cp-1');
  assert.match(problemsOf('. /etc/conf/nodes.env; kubectl drain $N', { files }), '--var N=');
});

test('takes the branch for the distribution and role of a node', () => {
  const [k3s] = read([parseInput({ file: 'k3s.yaml', text: CLUSTER.replace('v1.34.2', 'v1.34.2+k3s1') })]).inventories;
  const restarted = (command) => {
    const parsed = runbook('run.sh', `for n in cp-1 worker-1; do ssh $n '${command}'; done`);
    return leavesOf(runbookSteps(parsed, parsed.runbook, k3s).steps).map(({ document }) => document.component);
  };
  for (const command of [
    'systemctl restart k3s || systemctl restart k3s-agent',
    'if [ -f /etc/rancher/k3s/k3s.yaml ]; then systemctl restart k3s; else systemctl restart k3s-agent; fi',
    'if systemctl list-unit-files | grep -q k3s-agent; then systemctl restart k3s-agent; else systemctl restart k3s; fi',
  ])
    assert.equal(restarted(command), ['k3s', 'k3s-agent'], command);
  assert.is(outline('ssh cp-1 "if command -v k3s; then poweroff; elif command -v kubeadm; then reboot; fi"'), 'reboot& cp-1');
});

test('does not mistake the word reboot in a crontab or a string for a disruption', () => {
  assert.is(problemsOf('kubectl drain cp-1; echo "@reboot swapoff -a" | crontab -'), '');
  assert.is(problemsOf('kubectl drain cp-1; python3 <<E\nimport json, sys\nprint("needs a reboot")\nE'), '');
  assert.match(problemsOf('kubectl drain cp-1; python3 <<E\nimport json, subprocess\nsubprocess.run("reboot")\nE'), /^error/);
});

test('reports a failing check that follows the check of the arguments', () => {
  const text = '[ $# -eq 1 ] || exit 2\n[ a = b ] || exit 3\nkubectl drain $1';
  assert.match(problemsOf(text), 'exits here with status 3');
});

test('recognizes aliases and variants of kubectl', () => {
  for (const name of ['$HOME/bin/kubectl', 'k', '$KUBE', '$ kubectl', 'docker exec tools kubectl'])
    assert.is(outline(`${name} drain cp-1`), 'drain cp-1', name);
  assert.is(outline('az aks command invoke -g a -n b --command "kubectl drain cp-1"'), 'drain cp-1');
  assert.match(problemsOf('kubectl --kubeconfig $HOME/a drain $N'), '(pass --var N=VALUE, or');
});

test('takes the nodes of talosctl from its context', () => {
  assert.is(stepsOf('run.sh', 'talosctl config node cp-1 cp-2; talosctl reboot').steps.at(-1).command, 'talosctl reboot --nodes cp-1,cp-2');
  assert.match(problemsOf('talosctl reboot'), '--var TALOS_NODES=');
});

test('an exit inside a function such as die is reported at the call', () => {
  const text = 'die() { echo "$1"; exit 1; }\n[ a = b ] || die no\nkubectl drain cp-1';
  assert.is(stepsOf('run.sh', text).problems[0].at.start, text.indexOf('die no'));
});

test('for a managed cluster command, asks only for the variables that select nodes', () => {
  assert.match(problemsOf('az aks nodepool delete -g $G --cluster-name $C --name $POOL'), '(pass --var POOL=VALUE, or');
  assert.is(problemsOf('gcloud container clusters upgrade $C --master --cluster-version 1.35'), '');
  assert.match(problemsOf('kubectl drain <node name>'), '--var NODE_NAME=');
});

test('continues after a check whose result the cluster data cannot determine', () => {
  const gone = 'kubectl get nodes | grep -q $1 && return 1';
  const script = `set -e; retire() { kubectl delete node $1; ${gone}; ssh $1 poweroff; }; for n in worker-1 worker-2; do retire $n || exit 1; done`;
  assert.is(outline(script), 'run; shutdown& worker-1; run; shutdown& worker-2');
  assert.not.match(problemsOf(script), /error|warning/);
  const unseen = 'kubectl drain cp-1; kubectl get nodes | grep -q NotReady || exit 1; ssh cp-1 reboot';
  assert.match(problemsOf(unseen), /^warning: this check fails on what the inventory shows/m);
  assert.is(outline('[ $(kubectl get po -A | wc -l) -gt 9 ] || exit 1; kubectl drain cp-1'), 'drain cp-1');
  assert.match(problemsOf('[ $(kubectl get no | wc -l) -gt 9 ] || exit 1; kubectl drain cp-1'), /^error: the script exits/);
  assert.match(problemsOf('kubectl drain cp-1; ssh cp-1 true; [ a = b ] || exit 1; ssh cp-1 reboot'), /^error: the script exits/);
  for (const check of ['kubectl get no cp-1 | grep -q v1.35.0', 'kubectl get no cp-1 -o wide | grep -qi ubuntu'])
    assert.not.match(problemsOf(`ssh cp-1 systemctl restart kubelet; ${check} || exit 1; kubectl drain cp-2`), /error|warning/);
});

test('does not ask for variables of a command that would stay unrecognized anyway', () => {
  assert.not.match(problemsOf('power-tool reboot $VM --password $P'), '--var');
  assert.is(stepsOf('run.sh', 'power-tool reboot $VM').steps[0].command, 'power-tool reboot ${VM}');
});

test.run();
