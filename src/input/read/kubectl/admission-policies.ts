/** Which requests a ValidatingAdmissionPolicy can deny. Its expressions are neither collected nor evaluated. */
import { childAt, children, quietCursor } from '../../../model/cursor.js';
import type { Inventory, Webhook } from '../../../model/inventory.js';
import { resourcesOf, type Resource, type ResourceRequest } from '../../../model/resource.js';
import { textAt, textsAt } from '../../../model/values.js';
import { known, unlessEmpty } from '../draft.js';
import { ruleOf, selectorIn } from './webhooks.js';

const API = { group: 'admissionregistration.k8s.io', supplementary: true } as const;

export const ADMISSION_POLICIES: ResourceRequest = {
  ...API,
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  paths: ['spec.failurePolicy'],
  wholePaths: ['spec.matchConstraints'],
};

export const POLICY_BINDINGS: ResourceRequest = {
  ...API,
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  paths: ['spec.validationActions'],
  wholePaths: ['spec.policyName', 'spec.matchResources'],
};

/** Both are in the form of a webhook. A request is denied only if the policy and one of its bindings match. */
export interface AdmissionPolicy {
  readonly policy: Webhook;
  readonly bindings: readonly Webhook[];
}

function asWebhook({ name, content, at }: Resource, path: string): Webhook {
  const match = childAt(quietCursor(content), path);
  return known<Webhook>({
    name,
    failurePolicy: textAt(content, 'spec.failurePolicy') === 'Ignore' ? 'Ignore' : 'Fail',
    rules: unlessEmpty(children(match, 'resourceRules').map(ruleOf)),
    namespaceSelector: match && selectorIn(match, 'namespaceSelector'),
    objectSelector: match && selectorIn(match, 'objectSelector'),
    at,
  });
}

/** If the input does not list the bindings, each policy is taken to be bound. */
export function admissionPoliciesOf(inventory: Inventory): AdmissionPolicy[] {
  const all = resourcesOf(inventory, POLICY_BINDINGS);
  const areListed = all.length > 0 || inventory.emptySources?.includes(`${POLICY_BINDINGS.plural}.${API.group}`);
  const denying = all.filter(({ content }) => textsAt(content, 'spec.validationActions').includes('Deny'));
  return resourcesOf(inventory, ADMISSION_POLICIES).map((resource) => {
    const policy = asWebhook(resource, 'spec.matchConstraints');
    const own = denying.filter(({ content }) => textAt(content, 'spec.policyName') === policy.name);
    return { policy, bindings: areListed ? own.map((binding) => ({ ...policy, ...asWebhook(binding, 'spec.matchResources') })) : [policy] };
  });
}
