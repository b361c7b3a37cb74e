/** What kubeadm prints, for scripts that use its output. */
import { unknownValue } from '../../../source/shell.js';
import { parseArguments } from '../../../input/runbooks/commands/flags.js';
import { type ClusterView, outcome, type Queries } from '../../../input/runbooks/cluster/view.js';
import type { Output } from '../../../input/runbooks/text/evaluation.js';

/** kubernetes `cmd/kubeadm/app/cmd/util/join.go`, joinCommandTemplate. With a certificate key, the node joins the control plane. */
function kubeadm(args: readonly string[], { inventory }: ClusterView): Output | undefined {
  const { operands, has, value } = parseArguments(args, 'certificate-key= config= description= groups= kubeconfig= ttl= usages= *');
  if (operands[0] !== 'token' || operands[1] !== 'create' || !has('print-join-command')) return undefined;
  const endpoint = inventory?.controlPlane?.endpoint ?? unknownValue('endpoint');
  const discovery = `--token ${unknownValue('token')} --discovery-token-ca-cert-hash ${unknownValue('hash')}`;
  const role = value('certificate-key') === undefined ? '' : ` --control-plane --certificate-key ${unknownValue('key')}`;
  return outcome(true, `kubeadm join ${endpoint} ${discovery}${role}\n`);
}

export const queries: Queries = { kubeadm };
