/** Generated changes to a kustomization or a chart. Every override sets something of its own, so none merely repeats a default. */
import { setValue } from '../../../src/gitops/desired/values.js';
import { CHART, release } from '../../gitops/chart.js';
import { type Files, object } from '../../gitops/pull-request.js';
import { randomIntegers } from '../../property.js';

export interface Side {
  /** As a finding names them. */
  readonly overrides: readonly string[];
  /** The files of the repository, without one of the overrides. */
  readonly files: (without?: string) => Files;
}

export interface Pair {
  readonly command: readonly string[];
  readonly base: Side;
  readonly head: Side;
}

const NAMES = ['web', 'db', 'queue', 'cache', 'api'];

export function kustomizePair(seed: number): Pair {
  const below = randomIntegers(seed);
  const oneOf = <T>(items: readonly T[]) => items[below(items.length)]!;
  const workload = (name: string) => ({ name, kind: oneOf(['Deployment', 'StatefulSet']), tier: oneOf(NAMES), image: oneOf(NAMES) });
  const prefix = oneOf(['', 'x-']);
  const override = () => {
    const [name, kind, layer] = [oneOf(NAMES), oneOf(['Deployment', 'StatefulSet']), oneOf(['base', 'component', 'overlay'])];
    const annotation = { kind, metadata: { name, annotations: { [`a${below(1e9)}`]: 'b' } } };
    const patch = oneOf([annotation, [{ op: 'add', path: `/metadata/labels/l${below(1e9)}`, value: 'b' }]]);
    const patchFor = (label: string, target: object) => ({
      label: `patch for ${label}`,
      layer,
      field: 'patches',
      entry: { target, patch: JSON.stringify(patch) },
    });
    return oneOf([
      {
        label: `image pin for example.com/${name}`,
        layer,
        field: 'images',
        entry: { name: `example.com/${name}`, newTag: `v${below(1e9)}` },
      },
      patchFor(`${kind} ${name}`, { kind, name }),
      patchFor(`objects ${prefix}${name}.*`, { name: `${prefix}${name}.*` }),
      patchFor(`objects with tier=${name}`, { labelSelector: `tier=${name}` }),
    ]);
  };
  const side = (workloads: ReturnType<typeof workload>[], all: ReturnType<typeof override>[]): Side => {
    const overrides = all.filter(({ label }, index) => all.findIndex((other) => other.label === label) === index);
    const fields = (layer: string, without?: string) =>
      Object.fromEntries(
        ['patches', 'images'].map((field) => [
          field,
          overrides.filter((one) => one.layer === layer && one.field === field && one.label !== without).map(({ entry }) => entry),
        ]),
      );
    const objects = workloads.map(({ name, kind, tier, image }) => ({
      ...object('apps/v1', kind, name, { template: { spec: { containers: [{ name, image: `example.com/${image}:1` }] } } }),
      metadata: { name, labels: { tier } },
    }));
    return {
      overrides: overrides.map(({ label }) => label),
      files: (without) => ({
        'base/all.yaml': objects,
        'base/kustomization.yaml': { resources: ['all.yaml'], namePrefix: prefix, ...fields('base', without) },
        'component/kustomization.yaml': { kind: 'Component', commonAnnotations: { a: 'b' }, ...fields('component', without) },
        'prod/kustomization.yaml': { resources: ['../base'], components: ['../component'], ...fields('overlay', without) },
      }),
    };
  };
  const [workloads, overrides] = [NAMES.slice(0, 3).map(workload), Array.from({ length: 4 }, override)];
  const edited = workloads.with(below(3), workload(oneOf(NAMES.slice(3))));
  return { command: ['kustomize', 'build', 'prod'], base: side(workloads, overrides), head: side(edited, [...overrides, override()]) };
}

/** The ways in which a template reads `.Values.a.b`. */
const READERS = [
  (a: string, b: string) => `{{ .Values.${a}.${b} | toJson | b64enc }}`,
  (a: string, b: string) => `{{ with .Values.${a} }}{{ .${b} | toJson | sha256sum }}{{ end }}`,
  (a: string, b: string) => `{{ if index .Values "${a}" "${b}" }}on{{ end }}`,
  (a: string, b: string) => `{{ .Values.${a}.${b} | default "none" | print }}`,
  (a: string, b: string) => `{{ if .Values.${a}.active }}{{ .Values.${a}.${b} }}{{ end }}`,
  (a: string) => `{{ range $key, $value := .Values.${a} }}{{ $key }}={{ $value }} {{ end }}`,
];

export function chartPair(seed: number): Pair {
  const below = randomIntegers(seed);
  const oneOf = <T>(items: readonly T[]) => items[below(items.length)]!;
  const groups = NAMES.slice(0, 3);
  const path = () => [oneOf(groups), oneOf(['host', 'size', 'active'])] as const;
  const reader = () => oneOf(READERS)(...path());
  const value = () => [path().join('.'), oneOf([true, 3, 8080, 'web', 'a.example', ['a', 'b']])] as const;
  const side = (readers: string[], values: ReturnType<typeof value>[]): Side => ({
    overrides: [...new Set(values.map(([name]) => `value ${name}`))],
    files(without) {
      const own = values.filter(([name]) => `value ${name}` !== without).reduce((all, [name, item]) => setValue(all, name, item), {});
      const data = readers.map((text, index) => `  k${index}: "${text}"\n`).join('');
      return {
        'chart/Chart.yaml': CHART,
        'chart/values.yaml': Object.fromEntries(groups.map((name) => [name, { other: 1 }])),
        'chart/templates/all.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: web }\ndata:\n${data}`,
        'release.yaml': release(own),
        'own.txt': JSON.stringify(own),
      };
    },
  });
  const [readers, values] = [Array.from({ length: 6 }, reader), Array.from({ length: 4 }, value)];
  const head = side([...readers.slice(2), reader()], [value(), ...values]);
  return { command: ['helm', 'template', 'web', 'chart', '--values=own.txt'], base: side(readers, values), head };
}
