/** From the files of a host, through the host script, to the findings about its next boot. `npm run lab -- boot` reboots a real host. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from '../../engine/judge/rules.js';
import { sampleOf } from '../../long.js';
import { requires } from '../../requires.js';
import { active, enabled, type Files, grubMenu, kernel, program, ROOT_MOUNT, runScript, service, starts, WORKER } from './fake-node.js';
import { verdictOfReport } from '../../../src/engine/decision/verdict.js';

const all = suite('the next boot of a host');
const test = requires(all, 'dash', spawnSync('dash', ['-c', 'true']).status === 0);

const RULE = 'node/next-boot-differs';
const own = catalogueRules.filter(({ id }) => id === RULE || id === 'node/swap-at-boot');
const native = (kind, spec) =>
  parseInput({ file: `${kind}.json`, text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'a' }, spec }) });

const RECORDS = { name: 'records', namespace: 'shop', mounts: [{ volume: 'data', type: 'hostPath', hostPath: '/srv/records/db' }] };
const CLUSTER = {
  kubernetesVersion: 'v1.34.1',
  networking: { cni: 'flannel' },
  nodes: [
    { name: 'cp-1', roles: ['control-plane'] },
    { name: 'host-1', kubeletVersion: 'v1.34.1', containerRuntimeVersion: 'containerd://1.7.24' },
  ],
  workloads: [{ ...RECORDS, pods: [{ name: 'records-0', node: 'host-1' }] }],
};

function reportOf(output: string, cluster = {}, commands: string[] = [], node = 'host-1') {
  const steps = [...commands.map((command) => ({ action: 'run', command, node })), { action: 'reboot', node: 'host-1' }];
  const inputs = [
    native('ClusterInventory', { ...CLUSTER, ...cluster }),
    native('ChangePlan', { steps }),
    parseInput({ file: 'hosts.txt', text: output }),
  ];
  return check(inputs, own, { changes: false }).report;
}
const lint = (...args: Parameters<typeof reportOf>) => reportOf(...args).findings;
const risksIn = (findings) => findings.filter(({ rule }) => rule.startsWith('node/'));
const commandsIn = ({ remediation }) => [...remediation.matchAll(/`([^`]+)`/g)].map(([, command]) => command);

const without = (files: Files) => Object.fromEntries(Object.keys(files).map((name) => [name, undefined]));
const dropIn = (unit, text) => ({ [`etc/systemd/system/${unit}.service.d/local.conf`]: text });
const NO_BRIDGE = { 'etc/modules-load.d/k8s.conf': 'overlay\n# br_netfilter\n' };
const NEWER = { ...kernel('6.1.0-10'), ...grubMenu('0', '6.1.0-10', '6.1.0-9') };
const NO_INITRD = { ...NEWER, 'boot/initrd.img-6.1.0-10': undefined };
const DISK = { 'dev/vdb': '', 'dev/disk/by-uuid/2222': { link: '../../vdb' } };
const mounted = (path, device = 'vdb') => ({
  ...DISK,
  'proc/1/mountinfo': `${ROOT_MOUNT}31 20 252:16 / ${path} rw - ext4 /dev/${device} rw\n`,
});
const fstab = (line) => ({ 'etc/fstab': `UUID=1111 / ext4 defaults 0 1\n${line}\n` });
const PROTECTED = { 'var/lib/kubelet/config.yaml': 'protectKernelDefaults: true\n', 'proc/sys/vm/overcommit_memory': '1\n' };
const SWAP = fstab('/swap.img none swap sw 0 0');

/** A boot after the last change of every file, and one before it. */
const BOOTED_SINCE = { 'proc/stat': 'btime 99999999999\n', 'etc/machine-id': 'a' };
const BOOTED_BEFORE = { ...BOOTED_SINCE, 'proc/stat': 'btime 1\n' };
const FOREIGN_DRIVER = { 'proc/modules': 'gdrdrv 1 7 - Live 0x0 (OE)\n' };
const NO_KUBELET = without(starts('kubelet'));
const nodeadm = (options) => ({ ...service('nodeadm', `ExecStart=/usr/bin/nodeadm init ${options}`), ...starts('nodeadm') });
const selinux = (enforce, mode) => ({ 'sys/fs/selinux/enforce': enforce, 'etc/selinux/config': `# SELINUX=disabled\nSELINUX=${mode}\n` });
const bootOption = (option) => ({ ...RED_HAT, 'boot/grub2/grubenv': `kernelopts=root=UUID=1111 ${option}\n` });

const entry = (release) => ({
  [`boot/loader/entries/abc-${release}.conf`]: `title Linux (${release})\nversion ${release}\nlinux /vmlinuz-${release}\ninitrd /initramfs-${release}.img $tuned_initrd\noptions $kernelopts\n`,
  ...kernel(release, `initramfs-${release}.img`),
});
/** Red Hat keeps each boot entry in a file, and the default in the environment block. */
const RED_HAT = {
  ...without(grubMenu('0', '6.1.0-9')),
  'boot/grub2/grub.cfg': 'set default="${saved_entry}"\nif [ "${boot_counter}" = 0 ]; then\n  set default=1\nfi\ninsmod blscfg\nblscfg\n',
  'boot/grub2/grubenv': 'saved_entry=abc-6.1.0-10\nkernelopts=root=UUID=1111 ro\n',
  ...entry('6.1.0-9'),
  ...entry('6.1.0-10'),
};

const firewallIf = (...conditions: string[]) => ({
  ...service('firewalld'),
  ...starts('firewalld'),
  ...dropIn('firewalld', ['[Unit]', ...conditions].join('\n')),
});
const STARTS = /^warning .*firewalld.service is stopped but enabled/;

/** A change of the files, its finding, whether commands come with that, and a change of the cluster. */
const HARMFUL: [string, Files, RegExp, boolean, object?][] = [
  ['a disabled kubelet', without(starts('kubelet')), /^error .*kubelet.service runs but is not enabled.*NotReady/, true],
  [
    'a masked runtime',
    { 'etc/systemd/system/containerd.service': { link: '/dev/null' }, 'proc/700/exe': { link: '/usr/bin/containerd' } },
    /^error .*containerd.service runs but is masked/,
    true,
  ],
  [
    'a unit that is enabled until the reboot',
    { ...without(starts('kubelet')), 'run/systemd/system/multi-user.target.wants/kubelet.service': { link: 'a' } },
    /not enabled/,
    true,
  ],
  ['a missing requirement', dropIn('kubelet', '[Unit]\nRequires=docker.service'), /^error .*requires docker.service/, false],
  [
    'a missing environment file',
    dropIn('kubelet', '[Service]\nEnvironmentFile=/etc/proxy.env'),
    /^error .*requires \/etc\/proxy.env/,
    false,
  ],
  [
    'another default target',
    {
      'usr/lib/systemd/system/rescue.target': '[Unit]',
      'etc/systemd/system/default.target': { link: '/lib/systemd/system/rescue.target' },
    },
    /^error .*multi-user.target/,
    true,
  ],
  [
    'a kubelet that is stopped and disabled',
    without({ ...starts('kubelet'), ...active('kubelet'), 'proc/800/comm': '' }),
    /^error .*kubelet.service .*is not enabled/,
    true,
  ],
  [
    'a mount that a unit only tests, beside one that it makes',
    { ...mounted('/srv/records'), ...dropIn('kubelet', 'ExecStartPre=/bin/mountpoint /srv/records\nExecStartPre=/bin/mount -t ext4 a /b') },
    /^error .*nothing mounts/,
    true,
  ],
  ['a kubelet that nodeadm only configures', { ...NO_KUBELET, ...nodeadm('--skip run') }, /^error .*not enabled/, true],
  ['a kubelet that was disabled after the boot', { ...NO_KUBELET, ...BOOTED_BEFORE }, /^error .*not enabled/, true],
  ['a disabled kubelet that began with the boot', { ...NO_KUBELET, ...BOOTED_SINCE }, /^warning .*at the last boot/, true],
  ['a driver that may have been removed', { ...FOREIGN_DRIVER, ...BOOTED_BEFORE }, /^warning .*neither the running nor the next/, false],
  ['setenforce 0 by hand', selinux('0', 'enforcing'), /^warning .*SELinux is permissive, but enforcing/, true],
  ['SELinux that was turned on', selinux(undefined, 'Enforcing'), /^warning .*SELinux is disabled, but enforcing/, true],
  ['SELinux that the kernel enforces', { ...selinux('0', 'permissive'), ...bootOption('enforcing=1') }, /^warning .*SELinux/, false],
  ['a stopped firewall', { ...service('firewalld'), ...starts('firewalld') }, /^warning .*firewalld.service is stopped but enabled/, true],
  ['a firewall whose conditions hold', firewallIf('ConditionFileNotEmpty=/etc/fstab', 'ConditionPathExists=!/etc/off'), STARTS, true],
  ['a firewall with one trigger that holds', firewallIf('ConditionPathExists=|/etc/a', 'ConditionPathExistsGlob=|/etc/fs*'), STARTS, true],
  ['a firewall with a trigger that is unknown', firewallIf('ConditionPathExists=|/etc/a', 'ConditionACPower=|true'), STARTS, true],
  ['a firewall that needs a file of the next boot', firewallIf('ConditionPathExists=/run/ready'), STARTS, true],
  ['a firewall whose conditions are reset', firewallIf('ConditionPathExists=/etc/a', 'ConditionHost='), STARTS, true],
  [
    'a firewall that only the running kernel turns off',
    {
      ...firewallIf('ConditionKernelCommandLine=!nofirewall'),
      'proc/cmdline': 'BOOT_IMAGE=/boot/vmlinuz-6.1.0-9 root=UUID=1111 ro nofirewall',
    },
    STARTS,
    true,
  ],
  [
    'a kubelet whose condition is unmet',
    dropIn('kubelet', '[Unit]\nConditionPathExists=/etc/joined'),
    /^error .*kubelet.service runs but has the unmet condition ConditionPathExists=\/etc\/joined/,
    false,
  ],
  [
    'a module that only a skipped unit loads',
    {
      ...NO_BRIDGE,
      ...service('once', 'ExecStartPre=/sbin/modprobe br_netfilter\n[Unit]\nConditionPathExists=!/etc/fstab'),
      ...starts('once'),
    },
    /^error .*br_netfilter is loaded, but nothing loads it/,
    true,
  ],
  ['a tunnel', { ...service('wg-quick@'), ...active('wg-quick@wg0') }, /^warning .*wg-quick@wg0.service runs but is not enabled/, true],
  ['br_netfilter with Flannel', NO_BRIDGE, /^error .*br_netfilter is loaded, but nothing loads it at boot.*flannel/, true],
  ['br_netfilter with an unknown plugin', NO_BRIDGE, /^warning .*br_netfilter/, true, { networking: {} }],
  ['a blocked module', { 'etc/modprobe.d/cis.conf': 'install overlay /bin/true\n' }, /^error .*overlay is loaded, but is blocked/, true],
  [
    'a module that the next kernel lacks',
    { ...NEWER, 'usr/lib/modules/6.1.0-10/kernel/fs/overlayfs/overlay.ko': undefined },
    /^error .*overlay .*next kernel lacks it/,
    true,
  ],
  [
    'a driver that was not built',
    { ...NEWER, 'usr/lib/modules/6.1.0-10/updates/dkms/nvidia.ko': undefined, 'proc/modules': 'nvidia 1 7 - Live 0x0 (POE)\n' },
    /^warning .*nvidia/,
    true,
  ],
  ['a kernel without its initrd', NO_INITRD, /^error .*6.1.0-10, has no initial RAM disk/, true],
  ['the running kernel without its image', { 'boot/vmlinuz-6.1.0-9': undefined }, /^error .*no image/, false],
  [
    'a kernel of Red Hat without its initrd',
    { ...RED_HAT, 'boot/initramfs-6.1.0-10.img': undefined },
    /^error .*6.1.0-10, has no initial/,
    true,
  ],
  [
    'a later file that turns the bridge filter off',
    { 'etc/sysctl.d/security.conf': '-net/bridge/bridge-nf-call-iptables=0\n' },
    /^error .*bridge-nf-call-iptables is 1, but 0/,
    true,
  ],
  ['forwarding with an unknown plugin', { 'etc/sysctl.d/k8s.conf': '' }, /^warning .*ip_forward/, true, { networking: {} }],
  ['a setting that the kubelet demands', PROTECTED, /^error .*vm.overcommit_memory is 1, but 0.*protectKernelDefaults/, true],
  ['a mount by hand', mounted('/srv/records'), /^error .*nothing mounts it at boot.*shop\/records/, true],
  ['a mount of the kubelet', mounted('/var/lib/kubelet'), /^error .*the kubelet cannot find/, true],
  ['a mount with a blank', mounted('/srv/records/db/a\\040b'), /^warning .*\/srv\/records\/db\/a b is mounted/, false],
  [
    'a bind mount',
    { 'proc/1/mountinfo': `${ROOT_MOUNT}31 20 252:1 /data /srv/records rw - ext4 /dev/vda1 rw\n` },
    /^error .*nothing mounts/,
    true,
  ],
  ['another device', { ...mounted('/srv/records'), ...fstab('UUID=1111 /srv/records/ ext4 defaults') }, /^error .*another device/, true],
  ['a read-only entry', { ...mounted('/srv/records'), ...fstab('UUID=2222 /srv/records ext4 ro') }, /^error .*cannot write/, true],
  ['an entry that hides data', { ...DISK, ...fstab('UUID=2222 /srv ext4 defaults') }, /^error .*\/srv is not mounted, but is in/, true],
  ['an entry without a device', fstab('LABEL=gone /mnt ext4 defaults'), /^error .*emergency mode/, true],
  [
    'a device name that can change',
    {
      ...mounted('/srv/records', 'sdb'),
      'dev/sdb': '',
      'sys/block/sda': null,
      'sys/block/sdb': null,
      ...fstab('/dev/sdb /srv/records ext4'),
    },
    /^warning .*can change/,
    false,
  ],
  ['another host name', { 'etc/hostname': 'vm-2202\n' }, /^error .*host name is vm-2202 at boot/, true],
  [
    'a kubelet that is newer than the API server',
    program('kubelet', '1.35.0'),
    /^error .*kubelet 1.34.1 runs, but 1.35.0 is installed.*skew/,
    true,
  ],
  ['an older minor version', program('kubelet', '1.33.0'), /^warning .*1.33.0 is installed/, true],
  ['a new major version of the runtime', program('containerd', '2.1.0'), /^warning .*containerd 1.7.24 runs, but 2.1.0/, false],
  ['a removed runtime', { 'usr/bin/containerd': undefined }, /^error .*its program is gone/, false],
];

for (const [title, files, expected, hasCommands, cluster] of sampleOf(HARMFUL, 16))
  test(`finds ${title}${hasCommands ? ', unless the plan runs its commands on that node' : ''}`, () => {
    const output = runScript({ ...WORKER, ...files });
    const [finding, ...others] = risksIn(lint(output, cluster));
    assert.match(`${finding?.severity} ${finding?.message}`, expected, output);
    assert.equal([others, commandsIn(finding).length > 0], [[], hasCommands]);
    if (!hasCommands) return;
    assert.equal(risksIn(lint(output, cluster, commandsIn(finding))), []);
    assert.is(risksIn(lint(output, cluster, commandsIn(finding), 'cp-1')).length, 1);
  });

const K3S = { nodes: CLUSTER.nodes.map((node) => ({ ...node, kubeletVersion: 'v1.34.1+k3s1' })), networking: {} };
const HARMLESS: [string, Files, object?][] = [
  ['a host that was set up by the manual', {}],
  ['a host of Red Hat', RED_HAT],
  ['a firewall whose file is missing', firewallIf('ConditionVirtualization=!container', 'ConditionPathExists=/etc/rules')],
  ['a firewall whose assertion fails', firewallIf('AssertFileIsExecutable=/etc/fstab')],
  ['a firewall without a trigger that holds', firewallIf('ConditionDirectoryNotEmpty=|/etc/rules.d', 'ConditionPathIsDirectory=|!/etc')],
  ['a firewall that needs a kernel option', firewallIf('ConditionKernelCommandLine=firewall=on')],
  ['a firewall of the first boot', { ...firewallIf('ConditionFirstBoot=yes'), 'etc/machine-id': 'a'.repeat(32) }],
  ['a kubelet whose conditions hold', dropIn('kubelet', '[Unit]\nConditionPathExists=/etc/fstab\nConditionKernelCommandLine=root')],
  ['a runtime that the kubelet wants', { ...without(starts('containerd')), ...dropIn('kubelet', '[Unit]\nWants=containerd.service') }],
  [
    'a service with a socket',
    { ...service('ssh'), ...active('ssh'), 'usr/lib/systemd/system/ssh.socket': '[Socket]', ...enabled('ssh.socket', 'sockets') },
  ],
  ['a service that nothing relies on', { ...service('docker'), ...active('docker'), ...service('fail2ban'), ...active('fail2ban') }],
  ['a kubelet that the work has stopped', without({ ...active('kubelet'), 'proc/800/comm': '' })],
  ['a module that a unit loads', { ...NO_BRIDGE, ...dropIn('kubelet', '[Service]\nExecStartPre=-/sbin/modprobe br_netfilter') }],
  [
    'a module that a script of a unit loads',
    { ...NO_BRIDGE, ...dropIn('kubelet', '[Service]\nExecStartPre=/opt/up.sh'), 'opt/up.sh': '#!/bin/sh\nmodprobe -a a br-netfilter' },
  ],
  ['a module that the kernel loads on demand', { 'etc/modules-load.d/k8s.conf': 'br_netfilter\n' }],
  ['br_netfilter with Calico', NO_BRIDGE, { networking: { cni: 'calico' } }],
  ['what k3s sets up', { ...NO_BRIDGE, 'etc/sysctl.d/k8s.conf': '' }, K3S],
  ['forwarding that the plugin turns on', { 'etc/sysctl.d/k8s.conf': '' }],
  ['a setting that the kubelet makes', { 'proc/sys/vm/overcommit_memory': '1\n' }],
  ['a setting that rc.local makes', { ...PROTECTED, 'etc/rc.local': '#!/bin/sh\necho 1 > /proc/sys/vm/overcommit_memory\n' }],
  ['the units that nodeadm starts', { ...NO_KUBELET, ...without(starts('containerd')), ...nodeadm('--skip config') }],
  ['a driver that no kernel has had since the boot', { ...FOREIGN_DRIVER, ...BOOTED_SINCE, ...NEWER }],
  ['SELinux that stays enforcing', selinux('1', 'enforcing')],
  ['SELinux that stays permissive', selinux('0', 'permissive')],
  ['SELinux that an option keeps permissive', { ...selinux('0', 'enforcing'), ...bootOption('enforcing=0') }],
  ['SELinux that an option keeps off', { ...selinux(undefined, 'enforcing'), ...bootOption('selinux=0') }],
  ['SELinux that the kernel does not use', { ...selinux(undefined, 'enforcing'), ...BOOTED_SINCE, 'proc/filesystems': 'ext4\n' }],
  ['setenforce 0 at each boot', { ...selinux('0', 'enforcing'), 'etc/rc.local': '#!/bin/sh\nsetenforce 0\n' }],
  ['a new kernel', NEWER],
  ['a broken kernel that is not the default', { ...NO_INITRD, ...grubMenu('advanced>linux-6.1.0-9', '6.1.0-10', '6.1.0-9') }],
  ['a broken kernel after grub-reboot', { ...NO_INITRD, 'boot/grub/grubenv': 'next_entry=1>1\n' }],
  ['a mount in fstab', { ...mounted('/srv/records'), ...fstab('UUID="2222"\t/srv/records\text4\tdefaults 0 2') }],
  [
    'a mount unit',
    {
      ...mounted('/srv/records'),
      'etc/systemd/system/srv-records.mount': 'Where=/srv/records',
      ...enabled('srv-records.mount', 'local-fs'),
    },
  ],
  ['a mount that nothing uses', mounted('/mnt/usb')],
  [
    'the bind mount that the kubelet makes',
    { 'proc/1/mountinfo': `${ROOT_MOUNT}31 20 252:1 /var/lib/kubelet /var/lib/kubelet rw - ext4 /dev/vda1 rw\n` },
  ],
  ['an optional entry without a device', fstab('LABEL=gone /mnt ext4 nofail')],
  ['swap that the kubelet allows', { ...SWAP, 'var/lib/kubelet/config.yaml': 'failSwapOn: false\n' }],
  ['an override that the next start reads', { 'etc/hostname': 'vm-2202\n', 'etc/default/kubelet': 'A=--hostname-override=host-1' }],
  ['a host name in upper case', { 'etc/hostname': 'HOST-1\n' }],
  ['a host name with an override', { 'etc/hostname': 'vm-2202\n', 'proc/800/cmdline': 'kubelet\0--hostname-override=host-1\0' }],
  ['patches of the kubelet and the runtime', { ...program('kubelet', '1.34.3'), ...program('containerd', '1.8.0') }],
];

for (const [title, files, cluster] of sampleOf(HARMLESS, 5))
  test(`has no finding for ${title}, and lacks no fact`, () => {
    const output = runScript({ ...WORKER, ...files });
    assert.equal(
      lint(output, cluster)
        .map(({ message }) => message)
        .filter((message) => !/^assum|could not determine/.test(message)),
      [],
      output,
    );
  });

test('swap is a pair too', () => {
  assert.equal(
    risksIn(lint(runScript({ ...WORKER, ...SWAP }))).map(({ rule }) => rule),
    ['node/swap-at-boot'],
  );
});

test('a next boot that the script cannot tell, and an output of version 1, lack a fact', () => {
  const old = ['begin 1', 'swap-at-boot false', 'end 2'].map((line) => `premortem-host host-1 ${line}\n`).join('');
  for (const output of [runScript({ ...WORKER, 'boot/grub/grub.cfg': undefined }), old])
    assert.equal(
      lint(output).flatMap(({ missing }) => missing?.rules ?? []),
      [RULE],
    );
});

test('only the member of a group that differs has the finding, and the others need their own output', () => {
  const nodes = [CLUSTER.nodes[0], { name: 'host', count: 2 }];
  const disabled = runScript({ ...WORKER, ...without(starts('kubelet')) });
  assert.is(risksIn(lint(disabled, { nodes })).length, 1);
  const findings = lint(disabled.replaceAll('host-1 ', 'host-2 '), { nodes });
  assert.equal([risksIn(findings), findings.some(({ missing }) => missing?.rules?.includes(RULE))], [[], true]);
});

test('a word from the host that needs quoting reaches no command, and no secret reaches the output', () => {
  const output = runScript({
    ...WORKER,
    ...mounted("/srv/records/db/$(a)'"),
    ...dropIn('kubelet', '[Service]\nExecStartPre=/bin/mount -o password=PLANTED a b'),
  });
  assert.equal([commandsIn(risksIn(lint(output))[0]), output.includes('PLANTED')], [[], false]);
});

test('a possible harm of the next boot needs a review', () => {
  const report = reportOf(runScript({ ...WORKER, ...mounted('/var/lib/containerd') }));
  const [{ severity, message }] = risksIn(report.findings);
  assert.is(severity, 'warning');
  assert.ok(verdictOfReport(report).grounds['review-first'].includes(message));
});

test('ip_nonlocal_bind that is not set at boot matters only on the host of a load balancer', () => {
  const output = runScript({ ...WORKER, 'proc/sys/net/ipv4/ip_nonlocal_bind': '1\n' });
  const risksWith = (host) =>
    risksIn(
      lint(output, {
        loadBalancers: [{ name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', hosts: [host], members: [{ node: 'cp-1' }] }],
      }),
    );
  assert.match(risksWith('host-1')[0]?.message, /ip_nonlocal_bind is 1, but 0.*may fail to listen/);
  assert.equal(risksWith('cp-1'), []);
});

all.run();
