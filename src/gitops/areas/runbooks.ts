/** Recognizes a runbook that `plans` does not list. The patterns are the project's own. */
import { nodeApiClients, nodePrograms } from '../../kubernetes/platforms/names.js';
import { lazyRegex } from '../../model/regex.js';
import { areaNamedIn } from './names.js';

const ON_HOSTS =
  /reboot|poweroff|shutdown +(?:-|now)|systemctl +(?:\S+ +)?(?:stop|restart|disable|mask)|etcdctl|ipmitool|iptables|k8s_drain/;
const ON_NODES =
  /(?:drain|cordon|taint) +\S|(?:delete|patch|label|debug) +nodes?|(?:upgrade|update|delete|scale|rolling-update)[ -](?:cluster|node-?(?:group|pool))|(?:clusters?|node-?pools?) +(?:upgrade|update|delete|resize)/;
const CHANGING_VERB = /upgrade|reset|apply|patch|delete|remove|uninstall|install|restart|scale|edit|replace|set|shutdown|renew/;

/** What these programs do to other hosts is not looked at. */
const REMOTE = /(?:p?ssh|pdsh|clush|ansible(?:-playbook)?|virsh|govc|qm|(?:terraform|tofu|pulumi) +(?:apply|destroy|up))(?![\w.:/-])/;
const PROVIDER_CALL = /\b(?:aws|az|gcloud|openstack|hcloud|linode-cli|oci) +[a-z-][^\n|;&$]*/g;
const PROVIDER_AREAS =
  /\b(?:ec2|ssm|autoscaling|elb\w*|route53|efs|vm(?:ss)?|compute|container|servers?|linodes|network|dns|disks?|volumes?|lb)\b/;
const READING_VERB = / (?:describe|list|get|show|wait)\b/;

const changesProvider = (code: string): boolean =>
  [...code.matchAll(PROVIDER_CALL)].some(([call]) => PROVIDER_AREAS.test(call) && !READING_VERB.test(call));

const maintenancePattern = lazyRegex`(?<![\w.-])(?:${ON_HOSTS}|${REMOTE}|${ON_NODES}|${() => [...nodePrograms(), ...nodeApiClients()]}\b.{0,200}\b${CHANGING_VERB}\b)`;
const apiWritePattern = lazyRegex`\b(?:kubectl|oc|helm)\b.{0,200}\b${CHANGING_VERB}\b`;
const SHARED_OBJECTS =
  /kube-system|webhookconfiguration|\b(?:pvc?|persistentvolume\w*|storageclass|networkpolicy|delete +(?:ns|namespaces?|crds?))\b/i;

/** Whether a script may act on nodes, or may change a part on which the cluster relies. */
export function hasMaintenanceCommand(script: string): boolean {
  const code = script.replaceAll(/^[ \t]*#.*/gm, '').replaceAll('\\\n', ' ');
  return (
    maintenancePattern().test(code) ||
    changesProvider(code) ||
    (apiWritePattern().test(code) && (SHARED_OBJECTS.test(code) || areaNamedIn(code) !== undefined))
  );
}

const SCRIPT = /\.(?:sh|bash|zsh|ps1|py|mk|just|csv|tsv)$|(?:^|\/)(?:[\w-]+|taskfile\.ya?ml)$/i;

export const isPage = (file: string): boolean => /\.(?:md|markdown)$/i.test(file);

export const mayBeRunbook = (file: string): boolean => SCRIPT.test(file) || isPage(file);

/** The code blocks of a page, or the whole of a script, that have such a command. */
export function maintenanceIn(file: string, text: string): string[] {
  const blocks = isPage(file) ? text.split(/^[ \t]*(?:```|~~~).*/m).filter((_, index) => index % 2 === 1) : [text];
  return blocks.filter(hasMaintenanceCommand);
}
