/** The schemas of the permanent changes, which `fix` prints for a cluster and `drainable` for a named node. */
import answers from './answers.json' with { type: 'json' };
import report from './report.json' with { type: 'json' };

const { Harms } = report.$defs;
const { Texts } = answers;

const text = (description: string): object => ({ type: 'string', description });
const texts = (description: string): object => ({ ...Texts, description });
const objectWith = (required: object, optional: object = {}): object => ({
  type: 'object',
  required: Object.keys(required),
  properties: { ...required, ...optional },
});
const listOf = (description: string, items: object): object => ({ type: 'array', description, items });

const harmWith = (fields: object): object => ({
  ...Harms.items,
  properties: { ...Harms.items.properties, nodes: texts('The drains that have the harm.'), ...fields },
});

const patch = objectWith(
  { kind: { type: 'string' }, namespace: { type: 'string' }, name: { type: 'string' } },
  { patch: { type: 'object', description: 'A strategic merge patch.' }, create: { type: 'object', description: 'A new object.' } },
);

const change = objectWith(
  {
    workload: text('namespace/name.'),
    kind: { type: 'string' },
    summary: Texts,
    commands: texts('For a shell, in this order.'),
    patches: listOf('What the commands do.', patch),
    caveats: Texts,
    owners: texts('The tools that deploy a patched object.'),
    removes: listOf('Verified by simulation.', harmWith({})),
  },
  { files: texts('The manifests whose diff has the change.'), notInFiles: text('Why the given repository does not get the change.') },
);

const patches = {
  changes: listOf('One for each workload. They are verified together.', change),
  remaining: listOf('The harms that no change removes.', harmWith({ reason: { type: 'string' }, question: { type: 'string' } })),
};

export const ForGood = objectWith(patches);

const count = { type: 'integer' };
const { cluster, scenarios, notes, alreadyBroken, assumed, notChecked } = answers.Drainable.properties;

export const Fix = {
  description: 'The output of premortem fix with -f json. Consumers should ignore unknown fields.',
  ...objectWith(
    {
      version: { const: 1 },
      cluster,
      scenarios,
      summary: objectWith({ nodes: count, safeBefore: count, safeAfter: count }),
      ...patches,
      notes,
      alreadyBroken,
      assumed,
      notChecked,
    },
    { diff: text('A unified diff of the manifests, with credentials masked.') },
  ),
};
