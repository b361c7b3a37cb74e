/** What `waves` judges is what its script does. `lint` interprets the printed Bash, and shares no plan with the forecast. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { topicOf } from '../../src/engine/decision/decide.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { randomOf } from '../lab/differential/generate.js';
import { inventoryText, randomSpec } from '../maintenance/clusters.js';
import { propertyTests } from '../property.js';

const test = suite('the script of waves and its forecast');
const property = propertyTests(test);

const BALANCERS = [
  { vendor: 'f5-bigip', serviceDownAction: 'none', monitor: { type: 'tcp', interval: '5s', timeout: '16s' } },
  { vendor: 'f5-bigip', serviceDownAction: 'reject' },
  { vendor: 'haproxy' },
  { vendor: 'nginx' },
];
const WORK = [
  [],
  ['--run', 'sudo apt-get -y upgrade', '--reboot'],
  ['--run', 'cd /var/cache/patches && sudo dpkg -i *.deb && sudo reboot'],
  ['--run', '[ ! -f /run/reboot-required ] || sudo reboot', '--run', 'uname -r'],
  ['--run', 'ssh -J bastion ops@$NODE.example.com sudo reboot'],
  ['--run', 'sudo systemctl restart kubelet'],
];

function caseOf(seed: number) {
  const { pick, chance } = randomOf(-seed);
  const { nodes: workers, workloads, services } = randomSpec(seed, [2, 3, 4, 6]);
  const version = pick(['v1.18.6', 'v1.18.6', 'v1.20.1', 'v1.23.6', 'v1.34.3']);
  const members = ['cp-1', 'cp-2', 'cp-3'].slice(0, pick([1, 3, 3]));
  const nodes = [...members.map((name) => ({ name, roles: ['control-plane'] })), ...workers];
  const first = pick(nodes);
  const dnsNodes = [first, chance(0.1) ? first : pick(nodes.filter((node) => node !== first))];
  const spec = {
    kubernetesVersion: version,
    nodes: nodes.map((node) => ({ ...node, kubeletVersion: version, kubeProxyVersion: version })),
    etcd: { topology: 'stacked' },
    loadBalancers: chance(0.8) ? [{ name: 'api', fronts: 'kube-apiserver', members, ...pick(BALANCERS) }] : [],
    dns: { provider: 'coredns', pods: dnsNodes.map(({ name }, index) => ({ name: `coredns-${index}`, node: name })) },
    workloads: workloads.map((one) => (one.kind === 'Deployment' ? { ...one, strategy: { type: 'RollingUpdate' } } : one)),
    services,
  };
  const args = [...pick(WORK), ...(chance(0.4) ? ['--prepare'] : []), ...(chance(0.4) ? ['--max-wave', '3'] : [])];
  return { text: inventoryText(spec), args, language: chance(0.8) ? 'shell' : 'ansible' };
}

property('an order that passes has a script that passes, in which lint finds no harm that the forecast does not name', ({ forSeeds }) => {
  const counts = { cases: 0, refusedFirst: 0, withoutOrder: 0, harms: 0 };
  forSeeds({ seed: 1, cases: 8, inCi: 1, minChecked: 7 }, (seed, checked) => {
    const { text, args, language } = caseOf(seed);
    const { folder, remove } = folderWith({ 'cluster.json': text });
    const policy: string[] = [];
    const run = (...words: string[]) => premortem([...words, 'cluster.json', ...policy], { cwd: folder });
    try {
      counts.cases++;
      const file = language === 'shell' ? 'patch.sh' : 'patch.yml';
      const emit = () => run('waves', ...args, '--emit', language, '-o', file).stderr;
      const first = emit();
      if (first.includes('No node can be maintained')) {
        counts.withoutOrder++;
        return;
      }
      // A refusal must say how to get a script.
      if (/^(?:DO NOT START|UNKNOWN)/m.test(first)) {
        counts.refusedFirst++;
        policy.push(...(/^ {2}(--tolerate .*)\n(?:$|To accept the rest)/m.exec(first)?.[1].split(' ') ?? []));
        const ignores = first.match(/^ {2}- \{ rule: .*/gm);
        if (ignores) writeFileSync(join(folder, 'premortem.yaml'), `ignores:\n${ignores.join('\n')}\n`);
        emit();
      }
      const forecast = JSON.parse(run('waves', ...args, '-f', 'json').stdout);
      assert.equal([forecast.mayStart, forecast.failures], [true, []], first);
      const { findings, timelines } = JSON.parse(run('lint', '--no-mitigations', file, '-f', 'json').stdout);
      const isHarm = ({ result }) => result !== 'safe' && result !== 'unknown';
      const named = new Set([...forecast.waves.flatMap(({ harms }) => harms), ...forecast.possible].filter(isHarm).map(topicOf));
      const harms = timelines[0].decision.harms.filter(isHarm);
      const unnamed = harms.filter((harm) => !named.has(topicOf(harm)));
      const errors = findings.filter(({ severity }) => severity === 'error');
      const uncordoned = timelines[0].steps.flatMap(({ action, nodes }) => (action === 'uncordon' ? nodes : []));
      assert.equal(
        [...errors, ...unnamed].map(({ message }) => message),
        [],
        `${language} ${args.join(' ')}\n${first}`,
      );
      assert.equal(uncordoned.sort(), forecast.waves.flatMap(({ nodes }) => nodes).sort());
      counts.harms += harms.length;
      checked();
    } finally {
      remove();
    }
  });
  if (process.env.PREMORTEM_FRESH_RUN) console.log(counts);
});

test.run();
