/** After a key, a worker thread reads the runbook. The build in one file has no worker, and so is the reference. */
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, DRAIN, type Files, loop, READY, REBOOT, UNCORDON } from '../advice/mistakes/cluster.js';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { longExcept } from '../long.js';

const test = suite('review: reading in the background');

const SECRET = 'Zq8-vT41-xW77';
const COMMANDS = [
  'item 1 r',
  'items',
  'item 1 h',
  'item 2 h',
  'undo',
  'lines',
  'items',
  'item 1 a known',
  'save',
  'yes',
  'lines',
  'export json',
];

function session(files: Files, script?: string): string {
  const { folder, remove } = folderWith({ ...files, 'cluster.json': clusterWith() });
  try {
    const args = ['review', '--plain', Object.keys(files)[0], 'cluster.json', '--today', '2026-11-24'];
    const { stdout, stderr } = premortem(args, { cwd: folder, input: `${COMMANDS.join('\n')}\n`, script });
    assert.is(stderr, '');
    return stdout;
  } finally {
    remove();
  }
}

const RUNBOOKS: Record<string, Files> = {
  'a script with an included file': {
    'p.sh': loop('w-3 w-4', '. lib/tell.sh', './cmdb.py', './chat.sh', DRAIN, REBOOT, READY, UNCORDON, 'tell'),
    'lib/tell.sh': `word=${SECRET}\ntell() {\n  ./post.sh "$word"\n  mysql --password="$word" -e 'DROP TABLE t'\n}\n`,
  },
  'a playbook with other names for its hosts': {
    'p.yml': `- hosts: all
  vars: { word: ${SECRET} }
  tasks:
    - command: /opt/report.sh {{ word }}
    - command: /opt/other.sh
    - command: /opt/third.sh
    - uri: { url: 'https://cmdb.example.com', method: POST, url_password: '{{ word }}' }
    - { command: 'kubectl drain {{ ansible_host }} --ignore-daemonsets', delegate_to: localhost }
    - reboot:
    - { command: 'kubectl wait --for=condition=Ready node/{{ ansible_host }} --timeout=10m', delegate_to: localhost }
    - { command: 'kubectl uncordon {{ ansible_host }}', delegate_to: localhost }
`,
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': 'first ansible_host=w-1\nsecond ansible_host=w-2\n',
  },
};

for (const [name, files] of Object.entries(RUNBOOKS))
  longExcept(test, ['a script with'])(`the review of ${name} is the same with and without the worker, and shows no secret`, () => {
    const output = session(files);
    assert.match(output, '# premortem: changes nothing');
    assert.is(output, session(files, join(root, 'dist/premortem.mjs')));
    assert.not.match(output, SECRET);
  });

test.run();
