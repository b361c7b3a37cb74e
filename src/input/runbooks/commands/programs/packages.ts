/** Package managers. */
import { lazyRegex } from '../../../../model/regex.js';
import { kubeletPackages, setupTools } from '../../../../kubernetes/platforms/names.js';
import { parseArguments } from '../flags.js';
import { distributionPackage } from '../installers.js';
import {
  aliases,
  always,
  defineProgram,
  onlyTouching,
  touching,
  INERT,
  type Program,
  type Reading,
  SLOW_INERT,
  type Subcommand,
  tagged,
} from '../program.js';
import { versionIn } from '../versions.js';
import { changing, type Footprint, joinFootprints } from '../../../../model/footprint.js';

/** Packages and units that upgrade a host on a schedule. */
export const AUTOMATIC_UPGRADES = /^(?:apt-daily|unattended-upgrades|dnf-automatic|yum-cron)/;
/** Packages that have no service. */
const clientToolPattern = lazyRegex`^(?:${setupTools}|kubectl)(?:$|[=-])|^(?:apt-transport-https|bash-completion|ca-certificates|conntrack|cri-tools|curl|(?:dnf|yum)-utils|etcd-client|ethtool|git|gnupg2?|gpg|htop|jq|socat|software-properties-common|unzip|vim|wget)$`;
const withVersionPattern = lazyRegex`^${kubeletPackages}[=-]\d`;
/**
 * The Debian packages of apt.kubernetes.io have the revision 00, and restart the kubelet (`dh_systemd_start` in kubernetes/release v0.15.0,
 * `packages/deb/bionic/kubelet/debian/rules`). Those of pkgs.k8s.io do not (`cmd/krel/templates/latest/kubelet/kubelet.spec`).
 */
const RESTARTING_KUBELET = /^kubelet=.*-00$/;
/** The packages of container runtimes, with an optional epoch and version. */
const RUNTIME =
  /^(?:(containerd)(?:\.io)?|(cri-o)|(cri-dockerd)|(docker)(?:-ce|\.io|-engine)?)(?:$|=|-(?=[\d\uFDD0]))(?:\d+:)?(\d+\.\d+(?:\.\d+)?)?/;
const RUNTIME_CLIENT = /^docker-(?:ce-cli|\w+-plugin|ce-rootless-extras)\b/;

function runtimesIn(packages: readonly string[]): Pick<Reading, 'installs'> {
  const components = packages.flatMap((name) => {
    const match = RUNTIME.exec(name);
    return match ? [{ component: match.slice(1, 5).join('').replace('cri-o', 'crio'), version: match[5] }] : [];
  });
  const isPartial = packages.some((name) => ![RUNTIME, RUNTIME_CLIENT, clientToolPattern()].some((pattern) => pattern.test(name)));
  return components.length > 0 ? { installs: { components, isPartial } } : {};
}

const UPGRADES: Reading = onlyTouching(changing('package versions'));
/** Every node has these packages, so that installing one upgrades it. */
const basePackagePattern = lazyRegex`^(?:linux-|kernel|(?:intel|amd64)-microcode)|^(?:${kubeletPackages}|kubernetes-cni|runc|systemd|libc6|glibc|openssl|libssl\w*|openssh-\w+|sudo|bash|tzdata)(?:$|=|-[\d\uFDD0])`;

/** apt removes a package whose name ends in a minus sign. */
function footprintOfInstall(packages: readonly string[], onlyUpgrades: boolean): Footprint {
  const footprintOf = (name: string): Footprint => {
    if (/^[^=]*-$/.test(name)) return changing('removed packages', [name.slice(0, -1)]);
    const isPresent = onlyUpgrades || [basePackagePattern(), RUNTIME, RUNTIME_CLIENT].some((pattern) => pattern.test(name));
    return isPresent ? changing('package versions') : changing('new packages', [name]);
  };
  const others = packages.filter((name) => !clientToolPattern().test(name));
  return others.length === 0 ? changing('package versions') : joinFootprints(others.map(footprintOf));
}

const install: Subcommand = {
  read({ operands, has }) {
    const footprint = footprintOfInstall(operands, has('only-upgrade', 'reinstall'));
    if (footprint.changes!.some(({ part }) => part === 'removed packages')) return touching(footprint);
    const distribution = distributionPackage(operands);
    if (distribution) return distribution;
    if (operands.length > 0 && operands.every((name) => clientToolPattern().test(name))) return SLOW_INERT;
    const [kubelet] = operands.flatMap((name) => (/^kubelet[=-]/.test(name) && versionIn(name.slice('kubelet='.length))) || []);
    const system = operands.some((name) => /^(?:containerd|docker|cri-o|kernel|linux-image)/.test(name));
    const startsKubelet = operands.some((name) => RESTARTING_KUBELET.test(name));
    // Installing systemd has the side effects of a full upgrade.
    const upgradesSystemd = operands.some((name) => /^systemd(?:$|[=-]\d)/.test(name));
    return tagged(
      {
        effect: { kind: 'install-packages', kubelet, system },
        footprint,
        ...runtimesIn(operands),
        ...(startsKubelet && { startsKubelet }),
      },
      { 'upgrades-packages': upgradesSystemd },
    );
  },
};
const alsoOthers = ({ installs }: Pick<Reading, 'installs'>): Pick<Reading, 'installs'> =>
  installs ? { installs: { ...installs, isPartial: true } } : {};
/** `apt-get upgrade kubelet=...` installs that version, and upgrades all other packages as well. */
const upgrade: Subcommand = {
  read: (args) =>
    distributionPackage(args.operands) ??
    tagged(
      args.operands.some((name) => withVersionPattern().test(name))
        ? install.read(args)
        : { ...UPGRADES, ...alsoOthers(runtimesIn(args.operands)) },
      {
        'upgrades-packages': true,
      },
    ),
};
const remove: Subcommand = {
  irrelevant: 'purge',
  read: ({ operands }) =>
    tagged(touching(changing('removed packages', operands)), {
      'stops-automatic-upgrades': operands.some((name) => AUTOMATIC_UPGRADES.test(name)),
    }),
};

/** It removes only what was installed as a dependency and is no longer one (apt-get(8), dnf(8)). A full upgrade may remove as much. */
const REMOVES_UNUSED: Reading = onlyTouching(changing('unused packages'));
const removeUnused: Subcommand = { ...remove, read: (args) => (args.operands.length > 0 ? remove.read(args) : REMOVES_UNUSED) };

const packageManager = (dryRun: string, irrelevant: string, upgradeVerbs: string, metadataVerbs: string): Program =>
  defineProgram({
    modelled: `${dryRun}|dry-run`,
    irrelevant: `y q|quiet ${irrelevant}`,
    readOnly:
      'list, search, show, info, policy, showhold, check-update, repolist, needs-restarting, updateinfo, list-updates, list-patches, needs-rebooting, ps',
    simulatesDespiteUnknownFlags: true,
    subcommands: {
      install,
      reinstall: install,
      ...aliases('remove, purge, erase, rm, del', remove),
      ...aliases(upgradeVerbs, upgrade),
      ...aliases(metadataVerbs, always(INERT)),
      ...aliases('autoremove, autopurge', removeUnused),
    },
  });

const readApt: Program = packageManager(
  's|simulate|d|download-only',
  'yes assume-yes o|option= t|target-release= f|fix-broken allow-change-held-packages allow-downgrades allow-unauthenticated only-upgrade reinstall no-install-recommends force-yes allow-releaseinfo-change with-new-pkgs m|fix-missing auto-remove|autoremove purge',
  'upgrade, full-upgrade, dist-upgrade, safe-upgrade',
  'update, hold, unhold, clean, autoclean',
);

/**
 * The settings of apt-get(8) and apt.conf(5) that neither run a command, as `DPkg::Pre-Invoke` does, nor remove packages.
 * `--force-confnew` of dpkg(1) replaces the configuration files of a host.
 */
const PLAIN_SETTING =
  /^(?:DPkg::(?:Options::=--force-conf(?:old|def)$|Lock::|Use-Pty)|APT::(?:Get::(?:Assume-Yes|Show-|Allow-?(?:downgrades|change-held|Unauth)|Fix-Missing|Upgrade-Allow-New)|Install-)|Acquire::(?:Retries|ForceIPv|\w+::Timeout))/i;

/** apt installs the packages that `upgrade` names, whether or not the host has them (apt(8)). */
const readAptFully: Program = (words, command) => {
  const reading = readApt(words, command);
  const { all, operands, has } = parseArguments(words, 'o|option= t|target-release= only-upgrade *');
  const unread = all('option').filter((setting) => !PLAIN_SETTING.test(setting));
  if (unread.length > 0) return { ...reading, unknownFlags: [...(reading.unknownFlags ?? []), '--option'] };
  const [verb = '', ...packages] = operands;
  if (!verb.endsWith('upgrade') || reading.footprint !== UPGRADES.footprint) return reading;
  return { ...reading, footprint: joinFootprints([reading.footprint!, footprintOfInstall(packages, has('only-upgrade'))]) };
};

export const apt: Program = (words, command) => {
  const reading = readAptFully(words, command);
  const removesUnused = words.some((word) => /^--auto-?remove$/.test(word)) && reading.effect.kind !== 'read-only';
  return removesUnused ? { ...reading, footprint: joinFootprints([reading.footprint ?? {}, REMOVES_UNUSED.footprint!]) } : reading;
};

export const dnf: Program = packageManager(
  'assumeno|downloadonly',
  'assumeyes disableexcludes= setopt= enablerepo= disablerepo= x|exclude= nogpgcheck refresh best nobest disableplugin= showduplicates skip-broken security bugfix advisory= cve= sec-severity= releasever=',
  'update, upgrade, upgrade-minimal, update-minimal, distro-sync, dsync, up',
  'makecache, clean, versionlock, config-manager',
);

export const zypper: Program = packageManager(
  'D',
  'n|non-interactive no-confirm l|auto-agree-with-licenses with-interactive g|category= no-recommends gpg-auto-import-keys',
  'update, up, patch, dist-upgrade, dup',
  'refresh, ref',
);

export const automaticUpgrade: Program = defineProgram({
  modelled: 'dry-run',
  irrelevant: 'v|verbose d|debug',
  subcommands: { '': upgrade },
});

export const apk: Program = packageManager('s|simulate', 'U|update-cache a|available no-cache', 'upgrade', 'update');
