import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { looksDisruptive } from '../../../src/input/runbooks/commands/steps.js';
import { probe } from '../../../src/input/runbooks/cluster/probes.js';
import { inventory, stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';

const READY = 'kubectl wait --for=condition=Ready node/cp-1';
const NOT_READY = 'until kubectl get node cp-1 | grep -q NotReady; do sleep 5; done';
const ETCD_POD = 'kubectl -n kube-system wait --for=condition=Ready pod/etcd-cp-1';
const BREAK_IF_READY = 'kubectl get node cp-1 | grep -qw Ready && break; sleep 5';
const files = {
  'tasks/10-first.sh': 'kubectl cordon cp-1',
  'tasks/20-second.sh': 'kubectl cordon cp-2',
  'node.sh': 'reboot',
  'hosts.ini': '[masters]\nalpha ansible_host=192.0.2.11\nbeta ansible_host=192.0.2.12 spare=yes',
};

const CASES = {
  'delayed reboots': [
    [`ssh cp-1 shutdown -r +2; sleep 60; ${READY}; sleep 90`, 'wait 60s; wait 60s; reboot& cp-1 +30s'],
    ['ssh cp-1 shutdown -r; sleep 100', 'wait 60s; reboot& cp-1 +40s'],
    ['ssh cp-1 shutdown -r +1; kubectl uncordon cp-1', 'uncordon cp-1; reboot& cp-1'],
    [`ssh cp-1 shutdown -r +1; ${NOT_READY}`, 'reboot& cp-1 [node-not-ready]'],
    [`ssh cp-1 '(sleep 2; reboot) &'; ${NOT_READY}`, 'reboot& cp-1 [node-not-ready]'],
    ['ssh cp-1 systemd-run --on-active=1min systemctl reboot; sleep 70', 'wait 60s; reboot& cp-1 +10s'],
  ],
  'other ways to stop a host or a component': [
    ["ssh cp-1 'echo b | sudo tee /proc/sysrq-trigger'", 'reboot& cp-1'],
    ["ssh cp-1 'echo o > /proc/sysrq-trigger'", 'shutdown& cp-1'],
    ['ssh cp-1 systemctl start reboot.target', 'reboot& cp-1'],
    ["ssh cp-1 'crictl ps --name etcd -q | xargs crictl stop'", 'restart& cp-1'],
  ],
  'scripts in other files': [
    ['scp node.sh cp-1:/tmp/x.sh; ssh cp-1 sudo bash /tmp/x.sh', 'reboot& cp-1'],
    ['scp -i key node.sh ops@cp-1:; ssh cp-1 ./node.sh', 'reboot& cp-1'],
    ["ssh cp-1 'echo reboot | tee /tmp/x.sh; sh /tmp/x.sh'", 'reboot& cp-1'],
    ['for f in tasks/*.sh; do bash "$f"; done', 'cordon cp-1; cordon cp-2'],
  ],
  'loops with a deadline': [
    [`end=$(( $(date +%s) + 60 )); while (( $(date +%s) < end )); do ${BREAK_IF_READY}; done`, 'gate cp-1 [node-ready]'],
    [`while (( SECONDS < $LIMIT )); do ${BREAK_IF_READY}; done`, 'gate cp-1 [node-ready]'],
    ['kubectl cordon cp-$(( $(echo 1) + 1 ))', 'cordon cp-2'],
  ],
  kubectl: [
    ["kubectl cordon -l 'pool in (b)'", 'cordon worker-3,worker-4'],
    ["kubectl cordon --selector='!node-role.kubernetes.io/control-plane,pool!=b'", 'cordon worker-1,worker-2'],
    [`kubectl patch node cp-1 -p '{"spec": {"unschedulable": true}}'`, 'cordon cp-1'],
    [
      `kubectl -n shop patch deploy web --type=json -p '[{"op":"replace","path":"/spec/replicas","value":0}]'`,
      'scale& shop/Deployment/web',
    ],
    [`set -e; ssh cp-1 reboot; ${NOT_READY}; ${READY} --timeout=5m; ${ETCD_POD}`, 'reboot cp-1 [node-ready] [etcd-healthy]'],
    [`set -e; ssh cp-1 reboot; ${ETCD_POD}`, 'reboot& cp-1 [?]'],
    ['kubectl -n kube-system wait --for=condition=Ready pod -l component=kube-apiserver', 'gate cp-1,cp-2,cp-3 [apiserver-ready]'],
  ],
  'hosts from an Ansible inventory': [
    ['uv run ansible alpha -i hosts.ini -m reboot', 'reboot cp-1'],
    [
      `all=$(ansible-inventory -i hosts.ini --list)
      for h in $(jq -r '(.none.hosts // []) + .masters.hosts | .[]' <<< "$all"); do
        [ -z "$(jq -r --arg h $h '._meta.hostvars[$h].spare // empty' <<< "$all")" ] || continue
        ssh $(jq -r --arg h $h '._meta.hostvars[$h].ansible_host' <<< "$all") reboot
      done`,
      'reboot& cp-1',
    ],
  ],
  'commands without an effect': [
    ['ssh cp-1 k3s --version; vim notes; curl -d done https://hooks.slack.com/a; kubectl cordon cp-1', 'cordon cp-1'],
  ],
};

for (const [group, cases] of Object.entries(CASES))
  for (const [script, expected] of cases) test(`${group}: ${script}`, () => assert.is(outline(script, { files }), expected));

test('applying a Plan of the system-upgrade-controller upgrades its nodes', () => {
  const plan = `apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata: { name: agents }
spec:
  concurrency: 1
  cordon: true
  version: v1.34.3+k3s1
  nodeSelector: { matchLabels: { pool: b } }
  upgrade: { image: rancher/k3s-upgrade }`;
  const steps = outline('kubectl apply -f plan.yaml', { files: { 'plan.yaml': plan } });
  assert.match(steps, /^each .*cordon.*upgrade.*uncordon/);
  assert.is(outline(`kubectl apply -f - <<EOF\n${plan}\nEOF`), steps);
});

test('a saved k3s installer is an installation, with the exported settings', () => {
  const script = "ssh cp-1 'curl -sfL https://get.k3s.io -o i.sh; export INSTALL_K3S_VERSION=v1.35.1+k3s1; ./i.sh server'";
  assert.is(
    stepsOf('run.sh', script).steps.at(-1).command,
    'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.35.1+k3s1 sh -s - server',
  );
});

test('the active unit of k3s follows from the role of the node', () => {
  const view = { inventory: { ...inventory, kubernetesVersion: 'v1.34.2+k3s1' }, changes: new Map() };
  const answer = (unit, host) => probe('systemctl', ['is-active', unit], view, host)?.text;
  assert.equal(
    [answer('k3s', 'cp-1'), answer('k3s', 'worker-1'), answer('k3s-agent', 'worker-1'), answer('nginx', 'cp-1')],
    ['active\n', 'inactive\n', 'active\n', undefined],
  );
});

test('the name and the message of a test Pod are no disruption', () => {
  assert.not.ok(looksDisruptive('kubectl run upgrade-test --image=busybox -- echo "works after upgrade"'));
  assert.ok(looksDisruptive('kubectl run x --image=busybox -- reboot'));
});

test('a call of an undefined function counts as possibly running its arguments', () => {
  assert.is(outline('. ./lib.sh; step "Reboot" ssh cp-1 reboot; log "reboot is done"'), 'run');
});

test('reports a trap that disrupts', () => {
  assert.match(problemsOf("trap 'ssh cp-1 reboot' ERR; kubectl cordon cp-1"), /^info: this runs only after a failure/);
});

test('a placeholder in angle brackets is a variable', () => {
  const script = 'kubectl drain <node-name> --force\n';
  assert.is(outline(script, { variables: { NODE_NAME: 'cp-2' } }), 'drain cp-2');
  assert.match(problemsOf(script), '--var NODE_NAME=');
});

test('a list of nodes from --var is read line by line', () => {
  const script = 'nodes=$(nodectl list)\nwhile IFS= read -r n; do kubectl drain "$n"; done <<< "$nodes"\n';
  for (const nodes of ['cp-1 cp-2', 'cp-1,cp-2']) assert.match(outline(script, { variables: { nodes } }), 'each cp-1,cp-2 by 1 (drain)');
});

test('script -c runs its command', () => assert.is(outline(`script -eq -c 'kubectl drain cp-1' -f log`), 'drain cp-1'));

test('a runbook that changes nothing is an error only if other variables could make it act', () => {
  assert.match(problemsOf('helm repo update; echo ready for the reboot'), 'info: no step of this runbook changes this cluster');
  assert.match(problemsOf('run() { echo "$@"; }\nrun kubectl drain cp-1'), 'error: no step of this runbook changes this cluster');
  assert.is(problemsOf('helm repo update; kubectl cordon cp-1'), '');
});

test('a harmless command is judged with the values of its variables, also if the runbook changes nothing else', () => {
  const cleanup = 'FINISHED=status.phase=Failed\nkubectl delete pods --field-selector="$FINISHED"';
  assert.match(problemsOf(cleanup), 'info: no step of this runbook changes this cluster');
  assert.match(problemsOf(`${cleanup}\nrun() { echo "$@"; }\nrun kubectl drain cp-1`), 'error: no step');
});

for (const script of [
  'kubectl delete pods --field-selector=status.phase=${PHASE:-Failed}',
  'PHASE=${1:-Failed}\nkubectl delete pods --field-selector=status.phase=$PHASE',
  'kubectl drain cp-1 --dry-run=${MODE:-client}',
  ': "${MODE:=client}"\nkubectl drain cp-1 --dry-run="$MODE"',
])
  test(`a default does not show that a runbook changes nothing: ${script}`, () => assert.match(problemsOf(script), 'error: no step'));

test('the same holds in Markdown, until the variable is given', () => {
  const text = '```bash\nkubectl delete pods --field-selector=status.phase=${PHASE:-Failed}\n```\n';
  const severities = (variables) => stepsOf('run.md', text, { variables }).problems.map(({ severity }) => severity);
  assert.equal([severities({}), severities({ PHASE: 'Failed' })], [['error'], ['info']]);
});

test('a default that no disruptive command depends on costs nothing', () =>
  assert.match(problemsOf('kubectl -n "${NAMESPACE:-shop}" get pods'), 'info: no step'));

test.run();
