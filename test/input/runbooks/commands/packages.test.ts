/** Commands that upgrade the packages of a host, and those that only look like it. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { hasTag } from '../../../../src/model/effects.js';
import { parseCommand } from '../../../../src/input/runbooks/commands/parse.js';

const upgradesPackages = (command: string) => hasTag({ effects: parseCommand(command) }, 'upgrades-packages');

const packages = suite('packages');

packages('a package upgrade that names a kubelet version installs it', () => {
  const [{ effect }] = parseCommand('apt-get upgrade -y kubelet=1.35.1-1.1').calls;
  assert.equal(effect, { kind: 'install-packages', kubelet: 'v1.35.1', system: false });
});

packages('a package upgrade is recognized through options, paths and nested shells', () => {
  for (const command of [
    'apt upgrade',
    'apt-get -y upgrade',
    'sudo apt-get -o Dpkg::Options::=--force-confold -y dist-upgrade',
    'apt full-upgrade',
    'apt-get update && apt-get upgrade -y',
    'dnf -y update',
    'yum update --security',
    'zypper --non-interactive up',
    'unattended-upgrade',
    '/usr/bin/unattended-upgrade -v',
    "ssh node 'sudo apt-get -y full-upgrade'",
    'bash -c "apt-get upgrade"',
    'apt-get install --only-upgrade systemd',
    'dnf install -y systemd-252.4',
  ])
    assert.ok(upgradesPackages(command), command);
});

packages('refreshing package lists and other commands are not package upgrades', () => {
  for (const command of [
    '',
    'apt-get update',
    'apt update; kubeadm upgrade node',
    'apt-get install -y kubelet=1.30.2-1.1',
    'kubeadm upgrade apply v1.30.2',
    'systemctl stop unattended-upgrades',
    'yum check-update',
    './patch-firmware.sh',
  ])
    assert.not(upgradesPackages(command), command);
});

packages.run();
