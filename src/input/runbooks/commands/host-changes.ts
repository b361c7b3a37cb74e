/** Calls that are not simulated, but that can cut a node off or keep it from working. The patterns follow the manual pages. */
import { lazyRegex, regex } from '../../../model/regex.js';
import { nodePrograms } from '../../../kubernetes/platforms/names.js';
import { matcherOf } from './argument-patterns.js';
import { parseArguments } from './flags.js';
import { NETWORK_SETTING } from './node-paths.js';
import { described, type Reading } from './program.js';

type Test = (program: string, args: readonly string[]) => boolean;

/** date(1) sets the clock from `--set` or from an operand that is no format. BSD's `-j` only converts a date. */
function dateSetsClock(args: readonly string[]): boolean {
  // The optional value of -I, as in -Iseconds, is not a list of flags.
  const words = args.filter((arg) => !/^-u?I/.test(arg));
  const { has, operands } = parseArguments(words, 's|set= d|date= f|file= r|reference= v= j *');
  return !has('j') && (has('set') || operands.some((operand) => /^\d{8,12}(?:\.\d\d)?$/.test(operand)));
}

/** A new rule that only accepts or logs packets blocks nothing. */
function iptablesMayBlock(args: readonly string[]): boolean {
  const { has, value, operands } = parseArguments(args, IPTABLES_FLAGS);
  if (has('append', 'insert')) return !/^(?:ACCEPT|LOG)$/.test(value('jump') ?? '');
  if (has('delete')) return !/^(?:DROP|REJECT|LOG)$/.test(value('jump') ?? '');
  return has('policy') ? !operands.includes('ACCEPT') : has('flush', 'replace', 'delete-chain', 'rename-chain');
}
const IPTABLES_FLAGS =
  'A|append I|insert D|delete R|replace P|policy F|flush X|delete-chain E|rename-chain j|jump= t|table= i= o= m= p= s= d= *';

const firewall = matcherOf({
  'iptables-restore ip6tables-restore': /^(?!(?:.* )?(?:-t|--test)(?: |$))/,
  nft: /^(?!(?:.* )?(?:-c|--check) )(?:-f|.*--file|(?:.*[ ;])?(?:delete|destroy|flush|replace) |(?:.* )?(?:add|insert|create) .*\b(?:drop|reject)\b)/,
  'firewall-cmd':
    /--(?:(?:complete-)?reload|panic-on|remove-|set-(?:default-zone|target)|change-|(?:add-rich-rule|direct)\b.*\b(?:drop|reject|DROP|REJECT))/,
  ufw: /^(?:--force )?(?:enable|reload|reset|deny|reject|limit|delete|default (?:deny|reject)|(?:insert \d+|route|prepend) (?:deny|reject))/,
  ipset: /^(?:-\S+ )*(?:flush|destroy|del|swap|restore|-[FXD])(?: |$)/,
  'netfilter-persistent': /^(?:start|restart|reload|flush)/,
  ipvsadm: /(?:^| )(?:-[CDdREe]|--(?:clear|delete-\w+|edit-\w+|restore))(?: |$)/,
});
const network = matcherOf({
  ip: /^(?:(?:-n|-netns) \S+ |-\S+ )*(?:(?:r|ro|route|ru|rule|a|addr|address|l|link|netns|xfrm \w+) (?:a|add|append|d|del|delete|f|flush|change|replace|restore|(?:set|(?<=\b(?:l|link) )s)(?! (?:dev )?\S+ up$))(?: |$)|-b(?:atch)? )/,
  route: /^(?:-\S+ )*(?:add|del|delete|flush)\b/,
  ifconfig: /^[^-\s]\S* (?!up$)/,
  ifdown: /^/,
  tc: /^(?:-\S+ )*(?:qdisc|filter|class) (?:add|change|replace|del|delete)\b/,
  brctl: /^(?:addif|delif|delbr) /,
  ethtool: /^(?:-[sGKLr]|--(?:change|set-ring|offload|features|set-channels|negotiate|reset)) /,
  nmcli: /^(?:-\S+ )*(?:n\w* off|(?:c|con|conn|connection|d|dev|device) (?:up|down|mod|modify|del|delete|disconnect|reapply))\b/,
  netplan: /^(?:--debug )?(?:apply|try)\b/,
  networkctl: /^(?:down|delete|reconfigure|reload)\b/,
  'wg-quick': /^down /,
  dhclient: /(?:^| )-[rx](?: |$)/,
  'modprobe rmmod': /\b(?:br_netfilter|overlay|bridge|vxlan|ip_vs\w*|ip_tables|nf_\w+|ipip|wireguard|bonding)\b/,
});
const connections = matcherOf({ ss: /(?:^| )(?:-[a-zA-Z\d]*K|--kill)/, tcpkill: /^/, fuser: /(?:^| )(?:-[a-z]*k|--kill)/ });
const clock = matcherOf({
  timedatectl: /\bset-time /,
  hwclock: /(?:^| )(?:-s|--hctosys|--set)(?: |$)/,
  chronyc: /\b(?:makestep|settime)\b/,
  ntpdate: /^(?!(?:.* )?-[a-z]*[qd])/,
});
const hostName = matcherOf({ hostname: /^(?:-b )?(?:[^-\s]|-F|--file)/, hostnamectl: /\b(?:set-)?hostname [^-\s]/ });
/**
 * By default the kubelet does not start on a host with swap
 * (https://kubernetes.io/docs/concepts/cluster-administration/swap-memory-management/).
 */
const swap = matcherOf({ swapon: /(?:^| )(?:-a|--all|\/)/ });

const nodePackage = lazyRegex`kubelet|kubernetes(?:-cni|-node)?|kube(?:rnetes)?\S?\*|containerd(?:\.io)?|cri-o|runc|docker(?:-ce|\.io)?|etcd(?:-server)?|${nodePrograms}(?:-server|-agent|-common)?|k8s`;
/** `removal` is a verb or a flag. apt also removes a package whose name ends in a minus sign. */
const removing = (removal: RegExp): RegExp =>
  regex`(?:^| )${removal} (?:.* )?${nodePackage()}(?:\*|[=:]\S+|-\d\S*|-\*)?(?: |$)|\binstall (?:.* )?${nodePackage()}-(?: |$)`;
const packages = matcherOf(() => ({
  'apt apt-get aptitude dnf dnf5 yum microdnf tdnf zypper apk': removing(/remove|purge|autoremove|autopurge|erase|rm|del/),
  dpkg: removing(/-[rP]|--remove|--purge/),
  rpm: removing(/-e[vh]*|--erase/),
  pacman: removing(/-R[a-z]*/),
  snap: removing(/remove(?!.*--revision)|disable/),
}));

const isUnloading = (program: string, args: readonly string[]): boolean =>
  program !== 'modprobe' || args.some((arg) => /^(?:-[a-z]*r|--remove)/.test(arg));

/** The description of each kind of change, and whether it disrupts any node at once. */
const CHANGES: readonly (readonly [description: string, isDisruptive: boolean, test: Test])[] = [
  [
    'changes firewall rules',
    true,
    (program, args) => (/^(?:ip6?|eb|arp)tables(?:-legacy|-nft)?$/.test(program) ? iptablesMayBlock(args) : firewall(program, args)),
  ],
  ['changes the network configuration', true, (program, args) => network(program, args) && isUnloading(program, args)],
  [
    'changes the network configuration',
    true,
    (program, args) =>
      program === 'sysctl' && args.some((arg) => NETWORK_SETTING.test(arg) && arg.includes('=') && !NEEDED_VALUE.test(arg)),
  ],
  ['closes connections or kills processes', true, connections],
  ['removes Kubernetes or its container runtime', true, packages],
  ['sets the clock', false, (program, args) => (program === 'date' ? dateSetsClock(args) : clock(program, args))],
  ['changes the host name', false, hostName],
  ['turns swap on', false, swap],
];
/** https://kubernetes.io/docs/setup/production-environment/container-runtimes/#prerequisite-ipv4-forwarding-optional */
const NEEDED_VALUE = /(?:forward|forwarding|bridge-nf-call-\w+) ?= ?1$|(?:rp_filter|disable_ipv6) ?= ?0$/;

/** Undefined for any other call. */
export function hostChangeOf(program: string, args: readonly string[]): Reading | undefined {
  const [description, isDisruptive] = CHANGES.find(([, , test]) => test(program, args)) ?? [];
  return description === undefined ? undefined : { ...described(description, isDisruptive), endangersNode: true };
}
