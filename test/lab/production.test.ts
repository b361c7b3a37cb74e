/** One ingress node of a small cluster is rebooted behind a real HAProxy. `traffic/patch/run.ts` patches whole clusters. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { requires } from '../requires.js';
import { isPromised, judgePatch } from './traffic/patch/judge.js';
import { cleanWorkloadOf, PROGRAMS } from './traffic/patch/shape.js';
import { missing } from './traffic/programs.js';
import { runInSandbox } from './traffic/sandbox.js';

const test = suite('lab: requests from outside');
const reason = missing(PROGRAMS);

/** The end of the script's log that fits into the 12 lines which CI keeps of a failure. */
const LOG_LINES = 9;

/** The sleep is long enough for kube-proxy and Traefik on a busy machine. */
const workloads = [{ ...cleanWorkloadOf(1), startSeconds: 0, preStop: { action: 'sleep', seconds: 15 } }];
const shape = {
  servers: ['cp1'],
  workers: ['w1', 'w2'],
  edge: [],
  ingress: 'DaemonSet',
  port: 'host port',
  reboot: 'power cut',
  workloads,
};

requires(
  test,
  `real nodes with an ingress (${reason})`,
  reason === undefined,
)('the script takes a node out of HAProxy, and no new connection fails', async () => {
  const { folder, remove } = folderWith({});
  const read = (name) => readFileSync(join(folder, name), 'utf8');
  try {
    await runInSandbox('patch/main.ts', { shape, way: 'script', nodes: ['w1'], folder }, 'ignore');
    const result = JSON.parse(read('result.json'));
    const explain = (faults, lines) => [faults.join('; '), ...(lines ?? []).slice(-LOG_LINES)].join('\n');
    assert.equal(result.problems, [], explain(result.problems, read('script.log').match(/^.{1,200}/gm)));
    const { faults } = judgePatch(result, result.forecast);
    assert.equal(faults, [], explain(faults, read('script.log').match(/^\S+Z .{1,100}/gm)));
    assert.is(result.counts.filter((count) => isPromised(count, workloads) && count.total > 20).length, 5);
    assert.match(
      read('logs/haproxy.log'),
      /ingress\/w1 enters drain state.*ingress\/w1 is going DOWN for maintenance.*ingress\/w1 is \S+ \(leaving forced maintenance/s,
    );
  } finally {
    remove();
  }
});

test.run();
