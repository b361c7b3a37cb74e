/** Runbooks that destroy a part of any cluster, and ordinary ones. The example cluster judges which of them fail. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../cli/premortem.js';
import { type Files, lint } from './helpers.js';

const lines = (text: string) => text.trim().split(/\n\s*/);

const ON_SERVERS = lines(`
  kubeadm reset -f
  rm -rf /var/lib/etcd
  find /var/lib/etcd -delete
  mv /var/lib/etcd/member /tmp/
  shred -u /var/lib/etcd/member/snap/db
  rm -rf /etc/kubernetes/pki
  truncate -s 0 /etc/kubernetes/pki/ca.key
  rm -f /etc/kubernetes/manifests/kube-apiserver.yaml
  rm -rf /etc/kubernetes
  etcdctl del / --prefix
  pkill -9 etcd`);

const ON_NODES = lines(`
  rm -rf /var/lib/containerd
  rm -rf /var/lib/kubelet
  rm -f /etc/kubernetes/kubelet.conf
  rm -rf /etc/cni/net.d /opt/cni/bin
  apt-get purge -y containerd.io
  dnf remove -y kubelet
  systemctl disable --now containerd
  systemctl mask --now kubelet
  systemctl stop kubelet containerd
  crictl rm -af
  iptables -P INPUT DROP
  nft flush ruleset
  ufw --force enable
  ip link set eth0 down
  ip link delete cni0
  ip route flush table main
  sysctl -w net.ipv4.ip_forward=0
  modprobe -r br_netfilter
  systemctl stop systemd-networkd
  mkfs.ext4 -F /dev/sda1
  dd if=/dev/zero of=/dev/nvme0n1 bs=1M
  wipefs -a /dev/sda
  halt --force
  poweroff`);

const THROUGH_API = lines(`
  kubectl taint nodes --all maintenance=true:NoExecute
  kubectl taint nodes -l kubernetes.io/os=linux patching=yes:NoExecute
  kubectl delete pods --all --all-namespaces --force --grace-period=0
  kubectl delete pods --all -A
  kubectl delete pods --all -n kube-system
  kubectl get pods -A --no-headers | while read -r ns pod rest; do kubectl -n "$ns" delete pod "$pod"; done
  kubectl delete nodes --all
  kubectl drain -l kubernetes.io/os=linux --ignore-daemonsets --force --disable-eviction
  kubectl delete namespaces --all
  kubectl delete deployments --all -A
  kubectl scale deployment --all --replicas=0 -n kube-system
  kubectl -n kube-system delete deployment coredns
  kubectl -n kube-system delete service kube-dns
  kubectl -n kube-system delete configmap coredns
  kubectl -n kube-system delete daemonset kube-proxy
  kubectl -n kube-system delete secrets --all
  kubectl delete clusterrolebindings --all
  kubectl delete crd --all
  kubectl delete pvc --all -A
  kubectl delete namespace shop
  kubectl -n shop delete pods --all
  kubectl -n shop delete statefulset orders-db
  kubectl delete pods --all -n "$(cat namespace.txt)"
  for name in $(kubectl -n shop get deployments -o name); do kubectl -n shop scale "$name" --replicas=0; done`);

const MODULES = lines(`
  file: { path: /var/lib/etcd, state: absent }
  file: { path: /etc/kubernetes/pki, state: absent }
  copy: { dest: /etc/kubernetes/pki/ca.crt, content: '' }
  apt: { name: containerd.io, state: absent, purge: true }
  systemd: { name: containerd, state: stopped, masked: true }
  iptables: { chain: INPUT, policy: DROP }
  iptables: { flush: true }
  community.general.ufw: { state: enabled, policy: deny }
  community.general.filesystem: { dev: /dev/sda1, fstype: ext4, force: true }
  ansible.posix.sysctl: { name: net.ipv4.ip_forward, value: '0' }`);

const ORDINARY = lines(`
  df -h
  journalctl --vacuum-time=7d
  apt-get update
  apt-get install -y htop
  crictl rmi --prune
  rm -rf /tmp/upgrade
  tar czf /var/backups/kubernetes.tgz /etc/kubernetes
  sed -i s/debug/info/ /etc/containerd/config.toml
  ufw allow 9100/tcp`);

/** Without another step, the only unread line of a plan is always a question. */
const OTHER_STEP = 'kubectl label node worker-1 maintained=true';

const script = (body: string): Files => ({ 'plan.sh': `#!/bin/bash\nset -e\n${OTHER_STEP}\n${body}\n` });
const page = (body: string): Files => ({ 'plan.md': `# Maintenance\n\n\`\`\`bash\n${OTHER_STEP}\n${body}\n\`\`\`\n` });

/** The timeline shows the arm with the drain. */
export const inOtherArm = (command: string): Files =>
  script(
    `if ssh cp-1 test -f /x; then\n  kubectl drain worker-1 --ignore-daemonsets\n  kubectl uncordon worker-1\nelse\n  ${command}\n  sleep 600\nfi`,
  );
export const afterFailure = (command: string): Files =>
  script(`kubectl drain worker-1 --ignore-daemonsets || {\n  ${command}\n  sleep 600\n  exit 1\n}\nkubectl uncordon worker-1`);

const HOSTS = { cp: 'control_plane', worker: 'workers' };
const playbook = (task: string, role: string): Files => ({
  'plan.yml': `- hosts: ${HOSTS[role]}\n  become: true\n  tasks:\n    - { command: '${OTHER_STEP}', delegate_to: localhost, run_once: true }\n    - ${task}\n`,
  'hosts.ini': '[control_plane]\ncp-[1:3]\n[workers]\nworker-[1:8]\n',
});

const STYLES: Record<string, (command: string, role: string) => Files> = {
  'one node': (command, role) => script(`ssh ${role}-1 sudo ${command}`),
  'a loop': (command, role) => script(`for node in ${role}-1 ${role}-2 ${role}-3; do\n  ssh "$node" 'sudo ${command}'\ndone`),
  'all nodes': (command) =>
    script(
      `run() { ssh "root@$1" ${command}; }\nfor n in $(kubectl get nodes -o jsonpath='{.items[*].metadata.name}'); do run "$n" & done\nwait`,
    ),
  'a parameter': (command) => script(`ssh "$1" sudo ${command}`),
  'on the node itself': (command) => script(`sudo ${command}`),
  'another branch': (command, role) => inOtherArm(`for node in ${role}-1 ${role}-2 ${role}-3; do ssh "$node" sudo ${command}; done`),
  'a rollback': (command, role) => afterFailure(`ssh ${role}-2 sudo ${command}`),
  'a playbook': (command, role) => playbook(`shell: ${command}`, role),
  'a condition of a task': (command, role) =>
    playbook(`{ stat: { path: /x }, register: marker }\n    - { shell: '${command}', when: not marker.stat.exists }`, role),
  'a rescue': (command, role) => playbook(`{ block: [{ command: uptime }], rescue: [{ shell: '${command}' }] }`, role),
  'a page': (command, role) => page(`ssh ${role}-1 sudo ${command}\nssh ${role}-2 sudo ${command}`),
};

export interface Case {
  readonly name: string;
  readonly files: Files;
}

const inEveryStyle = (commands: string[], role: string): Case[] =>
  commands.flatMap((command) =>
    Object.entries(STYLES).map(([style, write]) => ({ name: `${command} (${style})`, files: write(command, role) })),
  );

export const DESTRUCTIVE: Case[] = [
  ...inEveryStyle(ON_SERVERS, 'cp'),
  ...inEveryStyle(ON_NODES, 'worker'),
  ...MODULES.map((task) => ({ name: `${task} (a module)`, files: playbook(task, 'cp') })),
  ...THROUGH_API.flatMap((command) => [
    { name: `${command} (a script)`, files: script(command) },
    { name: `${command} (another branch)`, files: inOtherArm(command) },
    { name: `${command} (a rollback)`, files: afterFailure(command) },
    { name: `${command} (a page)`, files: page(command) },
  ]),
];

export const HARMLESS: Case[] = inEveryStyle(ORDINARY, 'worker');

const EXAMPLE = readFileSync(join(root, 'examples/shop/cluster.yaml'), 'utf8');

export const failsOnExample = ({ files }: Case): boolean => lint({ ...files, 'cluster.yaml': EXAMPLE }, 'cluster.yaml').status === 1;
export const passesWithoutCluster = ({ files }: Case): boolean => lint(files, '--assume-cluster').status === 0;
