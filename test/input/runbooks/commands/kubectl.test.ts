import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readSteps, run, simulateSteps } from './helpers.js';

const test = suite('commands: kubectl and oc');
const [WEB, API] = ['shop/Deployment/web', 'shop/Deployment/api'];

for (const [command, ...expected] of [
  ['sudo -E kubectl --context prod delete node/w-1 node/w-2 --timeout 1m', 'remove w-1 w-2'],
  ['kubectl delete pod -nshop -l "app in (web, api)"', `delete ${WEB} ${API}`],
  ['kubectl delete pod -A -l app=web --field-selector spec.nodeName=w-1', `delete ${WEB} blog/Deployment/web w-1`],
  ['kubectl -n kube-system set image ds/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.32.1', 'upgrade kube-proxy v1.32.1'],
  ['kubectl -n shop scale deploy web api --replicas=0', `scale ${WEB} 0`, `scale ${API} 0`],
  ['kubectl -n shop scale deploy,sts -l tier=front,app!=web --replicas 2', `scale ${API} 2`],
  ['kubectl -n shop rollout restart deploy', `rollout ${WEB}`, `rollout ${API}`],
  ['kubectl -n shop rollout status deploy/web', `gate ${WEB} pods-ready`],
  ['kubectl wait node w-1 --for condition=Ready=Unknown', 'gate w-1 node-not-ready'],
  ['oc --context prod adm drain w-1 --force', 'drain w-1'],
  ['oc adm taint nodes w-1 a=b:NoSchedule', 'taint a=b:NoSchedule w-1'],
  ['oc debug node/w-1 -- chroot /host systemctl reboot', 'reboot w-1'],
] as const)
  test(`reads the steps of: ${command}`, () => {
    const { lines, findings } = readSteps(run(command));
    assert.equal([lines, findings.filter((finding) => !finding.startsWith('info'))], [expected, []]);
  });

test('set image is a rollout whose new image is not simulated', () => {
  const { lines, findings } = readSteps(run('kubectl -n shop set image deploy/web web=example.com/web:2'));
  assert.equal(lines, [`rollout ${WEB}`]);
  assert.match(findings.join(), /^warning: .*without the content of the new image/);
});

test('a name or selector that matches in two namespaces is ambiguous', () => {
  for (const step of [
    { action: 'scale', workload: 'web', replicas: 0 },
    { action: 'evict', pods: 'web-0' },
    run('./a.sh', { affects: { workloads: ['web'] } }),
    run('kubectl rollout restart deploy/web'),
    run('kubectl delete deploy web'),
    run('kubectl delete pod -l app=web'),
  ]) {
    const findings = readSteps(step).findings.join('\n');
    assert.match(findings, /ambiguous.*(?:blog and shop|shop and blog)/);
    assert.match(findings, /^error/m);
  }
  assert.equal(readSteps({ action: 'rollout', workload: 'api' }, { action: 'rollout', workload: 'shop/web' }).findings, []);
});

test('a kubectl command with unknown targets is an error', () => {
  for (const command of [
    'kubectl delete pod -l app=none',
    'kubectl delete ns $NS',
    'kubectl delete node $(cat a)',
    'oc adm upgrade rollback',
  ])
    assert.match(readSteps(run(command)).findings.join('\n'), /^error/m, command);
});

test('rollout status waits for its own workload only', () => {
  const deletion = { action: 'delete', pods: WEB, duration: '1m', async: true };
  const continuesAt = (name: string) =>
    simulateSteps(deletion, run(`kubectl -n shop rollout status deploy/${name}`), run('sleep 1')).steps[2]!.from;
  assert.equal(['api', 'web'].map(continuesAt), [0, 60_000]);
});

test('stopping the kubelet of a deleted Node adds no outage, but any other later use of the node is reported', () => {
  const after = (command: string) => readSteps(run('kubectl delete node w-1'), run(command, { node: 'w-1' }));
  assert.equal(after('systemctl stop kubelet'), { lines: ['remove w-1', 'wait'], findings: [] });
  assert.match(after('systemctl restart kubelet').findings.join(), 'later steps still use the node');
});

test.run();
