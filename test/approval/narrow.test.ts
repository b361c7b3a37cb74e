import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, DATA, drainable, drainCommand, type Files, filesOf, json, run } from '../engine/decision/cluster.js';
import { pasted, STRICT } from './accepting.js';
import { long } from '../long.js';

const test = suite('approval: narrow acceptances');

const withScript = (script: string, more: Files = {}, apps = []): Files => ({
  ...filesOf(apps),
  'premortem.yaml': `${STRICT}plans: [plan.sh]\n`,
  'plan.sh': `#!/bin/bash\n${script}\n`,
  ...more,
});
const accepted = (files: Files) => pasted(files, run(files, 'lint').stdout);
const replaced = (files: Files, from: string, to: string): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, name === 'premortem.yaml' ? text : text.replaceAll(from, to)]));
const edited = (files: Files, from: string, to: string): Files => ({ ...replaced(files, from, to), 'cluster.json': files['cluster.json'] });
const textOf = (files: Files, ...args: string[]) => run(files, 'lint', ...args).stdout.replaceAll(/\s+(?:# )?/g, ' ');

const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: coredns, namespace: kube-system }\ndata: { Corefile: OLD }\n';

for (const [what, script, more] of [
  ['an applied here-document', `kubectl apply -f - <<EOF\n${CONFIG_MAP}EOF`],
  ['an applied folder', 'kubectl apply -f dns', { 'dns/map.yaml': CONFIG_MAP }],
  [
    'the base of a kustomization',
    'kubectl apply -k prod',
    { 'prod/kustomization.yaml': 'resources:\n- ../base\n', 'base/Corefile': 'OLD' },
  ],
  ['a binary file', 'scp bios.bin worker-1:/tmp/x\nssh worker-1 fwctl load /tmp/x', { 'bios.bin': '\0\0OLD' }],
  ['an imported module', 'python3 main.py', { 'main.py': 'import helper\n', 'helper.py': 'run("OLD")\n' }],
  ['a called script', 'ssh worker-1 bash -s < tune.sh', { 'tune.sh': '#!/bin/sh\nfwctl OLD\n' }],
  ['a sourced variable', '. ./settings\nssh worker-1 fwctl "$MODE"', { settings: 'MODE=OLD\n' }],
  ['a redirected file', 'ssh worker-1 fwctl < job', { job: 'OLD\n' }],
  ['the start of a pipeline', 'curl -s https://example.org/OLD |\n  ssh worker-1 fwctl'],
  ['the source of a variable', 'image=$(curl -s https://example.org/OLD)\nssh worker-1 fwctl "$image"'],
  ['the source of an exported variable', 'export IMAGE=$(curl -s https://example.org/OLD)\nfwctl apply'],
  ['the working directory', 'cd /srv/OLD\nfwctl apply'],
  ['a host outside the cluster', 'ssh nfs-OLD fwctl apply'],
  ['a version', 'ssh worker-1 fwctl install 2.OLD.1'],
] as const)
  test(`the acceptance of unknown work ends with an edit of ${what}`, () => {
    const files = accepted(withScript(script, more));
    assert.match(textOf(files), /ONLY ACCEPTED RISKS: \d steps? that/);
    assert.is(run(files, 'lint').status, 0);
    assert.is(run(edited(files, 'OLD', 'NEW'), 'lint').status, 1);
  });

for (const [where, script, more] of [
  ['an option', 'ssh worker-1 fwctl --password VALUE'],
  ['a variable', 'export BMC_PASSWORD=VALUE\nfwctl login "$BMC_PASSWORD"'],
  ['a file of its own', 'fwctl --password-file login', { login: 'VALUE\n' }],
  ['a configuration', 'fwctl -c fw.ini', { 'fw.ini': 'user = admin\npassword = VALUE\n' }],
  ['a container', 'fwctl -f s.tpl', { 's.tpl': 'env:\n- name: DB_PASSWORD\n  value: VALUE\n' }],
  ['a Secret', 'fwctl -f s.tpl', { 's.tpl': 'apiVersion: v1\nkind: Secret\nstringData:\n  db: VALUE\n' }],
] as const)
  test(`an id does not depend on a credential in ${where}`, () => {
    const idsWith = (value: string) =>
      json(edited(withScript(script, more), 'VALUE', value), 'lint').findings.flatMap(({ doubt = [] }) => doubt);
    assert.is(idsWith('hunter2').length, 1);
    assert.equal(idsWith('hunter2'), idsWith('correct-horse9'));
  });

const ROLL = `for n in worker-1 worker-2; do\n${drainCommand('$n')}\nssh $n fwctl apply\nkubectl uncordon $n\ndone`;

long(test)('a drain whose failure is ignored ranks between a checked drain and none', () => {
  const scripts = [`set -e\n${ROLL}`, ROLL, ROLL.replace(drainCommand('$n'), 'kubectl cordon $n')].map((text) => withScript(text));
  const lapses = scripts
    .map((files) => accepted(files))
    .map((files) => scripts.map((now) => textOf({ ...files, 'plan.sh': now['plan.sh'] }).includes('its nodes are not drained')));
  assert.equal(lapses, [
    [false, true, true],
    [false, false, true],
    [false, false, false],
  ]);
});

long(test)('other node names and a narrower use stay accepted, and a lapse names its entry and the difference', () => {
  const files = accepted(withScript(`set -e\n${ROLL}`));
  assert.is(run(replaced(files, 'worker-', 'ip-10-0-0-'), 'lint').status, 0);
  const undrained = edited(files, drainCommand('$n'), 'kubectl cordon $n');
  const line = files['premortem.yaml'].split('\n').findIndex((text) => text.includes('doubt:')) + 1;
  assert.match(textOf(undrained), `The entry at premortem.yaml:${line} no longer applies: its nodes are not drained.`);
  const wider = accepted({ ...undrained, 'premortem.yaml': withScript('')['premortem.yaml'] });
  assert.is(run({ ...wider, 'plan.sh': files['plan.sh'] }, 'lint').status, 0);
});

const PINNED = [app('shop/billing', [1], { spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } })];
const DRAIN = drainCommand('worker-1');
const scale = (replicas: number) => `kubectl -n shop scale deploy/billing --replicas=${replicas}`;

long(test)('the entries that waves prints also accept its plan, its script and its next wave', () => {
  const files = { ...filesOf([app('shop/worker', [1, 1], { service: false })]), 'premortem.yaml': STRICT };
  const refused = run(files, 'waves', 'cluster.json');
  assert.is(refused.status, 1);
  assert.match(refused.stdout, 'rule: workload/replicas-on-one-node, plan: generated, finding:');
  const settled = pasted(files, `ignores:\n${refused.stdout.match(/^ {2}- \{.*\n/gm).join('')}`);
  for (const [form, file] of Object.entries({ plan: 'plan.yaml', shell: 'plan.sh' })) {
    const emitted = run(settled, 'waves', 'cluster.json', '--emit', form).stdout;
    assert.match(textOf({ ...settled, [file]: emitted }, file, 'cluster.json'), 'ONLY ACCEPTED RISKS');
  }
  const next = run(settled, 'waves', 'worker-1', '--next', '--since', 'cluster.json', '--current', 'cluster.json');
  assert.is(next.status, 0, next.stderr);
  assert.match(next.stdout, 'worker-1');
});

long(test)('until-node-returns accepts the absence of a node, and no other outage', () => {
  const option = 'shop/billing=until-node-returns';
  assert.equal(drainable(filesOf(PINNED), 'worker-1').tolerate, [option]);
  assert.is(drainable(filesOf(PINNED), 'worker-1', '--tolerate', option).result, 'safe');
  assert.is(run(filesOf(PINNED, { failOn: 'review-first' }), 'waves', 'cluster.json').status, 1);
  assert.match(
    run(filesOf(PINNED, { failOn: 'review-first' }), 'waves', 'cluster.json', '--tolerate', option).stdout,
    'ONLY ACCEPTED RISKS',
  );
  const statusOf = (...lines: string[]) => run(withScript(lines.join('\n'), {}, PINNED), 'lint', '--tolerate', option).status;
  assert.is(statusOf(DRAIN, 'sleep 600', 'kubectl uncordon worker-1'), 0);
  assert.is(statusOf(DRAIN), 1);
  assert.is(statusOf(DRAIN, 'kubectl delete node worker-1'), 1);
  assert.is(statusOf(scale(0), 'sleep 600', scale(1)), 1);
  assert.is(statusOf(DRAIN, scale(0), 'kubectl uncordon worker-1', 'sleep 600', scale(1)), 1);
});

test('an accepted harm survives a milder one, and ends with a longer one, an endless one or a loss', () => {
  const files = accepted(withScript(`${DRAIN}\nsleep 600\nkubectl uncordon worker-1`, {}, PINNED));
  assert.equal(json(files, 'lint').verdict, { code: 'no-impact-predicted', reasons: ['1 outage'], accepted: { outage: 1 } });
  assert.is(run(edited(files, '600', '60'), 'lint').status, 0);
  assert.match(textOf(edited(files, '600', '1200')), /no longer applies: it accepts 1\dm of downtime, and the plan needs 2\dm/);
  assert.is(run(edited(files, 'uncordon', 'delete node'), 'lint').status, 1);
  assert.is(run({ ...files, ...filesOf([app('shop/billing', [1], { spec: DATA })]) }, 'lint').status, 1);
});

test('an entry for one cluster does not accept the same harm in another', () => {
  const { 'cluster.json': cluster, ...rest } = withScript(`${DRAIN}\nkubectl uncordon worker-1`, {}, PINNED);
  const files = { ...rest, 'test/cluster.json': cluster, 'prod/cluster.json': cluster };
  const lint = (own: Files, name: string) => run(own, 'lint', 'plan.sh', '--inventory', name);
  const forTest = pasted(files, lint(files, 'test').stdout);
  assert.equal([lint(forTest, 'test').status, lint(forTest, 'prod').status], [0, 1]);
});

const RULE =
  "severity: warning\nconfidence: high\nfor: { step: step }\nwhen: step.action == 'cordon'\nsay: cordons\nwhy: It is ours.\nfix: Do not.\nsources: [x]\n";

for (const [meaning, released, strict] of [
  ['', 'review-first', 'review-first'],
  ['harm', 'review-first', 'review-first'],
  ['doubt', 'incomplete', 'incomplete'],
  ['advice', 'no-impact-predicted', 'no-impact-predicted'],
])
  test(`a custom rule with ${meaning ? `the meaning ${meaning}` : 'no meaning'} gives ${released}, and ${strict} under review-first`, () => {
    const files = withScript('kubectl cordon worker-1\nkubectl uncordon worker-1', {
      'own/team/cordon/rule.yaml': `${RULE}${meaning && `meaning: ${meaning}`}`,
    });
    files['premortem.yaml'] += 'rules: [own]\n';
    const results = [json(files, 'lint', '--fail-on', 'error'), json(files, 'lint')].flatMap(({ status, verdict }) => [
      verdict.code,
      status,
    ]);
    assert.equal(results, [released, 0, strict, Number(meaning !== 'advice')]);
    assert.is(run(accepted(files), 'lint').status, 0);
  });

test('the verdict names an outage before an annotation', () => {
  const job = app('shop/migrate', [1], { kind: 'Job', podAnnotations: { 'karpenter.sh/do-not-disrupt': 'true' } });
  const { reasons } = json(withScript(`${DRAIN}\nkubectl uncordon worker-1`, {}, [job, ...PINNED]), 'lint').verdict;
  assert.match(reasons.join('\n'), /^shop\/billing .*\n[^]*asks not to be disrupted/);
});

test('a toleration also accepts the warning that explains its outage, unless that names another workload', () => {
  const statusWith = (...apps) =>
    run(withScript(`${DRAIN}\nkubectl uncordon worker-1`, {}, apps), 'lint', '--tolerate', 'shop/web=5m').status;
  assert.is(statusWith(app('shop/web', [1, 1])), 0);
  assert.is(statusWith(app('shop/web', [1, 1]), app('shop/queue', [1, 1], { service: false })), 1);
});

test('a protected pod that has left its node is not reported', () => {
  const apps = [app('shop/web', [1, 2], { podAnnotations: { 'karpenter.sh/do-not-disrupt': 'true' } })];
  const move = 'kubectl cordon worker-1\nkubectl -n shop rollout restart deploy/web\nkubectl -n shop rollout status deploy/web\n';
  assert.equal(
    ['', move].map((first) => textOf(withScript(first + DRAIN, {}, apps)).includes('protected-pod')),
    [true, false],
  );
});

test.run();
