import { registered } from '../../model/registry.js';
import { lazy } from '../../model/memoize.js';
import { lazyRegex } from '../../model/regex.js';
import { setupApiGroups } from '../../kubernetes/platforms/names.js';
import { inputAdapters } from '../../input/load/adapters.js';
import type { Parsed } from '../../input/read/fragment.js';
import { kubectl } from '../../input/read/kubectl/kubectl.js';
import { apiGroupOf, isApiObject, keyOf, objectsIn } from '../../input/read/desired-object.js';
import { hasContent, isRecord, type Json, listAt, recordAt, valueAt } from '../../model/values.js';

/**
 * What a YAML or JSON file in a repository is. `input` is a plan, an inventory or a dump; `invalid` is a manifest with a syntax error;
 * `tool` is another tool's configuration in the style of an API object.
 */
export type FileRole = 'input' | 'manifest' | 'template' | 'encrypted' | 'invalid' | 'tool' | 'other';

const NATIVE = /apiVersion["']?\s*:\s*["']?premortem\.|\bkind["']?\s*:\s*["']?(?:ChangePlan|ClusterInventory|Drill)\b/;
const DUMP = /\bkind["']?\s*:\s*["']?(?:\w*List|Node)\b|^items:|\bresourceVersion["']?: *["']?\d/m;
const MANIFEST_KEYS = [/(?:^|")apiVersion"?:/m, /(?:^|")kind"?:/m];
const PLACEHOLDER = /\{\{|\{%|<%|^\s*(?:%\{|#@)/m;
const WHOLLY_ENCRYPTED = /^(?:\$ANSIBLE_VAULT|.GITCRYPT|-----BEGIN (?:AGE|PGP))/;
/** Component configuration, which describes the cluster and is not applied to it. */
const configurationGroupPattern = lazyRegex`(?:${setupApiGroups}|(?:kubelet|kubeproxy)\.config\.k8s\.io)$`;

export function roleOf(parsed: Parsed): FileRole {
  const { text } = parsed.source;
  if (NATIVE.test(text)) return 'input';
  if (WHOLLY_ENCRYPTED.test(text) || parsed.documents.some((document) => valueAt(document, 'sops.mac') !== undefined)) return 'encrypted';
  if (parsed.documents.some(isObserved)) return 'input';
  if (parsed.problems.length > 0 && DUMP.test(text) && !isInTemplateFolder(parsed)) return 'input';
  if (PLACEHOLDER.test(text) && isTemplate(parsed)) return 'template';
  if (parsed.problems.length > 0) return MANIFEST_KEYS.every((key) => key.test(text)) ? 'invalid' : 'other';
  const adapters = parsed.documents.flatMap((document) => inputAdapters().find((adapter) => adapter.accepts(document, parsed)) ?? []);
  if (adapters.some((adapter) => adapter !== kubectl)) return 'input';
  if (objectsIn(parsed).length > 0) return 'manifest';
  if (parsed.documents.some((document) => isApiObject(document) && document.items === undefined)) return 'tool';
  return adapters.length > 0 ? 'input' : 'other';
}

/** The top-level keys of common API objects. Any other, such as `status` or `items`, may belong to an input. */
const OTHER_TOP_LEVEL =
  /^(?![ \r\n#]|$|- |---\s*$|(?:apiVersion|kind|metadata|spec|data|stringData|binaryData|type|immutable|rules|subjects|roleRef|webhooks):)/m;
const balancerGroups = lazy(() => registered('balancerReader').flatMap(({ apiGroup }) => apiGroup ?? []));
const mayBeObservedPattern = lazyRegex`(?:^|\n)kind\W+(?:Node|Config|\w*List)\b|premortem\.|${setupApiGroups}|\.config\.k8s|${balancerGroups}`;
const OBSERVED_FIELD = /\b(?:uid|resourceVersion|nodeName)\b/;

/** Whether `metadata` or `spec` may have such a field itself. Dashboards and schemas have them further down. */
const mayHaveObservedField = (text: string): boolean =>
  OBSERVED_FIELD.test(text) &&
  text.split(/^(?=[a-z])/m).some((block) => {
    if (!/^(?:metadata|spec):/.test(block)) return false;
    const indent = /^\w+:\r?\n( +)\w+:/.exec(block)?.[1];
    return indent === undefined || new RegExp(`^${indent}(?:[^\\w\\s#-]|${OBSERVED_FIELD.source})`, 'm').test(block);
  });
const TYPED_KEYS = [/^apiVersion: +["']?[a-z][\w./-]*\d/m, /^kind: +["']?[A-Z][a-z]/m];

/**
 * Whether the text shows, without being parsed, that its role is none of `input`, `encrypted` and `other`. False if in doubt. Most files of
 * a large repository need no further look.
 */
export const onlyDeclaresObjects = (text: string): boolean =>
  TYPED_KEYS[0]!.test(text) &&
  !OTHER_TOP_LEVEL.test(text) &&
  !mayBeObservedPattern().test(text) &&
  !mayHaveObservedField(text) &&
  text.split(/^---/m).every((document) => TYPED_KEYS.every((key) => key.test(document)) || !/^ *[^\s#]/m.test(document));

const isInTemplateFolder = ({ file }: Parsed): boolean => /(?:^|\/)templates\/|\.(?:j2|tmpl|tpl)\./.test(file);

/** Placeholders inside strings are common in real manifests, for example in alert messages. */
const isTemplate = (parsed: Parsed): boolean =>
  parsed.problems.length > 0 || isInTemplateFolder(parsed) || objectsIn(parsed).some((object) => PLACEHOLDER.test(keyOf(object)));

/** Whether a document was read from a cluster. */
function isObserved(document: unknown): boolean {
  if (!isRecord(document)) return false;
  if (listAt(document, 'items').some((item) => isObserved(item) || isOfTrimmedDump(item))) return true;
  if (!isApiObject(document)) return false;
  const { uid, resourceVersion } = recordAt(document, 'metadata');
  if (uid != null || resourceVersion != null) return true;
  // `kubectl create --dry-run` prints a status with only empty values.
  return describesCluster(document) || (document.kind !== 'CustomResourceDefinition' && hasContent(document.status));
}

function describesCluster(value: Json): boolean {
  const group = apiGroupOf({ value });
  if (group !== '') return configurationGroupPattern().test(group);
  return /^(?:NodeList|PodList|Config)$/.test(String(value.kind));
}

/** In a list, what the kubelet and the scheduler set shows a dump, even if its status was removed. On its own, such an object is a manifest. */
function isOfTrimmedDump(item: unknown): boolean {
  if (!isApiObject(item) || apiGroupOf({ value: item }) !== '') return false;
  return valueAt(item, item.kind === 'Node' ? 'metadata.labels[kubernetes.io/hostname]' : 'spec.nodeName') !== undefined;
}
