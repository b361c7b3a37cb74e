import type { Webhook } from '../../../model/inventory.js';
import { child, childAt, children, type Cursor, integer, list, originOf, placeAt, text, texts, word } from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { type NamedObject, withName } from './objects.js';
import { selectorOf } from './selector.js';
import { known, unlessEmpty } from '../draft.js';
import { REDACTED, whole } from '../../../kubernetes/kept-fields.js';
import type { Kind } from './kind.js';

/** The webhooks of an admission configuration, one entry each. */
function readWebhooks({ cursor, kind, name }: NamedObject, draft: Draft): void {
  for (const webhook of children(cursor, 'webhooks')) {
    const target = childAt(webhook, 'clientConfig.service');
    const [namespace, service] = [text(target, 'namespace'), text(target, 'name')];
    const fields = { kind: placeAt(cursor, 'kind'), service: 'clientConfig/service', excludesOwnNamespace: 'namespaceSelector' };
    draft.webhooks.push(
      known<Webhook>({
        name: text(webhook, 'name') ?? name,
        kind: kind === 'MutatingWebhookConfiguration' ? 'Mutating' : 'Validating',
        failurePolicy: word(webhook, 'failurePolicy', ['Fail', 'Ignore']),
        service: namespace && service && `${namespace}/${service}`,
        timeoutSeconds: integer(webhook, 'timeoutSeconds'),
        excludesOwnNamespace: namespace === undefined ? undefined : excludesNamespace(webhook, namespace),
        rules: children(webhook, 'rules').map(ruleOf),
        namespaceSelector: selectorIn(webhook, 'namespaceSelector'),
        objectSelector: selectorIn(webhook, 'objectSelector'),
        matchConditions: unlessEmpty(children(webhook, 'matchConditions').map(({ value }) => ({ ...value }))),
        at: originOf(webhook, fields),
      }),
    );
  }
}

export function ruleOf(cursor: Cursor): NonNullable<Webhook['rules']>[number] {
  const scope = text(cursor, 'scope');
  return {
    operations: texts(cursor, 'operations'),
    // Some support bundles write "null" for an empty string (rancher/support-bundle-kit `pkg/manager/collectors/common.go`).
    apiGroups: list(cursor, 'apiGroups')
      .filter((group) => typeof group === 'string')
      .map((group) => (group === 'null' ? '' : group)),
    apiVersions: texts(cursor, 'apiVersions'),
    resources: texts(cursor, 'resources'),
    ...(scope !== undefined && { scope }),
  };
}

/** Reads a label selector. An absent one matches everything. */
export function selectorIn(webhook: Cursor, key: string): Webhook['objectSelector'] {
  const cursor = child(webhook, key);
  return cursor ? (selectorOf(cursor) as Webhook['objectSelector']) : {};
}

/**
 * Whether a webhook leaves its own namespace out. Only the label that every namespace has decides; other labels are on Namespace objects
 * and unknown here.
 */
function excludesNamespace(webhook: Cursor, namespace: string): boolean | undefined {
  const selector = child(webhook, 'namespaceSelector');
  if (!selector || Object.keys(selector.value).length === 0) return false;
  const expressions = children(selector, 'matchExpressions');
  const byName = expressions.find((expression) => expression.value.key === 'kubernetes.io/metadata.name');
  if (!byName) return undefined;
  const named = list(byName, 'values').includes(namespace);
  if (byName.value.operator === 'NotIn' && named) return true;
  if (byName.value.operator === 'In' && !named) return true;
  return expressions.length === 1 && selector.value.matchLabels === undefined ? false : undefined;
}

export const WEBHOOKS = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'].map(
  (kind): Kind => ({
    group: 'admissionregistration.k8s.io',
    kind,
    plural: `${kind.toLowerCase()}s`,
    fields: {
      webhooks: {
        ...whole('name failurePolicy matchPolicy timeoutSeconds rules namespaceSelector objectSelector'),
        matchConditions: { name: true, expression: () => REDACTED },
        clientConfig: { service: whole('namespace name port'), url: () => REDACTED },
      },
    },
    read: withName(readWebhooks),
    list: 'webhooks',
  }),
);
