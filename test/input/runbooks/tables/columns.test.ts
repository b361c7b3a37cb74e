import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stepsOf } from '../helpers.js';
import { summary } from '../tickets/helpers.js';

const CSV = [
  ['Step,What happens\n1,Reboot cp-3\n2,Evict coredns from cp-1', 'reboot cp-3; evict coredns cp-1'],
  ['1,Reboot cp-1\n2,Reboot cp-2', 'reboot cp-1; reboot cp-2'],
  ['Was,Dauer\nReboot cp-1,\x1B[32m5 min\x1B[0m', 'reboot cp-1 5m'],
  ['To do\nReboot cp-1\nReboot cp-2', 'reboot cp-1; reboot cp-2'],
  ['Wer;Was;Wo;Dauer\nKim;Drain;cp-1;5 min\nKim;Reboot;cp-1;6 min', 'drain cp-1 5m; reboot cp-1 6m'],
  ['Ticket,CHG-1\nOwner,Kim\nLfd,Was\n1,Reboot cp-1', 'reboot cp-1'],
  ['Reboot of the masters,,\n,,\nLfd,Was,Wer\n1,Notify users,Kim\n2,Reboot cp-1,Kim', 'reboot cp-1'],
  ['Task,Work item\nT-1,Reboot cp-1\nT-2,Reboot cp-2', 'reboot cp-1; reboot cp-2'],
  ['Action,Box\nReboot,cp-1\nReboot,cp-9', 'reboot cp-1; error@3'],
  ['Action,Moves to\nEvict coredns from cp-1,cp-2', 'evict coredns cp-1'],
  ['Lfd,Was,Plan B\n1,Reboot cp-1,\n2,Drain cp-2,Uncordon cp-2', 'reboot cp-1; drain cp-2'],
  ['Lfd,Wo,Befehl\n1,cp-1,sudo reboot\n2,cp-2,sudo systemctl restart kubelet', 'reboot cp-1; restart kubelet cp-2'],
  ['Action,Node,Zurück\nDrain,cp-1,kubectl uncordon cp-1', 'drain cp-1'],
  ['Uhrzeit,Was\n22:00,Reboot cp-1\n22:00,Reboot cp-2', 'parallel (reboot cp-1; reboot cp-2)'],
  ['Tag,Uhrzeit,Was\n2026-05-01,22:00,Reboot cp-1\n2026-05-02,22:00,Reboot cp-2', 'reboot cp-1; reboot cp-2'],
  ['Action,Status\nReboot cp-1,Ready', 'reboot cp-1'],
  ['Paso,Qué hacer\n1,Reiniciar cp-1\n2,Drenar el nodo worker-1', 'reboot cp-1; drain w1'],
  ['Schritt;Tätigkeit\n1;cp-1 neu starten\n2;cp-2 flashen', 'reboot cp-1; error@3'],
  ['手順,作業,対象\n1,cp-1を再起動,cp-1', 'reboot cp-1'],
  ['Шаг,Что,Где\n1,Перезагрузить,cp-1', 'reboot cp-1'],
  ['Action,Notes\nReboot cp-1,reboot cp-2', 'reboot cp-1; warning@2'],
  ['Action,Notes\nReboot cp-1,kubectl delete node cp-2', 'reboot cp-1; warning@2'],
  ['Step,Command\n1,ssh cp-1 sudo reboot\n2,Диви Зупаби\n3,Tell the team', 'reboot cp-1; warning@3; warning@4'],
  ['Action,Check\nDrain cp-1,Reboot cp-2', 'drain cp-1; warning@2'],
];
for (const [text, expected] of CSV)
  test(`reads the steps of the CSV table ${JSON.stringify(text)}`, () => assert.is(summary('change.csv', text), expected));

const markdown = (...rows) => [rows[0], rows[0].map(() => '-'), ...rows.slice(1)].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

test('the order of the columns does not matter', () => {
  const rows = [
    ['编号一', '变更动作', '机器', '负责人'],
    ['1', '排空', 'cp-1', '甲'],
    ['2', '重启', 'cp-2', '乙'],
  ];
  for (const order of ['0123', '3210', '1032', '2301', '0213']) {
    const text = markdown(...rows.map((row) => order.split('').map((index) => row[index])));
    assert.is(summary('change.md', text), 'drain cp-1; reboot cp-2', order);
  }
});

test('tables of change details and of troubleshooting tips are not steps', () => {
  assert.is(summary('a.md', markdown(['Item', 'Value'], ['Change', 'Reboot cp-1'], ['Risk', 'low'])), '');
  assert.not.match(summary('a.md', markdown(['Symptom', 'Fix'], ['NotReady', 'Restart kubelet'], ['Hung', 'Reboot it'])), /re(boot|start)/);
});

test('notes name the inferred and the unused columns', () => {
  const { problems } = stepsOf('a.csv', 'No.,Was,Owner,Node,Node,Description\n1,Reboot,Kim,cp-1,cp-1,y');
  assert.equal(
    problems.map(({ message }) => message),
    ['identified by their cells: column "Was" as action', 'columns "Owner", "Node" and "Description" are not used'],
  );
});

test.run();
