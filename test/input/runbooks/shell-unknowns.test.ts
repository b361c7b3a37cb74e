/** Values that a script learns only at run time. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';

const test = suite('runbooks: unknown values in shell scripts');

const files = {
  'tools/node.sh': 'kubectl cordon cp-3',
  settings: 'NODE=cp-2',
  'nodes.yaml': 'nodes:\n  - { name: cp-1, ip: 192.0.2.11, cp: true }\n  - { name: worker-2, ip: 192.0.2.22 }\n',
  'hosts/cp-2/role': 'server\n',
  'hosts/worker-1/role': 'agent\n',
};
const NEW_VERSION = 'until [ $(kubectl get no cp-1 -o jsonpath={.status.nodeInfo.kubeletVersion}) = v1.35.0 ]; do sleep 5; done';
const IS_READY = 'kubectl get node cp-1 | grep -qw Ready';

const CASES = {
  'lists of nodes': [
    ['kubectl cordon $(kubectl get no -o jsonpath={.items[1:3].metadata.name})', 'cordon cp-2,cp-3'],
    [`kubectl cordon $(yq '.nodes[] | select(.cp | not) | .name' nodes.yaml)`, 'cordon worker-2'],
    [`n=cp-1; ssh $(n=$n yq e '.nodes[] | select(.name == strenv(n)) | .ip' nodes.yaml) reboot`, 'reboot& cp-1'],
    ['for d in hosts/*/; do grep -q agent "$d"role && kubectl cordon $(basename $d); done; :', 'cordon worker-1'],
    [
      `kubectl cordon $(talosctl -n cp-1 get members -o json | jq -r 'select(.spec.machineType != "worker") | .spec.hostname')`,
      'cordon cp-1,cp-2,cp-3',
    ],
    [`kubectl cordon $(talosctl get members | awk '$7 == "worker" { print $6; exit }')`, 'cordon worker-1'],
    [
      `kubectl cordon $(kubectl get no -o go-template='{{range $n := .items}}{{if eq (index .metadata.labels "pool") "b" -}} {{$n.metadata.name}} {{else}}{{end}}{{end}}')`,
      'cordon worker-3,worker-4',
    ],
    ['kubectl cordon $(kubectl get no -o name -l node-role.kubernetes.io/master)', 'cordon cp-1,cp-2,cp-3'],
  ],
  'values that belong to one node': [
    ['for n in cp-1 cp-2; do ssh $(dig +short $n) reboot; done', 'each cp-1,cp-2 by 1 (reboot&)'],
    ['declare -A IPS; while read n i; do IPS[$n]=$i; done < /x; ssh ${IPS[cp-2]} reboot', 'reboot& cp-2'],
    ['kubectl drain $(talosctl -n 192.0.2.21 get nodename -o json | jq -r .spec.nodename)', 'drain worker-1'],
    ["for n in cp-1 cp-2; do ssh $n 'grep -q new /tmp/s && exit; echo new > /tmp/s; reboot'; done", 'each cp-1,cp-2 by 1 (reboot&)'],
    ["ssh cp-1 'echo cp-3 > /tmp/s'; ssh cp-2 'echo cp-2 > /tmp/s'; kubectl drain $(ssh cp-1 cat /tmp/s)", 'drain cp-3'],
  ],
  'checks and retries succeed': [
    ['ssh cp-1 systemctl restart kubelet; ssh cp-1 systemctl is-active kubelet || ssh cp-1 reboot', 'restart cp-1'],
    ['for f in a b; do [ -f /$f ] || missing+=($f); done; kubectl cordon cp-$((1 + ${#missing[@]}))', 'cordon cp-1'],
    ['for i in 1 2 3; do ssh cp-1 systemctl restart kubelet; [ -f /x ] && break; done', 'restart cp-1'],
    ['for i in 1 2; do kubectl drain cp-$i; [ -f /x ] && break; done', 'each cp-1,cp-2 by 1 (drain)'],
    ['ssh cp-1 poweroff; if ping -c1 cp-1; then exit 1; fi; ssh cp-2 poweroff', 'shutdown& cp-1; shutdown& cp-2'],
    ['bad=0; if [ -z "${CONFIG:-}" ]; then bad=1; fi; [ $bad = 0 ] || exit 1; kubectl drain cp-1', 'drain cp-1'],
    ['a=(cp-1 cp-2); a=cp-3; kubectl cordon ${a[@]}', 'cordon cp-3,cp-2'],
  ],
  'facts that the inventory omits': [
    [
      '[ $(kubectl get po -A --field-selector spec.nodeName=worker-1 -o name | wc -l) = 0 ] && exit; kubectl drain worker-1',
      'drain worker-1',
    ],
    [`kubectl cordon $(kubectl get no | awk '$3 == "<none>" { print $1; exit }')`, 'cordon worker-1'],
    [`ssh $(kubectl get no cp-1 -o jsonpath='{.status.addresses[?(@.type=="ExternalIP")].address}') reboot`, 'reboot& cp-1'],
    ['kubectl get ns | grep -q storage || exit 1; kubectl cordon cp-1', 'cordon cp-1'],
    ['for n in cp-1 worker-1; do kubectl describe no $n | grep -q control-plane || kubectl cordon $n; done', 'cordon worker-1'],
    [`kubectl get no -o yaml | yq '.items[0].metadata.name' | xargs kubectl cordon`, 'cordon cp-1'],
    ['kubectl delete node worker-1; kubectl get node worker-1 && exit 1; kubectl cordon cp-1', 'run; cordon cp-1'],
  ],
  'values set in an assumed branch': [
    [
      'for n in cp-1 cp-2; do if [ -f /x ]; then same+=("$n is current"); else old+=($n); fi; done; for n in ${old[@]}; do ssh $n reboot; done',
      'each cp-1,cp-2 by 1 (reboot&)',
    ],
    ['for n in cp-1; do if [ -f /x ]; then kubectl drain $n; continue; fi; ssh $n reboot; done', 'reboot& cp-1'],
    ['if [ "$PRETEND" ]; then K="echo kubectl"; else K=kubectl; fi; $K cordon cp-1', 'cordon cp-1'],
    ['[ "$(id -u)" = 0 ] || exec sudo "$0" "$@"; kubectl cordon cp-1', 'cordon cp-1'],
  ],
  'scripts and hosts outside the cluster': [
    ['ssh cp-1 bash -s < /opt/ops/tools/node.sh; . "$CHECKOUT/tools/node.sh"', 'cordon cp-3; cordon cp-3'],
    ['ssh nas mkdir /backup; kubectl cordon cp-1', 'cordon cp-1'],
    ['declare -A ID=([cp-1]=201); n=cp-1; vmid=${ID[$n]}; ssh pve qm reboot $vmid', 'reboot& cp-1'],
  ],
  prompts: [
    ['ssh cp-1 reboot; read -p "Press Enter when it is back"', 'reboot cp-1 [node-ready]'],
    ['ssh cp-1 reboot; read -p "Next node?"', 'reboot& cp-1'],
  ],
  'common preambles': [
    ['echo 1 > /tmp/lock; rm /tmp/lock; [ -f /tmp/lock ] && exit 1; kubectl cordon cp-1', 'cordon cp-1'],
    [
      'for v in TOKEN KEY; do [ "${!v-}" ] || lacks=1; done; [ "$lacks" ] && exit 1; URL=${URL:-}; [ "$URL" ] || exit 2; kubectl cordon cp-1',
      'cordon cp-1',
    ],
    ['. "$(git rev-parse --show-toplevel)/settings"; kubectl cordon $NODE', 'cordon cp-2'],
    ['eval set -- "$(getopt -o v -l node: -- --node=cp-1 -v)"; kubectl cordon $2; [ $3$4 = -v-- ]', 'cordon cp-1'],
    ['kubectl drain cp-1 | cat; [ ${PIPESTATUS[0]} = 0 ] || kubectl drain cp-2', 'drain cp-1'],
  ],
  'looked-up addresses': [['for n in cp-1 cp-2; do ip=$(dig +short $n); ssh ops@$ip reboot; done', 'each cp-1,cp-2 by 1 (reboot&)']],
  'evidence of a new boot': [
    [
      `ssh cp-1 reboot; until ssh cp-1 cat /proc/uptime | awk '{ ok = $1 < 300 } END { exit !ok }'; do sleep 5; done`,
      'reboot& cp-1 [host-up] [node-rebooted]',
    ],
    [
      'ssh cp-1 reboot; until [ "$(ssh cp-1 cut -d. -f1 /proc/uptime)" -lt 300 ]; do sleep 5; done',
      'reboot& cp-1 [host-up] [node-rebooted]',
    ],
    [
      't=$(date +%s); ssh cp-1 reboot; until (( $(date -d "$(ssh cp-1 uptime -s)" +%s) > t )); do sleep 5; done',
      'reboot& cp-1 [host-up] [node-rebooted]',
    ],
    [
      `ssh cp-1 reboot; down=0; while :; do if ! ${IS_READY}; then down=1; elif ((down)); then break; fi; sleep 1; done`,
      'reboot cp-1 [node-ready]',
    ],
    ['until ! ping -c1 cp-1 && ! ping -c1 cp-2; do sleep 1; done; kubectl cordon cp-3', 'gate cp-1,cp-2 [host-down]; cordon cp-3'],
  ],
  'versions after an upgrade': [
    [`ssh cp-1 reboot; ${NEW_VERSION}`, 'reboot& cp-1 [node-rebooted] [?]'],
    [`ssh cp-1 systemctl restart kubelet; ssh cp-1 reboot; ${NEW_VERSION}`, 'restart cp-1; reboot& cp-1 [?]'],
    [
      `for n in cp-1 cp-2; do
        ssh $n systemctl restart kubelet
        [ $(kubectl get no $n -o jsonpath={.status.nodeInfo.kubeletVersion}) = v1.35.0 ] || exit 1
      done`,
      'each cp-1,cp-2 by 1 (restart)',
    ],
  ],
  'roles of a host': [
    ['for n in cp-1 worker-1; do ssh $n pgrep -x kube-apiserver || kubectl cordon $n; done', 'cordon worker-1'],
    [
      'for n in cp-1 worker-1; do ssh $n test -f /etc/kubernetes/manifests/kube-apiserver.yaml && kubectl cordon $n; done; :',
      'cordon cp-1',
    ],
    ['on() { if [ $1 = $(hostname) ]; then $2; else ssh $1 $2; fi; }; on cp-1 reboot', 'reboot& cp-1'],
  ],
  'success is assumed': [
    ['kubectl drain cp-1 2>&1 | tee log || kubectl drain cp-2', 'drain cp-1'],
    ['while :; do read a; case $a in y) ssh cp-1 apt-get update; break;; *) echo again;; esac; done', 'run cp-1'],
    [
      'w() { for i in 1 2 3; do [ "$(cat /x)" ] && return 0; sleep 1; done; return 1; }; w || ssh cp-1 reboot; kubectl cordon cp-2',
      'gate [?]; cordon cp-2',
    ],
    ['retry() { while :; do "$@" && break; sleep 1; done; }; kubectl cordon $(retry kubectl get no cp-1 -o name)', 'cordon cp-1'],
    ['until [ "$(kubectl get no -l new -o name)" ]; do sleep 5; done; kubectl cordon cp-1', 'gate [?]; cordon cp-1'],
  ],
  'other ways to reach a node': [
    ['tailscale ssh root@cp-1 reboot', 'reboot& cp-1'],
    ['ssh cp-1 <<EOF\nsudo -i\nreboot\nEOF', 'reboot& cp-1'],
    ['az vm run-command invoke -g a -n cp-1 --command-id RunShellScript --scripts reboot', 'reboot& cp-1'],
    [`aws ssm send-command --instance-ids cp-1 --parameters 'commands=["sync","reboot"]'`, 'reboot& cp-1'],
    ['kubectl apply -f - <<< "{ nodeName: cp-1, command: [nsenter, -at1, reboot] }"', 'reboot& cp-1'],
    ['vagrant ssh cp-1 -c "sudo reboot"', 'reboot& cp-1'],
    ['multipass exec cp-1 -- sudo reboot', 'reboot& cp-1'],
    ["salt -b 1 'cp-*' system.reboot", 'each cp-1,cp-2,cp-3 by 1 (reboot&)'],
    ['f() { reboot; }; ssh cp-1 "$(declare -f f); f"', 'reboot& cp-1'],
    ['aws-vault exec ops -- direnv exec . microk8s.kubectl cordon cp-1', 'cordon cp-1'],
    ["trap 'kill 0' EXIT; sleep 0 & kill $!; kubectl cordon cp-1", 'cordon cp-1'],
  ],
};

for (const [group, cases] of Object.entries(CASES))
  for (const [script, expected] of cases) test(`${group}: ${script}`, () => assert.is(outline(script, { files }), expected));

for (const [script, name, value] of [
  ['kubectl drain $(cat /x)', 'OUTPUT_1', 'cp-1'],
  [':\nssh $(cat /x) "\nreboot"', 'OUTPUT_2', 'cp-1'],
  ['cat /x | xargs -n1 kubectl drain', 'OUTPUT_1', 'cp-1 cp-2'],
  ['all=$(cat /x); for n in $all; do h=$(kubectl get no $n -o jsonpath={.metadata.name}); ssh $h reboot; done', 'all', 'cp-1 cp-2'],
  ['mapfile -t rows < /x; for r in "${rows[@]}"; do IFS=: read role n <<< $r; kubectl drain $n; done', 'rows', 'a:cp-1 b:cp-2'],
  ['all=(cp-1 cp-2); read i; kubectl drain ${all[$i]}', 'i', '1'],
  ['NODE=; [ -n "$NODE" ] || exit 2; kubectl drain $NODE', 'NODE', 'cp-1'],
  ['[ -n "${NODE:-}" ] || exit 2; kubectl drain $NODE', 'NODE', 'cp-1'],
  ['[ $# = 2 ] || exit 2; NODE=$2; kubectl drain $NODE', 'NODE', 'cp-1'],
  ['for n in "$@"; do kubectl drain $n; done', 'n', 'cp-1 cp-2'],
  ['N=; while getopts n: o; do case $o in n) N=$OPTARG;; esac; done; [ -n "$N" ] || exit 0; kubectl drain $N', 'N', 'cp-1'],
  ['for ((i = 1; i <= COUNT; i++)); do kubectl drain cp-$i; done', 'COUNT', '2'],
  ['read mode; case $mode in a) kubectl drain cp-1;; b) kubectl drain cp-2;; esac', 'mode', 'b'],
])
  test(`--var ${name} resolves ${script}`, () => {
    assert.match(problemsOf(script), `--var ${name}=VALUE`);
    assert.not.match(problemsOf(script, { variables: { [name]: value } }), /^(?:error|warning)/m);
  });

test('an unknown value that selects no node does not stop the simulation', () => {
  const script = 'talosctl -n cp-1 upgrade --image $IMAGE';
  assert.equal([stepsOf('run.sh', script).steps.length, problemsOf(script)], [1, '']);
  assert.match(problemsOf('talosctl -n $IP upgrade --image $IMAGE'), /^error: .*\(pass --var IP=VALUE, or/);
  assert.match(problemsOf('talosctl -n cp-1 upgrade $MORE'), /^error: /);
});

test('script arguments that are not given are unknown, unless others follow --', () => {
  const script = 'case ${1:-} in drain) kubectl drain cp-1;; *) exit 2;; esac';
  assert.is(outline(script), 'drain cp-1');
  assert.match(problemsOf(script), /^warning: the script needs arguments/m);
  assert.match(problemsOf(script, { args: ['other'] }), /^error: the script exits/);
  assert.is(outline('kubectl --context $1 drain $2', { variables: { 2: 'cp-2' } }), 'drain cp-2');
});

test("suggests the --var that turns off a script's dry run", () => {
  assert.match(problemsOf('DRY_RUN=${DRY_RUN:-true}; $DRY_RUN || kubectl drain cp-1'), 'pass --var DRY_RUN=false');
});

test('a package version is known if every branch gives the same Kubernetes release', () => {
  const script = 'v() { case $OS in debian) echo 1.35.1-1.1;; *) echo 1.35.1-0;; esac; }; ssh cp-1 apt-get install -y kubelet=$(v)';
  assert.match(stepsOf('run.sh', script).steps[0].command, 'kubelet=1.35.1');
});

test('reads a playbook that runs in a copy of the repository', () => {
  const playbook = { 'ops/play.yml': '- hosts: localhost\n  tasks:\n    - command: kubectl drain cp-2\n' };
  assert.is(outline('ssh cp-1 "cd /srv/copy/ops && ansible-playbook play.yml"', { files: playbook }), 'drain cp-2');
});

test('--var maps another name of a host to its node', () => {
  assert.match(problemsOf('ssh ops@first reboot'), '--var first=NODE');
  const { steps } = stepsOf('run.sh', 'ssh ops@first reboot; talosctl -n 203.0.113.2 reboot', {
    variables: { first: 'cp-1', '203.0.113.2': 'cp-2' },
  });
  assert.equal([steps[0].nodes, steps[1].command], [['cp-1'], 'talosctl -n cp-2 reboot']);
});

test('reports a manual reboot, and a label that no node has', () => {
  assert.match(problemsOf('echo "Now reboot it."; read -p "Press Enter once it is up"'), /^error: the operator seems to stop a host/);
  const script = 'for n in $(kubectl get no -l tier=db -o name); do kubectl drain $n; done; kubectl drain cp-1';
  assert.match(problemsOf(script), /^warning: .*no node has the label tier/);
});

test('reports a script that is not available, and an installer on an unknown host', () => {
  assert.match(problemsOf('ssh cp-1 bash -s < gone.sh'), /^warning: the script that runs on the node is not in the repository/);
  assert.match(problemsOf('ssh $IP "curl -sfL https://get.k3s.io | sh -"'), /^error: .*--var IP=VALUE/);
  assert.match(problemsOf('curl -sfL https://get.k3s.io | sh -'), /^error: .*--var HOSTNAME=NODE/);
});

test('an unknown workload is an error only where the inventory has workloads', () => {
  const script = (namespace) => `kubectl -n ${namespace} delete pod $POD; kubectl cordon cp-1`;
  assert.match(problemsOf(script('batch')), /^warning: this command acts on workloads that the inventory does not have/);
  assert.match(
    problemsOf(`if [ -f /x ]; then kubectl cordon cp-1; else ${script('batch')}; fi`),
    /^warning: this command acts on workloads/m,
  );
  for (const namespace of ['shop', 'kube-system', '$NS']) assert.match(problemsOf(script(namespace)), /^error: .*--var POD=VALUE/);
});

test('a warning does not hide an error on the same line', () => {
  const called = { 'k.sh': 'kubectl "$@"' };
  assert.match(problemsOf('./k.sh cordon $N; ./k.sh drain $N', { files: called }), /^error: this command depends/m);
});

test('reports a second kubeconfig context, but not the choice of the first', () => {
  for (const script of [
    'kubectl cordon cp-1; kubectl config use-context b; kubectl cordon cp-2',
    'kubectx a; kubectl cordon cp-1; kubectx b; kubectl cordon cp-2',
    'for c in a b; do kubectl --context $c cordon cp-1; done',
    'kubectl cordon cp-1; kubectl --context b cordon cp-2',
  ])
    assert.match(problemsOf(script), /^warning: the steps for the context b are simulated on the same cluster/m, script);
  for (const script of [
    'kubectl config use-context a; kubectl cordon cp-1; kubectl --context=a uncordon cp-1',
    'kubectl cordon cp-1; kubectl --context a get nodes; kubectl uncordon cp-1',
    'if [ -f /x ]; then kubectx a; else kubectx b; fi; kubectl cordon cp-1',
  ])
    assert.not.match(problemsOf(script), /same cluster/, script);
});

test.run();
