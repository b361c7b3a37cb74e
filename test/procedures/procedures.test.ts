import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesOf, scriptNamed } from './files.js';
import { concernsOf, lint, runOn } from './judge.js';
import { MAINTENANCES, PROCEDURES, type Remaining } from './table.js';
import { carelessScript } from './twins.js';
import { longExcept } from '../long.js';

const harmsOf = ({ harms, falseAlarms }: Remaining) => Object.keys({ ...harms, ...falseAlarms }).sort();

const STRICT = ['--fail-on', 'review-first'];

function assertOnly(expected: Remaining, { status, harms, doubts, text }: ReturnType<typeof lint>) {
  assert.equal({ harms, doubts }, { harms: harmsOf(expected), doubts: Object.keys(expected.doubts ?? {}).sort() }, text);
  assert.is(status, Number(harms.length + doubts.length > 0));
}

for (const procedure of PROCEDURES) {
  const { script, cluster, twin } = procedure;

  longExcept(test, ['talos-kubernetes-upgrade'])(`${script} on ${cluster} has only the listed harms and doubts`, () => {
    assertOnly(procedure, lint({ 'plan.sh': scriptNamed(script), ...filesOf(cluster) }, STRICT));
  });

  longExcept(test, ['another member is'])(`${script} on ${cluster} has a further harm with this mistake: ${twin.mistake}`, () => {
    const { status, harms, text } = lint({ 'plan.sh': carelessScript(scriptNamed(script), twin), ...filesOf(cluster) }, STRICT);
    const further = harms.filter((rule) => !harmsOf(procedure).includes(rule));
    assert.is(status, 1);
    assert.not.equal(further, []);
    assert.ok(further.includes(twin.harm), text);
  });
}

for (const maintenance of MAINTENANCES) {
  const { cluster, work, isRefused } = maintenance;
  const title = `waves ${work.join(' ')} on ${cluster}`;
  const waves = (...options: string[]) => runOn('waves', filesOf(cluster), [...work, ...options]);

  test(`${title} has only the listed harms and doubts`, () => {
    const { status, stdout } = waves('-f', 'json', ...STRICT);
    const { windows, unknown, leftOut } = JSON.parse(stdout);
    assert.equal([...unknown, ...leftOut], []);
    assertOnly(maintenance, { status, ...concernsOf(windows[0].findings) });
  });

  for (const [form, file] of Object.entries({ plan: 'plan.yaml', shell: 'plan.sh' })) {
    longExcept(test, ['1.36.3 on kubeadm with --emit shell'])(
      `${title} with --emit ${form} ${isRefused ? 'is refused' : 'has the same'}`,
      () => {
        const { status, stdout, stderr } = waves('--emit', form, '--fail-on', 'error');
        assert.is(status, isRefused ? 1 : 0, stderr);
        if (!isRefused) assertOnly(maintenance, lint({ [file]: stdout, ...filesOf(cluster) }, STRICT));
      },
    );
  }
}

test.run();
