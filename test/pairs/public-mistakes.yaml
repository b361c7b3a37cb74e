# The mistakes of the procedures in public-procedures.yaml, at their commits. They are model-labelled, by reading and before any run.
# `serious`: a reviewer would refuse the procedure. `minor`: the fault is there, and a reviewer would only comment on it.
# `fair`: a reviewer would have to ask about these lines. `lines` are all places at which a report may point, in the procedure or as PATH:LINES.
pancongliang/openshift:
  minor:
    - { kind: no-drain, lines: [25-28, 89-91], why: "A live master is powered off and later deleted without a drain, though this simulates a failure on purpose." }
vintagedon/proxmox-astronomy-lab:
  minor:
    - { kind: no-drain, lines: [143-169, 184-186], why: "The servers get a new minor version without a drain, though RKE2 keeps their containers running." }
    - { kind: no-wait, lines: [219-236], why: "The worker is uncordoned one step before the wait for Ready." }
    - { kind: no-drain, lines: [344-377], why: "The rollback stops and downgrades servers and workers without a drain." }
    - { kind: no-wait, lines: [344-377], why: "The rollback checks health only at the end, not between nodes." }
    - { kind: wrong-order, lines: [344-377], why: "The rollback downgrades the servers first, so the kubelets are newer than the API for a while." }
    - { kind: other, lines: [344-361], why: "The rollback puts back the older binary without restoring the etcd snapshot." }
    - { kind: drain-flags, lines: [200, 295], why: "The drain stops at pods with emptyDir volumes, and its fixed grace period overrides longer ones." }
saifulislam88/kubernetes:
  minor:
    - { kind: other, lines: [18-29], why: "A kubelet restart does not restart static pods, and their required restart is presented as optional." }
    - { kind: no-wait, lines: [18, 29], why: "No API server or etcd health check follows the restarts." }
    - { kind: other, lines: [48, 54-55], why: "kubeadm cannot renew a CA, so these commands only fail." }
vollminlab/k8s-vollminlab-cluster: {}
alpar-t/homelab: {}
shubham8324/kubernetes:
  serious:
    - { kind: other, lines: [333-342], why: "The other control-plane nodes run only the plan and never kubeadm upgrade node, so their kubelets become newer than their API servers." }
    - { kind: other, lines: [228-255], why: "The rollback moves the data of a still running etcd and restores one member without cluster flags, which breaks the three-member cluster." }
  minor:
    - { kind: no-wait, lines: [347-355, 446-450], why: "The node is uncordoned before its Ready state is checked; the health checks come only afterwards." }
topolvm/topolvm:
  minor:
    - { kind: drain-flags, lines: [10-13, 23], why: "The drain is refused for pods with emptyDir, and the suggested --force helps neither with that nor with a disruption budget." }
kyleseneker/homelab:
  minor:
    - { kind: no-drain, lines: [39-48], why: "The kubelet of the single control-plane node gets a new minor version without a drain." }
    - { kind: no-wait, lines: [68-77], why: "The worker is uncordoned before the wait for Ready." }
    - { kind: no-wait, lines: [47-57], why: "Nothing checks the control plane after its kubelet restart before the first worker is drained." }
livenson/talu:
  serious:
    - { kind: other, lines: [42, 47-48, 'dev/lab/talos-upgrade.sh:38-39', 'dev/lab/talos-upgrade.sh:45'], why: "The etcd check also runs on workers, where it fails, so the roll aborts with the first worker cordoned and tainted." }
  minor:
    - { kind: no-wait, lines: [23-24, 'dev/lab/node-maintenance.sh:85-90'], why: "The manual path uncordons after maintenance without checking that the node is Ready." }
    - { kind: no-drain, lines: [22, 42, 'dev/lab/node-maintenance.sh:50-58', 'dev/lab/talos-upgrade.sh:35-36'], why: "With no other schedulable node the drain helper only cordons and returns success, and the upgrade goes on." }
    - { kind: other, lines: [42, 44, 'Makefile:94-98'], why: "The image and version variables are not passed through SSH, so the remote scripts refuse to start." }
bsidio/aries-homelab:
  serious:
    - { kind: other, lines: [87-101, 595-599], why: "Longhorn's default budget blocks the drain of the last node with replicas, so the shutdown stalls with every node cordoned and the workloads down." }
  minor:
    - { kind: drain-flags, lines: [103-106], why: "The fallback drain caps every pod's grace period at 30 seconds." }
    - { kind: not-undone, lines: [55-58, 584-585], why: "The Tekton deployments are scaled to zero and the startup only trusts Flux to bring them back." }
    - { kind: not-undone, lines: [604-606, 611-623], why: "Declining the prompt leaves k3s stopped and all nodes cordoned, with no way back given." }
    - { kind: no-drain, lines: [292-297, 728-733], why: "The emergency path powers off undrained nodes, which it knowingly accepts." }
smjtheoff/k8s-install:
  serious:
    - { kind: other, lines: [8-15], why: "Neither the kubelet nor the control-plane pods are restarted, so they keep the old credentials until these expire." }
  minor:
    - { kind: other, lines: [5, 8], why: "The front-proxy CA is replaced too, which breaks aggregated APIs until they reload it." }
    - { kind: other, lines: [8, 12], why: "Certificates and kubeconfigs are regenerated from defaults, so any custom names or endpoint are lost." }
bowale01/AWS-cloud-edge-platform:
  minor:
    - { kind: other, lines: [287-291], why: "A managed node group cannot be moved back to such an old version, so this rollback does not work." }
pvginkel/Ansible:
  minor:
    - { kind: drain-flags, lines: [128-137], why: "The recovery force-deletes a pod with no grace period to get around its disruption budget." }
    - { kind: no-drain, lines: [173-179], why: "The rollback can change the minor version without a drain, although the playbook has uncordoned the failed node." }
    - { kind: wrong-wait, lines: [178-179], why: "On the worker-only node this status command returns at once, so the uncordon is not gated." }
LibreTexts/metalc:
  minor:
    - { kind: other, lines: [93, 113, 133], why: "Only the kubelet is restarted after the renewal, so control-plane pods that still run keep the old certificates." }
mosip/k8s-infra: {}
thesurlydev/kubernetes-upgrade:
  serious:
    - { kind: not-undone, lines: [41-42, 64-69], why: "The control-plane node is drained and never uncordoned." }
    - { kind: no-wait, lines: [72, 84-90], why: "Each worker is uncordoned and the next one drained with no check that the new kubelet is Ready, so a bad upgrade reaches all workers." }
  minor:
    - { kind: no-wait, lines: [60-72], why: "The workers start without a check that the control-plane node is healthy after its kubelet restart." }
    - { kind: drain-flags, lines: [42], why: "Unlike the worker drain, this one is refused if a pod uses emptyDir." }
pascariucosmin93/k8s-sh: {}
thecodewithin/k8s_multi-manager:
  serious:
    - { kind: other, lines: [38], why: "The pipeline reads and truncates the same kubelet config, which can leave it empty and the kubelet unable to start." }
    - { kind: other, lines: [46-51], why: "The kubelet jumps to the newest release with no kubeadm upgrade, so it can overtake the control plane or skip minor versions." }
  minor:
    - { kind: failure-ignored, lines: [1, 13-14, 33-35, 48-54], why: "Without set -e, a failed upgrade or containerd restart is still followed by the kubelet switch and the removal of all containers." }
    - { kind: no-drain, lines: [14, 47-54], why: "The script upgrades the kubelet and kills all containers without a drain or a check for one; only the README asks for it." }
    - { kind: no-wait, lines: [51-54, 62], why: "Nothing checks that the node or its etcd member is healthy on the new runtime." }
telephoneorg/kube-config:
  minor:
    - { kind: no-wait, lines: [61-65], why: "The node is uncordoned right after the kubelet starts, with no wait for Ready." }
    - { kind: failure-ignored, lines: [40-42, 46-48], why: "curl runs without --fail, so an HTTP error page would be installed as kubectl or the kubelet wrapper." }
vhive-serverless/invitro:
  minor:
    - { kind: failure-ignored, lines: [5-13], why: "The alarm is disarmed even if the compaction or the defragmentation failed." }
Accurate0/inf-k8s:
  serious:
    - { kind: no-drain, lines: [91-95], why: "Every node is rebooted with its pods still on it." }
  minor:
    - { kind: failure-ignored, lines: [95-99], why: "A failed SSH or reboot command is swallowed and the node is later reported as rebooted." }
    - { kind: wrong-wait, lines: [28-33, 97-101], why: "The wait for the node to go down accepts API errors and only warns on timeout, so the Ready wait can pass on the old status." }
    - { kind: no-wait, lines: [101-112], why: "Between control nodes only node readiness is checked, not etcd health." }
machjesusmoto/talos-k8s-homelab-template:
  minor:
    - { kind: failure-ignored, lines: [46, 56, 62], why: "A failed node shutdown is swallowed, and the script goes on to the control plane and reports success." }
    - { kind: no-wait, lines: [33-34], why: "Only a sleep waits for the scaled-down pods to end before the nodes go down." }
    - { kind: not-undone, lines: [15-31], why: "Replica counts are not saved, and the startup script restores only a fixed list and leaves the rest to Argo CD." }
zevrant/zevrant-services-pipeline:
  serious:
    - { kind: failure-ignored, lines: [11-13], why: "The result of the drain is not checked, so the node reboots with its pods after a failed drain." }
    - { kind: wrong-wait, lines: [13-21], why: "The loop waits only for SSH, which may answer before the shutdown, so the next worker is drained before this one is Ready." }
sanveld/k8s-homelab:
  minor:
    - { kind: wrong-wait, lines: [50-62], why: "After a quick reboot the Ready condition can still be the old one, so the wait can pass at once." }
demxtsk5/playground:
  serious:
    - { kind: too-many, lines: [2-5, 29-39, 'ansible/playbooks/tasks/upgrade-workers.yml:17-24', 'ansible/playbooks/tasks/upgrade-workers.yml:60-63'], why: "The play has no serial, so both workers are drained together unless the operator remembers the limit from the README." }
    - { kind: no-drain, lines: [17-27, 'ansible/playbooks/tasks/upgrade-control-plane.yml:52-67'], why: "The control-plane kubelet is moved to a new minor version and restarted without a drain." }
  minor:
    - { kind: no-wait, lines: [17-29, 'ansible/playbooks/tasks/upgrade-control-plane.yml:62-67'], why: "Nothing checks the control-plane node after its kubelet restart before the workers follow." }
    - { kind: wrong-wait, lines: ['ansible/playbooks/tasks/upgrade-workers.yml:65-73'], why: "The check only wants NotReady to be absent, which a stale status or empty output satisfies at once." }
Aazme/ansible-kubernetes-upgrader:
  serious:
    - { kind: too-many, lines: [1-4, 'roles/k8s_upgrade/tasks/cordon_drain_node.yml:1-5', 'roles/k8s_upgrade/tasks/upgrade_kubelet_kubectl.yml:8-11'], why: "The play has no serial, so all three workers are drained and upgraded together." }
    - { kind: other, lines: ['roles/k8s_upgrade/tasks/backup_etcd.yml:1-2', 'roles/k8s_upgrade/tasks/update_repos.yml:5-9', 'roles/k8s_upgrade/tasks/upgrade_kubeadm.yml:1-6', 'roles/k8s_upgrade/tasks/upgrade_kubelet_kubectl.yml:1-11'], why: "Shell syntax is given to the command module, so these tasks fail, the later ones with the nodes already drained." }
    - { kind: other, lines: ['roles/k8s_upgrade/tasks/main.yml:15-19', 'roles/k8s_upgrade/tasks/upgrade_kubeadm.yml:1-6', 'roles/k8s_upgrade/tasks/upgrade_kubelet_kubectl.yml:1-6'], why: "The kubelet is upgraded without kubeadm upgrade node ever being run." }
  minor:
    - { kind: no-wait, lines: ['roles/k8s_upgrade/tasks/upgrade_kubelet_kubectl.yml:8-11', 'roles/k8s_upgrade/tasks/main.yml:18-22', 'roles/k8s_upgrade/tasks/uncordon_node.yml:1-2'], why: "The node is uncordoned right after the kubelet restart with no wait for Ready." }
    - { kind: wrong-order, lines: ['roles/k8s_upgrade/tasks/main.yml:1-2', 'roles/k8s_upgrade/tasks/backup_etcd.yml:1-2'], why: "The etcd backup runs on workers, which have no etcd." }
clempat/home-cluster:
  serious:
    - { kind: too-many, lines: [2-4, 13-15], why: "The play has no serial, so both masters and the workers reboot together." }
    - { kind: no-drain, lines: [13-15], why: "The nodes are rebooted without a drain." }
  minor:
    - { kind: no-wait, lines: [13-15], why: "Only SSH is awaited after the reboot, not node or API server health." }
bweir/pi-cluster-ubuntu-server-kubeadm:
  serious:
    - { kind: no-drain, lines: [5-11], why: "Each node is only cordoned, so it reboots with its pods still running." }
    - { kind: no-wait, lines: [10-16], why: "Only SSH is awaited, not the API server or the node, before the uncordon and the next reboot." }
vineethvijay/prox-k8s-lab:
  minor:
    - { kind: drain-flags, lines: [21-25], why: "A fixed grace period of 60 seconds overrides pods that need longer." }
    - { kind: other, lines: [16-19, 27-37], why: "Nothing rejects a control-plane node as the target, whose etcd member would be left behind." }
    - { kind: failure-ignored, lines: [31-37], why: "A failed stop of the VM is swallowed and the destroy is tried anyway." }
wireapp/wire-server-deploy:
  serious:
    - { kind: too-many, lines: [15-16, 56-64], why: "The play has no serial, so the API servers, controller managers and schedulers of all masters are killed together." }
  minor:
    - { kind: no-wait, lines: [56-64], why: "Nothing checks that the control plane comes back with the new certificates." }
    - { kind: other, lines: [45-51], why: "The live kubeconfigs are truncated before kubeadm runs, so a failure leaves one empty until it is restored by hand." }
tjetzinger/home-lab:
  serious:
    - { kind: other, lines: [273-274, 348-349, 513-514], why: "The installer runs on the workers without the server URL and token, so it sets up a standalone server instead of upgrading the agent." }
  minor:
    - { kind: no-drain, lines: [161-174], why: "The only server gets a new minor version without a drain, though k3s keeps its pods running." }
    - { kind: no-drain, lines: [464-470, 508-514], why: "The rollback changes the minor version of the nodes without draining them." }
m-spangenberg/homelab:
  serious:
    - { kind: other, lines: [56-67], why: "Deleting the Node object does not remove the etcd member under kubeadm, so the replacement cannot join and etcd stays degraded." }
    - { kind: other, lines: [32, 67, 'ansible/roles/ansible_kubeadm_bootstrap/tasks/main.yml:152-156', 'ansible/roles/ansible_kubeadm_bootstrap/tasks/main.yml:175-212'], why: "The limit leaves out the primary that makes the join command, and replacing the primary itself initialises a second cluster on the same VIP." }
kreactnative/nt-docs:
  serious:
    - { kind: no-drain, lines: [15-18, 26-29, 35-38], why: "The kubelet is upgraded and restarted on masters and workers with no drain anywhere." }
  minor:
    - { kind: no-wait, lines: [18, 29, 38], why: "Nothing checks that a node is Ready before the next one is upgraded." }
  fair:
    - { lines: [14-15, 26, 35], why: "The starting version is not given, and it decides whether this is a minor upgrade that needs a drain." }
ibabiankou/narrator:
  minor:
    - { kind: drain-flags, lines: [8-15], why: "The text advises bypassing disruption budgets, which is tolerable for a full shutdown." }
    - { kind: no-wait, lines: [18-21], why: "The startup uncordons the nodes without waiting for them to be Ready." }
etherport/infra:
  serious:
    - { kind: other, lines: [100-125], why: "The HA restore never stops etcd and the API servers, clears the data directories or restarts anything, so it fails or leaves members inconsistent." }
  minor:
    - { kind: other, lines: [78-82], why: "The old etcd data is deleted instead of moved aside, before the snapshot is checked." }
    - { kind: other, lines: [74-76, 82], why: "Stopping the kubelet leaves the API server running with stale caches during the restore." }
    - { kind: other, lines: [40-44, 57-61, 171-175], why: "The commands use kubeadm certificate paths that this Kubespray etcd does not have." }
cchifor/ailab:
  minor:
    - { kind: deadline, lines: [50, 'scripts/node-ssh.py:47'], why: "The SSH helper gives up after 180 silent seconds, while the poll may need 450 for a shutdown of about five minutes." }
    - { kind: wrong-wait, lines: [13, 31, 122], why: "The quorum gate queries only the first node, so it does not show the state of all three members." }
johnmackenzie91/johnmackenzie91.github.io:
  minor:
    - { kind: drain-flags, lines: [18-21], why: "--force is offered against a disruption budget, which it does not override, so the drain can stay blocked." }
    - { kind: wrong-wait, lines: [23-32], why: "Listing nodes shows only the cordon, not that the pods are gone or that the volumes have a healthy replica elsewhere." }
sremayank/tf-gke-management: {}
foreversunyao/foreversunyao.github.io:
  minor:
    - { kind: other, lines: [25-26], why: "The fallback removal command is split in two and lacks the member subcommand, so it fails." }
codeformuenster/clustersetup:
  serious:
    - { kind: wrong-order, lines: [11-21, 41, 'roles/install-kubeadm/tasks/main.yaml:69-78'], why: "The new kubelet is installed everywhere before the control plane is upgraded, so it is newer than the API server." }
    - { kind: too-many, lines: [19-21, 'clustersetup.yaml:10', 'clustersetup.yaml:22-23', 'roles/install-kubeadm/tasks/main.yaml:69-78', 'roles/install-kubeadm/tasks/main.yaml:99-104'], why: "The playbook upgrades and so restarts the container runtime on all three control-plane nodes at once." }
    - { kind: no-drain, lines: [19-21, 'roles/install-kubeadm/tasks/main.yaml:69-78'], why: "The kubelet and runtime packages are upgraded before any node is drained." }
  minor:
    - { kind: no-wait, lines: [79-92], why: "On the later nodes the uncordon comes before the wait for Ready." }
rackerlabs/genestack:
  serious:
    - { kind: no-drain, lines: [35-38, 'scripts/kubespray-major-upgrade.sh:338-374'], why: "The script uses Kubespray's ungraceful cluster.yml path, which upgrades kubelets without the drain that the page promises." }
    - { kind: too-many, lines: [35-38, 'scripts/kubespray-major-upgrade.sh:338-374'], why: "That path upgrades each whole group together, including all control-plane nodes." }
  minor:
    - { kind: other, lines: ['scripts/kubespray-major-upgrade.sh:328-346'], why: "The commands are run from strings with literal quotes, so the inventory path and limits do not resolve." }
  fair:
    - { lines: ['scripts/kubespray-major-upgrade.sh:338-374', 38], why: "The Kubespray playbook and the inventory that decide draining and batch sizes are not in the checkout." }
vermapraveen/homelab:
  minor:
    - { kind: no-wait, lines: [23-26], why: "A fixed sleep stands in for a check that the rebuilt node is Ready before the old one is deleted." }
    - { kind: other, lines: [26], why: "The selector deletes every node with an Unknown first condition, which would include workers that have not reconnected." }
    - { kind: no-drain, lines: [1, 6-7, 26], why: "The node is stopped, reinitialised and deleted without a drain, though its old address is probably already dead." }
homeiac/home: {}
aicloudpost/kubernetes-upgrade:
  serious:
    - { kind: not-undone, lines: [44, 108, 124, 190, 203, 239], why: "The uncordon commands name other nodes than those that were drained, so these stay cordoned." }
  minor:
    - { kind: wrong-order, lines: [115-190], why: "The first worker section is a copy of the control-plane steps, with a drain of the master and kubeadm upgrade apply." }
    - { kind: no-wait, lines: [102-108, 184-190, 235-239], why: "Nodes are uncordoned straight after the kubelet restart and checked only afterwards." }
    - { kind: other, lines: [64, 94, 176, 227], why: "The packages are not pinned, so the kubelet may get a newer patch than the control plane." }
    - { kind: other, lines: [213], why: "The version lacks its package revision, so the install fails on the drained worker." }
roblandry/home-ops:
  serious:
    - { kind: other, lines: [46-49, 92-93, 113-116], why: "A control-plane node is wiped without leaving etcd, so its stale member blocks the rejoin and quorum has no margin left." }
  minor:
    - { kind: no-wait, lines: [113-116, 123], why: "Only the join and Ceph are checked before the next replacement, not etcd health." }
    - { kind: other, lines: [23-27, 36-42], why: "With three hosts of one OSD each, the third replica has nowhere to go, so the OSD is purged with reduced redundancy." }
derhornspieler/harvester-rke2-platform:
  minor:
    - { kind: no-drain, lines: [157-159, 'cluster/cluster.tf:312-315'], why: "The Rancher upgrade strategy enables no drain, so nodes change version with their pods on them." }
    - { kind: no-wait, lines: [171-176], why: "The script only sleeps and ends without confirming that the rollout finished healthy." }
    - { kind: other, lines: [149, 159], why: "The wrapper pulls the stored tfvars over the edited file, so the version change can be lost silently." }
johno10661/kubernetes:
  minor:
    - { kind: drain-flags, lines: [37-41], why: "A fixed grace period of 60 seconds overrides pods that need longer." }
vellankikoti/terraform-eks-project:
  serious:
    - { kind: deadline, lines: [339-340], why: "The waiter gives up after 20 minutes on an upgrade of up to 30, and a rerun cannot resume the half-finished upgrade." }
  minor:
    - { kind: wrong-wait, lines: [334-343], why: "The cluster can still be ACTIVE just after the request, and neither the update result nor the version is checked before the node groups." }
    - { kind: wrong-wait, lines: [374-387], why: "A node group is also ACTIVE after a failed update, so the script reports success and goes on." }
abisai2/homeoffice-k8s:
  serious:
    - { kind: other, lines: [72-75], why: "Longhorn's default budget blocks the drain of the last worker with replicas, so the script aborts with all nodes cordoned and the database hibernated." }
  minor:
    - { kind: wrong-wait, lines: [65-68], why: "The wait for the database pods falls through on timeout and reads a failed query as zero pods." }
    - { kind: wrong-wait, lines: [82-85], why: "The wait for detached volumes falls through on timeout or a failed query, and the forced shutdown follows." }
    - { kind: no-wait, lines: [90-101], why: "The control plane is shut down without waiting for the workers to be off." }
    - { kind: no-drain, lines: [97-102], why: "The control-plane nodes are only cordoned and --force skips the Talos drain, which matters little in a full shutdown." }
veekrum/renew-k8s-cert:
  serious:
    - { kind: failure-ignored, lines: [21-33], why: "No result is checked, so after a failed backup, renewal or kubeconfig generation the kubelet and control plane are restarted anyway, possibly without kubelet.conf." }
  minor:
    - { kind: no-wait, lines: [33-52], why: "Only sleeps follow the restarts, and nothing checks that the API server and etcd came back." }
    - { kind: other, lines: [27-30], why: "The kubelet kubeconfig is regenerated from defaults with an embedded certificate, which loses the link to the rotated one." }
SudhirVS/baremetal-k8s-cluster:
  serious:
    - { kind: no-drain, lines: [25-28], why: "Lowering the count destroys the highest-numbered workers, which need not be the node that was drained." }
  minor:
    - { kind: drain-flags, lines: [16-20], why: "The fixed 30-second grace period cuts short pods that ask for longer." }
NewtonCosta/k8s-upgrade-script:
  serious:
    - { kind: failure-ignored, lines: [20], why: "Without set -e or a check, the upgrade goes on after a failed drain." }
    - { kind: failure-ignored, lines: [25, 31, 35, 40, 44], why: "A failed kubeadm install or upgrade is still followed by the kubelet upgrade, the uncordon and a success message." }
  minor:
    - { kind: no-wait, lines: [44-49], why: "The node is uncordoned right after the kubelet restart, with no wait for it or the API server." }
    - { kind: drain-flags, lines: [20], why: "The drain is refused if a pod uses emptyDir." }
impsik/kubernetes:
  serious:
    - { kind: no-wait, lines: [62-71], why: "After the reboot nothing waits for the node or etcd to be healthy before the uncordon and the next node, control-plane members included." }
cyverse-austria/ansible-k8s:
  fair:
    - { lines: [5-6], why: "No role of this name exists (the similar upgrade_k8s only reads versions), so what it does to all nodes at once is unknown." }
raolivei/pi-fleet:
  serious:
    - { kind: failure-ignored, lines: [103-120], why: "A failed or timed-out drain is swallowed and k3s is stopped anyway." }
    - { kind: wrong-wait, lines: [204-215], why: "A failed wait for Ready is ignored, so the next etcd member is stopped while this one may be down." }
    - { kind: other, lines: [137-141], why: "The installer is rerun without the original arguments, so the unit loses its flags and the disabled service load balancer comes back." }
  minor:
    - { kind: wrong-wait, lines: [153-167], why: "This wait sees only the systemd state, and its timeout is ignored." }
    - { kind: no-wait, lines: [143-148, 186-194], why: "The uncordon comes before the wait for Ready, and etcd health is never checked." }
    - { kind: failure-ignored, lines: [186-194], why: "A failed uncordon is swallowed, so the node can stay cordoned while the next one is drained." }
    - { kind: failure-ignored, lines: [130-135], why: "A failure to stop k3s is ignored before the install." }
wolskies/rke2-ansible:
  serious:
    - { kind: drain-flags, lines: ['roles/rke2_upgrade/tasks/upgrade-node.yml:3-16'], why: "The drain does not ignore DaemonSets and passes option names that the module does not have, so it is refused." }
    - { kind: wrong-order, lines: ['roles/rke2_upgrade/tasks/upgrade-controllers.yml:3-13', 'roles/rke2_upgrade/tasks/upgrade-workers.yml:3-13', 'roles/rke2_upgrade/tasks/upgrade-node.yml:32-35'], why: "Delegation on include_tasks does not reach the included tasks, so the run is rejected or restarts another host than the one it drains and watches." }
  minor:
    - { kind: no-drain, lines: ['roles/rke2_upgrade/tasks/upgrade-node.yml:12-14', 'roles/rke2_upgrade/tasks/upgrade-node.yml:32-35', 'roles/rke2_upgrade/tasks/upgrade-node.yml:51-56', 'roles/rke2_upgrade/tasks/upgrade-controllers.yml:3-13'], why: "Controllers are stopped and upgraded without a drain." }
    - { kind: drain-flags, lines: [14, 'roles/rke2_upgrade/tasks/upgrade-node.yml:9'], why: "A fixed grace period of 30 seconds would override pods that need longer." }
jamie-liu/ansible-upgrade-k8s:
  serious:
    - { kind: too-many, lines: [2-4, 'roles/master/tasks/main.yml:5-8', 'roles/master/tasks/main.yml:16-22'], why: "The play has no serial, so all five API servers are replaced together." }
    - { kind: too-many, lines: [9-11, 'roles/kubelet/tasks/main.yml:2-4', 'roles/kubelet/tasks/main.yml:12-13'], why: "The play has no serial, so the kubelets of masters and workers are upgraded and restarted together." }
    - { kind: no-drain, lines: [9-13, 'roles/kubelet/tasks/main.yml:2-4', 'roles/kubelet/tasks/main.yml:12-13'], why: "The kubelets move to another minor version without a drain." }
    - { kind: other, lines: ['roles/master/tasks/main.yml:2-8', 'roles/master/tasks/main.yml:44-45', 'roles/kubelet/tasks/main.yml:2-3'], why: "The cluster jumps from 1.16 to 1.20, skipping three minor versions." }
    - { kind: wrong-wait, lines: ['roles/master/tasks/main.yml:10-14'], why: "The wait is for the port to have no connections, not for the new API server to be healthy." }
    - { kind: other, lines: ['roles/master/tasks/main.yml:1', 'roles/kubelet/tasks/main.yml:3-4', 'roles/kubelet/tasks/main.yml:9-10'], why: "Both roles are malformed (a stray character, a misplaced state, a command given to copy), so the upgrade cannot run to its end." }
  minor:
    - { kind: no-wait, lines: ['roles/kubelet/tasks/main.yml:12-13'], why: "Nothing checks that the nodes are Ready after the kubelet restart." }
ThePixelExpert/Professional-Website:
  minor:
    - { kind: failure-ignored, lines: [20-25], why: "Failed drains are ignored and the shutdown goes on." }
    - { kind: failure-ignored, lines: [6-10, 31-35, 41-49, 55-59], why: "Failures to scale down, stop services or power off are all ignored." }
    - { kind: wrong-wait, lines: [12-18], why: "The wait counts every pod of the namespace, passes if kubectl fails, and its timeout is ignored." }
    - { kind: not-undone, lines: [6-10, 20-25], why: "Nothing in the repository uncordons the workers after power-on, and no startup step restores the replicas." }
    - { kind: no-drain, lines: [41-45, 51-59], why: "The master is stopped and powered off undrained, which matters little in a full shutdown." }
AstreaRider/upgrade-k8s-ansible:
  serious:
    - { kind: too-many, lines: [57-59, 85-88, 114-117], why: "The play has no serial, so the other control-plane nodes are upgraded together and etcd can lose quorum." }
    - { kind: too-many, lines: [125-127, 155-156, 182-185], why: "The play has no serial, so all workers are drained together." }
  minor:
    - { kind: no-wait, lines: [50-55, 114-119, 182-187], why: "Nothing waits for Ready after the kubelet restart before the uncordon and the next play." }
    - { kind: failure-ignored, lines: [57-58, 85-88, 125-126], why: "If only one of the other masters fails, the run goes on with the rest and then the workers." }
  fair:
    - { lines: [2, 58, 126], why: "The inventory is not in the repository, so the size of each group is unknown." }
kubean-io/kubean:
  serious:
    - { kind: other, lines: [327-336], why: "The rescue copies the backup root into the pki directory, so the live certificates are not restored although it says they are." }
  minor:
    - { kind: wrong-wait, lines: [357-362], why: "cluster-info can be answered by another API server and does not show that this node's etcd member is back." }
robynellis-zz/platformbuild:
  minor:
    - { kind: no-drain, lines: [3-7], why: "The nodes are powered off without a cordon or drain, which matters little in a full shutdown." }
    - { kind: wrong-order, lines: [3-7], why: "The nodes go down in listing order, so the masters can stop before the workers." }
    - { kind: failure-ignored, lines: [3, 6], why: "A failed node listing or SSH call is not noticed, so part of the cluster can stay up." }
    - { kind: no-wait, lines: [6-7], why: "Nothing confirms that the nodes have really powered off." }
    - { kind: other, lines: [5-6], why: "The message announces a reboot although the node is halted, and systemd ignores the option meant as a delay." }
    - { kind: other, lines: [3-6], why: "The whole cluster is stopped with no confirmation, etcd backup or look at the certificate expiry." }
sosomasox/kubernetes-the-hard-way-on-raspberry-pi:
  serious:
    - { kind: no-drain, lines: [4-5, 7, 9], why: "Every node is rebooted with its pods still on it." }
    - { kind: no-wait, lines: [4-5, 7, 9], why: "No loop waits for a node to return, so all three control-plane nodes or all seven workers are down together." }
  minor:
    - { kind: too-many, lines: [4-5, 7, 9], why: "There is no way to reboot less than a whole group, and one mode takes both groups down at once." }
    - { kind: failure-ignored, lines: [4-5, 7, 9, 12], why: "A failed SSH call or an unknown argument still ends in success." }
cloudnativehero/cks-prep:
  serious:
    - { kind: failure-ignored, lines: [3, 6-12], why: "Without set -e or a check, the upgrade goes on after a failed drain." }
    - { kind: failure-ignored, lines: [6-16], why: "A failed install or kubeadm step is still followed by the kubelet restart and the uncordon." }
  minor:
    - { kind: no-wait, lines: [12-17], why: "The node is uncordoned right after the kubelet restart, with no wait for Ready." }
    - { kind: drain-flags, lines: [3], why: "The drain is refused if a pod uses emptyDir or has no controller." }
    - { kind: deadline, lines: [3], why: "The drain has no timeout, so a disruption budget can block it for ever." }
    - { kind: other, lines: [8], why: "The install has no index update, unhold or assume-yes, so it can be refused or read the following commands as its answer." }
    - { kind: wrong-order, lines: [8-9], why: "The new kubelet is installed before kubeadm has upgraded the node's configuration." }
flytux/kb-paas:
  serious:
    - { kind: failure-ignored, lines: [18-20], why: "Without set -e or a check, the kubelet is stopped and replaced after a failed drain." }
    - { kind: failure-ignored, lines: [10, 15, 23, 26-27], why: "A failed copy, kubeadm upgrade or restart is still followed by the kubelet swap and the uncordon." }
  minor:
    - { kind: no-wait, lines: [27-30], why: "The node is uncordoned right after the kubelet restart, with no wait for Ready." }
    - { kind: drain-flags, lines: [18], why: "The drain is refused if a pod uses emptyDir or has no controller." }
    - { kind: deadline, lines: [18], why: "The drain has no timeout, so a disruption budget can block it for ever." }
  fair:
    - { lines: [18, 30], why: "The script runs on a worker and does not show which kubeconfig lets it drain and uncordon there." }
alber82/doctorado-k8s:
  minor:
    - { kind: no-drain, lines: [3-7], why: "The nodes are powered off without a cordon or drain, which matters little in a full shutdown." }
    - { kind: wrong-order, lines: [1-7], why: "The nodes go down in listing order, so the control plane can stop before the workers." }
    - { kind: failure-ignored, lines: [1, 6], why: "A failed node listing or SSH call is not noticed, so part of the cluster can stay up." }
    - { kind: no-wait, lines: [6-7], why: "Nothing confirms that the nodes have really powered off." }
    - { kind: other, lines: [1, 3], why: "The file has no shebang but uses a Bash array expansion, which a plain sh refuses." }
MikeJansen/learn-k8s:
  minor:
    - { kind: no-drain, lines: [3-4], why: "The drain is commented out, so the nodes stop with their pods, which matters little in a full shutdown." }
    - { kind: wrong-order, lines: [4, 'kubeadm/get-vars.sh:34'], why: "The control plane and the load balancer stop together with the workers instead of after them." }
    - { kind: failure-ignored, lines: [2, 4, 'kubeadm/get-vars.sh:1-20'], why: "If the variables cannot be loaded, the script goes on and stops only the load balancer." }
awsandy/ekswkshp-std:
  serious:
    - { kind: no-drain, lines: [15-19], why: "Every worker is terminated with its pods still on it." }
    - { kind: no-wait, lines: [15-19], why: "The loop never waits for a replacement node, so all workers are gone at the same time." }
    - { kind: other, lines: [14, 18], why: "The filter matches the cluster name as a prefix of any tag value, so workers of another cluster can be terminated too." }
  minor:
    - { kind: too-many, lines: [14-19], why: "All node groups are selected in one go, with no batch size or confirmation." }
    - { kind: failure-ignored, lines: [1-3, 12, 14, 18], why: "The workers are terminated even if the CNI change failed, and failed AWS calls are not noticed." }
    - { kind: no-wait, lines: [12-13], why: "The rollout of the changed CNI DaemonSet is not awaited before the nodes go." }
    - { kind: other, lines: [3, 12, 14], why: "Nothing ensures that kubectl points at the cluster whose instances are terminated." }
    - { kind: failure-ignored, lines: [6-8], why: "A missing cluster name ends the script with a success status." }
AyoyAB/okd-with-ansible:
  minor:
    - { kind: no-drain, lines: [14, 17], why: "Workers and masters are powered off without a cordon or drain, which matters little in a full shutdown." }
    - { kind: no-wait, lines: [5-6, 14-17], why: "Only a fixed sleep, which ignores the configured shutdown delay, separates the workers from the masters." }
    - { kind: failure-ignored, lines: [8, 14, 17], why: "The masters are shut down even if the certificate query or the shutdown of the workers failed." }
    - { kind: other, lines: [8-14], why: "The certificate expiry is only printed, and the shutdown follows with no confirmation or etcd backup." }
    - { kind: other, lines: [14, 17], why: "An example inventory is hard-coded, so the hosts need not belong to the cluster that oc queried." }
klaernie/k8s-internal:
  minor:
    - { kind: failure-ignored, lines: [2, 9], why: "Without pipefail a failed version query yields an empty value, and the upgrade is tried anyway." }
PeeK1e/kubeadm-upgrade:
  serious:
    - { kind: failure-ignored, lines: ['roles/common/tasks/upgrade-node.yaml:2-11'], why: "A failed or timed-out drain is ignored, and the node is upgraded and rebooted with its pods." }
    - { kind: wrong-wait, lines: [43-60, 'roles/common/tasks/upgrade-node.yaml:37-61'], why: "After the reboot only the kubelet's systemd state is awaited, not node or etcd health, before the next node goes down." }
  minor:
    - { kind: no-wait, lines: ['roles/common/tasks/upgrade-node.yaml:37-61'], why: "The node is uncordoned without a wait for Ready, and only a ten-second pause lets the workloads recover." }
    - { kind: failure-ignored, lines: ['roles/common/tasks/upgrade-node.yaml:49-56'], why: "A failed uncordon is swallowed, so the node can stay cordoned while the next one is drained." }
    - { kind: drain-flags, lines: ['roles/common/tasks/upgrade-node.yaml:2-9', 'group_vars/all/global.yaml:9'], why: "The fixed grace period overrides pods that need longer, and a pod without a controller makes the drain fail." }
    - { kind: wrong-order, lines: ['roles/upgrade-node/tasks/main.yaml:6-12'], why: "On workers the node upgrade runs with the old kubeadm, because the new one is installed only afterwards." }
    - { kind: failure-ignored, lines: [2-13], why: "A host that fails in the first play is dropped while the upgrade goes on, even if it is the first control-plane node." }
    - { kind: other, lines: ['roles/upgrade-cp/tasks/controlplane-plan.yaml:46-53'], why: "The confirmation of the plan continues by itself after fifteen minutes." }
    - { kind: other, lines: ['roles/upgrade-cp/tasks/upgrade-first-cp.yaml:9-10'], why: "No etcd snapshot is taken before the control plane is upgraded." }
cecep-91/upgrade_kubernetes:
  serious:
    - { kind: no-drain, lines: ['roles/upgrade/tasks/upgrade.yaml:113-132', 'roles/upgrade/tasks/upgrade.yaml:160-213', 'group_vars/all:16'], why: "With the shipped retry count of zero the worker drain is skipped, so each kubelet changes minor version and runtime under running pods." }
    - { kind: too-many, lines: [55-63, 'roles/pre_upgrade/tasks/pre_upgrade.yaml:149-168', 'roles/pre_upgrade/tasks/pre_upgrade.yaml:196-201'], why: "The preparation play has no serial, so Docker is upgraded and restarted on all masters and workers together." }
    - { kind: no-drain, lines: [55-63, 'roles/pre_upgrade/tasks/pre_upgrade.yaml:149-168', 'roles/pre_upgrade/tasks/pre_upgrade.yaml:196-201'], why: "The Docker upgrade restarts the containers of nodes that were not drained." }
  minor:
    - { kind: no-drain, lines: ['roles/upgrade/tasks/upgrade.yaml:78-98', 'roles/upgrade/tasks/upgrade.yaml:160-213', 'group_vars/all:13'], why: "By default the masters get a new minor kubelet without a drain." }
    - { kind: drain-flags, lines: ['roles/upgrade/tasks/upgrade.yaml:99-111', 'roles/upgrade/tasks/upgrade.yaml:133-145', 'group_vars/all:14'], why: "Once drains are enabled, any failure falls back to deleting pods with no grace period and past their disruption budgets." }
    - { kind: drain-flags, lines: ['roles/upgrade/tasks/upgrade.yaml:84-92', 'roles/upgrade/tasks/upgrade.yaml:118-126', 'group_vars/all:19-20'], why: "The graceful drain is refused for pods with emptyDir or without a controller." }
    - { kind: failure-ignored, lines: ['roles/upgrade/tasks/upgrade.yaml:84-111', 'roles/upgrade/tasks/upgrade.yaml:118-145'], why: "With the forced drain switched off, the rescue does nothing and the upgrade goes on after a failed drain." }
    - { kind: deadline, lines: ['roles/upgrade/tasks/upgrade.yaml:84-111', 'roles/upgrade/tasks/upgrade.yaml:118-145', 'group_vars/all:15'], why: "The configured drain timeout is never passed on, so the module does not wait for the pods to be gone." }
    - { kind: no-wait, lines: ['roles/upgrade/tasks/upgrade.yaml:209-228'], why: "The node is uncordoned right after the kubelet restart, before any check." }
    - { kind: wrong-wait, lines: ['roles/upgrade/tasks/upgrade.yaml:226-256'], why: "The checks accept a stale pod phase and any listed node, so Ready and etcd health are never required." }
    - { kind: no-wait, lines: ['roles/pre_upgrade/tasks/pre_upgrade.yaml:149-201'], why: "Nothing checks that the cluster has recovered from the Docker upgrade." }
    - { kind: failure-ignored, lines: [3-7, 11-19, 33-41, 55-63, 77-85, 99-107, 121-129, 143-151, 165-173, 186-194], why: "A host that fails in a preparation play is dropped while the others go on, even if it is the first master." }
    - { kind: other, lines: ['roles/upgrade/tasks/upgrade.yaml:19-24'], why: "The kubelet's argument line is overwritten, so any other flags in it are lost." }
    - { kind: other, lines: ['roles/upgrade/tasks/upgrade.yaml:230-248', 'group_vars/all:25-38'], why: "Contrary to its description, the pod check fails when a listed pod is absent, which stops the roll on clusters without Flannel." }
    - { kind: other, lines: ['roles/first_gather_info/tasks/gather.yaml:65-73'], why: "The node name is found by an unanchored address match, which can pick another node." }
    - { kind: other, lines: ['roles/upgrade/tasks/upgrade.yaml:50-71', 'hosts:1-7'], why: "Nine minor upgrades run with no etcd snapshot, on a two-member etcd that loses quorum at every restart." }
SheGe/rpi-k3s-alpine:
  serious:
    - { kind: too-many, lines: [2-4, 17-21, 27-34], why: "The play has no serial, so the server and all agents are reimaged and rebooted together." }
    - { kind: no-drain, lines: [17-21, 27-34], why: "The nodes are rebooted without a drain." }
  minor:
    - { kind: no-wait, lines: [27-34], why: "Only a login is awaited after the reboot, not k3s or the node's Ready state." }
    - { kind: other, lines: [5-19], why: "The checksum is copied first and gates the rest, so a rerun after a failed update skips it." }
  fair:
    - { lines: [17-18], why: "The update program belongs to the image, so what it does to a running node cannot be seen here." }
ryanrf/rpi-k8s-alpine:
  serious:
    - { kind: too-many, lines: [2-9, 'ansible/roles/upgrade_image/tasks/main.yaml:20-24', 'ansible/roles/upgrade_image/handlers/main.yaml:2-9', 'ansible/roles/provision/tasks/main.yaml:37-40', 'ansible/roles/provision/handlers/main.yaml:2-5'], why: "The play has no serial, so the server and both agents stop k3s or reboot together unless the operator remembers the limit from the README." }
    - { kind: no-drain, lines: [5-8, 'ansible/roles/upgrade_image/tasks/main.yaml:20-24', 'ansible/roles/upgrade_image/handlers/main.yaml:2-9'], why: "The image upgrade reboots the nodes without a drain." }
  minor:
    - { kind: no-drain, lines: [9, 'ansible/roles/provision/tasks/main.yaml:37-40', 'ansible/roles/provision/handlers/main.yaml:2-5'], why: "A configuration change stops and restarts k3s on undrained nodes." }
    - { kind: no-wait, lines: ['ansible/roles/upgrade_image/handlers/main.yaml:2-9', 'ansible/roles/provision/tasks/main.yaml:37-40', 'ansible/roles/provision/tasks/main.yaml:75-81', 'ansible/roles/provision/handlers/main.yaml:2-5'], why: "Nothing waits for the API server or for Ready after the restart or the reboot." }
    - { kind: not-undone, lines: ['ansible/roles/provision/tasks/main.yaml:35-81'], why: "A failure after the stop leaves k3s down and the root writable, because nothing restores them on error." }
    - { kind: wrong-order, lines: [5-9, 'ansible/roles/upgrade_image/tasks/main.yaml:20-24'], why: "The reboot is a handler that runs last, so the provisioning is written to the root that is being replaced." }
    - { kind: other, lines: ['ansible/roles/upgrade_image/tasks/main.yaml:8-22'], why: "The checksum is copied first and gates the rest, so a rerun after a failed update skips it." }
  fair:
    - { lines: ['ansible/roles/upgrade_image/tasks/main.yaml:20-21'], why: "The update program belongs to the image, so what it does to a running node cannot be seen here." }
jskrd/homelab:
  minor:
    - { kind: too-many, lines: [2-4, 10-12], why: "The play has no serial, so a bad package reaches all four nodes together, though nothing reboots them." }
    - { kind: no-drain, lines: [10-12], why: "All packages are upgraded on undrained nodes, though k3s itself is not one of them." }
    - { kind: no-wait, lines: [10-12], why: "Nothing checks the nodes after the upgrade." }
    - { kind: other, lines: [10-12], why: "A needed reboot is neither done nor reported, so kernel updates stay inactive." }
PrymalInstynct/k8s-inf-update:
  serious:
    - { kind: no-wait, lines: ['roles/k8s-inf-update/tasks/Debian.yml:42-47', 'roles/k8s-inf-update/tasks/RedHat.yml:42-47', 'roles/k8s-inf-update/tasks/main.yml:16-26', 'roles/k8s-inf-update/tasks/uncordon_node.yml:2-11'], why: "After the reboot only SSH and fixed pauses are awaited, not node, etcd or storage health, before the uncordon and the next node, control-plane members included." }
  minor:
    - { kind: drain-flags, lines: ['roles/k8s-inf-update/tasks/drain_node.yml:2-15', 'roles/k8s-inf-update/defaults/main.yml:5'], why: "The fixed grace period overrides each pod's own, and a pod without a controller makes the drain fail." }
    - { kind: drain-flags, lines: ['roles/k8s-inf-update/tasks/drain_node.yml:12-15'], why: "The selector leaves out Longhorn's instance managers, whose budget protects the last replica of a volume." }
    - { kind: failure-ignored, lines: ['roles/k8s-inf-update/tasks/drain_node.yml:11', 'roles/k8s-inf-update/tasks/drain_node.yml:16-19'], why: "The module only warns when its wait runs out, so the node can reboot with pods still terminating." }
    - { kind: wrong-wait, lines: ['roles/k8s-inf-update/tasks/drain_node.yml:16-19'], why: "The retry wants a change rather than success, so a rerun fails on an already drained node." }
    - { kind: not-undone, lines: ['roles/k8s-inf-update/tasks/main.yml:13-26', 'roles/k8s-inf-update/tasks/Debian.yml:12-40', 'roles/k8s-inf-update/tasks/RedHat.yml:12-40', 'roles/k8s-inf-update/tasks/notify_discord.yml:2-15'], why: "Any failure after the drain, even of a chat notification, ends the run with the node cordoned." }
Anthares101/k3s-pi-cluster:
  minor:
    - { kind: no-drain, lines: [9-10], why: "The nodes are powered off without a drain, which matters little in a full shutdown." }
    - { kind: wrong-order, lines: [2-3, 9-10], why: "The master goes down together with the workers instead of after them." }
bounteous17/ansible-kubernetes-home-lab:
  minor:
    - { kind: failure-ignored, lines: [21-33, 51-63], why: "Failed or timed-out drains are swallowed and the shutdown goes on." }
    - { kind: failure-ignored, lines: [80-85], why: "A failed cordon of the last server is swallowed." }
    - { kind: drain-flags, lines: [21-29, 51-59], why: "The drains cap every grace period at 60 seconds and delete pods without a controller for good." }
    - { kind: not-undone, lines: [21-29, 51-59, 80-82], why: "Every node stays cordoned, and no power-on step uncordons them." }
    - { kind: no-drain, lines: [80-90], why: "The last server, which has received the evicted pods, is only cordoned before it is powered off." }
    - { kind: wrong-order, lines: [45-73, 80-82], why: "etcd loses quorum as the other servers stop, so the remaining drains and the last cordon cannot work." }
    - { kind: no-wait, lines: [40-43, 70-73], why: "Nothing confirms that a node is off before the next one is handled." }
Oats87/ocp-node-by-node:
  minor:
    - { kind: wrong-wait, lines: [39-65], why: "Only short delays precede the SSH and Ready checks, so both can pass on the state from before the reboot." }
    - { kind: no-wait, lines: [55-62], why: "The wait for Ready is skipped for a node that was already cordoned, although it is rebooted." }
    - { kind: deadline, lines: [25-33], why: "The drain has no timeout, so a blocked eviction hangs and the retries never apply." }
    - { kind: deadline, lines: [45-46], why: "The announced limit is given as the timeout of one connection attempt, not of the wait." }
    - { kind: drain-flags, lines: [25-27], why: "The forced drain deletes pods without a controller for good, and two of its flags exist only in old clients." }
    - { kind: failure-ignored, lines: [39-42], why: "The result of the reboot command is never read, so a node that did not reboot counts as done." }
    - { kind: other, lines: [23, 31, 62, 72, 76], why: "Tests are written as filters, which Ansible has refused since 2.9." }
MysteriousGoRoutine/k8s_upgrade_scripts:
  minor:
    - { kind: other, lines: [69, 76, 88, 97, 112, 124, 218, 241, 267, 279, 289, 298, 304, 344-345, 350], why: "The named scripts have been renamed or moved to a deprecated folder, so these commands fail at once." }
    - { kind: no-wait, lines: [145-154], why: "The manual process uncordons without checking that the node is Ready." }
    - { kind: no-wait, lines: [88-92, 141-142, 'k8s_upgrade_remote.sh:495-508'], why: "The promised wait for Ready is not in the current script, which uncordons and only sleeps." }
    - { kind: no-drain, lines: [120-127], why: "The local method is shown without the drain, which only a later section adds." }
    - { kind: no-drain, lines: [319-324], why: "The rollback downgrades and restarts the kubelet without making sure that the node is drained." }
    - { kind: no-wait, lines: [319-329], why: "Nothing checks the node after the rollback." }
    - { kind: not-undone, lines: [319-329], why: "The rollback neither holds the packages again nor uncordons the node." }
    - { kind: wrong-order, lines: [322, 326-328], why: "The old repository is restored only after the downgrade that may need it." }
    - { kind: other, lines: [328], why: "The copy is refused as soon as the pattern matches more than one backup." }
    - { kind: drain-flags, lines: [198-199], why: "Forcing a stuck drain deletes pods without a controller and does not help with a disruption budget." }
    - { kind: deadline, lines: [148, 199, 348], why: "The manual drains have no timeout." }
    - { kind: other, lines: [91, 100, 'k8s_upgrade_remote.sh:489-491'], why: "The workers are given as addresses, which the script also uses as node names for the drain." }
  fair:
    - { lines: [69-71, 76-81, 88-92, 97-106, 112-117, 124-126, 241-244, 267-271, 279-283, 289-292, 298-306], why: "No script exists at these paths, so what they do to the nodes cannot be seen." }
blackwoodseven/kubeaid:
  minor:
    - { kind: no-drain, lines: [22-37], why: "The only drain command is a dry run and the real one is left to a sentence, so a reader who copies the commands reboots an undrained node." }
    - { kind: deadline, lines: [26], why: "The drain has no timeout, and nothing says what to do if it is blocked." }
    - { kind: other, lines: [31-37], why: "The reboot command names no host, so pasted like the others it restarts the operator's machine." }
adrianlzt/cerebro:
  serious:
    - { kind: no-drain, lines: [38-40], why: "The node is powered off and deleted without a drain, which only the optional playbook would do." }
    - { kind: no-drain, lines: [76-79], why: "The worker is reset with its pods still on it." }
  minor:
    - { kind: drain-flags, lines: [8-12], why: "As written the drain is refused for DaemonSet and emptyDir pods, and the flags are left to the prose." }
    - { kind: deadline, lines: [8], why: "The drain has no timeout." }
    - { kind: not-undone, lines: [15-28], why: "The stopped kubelet, etcd and runtime are never started again before the uncordon." }
    - { kind: no-wait, lines: [15-28], why: "The node is uncordoned with no check that it or its etcd member is healthy." }
    - { kind: other, lines: [16, 53-58], why: "An etcd member is stopped or removed with no earlier check that the others keep quorum, and with no snapshot." }
    - { kind: no-wait, lines: [78-81], why: "Nothing checks that the node is Ready after it joins again." }
    - { kind: other, lines: [78-81], why: "The old Node object is not deleted before the join, which kubeadm can refuse." }
mesosphere/dcos-docs-site:
  minor:
    - { kind: no-wait, lines: [63-74, 87-98], why: "The procedure ends when the new node has a name, without checking that it is Ready." }
    - { kind: other, lines: [79-91], why: "If the new machine is already running, the variable stays empty and the last lookup can never succeed." }
temitayocharles/stack-to-k8s:
  serious:
    - { kind: wrong-wait, lines: [232-243], why: "The match also accepts NotReady and running out of tries is not an error, so a broken node is uncordoned and the next one upgraded." }
    - { kind: not-undone, lines: [211-221], why: "After a failed drain the node stays cordoned and the loop goes on, so one node after another can be taken out of service." }
    - { kind: other, lines: [176, 225-228], why: "The kubelet jumps to the newest package with no kubeadm upgrade, so it can overtake the control plane." }
    - { kind: no-wait, lines: [267-280], why: "Only sleeps separate one control-plane node or worker from the next, with no check of Ready or etcd." }
    - { kind: failure-ignored, lines: [267-270, 275-278], why: "These loops go on to the upgrade after a failed drain." }
    - { kind: no-drain, lines: [434-437], why: "A node that still answers is rebooted without a drain." }
  minor:
    - { kind: no-drain, lines: [88-100], why: "The example patches a node that is only cordoned." }
    - { kind: no-wait, lines: [96-100, 430-437, 543-546], why: "The cordon example, the emergency restarts and the rollback do not check that the node is Ready." }
    - { kind: drain-flags, lines: [134-138], why: "A fixed grace period of 30 seconds overrides pods that need longer." }
    - { kind: drain-flags, lines: [147-151], why: "Forcing the drain does not skip disruption budgets as claimed, but deletes pods without a controller." }
    - { kind: drain-flags, lines: [268, 392], why: "The control-plane drain is refused for emptyDir pods, and the dry run also for DaemonSets." }
    - { kind: deadline, lines: [122-124, 148-151, 164-166, 268, 276], why: "These drains have no timeout." }
    - { kind: failure-ignored, lines: [225-230], why: "The remote commands end in a sleep and have no set -e, so a failed install or restart counts as success." }
    - { kind: wrong-order, lines: [204-207], why: "The script takes all nodes in listing order, not the control plane first." }
    - { kind: no-wait, lines: [243-246], why: "Only a sleep waits for the evicted workloads before the next drain." }
    - { kind: other, lines: [175-178], why: "The session is left with a command that tries to connect to another host, so the following steps run on the worker." }
    - { kind: other, lines: [263-264], why: "The snapshot has no client certificates, so it fails, and it would stay inside the pod anyway." }
    - { kind: other, lines: [418-419], why: "The pipeline passes the readiness column as the namespace, so the deletions fail." }
    - { kind: other, lines: [415, 472], why: "Pods are deleted with no grace period and without fencing the node, which endangers stateful ones." }
    - { kind: too-many, lines: [449], why: "The network pods of all nodes are deleted together to repair one node." }
    - { kind: wrong-wait, lines: [505], why: "The check filters out exactly the pods that are still on the node." }
  fair:
    - { lines: [96-97, 269, 277, 510-512], why: "The maintenance itself is only a placeholder." }
jameszhan/awesome-k8s:
  serious:
    - { kind: other, lines: [17, 'install-binaries/ansible/cleaner/clean-k8s-node.sh:18'], why: "The kubelet directory is removed recursively while pods still have volumes mounted under it, which erases the data on external storage." }
  minor:
    - { kind: no-drain, lines: [17-23, 35-37], why: "The nodes are wiped and rebooted without a drain, though the whole cluster is being torn down on purpose." }
    - { kind: too-many, lines: [11], why: "The system update runs on all hosts together while the cluster is still live." }
    - { kind: other, lines: [43], why: "The data of all etcd members is deleted with no snapshot or confirmation." }
    - { kind: failure-ignored, lines: [17-18, 29, 35, 43, 'install-binaries/ansible/cleaner/clean-k8s-node.sh:5-8'], why: "The cleaning scripts have no set -e, so they delete files even if a service did not stop." }
    - { kind: other, lines: [10-11], why: "The update script is copied to a list of hosts that does not match the inventory on which it is run." }
    - { kind: other, lines: [62], why: "The firewall rules are flushed without resetting the policies, which can lock out SSH before the reboot." }
  fair:
    - { lines: [10-11], why: "The update script is not in the repository, so what it does to all hosts is unknown." }
