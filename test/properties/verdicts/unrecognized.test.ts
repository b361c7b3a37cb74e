/** Making a part of a failing input unrecognizable never gives a clean verdict. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, json } from '../../engine/decision/cluster.js';
import { propertyTests } from '../../property.js';
import {
  actionsOf,
  addressOf,
  commandsOf,
  dumpText,
  haproxyText,
  inventoryOf,
  inventoryText,
  itemsOf,
  planText,
  scriptText,
} from './spellings.js';
import { choicesOf, randomCluster, randomRounds, SERVERS } from './world.js';

const test = suite('properties: what is not recognized never passes');
const property = propertyTests(test);

const counts = { harmful: 0 };
test.after(() => {
  if (process.env.PREMORTEM_FRESH_RUN) console.log(counts);
});

const wordOf = ({ below }) => `zq${below(1000)}x`;
const dumpOf = (cluster, ...more) => ({ 'dump.json': dumpText([...itemsOf(cluster), ...more]) });
const script = (commands) => ({ 'run.sh': scriptText(commands) });
const rebootOf = (nodes) => [{ nodes, reboots: true }];

/** The addresses of the members, and the same with some that no node has. */
function addressesOf(choices, members) {
  const hidden = choices.some(members, 1 + choices.below(members.length));
  return [members.map(addressOf), members.map((name) => (hidden.includes(name) ? `172.16.9.${name.at(-1)}` : addressOf(name)))];
}

/** Each returns the files of an input that usually fails, and those of the same input with an unrecognizable part. */
const MUTATIONS = {
  "the address of a member of the API's balancer"(choices, cluster) {
    const common = { ...dumpOf({ ...cluster, version: 'v1.18.6' }), ...script(commandsOf(rebootOf([choices.pick(SERVERS)]))) };
    return addressesOf(choices, SERVERS).map((members) => ({ ...common, 'haproxy.cfg': haproxyText('api', 6443, members) }));
  },
  'the address of a member of an ingress pool'(choices, cluster) {
    const members = choices.some(['worker-1', 'worker-2'], 1 + choices.below(2));
    const edge = app('ingress/edge', [3, 3]);
    Object.assign(edge.at(-1).spec, { type: 'NodePort', ports: [{ name: 'http', port: 80, nodePort: 30080 }] });
    const common = { ...dumpOf({ ...cluster, dns: SERVERS.slice(1), apps: [] }, ...edge), ...script(commandsOf(rebootOf(members))) };
    return addressesOf(choices, members).map((hosts) => ({ ...common, 'haproxy.cfg': haproxyText('web', 30080, hosts) }));
  },
  "an owner's kind"(choices, cluster) {
    const options = choices.pick([
      { kind: 'Job', spec: { restartPolicy: 'Never' } },
      { kind: 'StatefulSet' },
      {},
      { budget: { maxUnavailable: 0 } },
    ]);
    const [owner, ...rest] = app('shop/victim', choices.pick([[1], [1, 1]]), options);
    if (owner.kind === 'Job') owner.spec.backoffLimit = 0;
    const foreign = structuredClone(rest);
    const reference = { apiVersion: 'example.org/v1', kind: wordOf(choices).toUpperCase() };
    for (const { metadata } of foreign) Object.assign(metadata.ownerReferences?.[0] ?? {}, reference);
    const plan = script([drainCommand('worker-1'), 'kubectl uncordon worker-1']);
    return [[owner, ...rest], foreign].map((items) => ({ ...dumpOf({ ...cluster, apps: [] }, ...items), ...plan }));
  },
  'a word of a command'(choices, cluster) {
    const commands = commandsOf(choices.pick([randomRounds(choices, cluster), rebootOf(choices.some(SERVERS, 2))]));
    const words = choices.pick(commands.filter((command) => /drain|reboot/.test(command))).split(' ');
    const word = choices.pick(words);
    const replacement = `${word.startsWith('--') ? '--' : ''}${wordOf(choices)}`;
    return [commands, commands.map((command) => command.replace(word, replacement))].map((own) => ({ ...dumpOf(cluster), ...script(own) }));
  },
  'an argument of a filter'(choices, cluster) {
    const [expression, name] = choices.pick([
      ["1.4 | round(method='ceil') | int", 'method'],
      ["1.4 | round(0, 'ceil') | int", 'ceil'],
      ["'x' | int(default=2)", 'default'],
      ["'' | default(2, boolean=true) or 1", 'boolean'],
      ['[1] | sum(start=1)', 'start'],
    ]);
    return [expression, expression.replace(name, wordOf(choices))].map((serial) => ({
      ...dumpOf({ ...cluster, version: 'v1.34.0', dns: cluster.workers.slice(1) }),
      'hosts.ini': `[servers]\n${SERVERS.join('\n')}\n`,
      'run.yml': `- hosts: servers\n  serial: "{{ ${serial} }}"\n  tasks:\n    - ansible.builtin.reboot:\n    - ansible.builtin.pause: { minutes: 20 }\n`,
    }));
  },
  'a component'(choices, cluster) {
    const stepOf = choices.pick([
      (component) => ({ action: 'restart', component }),
      (component) => ({ action: 'run', command: './work.sh', affects: { components: [component] } }),
    ]);
    return [choices.pick(['etcd', 'kube-apiserver']), wordOf(choices)].map((component) => ({
      ...dumpOf(cluster),
      'run.yaml': planText([{ ...stepOf(component), nodes: SERVERS, duration: '5m' }]),
    }));
  },
  "a pod's node"(choices, cluster) {
    const node = choices.pick(cluster.workers);
    const spell = choices.pick([dumpOf, (one) => ({ 'cluster.yaml': inventoryText(inventoryOf(one)) })]);
    const plan = { 'run.yaml': planText(actionsOf(rebootOf([node]))) };
    return [node, wordOf(choices)].map((name) => ({ ...spell({ ...cluster, dns: [name, name] }), ...plan }));
  },
};

function lint(files) {
  const plan = Object.keys(files).find((file) => file.startsWith('run.'));
  const { status, verdict } = json(files, 'lint', '--no-mitigations', plan, '--fail-on-doubt');
  return { status, ...verdict };
}

for (const [title, mutate] of Object.entries(MUTATIONS))
  property(title, ({ forSeeds }) =>
    forSeeds({ seed: 8200, cases: 5, inCi: 1, minChecked: 3 }, (seed, checked) => {
      const choices = choicesOf(seed);
      const inputs = mutate(choices, randomCluster(choices));
      const [known, unknown] = inputs.map(lint);
      const context = JSON.stringify({ known, unknown, files: { ...inputs[1], 'dump.json': undefined } });
      assert.is.not(known.status, 2, context);
      if (known.code === 'no-impact-predicted') return;
      assert.is.not(unknown.code, 'no-impact-predicted', context);
      if (known.status === 1) assert.is.not(unknown.status, 0, context);
      counts.harmful++;
      checked();
    }),
  );

test.run();
