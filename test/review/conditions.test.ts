/** Each kind of condition is met by an edit, or the output says what the user must do. */
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { run } from '../engine/decision/cluster.js';
import { premortem } from '../cli/premortem.js';
import { planText } from '../properties/verdicts/spellings.js';
import { reviewOf, talkTo } from './cluster.js';
import { EXAMPLE } from './open.js';
import { long, longExcept } from '../long.js';

const test = suite('conditions in fix and review');

const INCIDENT = readFileSync(`${EXAMPLE}/inventory.yaml`, 'utf8');
const CURRENT = INCIDENT.replaceAll('v1.18.6', 'v1.34.0');
const DNS_ON_WORKERS = CURRENT.replaceAll('node: master-', 'node: worker-').replace(
  'count: 60',
  '$&\n      kubelet: { shutdownGracePeriod: 60s }',
);
const BALANCER_PAIR = CURRENT.replace(/vendor: f5-bigip[^]*pool: apiserver/, () =>
  ['vendor: haproxy', 'fronts: kube-apiserver', 'members: [master-1, master-2, master-3]', 'hosts: [lb-1, lb-2]'].join('\n      '),
);
const TALOS = `${INCIDENT}  controlPlane: { installer: talos }\n`;
const UNLISTED_DNS = CURRENT.replace(/pods:[^]*/, 'replicas: 2\n');

const GRACEFUL = { mode: 'graceful', duration: '3m', gate: 'etcd-healthy' };
const reboot = (...nodes: string[]) => ({ action: 'reboot', nodes, batch: 1, ...GRACEFUL });
const command = (...nodes: string[]) => ({ action: 'run', command: './flash.sh', affects: { nodes }, ...GRACEFUL });
const filesOf = (inventory: string, ...steps: object[]) => ({ 'inventory.yaml': inventory, 'plan.yaml': planText(steps) });
const oneLine = (text: unknown): string => String(text).replace(/\s+/g, ' ');
const UNCONDITIONAL = /^(?:NO IMPACT PREDICTED|REVIEW FIRST)/m;

const EDITABLE = [
  ['a reboot of a control-plane node', filesOf(INCIDENT, reboot('master-3')), 'stop kube-apiserver'],
  ['a command that stops a control-plane node', filesOf(INCIDENT, command('master-3')), 'stop kube-apiserver'],
  ['a reboot of a worker', filesOf(DNS_ON_WORKERS, reboot('worker-1')), 'drain the nodes'],
  ['a command that stops a worker', filesOf(DNS_ON_WORKERS, command('worker-1')), 'drain the nodes'],
] as const;

for (const [name, files, edit] of EDITABLE)
  longExcept(test, ['a command that stops a control-plane'])(`a trial and fix --write meet the condition of ${name}`, () =>
    reviewOf(files, async ({ host, folder }) => {
      const { first, say } = await talkTo(host);
      assert.match(oneLine(first), 'START ONLY IF');
      assert.match(oneLine(await say('changes')), `1. ${edit}`);
      assert.match(await say('try 1'), UNCONDITIONAL);
      const { stdout } = premortem(['fix', folder, '--write']);
      assert.match(stdout, edit.replace('drain the nodes', 'drain '));
      assert.not.match(stdout, 'A condition remains');
      assert.match(premortem(['lint', folder]).stdout, UNCONDITIONAL);
    }),
  );

long(test)('the review saves the failover that meets the condition of a load balancer', () =>
  reviewOf(filesOf(BALANCER_PAIR, reboot('lb-1')), async ({ host, folder }) => {
    const { first, say } = await talkTo(host);
    assert.match(oneLine(first), 'START ONLY IF');
    for (const line of ['changes', 'try 1', 'save', 'yes']) await say(line);
    assert.match(premortem(['lint', folder]).stdout, UNCONDITIONAL);
  }),
);

const DRAIN = ['drain', 'uncordon'].map((action) => ({ action, nodes: ['master-1', 'master-2'] }));
const MANUAL = [
  ['a load balancer', filesOf(BALANCER_PAIR, reboot('lb-1')), /Advice: Fail over apiserver-vip/],
  ['a platform without a shell', filesOf(TALOS, reboot('master-3')), /Advice: Check that each host .* accept this finding/],
  [
    'a step for both roles',
    filesOf(INCIDENT.replaceAll('node: master-', 'node: worker-'), reboot('worker-5', 'master-3', 'master-2')),
    /a step or loop of their own/,
  ],
  ['an unknown fact', filesOf(UNLISTED_DNS, ...DRAIN), /add this fact to the input: whether unlisted DNS pods .* get pods/],
] as const;

for (const [name, files, advice] of MANUAL)
  test(`fix says what the user must do about ${name}`, () => {
    const output = oneLine(run(files, 'fix').stdout);
    assert.match(output, advice);
    assert.match(output, 'A condition remains: start only if');
  });

test.run();
