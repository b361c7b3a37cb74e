/** A value is known, one of a few, or unknown, and a report says where the values of its steps come from. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { premortem } from '../../../cli/premortem.js';
import { lintPlan, runOnPlan } from '../../../pairs/judge.js';
import { entriesFor, planOf, printed, script, withEntries } from './plans.js';
import { long, longExcept } from '../../../long.js';

const lint = (...lines) => lintPlan(planOf(script(...lines)));
const messagesOf = ({ concerns }) => concerns.map(({ message }) => message).join('\n');

const WEEKDAY = '[ "$(date +%u)" -lt 6 ]';
const either = (name, yes, no) => `if ${WEEKDAY}; then ${name}=${yes}; else ${name}=${no}; fi`;
const DELETE = 'kubectl -n shop delete pod $pods';
const maintain = (node) =>
  [
    `kubectl drain ${node} --ignore-daemonsets --timeout=10m`,
    `ssh ${node} sudo systemctl reboot || true`,
    `kubectl wait node/${node} --for=condition=Ready=Unknown --timeout=5m`,
    `kubectl wait node/${node} --for=condition=Ready --timeout=20m`,
    `kubectl uncordon ${node}`,
  ].join('\n');

long(test)('a step is judged for each of its values, and a harm names the value', () => {
  for (const choice of [either('pods', 'web-1', '--all'), either('pods', '--all', 'web-1')]) {
    const outcome = lint(choice, DELETE);
    assert.is(outcome.verdict, 'do-not-start');
    assert.match(messagesOf(outcome), 'if pods is --all, all connections to shop/web fail');
  }
  assert.is(lint(either('pods', 'web-1', 'web-2'), DELETE).status, 0);
});

test('no output calls a step harmless that does harm in another branch', () => {
  const plan = planOf(script(either('pods', 'web-1', '--all'), DELETE));
  const flat = (text) => text.replace(/\s+/g, ' ');
  const ticket = flat(printed(plan, '-f', 'ticket'));
  assert.match(ticket, 'DO NOT START: if pods is --all,');
  assert.not.match(ticket, 'no impact');
  const simulated = flat(runOnPlan(plan, ['simulate'], premortem).stdout);
  assert.match(simulated, 'delete: if pods is --all, all connections to shop/web fail');
  assert.not.match(simulated, 'no impact predicted');
  assert.match(flat(runOnPlan(plan, ['import'], premortem).stdout), 'the plan has the steps of only one of its branches');
});

for (const [command, sibling] of [
  ['crictl rmi --all', 'crictl rmi --prune'],
  ['chmod 755 /etc/ssh/ssh_host_rsa_key', 'chmod 755 /usr/local/bin/report'],
])
  test(`${command} is a question, and ${sibling} is none`, () => {
    const [asked, passed] = [command, sibling].map((one) => lint(`ssh worker-1 sudo ${one}`));
    assert.equal([asked.verdict, passed.status], ['incomplete', 0]);
  });

test('--var settles such a value, unless the script starts from it', () => {
  const given = (...lines) => lintPlan(planOf(script(...lines), ['--var', 'pods=web-1'])).status;
  assert.is(given(either('pods', 'web-1', '--all'), DELETE), 0);
  assert.is(given('pods=${pods:-web-2}', `if ${WEEKDAY}; then pods=--all; fi`, DELETE), 1);
});

const rulesOf = ({ concerns }) => concerns.map(({ rule }) => rule);
/** The second branch also maintains another node, which makes it the plan. */
const besidePlan = (own, shared) => [
  `if ${WEEKDAY}; then flag=${own}; more=; else flag=${shared}; more=worker-3; fi`,
  'for n in worker-1 $more; do',
];
const withFlag = maintain('$n').replace('10m', '10m $flag');

long(test)('a warning of another branch is reported once, also beside another warning at its line', () => {
  for (const shared of ['--force', '--grace-period=0', '--disable-eviction']) {
    const rules = rulesOf(lint(...besidePlan('--disable-eviction', shared), withFlag, 'done'));
    assert.is(rules.filter((rule) => rule === 'drain/ignores-budgets').length, 1, shared);
  }
});

test('another branch that leaves a node cordoned is reported, unless it exits with a failure', () => {
  const reportOf = (...lines) =>
    printed(planOf(script(either('node', 'worker-1', 'worker-2'), 'kubectl cordon $node', ...lines)), '-f', 'json');
  assert.match(reportOf('kubectl uncordon worker-1'), 'plan/left-cordoned');
  assert.not.match(reportOf('[ $node = worker-1 ] || exit 1', 'kubectl uncordon $node'), 'plan/left-cordoned');
});

long(test)('an upgrade in another branch is judged by the rules about versions', () => {
  const upgrade = 'ssh worker-1 "sudo apt-get install -y kubelet=$version && sudo systemctl restart kubelet"';
  const outcome = lint(either('version', '1.35.6-1.1', '1.37.0-1.1'), maintain('worker-1').replace(/^ssh.*/m, `${upgrade}\n$&`));
  assert.match(messagesOf(outcome), /^if version is 1\.37\.0/m);
  assert.ok(rulesOf(outcome).includes('kubelet/newer-than-apiserver'));
});

long(test)('a harm of another branch counts although the plan has a milder one', () => {
  const choice = `if ${WEEKDAY}; then pods=--all; more=; else pods='-l app=api'; more=worker-3; fi`;
  assert.match(messagesOf(lint(choice, DELETE, 'for n in $more; do', maintain('$n'), 'done')), 'all connections to shop/web fail');
});

test('routine work in the plan does not cover other work of a branch at its line', () => {
  const choice = `if ${WEEKDAY}; then verb='remove nfs-common'; more=; else verb=upgrade; more=worker-3; fi`;
  const work = maintain('$n').replace('\nssh', '\nssh $n sudo apt-get -y $verb\nssh');
  assert.is(lint(choice, 'for n in worker-1 $more; do', work, 'done').verdict, 'incomplete');
});

test('unknown work in another branch is a doubt', () => {
  assert.match(messagesOf(lint(either('program', 'true', '/opt/harden'), maintain('worker-1'), 'ssh worker-2 $program')), 'not simulated');
});

test('a branch that does the same work without its drain is judged too', () => {
  const undrained = maintain('worker-1').split('\n').slice(1).join('\n');
  assert.is(lint(`if ${WEEKDAY}; then`, maintain('worker-1'), 'else', undrained, 'fi').status, 1);
});

long(test)('an acceptance of unknown work covers the value of each branch', () => {
  const text = script(either('level', 'basic', 'strict'), 'ssh worker-1 /opt/harden $level');
  const accepted = withEntries(entriesFor(planOf(text)));
  const statusOf = (edited) => lintPlan(planOf(edited, [], 'plan.sh', accepted)).status;
  assert.equal([text, text.replace('basic', 'wipe'), text.replace('strict', 'wipe')].map(statusOf), [0, 1, 1]);
});

test('a branch ends where a required value is empty, and its commands do not follow those of the plan', () => {
  const backup = ['ssh cp-1 tar czf /tmp/etc.tgz /etc', 'ssh cp-1 mv /tmp/etc.tgz /var/backups/'];
  assert.is(messagesOf(lint(...backup, either('node', 'worker-1', "''"), ': "${node:?}"', maintain('"$node"'))), '');
});

test('only the output of date makes the name of a copy new', () => {
  for (const command of ['aws s3 cp state.json s3://shop/@.json', "ssh worker-1 'journalctl -u kubelet >/srv/@.log'"]) {
    const statusWith = (name) =>
      lint(
        maintain('worker-1'),
        command.replace('@', () => name),
      ).status;
    assert.equal(['$(date +%F)', '$(cat /etc/name)'].map(statusWith), [0, 1], command);
  }
});

long(test)('a value with too many sources stays unknown', () => {
  const counts = Array.from({ length: 5 }, (_, index) => `if [ -f /run/zone-${index} ]; then count=$((count + 1)); fi`);
  const outcome = lint('count=4', ...counts, 'kubectl -n shop scale deployment/web --replicas=$count');
  assert.is(outcome.verdict, 'incomplete');
});

const NODES = 'worker-1 worker-2 worker-3 worker-4';
const collected = (...work) => [
  'todo=()',
  `for n in ${NODES}; do`,
  'if ssh $n test -f /run/reboot-required; then todo+=($n); fi',
  'if ssh $n test -f /run/maintenance; then todo+=($n); fi',
  'done',
  ...work,
];

long(test)('a collected list of nodes passes if they take turns, however many lists there can be', () => {
  assert.is(messagesOf(lint(...collected('for n in "${todo[@]}"; do', maintain('$n'), 'done'))), '');
});

test('it is a doubt if the nodes of such a list are out of service together', () => {
  const outcome = lint(...collected('for n in "${todo[@]}"; do kubectl drain $n --ignore-daemonsets --timeout=10m; done'));
  assert.match(messagesOf(outcome), 'only some combinations of its branches are simulated');
});

test('in a code block or a task, a value that differs between branches is unknown', () => {
  const text = `${either('pods', 'web-1', '--all')}; ${DELETE}`;
  const task = `- hosts: localhost\n  tasks:\n    - shell: |\n        ${text}\n`;
  assert.is(lintPlan(planOf(`# Plan\n\n\`\`\`sh\n${text}\n\`\`\`\n`, [], 'plan.md')).status, 1);
  assert.is(lintPlan(planOf(task, [], 'plan.yml')).status, 1);
});

const MAY_BE_ALL = {
  'a loop over unknown lines': ['pods=--all', 'while read -r line; do pods=web-1; done </etc/list', DELETE],
  'a loop over an unknown list': ['pods=--all', 'for x in $(curl -s https://cmdb.example); do pods=web-1; done', DELETE],
  'a poll that gives up': [
    'pods=--all',
    'for i in 1 2 3; do if curl -fs https://a.example; then pods=web-1; break; fi; sleep 5; done',
    DELETE,
  ],
  'a refused connection': ['pods=web-1', 'ssh worker-1 true || pods=--all', DELETE],
  'a handler of a refused connection': ['pods=web-1', 'ssh worker-1 true || kubectl -n shop delete pod --all', DELETE],
  'an alternative value': [`${WEEKDAY} && dry=1`, 'kubectl -n shop delete pod --all ${dry:+--dry-run=client}', maintain('worker-1')],
  'a test whether a variable is set': [`${WEEKDAY} && dry=1`, '[ -v dry ] || kubectl -n shop delete pod --all', maintain('worker-1')],
};

for (const [name, lines] of Object.entries(MAY_BE_ALL))
  longExcept(test, ['a loop over unknown'])(`${name} is not taken for its harmless outcome`, () => assert.is(lint(...lines).status, 1));

const onServers = (...waits) => [
  'for n in cp-1 cp-2 cp-3; do',
  'kubectl drain $n --ignore-daemonsets',
  'ssh $n sudo reboot || true',
  ...waits,
  'kubectl uncordon $n',
  'done',
];
const READYZ = 'https://$n:6443/readyz';

long(test)('a wait with an unknown limit is a doubt if the script goes on after it', () => {
  const loop = (leave) => `i=0; until curl -fsk ${READYZ}; do i=$((i + 1)); [ $i -lt $MAX ] || ${leave}; sleep 5; done`;
  assert.match(messagesOf(lint(...onServers('sleep 60', loop('break')))), 'when this loop gives up is unknown');
  assert.is(lint(...onServers('sleep 60', loop('exit 1'))).status, 0);
});

long(test)('a wait gives up in the state in which it counts', () => {
  const code = `code=$(curl -sk -o /dev/null -w '%{http_code}' ${READYZ} || true)`;
  const loop = `i=0; while true; do ${code}; [ $code = 200 ] && break; [ $code = 500 ] && i=$((i + 1)); [ $i -gt 1 ] && break; sleep 5; done`;
  assert.is(lint(...onServers('sleep 60', loop)).verdict, 'do-not-start');
});

test('a wait for the API server counts although one for the Node follows it', () => {
  const wait = (condition) => `kubectl wait node/$n --for=condition=${condition} --timeout=20m`;
  const plan = planOf(script(...onServers(wait('Ready=Unknown'), `until curl -fsk ${READYZ}; do sleep 5; done`, wait('Ready'))));
  assert.match(runOnPlan(plan, ['import'], premortem).stdout, 'gate: [apiserver-ready, node-ready]');
});

test('a pod that has left Pending need not be ready', () => {
  const wait = 'while kubectl -n shop get pods | grep -q Pending; do sleep 2; done';
  assert.is(lint('for pods in api-0 api-1; do', DELETE, wait, 'done').status, 1);
});

test('a fact that may not have been set does not replace its default', () => {
  const playbook = `- hosts: localhost
  tasks:
    - { command: date +%u, register: day }
    - { set_fact: { pods: web-1 }, when: day.stdout | int < 6 }
    - command: kubectl -n shop delete pod {{ pods | default('--all') }}
`;
  assert.is(lintPlan(planOf(playbook, [], 'plan.yml')).status, 1);
});

test('the name of a variable that is not set protects nothing', () => {
  for (const name of ['EXTRA', 'EXTRA_ARGS', 'DRY_RUN']) assert.is(lint(`kubectl -n shop delete pod web-1 $${name}`).verdict, 'incomplete');
});

const WITH_DEFAULTS = script(
  'echo "${GREETING:-hello}"',
  'timeout=${TIMEOUT:-10m}',
  maintain('worker-1').replace('10m', '$timeout'),
  'kubectl -n shop delete pod --all --dry-run=${MODE:-client}',
  'if [ "${PURGE:-no}" = yes ]; then kubectl -n shop delete pod web-1; fi',
);

long(test)('every format states the defaults that a step uses, and they are no doubt', () => {
  const plan = planOf(WITH_DEFAULTS);
  assert.match(printed(plan), /^Linted with its defaults: TIMEOUT=10m MODE=client PURGE=no$.*NO IMPACT PREDICTED/ms);
  for (const format of ['markdown', 'html', 'ticket', 'json']) assert.match(printed(plan, '-f', format), 'MODE=client', format);
  assert.match(printed(planOf(WITH_DEFAULTS, ['--var', 'MODE=server'])), /defaults: TIMEOUT=10m PURGE=no$/m);
});

test('a default that is a credential is not stated', () => {
  const plan = planOf(script('TOKEN=${API_TOKEN:-Qz8xTr4mVb2n}', 'kubectl --token "$TOKEN" cordon worker-1', 'kubectl uncordon worker-1'));
  for (const format of ['pretty', 'markdown', 'html', 'json']) assert.not.match(printed(plan, '-f', format), 'Qz8xTr4mVb2n', format);
});

const LOOKUP = `curl -fsS https://cmdb.example/members | awk '$3 == "cp-3" {print $1}'`;
const LOOKUPS = {
  'an assignment': ['plan.sh', script(`ID=$(${LOOKUP})`, 'etcdctl member remove "$ID"')],
  'a substitution': ['plan.sh', script(`etcdctl member remove "$(${LOOKUP})"`)],
  'a function': ['plan.sh', script('id_of() { curl -fsS "https://cmdb.example/$1"; }', 'ID=$(id_of cp-3)', 'etcdctl member remove "$ID"')],
  'a loop over a pipe': ['plan.sh', script(`${LOOKUP} | while read -r id; do etcdctl member remove "$id"; done`)],
  'a file': ['plan.sh', script(`${LOOKUP} >/tmp/id`, 'etcdctl member remove "$(cat /tmp/id)"')],
  'a registered result': [
    'plan.yml',
    `- hosts: localhost
  tasks:
    - { command: curl -fsS https://cmdb.example/cp-3, register: found }
    - set_fact: { id: "{{ found.stdout }}" }
    - command: etcdctl member remove {{ id }}
`,
  ],
};

for (const [name, [file, text]] of Object.entries(LOOKUPS))
  test(`an acceptance ends if the lookup in ${name} changes`, () => {
    const accepted = withEntries(entriesFor(planOf(text, [], file)));
    const statusOf = (edited) => lintPlan(planOf(edited, [], file, accepted)).status;
    assert.equal([statusOf(`${text}# Reviewed\n`), statusOf(text.replace('cp-3', 'cp-2'))], [0, 1]);
  });

test.run();
