/** Templates of runbooks, whose tags are unknown values. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { imported, lint, mistakesOf, run } from '../../advice/mistakes/cluster.js';

const test = suite('templates of runbooks');

const openOf = (files, ...args: string[]) =>
  lint(files, '--no-mitigations', ...args).findings.filter(({ severity }) => severity !== 'info');
const itemsOf = (files, ...args: string[]) => openOf(files, ...args).map(({ rule, location }) => `${rule}:${location.line}`);

const TAGS = {
  'plan.sh.j2': '{{ node_name | quote }}',
  'plan.sh.erb': '<%= @node_name %>',
  'plan.sh.tmpl': '{{ .node_name }}',
  'plan.tpl': '${node_name}',
};

for (const [file, tag] of Object.entries(TAGS))
  test(`${tag} in ${file} is a value that --var supplies`, () => {
    const files = { [file]: `#!/bin/bash\nset -e\nkubectl cordon ${tag}\nssh ${tag} sudo reboot\n` };
    const [question, ...others] = openOf(files).filter(({ mistake }) => !mistake);
    assert.equal([question.meaning, question.location.line, others], ['doubt', 4, []]);
    assert.match(question.remediation, '--var node_name=VALUE');
    const { location } = openOf(files, '--var', 'node_name=w-1').find(({ mistake }) => mistake);
    assert.equal([location.line, location.column, location.endColumn], [3, 1, `kubectl cordon ${tag}`.length + 1]);
  });

const LOOPS = {
  'plan.sh.j2': ['{% for node in workers -%}', '{{ node }}', '{% endfor %}'],
  'plan.sh.erb': ['<% @workers.each do |node| -%>', '<%= node %>', '<% end -%>'],
  'plan.tftpl': ['%{ for node in workers ~}', '${node}', '%{ endfor ~}'],
};

test('a loop runs for each item of its list', () => {
  for (const [file, [start, node, end]] of Object.entries(LOOPS)) {
    const files = { [file]: `${start}\nkubectl cordon ${node}\n${end}\n` };
    const { steps } = lint(files, '--var', 'workers=w-1,w-2').timelines[0];
    assert.equal(
      steps.flatMap(({ nodes }) => nodes),
      ['w-1', 'w-2'],
      file,
    );
  }
});

test('a drain under an unknown condition does not protect', () => {
  const drain = 'kubectl drain w-1 --ignore-daemonsets --timeout=5m';
  const files = { 'plan.sh.j2': `set -e\n{% if careful %}\n${drain}\n{% endif %}\nssh w-1 sudo poweroff\nkubectl delete node w-1\n` };
  const statusWith = (...args: string[]) => lint(files, '--no-mitigations', '--fail-on', 'review-first', ...args).status;
  assert.equal([statusWith(), statusWith('--var', 'careful=false'), statusWith('--var', 'careful=true')], [1, 1, 0]);
});

test('a tag that stands for a whole command is a question', () => {
  assert.equal(itemsOf({ 'plan.sh.j2': 'kubectl cordon w-1\n{{ hook }}\nkubectl uncordon w-1\n' }), ['input/plan:2']);
});

test('comments and raw text are no values', () => {
  const text = "{# kubectl drain w-2 #}\ndocker ps --format '{% raw %}{{.ID}}{% endraw %}'\nkubectl cordon w-1\n";
  const plan = imported({ 'plan.sh.j2': text });
  assert.match(plan, /action: cordon/);
  assert.not.match(plan, /action: drain|unresolved/);
});

test('any other tag asks for the rendered file', () => {
  const texts = ['{% include "drain.sh" %}\n', 'kubectl drain w-1 {% if force %}--force{% endif %}\n', '{% if a %}\nssh w-1 reboot\n'];
  for (const text of texts) {
    const { status, stdout } = run({ 'plan.sh.j2': text }, 'lint');
    assert.is(status, 2);
    assert.match(stdout, /render the template[^]*plan\.sh\.j2:1:/);
  }
});

test('a template of a Markdown runbook or a playbook is read as one', () => {
  assert.equal(mistakesOf({ 'plan.md.erb': 'On each worker:\n\n```sh\nssh <%= @node %> sudo reboot\n```\n' })[0], 'plan/no-drain:4');
  assert.equal(mistakesOf({ 'plan.yml.j2': '- hosts: w-1\n  tasks:\n    - reboot:\n' }), ['plan/no-drain:3']);
});

test('branches that are not whole commands ask for the rendered file at the first control tag', () => {
  const text = 'echo {{ name }}\n{% if a %}\nfor n in w-1; do\n{% else %}\nfor n in w-2; do\n{% endif %}\nkubectl drain $n\ndone\n';
  const { status, stdout } = run({ 'plan.sh.j2': text }, 'lint');
  assert.is(status, 2);
  assert.match(stdout, /render the template[^]*plan\.sh\.j2:2:/);
});

test.run();
