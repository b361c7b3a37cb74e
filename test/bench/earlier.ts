/** The CPU time of each command against that of an earlier build. Medians of alternating runs. */
import { resolve } from 'node:path';
import { sumOf } from '../../src/model/collections.js';
import { diffCommands } from './checks.js';
import { kubesprayCommand } from './kubespray.js';
import { largeCommands, measure } from './production.js';

const LIMIT = 1.05;
/** This should have become faster than in version 0.9.0, because the harms of a mistake need no fixes of their own. */
const TARGETS = { 'lint of a missing drain': 0.6 };

const example = (name: string) => resolve('examples', name);
const exampleCommands = () => ({
  'lint of the example': ['lint', example('master-reboot')],
  'lint of a script': ['lint', example('runbooks/shell')],
  'fix of the example': ['fix', example('master-reboot')],
  'simulate of the example': ['simulate', example('master-reboot')],
  'drainable of the shop': ['drainable', example('shop')],
  'fix of the shop': ['fix', example('shop')],
  'waves of the shop': ['waves', example('shop')],
  'upgradable of the shop': ['upgradable', example('shop')],
  'impact in the shop': ['impact', 'worker-1', example('shop')],
  'gate of the example': ['gate', '--since', example('gate/before.json'), '--current', example('gate/after.json')],
});

/** The typical cluster of the corpus, if that is given. */
function corpusCommands() {
  const folder = process.env.PREMORTEM_CORPUS && resolve(process.env.PREMORTEM_CORPUS, 'typical-cluster');
  if (!folder) return {};
  const lint = (plan: string) => [
    'lint',
    ...[plan, 'snapshot.json', 'facts.yaml', 'haproxy.cfg', 'certs.txt'].map((file) => resolve(folder, file)),
  ];
  return {
    'lint of a missing drain': lint('nodrain.sh'),
    'JSON of a missing drain': [...lint('nodrain.sh'), '-f', 'json'],
    'concise lint of a missing drain': [...lint('nodrain.sh'), '-f', 'concise'],
    'fix of a missing drain': ['fix', ...lint('nodrain.sh').slice(1)],
    'lint of a careful script': lint('careful.sh'),
  };
}

const median = (numbers: number[]) => numbers.sort((a, b) => a - b)[numbers.length >> 1];

/** Short commands vary most, so each command is repeated until both builds together have taken this much CPU time. */
const MIN_SECONDS = 30;

function measurePairs(builds: string[], args: readonly string[], folder: string, rounds: number): number[][] {
  const pairs: number[][] = [];
  while (pairs.length < rounds || sumOf(pairs.flat(), Number) < MIN_SECONDS)
    pairs.push(builds.map((build) => measure(folder, [build, ...args]).cpu));
  return pairs;
}

/** Runs the commands whose name matches `pattern`. */
export function againstEarlier(cli: string, earlier: string, folder: string, pattern = '', rounds = 7): void {
  const commands = { ...exampleCommands(), ...corpusCommands(), ...diffCommands(folder), ...largeCommands(folder, 500) };
  if (process.env.KUBESPRAY) commands['lint of Kubespray'] = kubesprayCommand(process.env.KUBESPRAY, folder);
  for (const [name, args] of Object.entries(commands)) {
    if (!new RegExp(pattern).test(name)) continue;
    const pairs = measurePairs([cli, earlier], args, folder, rounds);
    const [now, before] = [0, 1].map((index) => median(pairs.map((pair) => pair[index])));
    const limit = TARGETS[name] ?? LIMIT;
    const figures = `${(now / before).toFixed(2)}  (${now.toFixed(2)} s / ${before.toFixed(2)} s of CPU)`;
    console.log(`${name.padEnd(34)} ${figures}  at most ${limit}: ${now / before <= limit ? 'ok' : 'TOO MUCH'}`);
  }
}
