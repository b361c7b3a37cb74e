/** A cluster behind each load balancer whose commands are read, and what is understood of a plan for it. */
import { readInputs } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { actionsOf } from '../../../src/model/plan.js';
import { runbook } from './helpers.js';

export const ARN = 'arn:aws:elasticloadbalancing:eu-west-1:111122223333:targetgroup/k8s/0a1b';
const API = { name: 'api', fronts: 'kube-apiserver', pool: 'k8s', members: ['cp-1', 'cp-2', 'cp-3'] };
const named = (prefix) => [1, 2, 3].map((n) => ({ name: prefix + n, node: `cp-${n}`, port: 6443 }));

export const BALANCERS = {
  'f5-bigip': { ...API, vendor: 'f5-bigip', hosts: ['lb-a', 'lb-b'], address: '192.0.2.100', port: 6443, serviceDownAction: 'none' },
  haproxy: { ...API, vendor: 'haproxy', hosts: ['lb-a', 'lb-b'], adminSocket: '/run/haproxy.sock', members: named('s') },
  'aws-nlb': { ...API, vendor: 'aws-nlb', pool: ARN, members: named('i-0') },
};

export const script = (text) => runbook('run.sh', `#!/bin/bash\nset -e\n${text}\n`);

export function understood(file, cluster) {
  const { pairs, findings } = readInputs([file, parseInput({ file: 'cluster.json', text: cluster })]);
  const doubts = findings.filter(({ doubt, severity }) => doubt || severity === 'error').map(({ message }) => message);
  return { actions: actionsOf(pairs[0]?.plan.steps ?? []), doubts: doubts.filter((text) => !text.startsWith('no step of this runbook')) };
}
