/** Published balancer configurations are read without errors, and give their known facts. */
import { readdirSync, readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { LoadBalancer } from '../../../src/model/inventory.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { locationOf } from '../../../src/source/location.js';
import { corpusTests, corpusUrl } from '../../corpus.js';

const test = suite('read: balancers of the corpus');

interface ReadResult {
  readonly balancers: readonly LoadBalancer[];
  readonly one: (name: string) => LoadBalancer;
  /** Findings and inferences. */
  readonly said: readonly string[];
}

function readCorpusFiles(...files: readonly string[]): ReadResult {
  const parsed = files.map((file) => parseInput({ file, text: readFileSync(new URL(file, corpusUrl), 'utf8') }));
  const all = read(parsed);
  for (const { evidence } of all.findings)
    for (const { place } of evidence) {
      const source = all.sources.get(place.file)!;
      assert.ok(locationOf(source, source.locate(place.pointer, place.key)).line >= 1);
    }
  const balancers = all.inventories.flatMap(({ loadBalancers }) => loadBalancers);
  return {
    balancers,
    one: (name) => {
      const found = balancers.find((balancer) => balancer.name === name);
      assert.ok(found, `${name}: ${balancers.map((balancer) => balancer.name).join()}`);
      return found;
    },
    said: [...all.findings.map(({ message }) => message), ...all.inventories.flatMap(({ believed }) => believed.map(({ text }) => text))],
  };
}
const assertReported = ({ said }: ReadResult, part: string) =>
  assert.ok(
    said.some((text) => text.includes(part)),
    `${part}\n${said.join('\n')}`,
  );
const check = ({ monitor }: LoadBalancer) =>
  typeof monitor === 'object' ? [monitor.type, monitor.interval, monitor.fall, monitor.rise, monitor.path].join(' ').trim() : monitor;
const members = (balancer: LoadBalancer) =>
  balancer.members?.map(({ name, address, port }) => `${name ?? ''} ${address ?? ''}:${port ?? ''}`);

const assertUnidentified = (seen: ReadResult) => assertReported(seen, 'this response does not identify its target group or load balancer');

const FACTS: Readonly<Record<string, (seen: ReadResult) => void>> = {
  'aws-nlb/custodian-netelb.describe-load-balancer-attributes.json': assertUnidentified,
  'aws-nlb/custodian-netelb.describe-load-balancers.json': ({ one }) =>
    assert.is(one('nicnoc').address, 'nicnoc-d1c62a508f72274f.elb.us-east-1.amazonaws.com'),
  'aws-nlb/custodian-tcp-tg.describe-target-group-attributes.json': assertUnidentified,
  'aws-nlb/custodian-tcp-tg.describe-target-groups.json': ({ one }) =>
    assert.equal([one('test-tg').port, check(one('test-tg'))], [80, 'tcp 30s 2 5']),
  'aws-nlb/custodian-tcp-tg.describe-target-health.json': assertUnidentified,
  'haproxy/hari-sekhon/10-global.cfg': ({ balancers }) => assert.equal(balancers, []),
  'haproxy/hari-sekhon/20-stats.cfg': ({ balancers, said }) => {
    assert.equal(balancers, []);
    assert.not.match(said.join('\n'), /insecure|REDACTED/);
  },
  'haproxy/hari-sekhon/kubernetes-master-apiserver.cfg': (seen) => {
    assert.equal([members(seen.one('kube-apiserver'))!.length, seen.one('kube-apiserver').onMarkedDown], [5, undefined]);
    assertReported(seen, 'from a defaults section that is not in the input');
  },
  'haproxy/kubeadm-ha-considerations.haproxy.cfg': (seen) => {
    const { timeouts, port } = seen.one('apiserver');
    assert.equal([check(seen.one('apiserver')), timeouts!.server, port], ['https 2s 3 2 /healthz', '35s', undefined]);
    assertReported(seen, '3 values are unresolved placeholders');
    assertReported(seen, 'on-marked-down none by default');
  },
  'haproxy/kubespray-ha-mode.haproxy.cfg': (seen) => {
    const balancer = seen.one('kubernetes-apiserver-https');
    assert.equal([check(balancer), balancer.timeouts, balancer.onMarkedDown], ['tcp 10s', { client: '3h', server: '3h' }, undefined]);
    assertReported(seen, '3 values are unresolved placeholders');
  },
  'haproxy/lwieske.haproxy.cfg': (seen) => {
    const balancer = seen.one('k8s-api');
    assert.equal([balancer.address, balancer.port, check(balancer)], [undefined, 6443, 'tcp 10s 2 2']);
    assert.equal(members(balancer), ['c01 192.168.10.101:6443', 'c02 192.168.10.102:6443', 'c03 192.168.10.103:6443']);
  },
  'haproxy/openshift-docs.haproxy.cfg': (seen) => {
    assert.is(seen.balancers.length, 4);
    const balancer = seen.one('api-server-6443');
    assert.equal([check(balancer), balancer.members![0]!.backup, balancer.redispatch], ['https 10s 2 3 /readyz', true, true]);
  },
  'haproxy/psyhomb.haproxy.cfg': (seen) => {
    const balancer = seen.one('kube-apiserver');
    assert.equal([balancer.address, balancer.port, check(balancer)], ['ops-kube-master.example.com', 8443, 'tcp 2s 5 2']);
    assert.equal([balancer.onMarkedDown, balancer.timeouts!.client, balancer.members!.length], ['none', '50s', 2]);
    assert.not.match(seen.said.join('\n'), /REDACTED/);
  },
  'keepalived/cookeem-v1.11.keepalived.conf.tpl': (seen) => assertReported(seen, 'the virtual IP of VI_1 is an unresolved placeholder'),
  'keepalived/kubeadm-ha-considerations.keepalived.conf': (seen) =>
    assertReported(seen, 'the virtual IP of VI_1 is an unresolved placeholder'),
  'keepalived/lwieske.lb01.keepalived.conf': (seen) => assertReported(seen, '192.168.10.10 moves between unknown hosts (VRRP VI_1)'),
  'keepalived/lwieske.lb02.keepalived.conf': (seen) => assertReported(seen, '192.168.10.10 moves between unknown hosts (VRRP VI_1)'),
  'keepalived/psyhomb.keepalived.conf': (seen) => assertReported(seen, '172.16.30.30 moves between unknown hosts (VRRP VI_1)'),
  'nginx-stream/cookeem-v1.11.nginx-lb.conf.tpl': ({ one }) => {
    const balancer = one('apiserver');
    assert.equal([balancer.port, balancer.timeouts, members(balancer)![0]], [16443, { connect: '1s', proxy: '3s' }, ' K8SHA_IP1:6443']);
    assert.is(balancer.members![0]!.weight, 5);
  },
};
const FOLDERS = ['aws-nlb', 'haproxy', 'keepalived', 'nginx-stream'];

const withCorpus = corpusTests(test);

withCorpus('every file in these folders has expected facts', () => {
  const present = FOLDERS.flatMap((folder) =>
    readdirSync(new URL(folder, corpusUrl), { recursive: true, encoding: 'utf8', withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => `${entry.parentPath}/${entry.name}`.slice(corpusUrl.pathname.length)),
  );
  assert.equal(Object.keys(FACTS).sort(), present.sort());
});
for (const [file, holds] of Object.entries(FACTS)) withCorpus(`reads the expected facts from ${file}`, () => holds(readCorpusFiles(file)));

withCorpus('a target group with its attributes and health is one balancer, unmixed with others', () => {
  const seen = readCorpusFiles(...Object.keys(FACTS).filter((file) => file.startsWith('aws-nlb/')));
  const { members: targets, deregistrationDelay, deregistrationTermination } = seen.one('test-tg');
  assert.equal([targets, deregistrationDelay, deregistrationTermination], [[], '5m', false]);
  assert.is(seen.one('nicnoc').members, undefined);
});

withCorpus('reads an HAProxy pair whose keepalived check does not move the virtual IP', () => {
  const seen = readCorpusFiles(
    'haproxy/lwieske.haproxy.cfg',
    'keepalived/lwieske.lb02.keepalived.conf',
    'keepalived/lwieske.lb01.keepalived.conf',
  );
  const { address, hosts, failover } = seen.one('k8s-api');
  assert.equal([address, hosts, failover], ['192.168.10.10', ['lwieske.lb01', 'lwieske.lb02'], '3.6s']);
  assertReported(seen, 'chk_haproxy does not move 192.168.10.10 when it fails');
});

withCorpus('reads a keepalived pair without preemption and with advertisements every 5 s', () => {
  const seen = readCorpusFiles('haproxy/psyhomb.haproxy.cfg', 'keepalived/psyhomb.keepalived.conf');
  assert.equal([seen.one('kube-apiserver').failover, seen.one('kube-apiserver').hosts], ['18s', undefined]);
});

withCorpus('reads an HAProxy configuration in several files, with the API in HTTP mode and the defaults of the first file', () => {
  const seen = readCorpusFiles(...Object.keys(FACTS).filter((file) => file.startsWith('haproxy/hari-sekhon/')));
  const balancer = seen.one('kube-apiserver');
  assert.equal([balancer.srvtcpka, balancer.timeouts!.tunnel, balancer.redispatch], [true, '1h', true]);
  assertReported(seen, 'kube-apiserver appears to front API servers in HTTP mode');
});
test.run();
