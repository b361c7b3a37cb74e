import { execFileSync, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { certificatesOf } from '../../../src/input/read/hosts/facts.js';
import { readReports } from '../../../src/input/read/hosts/records.js';
import { sampleOf } from '../../long.js';
import { requires } from '../../requires.js';
import { enabled, type Files, keyAndCertificate, kubeconfig, PLAIN, runScript, SCRIPT } from './fake-node.js';

const test = suite('the host script');
const has = (program: string) => spawnSync('sh', ['-c', `command -v ${program}`]).status === 0;
const withShell = requires(test, 'dash and openssl', has('dash') && has('openssl'));

/** The lines of a valid report that start with a word. */
function linesOf(output: string, kind: string) {
  const { reports, problems } = readReports('hosts.txt', output);
  assert.equal(problems, []);
  return reports[0]!.records.filter((record) => record.kind === kind).map(({ words }) => words.join(' '));
}
const swapAtBoot = (output: string) => /pair swap - \w+ (\w+)/.exec(output)![1];
const factOf = (kind: string, files: Files) => linesOf(runScript({ ...PLAIN, ...files }), kind).join();

requires(
  test,
  'ShellCheck',
  has('shellcheck'),
)('passes ShellCheck as a POSIX script', () => {
  assert.is(spawnSync('shellcheck', ['--shell=sh', '-'], { input: SCRIPT, encoding: 'utf8' }).stdout, '');
});

withShell('reports the facts of a kubeadm node without any of the credentials in its files', () => {
  const pem = keyAndCertificate('/O=system:nodes/CN=system:node:cp-1.example.org');
  const output = runScript({
    ...PLAIN,
    'etc/fstab': [
      '//backup:PLANTED@nas.example.org/share /mnt/a cifs username=u,password=PLANTED 0 0',
      '//backup:PLANTED/x@nas/share /mnt/b cifs defaults 0 0',
      'https://u:PLANTED@dav.example.org:8443/x?token=PLANTED /mnt/c davfs defaults 0 0',
      '10.0.0.5:6789,10.0.0.6:/ /mnt/d ceph name=admin,secret=PLANTED 0 0',
      '[fd00::7]:/export /mnt/e\\040f nfs4 defaults 0 0',
      'PLANTED@files:data /mnt/f fuse.sshfs defaults 0 0',
      'old:/export /mnt/g nfs noauto 0 0',
    ].join('\n'),
    'proc/1/mounts': 'w-2:/srv /data nfs4 rw,addr=10.0.0.22 0 0\nnas:/pv /var/lib/kubelet/pods/1/volumes/x nfs4 rw 0 0\n',
    'proc/812/comm': 'kubelet\n',
    'proc/812/cmdline':
      '/usr/bin/kubelet\0--cloud-provider\0external\0--storage-driver-password=PLANTED\0--manifest-url-header\0Authorization:PLANTED\0--fail_swap_on=false\0--rotate-certificates\0--pod-infra-container-image=pause\0',
    'var/lib/kubelet/kubeadm-flags.env': 'KUBELET_KUBEADM_ARGS="--pod-infra-container-image=PLANTED"\n',
    'var/lib/kubelet/pki/kubelet-client-2026.pem': pem,
    'var/lib/kubelet/pki/kubelet-client-current.pem': { link: '/var/lib/kubelet/pki/kubelet-client-2026.pem' },
    'etc/kubernetes/pki/apiserver.crt': pem,
    'etc/kubernetes/pki/etcd/peer.crt': 'PLANTED, and no certificate',
    'etc/kubernetes/kubelet.conf': kubeconfig('https://u:PLANTED@10.0.0.100:6443/k8s?token=PLANTED'),
    'etc/kubernetes/admin.conf': kubeconfig('"https://[fd00::1]:6443"', pem),
    'etc/kubernetes/scheduler.conf': kubeconfig('https://a:6443') + kubeconfig('https://b:6443'),
    'etc/kubernetes/manifests/etcd.yaml': 'spec:\n  serviceAccountName: ""\n  # secretName: x\n',
    'etc/kubernetes/manifests/kube-vip.yaml': 'spec:\n  volumes:\n  - secret:\n      secretName: PLANTED\n',
  });
  assert.not.match(output, /PLANTED|PRIVATE/);
  assert.not.ok(output.includes(pem.split('\n')[1]!.slice(-20)));
  assert.equal(linesOf(output, 'mount'), [
    'ceph /mnt/d 10.0.0.5 6789',
    'ceph /mnt/d 10.0.0.6',
    'cifs /mnt/a nas.example.org',
    'cifs /mnt/b unknown',
    'davfs /mnt/c dav.example.org 8443',
    'fuse.sshfs /mnt/f files',
    'nfs4 /data w-2',
    'nfs4 /mnt/e_040f fd00::7',
  ]);
  assert.equal(linesOf(output, 'kubeconfig'), ['kubelet 10.0.0.100 6443', 'scheduler unknown', 'kubectl fd00::1 6443']);
  assert.equal(linesOf(output, 'kubelet-flag'), [
    'cloud-provider external',
    'storage-driver-password REDACTED',
    'manifest-url-header REDACTED',
    'fail-swap-on false',
    'rotate-certificates true',
    'pod-infra-container-image REDACTED',
  ]);
  assert.equal(linesOf(output, 'kubeadm-flag'), ['pod-infra-container-image']);
  assert.equal(linesOf(output, 'static-pod-with-references'), ['kube-vip']);
  const [report] = readReports('hosts.txt', output).reports;
  assert.is(report!.node, 'cp-1.example.org');
  const expiry = new Date(new X509Certificate(pem).validTo).toISOString().replace('.000', '');
  assert.equal(
    certificatesOf(report!, 'cp-1').map(({ name, notAfter }) => `${name} ${notAfter}`),
    [`kubelet-client ${expiry}`, `apiserver ${expiry}`, 'etcd-peer undefined', `admin.conf ${expiry}`],
  );
});

for (const name of ['k3s', 'rke2'])
  withShell(`${name}: reports certificates, kubeconfigs and only the kubelet flags that the user set`, () => {
    const pem = keyAndCertificate('/CN=system:node:server-1');
    const output = runScript({
      ...PLAIN,
      [`var/lib/rancher/${name}/agent/client-kubelet.crt`]: pem,
      [`var/lib/rancher/${name}/agent/kubelet.kubeconfig`]: kubeconfig('https://127.0.0.1:6443'),
      [`var/lib/rancher/${name}/agent/pod-manifests`]: null,
      [`var/lib/rancher/${name}/server/tls/serving-kube-apiserver.crt`]: pem,
      [`var/lib/rancher/${name}/server/token`]: 'PLANTED',
      [`etc/rancher/${name}/config.yaml`]:
        'kubelet-arg:\n  - "max-pods=250" # PLANTED\n  - cloud-provider=external\ntoken: PLANTED\ntls-san:\n  - planted\n',
      [`etc/rancher/${name}/config.yaml.d/50.yaml`]:
        '{\n  "kubelet-arg": [\n    "feature-gates=A=true,B=false",\n    "v=2"\n  ],\n  "token": "planted"\n}',
      [`etc/systemd/system/${name}.service`]:
        "ExecStart=/bin/k3s \\\n\t'--token' \\\n\t'planted' \\\n\t'--kubelet-arg' \\\n\t'cloud-config=PLANTED' \\\n",
    });
    assert.not.match(output.replaceAll(/ pair .*unknown/g, ''), /planted|unknown/i);
    assert.equal(linesOf(output, 'distribution'), [name]);
    assert.equal(linesOf(output, 'kubelet-flag'), [
      'max-pods REDACTED',
      'cloud-provider external',
      'feature-gates A=true,B=false',
      'v REDACTED',
      'cloud-config REDACTED',
    ]);
    assert.equal(linesOf(output, 'kubeconfig'), ['kubelet 127.0.0.1 6443']);
    assert.match(linesOf(output, 'certificate').join(), /^kubelet-client .* GMT,serving-kube-apiserver .* GMT$/);
  });

withShell('detects whether swap is enabled at boot', () => {
  const unit = (text: string) => ({
    'run/systemd/generator/a.swap': text,
    'run/systemd/generator/swap.target.wants/a.swap': { link: '../a.swap' },
  });
  const cases: [Files, string][] = [
    [{}, 'false'],
    [{ 'etc/fstab': '/swap.img\tnone\tswap\tsw\t0\t0' }, 'true'],
    [{ 'etc/fstab': '/swap.img none swap sw,noauto 0 0' }, 'false'],
    [{ 'etc/fstab': '/swap.img none swap sw 0 0', 'etc/systemd/system/swap.img.swap': { link: '/dev/null' } }, 'unknown'],
    [{ 'etc/fstab': '/swap.img none swap sw 0 0', 'etc/rc.local': '#!/bin/sh\nswapoff -a\n' }, 'false'],
    [unit('[Swap]'), 'true'],
    [unit('SourcePath=/etc/fstab'), 'false'],
    [{ 'proc/swaps': 'Filename\n/var/swap file 1 0 -2\n' }, 'unknown'],
  ];
  for (const [files, expected] of sampleOf(cases, 5))
    assert.is(swapAtBoot(runScript({ ...PLAIN, ...files })), expected, JSON.stringify(files));
});

withShell('detects unattended upgrades with apt and dnf', () => {
  const apt = {
    ...enabled('apt-daily-upgrade.timer'),
    'usr/bin/unattended-upgrade': '',
    'etc/apt/apt.conf.d/20auto-upgrades': 'APT::Periodic::Unattended-Upgrade "1";',
  };
  const dnf = { 'etc/apt': undefined, 'etc/dnf/automatic.conf': 'apply_updates = no\n' };
  const cases: [Files, string][] = [
    [apt, 'true'],
    [{ ...apt, 'etc/apt/apt.conf.d/99off': 'APT::Periodic::Unattended-Upgrade "0";' }, 'false'],
    [{ ...apt, 'etc/apt/apt.conf.d/99off.bak': 'APT::Periodic::Enable "0";', 'etc/apt/apt.conf': '// APT::Periodic::Enable "0";' }, 'true'],
    [{ ...apt, 'etc/systemd/system/apt-daily-upgrade.timer': { link: '/dev/null' } }, 'false'],
    [{ ...dnf, ...enabled('dnf-automatic.timer') }, 'false'],
    [{ ...dnf, ...enabled('dnf-automatic.timer'), 'etc/dnf/automatic.conf': 'apply_updates = yes' }, 'true'],
    [{ ...dnf, ...enabled('dnf-automatic-install.timer') }, 'true'],
    [{ 'etc/apt': undefined }, 'unknown'],
  ];
  for (const [files, expected] of sampleOf(cases, 5)) assert.is(factOf('unattended-upgrades', files), expected, JSON.stringify(files));
});

withShell('detects the cgroup version and whether systemd-networkd manages foreign routing rules', () => {
  assert.is(factOf('cgroup', {}), 'v2');
  assert.is(factOf('cgroup', { 'sys/fs/cgroup/cgroup.controllers': undefined, 'sys/fs/cgroup/cpu': null }), 'v1');
  const networkd = {
    ...enabled('systemd-networkd.service', 'multi-user'),
    'usr/lib/x86_64-linux-gnu/systemd/libsystemd-shared-255.so': '',
  };
  const off = { 'etc/systemd/networkd.conf.d/1.conf': '[Network]\nManageForeignRoutingPolicyRules=no\n' };
  assert.equal(
    [{}, networkd, { ...networkd, ...off }].map((files) => factOf('networkd-manages-foreign-rules', files)),
    ['false', 'true', 'false'],
  );
});

withShell('facts that the script cannot read are unknown', () => {
  const files = { ...PLAIN, 'etc/kubernetes/manifests/a.yaml': '', 'etc/kubernetes/kubelet.conf': kubeconfig('https://a:1') };
  const output = runScript({ ...files, 'etc/kubernetes/pki/ca.crt': '' }, (root) => {
    execFileSync('chmod', ['-R', 'a+rX', root]);
    for (const path of ['fstab', 'systemd', 'kubernetes/pki', 'kubernetes/manifests', 'kubernetes/kubelet.conf'])
      chmodSync(join(root, 'etc', path), 0);
    return process.getuid?.() === 0 ? { uid: 65_534 } : {};
  });
  for (const kind of ['unattended-upgrades', 'mounts', 'static-pods', 'kubelet-flags'])
    assert.equal(linesOf(output, kind), ['unknown'], kind);
  assert.equal(linesOf(output, 'kubeconfig'), ['kubelet unknown']);
  assert.equal(
    linesOf(output, 'pair').filter((line) => !line.endsWith(' unknown')),
    [],
  );
  assert.ok(linesOf(output, 'certificate').includes('apiserver unknown'));
});

test.run();
