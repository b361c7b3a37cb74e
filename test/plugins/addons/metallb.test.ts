import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { EXCLUDE_LABEL } from '../../../src/kubernetes/external-load-balancers.js';
import { lint, madeBy, NODES, nodes, object, pod, reboot, run } from './helpers.js';

const test = suite('MetalLB');

function cluster(args: string[] = []) {
  const spec = { containers: [{ name: 'speaker', image: 'quay.io/metallb/speaker:v0.13.12', args }] };
  return [
    ...nodes({ [EXCLUDE_LABEL]: '' }),
    object('apps/v1', 'DaemonSet', 'speaker', { spec: { template: { spec } } }),
    ...NODES.map((node) => pod(`speaker-${node}`, node, {}, madeBy('DaemonSet', 'speaker'), spec)),
    object('v1', 'Service', 'ingress', { spec: { type: 'LoadBalancer' } }),
  ];
}
const unreachable = (...input: Parameters<typeof lint>) => lint(...input).outage('service-unreachable');
const upgrade = { action: 'upgrade', component: 'metallb', to: 'v0.14.5' };

test('from MetalLB 0.14 on, nodes excluded from external load balancers announce no address', () => {
  for (const step of [upgrade, run('helm upgrade lb metallb/metallb -n db --version 0.14.5')])
    assert.is(unreachable(cluster(), [step])?.severity, 'error');
  assert.is(unreachable(cluster(), [{ ...upgrade, to: 'v0.13.13' }]), undefined);
  assert.is(unreachable(cluster(), [{ action: 'label', node: 'n2', label: `${EXCLUDE_LABEL}-` }, upgrade]), undefined);
  assert.is(unreachable(cluster(['--ignore-exclude-lb']), [upgrade]), undefined);
});

test('a MetalLB address is unreachable while no speaker runs on a node that its advertisement selects', () => {
  const advertisement = object('metallb.io/v1beta1', 'L2Advertisement', 'lan', {
    spec: { nodeSelectors: [{ matchLabels: { 'kubernetes.io/hostname': 'n2' } }] },
  });
  assert.is(unreachable(cluster(), [reboot()]), undefined);
  assert.match(unreachable([...cluster(), advertisement], [reboot()])!.message, 'db/ingress');
});

test.run();
