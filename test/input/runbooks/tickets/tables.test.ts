import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { summary } from './helpers.js';

const CASES = [
  [
    '\uFEFFCHG-1 Restart;;;\r\n;;;\r\nNo.;Host;Activity;Command;Duration (min);Check\r\n1;worker-1;Reboot;"sync; sudo reboot";6;node Ready\r\n2;;Wait;;2;\r\n3;worker-2;Reboot;"uptime\nsudo reboot";1,5;',
    'reboot w1 6m node-ready +2m; reboot w2 90s',
  ],
  [
    '序号,操作\n1,重启 CP-3\n2,驱逐 cp-1 上的 CoreDNS\n3,cp-1 重启\n4,在cp-2上驱逐coredns\n5,重启cp-2',
    'reboot cp-3; evict coredns cp-1; reboot cp-1; evict coredns cp-2; reboot cp-2',
  ],
  [
    '操作内容\t操作对象\t预计耗时\t验证方法\n备份 etcd\tcp-1\n重启主机\tcp-1\t５分钟\t节点 Ready，etcd 健康\n同时重启主机\tcp-2、cp-3\t同上\t同上\n观察\t—\t10分钟',
    'backup cp-1; reboot cp-1 5m node-ready,etcd-healthy; cp-2,cp-3 by 2 (reboot 5m node-ready,etcd-healthy); wait 10m',
  ],
  ['操作\n逐台排空并重启所有工作节点', 'w1,w2,w3,w4 by 1 (drain; reboot)'],
  ['操作\n重启 worker-1~4，每批2台', 'w1,w2,w3,w4 by 2 (reboot)'],
  ['操作\n禁止调度 worker-1\n升级 worker-1 的 kubelet 到 v1.34.3\n恢复调度 worker-1', 'cordon w1; upgrade kubelet v1.34.3 w1; uncordon w1'],
  ['操作\n重启 cp-1\n等待 cp-1 恢复 Ready\n确认 etcd 健康后重启 cp-2', 'reboot cp-1 node-ready,etcd-healthy; reboot cp-2'],
  ['Action,Node,Batch size\nReboot,workers,2', 'w1,w2,w3,w4 by 2 (reboot)'],
  ['Action,Node,Notes\nReboot,control plane,one at a time', 'cp-1,cp-2,cp-3 by 1 (reboot)'],
  ['Step,Node\nReboot,192.0.2.11', 'reboot cp-1'],
  ['Step,Description\n1,Reboot cp-1\n2,Repeat step 1 for cp-2', 'reboot cp-1; reboot cp-2'],
  ['Action,Node\nReboot,cp-1\nRollback,\nReboot,cp-2', 'reboot cp-1'],
  ['Action,Node,Rollback\nDrain,cp-1,reboot it\nDo not reboot,cp-2,', 'drain cp-1'],
  ['Action,Node,Notes\nFlash,cp-1,premortem: { action: reboot }\nLunch,,premortem: skip', 'reboot cp-1'],
  ['Action,Node,Command\nDrain and reboot,cp-1,kubectl drain cp-1', 'drain cp-1; reboot cp-1'],
  ['Action,Node,Command\nDrain and reboot,cp-1,reboot', 'drain cp-1; reboot cp-1'],
  ['Action,Node\nFlash firmware,cp-1\nLunch,', 'error@2; warning@3'],
  ['Action,Node,Command\nFirmware (needs a restart),cp-1,./flash.sh', './flash.sh cp-1; warning@2'],
  ['Action\nMove coredns off cp-1\nReboot cp-1 and cp-2 (10 minutes apart)', 'evict coredns cp-1; cp-1,cp-2 by 1 (reboot +10m)'],
  ['操作\t备注\ncp-1、cp-2 依次重启，每台间隔 10 分钟\n重启 cp-3（不等待）', 'cp-1,cp-2 by 1 (reboot +10m); reboot& cp-3'],
  ['Action,Node\nReboot,cp-1 cp-9', 'error@2'],
  ['Action,Node\nReboot cp-1,cp-2', 'error@2'],
  ['Action,Node\nDrain,cp-1\nReboot,', 'drain cp-1; error@3'],
  ['Action,Node\nReboot,cp-1,cp-2', 'reboot cp-1; warning@2'],
  ['Action,Node,Duration\nReboot,cp-1,5', 'reboot cp-1; warning@2'],
  ['Action,Node,Notes\nDrain,cp-1,then reboot', 'drain cp-1; warning@2'],
  ['Time,Action\n22:00,Reboot cp-1\n22:00,Reboot cp-2', 'parallel (reboot cp-1; reboot cp-2)'],
  [
    'Start,End,Action\n22:00,22:05,Reboot cp-1\n22:04,22:09,Reboot cp-2\n22:09,22:15,Reboot cp-3',
    'parallel (reboot cp-1; reboot cp-2); reboot cp-3',
  ],
  ['Time,Action\n23:58-00:04,Reboot cp-1\n00:01,Reboot cp-2', 'parallel (reboot cp-1; reboot cp-2)'],
  ['Time,Action\n22:00-24:00,Reboot cp-1\n22:00-24:00,Reboot cp-2', 'reboot cp-1; reboot cp-2; warning@3'],
  ['Time,Action\nMon 22:00,Reboot cp-1\nTue 22:00,Reboot cp-2', 'reboot cp-1; reboot cp-2'],
  [
    'Wave,Node,Action\n1,cp-1,Drain\n1,cp-1,Reboot\n1,cp-2,Reboot\n2,cp-3,Reboot',
    'parallel (drain cp-1, reboot cp-1; reboot cp-2); reboot cp-3',
  ],
  ['Wave,Action\n1,Reboot cp-1\n1,Wait until etcd is healthy\n1,Reboot cp-2', 'reboot cp-1 etcd-healthy; reboot cp-2'],
  ['Action,Parallel\nReboot cp-1,yes\nReboot cp-2,yes\nReboot cp-3,no', 'parallel (reboot cp-1; reboot cp-2); reboot cp-3'],
  ['序号,操作,备注\n1,重启 cp-1,\n2,重启 cp-2,与步骤1同时进行', 'parallel (reboot cp-1; reboot cp-2)'],
  ['No.,Action,Depends on\n1,Reboot cp-1,\n2,Reboot cp-2,1\n3,Reboot cp-3,1', 'reboot cp-1; reboot cp-2; reboot cp-3; warning@4'],
  ['No.,Action\n1,Reboot cp-1\n1,Reboot cp-2', 'reboot cp-1; reboot cp-2; warning@3'],
  [
    'Action,Wait (min)\nReboot cp-1,5\nReboot cp-2,0\nReboot cp-3,until etcd healthy',
    'reboot cp-1 +5m; reboot cp-2; reboot cp-3 etcd-healthy',
  ],
  ['Action,Notes\nReboot cp-1,do not wait\nReboot cp-2,', 'reboot& cp-1; reboot cp-2'],
  [
    '#,Task,Node\n1,Take etcd snapshot,cp-1\n2,Apply OS patches and reboot,cp-1\n3,Repeat 2-2,cp-2',
    'backup cp-1; # no command: upgrade packages cp-1; reboot cp-1; # no command: upgrade packages cp-2; reboot cp-2',
  ],
  ['操作,节点\n升级内核并重启,cp-1\n恢复节点调度,cp-1', '# no command: upgrade packages cp-1; reboot cp-1; uncordon cp-1'],
];

for (const [text, expected] of CASES)
  test(`reads the table ${JSON.stringify(text)}`, () => assert.is(summary('change.csv', text), expected));

test('a Markdown table keeps its empty cells, and a table of ticket details has no steps', () => {
  const text =
    '| Item | Value |\n|-|-|\n| Risk | low |\n\n|Notes|Action|Owner|Node|Check|\n|-|-|-|-|-|\n||**Reboot**||`cp-1`|Ready<br>etcd healthy|';
  assert.is(summary('change.md', text), 'reboot cp-1 node-ready,etcd-healthy');
});

test('a disruption in a table without an action column is reported', () => {
  assert.is(summary('change.md', '| A | B |\n|-|-|\n| 1 | Reboot the one that is stuck |'), 'warning@3');
});

test('a table whose delimiter row is too short is reported', () => {
  assert.is(summary('change.md', 'Cordon cp-1.\n\n| No. | Action |\n|-|\n| 1 | Reboot cp-1 |'), 'cordon cp-1; error@5');
});

test('refuses a table without actions and an open quote', () => {
  assert.throws(() => summary('a.csv', 'Name,Age\nKim,41'), /header row/);
  assert.throws(() => summary('a.csv', 'Action,Node\n"Reboot,cp-1'), /closing quote/);
});

test.run();
