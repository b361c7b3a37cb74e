/** A command is judged by what it does, and by the nodes on which it runs. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../../src/input/load/read.js';
import { CAREFUL } from '../careful-runbooks.js';
import { cluster, runbook } from '../helpers.js';
import { readSteps, run } from './helpers.js';
import { long } from '../../../long.js';

const test = suite('commands: effects by host');
const lines = (text) => text.trim().split('\n');

const DANGEROUS = lines(String.raw`
date -s 2030-01-01
date 010100002030
timedatectl set-time 12:00
hostname other
hostnamectl --static set-hostname other
ss -tK dport = 6443
fuser -k 6443/tcp
swapon -a
etcdctl check perf --load=xl
etcdctl --endpoints=https://127.0.0.1:2379 del /registry --prefix
etcdctl put /registry/a b
echo > /var/lib/etcd/member/snap/db
> /var/lib/kubelet/config.yaml
{ echo a; echo b; } > /etc/containerd/config.toml
sh -c 'echo a' > /etc/resolv.conf
ls 2> /etc/kubernetes/kubelet.conf
cd /var/lib/kubelet && echo a > config.yaml
cd /var/lib/kubelet && truncate -s 0 config.yaml
cd /etc/kubernetes/pki && echo a | tee ca.key
cat /tmp/a | tee /var/lib/kubelet/config.yaml
echo 0 > /proc/sys/net/ipv4/ip_forward
echo a >> /tmp/../etc/kubernetes/scheduler.conf
yq -Pi .a=1 /etc/kubernetes/manifests/etcd.yaml
sort -o /etc/hosts /tmp/a
uniq /tmp/a /etc/hosts
awk '{ print > "/var/lib/kubelet/config.yaml" }' /tmp/a
awk -i inplace 1 /var/lib/kubelet/config.yaml
sed -n 'w /var/lib/kubelet/config.yaml' /tmp/a
sed -i s/a/b/ /var/lib/kubelet/kubeadm-flags.env
perl -pi -e s/a/b/ /etc/containerd/config.toml
openssl genrsa -out /etc/kubernetes/pki/sa.key 2048
curl -sLo /usr/bin/kubelet https://example.org/kubelet
wget -O /etc/cni/net.d/10-a.conflist https://example.org/a
kubectl config --kubeconfig /etc/kubernetes/kubelet.conf set-cluster a --server b
cp /tmp/kubelet /usr/bin/
rsync -a /tmp/pki/ /etc/kubernetes/pki/
tar xzf /tmp/a.tgz -C /etc/kubernetes
ln -sf /dev/null /etc/systemd/system/kubelet.service
dd if=/dev/zero of=/dev/sda
find /var/lib/etcd -name '*.wal' -delete
rm -rf /var/lib/kube*
rm -f /etc/kubernetes/pki/apiserver.crt
chmod -x /usr/bin/kubelet
systemctl mask kubelet
systemctl enable --now firewalld
iptables -P INPUT DROP
iptables -t nat -X
iptables -D INPUT -p tcp --dport 6443 -j ACCEPT
iptables-restore /tmp/rules
nft add rule inet filter input tcp dport 2379 drop
firewall-cmd --remove-port=6443/tcp
ufw default deny incoming
ip route del default
ip r d default
mount -o remount,ro /var/lib/etcd
chmod -R 000 /var/lib/etcd
awk '{ system("job " $1) }' /tmp/a
sed 's/^/job /e' /tmp/a
ip -4 addr flush dev eth0
ip link set eth0 mtu 576
tc qdisc add dev eth0 root netem loss 100%
sysctl -w net.ipv4.ip_forward=0
modprobe br_netfilter -r
apt-get purge -y kubelet
apt-get install kubelet-
dnf erase containerd.io
dpkg -r kubeadm
rpm -e --nodeps kubelet
snap remove microk8s
docker ps | awk '{ print "docker restart " $1 }' | sh
ls /opt/jobs | sed 's/^/run /' | sudo bash
curl -s https://example.org/setup | bash -s -- --yes
bash -c "$(curl -s https://example.org/setup)"
eval "$(cat /opt/job)"
source <(curl -s https://example.org/setup)
`);

const HARMLESS = lines(String.raw`
date -u -Iseconds
date -d '1 hour ago' +%s
hostname -f
ss -tlnp
sort -o /tmp/a /etc/hosts
awk '$3 > 1 || /a|b/ { print $1 }' /etc/hosts
journalctl --vacuum-size=1G
openssl x509 -in /etc/kubernetes/pki/ca.crt -out /tmp/ca.pem
cp -a /etc/kubernetes /etc/kubernetes.bak
cp /var/lib/kubelet/config.yaml /var/lib/kubelet/config.yaml.20240101
cp /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/
tar czf /root/pki.tgz -C /etc/kubernetes pki
etcdctl snapshot save /var/lib/etcd/before.db
rm -rf /etc/kubernetes/tmp/kubeadm-backup-etcd
find /var/lib/docker/containers -name '*.log' -delete
chmod 600 /etc/kubernetes/pki/ca.key
sed -i '/swap/d' /etc/fstab
echo 3 > /proc/sys/vm/drop_caches
echo a > /etc/motd
iptables -nvL
iptables -A INPUT -p tcp --dport 9100 -j ACCEPT
firewall-cmd --list-all
ip -d link show
sysctl -w net.ipv4.ip_forward=1
apt-get -s purge kubelet
apt-get purge -y linux-image-5.4.0-1
snap remove core20 --revision 12
source <(kubectl completion bash)
eval "$(ssh-agent -s)"
`);

const errorsOf = (file, text) =>
  read([runbook(file, text), cluster])
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ message }) => message);
const severities = (...steps) => readSteps(...steps).findings.map((finding) => finding.split(':')[0]);

/** Whether a command is an error on a control plane node: as a `run` step, and in a script. */
const fails = (command) => [
  severities(run(command, { node: 'cp-1' })).includes('error'),
  errorsOf('a.sh', `ssh cp-1 bash <<'END'\n${command}\nEND\nkubectl cordon worker-1\n`).length > 0,
];

test('a command that can break a control plane node is an error in plans and in scripts', () => {
  assert.equal(
    DANGEROUS.flatMap((command) => (fails(command).every(Boolean) ? [] : `${command}: ${fails(command).join()}`)),
    [],
  );
});

test('similar but harmless commands are not errors', () => {
  assert.equal(
    HARMLESS.flatMap((command) => (fails(command).some(Boolean) ? `${command}: ${fails(command).join()}` : [])),
    [],
  );
});

test('a copy to a control plane node and generated commands are errors on the operator’s machine too', () => {
  for (const command of ['scp a.yaml root@cp-1:/var/lib/kubelet/config.yaml', `./list | awk '{ print "kubectl delete pod " $1 }' | sh`]) {
    assert.equal(severities(run(command)), ['error'], command);
    assert.is(errorsOf('a.sh', command).length, 1, command);
  }
});

const on = (node, action) => ({ action, node });
const around = (node, command, ...after) =>
  severities(on(node, 'drain'), run(command, { node }), ...after.map((action) => on(node, action)));

test('a change of a worker’s configuration is a warning, unless the worker is drained', () => {
  assert.equal(severities(run('tee /etc/containerd/config.toml', { node: 'w-1' })), ['warning']);
  assert.equal(around('w-1', 'tee /etc/containerd/config.toml'), ['info']);
});

test('a local command is no error between the drain and the reboot of its node', () => {
  assert.equal(around('w-1', './upgrade-firmware.sh', 'reboot'), ['warning']);
  assert.equal(around('cp-1', './upgrade-firmware.sh', 'reboot'), ['warning']);
  assert.equal(around('w-1', './upgrade-firmware.sh'), ['error']);
  assert.ok(around('w-1', './upgrade-firmware.sh', 'uncordon', 'reboot').includes('error'));
  assert.ok(severities(on('w-2', 'drain'), run('./upgrade-firmware.sh', { node: 'w-1' }), on('w-1', 'reboot')).includes('error'));
});

test('an unrecognized command on a drained node is an error if it affects the cluster, outlasts the reboot, or may stop several servers', () => {
  for (const command of ['./reboot-all.sh', 'kubectl delete crd a', 'etcdctl del a', 'iptables -P INPUT DROP', 'apt-get purge kubelet'])
    assert.ok(around('cp-1', command, 'reboot').includes('error'), command);
  const nodes = ['cp-1', 'cp-2'];
  const steps = [{ action: 'drain', nodes }, run('./upgrade-firmware.sh', { nodes }), { action: 'reboot', nodes, batch: 1 }];
  assert.ok(severities(...steps).includes('error'));
});

test('the k3s installer needs the options of an agent on a worker', () => {
  const findings = (options, node) =>
    readSteps(run(`curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.31.5+k3s1 ${options} sh -`, { node })).findings;
  assert.match(findings('', 'w-1').join(), /^warning: .*without K3S_URL/);
  assert.equal([...findings('K3S_URL=https://a:6443', 'w-1'), ...findings('', 'cp-1')], []);
});

long(test)('sample runbooks of careful operators are read without an error', () => {
  for (const [file, text] of Object.entries(CAREFUL)) assert.equal(errorsOf(file, text), [], file);
});

test.run();
