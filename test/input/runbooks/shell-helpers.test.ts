/** Scripts whose work is hidden behind helper functions, checks and quoting. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { outline, problemsOf } from './shell-outline.js';

test('a logging helper that times and quotes a command keeps the command intact', () => {
  const script = `quote() {
  if [ "$(printf %s "$1" | tr -d a-z | wc -c)" -gt 0 ]; then echo "$1" | sed '1h;2,$H;$!d;g' | sed "s/^/'/;s/$/'/"; else echo "$1"; fi
}
eval "sh -c $(quote 'kubectl drain cp-1')"`;
  assert.is(outline(script), 'drain cp-1');
});

test('sed collects lines in its hold space', () => {
  assert.is(outline(String.raw`kubectl drain "$(printf 'cp\n2\n' | sed '1h;2,$H;$!d;g;s/\n/-/')"`), 'drain cp-2');
});

test('reports a command that loses its quoting when it is passed to sh -c', () => {
  assert.match(problemsOf('kubectl cordon cp-1; ssh cp-1 bash -c "systemctl restart kubelet"'), 'warning: sh -c runs only systemctl');
  assert.is(problemsOf(`sh -c 'kubectl drain "$1"' sh cp-1`), '');
});

test('a Job may shut its node down, and its generated name does not matter', () => {
  const job = (command) => `name=halt-$(tr -dc a-z </dev/urandom | head -c 5)
kubectl create -f - <<EOF
kind: Job
spec: { template: { spec: { nodeName: cp-2, containers: [{ command: [nsenter, -t, "1", -m, ${command}] }] } } }
EOF
kubectl delete job "$name" -n kube-system`;
  assert.is(outline(job('poweroff')), 'shutdown& cp-2');
  assert.is(outline(job('shutdown, -r, now')), 'reboot& cp-2');
  assert.not.match(problemsOf(job('poweroff')), 'error');
});

test('a script that validates the new boot ID as a UUID still waits for the reboot', () => {
  const script = `boot() { ssh cp-1 cat /proc/sys/kernel/random/boot_id; }
old=$(boot)
ssh cp-1 reboot
until new=$(boot) && [[ $new =~ ^[[:xdigit:]]{8}-[[:xdigit:]-]{27}$ && $new != "$old" ]]; do sleep 5; done`;
  assert.match(outline(script), /^reboot cp-1$|node-rebooted/);
});

test('the output of a function that searches with an unknown check is unknown, not empty', () => {
  const script = `active() { for n in cp-1 cp-2; do holds-vip "$n" && { echo "$n"; return; }; done; echo ""; }
first=$(active)
[ -n "$first" ] || exit 1
kubectl drain cp-3`;
  assert.match(outline(script), 'drain cp-3');
});

test('prefers the branch with disruptions over an error-free one that skips every node', () => {
  const script = `pending=()
for n in cp-1 cp-2; do is-current "$n" && echo "$n is up to date and is left alone" || pending+=("$n"); done
for n in "\${pending[@]}"; do kubectl drain "$n"; ssh "$(partner)" reboot; done`;
  assert.match(outline(script), /drain/);
  assert.match(problemsOf(script), 'error: this command depends on an unknown value');
});

test('a wait after an unknown check in a polling loop is a gate', () => {
  const loop = (operator) => `kubectl drain cp-1
for i in 1 2 3; do if is-current ${operator} kubectl wait --for=condition=Ready node/cp-1; then break; fi; sleep 5; done`;
  assert.match(outline(loop('&&')), 'node-ready');
  assert.not.match(outline(loop('||')), 'node-ready');
});

test('an unknown home directory does not prevent reading a script', () => {
  assert.not.match(problemsOf('ssh cp-1 "kubeadm reset -f; rm -rf /var/lib/etcd $HOME/.kube"'), 'HOME');
});

test.run();
