/** Generated pairs of repositories, each with the commands that deploy one side as its controller would. */
import { setValue } from '../../../src/gitops/desired/values.js';
import { type Files, object } from '../../gitops/pull-request.js';
import { type Dice, KINDS, type Manifest, objectPair } from './objects.js';

/** Runs a program in the folder of one side, and returns what it prints. */
export type Run = (program: string, args: string[], input?: string) => Promise<string>;

export interface Side {
  readonly files: Files;
  readonly deploy: (run: Run) => Promise<unknown>;
}

type Layout = (dice: Dice, namespace: string, objects: Manifest[][]) => Side[];

const anchor = (name: string): Manifest => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const annotated = (one: Manifest, field: string, key: string, value: string): Manifest =>
  setValue(one, `metadata.${field}.${key.replaceAll('.', '\\.')}`, value);
const filesIn = (folder: string, objects: Manifest[]): Files =>
  Object.fromEntries(objects.map((one) => [`${folder}/${one.metadata.name}.yaml`, one]));
const inNamespace = (namespace: string, objects: Manifest[]) => objects.map((one) => setValue(one, 'metadata.namespace', namespace));
const pruning = (owner: string, namespace: string) => ['apply', '--prune', `--applyset=owner-${owner}`, '-n', namespace];
const FLUX_SOURCE = { kind: 'GitRepository', name: 'flux-system' };

const folder: Layout = (_, namespace, sides) =>
  sides.map((objects, side) => ({
    files: filesIn(`manifests-${side}`, inNamespace(namespace, [anchor('anchor'), ...objects])),
    deploy: (run) => run('kubectl', [...pruning('folder', namespace), '-f', `manifests-${side}`]),
  }));

/** Two bases, which the overlay may start or stop using, and a generated ConfigMap. */
const overlay: Layout = ({ below }, namespace, sides) =>
  sides.map((objects) => {
    const groups = [0, 1].map((half) => [
      anchor(`anchor-${half}`),
      ...objects.filter(({ metadata }) => metadata.name.slice(1) % 2 === half),
    ]);
    const bases = groups.map((own, half) => ({
      ...filesIn(`base/part-${half}`, own),
      [`base/part-${half}/kustomization.yaml`]: { resources: own.map(({ metadata }) => `${metadata.name}.yaml`) },
    }));
    const kustomization = {
      namespace,
      resources: ['../../base/part-0', ...(below(3) === 0 ? [] : ['../../base/part-1'])],
      configMapGenerator: [{ name: 'files', literals: [`MODE=${below(4) === 0}`] }],
    };
    return {
      files: { ...bases[0], ...bases[1], 'overlays/prod/kustomization.yaml': kustomization },
      deploy: async (run) =>
        run('kubectl', [...pruning('overlay', namespace), '-f', '-'], await run('kustomize', ['build', 'overlays/prod'])),
    };
  });

/** A HelmRelease of a local chart. The chart's version is in a label, and some objects ask to be kept, in the right place or not. */
const release: Layout = ({ below, pick }, namespace, sides) => {
  const keeps = Array.from({ length: 10 }, () => pick(['', '', 'labels', 'annotations']));
  return sides.map((objects) => {
    const templates = [anchor('anchor'), ...objects].map((one) => {
      const keep = keeps[one.metadata.name.slice(1)];
      return annotated(
        keep ? annotated(one, keep, 'helm.sh/resource-policy', 'keep') : one,
        'labels',
        'helm.sh/chart',
        'app-{{ .Chart.Version }}',
      );
    });
    const chart = { spec: { chart: './chart', sourceRef: FLUX_SOURCE } };
    return {
      files: {
        ...filesIn('chart/templates', templates),
        'chart/Chart.yaml': { apiVersion: 'v2', name: 'app', version: below(5) === 0 ? '1.0.1' : '1.0.0' },
        'clusters/prod/app.yaml': object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'app', { chart }, namespace),
      },
      deploy: (run) => run('helm', ['upgrade', '--install', 'app', './chart', '-n', namespace]),
    };
  });
};

/** Two Kustomizations, one of which depends on the other, and objects that move between them. Flux applies on the server side. */
const kustomizations: Layout = ({ below, pick }, namespace, sides) => {
  const prunes = { first: below(4) > 0, second: below(4) > 0 };
  const names = ['first', 'second'] as const;
  const homes = Array.from({ length: 10 }, () => pick(names));
  const declared = names.map((name) => {
    const spec = {
      path: `./${name}`,
      prune: prunes[name],
      sourceRef: FLUX_SOURCE,
      dependsOn: name === 'second' ? [{ name: 'first' }] : [],
    };
    return object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, spec, 'flux-system');
  });
  return sides.map((objects) => {
    const owners = objects.map(({ metadata }) => (below(5) === 0 ? pick(names) : homes[metadata.name.slice(1)]));
    const own = (name: string) => filesIn(name, inNamespace(namespace, [anchor(name), ...objects.filter((_, i) => owners[i] === name)]));
    return {
      files: { 'clusters/prod/sync.yaml': declared, ...own('first'), ...own('second') },
      async deploy(run) {
        for (const name of names)
          await run('kubectl', [
            ...(prunes[name] ? pruning(name, namespace) : ['apply']),
            '--server-side',
            '--force-conflicts',
            '-f',
            name,
          ]);
      },
    };
  });
};

/** An Application, synced with the kubectl commands that Argo CD runs for the sync options of each object. */
const application: Layout = ({ pick }, namespace, [before, after]) => {
  const options = Array.from({ length: 10 }, () => pick(['', '', 'Force=true', 'Force=true,Replace=true']));
  const optionOf = (one: Manifest) => options[one.metadata.name.slice(1)];
  const spec = { source: { path: 'app' }, destination: { namespace }, syncPolicy: { automated: {} } };
  // Without pruning, and with a new ConfigMap that starts the sync.
  return [before!, [anchor('anchor'), ...after!]].map((objects) => {
    const own = objects.map((one) =>
      optionOf(one) ? annotated(one, 'annotations', 'argocd.argoproj.io/sync-options', optionOf(one)!) : one,
    );
    const filesWith = (replaces: boolean) =>
      own
        .filter((one) => Boolean(optionOf(one)?.includes('Replace')) === replaces)
        .flatMap((one) => ['-f', `app/${one.metadata.name}.yaml`]);
    return {
      files: { 'argocd/app.yaml': object('argoproj.io/v1alpha1', 'Application', 'app', spec, 'argocd'), ...filesIn('app', own) },
      async deploy(run) {
        for (const [command, files] of [
          ['apply', filesWith(false)],
          ['replace', filesWith(true)],
        ] as const)
          if (files.length > 0) await run('kubectl', [command, '--force', '-n', namespace, ...files]);
      },
    };
  });
};

const LAYOUTS = { folder, overlay, release, kustomizations, application };

export function pairOf(seed: number, dice: Dice) {
  const pairs = Array.from({ length: 4 + dice.below(6) }, (_, index) => objectPair(dice, dice.pick(KINDS), `o${index}`));
  const absent = pairs.map(() => dice.below(10));
  const objects = [0, 1].map((side) => pairs.flatMap((pair, index) => (absent[index] === side ? [] : [pair[side]!])));
  const [layout, build] = Object.entries(LAYOUTS)[seed % Object.keys(LAYOUTS).length]!;
  const namespace = `pair-${seed}`;
  return { layout, namespace, sides: build(dice, namespace, objects) };
}
