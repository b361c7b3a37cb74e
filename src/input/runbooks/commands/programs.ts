/** The one table of programs: how each is read, and its traits. */
import { appliances } from '../../../kubernetes/balancers/vendors.js';
import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { platformOfService } from '../../../kubernetes/platforms/detect.js';
import { setupTools } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { defineProgram, UNKNOWN, type Program, type ProgramGroup, programGroup, QUICK_CHANGE, READ_ONLY, type Traits } from './program.js';
import { argocd } from './programs/argocd.js';
import { premortem } from './programs/premortem.js';
import { crictl, docker, kill, pkill } from './programs/containers.js';
import { curl, wget } from './programs/curl.js';
import { etcdctl } from './programs/etcdctl.js';
import { changeAccess, copy, dd, link, move, remove, tee, touch } from './programs/files.js';
import { flux } from './programs/flux.js';
import { ciliumUpgrade, helm } from './programs/helm.js';
import { embeddedKubectl, kubectl } from './programs/kubectl/kubectl.js';
import { conntrack, firewallCmd, iptables, iptablesRestore, ipvsadm, nft } from './programs/netfilter.js';
import { releaseUpgrade, transactionalUpdate } from './programs/os-updates.js';
import { apk, apt, automaticUpgrade, dnf, zypper } from './programs/packages.js';
import { power, shutdown } from './programs/shutdown.js';
import { sleep } from './programs/sleep.js';
import { service, systemctl } from './programs/systemctl.js';
import { terraform } from './programs/terraform.js';
import { type Wrapper, wrappers } from './programs/wrappers.js';
import { awk, editor, perl, sed } from './programs/editors.js';
import { date, sysctl } from './programs/kernel.js';
import { rsync, scp } from './programs/remote-copies.js';
import { tar } from './programs/tar.js';

interface Entry {
  readonly traits: Traits;
  /** Undefined if only the traits of the program are known. */
  readonly read?: Program | undefined;
  readonly unwrap?: Wrapper;
}

const entriesOf = ({ traits, programs }: ProgramGroup): [string, Entry][] =>
  Object.entries(programs).flatMap(([names, read]) => (names.match(/\S+/g) ?? []).map((name): [string, Entry] => [name, { traits, read }]));

const group = (...args: Parameters<typeof programGroup>): [string, Entry][] => entriesOf(programGroup(...args));

/** For programs that prose may name, and whose rows are in the table of `footprints/`. */
const byTable: Program = () => UNKNOWN;

const onFiles =
  (read: Program): Program =>
  (args, command) => ({ ...read(args, command), onlyFiles: true });

const programTable = lazy(
  (): ReadonlyMap<string, Entry> =>
    new Map([
      ...registered('platformPrograms').flatMap(entriesOf),
      ...registered('addonCommands').flatMap(({ programs = {} }) => group({}, programs)),
      ...group({ actsRemotely: true, callsApi: true, isKubectl: true, namesNodes: true }, { kubectl, oc: embeddedKubectl }),
      ...group(
        { actsRemotely: true, callsApi: true },
        {
          helm,
          flux,
          argocd,
          'velero calicoctl': byTable,
          cilium: defineProgram({
            irrelevant: 'n|namespace= context=',
            readOnly: 'status, version',
            subcommands: { upgrade: ciliumUpgrade },
          }),
        },
      ),
      ...group(
        { actsRemotely: true },
        {
          'terraform tofu terragrunt': terraform,
          'qm pct virsh govc multipass hcloud ipmitool': byTable,
        },
        `rke pvesh openstack pulumi cdk helmfile clusterctl kubeone rosa omnictl istioctl virtctl
        oci ibmcloud linode-cli scw vultr-cli civo aliyun`,
      ),
      ...group({ actsRemotely: true, callsAnyService: true }, { curl }),
      ...group({ actsRemotely: true, callsAnyService: true, executesInput: true }, {}, 'socat nc ncat netcat'),
      ...group(
        { actsRemotely: true, executesInput: true },
        { 'vagrant incus lxc': byTable },
        appliances()
          .map(({ program }) => program)
          .join(' '),
      ),
      ...group({ executesInput: true }, { 'docker nerdctl podman': docker, perl }, 'batch crontab expect python ruby node'),
      ...group({ executesInput: true, runsCommands: true }, {}, 'at'),
      ...group({ informsOperator: true }, {}, 'figlet whiptail dialog notify-send'),
      ...group({ succeeds: true }, { 'uptime uname whoami id': byTable }),
      ...group(
        { changesFiles: true, succeeds: true },
        {
          mv: onFiles(move),
          'cp install': onFiles(copy),
          rm: onFiles(remove),
          rsync,
          scp,
          mkdir: byTable,
          'chmod chown': onFiles(changeAccess),
        },
      ),
      ...group({ actsRemotely: true, runsCommands: true }, {}, 'ssh autossh'),
      ...group({ actsRemotely: true, runsCommands: true, fansOut: true }, {}, 'pdsh clush pssh parallel-ssh salt ansible ansible-playbook'),
      ...group({ runsCommands: true, fansOut: true }, {}, 'parallel'),
      ...group({ runsCommands: true, isShell: true }, {}, 'sh bash dash ash ksh zsh'),
      ...group({ runsCommands: true }, {}, 'xargs systemd-run screen tmux'),
      ...Object.entries(wrappers()).flatMap(([names, unwrap]) =>
        names
          .split(' ')
          .map((name): [string, Entry] => [
            name,
            { traits: { runsCommands: true, ...(name === 'sops' && { changesFiles: true }) }, unwrap },
          ]),
      ),
      ...group(
        { actsOnHost: true },
        {
          systemctl,
          'service rc-service': service,
          shutdown,
          reboot: power('reboot'),
          'poweroff halt': power('shutdown'),
          'init telinit': byTable,
        },
      ),
      ...group(
        { actsOnHost: true, managesPackages: true },
        { 'apt apt-get apt-mark aptitude': apt, 'dnf dnf5 yum microdnf tdnf': dnf, zypper, apk },
        'pacman',
      ),
      ...group(
        { changesFiles: true },
        {
          'vi vim nano': editor,
          sed,
          tar,
          touch: onFiles(touch),
          wget,
          ln: onFiles(link),
          rmdir: () => QUICK_CHANGE,
        },
        'gzip yq git mail ssh-add ssh-agent ssh-keygen ssh-keyscan kubectx',
      ),
      ...group(
        {},
        {
          'etcdctl etcdutl': etcdctl,
          'rpm-ostree nixos-rebuild': byTable,
          'transactional-update': transactionalUpdate,
          'do-release-upgrade': releaseUpgrade,
          'unattended-upgrade unattended-upgrades dnf-automatic': automaticUpgrade,
          crictl,
          kill,
          'pkill killall': pkill,
          'iptables ip6tables iptables-legacy iptables-nft ip6tables-legacy ip6tables-nft ebtables arptables': iptables,
          'iptables-restore ip6tables-restore': iptablesRestore,
          'firewall-cmd': firewallCmd,
          nft,
          conntrack,
          ipvsadm,
          tee,
          sleep,
          premortem,
          dd: onFiles(dd),
          date,
          sysctl,
          'awk gawk': awk,
          'cat cut df dig du egrep free getent grep head host jq less ls lsblk nproc nslookup pgrep pidof ping journalctl openssl': byTable,
          'ps seq sort ss stat sync tail tr uniq wc which zgrep apt-cache needs-restarting iptables-save ip6tables-save': byTable,
          ': [ test true false cd export set echo printf pwd': () => READ_ONLY,
          'modprobe timedatectl hostnamectl hwclock': () => QUICK_CHANGE,
        },
      ),
    ]),
);

/** The programs whose arguments are understood. */
export const programReaders = lazy(
  (): ReadonlyMap<string, Program> => new Map([...programTable()].flatMap(([name, { read }]) => (read ? [[name, read]] : []))),
);

/** Empty for a program that is not in the table. */
export const traitsOf = (program: string): Traits => programTable().get(program)?.traits ?? {};

/** Whether a word names a program or a wrapper of the table. English words count only if their arguments are understood. */
export const isKnownProgram = (word: string): boolean =>
  programReaders().has(word) || programTable().get(word)?.unwrap !== undefined || startsCommand(word) || traitsOf(word).fansOut === true;

const installedPattern = lazyRegex`bin/[^/]+$|/(?:\w+ctl|etcdutl|${setupTools})$`;

/** The name under which the table lists the program of a command. A script such as `./reboot` is not the program of that name. */
export function programOf({ words: [name = ''] }: Pick<SimpleCommand, 'words'>): string {
  const base = baseName(name).replace(/(?:-[\w.-]+)?\.exe$/, '');
  return installedPattern().test(name) || traitsOf(base).actsRemotely ? base : name;
}

/** Removes one wrapper that runs its command on the same host. Undefined if the command has none, or has an unknown flag. */
export const unwrapLocally = (command: SimpleCommand): SimpleCommand | undefined =>
  programTable().get(programOf(command))?.unwrap?.(command);

/** Names of programs with which a sentence or a table cell may also start. */
const ENGLISH_WORDS: ReadonlySet<string> = new Set(
  `at batch command dialog exec expect halt id init install mail nice node parallel poweroff reboot salt screen script service shutdown snap
  time timeout touch uptime watch`.split(/\s+/),
);

/** Whether a word at the start of a line of prose shows that the line is a command: `kubectl` does, and `reboot` does not. */
export const startsCommand = (word: string): boolean =>
  !ENGLISH_WORDS.has(word) && (Object.keys(traitsOf(word)).length > 0 || (programTable().has(word) && word.endsWith('ctl')));

/** Whether a name can only mean one program, wherever it is installed: `kubectl` does, but a script may be named `reboot` or `cp`. */
export const isTool = (name: string): boolean =>
  (startsCommand(name) && !traitsOf(name).changesFiles) || (programReaders().has(name) && platformOfService(name)?.bundlesKubelet === true);
