import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseInput } from '../../../src/input/read/parse.js';
import { clusterOf, planOf } from '../../kubernetes/procedure/sites.js';
import { ARN, BALANCERS, script, understood } from './balancer-sites.js';
import { runbook } from './helpers.js';

const { 'f5-bigip': F5, haproxy: HAPROXY, 'aws-nlb': NLB } = BALANCERS;
const plan = (steps) => parseInput({ file: 'plan.json', text: planOf(steps) });
const files = { 'inventory.ini': '[masters]\ncp-1\ncp-2\n[lbs]\nlb-a\n' };
const FORMS = {
  script,
  'run step': (command) => plan(command.split(/\n(?=tmsh|aws|ssh|echo)/).map((line) => ({ action: 'run', command: line }))),
  runbook: (text) => runbook('change.md', `# Change\n\n\`\`\`bash\n${text}\n\`\`\`\n`),
  playbook: (text) => runbook('site.yml', `- hosts: localhost\n  tasks:\n    - shell: ${JSON.stringify(text)}\n`, { files }),
};

function outline(file, balancer) {
  const { actions, doubts } = understood(file, clusterOf('kubeadm', { loadBalancers: [balancer] }));
  const words = ({ action, operation = action, member, to, set = {}, duration, gates }) =>
    [operation, member, to, ...Object.values(set), action === 'wait' && duration.likely, ...gates].filter(Boolean).join(' ');
  return doubts.length > 0 ? `doubt: ${doubts.join()}` : actions.flatMap((step) => (step.action === 'run' ? [] : words(step))).join('; ');
}

/** Each row is a command with its steps, or with a pattern for its doubt. */
function expectInEveryForm(balancer, rows) {
  const wrong = rows.flatMap(([command, expected]) =>
    Object.entries(FORMS).flatMap(([form, fileOf]) => {
      const found = outline(fileOf(command), balancer);
      const holds = typeof expected === 'string' ? found === expected : found.startsWith('doubt') && expected.test(found);
      return holds ? [] : `${form}: ${command} => ${found}`;
    }),
  );
  assert.is(wrong.join('\n'), '');
}

const ANY = /./;
const member = (name, state) => `tmsh modify ltm pool k8s members modify { ${name} { ${state} } }`;
const DOWN = member('cp-1:6443', 'session user-disabled state user-down');

test('tmsh changes members, nodes, connections and pools', () =>
  expectInEveryForm(F5, [
    [DOWN, 'force-offline cp-1'],
    [`ssh admin@bigip.example.com "${DOWN}"`, 'force-offline cp-1'],
    [`ssh admin@lb-a ${DOWN.replace('tmsh ', '')}`, 'force-offline cp-1'],
    ['tmsh -q modify /ltm pool /Common/k8s members modify {/Common/192.0.2.12:sun-sr-https {session user-disabled}}', 'disable cp-2'],
    [`for n in 1 2; do ${member('cp-$n:6443', 'state user-down')}; done`, 'force-offline cp-1; force-offline cp-2'],
    [member('all', 'session user-disabled'), 'disable cp-1; disable cp-2; disable cp-3'],
    ['tmsh modify ltm node cp-1 192.0.2.13 state user-down', 'force-offline cp-1; force-offline cp-3'],
    [
      'tmsh modify ltm pool k8s members delete { cp-1:6443 }\ntmsh modify ltm pool k8s members add { cp-1:6443 }',
      'remove cp-1; enable cp-1',
    ],
    ['tmsh delete /sys connection ss-server-addr 192.0.2.11', 'lb-connections cp-1'],
    ['tmsh delete sys connection cs-server-addr 192.0.2.100', 'lb-connections cp-1; lb-connections cp-2; lb-connections cp-3'],
    ['tmsh -c "modify ltm pool k8s { service-down-action reset }; save sys config"', 'configure reset; save'],
    ['ssh lb-a tmsh <<END\nmodify ltm node cp-1 session user-disabled\nsave sys config\nEND', 'disable cp-1; save'],
    [`${DOWN} && tmsh save sys config && tmsh run cm config-sync to-group pair`, 'force-offline cp-1; save; sync'],
    ['ssh lb-a tmsh run sys failover standby', 'failover'],
    ['tmsh run sys failover standby device lb-b.example.com traffic-group traffic-group-1', 'failover lb-b'],
    ['tmsh show sys failover\nssh lb-a tmsh list ltm pool k8s | grep user-down\nssh lb-a tmsh save sys config', 'save'],
  ]));

test('what tmsh names must be understood, and be in the input', () =>
  expectInEveryForm(F5, [
    [DOWN.replace('k8s', 'web'), /with the pool web/],
    [DOWN.replace('k8s', '/Other/k8s'), /with the pool/],
    [DOWN.replace('cp-1', 'w-1'), /no member .Common.w-1/],
    [DOWN.replace('6443', '443'), /port 443/],
    [DOWN.replace('cp-1', '$WHICH'), ANY],
    [`ssh w-1 ${DOWN}`, /not a host of api/],
    [`${DOWN} monitor none`, ANY],
    [member('cp-1:6443', 'ratio 3'), ANY],
    ['tmsh modify ltm pool k8s service-down-action reject', ANY],
    ['tmsh delete sys connection ss-server-addr 192.0.2.11 cs-client-addr 192.0.2.21', ANY],
    ['tmsh delete sys connection ss-server-port 6443', ANY],
    ['tmsh delete sys connection', ANY],
    ['tmsh delete sys connection protocol tcp', ANY],
    ['tmsh run cm config-sync from-group pair', ANY],
    ['tmsh -c "show sys version; load sys config"', ANY],
    ['ssh $BIGIP modify ltm virtual api disabled', ANY],
    ['ssh lb-a tmsh modify ltm virtual api disabled', ANY],
  ]));

test('tmsh looks a name up in the current folder only', () => {
  const members = [1, 2, 3].map((n) => ({ node: `cp-${n}`, fullPath: `/prod/cp-${n}`, routeDomain: '2', port: 6443 }));
  const statement = DOWN.replace('tmsh ', '');
  expectInEveryForm({ ...F5, pool: '/prod/k8s', members }, [
    [`tmsh -c "cd /prod; ${statement}"`, 'force-offline cp-1'],
    [`tmsh -c "cd ..; cd prod/; ${statement}"`, 'force-offline cp-1'],
    [`ssh lb-a "cd /prod; ${statement}"`, 'force-offline cp-1'],
    [DOWN.replace('k8s', '/prod/k8s').replace('cp-1', '/prod/cp-1'), 'force-offline cp-1'],
    [DOWN.replace('k8s', '/prod/k8s'), /no member .Common.cp-1/],
    [`tmsh cd /prod\n${DOWN}`, /with the pool k8s/],
    ['tmsh delete sys connection ss-server-addr 192.0.2.11%2', 'lb-connections cp-1'],
    ['tmsh delete sys connection ss-server-addr 192.0.2.11', /no member/],
    ['tmsh delete sys connection ss-server-addr cp-1%2', ANY],
  ]);
});

const SOCAT = 'socat stdio /var/run/haproxy.sock';

test("socat and nc send commands to HAProxy's runtime API", () =>
  expectInEveryForm({ ...HAPROXY, otherAdminSockets: ['*:9999', '127.0.0.1:9997'] }, [
    [`echo "disable server k8s/s1; shutdown sessions server k8s/s1" | sudo ${SOCAT}`, 'force-offline cp-1; lb-connections cp-1'],
    [`echo "set server k8s/s1 state drain" | ssh lb-a sudo ${SOCAT}`, 'disable cp-1'],
    [`for h in lb-a lb-b; do ssh $h "echo 'enable server k8s/s2' | ${SOCAT}"; done`, 'enable cp-2; enable cp-2'],
    ['nc -U /run/haproxy.sock <<< "set weight k8s/s1 0; enable server k8s/s1"', 'disable cp-1; enable cp-1'],
    ['printf "%s\\n" "disable server k8s/s3" | nc -w 2 lb-a 9999', 'force-offline cp-3'],
    [`echo "show stat" | ssh lb-a ${SOCAT} | cut -d, -f1,2,18`, ''],
    [`echo "disable server k8s/cp-1" | ${SOCAT}`, /no member cp-1/],
    ['echo "disable server k8s/s1" | socat stdio /run/other.sock', /admin socket/],
    ['echo "disable server k8s/s1" | socat stdio tcp4-connect:lb-b:9998', /admin socket/],
    ['echo "disable server k8s/s1" | nc lb-a 9997', /admin socket/],
    [`echo "disable server k8s/s1" | ssh -n lb-a ${SOCAT}`, ANY],
    [`echo "show stat; disable frontend k8s" | ${SOCAT}`, ANY],
    [`ssh lb-a "echo 'set maxconn global 1' | ${SOCAT}"`, ANY],
    [`ssh $LB "echo 'set maxconn global 1' | ${SOCAT}"`, ANY],
    [`${SOCAT} < commands.txt`, ANY],
  ]));

const elb = (verb, rest) => `aws elbv2 ${verb} --target-group-arn ${ARN} ${rest}`;

test('aws elbv2 changes targets and attributes', () =>
  expectInEveryForm(NLB, [
    [elb('deregister-targets', '--targets Id=i-01,Port=6443 Id=i-02 --region eu-west-1'), 'disable cp-1; disable cp-2'],
    [elb('register-targets', `--targets '[{"Id":"i-03","Port":6443}]'`), 'enable cp-3'],
    [elb('wait target-in-service', '--targets Id=i-01'), 'enable cp-1 lb-member-up'],
    [elb('modify-target-group-attributes', '--attributes Key=deregistration_delay.timeout_seconds,Value=30'), 'configure 30s'],
    [
      elb('modify-target-group-attributes', '--attributes Key=deregistration_delay.connection_termination.enabled,Value=true'),
      'configure true',
    ],
    [elb('modify-target-group-attributes', '--attributes Key=deregistration_delay.connection_termination.enabled,Value=yes'), ANY],
    [elb('modify-target-group', '--unhealthy-threshold-count 3'), 'configure 3'],
    [elb('describe-target-health', ''), ''],
    [elb('deregister-targets', '--targets Id=i-01 Id=i-09'), /no member i-09/],
    [elb('deregister-targets', '--targets Id=i-01 --generate-cli-skeleton'), ANY],
    [elb('modify-target-group-attributes', '--attributes Key=proxy_protocol_v2.enabled,Value=true'), ANY],
  ]));

test('a target with a port override is matched only with that port', () =>
  expectInEveryForm({ ...NLB, memberPort: 443 }, [
    [elb('deregister-targets', '--targets Id=i-01,Port=6443'), 'disable cp-1'],
    [elb('deregister-targets', '--targets Id=i-01'), /no member i-01/],
  ]));

test('the modules of Ansible are read as their commands', () => {
  const read = (balancer, task) => outline(runbook('site.yml', `- hosts: cp-1\n  tasks:\n    - { ${task} }\n`, { files }), balancer);
  const f5 = (module, args) =>
    read(F5, `f5networks.f5_modules.${module}: { ${args}, provider: { server: lb-a, password: x } }, delegate_to: localhost`);
  const haproxy = (args) => read(HAPROXY, `community.general.haproxy: { host: s1, ${args} }, delegate_to: lb-a`);
  const own = 'pool: k8s, name: "{{ inventory_hostname }}", port: 6443';
  assert.is(f5('bigip_pool_member', `${own}, state: forced_offline`), 'force-offline cp-1');
  assert.is(f5('bigip_pool_member', `${own}, state: absent`), 'remove cp-1');
  assert.is(f5('bigip_pool_member', own), 'enable cp-1; enable cp-1');
  assert.is(f5('bigip_node', 'name: cp-2, state: offline'), 'force-offline cp-2');
  assert.is(f5('bigip_command', 'commands: [tmsh delete sys connection ss-server-addr 192.0.2.11]'), 'lb-connections cp-1');
  assert.is(f5('bigip_configsync_action', 'device_group: pair, sync_device_to_group: true'), 'sync');
  assert.is(read(F5, 'bigip_node: { name: cp-1, state: disabled, provider: "{{ secret }}" }, connection: local'), 'disable cp-1');
  for (const more of ['partition: other', 'ratio: 2', 'replace_all_with: true'])
    assert.match(f5('bigip_pool_member', `${own}, ${more}`), /^doubt/);
  assert.is(haproxy('state: disabled, shutdown_sessions: yes'), 'force-offline cp-1; lb-connections cp-1');
  assert.is(haproxy('state: drain, backend: k8s'), 'disable cp-1');
  assert.is(haproxy('state: enabled, wait: true'), 'enable cp-1');
  for (const more of ['socket: /run/stats', 'health: true', 'drain: true, wait: true'])
    assert.match(haproxy(`state: disabled, ${more}`), /^doubt/);
});

test('$NODE is the member of each node of a step or a loop', () => {
  const step = { action: 'run', command: member('$NODE:6443', 'state user-down') };
  assert.is(outline(plan([{ ...step, nodes: ['cp-1', 'cp-2'] }]), F5), 'force-offline cp-1; force-offline cp-2');
  assert.is(outline(plan([{ each: { role: 'control-plane' }, steps: [step] }]), F5), 'force-offline');
  const saved = { action: 'run', command: 'tmsh modify ltm node $NODE state user-down && tmsh save sys config' };
  assert.is(outline(plan([{ each: { role: 'control-plane' }, steps: [saved] }]), F5), 'force-offline; save');
  assert.match(outline(plan([{ each: { nodes: ['cp-1', 'w-1'] }, steps: [step] }]), F5), 'no member /Common/w-1');
});

test('a playbook delegates the command to the load balancer', () => {
  const text = `- hosts: masters
  serial: 1
  tasks:
    - command: "${member('{{ inventory_hostname }}:6443', 'state user-down')}"
      delegate_to: lb-a
    - reboot:
`;
  const file = runbook('site.yml', text, { files });
  assert.match(outline(file, F5), /^force-offline cp-1; reboot[^;]*; force-offline cp-2; reboot/);
});

test.run();
