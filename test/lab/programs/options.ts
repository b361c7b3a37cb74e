/**
 * Adds one option from the real `--help` to a sound call, in some spelling and with some value, and asks whether the program refuses it.
 * kubectl calls a real API server. kubeadm always gets `--help` too, so it only parses its options and changes nothing.
 */
import { spawnSync } from 'node:child_process';
import { shellWord } from '../../../src/model/shell-words.js';
import { clusterWith } from '../../advice/mistakes/cluster.js';
import { CLIENT_SETTINGS, type ControlPlane } from '../controllers/control-plane.js';
import { create } from '../differential/cluster.js';
import { choicesOf, type Comparison, lintFiles } from './tally.js';

/** Each subcommand with its operands. */
const CALLS = [
  ['kubectl drain', 'w-1 --ignore-daemonsets'],
  ['kubectl cordon', 'w-1'],
  ['kubectl uncordon', 'w-1'],
  ['kubectl taint', 'node w-1 lab=a:PreferNoSchedule --overwrite'],
  ['kubectl label', 'node w-1 lab=a --overwrite'],
  ['kubectl annotate', 'node w-1 lab=a --overwrite'],
  ['kubectl delete', 'pod web-1 -n shop --ignore-not-found'],
  ['kubectl scale', 'deployment/web -n shop --replicas=2'],
  ['kubectl set image', 'deployment/web web=web:2 -n shop'],
  ['kubectl set env', 'deployment/web A=b -n shop'],
  ['kubectl set resources', 'deployment/web --limits=cpu=1 -n shop'],
  ['kubectl rollout restart', 'deployment/web -n shop'],
  ['kubectl rollout status', 'deployment/web -n shop --watch=false'],
  ['kubectl rollout pause', 'deployment/web -n shop'],
  ['kubectl wait', 'node/w-1 --for=condition=Ready'],
  ['kubectl patch', 'node w-1 -p {"spec":{"unschedulable":false}}'],
  ['kubectl get', 'node w-1'],
  ['kubeadm upgrade apply', 'v1.34.4 --yes'],
  ['kubeadm upgrade node', ''],
  ['kubeadm reset', '--force'],
  ['kubeadm join', '127.0.0.1:1'],
] as const;

/** Whether their value is right depends on a file, a server or an object, and some would direct kubectl to another address. */
const NEEDS_SURROUNDINGS =
  /^(?:as.*|cache-dir|cert.*|client-.*|cluster|context|filename|help|insecure.*|kube(?:config|rc)|kustomize|namespace|password|patch-file|profile.*|raw|rootfs|server|tls.*|token|user.*|watch.*|interactive|current-replicas|resource-version|revision|containers|from|subresource)$/;

const VALUES = {
  switch: ['true', 'false', '0', '1', 'T', 'False', 'yes', 'no', ''],
  number: ['0', '5', '-1', '010', '0x10', '+3', '1_000', '1.5', '30s', 'ten', '', '99999999999999999999'],
  duration: ['0', '0s', '90s', '1h30m', '1.5m', '.5h', '+5m', '-1s', '500us', '9000h', '1200', '20min', '1d', '5M', 'm', ''],
  text: ['a', 'a=b', 'json', 'name', 'wide', 'none', 'client', 'orphan', 'merge', 'true', '0', 'Ready', 'condition=Ready', '30', ''],
};

interface Option {
  readonly letter: string | undefined;
  readonly name: string;
  readonly kind: keyof typeof VALUES;
}

/** Without a kubeconfig, so that nothing is called. */
function run(words: readonly string[]) {
  const env = { ...process.env, ...CLIENT_SETTINGS, KUBECONFIG: '/dev/null' };
  return spawnSync(words[0]!, words.slice(1), { encoding: 'utf8', env });
}

function kindOf(shown: string): Option['kind'] {
  if (/^=(?:true|false):$|^$/.test(shown)) return 'switch';
  if (/^=-?\d+:$|^ (?:int|Level)/.test(shown)) return 'number';
  return /^=\d\w+:$|^ duration/.test(shown) ? 'duration' : 'text';
}

const listed = new Map<string, Option[]>();

function optionsOf(command: string): Option[] {
  const help = (): string =>
    run([...command.split(' '), '--help']).stdout + (command.startsWith('kubectl') ? run(['kubectl', 'options']).stdout : '');
  if (!listed.has(command)) {
    const lines = [...help().matchAll(/^ {2,6}(?:-(\w), )?--([\w-]+)(=.*:$| \w+)?/gm)];
    const options = lines.map(([, letter, name, shown = '']) => ({ letter, name: name!, kind: kindOf(shown) }));
    listed.set(
      command,
      options.filter(({ name }) => !NEEDS_SURROUNDINGS.test(name)),
    );
  }
  return listed.get(command)!;
}

function generateCall(seed: number): string[] {
  const { below, pick } = choicesOf(seed);
  const [command, operands] = pick(CALLS);
  // Some calls get the option of another subcommand.
  const { letter, name, kind } = pick(optionsOf(below(8) === 0 ? pick(CALLS)[0] : command));
  const value = pick(VALUES[kind]);
  const option = pick([
    [`--${name}=${value}`],
    [`--${name}=${value}`],
    kind === 'switch' ? [`--${name}`] : [`--${name}`, value],
    kind === 'switch' ? [`--${name}`] : [`--${name}`, value],
    [`--${name.replaceAll('-', '_')}=${value}`],
    [`--${name.slice(0, -1)}=${value}`],
    letter === undefined ? [`--${name}`] : [`-${letter}${kind === 'switch' ? '' : value}`],
  ]);
  const [program, ...path] = command.split(' ');
  const rest = operands.split(' ').filter(Boolean);
  return below(6) === 0 && program === 'kubectl' ? [program, ...option, ...path, ...rest] : [program!, ...path, ...rest, ...option];
}

const POD = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'web:1' }] } };
const DEPLOYMENT = { kind: 'Deployment', metadata: { name: 'web' }, spec: { selector: { matchLabels: { app: 'web' } }, template: POD } };

/** The objects are new for each call, so that no call depends on an earlier one. */
async function resetObjects(plane: ControlPlane): Promise<void> {
  await plane.call('DELETE', '/apis/apps/v1/namespaces/shop/deployments/web');
  await plane.call('DELETE', '/api/v1/nodes/w-1');
  await create(plane, DEPLOYMENT, 'shop');
  const node = { kind: 'Node', metadata: { name: 'w-1' }, status: { conditions: [{ type: 'Ready', status: 'True' }] } };
  await create(plane, node);
}

async function refusalOf(plane: ControlPlane, [program, ...args]: readonly string[]): Promise<string | undefined> {
  if (program === 'kubeadm') {
    const path = args.slice(0, args[0] === 'upgrade' ? 2 : 1);
    const { status, stderr } = run([program, ...path, '--help', ...args.slice(path.length)]);
    return status === 0 ? undefined : stderr.split('\n')[0];
  }
  await resetObjects(plane);
  const { status, err } = await plane.kubectl(args);
  return status === 0 ? undefined : err.trim().split('\n')[0]!.slice(0, 200);
}

/** An alarm is the mistake at that line. `isQuestioned`: premortem has at least a question about the line. */
export async function compareOptions(plane: ControlPlane, seeds: readonly number[]): Promise<(Comparison & { isQuestioned: boolean })[]> {
  await create(plane, { kind: 'Namespace', metadata: { name: 'shop' } });
  const comparisons = [];
  for (const seed of seeds) {
    const words = generateCall(seed);
    const text = words.map(shellWord).join(' ');
    const line = words[0] === 'kubeadm' ? `ssh cp-1 ${shellWord(text)}` : text;
    const { findings } = lintFiles({ 'plan.sh': `set -e\nkubectl label node w-4 lab=b\n${line}\n`, 'cluster.json': clusterWith() });
    const schemaError = findings.find(({ rule }) => rule === 'input/schema');
    if (schemaError) throw new Error(`seed ${seed}: ${text}: ${schemaError.message}`);
    const alarm = findings.find(({ rule }) => rule === 'plan/invalid-command')?.message;
    const isQuestioned = findings.some(({ rule }) => rule === 'input/plan');
    comparisons.push({ seed, text, harm: await refusalOf(plane, words), alarm, isQuestioned });
  }
  return comparisons;
}
