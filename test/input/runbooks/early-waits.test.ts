/** The verdicts on waits that the old process, a server that is down, or a deadline ends. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { reportOf, LINT } from '../../pairs/concerns.js';
import { lintPlan, runBuild, runOnPlan } from '../../pairs/judge.js';
import { long, longExcept } from '../../long.js';

const CLUSTER = readFileSync(join(import.meta.dirname, 'waits-oracle/cluster.yaml'), 'utf8');

const until = (check) => `until ${check}; do sleep 5; done`;
const READY = 'curl -fsk https://$n:6443/readyz';
const REBOOT = 'kubectl drain $n --ignore-daemonsets; ssh $n systemctl reboot || true';
const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const restart = (seconds) => `ssh $n 'mv ${MANIFEST} /root/ && sleep ${seconds} && mv /root/kube-apiserver.yaml ${MANIFEST}'`;
const NODE_IS_BACK = ['NotReady', 'Ready'].map((status) => until(`kubectl get node $n | grep -qw ${status}`)).join('; ');
const attempts = (count) => `for i in $(seq ${count}); do ${READY} && break; sleep 5; done`;

/** The wait is in line 4. */
function planOf(step, wait) {
  const script = [
    'set -e',
    'for n in cp-1 cp-2 cp-3; do',
    step,
    wait,
    step.includes('drain') ? 'kubectl uncordon $n' : '',
    'done',
    '',
  ].join('\n');
  const files = { 'plan.sh': script, 'cluster.yaml': CLUSTER };
  return { name: 'plan.sh', files, args: Object.keys(files) };
}

const lint = (step, wait) => lintPlan(planOf(step, wait));

for (const [step, wait, message] of [
  [REBOOT, until(READY), 'the old server still answers'],
  [REBOOT, until('curl -fs http://$n:2381/health'), 'the old server still answers'],
  [REBOOT, `${until('ssh $n true')}; ${until(READY)}`, 'the old server still answers'],
  [`${REBOOT}; sleep 30`, 'while curl -sk https://$n:6443/readyz | grep -q failed; do sleep 5; done', 'also ends if nothing answers'],
  [restart(30), 'while curl -sk https://$n:6443/readyz | grep -q failed; do sleep 5; done', 'also ends if nothing answers'],
  [restart(30), until('curl -sk https://$n:6443/readyz'), 'an answer that reports a failure'],
  [restart(2), until(READY), 'the old static Pod still answers'],
  [`${REBOOT}; ${NODE_IS_BACK}`, attempts(2), 'gives up after 10s'],
  [`${REBOOT}; ${NODE_IS_BACK}`, attempts(60), 'gives up after 5m'],
])
  longExcept(test, ['until ssh $n'])(`${wait} ends too early after ${step}`, () => {
    const { status, concerns } = lint(step, wait);
    const mistake = concerns.find(({ rule }) => rule === 'plan/wrong-wait');
    assert.equal([status, mistake?.location.line], [1, 4]);
    assert.match(mistake.message, message);
  });

for (const [step, wait] of [
  [`${REBOOT}; sleep 30`, until(READY)],
  [`${REBOOT}; while ssh $n true; do sleep 2; done`, until(READY)],
  [`${REBOOT}; ${NODE_IS_BACK}`, `${attempts(60)}; ${READY}`],
  [restart(20), until(READY)],
])
  longExcept(test, ["ssh $n 'mv"])(`${wait} is enough after ${step}`, () => assert.equal(lint(step, wait).concerns, []));

long(test)('a loop that ends too early is only a warning if the other servers make up for it', () => {
  const plan = planOf(`${restart(30)}; sleep 30`, until('curl -sk https://$n:6443/readyz'));
  const { findings } = reportOf(runOnPlan(plan, LINT, runBuild));
  assert.is(findings.find(({ rule }) => rule === 'plan/wrong-wait')?.severity, 'warning');
});

test.run();
