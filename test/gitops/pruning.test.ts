import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { annotated, application, fluxKustomization, prepared } from './prepared.js';
import { budget, deployment, object } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: pruning');
const BUDGET = 'PodDisruptionBudget shop/web';
const ROOT = 'clusters/prod/web.yaml';
const FINALIZER = { finalizers: ['resources-finalizer.argocd.argoproj.io/background'] };
const argo = (syncPolicy: object | undefined, metadata = {}) => application({ path: 'apps/web' }, { syncPolicy }, metadata);
const repository = (deployer: object, annotations = {}) => ({
  [ROOT]: deployer,
  'apps/web/web.yaml': deployment(2),
  'apps/web/pdb.yaml': annotated(budget({ minAvailable: 1 }), annotations),
});
const syncOptions = (text: string) => ({ 'argocd.argoproj.io/sync-options': text });
const PRUNES = { automated: { prune: true } };

// The deployer, the annotations of an object, and its fate when it leaves the deployer and when the deployer is deleted.
const FATES: [object, object, string, string][] = [
  [fluxKustomization('web'), {}, 'deleted', 'deleted'],
  [fluxKustomization('web', { prune: false }), {}, 'kept', 'kept'],
  [fluxKustomization('web', { prune: false, deletionPolicy: 'Delete' }), {}, 'kept', 'deleted'],
  [fluxKustomization('web', { deletionPolicy: 'Orphan' }), {}, 'deleted', 'kept'],
  [fluxKustomization('web', { suspend: true }), {}, 'deleted', 'kept'],
  [fluxKustomization('web'), { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }, 'kept', 'kept'],
  [fluxKustomization('web'), { 'helm.sh/resource-policy': 'keep' }, 'deleted', 'deleted'],
  [argo(undefined), {}, 'pending', 'kept'],
  [argo({ automated: {} }, FINALIZER), {}, 'pending', 'deleted'],
  [argo({ automated: { prune: true, enabled: false } }), {}, 'pending', 'kept'],
  [argo(PRUNES, FINALIZER), syncOptions('Validate=false, Prune=false'), 'kept', 'deleted'],
  [argo(PRUNES, FINALIZER), syncOptions('Delete=false'), 'deleted', 'kept'],
  [argo({ ...PRUNES, syncOptions: ['Prune=confirm'] }, FINALIZER), { 'helm.sh/resource-policy': 'keep' }, 'pending', 'kept'],
];

long(test)('Flux and Argo CD each prune and cascade deletions by their own rules', () => {
  for (const [deployer, annotations, ...expected] of FATES) {
    const base = {
      ...repository(deployer, annotations),
      'clusters/prod/other.yaml': fluxKustomization('db'),
      'apps/db/db.yaml': deployment(2, {}, 'db'),
    };
    const fates = [{ 'apps/web/pdb.yaml': undefined }, { [ROOT]: undefined }].map(
      (change) => prepared(base, change).removal(BUDGET)?.outcome,
    );
    assert.equal(fates, expected, JSON.stringify([deployer, annotations]));
  }
});

test('a deletion cascades only through Kustomizations that are themselves deleted', () => {
  const base = (prune: boolean) => ({
    ...repository(fluxKustomization('stack', { prune })),
    'apps/stack/web.yaml': fluxKustomization('web'),
    'apps/stack/db.yaml': deployment(2, {}, 'db'),
  });
  assert.is(prepared(base(false), { 'apps/stack/web.yaml': undefined }).removal(BUDGET)?.outcome, 'kept');
  const other = { 'clusters/prod/other.yaml': fluxKustomization('db'), 'apps/db/a.yaml': deployment(2, {}, 'a') };
  const { outcome, withDeployer } = prepared({ ...base(true), ...other }, { [ROOT]: undefined }).removal(BUDGET)!;
  assert.equal([outcome, withDeployer?.id], ['deleted', 'Kustomization.kustomize.toolkit.fluxcd.io flux-system/stack']);
});

test('removing an Application from an ApplicationSet deletes its objects, unless preserveResourcesOnDeletion is set', () => {
  const set = (elements: object[], syncPolicy?: object) =>
    object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', {
      generators: [{ list: { elements } }],
      syncPolicy,
      template: { metadata: { name: '{{app}}' }, spec: { source: { path: 'apps/{{app}}' } } },
    });
  const fate = (syncPolicy?: object) =>
    prepared(
      { ...repository(set([{ app: 'web' }, { app: 'db' }], syncPolicy)), 'apps/db/a.yaml': deployment(2, {}, 'a') },
      { [ROOT]: set([{ app: 'db' }], syncPolicy) },
    ).removal(BUDGET)?.outcome;
  assert.equal([fate(), fate({ preserveResourcesOnDeletion: true })], ['deleted', 'kept']);
});

test('without automatic pruning, the hazards before and after a prune are both reported', () => {
  const renamed = { 'apps/web/pdb.yaml': budget({ minAvailable: 1 }, 'new', 'web') };
  assert.match(prepared(repository(argo({ automated: {} })), renamed).fresh.join(), 'error manifest/budget-blocks-eviction');
  assert.equal(prepared(repository(argo(PRUNES)), renamed).fresh, []);
  const { fresh } = prepared(repository(argo({ automated: {} })), { 'apps/web/pdb.yaml': undefined });
  assert.match(fresh.join(), /manifest\/budget-removed prod: after a sync with pruning/);
});

test('an object is recreated on update by the force option of Flux, but not by that of an Application', () => {
  const update = (deployer: object, annotations = {}) => prepared(repository(deployer, annotations), {}).head(BUDGET)?.delivery.update;
  assert.is(update(fluxKustomization('web')), 'patch');
  assert.is(update(fluxKustomization('web', { force: true })), 'recreate');
  assert.is(update(fluxKustomization('web'), { 'kustomize.toolkit.fluxcd.io/ssa': 'IfNotPresent' }), 'never');
  assert.is(update(argo({ syncOptions: ['Replace=true'] })), 'replace');
  assert.is(update(argo({ syncOptions: ['Force=true'] })), 'patch');
});

test.run();
