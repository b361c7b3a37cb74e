/** Repositories with several installations of Argo CD or Flux, whose objects have the same names. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests, randomIntegers } from '../property.js';
import { application, fluxKustomization, prepared } from './prepared.js';
import { budget, deployment, diffOf, object } from './pull-request.js';

const test = suite('gitops: several installations');
const property = propertyTests(test);

const argo = (name, path) => application({ path }, {}, { name });
const flux = (name, path) => fluxKustomization(name, { path });
const claim = (name) =>
  object('v1', 'PersistentVolumeClaim', name, { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } });
const LAYOUTS = [(site) => `bootstrap/root-${site}.yaml`, (site) => `${site}/root.yaml`, (site) => `sites/${site}/${site}_start.yaml`];

function installation(site, deployer, layout, rootName, below) {
  const [files, changes] = [{ [layout(site)]: deployer(rootName, `applications/${site}`) }, {}];
  for (const app of ['web', 'db', 'mail'].slice(0, 2 + below(2))) {
    const [declaration, folder] = [`applications/${site}/${app}.yaml`, `workloads/${app}/${site}`];
    files[declaration] = deployer(app, folder);
    files[`${folder}/pods.yaml`] = deployment(1 + below(3), {}, app);
    files[`${folder}/claim.yaml`] = claim(app);
    const edits = [
      {},
      { [declaration]: undefined },
      { [`${folder}/claim.yaml`]: undefined },
      { [`${folder}/pods.yaml`]: deployment(4, {}, app) },
      { [`${folder}/budget.yaml`]: budget({ maxUnavailable: 0 }, app) },
    ];
    Object.assign(changes, edits[below(edits.length)]);
  }
  return { site, files, changes };
}

const reportOn = ({ effects, fresh }, name) => ({
  effects: effects.filter(({ cluster }) => cluster === name).flatMap(({ objects }) => objects),
  findings: fresh.filter((line) => line.includes(` ${name}: `)).map((line) => line.replace(` ${name}: `, ': ')),
});

property('two repositories in one each get the report that they had alone', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 30 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const [deployer, layout, sharesName] = [[argo, flux][below(2)], LAYOUTS[below(LAYOUTS.length)], below(2)];
    const [east, west] = ['east', 'west'].map((site) => installation(site, deployer, layout, sharesName ? 'root' : site, below));
    const together = prepared({ ...east.files, ...west.files }, { ...east.changes, ...west.changes });
    for (const { site, files, changes } of [east, west]) {
      const alone = prepared(files, changes);
      assert.equal(
        alone.clusters.map(({ name }) => name),
        ['default'],
      );
      assert.equal(reportOn(together, site), reportOn(alone, 'default'));
    }
    checked();
  }),
);

const twoSites = (nameOf) => ({
  'roots/web-east.yaml': argo(nameOf('east'), 'east'),
  'roots/web-west.yaml': argo(nameOf('west'), 'west'),
  'east/web.yaml': [deployment(2), claim('uploads')],
  'west/web.yaml': [deployment(3), claim('uploads')],
});

test('a root without a rival joins the cluster that its path names', () => {
  const files = { ...twoSites(() => 'web'), 'roots/db-east.yaml': argo('db', 'db'), 'db/db.yaml': deployment(2, {}, 'db') };
  assert.is(prepared(files, { 'db/db.yaml': deployment(3, {}, 'db') }).effects[0].cluster, 'east');
});

test('where the repository does not tell, the verdict prints the setting that does', () => {
  const [files, change] = [twoSites(String), { 'east/web.yaml': deployment(2) }];
  const [, setting] = /were judged as one cluster\. If they are separate clusters, set (.*) in premortem.yaml\./.exec(
    diffOf(files, change).remarks,
  );
  const settled = diffOf({ ...files, 'premortem.yaml': setting }, change);
  assert.equal(settled.rules, ['manifest/data-deleted']);
  for (const { remarks } of [settled, diffOf(files, { 'README.md': 'text' })]) assert.not.match(remarks, 'one cluster');
});

test('a new root with the name of its neighbour is pointed out', () => {
  const { 'roots/web-west.yaml': added, ...files } = twoSites(() => 'web');
  assert.match(diffOf(files, { 'roots/web-west.yaml': added }).remarks, 'each declare Application argocd/web, and were judged as separate');
});

test.run();
