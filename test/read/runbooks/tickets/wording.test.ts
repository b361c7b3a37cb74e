import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fence, summary } from './helpers.js';

const DRAIN = fence('kubectl drain worker-1');
const after = (sentence) => summary('plan.md', `${DRAIN}\n${sentence}`);

test('an instruction to reboot the node is a step', () => {
  for (const sentence of [
    'Reinicia el nodo.',
    'Reinicie o servidor para carregar o novo kernel.',
    'Redémarrer le nœud :',
    'Riavviare il nodo',
    'Den Node neu starten.',
    'Перезагрузите узел.',
    'ノードを再起動します。',
    '노드를 재부팅합니다.',
  ])
    assert.is(after(sentence), 'drain w1; reboot w1', sentence);
});

test('an instruction does not repeat the command below it', () =>
  assert.is(after(`Reinicia el nodo:${fence('sudo reboot')}`), 'drain w1; reboot w1'));

test('any other mention is reported unless a step carries it out', () => {
  for (const sentence of [
    'Reiniciar los nodos de dos en dos.',
    'Danach muss der Server neu gestartet werden.',
    'Luego hay que apagar el nodo.',
  ])
    assert.is(after(sentence), 'drain w1; warning@6', sentence);
  assert.is(after('Após drenar o nó, aguarde.'), 'drain w1');
  assert.is(after('Reinicia el servicio de red.'), 'drain w1');
});

for (const [sentence, expected] of [
  ['Perform a full reboot of the node.', 'reboot w1'],
  ['Do a hard reboot.', 'reboot w1 abrupt'],
  ['Cold boot the server.', 'reboot w1 abrupt'],
  ['You can now safely reboot the drained node.', 'reboot w1'],
  ['The node can now be rebooted.', 'reboot w1'],
  ['Restart the VM from the hypervisor.', 'reboot w1'],
  ['Shut the node down and swap the disk.', 'shutdown w1'],
  ['Stop the instance, change its type, and start it again.', 'shutdown w1; start w1'],
  ['Restart the container runtime.', 'restart containerd w1'],
  ['Upgrade the system packages.', 'apt-get upgrade w1'],
  ['Wait for the node to reboot.', 'warning@6'],
  ['Reinstall the OS.', 'warning@6'],
])
  test(sentence, () => assert.is(after(sentence), `drain w1; ${expected}`));

test.run();
