import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stepsOf } from '../helpers.js';
import { HOSTS, play, readPlaybook, timeline, timelineOf } from './helpers.js';

const REBOOT = 'reboot: {}';
const asked = (text, options) => [
  ...new Set(
    readPlaybook(text, options)
      .problems.filter(({ severity }) => severity !== 'info')
      .flatMap(({ advice }) => [...advice.matchAll(/--var (\S+=\S+?),?(?: |$)/g)].map(([, setting]) => setting)),
  ),
];

const TAGGED = play(
  'worker-1',
  'include_tasks: { file: drain.yml, apply: { tags: evict } }, tags: [never, evict]',
  `${REBOOT}, tags: [never, boot]`,
  'service: name=kubelet state=restarted, tags: [never, rollback]',
);
const files = { 'drain.yml': '- include_tasks: inner.yml\n', 'inner.yml': '- command: kubectl drain worker-1\n' };

test('suggests the tags of tasks that are tagged never, and selects them with --var TAGS', () => {
  assert.equal(asked(TAGGED, { files }), ['TAGS=evict,boot', 'TAGS=rollback']);
  const expected = ['drain worker-1', 'reboot worker-1'];
  assert.equal(timelineOf(TAGGED, { files, variables: { TAGS: 'evict,boot' } }), expected);
  assert.equal(timelineOf(TAGGED, { files, args: ['--tags', 'evict,boot'] }), expected);
  assert.equal(asked(TAGGED, { files, variables: { TAGS: 'boot' } }), []);
});

test('the suggested TAGS value includes all, so that untagged tasks still run', () => {
  assert.equal(asked(play('worker-1', 'command: kubectl drain worker-1', `${REBOOT}, tags: [never, boot]`)), ['TAGS=all,boot']);
});

test('--var TAGS does not override a playbook variable named TAGS', () => {
  const task = 'command: "kubectl drain {{ TAGS }}", tags: a';
  assert.equal(timelineOf(play('cp-1, vars: { TAGS: worker-2 }', task), { variables: { TAGS: 'a' } }), ['drain worker-2']);
  assert.match(readPlaybook(play('cp-1', task)).problems[0].advice, '-- -e TAGS=VALUE');
});

test('a script passes tags on its own command line', () => {
  const { problems } = stepsOf('run.sh', 'ansible-playbook site.yml', { files: { ...files, 'site.yml': TAGGED, 'hosts.ini': HOSTS } });
  assert.match(problems[0].advice, '--tags evict,boot to ansible-playbook');
});

const DRAIN = 'command: "kubectl drain {{ node }}"';
/** A playbook, what it asks for, the answers, and the steps with these. */
const CASES = {
  'a boolean switch': [play('worker-1', `${REBOOT}, when: "go | default(false)"`), ['go=true'], { go: 'true' }, ['reboot worker-1']],
  'several conditions': [
    play('worker-1, vars: { dry: true, mode: check }', `${REBOOT}, when: "not dry and mode == 'apply'"`),
    ['dry=false', 'mode=apply'],
    { dry: 'false', mode: 'apply' },
    ['reboot worker-1'],
  ],
  'a variable that must be defined': [play('cp-1', `${DRAIN}, when: node is defined`), ['node=VALUE'], { node: 'cp-2' }, ['drain cp-2']],
  'an empty operand': [play('cp-1, vars: { node: "" }', DRAIN), ['node=VALUE'], { node: 'cp-2' }, ['drain cp-2']],
  'an empty host pattern': [play('"{{ node }}", vars: { node: "" }', REBOOT), ['node=VALUE'], { node: 'cp-2' }, ['reboot cp-2']],
  'a variable that a check requires': [
    play('cp-1, vars: { node: "" }', 'assert: { that: node | length > 0 }', 'command: "kubectl drain {{ node | lower }}"'),
    ['node=VALUE'],
    { node: 'cp-2' },
    ['drain cp-2'],
  ],
  'a placeholder': [play('cp-1, vars: { node: CHANGE_ME }', DRAIN), ['node=VALUE'], { node: 'cp-2' }, ['drain cp-2']],
  'an empty delegate_to': [
    play('localhost, vars: { n: null }', `${REBOOT}, delegate_to: "{{ n }}"`),
    ['n=VALUE'],
    { n: 'cp-2' },
    ['reboot cp-2'],
  ],
  'a list': [
    play('cp-1', 'command: "kubectl drain {{ item }}", loop: "{{ nodes }}"'),
    ['nodes=VALUE'],
    { nodes: 'cp-2,cp-3' },
    ['drain cp-2', 'drain cp-3'],
  ],
  'a list that is empty by default': [
    play('cp-1, vars: { nodes: [] }', 'command: "kubectl drain {{ item }}", loop: "{{ nodes | sort }}"'),
    ['nodes=VALUE'],
    { nodes: 'cp-3,cp-2' },
    ['drain cp-2', 'drain cp-3'],
  ],
  'a host in a condition': [play('masters', `${REBOOT}, when: inventory_hostname == n`), ['n=VALUE'], { n: 'cp-2' }, ['reboot cp-2']],
  'a host in the condition of an early exit': [
    play('masters', 'meta: end_host, when: inventory_hostname != n', REBOOT),
    ['n=VALUE'],
    { n: 'cp-2' },
    ['reboot cp-2'],
  ],
  'a variable that chooses between actions': [
    play('cp-1', `${REBOOT}, when: "verb == 'reboot'"`, `shutdown: {}, when: "verb == 'off'"`),
    ['verb=VALUE'],
    { verb: 'reboot' },
    ['reboot cp-1'],
  ],
  'a check for --limit': [
    play('masters', 'assert: { that: "ansible_play_hosts_all | length == 1" }', REBOOT),
    ['ansible_limit=HOST'],
    { ansible_limit: 'cp-2' },
    ['reboot cp-2'],
  ],
  'the limit as a host pattern': [
    play('"{{ ansible_limit | default(omit) }}"', REBOOT),
    ['ansible_limit=VALUE'],
    { ansible_limit: 'cp-2' },
    ['reboot cp-2'],
  ],
  'an early exit': [
    play('worker-1, vars: { sure: false }', 'meta: end_play, when: not sure', REBOOT),
    ['sure=true'],
    { sure: 'true' },
    ['reboot worker-1'],
  ],
  'a loop over an undefined group': [
    play('cp-1', `command: "kubectl drain {{ item }}", loop: "{{ groups['old'] | default([]) }}"`),
    ['groups.old=HOST,HOST'],
    { 'groups.old': 'cp-2' },
    ['drain cp-2'],
  ],
  'a loop over the results for an undefined group': [
    play(
      'cp-1',
      `command: "echo {{ item }}", loop: "{{ groups.old | default([]) }}", register: r`,
      'command: "kubectl drain {{ item.stdout }}", loop: "{{ r.results }}"',
    ),
    ['groups.old=HOST,HOST'],
    { 'groups.old': 'cp-2' },
    ['drain cp-2'],
  ],
  'an expression without a variable': [
    play('cp-1', `command: "kubectl drain {{ 'a' | custom }}"`),
    ['EXPRESSION_2=VALUE'],
    { EXPRESSION_2: 'cp-2' },
    ['drain cp-2'],
  ],
  'command output in a loop': [
    play('cp-1', 'command: cat /etc/peer, loop: [1], register: r', 'command: "kubectl drain {{ item.stdout }}", loop: "{{ r.results }}"'),
    ['r=VALUE'],
    { r: 'cp-2' },
    ['drain cp-2'],
  ],
  'several groups': [
    play('"blue:green"', REBOOT),
    ['groups.blue=HOST,HOST', 'groups.green=HOST,HOST'],
    { 'groups.blue': 'cp-1', 'groups.green': 'cp-2' },
    ['reboot cp-1 cp-2'],
  ],
  'an attribute of a mapping': [
    play('cp-1, vars: { job: { verb: drain } }', 'command: "kubectl {{ job.verb }} {{ job.target.name }}"'),
    ['job.target.name=VALUE'],
    { 'job.target.name': 'cp-2' },
    ['drain cp-2'],
  ],
  'an attribute of a result': [
    play('cp-1', 'uri: url=https://example.com, register: reply', 'command: "kubectl drain {{ reply.json.node }}"'),
    ['reply.json.node=VALUE'],
    { 'reply.json.node': 'cp-2' },
    ['drain cp-2'],
  ],
  'the answer to a prompt': [
    play('cp-1', 'pause: prompt=Node, register: answer', 'command: "kubectl drain {{ answer.user_input }}"'),
    ['answer=VALUE'],
    { answer: 'cp-2' },
    ['drain cp-2'],
  ],
  'the result of an unsupported filter': [
    play(`cp-1, vars: { node: "{{ 'a' | custom }}" }`, DRAIN),
    ['node=VALUE'],
    { node: 'cp-2' },
    ['drain cp-2'],
  ],
};
for (const [name, [text, settings, variables, expected]] of Object.entries(CASES))
  test(`suggests a --var that resolves the unknown: ${name}`, () => {
    assert.equal(asked(text), settings);
    assert.equal(timelineOf(text, { variables }), expected);
    assert.equal(asked(text, { variables }), []);
  });

test('an equality of the name with an unknown value selects one host, and an inequality the others too', () => {
  const rebooted = (...tasks) => timelineOf(play('masters', ...tasks)).join();
  const ONE = ['inventory_hostname == n', 'n == inventory_hostname_short', 'not (inventory_hostname != n)'];
  for (const condition of ONE) assert.is(rebooted(`${REBOOT}, when: ${condition}`), 'reboot cp-1', condition);
  assert.is(rebooted('meta: end_host, when: inventory_hostname != n', REBOOT), 'reboot cp-1');
  const leader = (keywords) => [
    `uri: url=https://example.com, register: r${keywords}`,
    `${REBOOT}, when: inventory_hostname == r.json.name`,
  ];
  assert.is(rebooted(...leader(', run_once: true')), 'reboot cp-1');
  assert.is(rebooted(...leader('')), 'reboot cp-1 cp-2 cp-3');
  const ALL = ['inventory_hostname != n', 'inventory_hostname == n or force', 'inventory_hostname == item, loop: "{{ names }}"'];
  for (const condition of ALL) assert.is(rebooted(`${REBOOT}, when: ${condition}`), 'reboot cp-1 cp-2 cp-3', condition);
});

test('a task that runs only if another host is chosen asks for the choice', () => {
  const text = play(
    'cluster',
    'command: uptime, when: inventory_hostname == n',
    `${REBOOT}, when: [inventory_hostname == n, "'workers' in group_names"]`,
  );
  assert.ok(readPlaybook(text).problems.some(({ message }) => message.includes('only if another host is chosen')));
  assert.equal(asked(text), ['n=VALUE']);
});

test('a --var may name a node instead of its Ansible host', () => {
  const options = { files: { 'hosts.ini': 'box ansible_host=192.0.2.12\n' }, variables: { n: 'cp-2' } };
  assert.equal(timelineOf(play('"{{ n }}"', REBOOT), options), ['reboot cp-2']);
});

test("a playbook's only group gets the node role that the playbook's file name suggests", () => {
  assert.equal(timeline(stepsOf('reboot-control-plane.yml', play('selection', REBOOT)).steps), ['reboot cp-1 cp-2 cp-3']);
});

test('a confirmation that a check requires is assumed to be given', () => {
  const text = play('worker-1, vars: { sure: false }', 'fail: {}, when: not sure', `${REBOOT}, when: sure`);
  assert.equal(timelineOf(text), ['reboot worker-1']);
  const either = play(
    'worker-1, vars: { a: false, b: false }',
    'assert: { that: a or b }',
    'command: kubectl drain worker-1, when: a',
    REBOOT,
  );
  assert.equal(timelineOf(either), ['reboot worker-1']);
});

test('an unknown condition in the text of a command takes the disruptive branch', () => {
  const read = (text) => {
    const { steps, problems } = readPlaybook(play('cp-1', `shell: "${text}"`));
    return [...timeline(steps), ...problems.map(({ severity }) => severity)];
  };
  assert.equal(read('{% if x %} true {% else %} kubectl drain cp-2 {% endif %}'), ['drain cp-2', 'warning']);
  assert.equal(read('{% if x %} true {% elif y %} kubectl drain cp-2 {% endif %}'), ['drain cp-2', 'warning']);
  assert.equal(read('{% if x %} true {% else %} apt-get upgrade -y {% endif %}'), ['run apt-get upgrade -y cp-1', 'warning']);
  assert.is(read('{% if x %} /opt/tool {% endif %}')[0], 'run /opt/tool cp-1');
  assert.equal(read('{% if x %} kubectl wait --for=condition=Ready node/cp-2 {% endif %}'), ['info']);
  assert.equal(read('kubectl drain cp-2 {% if x %}--force{% endif %}'), ['drain cp-2', 'warning']);
});

test('a group of hosts to remove is not assumed to be the whole cluster', () => {
  const { steps, problems } = stepsOf('site.yml', play('del-master', REBOOT));
  assert.equal(steps, []);
  assert.ok(problems.some(({ advice }) => advice.includes('--var groups.del-master=')));
});

test("Kubespray's DNS handlers run only if the settings change", () => {
  const topic = 'Preinstall | propagate resolvconf to k8s components';
  const handlers = `[{ listen: "${topic}", service: name=kubelet state=restarted }]`;
  const text = play(`cp-1, handlers: ${handlers}`, `blockinfile: path=/etc/resolv.conf, notify: "${topic}"`, REBOOT);
  assert.equal([timelineOf(text), asked(text)], [['reboot cp-1'], ['DNS_CHANGED=false']]);
  assert.equal(asked(text, { variables: { DNS_CHANGED: 'false' } }), []);
  assert.equal(timelineOf(text, { variables: { DNS_CHANGED: 'true' } }), ['reboot cp-1', 'restart kubelet cp-1']);
});

test("models Kubespray's remove-node.yml", () => {
  const text = '- import_playbook: kubernetes_sigs.kubespray.remove_node\n';
  assert.equal(asked(text), ['node=VALUE']);
  assert.equal(timelineOf(text, { variables: { node: 'worker-1' } }).slice(0, 2), ['drain worker-1', 'stop kubelet worker-1']);
});

test('a --var that is used as a list has hosts as its items, not letters', () => {
  const on = (hosts) => `- { hosts: "${hosts}", tasks: [${REBOOT}] }`;
  const joined = on("{{ targets | join(',') }}");
  assert.equal(asked(joined), ['targets=VALUE']);
  assert.equal(asked(joined, { args: ['-e', 'targets=worker-1'] }), []);
  for (const hosts of [
    "{{ targets | default([]) | join(':') }}",
    '{{ targets | list }}',
    '{{ targets | first }}',
    '{{ targets[0] }}',
    '{{ groups.all | intersect(targets) }}',
    '{% for host in targets %}{{ host }},{% endfor %}',
  ])
    assert.equal(timelineOf(on(hosts), { variables: { targets: 'worker-1' } }), ['reboot worker-1'], hosts);
});

test.run();
