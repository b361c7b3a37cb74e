/** Procedures that a careful operator would write, in different styles. None may fail. */
const WORKERS = 'worker-1 worker-2 worker-3 worker-4';
const DRAIN = 'kubectl drain "$n" --ignore-daemonsets --delete-emptydir-data --timeout=10m';
const REBOOT = `boot=$(kubectl get node "$n" -o jsonpath='{.status.nodeInfo.bootID}')
  ssh -n "$n" sudo systemctl reboot || true
  until [ "$(kubectl get node "$n" -o jsonpath='{.status.nodeInfo.bootID}')" != "$boot" ]; do sleep 10; done
  kubectl wait --for=condition=Ready "node/$n" --timeout=15m`;
const ETCD = `until ssh -n "$n" sudo etcdctl endpoint health --cluster; do sleep 5; done
  until curl -fsk "https://$n:6443/readyz"; do sleep 5; done`;

const rolling = (nodes: string, work: string, after = '') => `#!/bin/bash
set -euo pipefail
for n in ${nodes}; do
  ${DRAIN}
  ${work}
  ${REBOOT}
  ${after}
  kubectl uncordon "$n"
  sleep 120
done
`;

const kubeadmUpgrade = (version: string) => `#!/bin/bash
set -euo pipefail
V=${version}
ssh cp-1 sudo etcdctl snapshot save /var/backups/etcd.db
kubelet() {
  local n=$1
  ${DRAIN}
  ssh "$n" "sudo apt-get install -y --allow-change-held-packages kubelet=$V-1.1 kubectl=$V-1.1 && sudo systemctl daemon-reload && sudo systemctl restart kubelet"
  kubectl wait --for=condition=Ready "node/$n" --timeout=10m
  kubectl uncordon "$n"
  sleep 120
}
for n in cp-1 cp-2 cp-3; do
  ssh "$n" sudo apt-get install -y --allow-change-held-packages "kubeadm=$V-1.1"
  if [ "$n" = cp-1 ]; then ssh "$n" sudo kubeadm upgrade apply -y "v$V"; else ssh "$n" sudo kubeadm upgrade node; fi
  ${ETCD}
  kubelet "$n"
done
for n in ${WORKERS}; do
  ssh "$n" "sudo apt-get install -y --allow-change-held-packages kubeadm=$V-1.1 && sudo kubeadm upgrade node"
  kubelet "$n"
done
`;

export const CAREFUL: Record<string, string> = {
  'patch.sh': rolling(
    WORKERS,
    `ssh "$n" 'sudo apt-get update && sudo DEBIAN_FRONTEND=noninteractive apt-get -y dist-upgrade && sudo apt-get -y autoremove --purge'`,
  ),
  'cleanup.sh': rolling(
    WORKERS,
    `ssh "$n" sudo bash -s <<'END'
journalctl --vacuum-time=7d
crictl rmi --prune
crictl ps -aq --state exited | xargs -r crictl rm
snap list --all | awk '/disabled/ { print $1, $3 }' | while read -r name revision; do snap remove "$name" --revision="$revision"; done
find /var/log -name '*.gz' -mtime +30 -delete
docker system prune -af
END`,
  ),
  'firmware.sh': rolling(
    WORKERS,
    `ssh "$n" 'sudo fwupdmgr refresh && sudo fwupdmgr update -y --no-reboot-check && sudo /opt/vendor/upgrade-bios.sh'`,
  ),
  'kernels.sh': rolling(
    WORKERS,
    `ssh "$n" 'sudo dnf -y upgrade --exclude="kube*" && sudo dnf -y remove $(dnf repoquery --installonly --latest-limit=-2 -q)'`,
  ),
  'services.sh': rolling(
    WORKERS,
    `ssh "$n" 'sudo systemctl stop falcon-sensor datadog-agent; sudo pkill -f backup-agent || true; sudo umount /mnt/scratch'`,
  ),
  'containerd.sh': rolling(WORKERS, `ssh "$n" "sudo sed -i 's/SystemdCgroup = false/SystemdCgroup = true/' /etc/containerd/config.toml"`),
  'servers.sh': rolling(
    'cp-1 cp-2 cp-3',
    `ssh "$n" 'sudo cp -a /etc/kubernetes /root/kubernetes-$(date +%F) && sudo tar czf /var/backups/pki.tgz -C /etc/kubernetes pki'
  ssh "$n" 'sudo apt-get -y upgrade; sudo snap refresh lxd; sudo pip3 install --upgrade awscli; sudo systemctl restart chronyd'`,
    ETCD,
  ),
  'list.sh': `#!/bin/bash
set -euo pipefail
done_count=0
kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | cut -d/ -f2 > /tmp/nodes
while read -r n; do
  ${DRAIN}
  ssh "$n" 'sudo needrestart -r a; sudo brew upgrade' < /dev/null
  ${REBOOT}
  kubectl uncordon "$n"
  ((++done_count))
  kubectl get pods -A | grep -v Running || true
  sleep 120
done < /tmp/nodes
echo "$done_count nodes"
`,
  'descriptor.sh': `#!/bin/bash
set -eu
log() { echo "$(date -Is) $1 \${2:-}" | tee -a /var/log/roll.log; }
count=0
while read -r -u 3 n; do
  log draining
  ${DRAIN}
  ssh "$n" sudo zypper -n patch
  ${REBOOT}
  kubectl uncordon "$n"
  ((count++)) || true
  sleep 120
done 3< <(printf '%s\\n' ${WORKERS})
`,
  'hardening.sh': `#!/bin/bash
for n in cp-1 cp-2 cp-3; do
  ssh "$n" 'sudo chmod 600 /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml; sudo chown -R root:root /etc/kubernetes/pki'
  ssh "$n" 'sudo sysctl -w net.ipv4.ip_forward=1; sudo modprobe br_netfilter; sudo iptables -I INPUT -p tcp --dport 9100 -j ACCEPT'
  ssh "$n" 'sudo cp /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/etcd.yaml.bak; ip route; date -u; ss -tlnp; sudo iptables-save > /root/rules'
done
`,
  'minor.sh': kubeadmUpgrade('1.35.1'),
  'patch-release.sh': kubeadmUpgrade('1.34.3'),
  'patch.yml': `- hosts: worker-1,worker-2,worker-3,worker-4
  serial: 1
  become: true
  tasks:
    - command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets
      delegate_to: localhost
    - apt: { upgrade: dist, autoremove: true }
    - command: brew upgrade
    - command: flatpak uninstall --unused -y
    - shell: snap list --all | grep disabled | cut -d' ' -f1
      register: stale
    - command: snap remove {{ item }} --revision 1
      loop: "{{ stale.stdout_lines }}"
    - reboot:
    - command: kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=10m
      delegate_to: localhost
    - command: kubectl uncordon {{ inventory_hostname }}
      delegate_to: localhost
    - pause: { minutes: 2 }
`,
  'ticket.md': `# Patch worker-1

1. Drain it:

   \`\`\`sh
   kubectl drain worker-1 --ignore-daemonsets
   \`\`\`

2. On worker-1:

   \`\`\`sh
   sudo yum -y update
   sudo package-cleanup --oldkernels --count=2
   sudo docker rm $(docker ps -aq -f status=exited)
   sudo reboot
   \`\`\`

3. Bring it back:

   \`\`\`sh
   kubectl wait --for=condition=Ready node/worker-1 --timeout=10m
   kubectl uncordon worker-1
   \`\`\`
`,
  'job.sh': `#!/bin/bash
set -e
for n in cp-1 cp-2 cp-3; do
  ${DRAIN}
  kubectl apply -f - <<END
kind: Job
metadata: { name: boot-$n }
spec:
  template:
    spec:
      nodeName: $n
      containers: [{ command: [nsenter, -t, "1", -m, --, sh, -c, "test -e /var/tmp/done && exit 0; touch /var/tmp/done; reboot; exit 1"] }]
END
  until [ "$(kubectl get job "boot-$n" -o jsonpath='{.status.succeeded}')" = 1 ]; do sleep 10; done
  kubectl wait --for=condition=Ready "node/$n" --timeout=10m
  kubectl uncordon "$n"
  sleep 120
done
`,
};
