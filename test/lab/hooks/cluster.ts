/** A control plane with the shipped role and three emulated nodes, in which the command of a recipe runs with the token of its ServiceAccount. */
import { execFile } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { loadAll } from 'js-yaml';
import { entry, folderWith, root } from '../../cli/premortem.js';
import { HANG_TIMEOUT_MS } from '../../hang-timeout.js';
import { CLIENT_SETTINGS, startControlPlane } from '../controllers/control-plane.js';
import { startFakeKubelets } from '../controllers/kubelets.js';
import { isReady } from '../controllers/objects.js';

export const NODES = ['w-1', 'w-2', 'w-3'];
export const recipePath = (name) => join(root, 'examples/gate', name);
export const recipe = (name) => loadAll(readFileSync(recipePath(name), 'utf8'));

/** The recipes wait for 15 minutes and settle for one. This shortens both. */
const PREMORTEM = `#!/bin/bash
[ "$1" != gate ] || set -- "\${@/#15m/$WAIT}" --settle 0s --interval 1s
exec '${process.execPath}' '${entry}' "$@"
`;

function workload(kind, name, spec) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'app:1', readinessProbe: { tcpSocket: { port: 80 } } }] } };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { ...spec, selector: { matchLabels: labels }, template } };
}

export async function startCluster() {
  const { folder, remove } = folderWith({ 'bin/premortem': PREMORTEM });
  chmodSync(join(folder, 'bin/premortem'), 0o755);
  const plane = await startControlPlane({ rbac: true, managerFlags: { 'node-monitor-grace-period': '5m' } });
  const kubelets = startFakeKubelets(plane, { starts: 0, ends: 0, looks: 500 });

  async function kubectl(line, input?) {
    const { status, out, err } = await plane.kubectl(line.split(' '), input);
    if (status !== 0) throw new Error(`kubectl ${line}: ${err}`);
    return out;
  }
  const apply = (...items) => kubectl('apply --validate=false -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

  async function untilPods(find) {
    for (const end = Date.now() + HANG_TIMEOUT_MS; Date.now() < end; await pause(200)) {
      const found = find(await plane.list('/api/v1/pods'));
      if (found) return found;
    }
    throw new Error(`no such pods: ${find}`);
  }

  async function runAs(namespace, account, [program, ...args], variables = {}) {
    const config = JSON.parse(readFileSync(plane.kubeconfig, 'utf8'));
    config.users[0].user = { token: (await kubectl(`-n ${namespace} create token ${account}`)).trim() };
    const KUBECONFIG = join(folder, '.kubeconfig');
    writeFileSync(KUBECONFIG, JSON.stringify(config));
    const own = { PATH: `${folder}/bin:${process.env.PATH}`, HOME: folder, TMPDIR: folder, LC_ALL: 'C.UTF-8', KUBECONFIG };
    const env = { ...own, WAIT: kubelets.broken.size > 0 ? '1s' : '5m', ...CLIENT_SETTINGS, ...variables };
    return new Promise((done) => {
      execFile(program, args, { cwd: folder, env }, (error, stdout, stderr) =>
        done({ passed: !error, output: stdout + stderr }),
      ).stdin.end();
    });
  }

  const untilReady = (count) => untilPods((pods) => pods.filter((pod) => pod.metadata.labels.app && isReady(pod)).length === count);

  async function collect() {
    kubelets.broken.clear();
    await untilReady(6);
    const { passed, output } = await runAs('premortem', 'gate', ['sh', '-ec', 'premortem collect -o before.json; gzip -kf before.json']);
    if (!passed) throw new Error(output);
  }

  /** From now on, every container on the node crashes. */
  async function breakNode(node) {
    kubelets.broken.add(node);
    await untilPods((pods) => pods.some((pod) => pod.metadata.labels.app === 'csi' && !isReady(pod)));
  }

  await apply(...recipe('rbac.yaml'), workload('Deployment', 'web', { replicas: 3 }), workload('DaemonSet', 'csi', {}));
  await kubectl('create poddisruptionbudget web --selector app=web --min-available 2');
  await kubelets.add(NODES.map((name) => ({ name })));
  const stop = () => [kubelets.stop(), plane.stop(), remove()];
  return { folder, plane, kubectl, apply, untilPods, runAs, collect, breakNode, stop };
}
