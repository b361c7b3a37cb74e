/** Other ways in which scripts name a known program. */
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { baseName } from './script.js';
import { report, type State } from './state.js';

const IN_UNKNOWN_FOLDER = /\/(?:kubectl|oc|talosctl|kubeadm|k3s|helm|aws|az|eksctl|gcloud|kops|terraform|tofu)$/;

/** The words with the usual name of their program. Undefined if they have it already. */
export function withUsualName(state: State, { words }: SimpleCommand): string[] | undefined {
  const [name = '', ...args] = words;
  if (hasUnknown(name) && IN_UNKNOWN_FOLDER.test(name)) return [baseName(name), ...args];
  if (/^(?:ssh\.exe|mosh)$/.test(name)) return ['ssh', ...args];
  // A prompt that was copied with the command.
  if (name === '$' && state.session.scripts.size > 0) return args;
  const isAlias = /^(?:k|kc|kb|kube)$/.test(name) || /^\uFDD0(?:K|KC|KUBE\w*)\uFDD1$/i.test(name);
  if (!isAlias || !/^(?:get|drain|cordon|uncordon|wait|label|taint|delete|scale|rollout)$/.test(args[0] ?? '')) return undefined;
  report(state, 'info', `${name} is assumed to stand for kubectl`, 'otherwise describe the line in a premortem: comment');
  return ['kubectl', ...args];
}
