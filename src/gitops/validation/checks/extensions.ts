/** Admission webhooks and CustomResourceDefinitions. */
import { dnsLabel, dnsSubdomain, format } from '../../../kubernetes/formats.js';
import {
  type Check,
  type Checks,
  choice,
  each,
  exactlyOne,
  is,
  notEmpty,
  port,
  range,
  required,
  strictText,
  text,
  unique,
  when,
} from './check.js';

const domain = (labels: number) =>
  format(`a lowercase domain of at least ${labels} parts`, (name) => dnsSubdomain.test(name) && name.split('.').length >= labels);

const WEBHOOK: readonly Check[] = [
  text('name', domain(3)),
  text('sideEffects', choice('None', 'NoneOnDryRun')),
  notEmpty('failurePolicy matchPolicy'),
  range('timeoutSeconds', 1, 30),
  each(
    'admissionReviewVersions',
    (field) => field.texts('*').some((version) => /^v1(?:beta1)?$/.test(version)) || field.refuse('must include v1 or v1beta1'),
  ),
  unique('admissionReviewVersions.*'),
];

const resourceName = format('a lowercase name that starts with a letter', (name) => dnsLabel.test(name) && /^[a-z]/.test(name));
const kindName = format('a name that starts with a letter', (name) => resourceName.test(name.toLowerCase()));
const SCHEMA_TYPES = choice('object', 'array', 'string', 'integer', 'number', 'boolean');

/** A schema has to be structural: every field and item has a type. */
const structural: Check = (schema) => {
  const isOpen = schema.all('x-kubernetes-int-or-string x-kubernetes-preserve-unknown-fields').some(({ value }) => value === true);
  if (!isOpen) required('type')(schema);
  text('type', SCHEMA_TYPES)(schema);
  when(is('type', 'array'), required('items'))(schema);
  each('properties.* items', structural)(schema);
};

const definitionName: Check = (definition) => {
  const [plural, group, name] = ['spec.names.plural', 'spec.group', 'metadata.name'].map((path) => definition.at(path));
  if (plural!.text && group!.text && name!.text !== `${plural!.text}.${group!.text}`)
    name!.refuse('must be spec.names.plural, "." and spec.group');
};

export const EXTENSIONS: Checks = {
  'admissionregistration.ValidatingWebhook': WEBHOOK,
  'admissionregistration.MutatingWebhook': WEBHOOK,
  'admissionregistration.WebhookClientConfig': [
    exactlyOne('service url'),
    text('url', format('an https URL', /^https:\/\//i)),
    port('service.port'),
    text(
      'service.path',
      format(
        'an absolute path of lowercase names',
        (path) => path === '/' || (path.startsWith('/') && path.slice(1).replace(/\/$/, '').split('/').every(dnsSubdomain.test)),
      ),
    ),
  ],
  'admissionregistration.RuleWithOperations': [
    required('apiGroups apiVersions operations resources'),
    notEmpty('apiVersions.* operations.* resources.*'),
    strictText('scope', choice('Cluster', 'Namespaced', '*')),
    each(
      'apiGroups apiVersions operations',
      (field) => field.children.length > 1 && field.texts('*').includes('*') && field.refuse('must not combine "*" with other items'),
    ),
  ],
  'apiextensions.CustomResourceDefinition': [definitionName],
  'apiextensions.CustomResourceDefinitionSpec': [
    text('group', domain(2)),
    text('scope', choice('Namespaced', 'Cluster')),
    text('names.plural names.singular versions.*.name', resourceName),
    strictText('names.shortNames.* names.categories.*', resourceName),
    text('names.kind names.listKind', kindName),
    unique('versions.*.name'),
    each(
      'versions',
      (field) =>
        field.all('*.storage').filter(({ value }) => value === true).length === 1 || field.refuse('must have exactly one storage version'),
    ),
  ],
  'apiextensions.CustomResourceDefinitionVersion': [
    required('schema.openAPIV3Schema'),
    each('schema.openAPIV3Schema', structural),
    text('schema.openAPIV3Schema.type', choice('object')),
  ],
  'apiextensions.CustomResourceColumnDefinition': [
    text('type', choice('integer', 'number', 'string', 'boolean', 'date')),
    text('jsonPath', format('a path that starts with "."', /^\./)),
  ],
};
