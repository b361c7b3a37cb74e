/** An edit of a component's configuration is applied to the known settings, or makes the verdict incomplete. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { plan, playbook, resolve, script } from './helpers.js';

const test = suite('edits of configuration');

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const KUBELET = '/var/lib/kubelet/config.yaml';
const FLAGS = 'controlPlane/apiserver/flags';
const RESTART = 'restart kube-apiserver';
const onNode = (text: string, files = {}) => script(`ssh cp-1 bash <<'SESSION'\n${text}\nSESSION`, files);
const bothRoutes = (command: string) => [onNode(command), plan({ action: 'run', command, node: 'cp-1' })];

function assertApplied(file, lines: string[], label = ''): void {
  const result = resolve(file);
  assert.equal(
    [result.lines, result.problems, result.isIncomplete],
    [lines, [], false],
    `${label}: ${result.lines.join()} ${result.problems.join()}`,
  );
}

function assertUnknown(file, lines: string[], message: RegExp): void {
  const result = resolve(file);
  assert.equal([result.lines, result.isIncomplete], [lines, true], `${message}: ${result.lines.join()} ${result.problems.join()}`);
  assert.match(result.problems.join('\n'), message);
}

test('sed and yq change the flags of a static Pod, which restarts', () => {
  const added = `${FLAGS}/goaway-chance=0.001`;
  for (const [command, set] of [
    [`sudo sed -i 's#- --service-account-issuer=api#- --service-account-issuer=new#' ${MANIFEST}`, `${FLAGS}/service-account-issuer=new`],
    [`sed -i -E 's/(--secure-port)=.*/\\1=8443/' ${MANIFEST}`, `${FLAGS}/secure-port=8443`],
    [`sed -i '/- kube-apiserver$/a\\    - --goaway-chance=0.001' ${MANIFEST}`, added],
    [
      `sed -i '/--service-account-issuer/i \\ \\ \\ \\ - --service-account-issuer=new' ${MANIFEST}`,
      `${FLAGS}/service-account-issuer=new,api`,
    ],
    [`yq -i '.spec.containers[0].command += ["--goaway-chance=0.001"]' ${MANIFEST}`, added],
    [
      `yq -i '(.spec.containers[0].command[] | select(test("^--secure-port"))) = "--secure-port=8443"' ${MANIFEST}`,
      `${FLAGS}/secure-port=8443`,
    ],
  ])
    for (const file of bothRoutes(command)) assertApplied(file, [set, RESTART], command);
});

test('an edit of a static Pod manifest that cannot be evaluated is reported, and still restarts the Pod', () => {
  for (const [command, message] of [
    [`sed -i 's/memory: 1Gi/memory: 2Gi/' ${MANIFEST}`, /^warning: .*what it changes is unknown/],
    [`sed -i '5d' ${MANIFEST}`, /what it changes is unknown/],
    [`sed -i '/- kube-apiserver$/a\\    - --audit-policy-file=/a' ${MANIFEST}`, /changes --audit-policy-file .* unknown/],
    [`sed -i "s/--secure-port=.*/--secure-port=$(cat port)/" ${MANIFEST}`, /what it changes is unknown/],
    [`cp /root/new.yaml ${MANIFEST}`, /^warning: .*what it changes is unknown/],
    [`yq -i '.spec.priority = 1' ${MANIFEST}`, /^error: .*changes spec.priority/],
  ] as const)
    assertUnknown(onNode(command), [RESTART], message);
  assertUnknown(onNode(`sed -i s/6443/8443/ ${MANIFEST}`), [`${FLAGS}/secure-port=8443`, RESTART], /what else it changes/);
});

test('a replaced manifest is compared by its simulated flags, and its other values stay out of the plan', () => {
  const kept = resolve(
    onNode(
      `cat > ${MANIFEST} <<END\nspec:\n  containers:\n  - command: [kube-apiserver, --service-account-issuer=new, --token=hunter2]\nEND`,
    ),
  );
  assert.match(kept.lines[0], /service-account-issuer"?[=:]"?new/);
  assert.ok(kept.isIncomplete);
  assert.not.match(JSON.stringify(kept.steps), 'hunter2');
  const copied = resolve(
    script(`scp new.yaml cp-1:${MANIFEST}`, { 'new.yaml': 'spec:\n  containers:\n  - command: [kube-apiserver, --secure-port=8443]\n' }),
  );
  assert.match(copied.lines[0], /secure-port"?[=:]"?8443/, copied.lines.join());
  assert.is(copied.lines[1], RESTART);
});

test('an edit of a manifest that was moved away takes effect when it is moved back', () => {
  const edit = `mv ${MANIFEST} /tmp/\nsed -i 's/--secure-port=6443/--secure-port=8443/' /tmp/kube-apiserver.yaml\nmv /tmp/kube-apiserver.yaml ${MANIFEST}`;
  assertApplied(onNode(edit), [RESTART, `${FLAGS}/secure-port=8443`, RESTART]);
  assertUnknown(onNode(edit.replace('--secure-port=6443', 'other')), [RESTART, RESTART], /what it changes is unknown/);
});

test('the kubelet loads its configuration at its next start', () => {
  const set = 'nodes/cp-1/kubelet/shutdownGracePeriod=30s';
  const edit = `sed -i 's/^shutdownGracePeriod:.*/shutdownGracePeriod: 30s/' ${KUBELET}`;
  assertApplied(onNode(`${edit}\nsystemctl restart kubelet`), [set, 'restart kubelet']);
  assertApplied(onNode(`${edit}\nreboot`), ['reboot', set]);
  for (const command of [
    `yq -i '.failCgroupV1 = false' ${KUBELET}`,
    `echo 'failCgroupV1: false' >> ${KUBELET}`,
    `echo 'failCgroupV1: false' | sudo tee -a ${KUBELET}`,
  ])
    for (const file of bothRoutes(command)) assertApplied(file, ['nodes/cp-1/kubelet/failCgroupV1=false'], command);
});

test('an unknown setting is a warning, and a malformed file an error on the control plane', () => {
  assertUnknown(onNode(`yq -i '.maxPods = 250' ${KUBELET}`), [], /^warning: .*changes maxPods/);
  assertUnknown(onNode(`yq -i '.failSwapOn = "sometimes"' ${KUBELET}`), [], /^error: .*changes failSwapOn/);
  assertUnknown(onNode(`echo 'failSwapOn: false' >> ${KUBELET}`), [], /^error: /);
  const k3s = `tee /etc/rancher/k3s/config.yaml <<END\ntoken: hunter2\nkube-apiserver-arg:\n- secure-port=8443\nEND\nsystemctl restart k3s`;
  assertUnknown(onNode(k3s), [`${FLAGS}/secure-port=8443`, 'restart k3s'], /^warning: .*replaces/);
});

test('a new server in a kubeconfig or a ConfigMap changes the endpoint of its client', () => {
  const pipeline = (object: string) => `kubectl get cm ${object} -o yaml | sed "s/10.0.0.11/$NEW/" | kubectl apply -f -`;
  for (const [object, client] of [
    ['kubeadm-config -n kube-system', 'kubeadm'],
    ['cluster-info -n kube-public', 'cluster-info'],
    ['kube-proxy -n kube-system', 'kube-proxy'],
  ]) {
    const expected = [`apiClients/${client}/endpoint=10.0.0.12:6443`];
    assertApplied(script(`NEW=10.0.0.12\n${pipeline(object)}`), expected, client);
    assertApplied(plan({ action: 'run', command: pipeline(object).replace('$NEW', '10.0.0.12') }), expected, client);
  }
  for (const command of [
    "sed -i 's#server: .*#server: https://10.0.0.13:6443#' /etc/kubernetes/kubelet.conf",
    'kubectl config set-cluster default --kubeconfig /etc/kubernetes/kubelet.conf --server https://10.0.0.13:6443',
  ]) {
    const { lines, isIncomplete } = resolve(onNode(command));
    assert.match(lines[0], '{"name":"kubelet","endpoint":"10.0.0.13:6443","nodes":["cp-1"]}', command);
    assert.not.ok(isIncomplete);
  }
});

test('a server that the inventory does not have is reported', () => {
  const { problems } = resolve(onNode("sed -i 's/10.0.0.11/api.example.com/' /etc/kubernetes/kubelet.conf"));
  assert.match(problems.join(), /^warning: .*changes clusters.0.cluster.server/);
});

test('ConfigMaps are patched and applied', () => {
  const corefile = resolve(
    script("kubectl -n kube-system get cm coredns -o yaml | sed 's/lameduck 5s/lameduck 20s/' | kubectl replace -f -"),
  );
  assert.match(corefile.lines[0], 'dns/lameduck=20s');
  assert.not.ok(corefile.isIncomplete);
  const mode = ['nodes/*/kubeProxyMode=ipvs'];
  assertUnknown(
    script(`kubectl -n kube-system patch cm kube-proxy -p '{"data":{"config.conf":"mode: ipvs"}}'`),
    mode,
    /replaces ConfigMap/,
  );
  const manifest = 'kind: ConfigMap\nmetadata: { name: kube-proxy, namespace: kube-system }\ndata:\n  config.conf: |\n    mode: ipvs\n';
  assertUnknown(script('kubectl apply -f cm.yaml', { 'cm.yaml': manifest }), mode, /replaces ConfigMap/);
  assertUnknown(script('kubectl -n kube-system edit cm kube-proxy'), [], /not simulated/);
});

test('the modules of Ansible edit in the same way', () => {
  const port = [`${FLAGS}/secure-port=8443`, RESTART];
  assertApplied(playbook(`  - lineinfile: { path: ${MANIFEST}, regexp: '--secure-port=', line: '    - --secure-port=8443' }`), port);
  assertApplied(playbook(`  - replace: { path: ${MANIFEST}, regexp: '(--secure-port)=\\d+', replace: '\\1=8443' }`), port);
  const inserted = `  - lineinfile: { path: ${MANIFEST}, insertafter: '- kube-apiserver$', line: '    - --goaway-chance=0.001' }`;
  assertApplied(playbook(inserted), [`${FLAGS}/goaway-chance=0.001`, RESTART]);
  const swap = ['nodes/cp-1/kubelet/failSwapOn=false'];
  assertApplied(playbook(`  - lineinfile: { path: ${KUBELET}, regexp: '^failSwapOn:', line: 'failSwapOn: false' }`), swap);
  const template = playbook(`  - template: { src: kubelet.j2, dest: ${KUBELET} }`, {
    'templates/kubelet.j2': 'failSwapOn: {{ 1 == 2 }}\nmaxPods: 200\n',
  });
  assertUnknown(template, swap, /^warning: .*replaces/);
  assertUnknown(playbook(`  - copy: { src: missing.yaml, dest: ${KUBELET} }`), [], /^warning: .*unknown/);
});

test('commands that apply unread configuration do not count as simulated', () => {
  for (const [command, content] of [
    ['talosctl apply-config -n cp-1 -f new.yaml --mode reboot', /machine configuration/],
    [`talhelper gencommand apply --node cp-2 --extra-flags "--mode='reboot'" | bash`, /machine configuration/],
    ['ssh cp-1 kubeadm upgrade apply v1.32.1 --patches /patches', /patches/],
    ['ssh cp-1 kubeadm upgrade apply v1.32.1 --config new.yaml', /--config/],
  ] as const) {
    const { problems, isIncomplete } = resolve(script(command));
    assert.ok(isIncomplete, command);
    assert.match(problems.join(), content);
  }
  assert.equal(resolve(script('talosctl apply-config -n w-1 -f new.yaml --mode reboot')).lines, ['reboot']);
});

test('an edit sets a feature gate of the kubelet', () => {
  for (const value of [true, false]) {
    const { lines } = resolve(onNode(`yq -i '.featureGates.NodeSwap = ${value}' ${KUBELET}\nsystemctl restart kubelet`));
    assert.equal(lines, [`nodes/cp-1/kubelet/featureGates/NodeSwap=${value}`, 'restart kubelet']);
  }
});

test.run();
