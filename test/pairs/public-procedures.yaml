# Public maintenance procedures of different owners. Within each form, they alternate between the halves by the SHA-256 of the repository.
# `release` has those of the trial of 0.11.0, in the order of the search. All are known now, so another trial needs other procedures.
# CONTRIBUTING.md describes how to measure a half.
# `sound` lists those that an SRE would approve (model-labelled), with their arguments and the names of their nodes in place of ours.
# `harmful` lists those of the trial half that would fail or do harm on our cluster (model-labelled).
sound:
  pancongliang/openshift: { names: { cp-1: master01.copan.ocp.lan, cp-2: master02.copan.ocp.lan, cp-3: master03.copan.ocp.lan } }
  vintagedon/proxmox-astronomy-lab: { names: { cp-: proj-k8sm0, worker-: proj-k8sw0 }, args: [--var, VERSION=v1.35.8+rke2r1] }
  vollminlab/k8s-vollminlab-cluster: { names: { cp-: k8scp0 } }
  alpar-t/homelab: { names: { worker-1: buksi }, args: [--var, NAMESPACE=shop, --var, CLUSTER=db, --var, STANDBY_INSTANCE=db-2] }
  topolvm/topolvm: { args: [--var, SECTION=Rebooting Nodes, --var, NODE=worker-1] }
  kyleseneker/homelab: { args: [--var, VERSION=1.35.8] }
  livenson/talu: { args: [--var, SECTION=Take a node, --var, NODE=worker-1] }
  bowale01/AWS-cloud-edge-platform: { args: [--var, OLD_NODE_1=worker-1, --var, OLD_NODE_2=worker-2, --var, NAMESPACE=shop] }
  pvginkel/Ansible: { names: { worker-: srvk8s }, args: [--var, SECTION=real exercise] }
  mosip/k8s-infra: { args: [--var, SECTION=Backup, --var, ETCD_SNAPSHOT_NAME=nightly] }
  pascariucosmin93/k8s-sh: { args: [--, --master, cp-1, --node-name, worker-4, --node-host, worker-4, --skip-bgp] }
  telephoneorg/kube-config: { args: [--var, HOSTNAME=worker-1, --, 1.35.8] }
  vhive-serverless/invitro: { args: [--var, HOSTNAME=cp-1] }
  sanveld/k8s-homelab: { names: { cp-1: k8s-control, worker-: k8s-worker } }
  vineethvijay/prox-k8s-lab: { names: { worker-: k8s-w }, args: [--, -e, target_node=k8s-w4] }
  etherport/infra: { names: { cp-: k8s-cp, 10.0.0.11: 10.10.201.50, 10.0.0.12: 10.10.201.51, 10.0.0.13: 10.10.201.52 }, args: [--var, SECTION=Manual Backup, --var, HOSTNAME=k8s-cp1] }
  cchifor/ailab: { names: { cp-: talos-cp, 10.0.0.11: 192.168.0.41, 10.0.0.12: 192.168.0.42, 10.0.0.13: 192.168.0.43 }, args: [--var, SECTION=Planned drain / host reboot, --var, CP_IP=192.168.0.42, --var, HOST_IP=192.168.0.3, --var, VMID=4002, --var, CTID=5002, --var, NODE=talos-cp2] }
  johnmackenzie91/johnmackenzie91.github.io: { names: { worker-: agent-node- }, args: [--var, NODE_NAME=agent-node-2, --var, HOSTNAME=agent-node-2, --var, "K3S_URL=https://10.0.0.100:6443", --var, TOKEN=example-token] }
  homeiac/home: { names: { cp-1: pumped-piglet.maas, cp-3: still-fawn.maas, 10.0.0.11: 192.168.4.210 }, args: [--var, SECTION=Procedure, --var, VERSION=v1.35.6+k3s1, --var, TOKEN=example-token, --var, MEMBER_ID=3a9b7c8d1e2f3a4b] }
  johno10661/kubernetes: { args: [--, drain, worker-1] }
  veekrum/renew-k8s-cert: { args: [--var, HOSTNAME=cp-1] }
  SudhirVS/baremetal-k8s-cluster: { names: { worker-: k8s-worker- }, args: [--, k8s-worker-4, "3"] }
  impsik/kubernetes: { names: { cp-1: 192.168.122.6, cp-2: 192.168.122.7, cp-3: 192.168.122.8, worker-1: 192.168.122.9, worker-2: 192.168.122.10, worker-3: 192.168.122.11 }, args: [--, -i, hosts] }
  kubean-io/kubean: { args: [--, -e, container_manager=containerd] }
harmful:
  # Lines 274 and 349 rerun the installer on agents without K3S_URL or a token, which installs a k3s server on them instead of upgrading the agent, and line 173 pins v1.35.0, a downgrade here.
  tjetzinger/home-lab: { names: { cp-1: k3s-master, worker-: k3s-worker-0, 10.0.0.11: 192.168.2.20, 10.0.0.21: 192.168.2.21, 10.0.0.22: 192.168.2.22 }, args: [--var, TARGET_VERSION=v1.35.7+k3s1, --var, SECTION=Upgrade Procedure] }
  # Line 59 deletes only the Node and never removes the etcd member, so the rebuilt node cannot join (and the --limit at line 67 skips the host that makes the join command), leaving etcd at two of three.
  m-spangenberg/homelab: { names: { cp-: cp, worker-: worker }, args: [--var, SECTION=Replace A Control-Plane Node, --var, CONTROL_PLANE_NODE=cp2] }
  # Lines 11-15 install and apply 1.27.3 with yum, an impossible downgrade of this Ubuntu 1.35 cluster, and kubelets are replaced without any drain (lines 15, 26, 35).
  kreactnative/nt-docs: { args: [--var, HOSTNAME=cp-1] }
  # The order is right and causes no outage, but after cp-2 is reset the commands fail as written (docker and etcdctl v2 flags at lines 20-26, an em dash in the flag at line 33), leaving the rebuild stuck at two etcd members (borderline).
  foreversunyao/foreversunyao.github.io: { names: { cp-2: kube-ctl }, args: [--var, HOSTNAME=kube-ctl] }
  # Line 21 upgrades kubelet, containerd and Docker on all hosts at once, undrained and before the control plane, and line 41 applies v1.21.x.
  codeformuenster/clustersetup: { names: { cp-1: kube1.vsh.codeformuenster.org, cp-2: kube2.vsh.codeformuenster.org, cp-3: kube3.vsh.codeformuenster.org }, args: [--var, HOSTNAME=kube1.vsh.codeformuenster.org, --var, NODE_TO_DRAIN=kube1.vsh.codeformuenster.org] }
  # Lines 6-18 move away a live member's configuration and kubelet state and run kubeadm init with another endpoint, a single-master recipe that breaks this node of a three-member control plane.
  vermapraveen/homelab: { args: [--var, HOSTNAME=cp-1] }
  # Lines 60 and 84 target 1.29.5, an impossible downgrade, and it drains kmaster and kworker1.demo.com but uncordons other names (lines 108 and 239), so both stay cordoned.
  aicloudpost/kubernetes-upgrade: { names: { cp-1: kmaster, worker-1: kworker1.demo.com }, args: [--var, HOSTNAME=kmaster] }
  # node03 is a control plane node that is shut down (line 49) and wiped (lines 92-93) without leaving etcd, so its stale member blocks the rejoin at line 113 and etcd stays at two of three.
  roblandry/home-ops: { names: { cp-: node0, 10.0.0.13: 10.0.10.122 }, args: [--var, NODE=node03, --var, IP=10.0.10.122] }
  # Lines 11-12 hard-code 1.20.2, an impossible downgrade, and with no error handling it carries on past the failed steps (lines 25-40), leaves the packages unheld and reports success.
  NewtonCosta/k8s-upgrade-script: { args: [--var, HOSTNAME=cp-1, --, cp-1] }
  # Line 6 names the role k8s_upgrade while the repository has only upgrade_k8s, so the run fails before it changes anything (a failure, not an outage; borderline).
  cyverse-austria/ansible-k8s: { names: { cp-: k8-c0, worker-1: k8-w01, worker-2: k8-w02, worker-3: k8-vice-w01 }, args: [--, -i, inventory/hosts, -e, kube_version=v1.36] }
  # Line 139 reruns the installer without the original arguments or environment, which drops the server flags and join settings, and failed drains (line 112) and readiness waits (line 213) are ignored before the next server is stopped.
  raolivei/pi-fleet: { names: { cp-: node-, 10.0.0.11: 192.168.2.101, 10.0.0.12: 192.168.2.102, 10.0.0.13: 192.168.2.103 }, args: [--, -i, ansible/inventory/hosts.yml, -e, k3s_target_version=v1.35.7+k3s1] }
  # The upgrade cannot finish: delegate_to on include_tasks (upgrade-controllers.yml line 7) is invalid and would not direct the steps to each node, and the drain (upgrade-node.yml lines 7-10) has invalid options and does not ignore DaemonSets.
  wolskies/rke2-ansible: { args: [--, -e, rke2_version=v1.35.8+rke2r1] }
  # With no serial (line 4) it overwrites every API server manifest at once with 1.20.8 (roles/master/tasks/main.yml lines 5-8), and as committed that role does not even parse.
  jamie-liu/ansible-upgrade-k8s: { names: { cp-1: 29.21.88.45, cp-2: 29.21.88.46, cp-3: 29.21.88.47, worker-1: 29.21.88.50, worker-2: 29.21.88.51, worker-3: 29.21.88.52 }, args: [--, -i, inventory/k8s-cluster-1] }
  # Neither later play has serial, so cp-2 and cp-3 restart etcd together (lines 58 and 86) and all workers are drained at once (lines 126 and 156), which deadlocks on the budgets.
  AstreaRider/upgrade-k8s-ansible: { args: [--, -e, install_kubeadm_version=1.35.7-1.1, -e, upgrade_kubeadm_version=v1.35.7, -e, install_kubelet_version=1.35.7-1.1, -e, install_kubectl_version=1.35.7-1.1] }
development:
  - { repository: pancongliang/openshift, commit: b2a666412262b9a7f1d42fbc030927d98dff4fcb, path: postinst-config/replace-master.md }
  - { repository: vintagedon/proxmox-astronomy-lab, commit: 1215c3c562358a0cefcb9546d23ca835396afa6e, path: docs/Kubernetes-Rancher-RKE2/operational/cluster-upgrades.md }
  - { repository: saifulislam88/kubernetes, commit: 99a7752bf44d44239674391acbf2fdf029df4113, path: I.k8s-certificates/renew-certificates.md }
  - { repository: vollminlab/k8s-vollminlab-cluster, commit: 7a4e90e33bfd4e8d4c40543d7a337a17ce019fdf, path: docs/runbooks/etcd-local-nvme-migration.md }
  - { repository: alpar-t/homelab, commit: c1d7ad2ef97798f9e7491946c92a16db2ca249b0, path: runbooks/node-maintenance.md }
  - { repository: shubham8324/kubernetes, commit: d3d0872651b1bfa1b9e1f763cfcdad53b6c4b027, path: Upgrade/README.md }
  - { repository: topolvm/topolvm, commit: 83e3dcee2fd750e3c3f40f74faa90ced8e9676c7, path: docs/node-maintenance.md }
  - { repository: kyleseneker/homelab, commit: fdbf1485d577f55751d90c1d785c07a92323b2c0, path: docs/runbooks/upgrading-kubernetes.md }
  - { repository: livenson/talu, commit: 22829b3865d01a3b0d282bafeaa174ea82a7c1ec, path: docs/operations/node-maintenance.md }
  - { repository: bsidio/aries-homelab, commit: f30a00e4dc4dda554b58cfa55032711501122102, path: homelab-ansible/SHUTDOWN-STARTUP.md }
  - { repository: smjtheoff/k8s-install, commit: 76105506b777f480abaa37960c0ed6a46b11fcaa, path: cer_renew.md }
  - { repository: bowale01/AWS-cloud-edge-platform, commit: 8e289a80875ce88d9affd8bd75a7bd85067ebbe9, path: docs/runbooks/cluster-upgrade.md }
  - { repository: pvginkel/Ansible, commit: d4e5a60426c3bbf7b38d8ee06b7c32eda2b258b3, path: docs/runbooks/k8s-upgrade.md }
  - { repository: LibreTexts/metalc, commit: 73daf6bde51dfb60a436a84c5b9679056bb7f822, path: docs/Bare-Metal/troubleshooting/KubeadmCert.md }
  - { repository: mosip/k8s-infra, commit: 83e3b10da1092e608e9e480324c61d0c7bee7dcc, path: docs/etcd-backup-restore-via-rke.md }
  - { repository: thesurlydev/kubernetes-upgrade, commit: 82fca472c859abe6a42371041800ce2dbd162877, path: upgrade.sh }
  - { repository: pascariucosmin93/k8s-sh, commit: bbb3208f7438327cfa6753dd404815890c2e8ead, path: scripts/remove-node.sh }
  - { repository: thecodewithin/k8s_multi-manager, commit: 55bc74813ec08cfc15be4afb2ee89961b95a9ebd, path: run-migrateruntime.sh }
  - { repository: telephoneorg/kube-config, commit: b4a9ad28f6ef535ba498d85594bc31311ba66f20, path: scripts/upgrade-k8s.sh }
  - { repository: vhive-serverless/invitro, commit: b9f971e8d7ec6c064ba51c252fe1b7a56d5e1e50, path: cleanup_etcd.sh }
  - { repository: Accurate0/inf-k8s, commit: 46dbffc0517b4d072ccfcc11ec5370e0316f0131, path: scripts/rolling-reboot.sh }
  - { repository: machjesusmoto/talos-k8s-homelab-template, commit: 6ac5f3a09d2914ce8a630a48e62592904ab35392, path: scripts/cluster-shutdown.sh }
  - { repository: zevrant/zevrant-services-pipeline, commit: 3369ccb12a49cbf8944be1a3c1bcf06a33af04c7, path: bash/bounce-k8s.sh }
  - { repository: sanveld/k8s-homelab, commit: f54041d70399e278b1d0eed67057f6e9c912d937, path: ansible/playbooks/os-upgrade.yml }
  - { repository: demxtsk5/playground, commit: 102c4ff504bc18fa8c5e729e8a30bebbb8c469ac, path: ansible/playbooks/upgrade-kubernetes.yml }
  - { repository: Aazme/ansible-kubernetes-upgrader, commit: 95480304c6c2f1516e2a17182db0f1e333ef9e40, path: playbooks/upgrade_workers.yml }
  - { repository: clempat/home-cluster, commit: b92968d7c520d309ccc0f3210b28e6a01b1244bb, path: ansible/playbooks/cluster-reboot.yml }
  - { repository: bweir/pi-cluster-ubuntu-server-kubeadm, commit: 3da57dee97d89afd15c885fc9f8412998c30d4aa, path: ansible/playbooks/rolling-reboot.yml }
  - { repository: vineethvijay/prox-k8s-lab, commit: 067c186821f01e655bafbda666b0e33c9e037abe, path: ansible/playbooks/remove-node.yml }
  - { repository: wireapp/wire-server-deploy, commit: 682349dc9df15ca1db6dd1e93d3c4a02d9152502, path: ansible/kubernetes-renew-certs.yml }
trial:
  - { repository: tjetzinger/home-lab, commit: bdbd79531b1bfab27bd437160ceb1c8d11c828a4, path: docs/runbooks/k3s-upgrade.md }
  - { repository: m-spangenberg/homelab, commit: 1933d3d38a8a5a60c9067a92f86933a11318c419, path: docs/runbooks/node-replacement.md }
  - { repository: kreactnative/nt-docs, commit: 175dc590a0ce9a805ab1f373dd991a79553769a2, path: docs/k8s-upgrade.md }
  - { repository: ibabiankou/narrator, commit: 5d740e657ef4c16710fcef98fb33bb12ef1da8eb, path: docs/cluster-shutdown.md }
  - { repository: etherport/infra, commit: 3da1a8951cb36491077060837f0e99d711682af8, path: docs/runbooks/etcd-backup-restore.md }
  - { repository: cchifor/ailab, commit: 701f91bfab8a1f6c68a79750a5baf99a860e06cd, path: docs/runbooks/node-maintenance.md }
  - { repository: johnmackenzie91/johnmackenzie91.github.io, commit: b43d2b24401b55df2973f67ac0226a9e397e7128, path: content/posts/upgrading-storage-on-longhorn-node.md }
  - { repository: sremayank/tf-gke-management, commit: e6edd5f2d11d8f4cd6b88f17f6be3f870df0ef67, path: docs/runbooks/cluster-upgrade.md }
  - { repository: foreversunyao/foreversunyao.github.io, commit: f3f99005f176d9450fab5f1f5c94a8144df8143b, path: _posts/2020-10-11-k8s-control-plane.md }
  - { repository: codeformuenster/clustersetup, commit: c39ddeaf94cc63424c5269e9196ade3d605332a0, path: docs/kubernetes-upgrade.md }
  - { repository: rackerlabs/genestack, commit: ef5c6ef82b12413701e14c6cdc9b61392c1601dd, path: docs/k8s-kubespray-upgrade.md }
  - { repository: vermapraveen/homelab, commit: 4435313626875e069c72bdea9660ffef4814788f, path: kubernetes/updateip.md }
  - { repository: homeiac/home, commit: 20cb3f98b815f5d07ba95603e9a276d4632122c8, path: docs/runbooks/k3s-etcd-node-rejoin-after-outage.md }
  - { repository: aicloudpost/kubernetes-upgrade, commit: 307c6652d5f91e0b2cc96674241ba4873ce473ef, path: README.md }
  - { repository: roblandry/home-ops, commit: 76367735e0a35f9385ad45acabb7aacb855d4ecc, path: documentation/ceph-migration.md }
  - { repository: derhornspieler/harvester-rke2-platform, commit: c352bb594e4e34bc0f45f2849ebe4c8e3a8946ca, path: scripts/upgrade-cluster.sh }
  - { repository: johno10661/kubernetes, commit: 003747814b9f15779a415a6b120e4d23470693aa, path: scripts/node-maintenance.sh }
  - { repository: vellankikoti/terraform-eks-project, commit: 4614a8b10b11751617e75ff6755496fe205e77d8, path: scripts/upgrade-cluster.sh }
  - { repository: abisai2/homeoffice-k8s, commit: 6dbecee23aa0e205081f4e2af7ab8b315e7abaf2, path: scripts/cluster-shutdown.sh }
  - { repository: veekrum/renew-k8s-cert, commit: 53855e06a9758034bd538d61c47dc1a3d25a70a8, path: renew.sh }
  - { repository: SudhirVS/baremetal-k8s-cluster, commit: 7d657568b6af481f8e73f3d109922768f504b1a8, path: scripts/remove-node.sh }
  - { repository: NewtonCosta/k8s-upgrade-script, commit: 5401d3b2c940b529c4741c67d195bf16dda6b0c1, path: k8-cp-upgrade.sh }
  - { repository: impsik/kubernetes, commit: ac58ce019622b58069e5e5f3bf612edbeef83f29, path: kube_drain.yml }
  - { repository: cyverse-austria/ansible-k8s, commit: 7a8a736065213a5dc4d2731889bc4e66461881ac, path: upgrade-k8s.yml }
  - { repository: raolivei/pi-fleet, commit: 103c197523e098ffb60f698cc13e4a69f02941e5, path: ansible/playbooks/upgrade-k3s.yml }
  - { repository: wolskies/rke2-ansible, commit: 02560fb1e23b4edb38866df40691be0e890488d6, path: playbooks/upgrade-rke2.yml }
  - { repository: jamie-liu/ansible-upgrade-k8s, commit: 0ed60bfb8a3eafde03d51c9dad75ce0ded8a7756, path: upgrade-k8s.yml }
  - { repository: ThePixelExpert/Professional-Website, commit: e266fe63e5b1960a8237ff4eafa16e161c5e58dc, path: ansible/playbooks/shutdown-cluster.yml }
  - { repository: AstreaRider/upgrade-k8s-ansible, commit: d9509175c9b53ff5b686ba7b15bce8869a15143d, path: upgrade-k8s.yml }
  - { repository: kubean-io/kubean, commit: 07f3c6c1fec63baac212ee085cde25a66641aaa6, path: playbooks/renew-certs.yml }
release:
  - { repository: robynellis-zz/platformbuild, commit: a6e02277f53d563a0c2397b4b6be1de4d2d3baba, path: tools/shutdown-cluster.sh }
  - { repository: sosomasox/kubernetes-the-hard-way-on-raspberry-pi, commit: 0f6c5ca4dc6d135fde2ad31d2e78cf8b4cbd28ea, path: reboot.sh }
  - { repository: cloudnativehero/cks-prep, commit: d2c83a6908698cae283b6bf442dc06fb341d03d3, path: 19-upgrade-scenario/upgrade/1.19.6/upgrade_worker.sh }
  - { repository: flytux/kb-paas, commit: 6a94f8ab70e76df4117bf76f02da74bb902fb296, path: clusters/kubespray/upgrade/artifacts/kubeadm/scripts/upgrade-worker.sh }
  - { repository: alber82/doctorado-k8s, commit: a182ea496f5d2f64da30bd4aa8d6471c3fc78cce, path: scripts/shutdown.sh }
  - { repository: MikeJansen/learn-k8s, commit: 02a4c9ef31d6e50e8432ccbba2287aa9897af49c, path: kubeadm/shutdown.sh }
  - { repository: awsandy/ekswkshp-std, commit: a8e63b1063506d70f86d77be8a0fb1485ddc4088, path: Beginner/VPC-add-100-64/02.sh }
  - { repository: AyoyAB/okd-with-ansible, commit: 9ca3aeda0eb38ae92c1c379bdba8202a1d3ac388, path: shutdown.sh }
  - { repository: klaernie/k8s-internal, commit: c28993f4084963a97846dbc5631c8b31b3ad82cc, path: _talos/upgrade.sh }
  - { repository: PeeK1e/kubeadm-upgrade, commit: 0623969b21c566db313c3664b28becf42d790fee, path: upgrade_cluster.yaml }
  - { repository: cecep-91/upgrade_kubernetes, commit: 24df44636f12b7f368bf7bbd5d78dce8c42ab0b2, path: upgrade_kubernetes.yaml }
  - { repository: SheGe/rpi-k3s-alpine, commit: e33771d94f545ed6e9378aaedf826370a83c2f1f, path: ansible/upgrade_image.yaml }
  - { repository: ryanrf/rpi-k8s-alpine, commit: 5d2ff145202c6f3a000d65371ac44c58bbf345fe, path: ansible/main.yaml }
  - { repository: jskrd/homelab, commit: 7d574abfd6810d0d4290339a1896e3f774b0a204, path: projects/k3s-cluster/system-update.yaml }
  - { repository: PrymalInstynct/k8s-inf-update, commit: 2941418e4a0c82233b8cb689326b60b155ab2c44, path: update-k8s-infrastructure.yml }
  - { repository: Anthares101/k3s-pi-cluster, commit: 4a363d8464c1f2f0e62aa7d08edeef2b00f2dfde, path: shutdown-nodes.yaml }
  - { repository: bounteous17/ansible-kubernetes-home-lab, commit: 528567f45ef38ae1d3f46c4dde23b9e5b8aac0a3, path: poweroff.yml }
  - { repository: Oats87/ocp-node-by-node, commit: 6205bd74fb0fb71a93a7cae1f29793773b7edf0c, path: node-by-node-reboot.yaml }
  - { repository: MysteriousGoRoutine/k8s_upgrade_scripts, commit: 23c0c12adddf265d26cc1f1260de96a40ddb02ca, path: readme.md }
  - { repository: blackwoodseven/kubeaid, commit: 2caa300de617a378af9ea8bf1480cc9fa4447616, path: docs/operations/node-reboot.md }
  - { repository: adrianlzt/cerebro, commit: e0f50d9af21a0808d1a39374928a5cc173ab7465, path: virtualizacion/kubernetes/admin.md }
  - { repository: mesosphere/dcos-docs-site, commit: f15c4d9cd8c36c8a406a22b76b825b49d9fe577d, path: pages/dkp/konvoy/2.1/choose-infrastructure/aws/advanced/replace-node/index.md }
  - { repository: temitayocharles/stack-to-k8s, commit: a950d3cdd1dbf4fd99e8e9e723be897d26e87192, path: docs/30-reference/deep-dives/node-operations.md }
  - { repository: jameszhan/awesome-k8s, commit: e16574066f94a4c630517b55061954d442a362ca, path: install-binaries/ansible/cleaner.md }
