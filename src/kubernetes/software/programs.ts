/** Matches containers with the rows of the KnownSoftware tables. */
import type { ProgramRow } from '../../generated/documents.js';
import type { LabelMap, ProgramSigns } from '../../model/cluster-object.js';
import { append } from '../../model/collections.js';
import { memoize, memoizeRecent } from '../../model/memoize.js';
import { isRepository } from '../addon-images.js';
import { BUILT_IN_TABLES, type VersionTables } from '../versions/tables.js';

export interface Recognized {
  readonly row: ProgramRow;
  /** Such as `image` or `port 5432`. */
  readonly sign: string;
}

type Signs = ProgramSigns & { readonly ports: readonly number[] };

const indexOf = memoize((tables: VersionTables) => {
  const rows = tables
    .of('KnownSoftware')
    .toReversed()
    .flatMap(({ programs }) => programs);
  const images = rows.flatMap((row) => (row.images ?? []).map((name) => ({ row, name, last: name.split('/').at(-1)! })));
  const bySign = new Map<string, ProgramRow[]>();
  for (const row of rows) {
    const { arguments: words = [], variables = [], sharedVariables = [], probes = [], ports = [] } = row;
    for (const sign of listSigns({ arguments: words, variables: [...variables, ...sharedVariables], probes, ports }))
      append(bySign, sign, row);
  }
  const byImage = memoizeRecent((image): Recognized[] => {
    const repository = image.replace(/@.*/, '').replace(/:[^/]*$/, '');
    return images
      .filter(({ name, last }) => repository.includes(last) && isRepository(repository, name))
      .map(({ row }) => ({ row, sign: 'image' }));
  });
  return { rows, bySign, byImage };
});

const listSigns = (signs: Pick<Signs, 'arguments' | 'variables' | 'probes' | 'ports'>): string[] => [
  ...signs.arguments.map((name) => `argument ${name}`),
  ...signs.variables.map((name) => `variable ${name}`),
  ...signs.probes.map((name) => `probe ${name}`),
  ...signs.ports.map((port) => `port ${port}`),
];

/** The rows that match, whatever their conditions: first those of the image. */
function candidatesFor(tables: VersionTables, signs: Signs): Recognized[] {
  const { rows, bySign, byImage } = indexOf(tables);
  const others = listSigns(signs).flatMap((sign) => bySign.get(sign)?.map((row) => ({ row, sign })) ?? []);
  return [...byImage(signs.image), ...others.sort((a, b) => rows.indexOf(a.row) - rows.indexOf(b.row))];
}

/** The name of a variable that tells a client where its server is. This word list is the project's own. */
const ADDRESS_VARIABLE = /(?:HOST(?:NAME|S)?|URL|URI|DSN|ADDR(?:ESS)?|SERVER|ENDPOINT|SEEDS)$/i;

const isSharedWithClients = ({ row, sign }: Recognized): boolean =>
  sign.startsWith('probe ') || row.sharedVariables?.some((name) => sign === `variable ${name}`) === true;

const withoutDashes = (word: string): string => word.replace(/^--/, '');

function meetsConditions({ only = {} }: ProgramRow, container: Signs & { readonly name: string }, labels: LabelMap): boolean {
  const words = container.arguments.map(withoutDashes);
  const has = (own: readonly unknown[], wanted: readonly string[] | undefined): boolean | undefined =>
    wanted?.some((one) => own.includes(one));
  const required = [
    has([container.name], only.containers),
    has(words, only.arguments),
    has(container.variables, only.variables),
    ...Object.entries(only.labels ?? {}).map(([key, values]) => has([labels[key]], values)),
  ];
  return !required.includes(false) && !has(words, only.unlessArguments) && !has(container.variables, only.unlessVariables);
}

/** `labels` are those of the container's pod. */
export function recognize(
  tables: VersionTables,
  container: Signs & { readonly name: string },
  labels: LabelMap = {},
): Recognized | undefined {
  const isClient = (): boolean => container.mayBeClient || container.variables.some((name) => ADDRESS_VARIABLE.test(name));
  return candidatesFor(tables, container).find(
    (one) => meetsConditions(one.row, container, labels) && !(isSharedWithClients(one) && isClient()),
  );
}

/** The arguments and variables of a container that decide which built-in row it gets. A snapshot keeps only these. */
export function decisiveSigns(signs: Signs): Pick<ProgramSigns, 'arguments' | 'variables'> {
  if (signs.arguments.length + signs.variables.length === 0) return signs;
  const candidates = candidatesFor(BUILT_IN_TABLES, signs);
  const matched = new Set(candidates.map(({ sign }) => sign));
  const conditions = candidates.flatMap(({ row }) => row.only ?? []);
  const words = conditions.flatMap((only) => [only.arguments, only.unlessArguments].flat());
  const variables = conditions.flatMap((only) => [only.variables, only.unlessVariables].flat());
  if (candidates.some(isSharedWithClients)) variables.push(signs.variables.find((name) => ADDRESS_VARIABLE.test(name)));
  return {
    arguments: [...new Set(signs.arguments)].filter((word) => matched.has(`argument ${word}`) || words.includes(withoutDashes(word))),
    variables: signs.variables.filter((name) => matched.has(`variable ${name}`) || variables.includes(name)),
  };
}

export const isKnownProbe = (executable: string): boolean => indexOf(BUILT_IN_TABLES).bySign.has(`probe ${executable}`);
