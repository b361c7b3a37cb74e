import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { diffOf } from './diff.js';
import { cluster, SOURCES } from './repositories.js';
import { longExcept } from '../../long.js';

for (const [name, { files, cluster: options, drains = true }] of Object.entries(SOURCES)) {
  test(`${name}: a skipped minor fails at the edited line without a snapshot`, () => {
    const { status, rules, lineOf } = diffOf(files('1.30'), files('1.32'));
    // k3s 1.32 brings new major versions of containerd and Traefik.
    const bundled = name === 'system-upgrade-controller' ? ['manifest/bundled-component', 'manifest/bundled-component'] : [];
    assert.equal([status, rules], [1, ['manifest/skipped-minor', ...bundled]]);
    assert.match(lineOf('manifest/skipped-minor'), '1.32');
  });

  longExcept(test, ['GKE'])(`${name}: the next minor passes on a healthy cluster`, () => {
    const { status, findings, remarks } = diffOf({ ...cluster(options), ...files('1.30') }, files('1.31'));
    assert.is(status, 0, JSON.stringify(findings));
    assert.match(remarks, 'was simulated');
    assert.not.match(remarks, 'not simulated:');
  });

  longExcept(test, ['Cluster API topology', 'kops', 'eksctl', 'kubespray', 'AKS'])(
    `${name}: the findings of the simulation are reported at the edited line`,
    () => {
      const { status, rules, lineOf } = diffOf({ ...cluster({ ...options, minAvailable: 2 }), ...files('1.30') }, files('1.32'));
      assert.is(status, 1);
      assert.match(lineOf('control-plane/skipped-minor'), '1.32');
      assert.not(rules.includes('manifest/skipped-minor'));
      if (drains) assert.match(lineOf('outage/drain-blocked'), '1.32');
      else assert.not(rules.includes('outage/drain-blocked'));
    },
  );
}

test.run();
