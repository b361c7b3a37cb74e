import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { client } from '../../../src/engine/judge/relations/client.js';
import { worldOf } from './world.js';

function defectOf(server, node = '') {
  const inventory = `{ metadata: { name: a }, spec: { kubernetesVersion: ${server}, nodes: [{ name: a, ${node} }] } }`;
  const rows = client.rows(worldOf(`${inventory}\n---\n{ metadata: { name: a }, spec: { steps: [] } }`));
  return rows.find(({ values }) => values.component === 'kubelet')!.values.poolDefect;
}

test('the minor of the API server bounds a kubelet of unknown version', () => {
  assert.is(defectOf('v1.17.9'), 'affected');
  assert.is(defectOf('v1.18.6'), undefined, 'a later patch has the fix');
  assert.is(defectOf('v1.33.4'), 'fixed');
  assert.is(defectOf('v1.17.9', 'kubeletVersion: v1.21.0'), 'fixed', 'a known version decides');
});

test.run();
