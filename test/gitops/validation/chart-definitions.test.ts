import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { archiveOf } from '../chart-servers.js';
import { CHART, release } from '../chart.js';
import { prepared } from '../prepared.js';
import { texts } from '../pull-request.js';
import { requiresPrograms } from '../../requires.js';
import { definition, pet } from './pets.js';

const test = suite('validation: the definitions of charts');
const withHelm = requiresPrograms(test, 'helm', 'tar');
const withLegs = (maximum: number) => definition({ properties: { legs: { type: 'integer', maximum } } });

withHelm('a resource is validated against the crds folder of a packaged chart, unless that chart is disabled', () => {
  const archive = archiveOf({ 'Chart.yaml': { ...CHART, name: 'db' }, 'crds/pets.yaml': withLegs(4) });
  const report = (enabled: boolean) => {
    const base = {
      'chart/Chart.yaml': { ...CHART, dependencies: [{ name: 'db', version: '1.0.0', condition: 'db.enabled' }] },
      'chart/charts/db-1.0.0.tgz': '',
      'clusters/prod/release.yaml': release({ db: { enabled } }),
    };
    const { folder, remove } = folderWith({
      ...texts(base, 'base/'),
      ...texts({ ...base, 'clusters/prod/pet.yaml': pet({ legs: 5 }) }, 'head/'),
    });
    for (const side of ['base', 'head']) writeFileSync(join(folder, side, 'chart/charts/db-1.0.0.tgz'), archive);
    const { stdout } = premortem(['diff', 'base', 'head'], { cwd: folder });
    remove();
    return stdout;
  };
  assert.match(report(true), /reject +Pet shop\/rex: spec.legs must be <= 4/);
  assert.match(report(false), /create +Pet shop\/rex/);
});

test('a HelmRelease updates the crds folder only with CreateReplace', () => {
  const actions = (spec: object) =>
    prepared(
      { 'chart/Chart.yaml': CHART, 'chart/crds/pets.yaml': withLegs(4), 'release.yaml': release({}, spec) },
      { 'chart/crds/pets.yaml': withLegs(6) },
    ).actions;
  assert.equal(actions({}), ['skip CustomResourceDefinition pets.example.com']);
  assert.equal(actions({ upgrade: { crds: 'CreateReplace' } }), ['update CustomResourceDefinition pets.example.com']);
});

test.run();
