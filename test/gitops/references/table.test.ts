import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ARGO_TABLES } from '../../../src/gitops/references/argo.js';
import { FLUX_TABLES } from '../../../src/gitops/references/flux.js';
import { POD_TABLE } from '../../../src/gitops/references/pod.js';
import type { ReferenceTable } from '../../../src/gitops/references/table.js';
import deployerTypes from '../../../src/gitops/validation/deployer-types.json' with { type: 'json' };
import { deployerSchema } from '../../../src/gitops/validation/deployer-schemas.js';
import { resolve } from '../../../src/gitops/validation/schema.js';
import { entityKind } from '../../../src/kubernetes/dependencies/entity.js';
import { deployment, object } from '../pull-request.js';
import { predict } from '../merge/predict.js';

const test = suite('gitops: the tables of references');

/** The paths of the fields that can hold a text, other than one of a fixed set. A list is marked by `[]`. */
function textFields(given, path = ''): string[] {
  const schema = resolve(given);
  if (schema.items) return textFields(schema.items, `${path}[]`);
  const children = Object.entries(schema.properties ?? {});
  if (children.length > 0) return children.flatMap(([key, child]) => textFields(child, path === '' ? key : `${path}.${key}`));
  return schema.enum || ['integer', 'number', 'boolean'].includes(String(schema.type)) ? [] : [path];
}

const withoutLists = (path: string) => path.replaceAll('[]', '');

/** The fields of all API versions of a kind. */
const fieldsOfKind = (qualified: string) =>
  Object.keys(deployerTypes.specs).flatMap((key) => {
    const [apiVersion, kind] = key.split(' ') as [string, string];
    const isOwn = entityKind(apiVersion.split('/')[0]!, kind) === qualified;
    return isOwn ? textFields((deployerSchema(apiVersion, kind)!.properties as Record<string, object>).spec) : [];
  });

const KINDS = [
  ...Object.entries({ ...FLUX_TABLES, ...ARGO_TABLES }).map(([kind, table]) => ({ kind, table, fields: fieldsOfKind(kind) })),
  { kind: 'Pod', table: POD_TABLE, fields: textFields({ $ref: 'PodSpec' }) },
];

/** The tables list once what a schema repeats. */
const canonical = (path: string) =>
  withoutLists(path)
    .replace(/^(?:init|ephemeral)Containers/, 'containers')
    .replace(/^(?:sources|sourceHydrator\.drySource)\./, 'source.')
    .replace(/^generators(?:\.(?:matrix|merge)\.generators)+/, 'generators')
    .replace(/^generators\.\w+\.template\b/, 'template');

function rowsOf({ links, followedBy, unfollowed, plain }: ReferenceTable) {
  const split = (paths: string) => paths.split(/\s+/).map((path) => ({ path, isLink: false }));
  const ofLinks = links.flatMap(({ path, kind, namespace, key }) => {
    const beside = [kind === undefined && 'kind', namespace === 'stated' && 'namespace', key?.field].filter(Boolean);
    return [path, ...beside.map((name) => path.replace(/\w+$/, String(name)))].map((own) => ({ path: canonical(own), isLink: true }));
  });
  return [...ofLinks, ...[...Object.values(followedBy), ...Object.values(unfollowed), plain].flatMap(split)];
}

const covers = (row: { path: string }, field: string) => `${field}.`.startsWith(`${row.path}.`);
const NAMES_OBJECT = /Ref\b|[sS]ecret(?:Name)?\b|[cC]onfigMap|[sS]erviceAccountName|[cC]lassName/;
/** The generators of a nested matrix or merge have no schema, and the template of a set is that of an Application. */
const isRepeated = (field: string) => /^generators\.(?:matrix|merge)$|^template\./.test(field);

test('each text field of the schemas has a row, and one that looks like a reference has its own', () => {
  for (const { kind, table, fields } of KINDS) {
    assert.ok(fields.length > 5, kind);
    const rows = rowsOf(table);
    const isListed = (field: string) => rows.some((row) => covers(row, field) && !NAMES_OBJECT.test(field.slice(row.path.length)));
    const missing = [...new Set(fields.map(canonical))].filter((field) => !isRepeated(field) && !isListed(field));
    assert.equal(missing, [], kind);
  }
});

test('each row is in the schemas', () => {
  for (const { kind, table, fields } of KINDS) {
    const known = [...new Set(fields.map(canonical))];
    const unknown = rowsOf(table).filter((row) => !known.some((field) => covers(row, field)));
    assert.equal(
      unknown.map(({ path }) => path),
      [],
      kind,
    );
  }
});

const VERSIONS = {
  '': 'v1',
  StorageClass: 'storage.k8s.io/v1',
  ResourceClaim: 'resource.k8s.io/v1',
  ResourceClaimTemplate: 'resource.k8s.io/v1',
};

function manifestOf(qualified: string, name: string, spec?: object) {
  const [kind, ...group] = qualified.split('.') as [string, ...string[]];
  return object(group.length > 0 ? `${group.join('.')}/v1` : (VERSIONS[kind] ?? VERSIONS['']), kind, name, spec);
}

/** A spec that has only this field, with `holder` as the mapping of its last key. */
const nested = (path: string, holder: object) =>
  path
    .split('.')
    .slice(0, -1)
    .reduceRight((child, key) => (key.endsWith('[]') ? { [key.slice(0, -2)]: [child] } : { [key]: child }), holder);

test('deleting the target of each link is reported', () => {
  for (const { kind, table, fields } of KINDS) {
    // The links of nested generators differ only in their prefix.
    const links = table.links.filter(({ path }) => !/\.(?:matrix|merge)\./.test(path) || path.endsWith('plugin.configMapRef.name'));
    const users = links.map((link, index) => {
      const stated = /valuesFrom|substituteFrom/.test(link.path) ? 'ConfigMap' : 'OCIRepository.source.toolkit.fluxcd.io';
      const target = manifestOf(link.kind ?? stated, `target-${index}`);
      const holder = { [link.path.split('.').at(-1)!]: target.metadata.name, ...(link.kind === undefined && { kind: target.kind }) };
      const spec = nested(fields.find((field) => withoutLists(field) === link.path)!, holder);
      return { link, target, user: kind === 'Pod' ? deployment(1, spec, `user-${index}`) : manifestOf(kind, `user-${index}`, spec) };
    });
    if (users.length === 0) continue;
    const { messages } = predict(
      { users: users.map(({ user }) => user), targets: users.map(({ target }) => target) },
      { targets: undefined },
    );
    const isReported = ({ target, user }) =>
      messages.some((message) => message.includes(`${target.metadata.name} is deleted, but`) && message.includes(user.metadata.name));
    assert.equal(
      users.filter((one) => !isReported(one)).map(({ link }) => link.path),
      [],
      kind,
    );
  }
});

test.run();
