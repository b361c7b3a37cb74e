/** The entry to validation. It has just a default export, so that the build can load it, with ajv and the schemas, on its first call. */
import { uniqueBy } from '../../model/collections.js';
import type { GroupKind } from '../../model/resource.js';
import { fieldOf, type Json, listAt, omit, recordAt, stringOf, textAt, valueAt } from '../../model/values.js';
import { checkValues } from './check-values.js';
import { text } from './checks/check.js';
import { objectMetadata } from './checks/metadata.js';
import { decode } from './decode.js';
import { deployerSchema } from './deployer-schemas.js';
import type { Fault, PodSecurityPolicy } from '../../kubernetes/admission/fault.js';
import { attempt, Field } from '../../kubernetes/admission/field.js';
import { dnsLabel } from '../../kubernetes/formats.js';
import { checkPodSecurity } from '../../kubernetes/admission/pod-security.js';
import { asResource, BUILT_IN_KINDS, type Schema, SCHEMA_VERSION } from './schema.js';
import { unknownKind } from './unknown-kind.js';

/** What the validity of an object depends on, besides its manifest. */
export interface Surroundings {
  /** The CustomResourceDefinition of its kind. */
  readonly definition: Json | undefined;
  /** The kinds of all definitions in the repository. */
  readonly defined: readonly GroupKind[];
  /** The policies of its namespace, the enforced one first. */
  readonly policies: readonly PodSecurityPolicy[];
  /** The manifest that it updates. */
  readonly previous: Json | undefined;
  /** Whether Flux has substituted variables in it. */
  readonly isSubstituted: boolean;
  /** The minor version of the cluster. Infinity if it is unknown. */
  readonly minor: number;
}

export interface Validation {
  /** Undefined if the kind has no schema. */
  readonly isNamespaced?: boolean;
  readonly faults: readonly Fault[];
  /** The policy that the faults of the type `pod-security` are about. */
  readonly violated?: PodSecurityPolicy;
}

const SCHEMA_MINOR = Number(SCHEMA_VERSION.split('.')[1]);
const POD_TEMPLATES = 'spec.template spec.jobTemplate.spec.template';

export default function validateObject(
  value: Json,
  { definition, defined, policies, previous, isSubstituted, minor }: Surroundings,
): Validation {
  const [apiVersion, kind] = [stringOf(value.apiVersion), stringOf(value.kind)];
  const builtIn = fieldOf(BUILT_IN_KINDS, `${apiVersion} ${kind}`) as (typeof BUILT_IN_KINDS)[string] | undefined;
  const version = listAt(definition, 'spec.versions').find((one) => textAt(one, 'name') === apiVersion.split('/')[1]);
  const schema = builtIn ?? (valueAt(version, 'schema.openAPIV3Schema') ? customSchema(version, definition) : undefined);
  const faults: Fault[] = [];
  const decoding = { isSubstituted, mayBeNewer: minor > SCHEMA_MINOR };
  if (!schema) {
    const types = deployerSchema(apiVersion, kind);
    if (types) decode(applied(value), types, { ...decoding, faults });
    return { faults: definition || types ? faults : [unknownKind(apiVersion, kind, defined) ?? []].flat() };
  }
  const object = new Field(decode(applied(value), schema, { ...decoding, faults }), faults);
  const old = previous?.apiVersion === apiVersion ? decode(applied(previous), schema, { ...decoding, faults: [] }) : undefined;
  checkValues(object, schema, old);
  const isNamespaced = builtIn?.namespaced ?? textAt(definition, 'spec.scope') !== 'Cluster';
  for (const check of [...objectMetadata(builtIn && kind), ...(isNamespaced ? [text('metadata.namespace', dnsLabel)] : [])])
    attempt(() => check(object));
  if (valueAt(version, 'deprecated') === true) object.at('apiVersion').deprecate('is deprecated by its definition');
  const templates = !builtIn ? [] : kind === 'Pod' ? [object] : object.all(POD_TEMPLATES);
  const violated = policies.find((policy) => {
    for (const template of templates) checkPodSecurity(template, policy);
    return faults.some(({ type }) => type === 'pod-security');
  });
  return { isNamespaced, faults: distinct(faults), ...(violated && { violated }) };
}

/** A controller removes the metadata of SOPS when it decrypts, and an apply ignores the status. */
const applied = (value: Json): Json => omit(value, valueAt(value, 'sops.mac') === undefined ? ['status'] : ['status', 'sops']);

function customSchema(version: unknown, definition: Json | undefined): Schema {
  const schema = recordAt(version, 'schema.openAPIV3Schema');
  const required = listAt(schema, 'required').filter((name) => name !== 'status');
  const keepsAll = valueAt(definition, 'spec.preserveUnknownFields') === true;
  return keepsAll
    ? asResource({ 'x-kubernetes-preserve-unknown-fields': true })
    : asResource({ ...schema, required, properties: omit(recordAt(schema, 'properties'), ['status']) });
}

const WEAK = ['duplicate', 'warning', 'pod-security'];

/** One refusal for each field, and no weaker fault in or above a field that is refused. */
function distinct(faults: readonly Fault[]): Fault[] {
  const pathOf = ({ path }: Fault): string => `${path.join('\n')}\n`;
  const refusals = uniqueBy(
    faults.filter(({ type }) => !WEAK.includes(type)),
    (fault) => pathOf(fault) + (fault.isReleased ? fault.reason : ''),
  );
  const refused = new Set(
    refusals.flatMap((fault) =>
      [pathOf(fault), pathOf({ ...fault, path: fault.path.slice(0, -1) })].slice(0, fault.type === 'invalid' ? 2 : 1),
    ),
  );
  const weak = WEAK.flatMap((type) =>
    faults.filter((fault) => fault.type === type && (type === 'pod-security' || !refused.has(pathOf(fault)))),
  );
  return [...refusals, ...uniqueBy(weak, (fault) => pathOf(fault) + String(fault.type === 'pod-security'))];
}
