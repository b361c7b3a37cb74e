/**
 * Gatekeeper registers for evictions by default (open-policy-agent/gatekeeper `charts/gatekeeper/values.yaml`). A constraint applies by the
 * kind of the request's object, which is Eviction and not Pod (`pkg/mutation/match/match.go`, kindsMatch).
 */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import type { ClusterObject } from '../../../model/cluster-object.js';
import { stringOf, valuesAt } from '../../../model/values.js';

const CONSTRAINTS = 'constraints.gatekeeper.sh';

/** A snapshot has the definitions of constraints without their objects, so the name of the kind counts too. */
const concernsEvictions = ({ kind, defines = kind, isEvictionPolicy }: ClusterObject): boolean =>
  defines.endsWith(CONSTRAINTS) && (isEvictionPolicy ?? /evict|drain/i.test(defines));

export const gatekeeper: Addon = {
  name: 'Gatekeeper',
  requests: [],
  evictionAdmission: {
    // Generated admission policies have the prefix (`pkg/controller/constrainttemplate/constrainttemplate_controller.go`).
    isOwn: (name) => /^(?:validation|mutation)\.gatekeeper\.sh$|^gatekeeper-/.test(name),
    guarded: ({ objects, workloads }) => ([...(objects?.values() ?? [])].some(concernsEvictions) ? workloads : []),
    isPolicy: (object) =>
      stringOf(object.apiVersion).startsWith(CONSTRAINTS) && valuesAt(object, 'spec.match.kinds.kinds').includes('Eviction'),
  },
  detect: () => [],
};
