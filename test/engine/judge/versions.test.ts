/** The version tables have no overlaps or gaps, and cite their sources. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { compareMinors, defectStatus, dependsOnPatch, parseVersion } from '../../../src/kubernetes/versions.js';
import { type Fix, FIXES } from '../../../src/kubernetes/versions/defects.js';
import { lockedGates, removedGates } from '../../../src/kubernetes/versions/gates.js';
import {
  dataDate,
  endOfLife,
  isBeyondTables,
  isDataStale,
  lastReadBefore,
  newestMinor,
  newestPatch,
  releasesOf,
} from '../../../src/kubernetes/versions/releases.js';
import { removedAdmissionPlugins, removedApis, removedFlags, removedVolumeTypes } from '../../../src/kubernetes/versions/removals.js';
import { BUILT_IN_TABLES as TABLES } from '../../../src/kubernetes/versions/tables.js';

const versions = suite('model/versions');
const minor = (text: string) => parseVersion(text)!;
const fixes: readonly Fix[] = Object.values(FIXES);

versions('the release branches of each defect are ordered and contiguous up to the first unaffected minor', () => {
  for (const { id, fixed, introduced = {}, from, since } of fixes) {
    const named = Object.keys(fixed).map(minor);
    const all = [...named, minor(from)];
    for (let i = 1; i < all.length; i++)
      assert.is(compareMinors(all[i]!, all[i - 1]!), 1, `${id}: a minor is missing or out of order before ${all[i]!.text}`);
    if (since !== undefined) {
      assert.is(compareMinors(named[0] ?? minor(from), minor(since)), 0, `${id}: begins in ${since} and says nothing of that branch`);
      const first = fixed[`${minor(since).major}.${minor(since).minor}`];
      if (typeof first === 'number') assert.ok(first > minor(since).patch, `${id}: fixed before it began`);
    }
    for (const [branch, patch] of Object.entries(introduced)) {
      const end = fixed[branch];
      assert.ok(end === 'never' || (end !== undefined && end > patch), `${id}: ${branch} is fixed before it is broken`);
    }
  }
});

versions('every entry of the defect table matches its key and cites upstream', () => {
  for (const [key, { id, what, sources }] of Object.entries(FIXES)) {
    assert.is(id, key);
    assert.ok(what.length > 30 && !what.endsWith('.'), id);
    for (const source of sources) assert.match(source, /^https:\/\/(github\.com|etcd\.io)\//, id);
  }
  assert.is(fixes.length, TABLES.of('Defects').flatMap(({ defects }) => defects).length, 'an id is used twice');
});

versions('no defect refers to a minor newer than the table, except as the first fixed one', () => {
  for (const { id, program, from, fixed } of fixes) {
    const ahead = compareMinors(minor(from), minor(newestMinor(TABLES, program)));
    assert.ok(ahead <= 0 || (ahead === 1 && typeof fixed[newestMinor(TABLES, program)] === 'number'), id);
  }
});

versions('classifies versions at the boundaries of each defect: first and last affected patch, first fix, and unaffected branches', () => {
  const of = (id: keyof typeof FIXES, ...texts: string[]) => texts.map((text) => defectStatus(FIXES[id], text)).join();
  assert.is(
    of('readyzPanics', 'v1.18.5', 'v1.18.6', 'v1.18.7', 'v1.17.9', 'v1.15.12', 'v1.19.0'),
    'fixed,affected,fixed,affected,fixed,fixed',
  );
  assert.is(
    of('conntrackDeletedPods', 'v1.28.15', 'v1.29.0', 'v1.29.9', 'v1.29.10', 'v1.31.1', 'v1.32.0'),
    'fixed,affected,affected,fixed,affected,fixed',
  );
  assert.is(of('statefulSetRollout', 'v1.33.9', 'v1.34.1-eks-d96d92f', 'v1.34.2'), 'fixed,affected,fixed');
  assert.is(of('etcdInconsistentRevision', '3.4.18', '3.5.0', '3.5.2', '3.5.3-0', '3.6.1'), 'fixed,affected,affected,fixed,fixed');
  assert.is(of('etcdLearnerPromotion', '3.5.0', '3.5.1', '3.5.19', '3.5.20'), 'fixed,affected,affected,fixed');
  assert.is(of('sidecarStopsRestarts', 'v1.34.9', 'v1.35.0-rc.1', 'v1.35.4'), 'fixed,affected,fixed');
  assert.is(of('http2HealthCheck', 'v1.16.0', 'v1.18.18-rc.0', 'v1.18.18', 'latest'), 'affected,affected,fixed,unknown');
});

versions('recognizes a minor version that is newer than the defect table', () => {
  const next = `v1.${minor(newestMinor(TABLES, 'kubernetes')).minor + 1}.0`;
  assert.is(isBeyondTables(TABLES, 'kubernetes', 'v1.38.9'), false);
  assert.is(isBeyondTables(TABLES, 'kubernetes', next), true);
  assert.is(isBeyondTables(TABLES, 'etcd', '4.0.0'), true);
  assert.is(isBeyondTables(TABLES, 'etcd', 'latest'), false);
});

versions('knows the last patch and the end of life of a minor, and when the data is older than two release cycles', () => {
  assert.is(newestPatch(TABLES, 'kubernetes', 'v1.29.3-eks-1'), '1.29.15');
  assert.is(endOfLife(TABLES, 'kubernetes', '1.38'), '2028-02-28');
  assert.is(newestPatch(TABLES, 'kubernetes', '1.99'), undefined);
  const after = (days: number) => new Date(Date.parse(dataDate(TABLES, 'kubernetes')) + days * 86_400_000).toISOString().slice(0, 10);
  assert.equal([isDataStale(TABLES, after(240)), isDataStale(TABLES, after(250))], [false, true]);
});

versions('a bare minor depends on the patch only if its patches differ', () => {
  const of = (id: keyof typeof FIXES, ...texts: string[]) => texts.map((text) => dependsOnPatch(FIXES[id], text));
  assert.equal(of('statefulSetRollout', '1.33', 'v1.34', '1.34.0', '1.35'), [false, true, false, false]);
  assert.equal(of('readyzPanics', '1.15', '1.18'), [false, true]);
  assert.equal(of('conntrackTargetPort', '1.32'), [false]);
});

versions('recognizes a patch that is newer than the defect table, unless its minor had reached end of life', () => {
  const release = releasesOf(TABLES).kubernetes.find((row) => row.minor === '1.36')!;
  const { patch } = release;
  assert.is(lastReadBefore(TABLES, 'kubernetes', `v1.36.${patch}`), undefined);
  assert.is(lastReadBefore(TABLES, 'kubernetes', `v1.36.${patch + 1}-eks-1`), release);
  assert.is(lastReadBefore(TABLES, 'kubernetes', 'v1.27.99'), undefined);
  assert.is(lastReadBefore(TABLES, 'etcd', 'latest'), undefined);
});

versions("covered minors are consecutive, none was released after the table's date, and every fix is in a covered patch", () => {
  for (const program of ['kubernetes', 'etcd'] as const) {
    const rows = releasesOf(TABLES)[program];
    for (let i = 1; i < rows.length; i++) assert.is(compareMinors(minor(rows[i]!.minor), minor(rows[i - 1]!.minor)), 1);
    for (const { released, patchReleased } of rows)
      assert.ok(released! <= patchReleased && patchReleased <= dataDate(TABLES, program), patchReleased);
  }
  for (const { id, program, fixed } of fixes)
    for (const [branch, patch] of Object.entries(fixed))
      assert.ok(
        patch === 'never' || patch <= (releasesOf(TABLES)[program].find((row) => row.minor === branch)?.patch ?? patch),
        `${id}: ${branch}.${patch}`,
      );
});

versions('each removal in the version table is listed once, in order, with a source', () => {
  for (const [name, table] of [
    ...removedFlags(TABLES),
    ['gates', removedGates(TABLES)] as const,
    ['locked gates', lockedGates(TABLES)] as const,
    ['apis', removedApis(TABLES)] as const,
    ['volumes', removedVolumeTypes(TABLES)] as const,
    ['admission', removedAdmissionPlugins(TABLES)] as const,
  ]) {
    assert.is(new Set(table.map((one) => one.name)).size, table.length, name);
    for (const [i, one] of table.entries()) {
      if (i > 0) assert.ok(compareMinors(minor(one.in), minor(table[i - 1]!.in)) >= 0, `${name}: ${one.name}`);
      assert.match(one.source, /^https:\/\/(github\.com\/(kubernetes|etcd-io)|kubernetes\.io)\//);
    }
  }
  assert.ok(removedApis(TABLES).some(({ name }) => name === 'policy/v1beta1/poddisruptionbudgets'));
});

versions('every defect in the version table is tested by a rule', () => {
  const folder = fileURLToPath(new URL('../../..', import.meta.url));
  const texts = ['rules', 'src/engine/judge', 'src/engine/simulate', 'src/plugins/platforms'].flatMap((top) =>
    readdirSync(join(folder, top), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('rule.yaml') || name.endsWith('.ts'))
      .map((name) => readFileSync(join(folder, top, name), 'utf8')),
  );
  const tables = ['kubernetes', 'etcd'].map((name) => readFileSync(join(folder, 'versions/defects', `${name}.yaml`), 'utf8'));
  const ids = tables.join('').match(/(?<=- id: )\w+/g)!;
  assert.ok(ids.length > 20);
  for (const id of ids)
    assert.ok(
      texts.some((text) => text.includes(`FIXES.${id}`) || text.includes(`"${id}"`) || text.includes(`hasDefect('${id}')`)),
      id,
    );
});

versions.run();
