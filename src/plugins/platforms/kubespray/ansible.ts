/** Whether a run of Kubespray's own roles changes the resolver settings of the nodes. */
import { isYes } from '../../../input/runbooks/ansible/jinja/values.js';
import type { Call } from '../../../input/runbooks/ansible/modules/call.js';
import { memberOf } from '../../../input/runbooks/ansible/modules/probes.js';
import { report } from '../../../input/runbooks/ansible/state.js';
import type { AnsiblePart } from '../../../input/runbooks/subject-parts.js';

/** The handlers of the role kubernetes/preinstall that restart every kubelet and API server at once. */
const DNS_TOPIC = /^Preinstall \| (?:propagate resolvconf to k8s components|update resolvconf for networkmanager)$/;

/**
 * The tasks that notify the DNS handlers write the same resolver settings on every run once a node has joined (`dns_early` in the role's
 * tasks/0020-set_facts.yml). They change something only if the operator has changed the DNS variables.
 */
function isUnchangedDnsSetting(call: Call, topic: string): boolean {
  if (!DNS_TOPIC.test(topic) || !memberOf(call)) return false;
  const changed = call.run.context.variables.get('DNS_CHANGED');
  if (changed === undefined && !call.run.hasAssumedDns)
    report(
      call.run,
      'warning',
      call.at,
      'assuming that the DNS settings stay the same; otherwise Kubespray restarts all kubelets and API servers at once',
      'state whether they change with --var DNS_CHANGED=false or true',
    );
  call.run.hasAssumedDns = true;
  return !isYes(changed);
}

export const ansible: AnsiblePart = { isUnchanged: isUnchangedDnsSetting };
