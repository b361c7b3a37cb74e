/**
 * Every printed command is read as the step that it came from. Advice, step cards and scripts all print through `commandsOfAction`,
 * `commandsOfGate` and `settingCommands`, so the cases follow the lists of actions, gates, platforms and load balancers.
 */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { balancerVendors } from '../../../src/kubernetes/balancers/vendors.js';
import { commandsOfGate } from '../../../src/kubernetes/procedure/gates.js';
import { gateCommands, linesOf, newStepCommands, rollbackCommands } from '../../../src/kubernetes/procedure/paste.js';
import { settingCommands } from '../../../src/kubernetes/procedure/settings.js';
import { siteOf } from '../../../src/kubernetes/procedure/site.js';
import { defaultNodes } from '../../../src/kubernetes/procedure/stages.js';
import { tasksOf } from '../../../src/kubernetes/procedure/tasks.js';
import { applySet } from '../../../src/model/configure.js';
import { callsOf, hasTag } from '../../../src/model/effects.js';
import { ACTIONS, actionsOf, GATES } from '../../../src/model/plan.js';
import { BALANCERS, script, understood } from '../../input/runbooks/balancer-sites.js';
import { clusterOf, generated, everyAction, F5, nextVersion, PLATFORMS, pairOf } from './sites.js';
import { long } from '../../long.js';

const MEMBER_STEPS = [
  ...['enable', 'disable', 'force-offline', 'remove'].map((operation) => ({ action: 'lb-member', member: 'cp-2', operation })),
  { action: 'lb-connections', member: 'cp-2' },
  { action: 'failover' },
];
const COMPONENTS = ['kubelet', 'containerd', 'kube-apiserver', 'kube-scheduler', 'etcd'];
const stepsFor = (platform) => [
  ...everyAction(nextVersion(platform)),
  ...['reboot', 'shutdown'].flatMap((action) => ['graceful', 'abrupt'].map((mode) => ({ action, mode, node: 'w-2' }))),
  ...['drain', 'uncordon'].map((action) => ({ action, node: 'w-1' })),
  ...COMPONENTS.flatMap((component) => ['stop', 'start'].map((operation) => ({ action: 'restart', component, operation, node: 'cp-2' }))),
  { action: 'restart', component: 'kube-proxy', node: 'w-1' },
  { action: 'evict', pods: 'web-1' },
  { action: 'delete', pods: 'web', node: 'w-1' },
  { action: 'scale', workload: 'web', replicas: 3 },
];

/** A manifest can only come back if it was moved away. */
function parking(lines) {
  const [, host, parked, manifest] = / (cp-\d) .*\bmv (\S+) (\/etc\/kubernetes\/manifests\/[\w.-]+)/.exec(lines[0]) ?? [];
  return host ? [`ssh ${host} sudo mv ${manifest} ${parked}`] : [];
}

/** Fails with the texts for which `holds` is false or a doubt is reported. Instructions for the operator are comments. */
function expectAll(cases) {
  const printed = cases.filter(({ lines }) => lines.some((line) => !line.startsWith('#')));
  const failures = printed.flatMap(({ before = [], lines, cluster, holds, mayDoubt }) => {
    const { actions, doubts } = understood(script([...(before.length > 0 ? before : parking(lines)), ...lines].join('\n')), cluster);
    return holds(actions) && (mayDoubt || doubts.length === 0)
      ? []
      : `${lines.join('; ')} => ${actions.map(({ action }) => action).join()} ${doubts.join()}`;
  });
  assert.ok(printed.length > 0);
  assert.is(failures.join('\n'), '', `${failures.length} of ${printed.length} are not read back`);
}

function prepared(written, cluster) {
  const { plan, inventory } = pairOf([written], cluster);
  const site = siteOf(inventory, plan);
  return actionsOf(plan.steps).map((step) => ({ step, site, nodes: defaultNodes(step, inventory, site, undefined).slice(0, 1) }));
}

const lastPart = (name) => String(name).replace(/^.*\/|^v(?=\d)/, '');
/** These products have one command for several operations. */
const SAME_COMMAND = { haproxy: { remove: 'force-offline' }, 'aws-nlb': { remove: 'disable', 'force-offline': 'disable' } };

function isReadAs(step, { balancers: [{ vendor }] }, nodes, read) {
  if (step.action === 'backup') return hasTag(read, 'backs-up-etcd');
  if (step.action === 'apply') return callsOf(read).some(({ manifest }) => manifest);
  const operation = (step.action === 'lb-member' && SAME_COMMAND[vendor]?.[step.operation]) || step.operation;
  // A distribution runs several components in one unit.
  const component = step.action === 'restart' && !/^(?:k3s|rke2)/.test(read.component) ? step.component : undefined;
  const expected = { ...step, component, operation: operation?.startsWith('[') ? JSON.parse(operation)[0] : operation };
  const fields = ['action', 'operation', 'component', 'member', 'workload', 'pods', 'replicas', 'to'];
  return (
    fields.every((field) => expected[field] === undefined || lastPart(expected[field]) === lastPart(read[field])) &&
    nodes.every((node) => read.member === node || read.nodes?.names.includes(node))
  );
}

const isInverse = (step, read) =>
  ({ cordon: 'uncordon', drain: 'uncordon', surge: 'uncordon', evict: 'taint' })[step.action] === read.action ||
  (read.action === step.action && (read.operation !== step.operation || read.replicas !== step.replicas));

const casesOf = (written, cluster) =>
  prepared(written, cluster).flatMap(({ step, site, nodes }) => [
    {
      cluster,
      lines: newStepCommands(step, nodes, site),
      holds: (actions) => actions.some((read) => isReadAs(step, site, nodes, read)),
      // The manifest is not among the inputs.
      mayDoubt: step.action === 'apply',
    },
    {
      cluster,
      before: step.operation === 'stop' ? newStepCommands(step, nodes, site) : [],
      lines: rollbackCommands(step, nodes, site),
      holds: (actions) => actions.some((read) => isInverse(step, read)),
    },
  ]);

test('the cases cover every action, and every load balancer that has commands', () => {
  const covered = stepsFor('kubeadm').map(({ action }) => action);
  assert.equal(
    ACTIONS.filter((action) => !covered.includes(action)),
    [],
  );
  const vendors = balancerVendors().flatMap(({ name, appliance, memberCommand }) => (appliance || memberCommand ? name : []));
  assert.equal(vendors.sort(), Object.keys(BALANCERS).sort());
});

long(test)('the commands of each action and of its rollback are read back on each platform', () =>
  expectAll(
    PLATFORMS.flatMap((platform) =>
      stepsFor(platform)
        // The command of a `run` step is the user's own.
        .filter((step) => step.action !== 'run' && !(platform === 'managed' && /cp-|control-plane/.test(JSON.stringify(step))))
        .flatMap((step) => casesOf(step, clusterOf(platform, { loadBalancers: [platform === 'managed' ? { name: F5.name } : F5] }))),
    ),
  ),
);

const bigIp = BALANCERS['f5-bigip'];
const withMembers = (fields) => ({ ...bigIp, members: [1, 2, 3].map((n) => ({ node: `cp-${n}`, ...fields(n) })) });
const VARIANTS = [
  ...Object.values(BALANCERS),
  { ...bigIp, pool: undefined },
  withMembers((n) => ({ name: `host${n}:6443` })),
  withMembers((n) => ({ name: `2001:db8::${n}`, address: `2001:db8::${n}`, port: 8443 })),
  {
    ...withMembers((n) => ({ fullPath: `/Shop/10.0.0.${n}%2`, address: `10.0.0.${n}`, routeDomain: '2', port: 6443 })),
    pool: '/Shop/a/k8s',
  },
];

test('the commands for members are read back for each load balancer', () =>
  expectAll(VARIANTS.flatMap((one) => MEMBER_STEPS.flatMap((step) => casesOf(step, clusterOf('kubeadm', { loadBalancers: [one] }))))));

/** These gates are printed as the nearest check that a command can make. */
const CHECKED_AS = {
  'node-rebooted': 'node-ready',
  'host-down': 'node-not-ready',
  'endpoints-in-api': 'pods-ready',
  'endpoints-on-nodes': 'pods-ready',
};

long(test)('a check changes nothing, and the loop around it is read as its gate', () =>
  expectAll(
    PLATFORMS.filter((platform) => platform !== 'managed').flatMap((platform) =>
      GATES.flatMap((gate) => {
        const cluster = clusterOf(platform, { loadBalancers: [F5] });
        const [{ step, site, nodes }] = prepared({ action: 'gate', gate, node: 'cp-1' }, cluster);
        const onlyWaits = (actions) => actions.every(({ action }) => action === 'gate');
        const commands = commandsOfGate(gate, step, site, 'cp-1');
        const hasGate = (actions) => onlyWaits(actions.slice(1)) && actions.some(({ gates }) => gates.includes(CHECKED_AS[gate] ?? gate));
        return [
          { cluster, lines: gateCommands(gate, step, nodes, site), holds: onlyWaits },
          { cluster, lines: commands.flatMap(({ manual, text }) => (manual && text) || []), holds: onlyWaits },
          {
            cluster,
            before: ['ssh cp-1 reboot'],
            lines: linesOf(
              tasksOf(nodes, () => commands),
              site,
            ),
            holds: hasGate,
          },
        ];
      }),
    ),
  ),
);

const WEB = { name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 2, labels: { app: 'web' } };
const GUARDED = { ...WEB, budget: { name: 'web', minAvailable: 2 } };
const WEBHOOK = { name: 'check.example.com', failurePolicy: 'Fail' };

test('the commands of a setting lead to that setting', () =>
  expectAll(
    [
      ...VARIANTS.map((one) => [{ loadBalancers: [one] }, 'loadBalancers/api/serviceDownAction', 'reset']),
      [
        { loadBalancers: [{ ...bigIp, members: ['cp-1', 'cp-2'] }] },
        'loadBalancers/api/members',
        [1, 2, 3].map((n) => ({ node: `cp-${n}` })),
      ],
      [{ workloads: [WEB] }, 'workloads/web/budget', { name: 'web', maxUnavailable: 1 }],
      [{ workloads: [GUARDED] }, 'workloads/web/budget', { name: 'web', maxUnavailable: '50%' }],
      [{ dns: { provider: 'coredns' } }, 'dns/budget', { name: 'coredns', minAvailable: 1 }],
      [{ webhooks: [WEBHOOK] }, `webhooks/${WEBHOOK.name}/failurePolicy`, 'Ignore'],
    ].map(([spec, path, value]) => {
      const cluster = clusterOf('kubeadm', spec);
      const { inventory } = pairOf([{ action: 'backup' }], cluster);
      const commandsFor = (set) => settingCommands(inventory, applySet(inventory, set, inventory.at).inventory);
      const lines = commandsFor({ [path]: value });
      return { cluster, lines, holds: (actions) => commandsFor(actions[0]?.set ?? {}).join() === lines.join() };
    }),
  ));

test('a similar command with another effect stays a doubt', () => {
  const cluster = clusterOf('kubeadm', { workloads: [{ ...GUARDED, pods: [{ name: 'web-1', node: 'w-1' }] }], webhooks: [WEBHOOK] });
  const [{ step, site }] = prepared({ action: 'evict', pods: 'web-1' }, cluster);
  for (const command of [
    newStepCommands(step, [], site)[0].replace('sleep 5', 'sleep 6'),
    'kubectl -n shop create pdb second --selector app=web --min-available 1',
    `kubectl -n shop patch pdb web -p '{"spec":{"maxUnavailable":1}}'`,
    `kubectl patch pdb web -p '{"spec":{"minAvailable":1}}'`,
    `kubectl -n shop patch pdb web -p '{"spec":{"minAvailable":1,"selector":{}}}'`,
    `kubectl patch validatingwebhookconfigurations a --type merge -p '${JSON.stringify({ webhooks: [WEBHOOK] })}'`,
  ])
    assert.ok(understood(script(command), cluster).doubts.length > 0, command);
});

test('a script stops keepalived first and starts it last, if one command names it with the proxy', () => {
  const members = [1, 2, 3].map((n) => ({ node: `cp-${n}` }));
  const loadBalancers = [{ name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', hosts: ['lb-a', 'lb-b'], members }];
  const orderOf = (operation: string) => {
    const step = { action: 'run', node: 'lb-a', command: `systemctl ${operation} haproxy keepalived` };
    const { script: text } = generated([step], clusterOf('kubeadm', { loadBalancers }));
    return text.match(/(?<=^remote lb-a sudo systemctl ).*/gm);
  };
  assert.equal(orderOf('restart'), ['stop keepalived', 'restart haproxy', 'start keepalived']);
  assert.equal(orderOf('stop'), ['stop keepalived', 'stop haproxy']);
});

test('a script that fails returns a member to service that a switch of a step has taken out', () => {
  const step = { action: 'lb-member', loadBalancer: 'api', member: 'cp-1', operation: 'disable', switches: { weightless: true } };
  const { script: text } = generated(
    [step, { action: 'reboot', node: 'cp-1' }],
    clusterOf('kubeadm', { loadBalancers: [BALANCERS.haproxy] }),
  );
  assert.match(text, /^remote .*k8s\/s1 state drain/m);
  assert.match(text, /^trap .*k8s\/s1 state ready/m);
  assert.not.match(text, /^trap .*state drain/m);
});

test.run();
