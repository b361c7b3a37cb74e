import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { locator } from '../../../src/source/location.js';

export const node = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { kubeletVersion: 'v1.30.4' } },
});

export const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { nodeName: 'w-1', containers: [{ name: 'web', image: 'web:1', resources: { requests: { cpu: '1' } } }] },
  status: { phase: 'Running' },
};

export const list = (kind: string, ...items: object[]) => `${JSON.stringify({ apiVersion: 'v1', kind: `${kind}List`, items })}\n`;
export const NODES = list('Node', node('w-1'), node('w-2'));
export const PODS = list('Pod', POD);
export const LOG =
  '==== START logs for container web of pod shop/web ====\n{"kind":"Node"\nerror: no newline==== END logs for container web of pod shop/web ====\n';

export function readTexts(...texts: string[]) {
  const result = read(texts.map((text, index) => parseInput({ file: `${index}.txt`, text })));
  const locate = locator(result.sources);
  const messages = result.findings.map(({ severity, message, evidence }) => `${locate(evidence[0].place).line} ${severity} ${message}`);
  return { ...result, locate, messages: messages.join('\n') };
}

export function clusterOf(...texts: string[]) {
  const { invalid, messages, inventories } = readTexts(...texts);
  assert.not.ok(invalid, messages);
  assert.is(inventories.length, 1);
  return inventories[0]!;
}
