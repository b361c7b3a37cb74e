/** `diff` of a one-file change among 2,000 manifests, against rendering and parsing both sides. Needs kustomize on the PATH. */
import { join } from 'node:path';
import { put } from '../cli/git.js';
import { fleet, overlayOf } from '../gitops/fleet.js';
import { budget, CONTROL_PLANE, deployment, type Files, node, object, running, texts } from '../gitops/pull-request.js';

const APPS = Array.from({ length: 500 }, (_, index) => ({ name: `app-${index}`, team: `team-${index % 20}` }));
const WORKERS = 30;

function repository(kustomized: boolean, withSnapshot: boolean): Files {
  const files: Files = {};
  const items: object[] = [1, 2, 3].map((index) => node(`cp-${index}`, CONTROL_PLANE));
  for (let index = 0; index < WORKERS; index++) items.push(node(`w-${index}`));
  for (const [index, { name, team }] of APPS.entries()) {
    const objects = [
      deployment(2, {}, name),
      budget({ minAvailable: 1 }, name),
      object('v1', 'Service', name, { selector: { app: name } }),
      object('v1', 'ServiceAccount', name),
    ];
    for (const one of objects) files[`apps/${team}/${name}/${one.kind}.yaml`] = { ...one, metadata: { name, namespace: team } };
    items.push(...running(name, team, [`w-${index % WORKERS}`, `w-${(index + 7) % WORKERS}`]));
  }
  for (const team of kustomized ? new Set(APPS.map((app) => `apps/${app.team}/`)) : [])
    files[`${team}kustomization.yaml`] = {
      resources: Object.keys(files).flatMap((file) => (file.startsWith(team) ? [file.slice(team.length)] : [])),
    };
  return withSnapshot ? { ...files, 'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) } : files;
}

const BASELINE = `
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadAll } from ${JSON.stringify(import.meta.resolve('js-yaml'))};
for (const side of process.argv.slice(2)) {
  const files = readdirSync(side, { recursive: true }).map((name) => join(side, name));
  const builds = files.filter((file) => file.endsWith('kustomization.yaml'));
  for (const file of builds) loadAll(execFileSync('kustomize', ['build', dirname(file)], { encoding: 'utf8' }));
  for (const file of files) {
    if (file.endsWith('.json')) JSON.parse(readFileSync(file, 'utf8'));
    if (file.endsWith('.yaml') && builds.length === 0) loadAll(readFileSync(file, 'utf8'));
  }
}`;

export function gitopsRuns(folder: string) {
  put(folder, { 'render.mjs': BASELINE });
  const variants = { plain: repository(false, false), kustomize: repository(true, false), snapshot: repository(true, true) };
  return Object.entries(variants).map(([name, files]) => {
    const sides = ['base', 'head'].map((side) => join(folder, name, side));
    put(sides[0]!, texts(files));
    put(sides[1]!, texts({ ...files, 'apps/team-0/app-0/Deployment.yaml': deployment(3, {}, 'app-0', 'team-0') }));
    return { name: `diff, ${name} / render and parse`, diff: ['diff', ...sides], baseline: [join(folder, 'render.mjs'), ...sides] };
  });
}

/** A Flux repository with one Kustomization for each application. All share a namespace, so only names and labels tell them apart. */
function fluxRepository(size: number, replicas: number): Files {
  const names = Array.from({ length: size }, (_, index) => `app-${index}`);
  const files = names.flatMap((name, index) => [
    [
      `apps/${name}/kustomization.yaml`,
      { namespace: 'shop', resources: ['deployment.yaml', 'budget.yaml'], images: [{ name: `example.com/${name}`, newTag: '2' }] },
    ],
    [`apps/${name}/deployment.yaml`, deployment(index === 0 ? replicas : 2, {}, name)],
    [`apps/${name}/budget.yaml`, budget({ minAvailable: 1 }, name)],
  ]);
  const sourceRef = { kind: 'GitRepository', name: 'flux-system' };
  const deployers = names.map((name) =>
    object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, { path: `./apps/${name}`, prune: true, sourceRef }, 'flux-system'),
  );
  return { ...Object.fromEntries(files), 'clusters/prod/apps.yaml': deployers };
}

/** The arguments of `diff` for a change in one of this many kustomizations. */
export function changeInOne(folder: string, size: number) {
  const sides = ['base', 'head'].map((side) => join(folder, `flux-${size}`, side));
  for (const [index, side] of sides.entries()) put(side, texts(fluxRepository(size, 2 - index)));
  return ['diff', ...sides];
}

/** The arguments of `diff` for 40 components on this many clusters. A change of an overlay reaches one cluster, and one of a base all. */
export function changeInFleet(folder: string, clusters: number, where: 'overlay' | 'base') {
  const sides = ['base', 'head'].map((side) => join(folder, `fleet-${clusters}-${where}`, side));
  const inBase = { 'components/part0/base/kustomization.yaml': { resources: ['all.yaml'], commonAnnotations: { team: 'a' } } };
  for (const side of sides) put(side, texts(fleet(40, clusters)));
  put(sides[1], texts(where === 'base' ? inBase : overlayOf('part0', 'site0', '3')));
  return ['diff', ...sides];
}
