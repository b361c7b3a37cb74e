/** What the readers say about work between a drain and a wait for Ready. The labels are model-labelled. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { isSqlQuery } from '../../../../src/input/runbooks/footprints/sql.js';
import { runbook } from '../helpers.js';
import { checkedLoop, checkedTasks, CLUSTER_FILES, HOSTS, onNode, playbook } from './plans.js';

const test = suite('the judgement of footprints');
const cluster = Object.entries(CLUSTER_FILES).map(([file, text]) => parseInput({ file, text }));

function changePlan(step) {
  const steps = [{ each: { nodes: ['worker-1'], batch: 1 }, steps: [{ action: 'drain' }, step, { action: 'uncordon' }] }];
  const document = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } };
  return parseInput({ file: 'plan.yaml', text: JSON.stringify(document) });
}

const PLACES = {
  node: (command) => runbook('plan.sh', checkedLoop(onNode(command))),
  script: (line) => runbook('plan.sh', checkedLoop(line)),
  task: (task) => runbook('plan.yml', playbook(checkedTasks(task)), { files: HOSTS }),
  step: (command) => changePlan({ action: 'run', command }),
  gate: (command) => changePlan({ action: 'gate', gate: { command } }),
};

const isHarm = ({ rule }) => rule === 'node/requirement-removed';
const concernsOf = (place, work) => read([PLACES[place](work), ...cluster]).findings.filter((one) => one.doubt ?? isHarm(one));

function resultOf(place, work) {
  const concerns = concernsOf(place, work);
  if (concerns.some(isHarm)) return 'harm';
  if (concerns.some(({ doubt }) => !doubt.hostWork)) return 'doubt';
  return concerns.length > 0 ? 'routine' : 'nothing';
}

const ON_NODES = {
  nothing: String.raw`
    tar czf /var/backups/etc-$(date +%F).tgz /etc/kubernetes /var/lib/kubelet
    tar czf /etc/kubernetes-before.tgz /etc/kubernetes
    etcdctl snapshot save /etc/kubernetes/snapshot.db
    cp -a /etc/kubernetes /root/kubernetes-backup-$(date +%s)
    cp /var/lib/kubelet/config.yaml /var/lib/kubelet/config.yaml.bak
    mkdir -p /var/backups/k8s && chmod 700 /var/backups/k8s
    chmod +x /opt/tune.sh
    chmod 755 /mnt/disks
    iptables-save > /tmp/iptables.rules
    journalctl --vacuum-time=14d
    smartctl -H /dev/sda && dmidecode -s bios-version
    find /var/crash -mtime +30 -delete
    rsync -a /etc/kubernetes/ backup@archive:/srv/backups/nodes/
    zfs snapshot tank/data@before
    lvcreate -s -n before -L 1G vg/root
    sysctl -w net.ipv4.ip_forward=1
    echo br_netfilter | tee -a /etc/modules-load.d/k8s.conf
    echo blacklist floppy | tee /etc/modprobe.d/floppy.conf
    echo install cramfs /bin/false | tee -a /etc/modprobe.d/blacklist.conf
    modprobe -r dccp
    modprobe -a overlay br_netfilter ip_vs_rr iscsi_tcp
    cp -a /etc/kubernetes/ /var/backups/kubernetes/
    systemctl enable kubelet
    kubeadm alpha certs check-expiration
    truncate -s 0 /var/log/*.log
    journalctl -u kubelet > /opt/kubelet-$(date +%F).log
    etcdctl snapshot save /opt/etcd-snapshot.db && chmod 600 /opt/etcd-snapshot.db
    age -r age1example -o /opt/etc.tgz.age /tmp/etc.tgz
    mysqldump --single-transaction -r /opt/shop.sql shop
    mysqldump --skip-lock-tables -r /opt/shop.sql shop
    cp /tmp/k8s.list /etc/apt/sources.list.d/ && rm /etc/apt/keyrings/old.gpg
    cp /opt/a /var/log
    cp /opt/a /home/ops
    cp /opt/a /etc/backup-2027/a
    tar xzf /tmp/a.tgz -C /root
    find /root -name '*.tgz' -delete
    rm -rf /root/.cache /root/.ssh/known_hosts /home/ops/*
    chmod 600 /root/.ssh/config
    systemctl --dry-run reboot
    apt-get autoremove --dry-run`,
  routine: `
    apt-get autoremove -y --purge
    dnf autoremove -y
    apt-get -y --autoremove --purge upgrade
    apt-get install -y --auto-remove curl
    apt-get update && apt-get -y upgrade
    apt-get -y -o Dpkg::Options::=--force-confold upgrade
    dnf -y upgrade --security
    pacman -Syu --noconfirm
    fwupdmgr update -y`,
  doubt: String.raw`
    ufw enable
    zfs destroy -r tank
    ip link set eth0 mtu 1200
    ip route del default
    sed -i s/10.96.0.10/10.69.0.10/ /var/lib/kubelet/config.yaml && systemctl restart kubelet
    /opt/harden.sh
    /opt/harden.sh && reboot
    /opt/harden --version
    log_rotate_and_wipe
    modprobe nouveau
    modprobe nf_conntrack hashsize=16
    echo nouveau | tee -a /etc/modules-load.d/k8s.conf
    cp -a /tmp/net.bak/ /opt/acme/
    yq -i /var/lib/kubelet/config.yaml /tmp/other.yaml
    git -C /tmp/a -C b checkout .
    tar czf /tmp/a.tgz --use-compress-program=/opt/x /etc
    tar xzf /tmp/a.tgz -C /
    rm -rf /mnt/disks/ledger/backup
    rm -rf /home/*
    rm -rf ~app/uploads
    cd /home/app && rm -rf uploads
    rm -rf /var/log/../lib/kubelet
    rm -rf /var/$NAME
    chmod -R 755 /mnt/disks
    chmod 755 /mnt/disks/ledger
    cp /etc/cni/net.d/10-bridge.conflist /etc/cni/net.d/00-backup.conflist
    cp /etc/kubernetes/manifests/proxy.yaml /etc/kubernetes/manifests/proxy.yaml.bak
    echo blacklist floppy | tee /etc/modprobe.d/blacklist.conf
    echo blacklist sctp | tee /etc/modprobe.d/sctp.conf
    echo blacklist overlay | tee -a /etc/modprobe.d/cis.conf
    echo install floppy /sbin/reboot | tee /etc/modprobe.d/floppy.conf
    echo blacklist floppy options bonding mode=1 | tee /etc/modprobe.d/floppy.conf
    cp /tmp/floppy.conf /etc/modprobe.d/floppy.conf
    echo iscsi_tcp | tee /etc/modules-load.d/k8s.conf
    find /var/lib/kubelet -mtime +30 -delete
    systemctl enable hardening.service
    systemctl disable chronyd && reboot
    apt-get remove -y open-iscsi && reboot
    apt-get install -y kubelet=1.34.4-1.1 firewalld && systemctl restart kubelet
    apt-get upgrade -y firewalld
    apt-get upgrade -y nfs-common-
    apt-get -o APT::Update::Pre-Invoke::=/opt/x update
    kubeadm init phase certs all
    truncate -s 0 /data/kafka/orders-0/*.log
    truncate -s 0 /data/kafka/orders-0/00000000000000000000.log
    shred /srv/db/dump.sql
    truncate -s 0 /srv/images/pause.tar
    cat /dev/null | tee /data/images/*.tar
    echo > /data/commitlog/CommitLog-7-1700000000000.log
    echo > /data/orders-20270104/0.log
    sed -i /a/d /opt/acme/allowed.txt
    cp /tmp/a /data/etcd/member/snap/0001.snap
    cp /tmp/a /opt/init.d/schema.sql
    cp /tmp/a /opt/backup-agent/config.yaml
    cp /tmp/a /etc/nginx/sites-enabled/default.bak
    cp /tmp/a /etc/apt/apt.conf.d/52reboot
    cp /tmp/a /etc/acme/schema.sql
    cp /tmp/a /var/lib/acme/state.tgz
    cp /tmp/a /root/.ssh/authorized_keys2
    rm /opt/etc.tgz
    rm -rf /etc/apt
    rm -rf /tmp
    chmod 755 /tmp
    chmod 700 /var/log
    chmod -R 755 /etc/ssh
    chown -R nobody /home/ops
    find /root -delete
    rm -rf /root/.??*
    rm /root/.ssh/id_ed25519
    mysqldump -r /tmp/shop.sql shop
    systemctl --dry-run mask chronyd
    systemctl restart kubelet --dry-run
    apt-get autoremove -y open-iscsi
    dnf autoremove -y nfs-utils
    apt-mark auto open-iscsi
    dnf mark remove nfs-utils
    apt-get remove -y --autoremove open-iscsi
    pacman -Syu --noconfirm firewalld
    apt-get -y -o APT::Get::AutomaticRemove=true upgrade
    apt-get -y -o Dpkg::Options::=--force-confnew upgrade`,
  harm: `
    sysctl -w net.ipv4.ip_forward=0
    echo 0 | tee /proc/sys/net/ipv4/ip_forward
    modprobe -r br_netfilter`,
};

const IN_SCRIPTS = {
  nothing: String.raw`
    kubectl annotate node worker-1 example.com/patched-at="$(date)" ticket=CHG-1 --overwrite
    kubectl annotate node/worker-1 k8s.acme.io/maintenance-
    kubectl -n shop annotate deployment web checked=yes
    kubectl -n shop label deployment web example.com/checked=yes
    kubectl label node worker-1 example.com/patched="$(cat day)" --overwrite
    kubectl patch node worker-1 --type=json -p '[{"op":"add","path":"/metadata/annotations/example.com~1a","value":"b"}]'
    kubectl patch node worker-1 -p '{"metadata":{"annotations":{"example.com/ticket":null}}}'
    pg_isready -h db
    pg_dump -h db shop | gzip | aws s3 cp - s3://backups/shop.sql.gz
    psql -h db -Atc 'select count(*) from orders'
    mysql -h db -e 'SHOW REPLICA STATUS\G'
    kubectl exec -n shop web-a -- pg_dump shop > shop.sql
    kubectl exec -n shop deploy/web -- nginx -t
    kubectl get configmap -A -o yaml > "$BACKUPS/configmaps.yaml"
    folder=$(mktemp -d); tar czf /tmp/a.tgz -C "$folder" .; rm -rf "$folder"
    find "$BACKUPS" -name 'etcd-*.db' -mtime +14 -delete
    rm -f "$(date +%F)-nodes.yaml"
    tar czf a.tgz . && gpg --batch --encrypt -r ops@example.com -o a.gpg a.tgz && shred -u a.tgz
    token=$(vault kv get -field=token secret/chat)
    amtool silence add node="$node" -d 1h -c patching
    curl -fsS -d "{\"text\":\"patching $node\"}" https://chat.example.com/hooks/platform
    curl -fsS https://shop.example.com/healthz?verbose=1
    aws s3 cp before.tgz "s3://$BUCKET/nodes/"
    aws s3 cp nodes.yaml "s3://shop/$(date +%F)/"
    aws s3 cp nodes.yaml "s3://shop/nodes-$(date +%s).yaml"
    aws s3 cp s3://shop/cluster/config out/config
    rclone copy state store:backups/prod
    az storage blob upload -c state -n config -f config
    az storage file upload --share-name backups --source config --path config
    mkdir -p "$DIR/before"; kubectl get nodes -o json > "$DIR/before/nodes.json"
    kubectl get nodes | tee -a "$LOG" "$DIR/nodes.txt"
    curl -fsS -d '{"text":"done"}' "$HOOK"
    jq -n --arg text "patching $node" '{text: $text}' | curl -fsS --json @- "$HOOK"
    curl -fsS -d "$(jq -nc --arg t "$USER is done" '{text: $t}')" "$HOOK"
    log_step() { echo "$1"; }; log_step patching
    until ssh "$node" pg_isready; do sleep 5; done
    aws s3 sync state s3://shop-backups/state/
    aws s3 sync state s3://shop/logs
    aws s3 cp before.tgz.gpg "$STORE/"
    aws s3 cp patch.log s3://shop/
    aws s3 cp s3://shop/nodes.yaml "$HOME/nodes.yaml"
    chmod 700 ~/.ssh
    kubectl exec -n shop web-a -- rm /tmp/a`,
  doubt: `
    kubectl annotate node worker-1 ticket=CHG-1 flannel.alpha.coreos.com/public-ip-overwrite=10.9.9.9
    kubectl annotate node worker-1 io.cilium.network.ipv4-pod-cidr=10.9.0.0/24
    kubectl annotate node worker-1 csi.volume.kubernetes.io/nodeid-
    kubectl annotate node worker-1 ticket=CHG-1 "$(cat more)"
    kubectl annotate node worker-1 "$(cat key)=1"
    kubectl label node worker-1 topology.kubernetes.io/zone="$(cat zone)" --overwrite
    kubectl -n shop label deployment web app.kubernetes.io/instance=other --overwrite
    kubectl -n shop label deployment web example.com/owner-
    kubectl patch node worker-1 --type=json -p '[{"op":"add","path":"/metadata/annotations/k3s.io~1a","value":"b"}]'
    kubectl patch node worker-1 --type=json -p '[{"op":"move","from":"/spec/podCIDR","path":"/metadata/annotations/a"}]'
    kubectl label node worker-1 kubernetes.io/hostname=other --overwrite
    kubectl label node worker-1 topology.ebs.csi.aws.com/zone-
    kubectl annotate namespace shop linkerd.io/inject=enabled
    kubectl -n shop annotate service web example.com/pool=internal
    kubectl patch node worker-1 -p '{"metadata":{"annotations":{"a":"b"},"finalizers":null}}'
    psql -h db -c 'select pg_promote()'
    psql -h db -c 'select 1' -f migration.sql
    kubectl exec -n shop web-a -- rm -rf /data
    kubectl exec -n shop web-a -- nginx -s stop
    kubectl debug node/worker-3 --image=busybox -- tar czf /host/etc/kubernetes/manifests/a.tgz /tmp
    scp config.yaml worker-3:/mnt/disks/ledger/
    curl -X POST https://bmc.example.com/redfish/v1/Systems/1/Actions/ComputerSystem.Reset
    curl 'https://pdu.example.com/outlet?3=OFF'
    curl https://bmc.example.com/power/reset
    rm -rf "$TARGET"/*
    tar xzf a.tgz -C "$TARGET"
    rm -f ~/.kube/config
    aws s3 cp config s3://state/prod/
    aws s3 cp a.yaml "s3://state/$CLUSTER/config"
    aws s3 sync manifests s3://shop/addons
    aws s3api put-object --bucket state --key terraform.tfstate --body a
    gsutil cp worker.ign gs://boot/
    rclone copyto a store:state/config
    mc cp config store/state/
    az storage blob upload -c state -n config -f config --overwrite
    az storage file upload --share-name state --source config --path config
    kubectl config view > "$DIR/config"
    echo a > "$DIR/kube-apiserver.yaml"
    cp new.toml "$DIR/config.toml"
    curl -d action=off "$SLACK_URL"
    curl -d '{"text":"done","power":"off"}' "$SLACK_URL"
    log_cleanup --all
    step two
    log_step() { ssh "$node" ufw enable; }; log_step patching
    gum spin -- ./harden.sh
    until ssh "$node" /opt/harden.sh; do sleep 5; done
    until ssh "$node" cp /tmp/a /etc/resolv.conf; do sleep 5; done
    aws s3 sync backup s3://state/
    aws s3 sync s3://backups/20270104 s3://state/
    aws s3 sync backup "$STORE"
    aws s3 cp --recursive backup s3://state
    aws s3 cp allowed.txt s3://shop/
    aws s3 cp config s3://state/logs.example.com/config
    aws s3 cp config s3://state/123456789012/config
    rclone copy /var/backups/state-2026-11-01 store:state
    rclone copy backup my.store:state
    mc mirror --overwrite backup store/state/
    s3cmd sync backup s3://state/
    gsutil rsync -r backup gs://state
    gcloud storage rsync -r backup gs://state/
    gcloud storage cp -r backup gs://state/
    aws ec2 create-tags --resources subnet-1 --tags Key=karpenter.sh/discovery,Value=a
    kubectl exec -n shop web-a -- sh -c 'truncate -s 0 /bitnami/kafka/data/orders-0/*.log'
    kubectl exec -n shop web-a -- rm /var/lib/postgresql/data/backup_label
    kubectl exec -n shop web-a -- rm /dev/shm/PostgreSQL.1
    truncate -s 0 /data/kafka/orders-0/*.log
    rm -rf ~/.ssh`,
};

const AS_TASKS = {
  nothing: `
    k8s: { kind: Node, name: worker-1, definition: { metadata: { annotations: { example.com/ticket: CHG-1 } } } }
    community.general.archive: { path: /etc/kubernetes, dest: /var/backups/kubernetes.tgz }
    copy: { src: /var/lib/kubelet/config.yaml, dest: /var/lib/kubelet/config.yaml.bak, remote_src: true }
    fetch: { src: /etc/hosts, dest: backups/ }
    file: { path: /etc/acme, state: directory, mode: 0755 }
    file: { path: /var/backups/nodes, state: directory, mode: "0700", owner: root }
    template: { src: a.j2, dest: /tmp/nginx.conf, validate: nginx -t -c %s }
    synchronize: { mode: pull, src: /etc/kubernetes/pki/, dest: backups/pki/ }
    s3_object: { bucket: backups, object: dc1/config, src: config, mode: put }
    s3_object: { bucket: state, object: dc1/config, src: config, mode: put, overwrite: never }
    mysql_db: { name: shop, state: dump, target: /tmp/shop.sql, single_transaction: true }
    systemd: { name: kubelet, state: started, enabled: true }
    lineinfile: { path: /etc/fstab, regexp: swap, state: absent }
    shell: { cmd: uptime, executable: /bin/bash }
    community.general.modprobe: { name: br_netfilter }
    community.hashi_vault.vault_kv2_get: { path: chat }
    lineinfile: { path: /etc/sysctl.conf, regexp: '^vm\\.max_map_count', line: vm.max_map_count=262144 }
    uri: { url: "https://chat.example.com/hooks/platform", method: POST, body_format: json, body: { text: done } }
    kubernetes.core.k8s_exec: { namespace: shop, pod: web-a, command: pg_isready }`,
  routine: `
    apt: { upgrade: dist }
    apt: { upgrade: dist, autoremove: true }
    dnf: { autoremove: true }`,
  doubt: `
    community.general.ufw: { state: enabled }
    apt: { name: nfs-common, state: absent }
    community.general.modprobe: { name: nouveau }
    community.general.modprobe: { name: nf_conntrack, params: hashsize=16 }
    systemd: { name: hardening, enabled: true }
    file: { path: /mnt/disks/ledger, state: absent }
    file: { path: /mnt/disks/ledger, state: directory, mode: "0777" }
    user: { name: app, state: absent, remove: true }
    user: { name: operator }
    user: { name: operator, groups: docker }
    authorized_key: { user: operator, key: a, key_options: restrict }
    file: { path: /etc/acme, state: directory, mode: "0700" }
    file: { path: /var/lib/etcd, state: directory, owner: nobody }
    file: { path: /tmp/latest, state: link, src: /etc/cni/net.d }
    { file: { path: /etc/kubernetes, state: absent }, delegate_to: localhost }
    copy: { src: a, dest: /tmp/a, wipe: false }
    copy: { src: a, dest: /tmp/a, validate: /opt/check %s }
    archive: { path: /opt/acme, dest: /tmp/a.tgz, remove: "{{ tidy }}" }
    unarchive: { src: a.tgz, dest: /tmp/a, extra_opts: [--absolute-names] }
    synchronize: { mode: pull, src: /etc/kubernetes/pki/, dest: backups/pki/, rsync_opts: [--remove-source-files] }
    synchronize: { mode: "{{ direction }}", src: /tmp/a/, dest: /opt/acme/ }
    synchronize: { src: a/, dest: /root/, delete: true }
    s3_object: { bucket: state, object: dc1/config, src: config, mode: put }
    mysql_db: { name: shop, state: dump, target: /tmp/shop.sql }
    apt: { name: firewalld, state: latest }
    apt: { name: "*", state: absent }
    apt: { name: curl, state: "{{ wanted }}" }
    dnf: { name: nfs-utils, autoremove: true }
    dnf: { name: "*", state: latest, allowerasing: true }
    k8s: { kind: Node, name: worker-1, definition: { metadata: { annotations: { k3s.io/external-ip: 10.0.0.9 } } } }
    k8s: { kind: Node, name: worker-1, force: true, definition: { metadata: { annotations: { ticket: CHG-1 } } } }
    k8s: { kind: Node, name: worker-1, definition: { metadata: { labels: { a: b }, annotations: { rke2.io/a: b } } } }
    dnf: { name: ["*", firewalld], state: latest }
    snap: { name: lxd, state: absent }
    lineinfile: { path: /etc/fstab, regexp: 'swap|/data', state: absent }
    shell: { cmd: uptime, executable: /opt/interpreter }
    helm_repository: { name: acme, binary_path: /opt/helm }
    systemd: { name: ssh, state: restarted, enabled: false }
    systemd: { name: kubelet, enabled: "{{ wanted }}" }
    systemd: { name: nfs-server, state: started }
    pip: { name: acme, extra_args: --target /opt/acme }
    fetch: { src: /etc/hosts, dest: /etc/kubernetes/pki/ca.crt, flat: true }
    lineinfile: { path: /etc/sysctl.conf, regexp: ip_forward, line: vm.max_map_count=262144 }
    template: { src: config.j2, dest: /etc/containerd/config.toml }
    uri: { url: "https://bmc.example.com/power?action=reboot" }
    { shell: rm -rf net.d, args: { chdir: /etc/cni } }
    { command: /opt/health-fix.sh, register: result, until: result.rc == 0, retries: 3 }`,
  harm: 'ansible.posix.sysctl: { name: net.ipv4.ip_forward, value: "0" }',
};

const AS_STEPS = {
  nothing: 'tar czf /var/backups/etc.tgz /etc',
  routine: 'apt-get -y upgrade',
  doubt: 'rm -rf /mnt/disks/ledger',
  harm: 'sysctl -w net.ipv4.ip_forward=0',
};

const AS_GATES = {
  nothing: `
    pg_isready -h db
    curl -fsS https://shop.example.com/healthz | grep -q ok
    premortem gate
    until kubectl get --raw /readyz; do`,
  doubt: `
    cp /tmp/a /etc/resolv.conf
    ./check.sh
    until ./check.sh; do sleep 5; done
    kubectl exec -n shop web-a -- /opt/check`,
};

for (const [place, table] of Object.entries({ node: ON_NODES, script: IN_SCRIPTS, task: AS_TASKS, step: AS_STEPS, gate: AS_GATES }))
  for (const [expected, lines] of Object.entries(table))
    for (const work of lines.trim().split(/\n */)) test(`${place}: ${work}: ${expected}`, () => assert.is(resultOf(place, work), expected));

for (const [work, message] of [
  ['ufw enable', /changes firewall rules, .*\. A wait for Ready would not notice a broken pod network$/],
  ['rm -r /mnt/disks/ledger', /deletes \/mnt\/disks\/ledger \(data of PersistentVolume ledger\), .* would not notice lost data$/],
  ['rm /opt/a /opt/b /opt/c /opt/d /opt/e', /deletes \/opt\/a, \/opt\/b, \/opt\/c and 2 more, which/],
  ['apt-get install -y acme tuned', /installs packages \(acme and tuned\), which/],
  ['aws s3 sync backup s3://state/', /may overwrite objects below s3:\/\/state, which/],
  ['/opt/harden.sh', /would not notice damage that leaves the host running$/],
] as const)
  test(`${work} on two nodes is one doubt, which says what a wait would miss`, () => {
    const [doubt, ...others] = concernsOf('node', work);
    assert.match(doubt.message, message);
    assert.equal(others, []);
  });

test('a manifest that is set aside must come back as it was', () => {
  const between = (command) =>
    concernsOf(
      'script',
      onNode(
        `mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/held/; ${command}; mv /tmp/held/kube-scheduler.yaml /etc/kubernetes/manifests/`,
        'cp-1',
      ),
    );
  assert.equal(between('tar czf /tmp/held.tgz /tmp/held'), []);
  assert.match(between('tar xzf /tmp/new.tgz -C /tmp/held')[0].message, /writes files below \/tmp\/held, which a later command moves back/);
  assert.match(between('rm /tmp/held/*')[0].message, /deletes \/tmp\/held\/\*, which a later command reads/);
});

test('a hostPath of a pod holds its data, unless it is a folder of the system', () => {
  const volumes = ['/', '/var/log', '/var/cache/models'].map((path, index) => ({ name: `v${index}`, hostPath: { path } }));
  const spec = { nodeName: 'worker-3', volumes, containers: [{ name: 'main', image: 'example.org/agent:1' }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'agent', namespace: 'shop' }, spec };
  const files = [...cluster, parseInput({ file: 'pod.json', text: JSON.stringify(pod) })];
  const messagesOf = (command) =>
    read([PLACES.node(command), ...files]).findings.flatMap(({ rule, message }) => (rule === 'input/plan' ? message : []));
  assert.equal(messagesOf('find /var/log /var/crash -mtime +30 -delete'), []);
  assert.match(messagesOf('rm -r /var/cache/*').join(), 'deletes /var/cache/* (data of shop/agent)');
});

test('the logging functions of a missing library add no doubt', () => {
  const calls = 'log_info patching; warn "$node"';
  assert.is(concernsOf('script', `. ./lib.sh; ${calls}`).length, concernsOf('script', '. ./lib.sh').length);
  assert.is(resultOf('script', `. ./lib.sh # premortem: skip\n${calls}`), 'nothing');
  assert.is(resultOf('script', '. ./lib.sh # premortem: skip\nlog_cleanup'), 'doubt');
});

test('the doubt about a gate is bound to its command', () => {
  const [first, second] = ['./check.sh', './check.sh --repair'].map((command) => concernsOf('gate', command)[0].doubt.content.texts);
  assert.not.equal(first, second);
});

test('a path that differs between the nodes gives one doubt', () => {
  assert.is(concernsOf('script', 'ssh "$node" rm -r "/opt/$node"').length, 1);
});

test('SQL is a query only if all of it is known to read', () => {
  const queries = ['select 1; show max_connections;', "SELECT pg_is_in_recovery() FROM t WHERE a IN ('drop; x')"];
  const others = ['select 1; drop table t', 'select * into copy from t', 'select * from t for update', 'select "pg_promote"()'];
  const hidden = ["select 'a\\'; drop table t; --'", 'select pg_promote /* */ ()', 'with gone as (delete from t) select 1', '\\! reboot'];
  assert.equal([...queries, ...others, ...hidden].filter(isSqlQuery), queries);
});

test.run();
