/** Calls that only print something, of programs whose other calls are not understood. */
import { matcherOf } from './argument-patterns.js';
import { platformPatterns } from './programs.js';

/** Whether a call is known to change nothing. */
export const isQuery = matcherOf(() => ({
  ...platformPatterns('queries'),
  'terraform tofu terragrunt':
    /^(?:-chdir=\S+ |--terragrunt-working-dir \S+ )?(?:plan|show|output|validate|version|state (?:list|show))(?: |$)/,
  // aws/aws-cdk `packages/aws-cdk/README.md`. The options are not known, and --app runs a command.
  cdk: /^(?:diff|list|synth|doctor)(?: [^-\s]\S*)*$/,
  istioctl: /^(?:analyze|proxy-status|version|(?:x|experimental) precheck)(?: |$)/,
  linkerd: /^(?:check|version)(?: |$)/,
  pvecm: /^(?:status|nodes)$/,
  // mikefarah/yq `cmd/root.go`
  yq: /^(?!(?:.* )?(?:-[a-zA-Z]*[is][a-zA-Z]*|--in-?place|--split-exp\S*|--security-enable-\S+)(?:[ =]|$))/,
  tailscale: /^status(?: |$)/,
  dmesg: /^(?:(?:-[THkw]+|--ctime|--level=\S+)(?: |$))*$/,
  // `s` means `show`, but for links it means `set` (iproute2/iproute2 `ip/iplink.c`, do_iplink).
  ip: /^(?:-[46cdjos] |-br )*(?!link s )(?:a|addr|address|r|route|link|n|neigh|rule)(?: (?:s|show|list|get)(?: |$)|$)/,
  wget: /^(?:-q?O ?-|-q -O ?-|(?:-q )?--spider) [^-\s]\S*$/,
  'kubent pluto kubepug kubeconform checkrestart lscpu lsmod findmnt lspci lsusb lsof blkid mountpoint netstat vmstat iostat top last who w pveversion':
    /^/,
  'basename dirname realpath readlink file type printenv envsubst tput clear lsb_release getenforce traceroute tracepath mtr': /^/,
  'base64 bc cmp column comm diff expr fold nl paste rev tac zcat md5sum sha1sum sha256sum sha512sum shasum ssh-keyscan': /^/,
  rg: /^(?!.*--pre\b)/,
  // These options take commands (junegunn/fzf `man/man1/fzf.1`).
  fzf: /^(?!.*--(?:preview[ =]|bind|info-command|listen))/,
  'Select-Object Select-String Sort-Object Format-Table Get-Date Write-Host': /^[^{(]*$/,
  kustomize: /^build (?!(?:.* )?(?:-o|--output|--enable-exec|--enable-alpha-plugins)\b)/,
  clusterctl: /^(?:describe|get|version|upgrade plan)(?: |$)/,
  'kind k3d minikube': /^(?:get|status|version|(?:cluster|node) list)(?: |$)/,
  git: /^(?:-C \S+ )?(?:status|log|diff|show|describe|rev-parse|ls-files|ls-remote)(?: |$)/,
  find: /^(?!(?:.* )?-(?:delete|exec|execdir|ok|okdir|fls|fprint\w*)(?: |$))/,
  hostname: /^(?:-[AdfiIs]|--(?:fqdn|short|ip-address|all-ip-addresses))?$/,
  'hostnamectl timedatectl': /^(?:$|(?:status|show|show-timesync|timesync-status|list-timezones)(?: |$)|(?:--static|hostname)$)/,
  sysctl: /^(?!.*=)(?:(?:-[aenN]+|[a-z][\w./-]*)(?: |$))+$/,
  'dpkg dpkg-query': /^(?:-[lLsSW]|--(?:list|status|audit|get-selections|print-architecture|compare-versions))(?: |$)/,
  rpm: /^(?!.*(?:--pipe|%\())(?:-q|--query|--eval|-E)/,
  // It may restart services unless it is in batch, plugin or list mode (liske/needrestart `man/needrestart.1`).
  needrestart: /^(?=.*(?:-[a-z]*[bp]|-r ?l)|-k$)(?:-[bklp]+|-r ?l)(?: (?:-[bklp]+|-r ?l))*$/,
  'mount swapon': /^(?:(?:-[ls]|--show\S*|--noheadings|--summary)(?: |$))*$/,
  hwclock: /^(?:-r|--show|--get)?$/,
  'firewall-cmd': /^(?:(?:--zone[= ]\S+|--permanent|--state|--(?:list|get|query|info)-\S+)(?: |$))+$/,
  route: /^(?:-n)?$/,
  'ufw wg dkms zpool zfs networkctl': /^(?:status|show|list)(?: |$)/,
  'cloud-init resolvectl': /^(?:status|query)(?: |$)/,
  chronyc: /^(?:tracking|sources|waitsync)(?: |$)/,
  'tuned-adm': /^(?:active|list)(?: |$)/,
  fwupdmgr: /^get-(?:updates|devices)(?: |$)/,
  nmcli: /^(?:-\S+ )*(?:d|dev|device|c|con|connection|general)(?: (?:show|status)(?: |$)|$)/,
  ifconfig: /^\S*$/,
  smartctl: /^(?:-[aAHix]+ )+\S+$/,
  'fdisk parted': /^-l(?: |$)/,
  'nvidia-smi': /^(?:(?:-[Lq]|--query-\S+|--format=\S+)(?: |$))*$/,
  'nc ncat': /^(?!.* -[ec] )(?:-w ?\d+ |-[vn]+ )*-[vn]*z/,
  'python python3': /^-m json\.tool$/,
  nix: /^(?:eval|flake (?:show|metadata))(?: |$)/,
  fuser: /^(?:-v )?\/\S+(?: \/\S+)*$/,
  kill: /^-0 /,
  pvesh: /^(?:get|ls) /,
  showmount: /^-e/,
  'cilium-dbg cilium-health': /^status(?: |$)/,
  ctr: /^(?:(?:-n|--namespace) \S+ )?(?:version|\w+ (?:ls|list))(?: |$)/,
  op: /^(?:read|inject|whoami|(?:user|item|vault) (?:get|list))(?: |$)(?!.*(?:-o|--out-file)\b)/,
  'minijinja-cli': /^(?!(?:.* )?(?:-o|--output)\b)/,
  vals: /^(?:eval|get)(?: |$)/,
  sops: /^(?:-d|--decrypt|decrypt) (?!.*(?:-i|--in-place|--output)(?: |=|$))/,
  gum: /^(?:log|style|format|confirm)(?: |$)/,
  containerd: /^config (?:default|dump)$/,
  'ansible-inventory': /^(?!.*--output)/,
}));
