/** No pass for steps that were not simulated. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { countSteps } from '../../../src/model/coverage.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { folderWith, INVENTORY, premortem } from '../../cli/premortem.js';
import { long } from '../../long.js';

const test = suite('read: steps that cannot be simulated');

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec:\n  steps:\n';
const planOf = (...steps: object[]) => HEAD + steps.map((step) => `    - ${JSON.stringify(step)}\n`).join('');
const inventory = parseInput({ file: 'inventory.yaml', text: INVENTORY });
const files = (...steps: object[]) => [inventory, parseInput({ file: 'plan.yaml', text: planOf(...steps) })];
const run = (command: string, more = {}) => ({ action: 'run', command, ...more });
const isError = (step: object) => read(files(step)).findings.some(({ rule, severity }) => rule === 'input/plan' && severity === 'error');

const DISRUPTIVE = `./reboot-all.sh
bash /opt/ops/rolling_restart.sh prod
python3 drainNodes.py
./check-and-reboot.sh
./reboot-if-required.sh
./reboot-no-wait.sh
./maintenance.sh --reboot
make upgrade-cluster
ansible-playbook -i hosts.ini playbooks/patch-nodes.yml
ansible-playbook site.yml --tags=reboot
ansible test -b -m ansible.builtin.reboot
ansible all -a "/sbin/shutdown -r now"
ansible masters -m service -a "name=kubelet state=restarted"
pssh -h hosts -i 'uptime;reboot'
pdsh -g masters systemctl stop etcd
./nodes.py | xargs -n1 kubectl drain
cat hosts | xargs -P9 -I{} ssh {} sudo reboot
for n in $(cat hosts); do ssh $n init 6 & done
echo reboot | ssh $(./host.py)
echo "$(./reboot.sh)"
aws ec2 terminate-instances --instance-ids i-1
aws autoscaling start-instance-refresh --auto-scaling-group-name a
gcloud compute instances reset vm-1
az vm deallocate -g a -n b
openstack server stop cp-1
govc vm.power -off vm-1
ipmitool -H bmc chassis power off
racadm serveraction powercycle
curl -X POST https://bmc.example/redfish/v1/Systems/1/Actions/ComputerSystem.Reset
terraform -chdir=prod apply -auto-approve
rke up --config cluster.yml
kubeadm init --control-plane-endpoint=api
mv /var/lib/kubelet /var/lib/old
helm upgrade cilium cilium/cilium
helm uninstall unknown
iptables -F
kubectl cordon cp-1 && ./reboot-all.sh
kubectl delete deploy web -n shop && ./reboot-all.sh
kubectl drain cp-1 --dry-run=client || ./reboot-all.sh`.split('\n');

const HARMLESS = `./smoke-test.sh > reboot.out
./check-reboot-required.sh
./pre-upgrade-check.sh
./wait-for-reboot.sh
./notify.sh "reboot starts now"
./backup.sh # before the reboot
echo "drain; then reboot" >> notes
logger reboot starts
last reboot
chmod +x reboot-all.sh
kubectl get pods | grep -i restart > restarts
kubectl -n system-upgrade get plans -o yaml > plans.yaml
kubectl auth can-i delete pods
kubectl run probe --image=busybox --restart=Never
kubectl annotate node cp-1 reason=reboot
etcdctl snapshot save /backup/before-upgrade
ansible all -m ping
ansible all -a "last reboot"
ansible-playbook reboot.yml --check
pssh -h hosts test -f /var/run/reboot-required
pdsh -a systemctl status kubelet
aws ec2 describe-instances --filters Name=instance-state-name,Values=stopped
az aks get-upgrades -g a -n b
ipmitool -H bmc chassis power status
terraform plan -destroy
helm diff upgrade web ./chart
helm upgrade web ./chart --dry-run
systemctl stop apt-daily-upgrade.timer
helm repo update`.split('\n');

long(test)('a command that looks disruptive is an error, with or without nodes, until affects describes it', () => {
  assert.equal(
    DISRUPTIVE.filter((command) => !isError(run(command)) || !isError(run(command, { node: 'cp-1' }))),
    [],
  );
  assert.equal(
    DISRUPTIVE.filter((command) => isError(run(command, { affects: {} }))),
    [],
  );
  assert.ok(isError(run('./go.sh', { id: 'reboot-masters' })));
  assert.ok(isError(run('systemctl stop kubelet && ./reboot-all.sh && systemctl start kubelet', { node: 'cp-1' })));
});

test('a command that only mentions a disruption is no error', () => {
  assert.equal(
    HARMLESS.filter((command) => isError(run(command))),
    [],
  );
});

test('a gate cannot hide a disruptive command', () => {
  assert.ok(isError({ action: 'gate', gate: { command: './reboot-all.sh' } }));
  assert.not.ok(isError({ action: 'gate', gate: { command: './wait-for-reboot.sh' } }));
});

test('steps after a gate that never passes are not reached', () => {
  const stop = { action: 'shutdown', role: 'control-plane', mode: 'graceful', duration: '1m', gate: 'apiserver-ready' };
  const { report } = check(files(stop, run('uptime')), []);
  assert.equal(countSteps(report.timelines, []), { total: 2, simulated: 1, unrecognized: 0, accepted: 0, notReached: 1 });
});

test("a step's downtime that is longer than its duration is an error", () => {
  const found = (duration: string) =>
    read(files({ action: 'reboot', role: 'control-plane', batch: 1, duration, downtime: '3m' })).findings.filter(
      ({ severity }) => severity === 'error',
    );
  assert.equal(
    found('10s').map(({ message }) => message),
    ['step-1 has a downtime of 3m, longer than its duration of 10s'],
  );
  assert.equal(found('3m'), []);
});

test('step counts follow the steps as written, not their iterations or parts', () => {
  const each = { each: { role: 'worker' }, steps: [run('./a.sh'), run('uptime')] };
  const { report } = check(files(each, run('kubectl cordon cp-1 && ./b.sh'), run('./c.sh', { affects: {} })), []);
  assert.equal(countSteps(report.timelines, []), { total: 4, simulated: 2, unrecognized: 2, accepted: 0, notReached: 0 });
});

function withPlan(plan: string, body: (cli: (...args: string[]) => ReturnType<typeof premortem>) => void) {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': plan });
  try {
    body((...args) => premortem(args, { cwd: folder }));
  } finally {
    remove();
  }
}

long(test)('reports say INCOMPLETE and count the steps, and the run fails', () => {
  withPlan(planOf(run('uptime'), run('./a.sh')), (cli) => {
    cli('lint', '--shard', '1/1', '-o', 'shard.out');
    const formats = ['pretty', 'concise', 'markdown', 'html', 'junit', 'sarif', 'github'].map((format) => ['lint', '-f', format]);
    for (const args of [...formats, ['simulate', 'plan.yaml'], ['merge', 'shard.out']]) {
      const { status, stdout, stderr } = cli(...args);
      assert.is(status, 1, stderr);
      assert.match(stdout.replaceAll(/\s+/g, ' '), /INCOMPLETE.*1 of 2 plan steps simulated, 1 unrecognized/, args.join(' '));
    }
    const counts = { total: 2, simulated: 1, unrecognized: 1, accepted: 0, notReached: 0 };
    assert.equal(JSON.parse(cli('lint', '-f', 'json').stdout).summary.steps, counts);
    assert.equal(JSON.parse(cli('simulate', 'plan.yaml', '-f', 'json').stdout).stepCounts, counts);
  });
});

test('an unrecognized disruptive step passes only if it is suppressed with a reason', () => {
  const step = '    - { action: run, command: ./reboot-all.sh }\n';
  withPlan(`${HEAD}    # premortem-ignore: input/plan\n${step}`, (cli) => assert.is(cli('lint').status, 1));
  withPlan(`${HEAD}    # premortem-ignore: input/plan -- reboots printers\n${step}`, (cli) => {
    const { status, stdout } = cli('lint', '-f', 'concise');
    assert.is(status, 0, stdout);
    assert.match(stdout, 'ONLY ACCEPTED RISKS: 0 of 1 plan step simulated, 1 accepted without simulation');
  });
});

test.run();
