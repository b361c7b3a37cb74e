/** What a report says in passing about a plan. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, deployment, DRAIN, loop, run, UNCORDON, WORKERS } from '../advice/mistakes/cluster.js';

const test = suite('report: notes');

function drainWithExporter(targetPort: string) {
  const cluster = JSON.parse(clusterWith([deployment('exporter', [3])]));
  cluster.spec.services.at(-1).targetPort = targetPort;
  return run({ 'plan.sh': loop(WORKERS, DRAIN, UNCORDON), 'cluster.json': JSON.stringify(cluster) }, 'lint').stdout;
}

test('a short gap is a note only if the Service serves nothing but metrics', () => {
  assert.match(
    drainWithExporter('metrics'),
    /^Note: shop\/exporter has a gap of up to \d+s, but serves only metrics[^]*^NO IMPACT PREDICTED/m,
  );
  assert.not.match(drainWithExporter('http'), /serves only metrics|NO IMPACT PREDICTED/);
});

test('the summary of a step says that what it deletes is not recreated', () => {
  const { stdout } = run({ 'plan.sh': 'set -e\nkubectl delete deployment web -n shop\n' }, 'lint', '--verbose');
  assert.match(stdout, 'what it deletes is not recreated');
});

test.run();
