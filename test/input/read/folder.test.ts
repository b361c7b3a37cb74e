/** Dumps and a plan are enough: the dumps of the incident's cluster give the same result as its hand-written inventory. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { dump, load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import type { Report } from '../../../src/model/report.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules as rules } from '../../engine/judge/rules.js';
import { BIGIP, configMaps, HAPROXY, nodes, workloads } from './incident-dumps.js';
import { long, longExcept } from '../../long.js';

const test = suite('read: a whole folder');

const root = fileURLToPath(new URL('../../..', import.meta.url));
const example = (name: string): string => readFileSync(join(root, 'examples/master-reboot', name), 'utf8');
const PLAN = example('plan.yaml');
/** What the dumps know besides: etcd's version, from the image of its static pods. What they do not: that keepalives refresh the balancer's idle timer, which was observed. */
const INVENTORY = example('inventory.yaml')
  .replace('topology: stacked ', 'version: 3.4.3\n    topology: stacked ')
  .replace(/^ *keepAlivesRefreshIdle: .*\n/m, '');

const cache = new Map<string, Report>();
function lint(files: Readonly<Record<string, string>>): Report {
  const key = JSON.stringify(files);
  let report = cache.get(key);
  if (!report) {
    report = check(
      Object.entries(files).map(([file, text]) => parseInput({ file, text })),
      rules,
    ).report;
    cache.set(key, report);
  }
  return report;
}

/** What a report says apart from where: rules with their severity, what is hit, when, for whom. */
function summarizeReport(report: Report) {
  assert.is(report.timelines.length, 1);
  const [timeline] = report.timelines;
  return {
    invalid: report.invalid,
    rules: report.findings
      .filter(({ rule }) => !rule.startsWith('input/'))
      .map(({ rule, severity }) => `${severity} ${rule}`)
      .sort(),
    impacts: timeline!.impacts
      .map(({ kind, from, to, nodes: hit, share, exact, fraction, pinned, certainty, worst }) =>
        JSON.stringify({ kind, from, to, hit, share, exact, fraction, pinned, certainty, worst }),
      )
      .sort(),
    steps: timeline!.steps.map(({ id, from, to }) => `${id} ${JSON.stringify([from, to])}`),
  };
}
/** What reading has to say; facts that only a rule asks for are the rule's. */
const inputs = (report: Report): string[] =>
  report.findings
    .filter(({ rule, message }) => rule.startsWith('input/') && !/; needed by |other namespaces/.test(message))
    .map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`);

const written = () => lint({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN });
const DUMPS = {
  'nodes.json': JSON.stringify(nodes(), null, 4),
  'workloads.json': JSON.stringify(workloads(), null, 4),
  'configmaps.json': JSON.stringify(configMaps(), null, 4),
  'budgets.json': JSON.stringify({ apiVersion: 'policy/v1beta1', kind: 'PodDisruptionBudgetList', items: [] }),
  'bigip.txt': BIGIP,
};
const BARE_PLAN = PLAN.replace(/^ {2}inventory: inventory\.yaml\n/m, '');

long(test)('dumps beside a plan give the rules, classes and times of the hand-written inventory', () => {
  assert.not.match(BARE_PLAN, /inventory:/);
  const report = lint({ ...DUMPS, 'plan.yaml': BARE_PLAN });
  assert.equal(
    inputs(report).filter((text) => !/ info: /.test(text)),
    [],
  );
  const [ours, theirs] = [summarizeReport(report), summarizeReport(written())];
  assert.ok(theirs.impacts.length > 0 && theirs.rules.length > 3);
  assert.equal(ours.steps, theirs.steps);
  assert.equal(ours.rules, theirs.rules);
  assert.equal(ours.impacts, theirs.impacts);
});

test('the report lists the facts that were inferred by joining the inputs', () => {
  const inferred = lint({ ...DUMPS, 'plan.yaml': BARE_PLAN }).believed[0]!.beliefs.map(({ text }) => text);
  for (const part of [
    'VIP 10.0.0.100:6443 = f5-bigip "apiserver-vip", members master-1, master-2, master-3 by IP',
    "kube-proxy v1.18.6, from its DaemonSet's image",
    "the cluster's DNS is kube-system/Deployment/coredns 1.6.7, 2 pods on master-1, master-2",
    'service-down-action of pool /Common/apiserver is none by default',
    'etcd is stacked: members on master-1, master-2, master-3, from its static pods',
  ])
    assert.ok(inferred.includes(part), `${part}\n${inferred.join('\n')}`);
});

/** The same balancer, written by hand. */
const BY_HAND = INVENTORY.replace(
  /^ {4}- name: apiserver-vip\n(?: {6}.*\n)+/m,
  `    - name: apiserver
      vendor: haproxy
      fronts: kube-apiserver
      port: 6443
      members: [master-1, master-2, master-3]
      onMarkedDown: none
      monitor: { type: tcp, interval: 2s, fall: 3, rise: 2 }
      timeouts: { connect: 5s, client: 1h, server: 1h }
      retries: 3
      redispatch: false
      srvtcpka: false
`,
);

long(test)('haproxy.cfg next to the dumps gives the same findings as a handwritten load balancer, located at its lines', () => {
  const { 'bigip.txt': _, ...kubernetes } = DUMPS;
  const report = lint({ ...kubernetes, 'haproxy.cfg': HAPROXY, 'plan.yaml': BARE_PLAN });
  const [ours, theirs] = [summarizeReport(report), summarizeReport(lint({ 'inventory.yaml': BY_HAND, 'plan.yaml': PLAN }))];
  assert.ok(theirs.impacts.length > 0 && theirs.rules.includes('error balancer/keeps-dead-connections'), theirs.rules.join('\n'));
  assert.equal(ours, theirs);
  const blamed = report.findings
    .find(({ rule }) => rule === 'balancer/keeps-dead-connections')!
    .evidence.map(({ place }) => `${place.file} ${place.pointer}`);
  assert.ok(blamed.includes('haproxy.cfg /0/backend masters/server master-1'), blamed.join('\n'));
  const inferred = report.believed[0]!.beliefs.map(({ text }) => text);
  for (const part of [
    'the API = haproxy "apiserver", members master-1, master-2, master-3 by IP',
    'backend masters has inter 2s, fall 3, rise 2 and on-marked-down none by default',
  ])
    assert.ok(inferred.includes(part), `${part}\n${inferred.join('\n')}`);
});

test('keepalived.conf of both hosts gives the same failover outage as a handwritten load balancer pair', () => {
  const { 'bigip.txt': _, ...kubernetes } = DUMPS;
  const vrrp = (state: string, priority: number) =>
    `vrrp_instance VI_1 {\n  state ${state}\n  priority ${priority}\n  virtual_ipaddress {\n    10.0.0.100/24\n  }\n}\n`;
  const plan = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: balancers }
spec:
  steps: [{ id: lb-1, action: reboot, node: lb-1, mode: abrupt, duration: 3m }]
`;
  const report = lint({
    ...kubernetes,
    'lb-1/haproxy.cfg': HAPROXY,
    'lb-2/haproxy.cfg': HAPROXY,
    'lb-1/keepalived.conf': vrrp('MASTER', 101),
    'lb-2/keepalived.conf': vrrp('BACKUP', 100),
    'plan.yaml': plan,
  });
  const pair = BY_HAND.replace(
    '      port: 6443\n',
    '      port: 6443\n      hosts: [lb-1, lb-2]\n      failover: 3.6s\n      takesBack: true\n',
  );
  const [ours, theirs] = [summarizeReport(report), summarizeReport(lint({ 'inventory.yaml': pair, 'plan.yaml': plan }))];
  assert.ok(
    theirs.impacts.some((impact) => impact.includes('"api-unavailable","from":0,"to":3600')),
    theirs.impacts.join('\n'),
  );
  assert.equal(ours, theirs);
});

long(test)('a device default is listed as inferred unless the handwritten inventory overrides it', () => {
  const inferredDefaults = (inventory: string) =>
    lint({ ...DUMPS, 'inventory.yaml': inventory, 'plan.yaml': BARE_PLAN })
      .believed[0]!.beliefs.map(({ text }) => text)
      .filter((text) => text.includes('by default'));
  const idle = 'virtual server apiserver-vip has an idle timeout of 5m by default';
  assert.equal(inferredDefaults(INVENTORY), [idle], 'its keepalives are written, and its action');
  const silent = INVENTORY.replace(/^ *serviceDownAction: .*\n/m, '');
  assert.is.not(silent, INVENTORY);
  assert.equal(inferredDefaults(silent), ['service-down-action of pool /Common/apiserver is none by default', idle]);
});

test('dumps that agree with the handwritten inventory cause no input finding', () => {
  assert.equal(inputs(lint({ ...DUMPS, 'inventory.yaml': INVENTORY, 'plan.yaml': BARE_PLAN })), []);
});

long(test)('a handwritten API load balancer is matched to the dumped one even if their names differ', () => {
  const report = lint({ ...DUMPS, 'inventory.yaml': INVENTORY.replace('name: apiserver-vip', 'name: our-f5'), 'plan.yaml': BARE_PLAN });
  assert.equal(inputs(report), []);
  assert.ok(report.believed[0]!.beliefs.some(({ text }) => text === 'balancer our-f5 = f5-bigip "apiserver-vip": both front the API'));
  assert.equal(summarizeReport(report).impacts, summarizeReport(written()).impacts);
});

/** Every mapping's fields in the opposite order. */
function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .toReversed()
      .map(([key, inner]) => [key, reversed(inner)]),
  );
}
const commented = (text: string): string => `# a note\n${text.replace(/^( *)(- )?(\w+: \S[^{\n]*)$/gm, '$1$2$3 # as it was')}`;
/** The group written out, node by node. */
function singles(document: unknown): unknown {
  const { spec, ...rest } = document as { spec: { nodes: { name: string; count?: number }[] } };
  const all = spec.nodes.flatMap(({ count, ...node }) =>
    count === undefined ? [node] : Array.from({ length: count }, (_, i) => ({ ...node, name: `${node.name}-${i + 1}` })),
  );
  return { ...rest, spec: { ...spec, nodes: all } };
}

const inventory = load(INVENTORY);
const plan = load(PLAN);
const VARIANTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'as JSON': { 'inventory.yaml': JSON.stringify(inventory), 'plan.yaml': JSON.stringify(plan, null, 2) },
  'as other YAML': { 'inventory.yaml': dump(inventory, { flowLevel: 3 }), 'plan.yaml': dump(plan, { flowLevel: 4 }) },
  'with fields in another order': { 'inventory.yaml': dump(reversed(inventory)), 'plan.yaml': dump(reversed(plan)) },
  'with comments, CRLF and a byte-order mark': {
    'inventory.yaml': `\ufeff${commented(INVENTORY).replaceAll('\n', '\r\n')}`,
    'plan.yaml': commented(PLAN),
  },
  'with single nodes instead of a group': { 'inventory.yaml': dump(singles(inventory)), 'plan.yaml': PLAN },
  'in one file': { 'plan.yaml': `${INVENTORY}---\n${PLAN.replace('inventory.yaml', 'plan.yaml')}` },
  'as dumps in YAML': {
    ...DUMPS,
    'nodes.json': dump(nodes()),
    'workloads.json': dump(workloads()),
    'configmaps.json': dump(configMaps()),
    'plan.yaml': BARE_PLAN,
  },
  'as dumps with fields in another order': {
    ...DUMPS,
    'nodes.json': JSON.stringify(reversed(nodes())),
    'workloads.json': JSON.stringify(reversed(workloads())),
    'plan.yaml': BARE_PLAN,
  },
  'as one dump after the other in one file': {
    'everything.yaml': [nodes(), workloads(), configMaps()].map((document) => dump(document)).join('---\n'),
    'bigip.conf': BIGIP,
    'plan.yaml': BARE_PLAN,
  },
  'as dumps beside a written inventory': { ...DUMPS, 'inventory.yaml': INVENTORY, 'plan.yaml': BARE_PLAN },
};
for (const [how, files] of Object.entries(VARIANTS))
  longExcept(test, ['as dumps beside'])(`the same facts ${how} give the same findings, node classes and times`, () =>
    assert.equal(summarizeReport(lint(files)), summarizeReport(written())),
  );

test('facts inferred from dumps are not repeated among the premises of the timeline', () => {
  const { timelines, believed } = lint({ ...DUMPS, 'plan.yaml': BARE_PLAN });
  const inferred = believed.flatMap(({ beliefs }) => beliefs.map(({ text }) => text));
  assert.ok(inferred.some((text) => /members master-1, master-2, master-3 by IP/.test(text)));
  assert.equal(
    timelines[0]!.premises.map(({ text }) => text),
    ['apiserver-vip terminates TCP, marks an unresponsive member down after 11s to 16s', 'etcd needs 2 of 3'],
  );
});

test.run();
