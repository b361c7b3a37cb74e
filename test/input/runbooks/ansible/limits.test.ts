import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { RunbookError } from '../../../../src/input/runbooks/runbook.js';
import { propertyTests } from '../../../property.js';
import { play, readPlaybook, timelineOf } from './helpers.js';

const property = propertyTests(test);

const doubling = (template) => Array.from({ length: 40 }, (_, n) => `v${n}: "${template.replaceAll('X', `v${n + 1}`)}"`).join(', ');

const REFUSED = {
  'a playbook that imports itself': [/nested/, '- import_playbook: site.yml'],
  'tasks that include themselves': [/nested/, play('all', 'include_tasks: a.yml'), { 'a.yml': '- include_tasks: a.yml' }],
  'a role that depends on itself': [/nested/, play('all, roles: [a]'), { 'roles/a/meta/main.yml': 'dependencies: [a]' }],
  'a long loop': [/iterations/, play('all', 'reboot: {}, loop: "{{ range(20000) }}"')],
  'a large host range': [/hosts/, play('all'), { 'hosts.ini': 'n[1:9999]-[1:9999]' }],
  'text that doubles': [/too large/, play(`all, vars: { ${doubling('{{ X }}{{ X }}')} }`, 'command: "{{ v0 }}"')],
  'a list that doubles': [/too large/, play(`all, vars: { ${doubling('{{ [X, X] }}')} }`, 'command: "{{ v0 | flatten }}"')],
  'a pattern that backtracks': [/too complex/, play('"~(a+)+b"')],
  'a misspelled play keyword': [/seriall/, play('all, seriall: 1')],
  'a misspelled task keyword': [/throtle/, play('all', 'reboot: {}, throtle: 1')],
};
for (const [name, [message, text, files]] of Object.entries(REFUSED))
  test(`refuses ${name}`, () =>
    assert.throws(
      () => readPlaybook(text, { files }),
      (error) => error instanceof RunbookError && message.test(error.message),
    ));

test('Ansible templates cannot access JavaScript properties', () => {
  const condition = `groups.constructor is undefined and ''.length is undefined and __proto__ is undefined`;
  assert.equal(timelineOf(play('cp-1', `reboot: {}, when: "not (${condition})"`)), []);
});

const word = (words) => fc.constantFrom(...words.split(' '));
const atom = word(
  `x item groups hostvars groups.masters inventory_hostname omit none 0 -1 2.5 'a' '(' [] {} [[1],x] {'toString':1} ansible_facts r.rc`,
);
const filter = word(
  'default map select selectattr join batch combine sort flatten int round regex_replace extract ternary split items2dict constructor',
);
const expression = fc.oneof(
  atom,
  fc.tuple(atom, filter, atom).map(([value, name, argument]) => `${value} | ${name}(${argument})`),
  fc.tuple(atom, word('+ // ~ in == < and or is if . [ %}'), atom).map((parts) => parts.join(' ')),
);
const scalar = fc.oneof(
  expression.map((text) => `{{ ${text} }}`),
  expression,
  word('kubelet restarted reboot cp-1 a.yml 50% end_host'),
  fc.jsonValue({ maxDepth: 1 }),
);
const mapping = (keys) => fc.dictionary(word(keys), scalar, { maxKeys: 2 });
const task = fc
  .tuple(
    word(
      'shell command script reboot service apt copy pause wait_for uri k8s k8s_drain k8s_info set_fact add_host group_by include_tasks include_role include_vars meta block action',
    ),
    fc.oneof(scalar, mapping('name state x seconds port key dest kind')),
    mapping(
      'when loop with_items with_dict with_nested with_sequence until register delegate_to throttle run_once async poll notify vars args tags environment',
    ),
  )
  .map(([module, args, keywords]) => ({ [module]: args, ...keywords }));
const inventoryLine = word('[masters] [masters:children] [masters:vars] [all:children] masters all cp-[1:3] worker-1:22 [ x=1 n[b:a]');

property('any playbook is either read or refused with a location', async ({ forAll }) => {
  const header = fc.oneof(fc.constant({}), mapping('hosts serial order strategy vars vars_files roles handlers'));
  await forAll(
    fc.tuple(header, task, task, fc.array(inventoryLine, { maxLength: 2 })),
    { seed: 1, cases: 600, inCi: 150, minChecked: 250 },
    ([keywords, first, second, lines], checked) => {
      const text = `- hosts: localhost\n- ${JSON.stringify({ hosts: 'all', tasks: [first, second], ...keywords })}`;
      try {
        readPlaybook(text, { files: { 'hosts.ini': ['[masters]', 'cp-1', ...lines].join('\n'), 'a.yml': JSON.stringify([second]) } });
        checked();
      } catch (error) {
        if (!(error instanceof RunbookError)) throw error;
        assert.ok(error.at.start >= 0 && error.at.end >= error.at.start);
      }
    },
  );
});

test.run();
