/** Kubespray's playbooks/upgrade_cluster.yml, from https://github.com/kubernetes-sigs/kubespray at 46dbdd399. */
import type { Mapping } from '../../../input/runbooks/ansible/jinja/values.js';
import { type GalaxyModels, type PlaybookModel, service } from '../../../input/runbooks/ansible/galaxy/model.js';

const NODE = '{{ kube_override_hostname | default(inventory_hostname) }}';
const VERSION = "{{ kube_version | regex_replace('^v', '') }}";
const DRAIN = `kubectl drain ${NODE} --force --ignore-daemonsets --delete-emptydir-data --grace-period {{ drain_grace_period | default(300) }} --timeout {{ drain_timeout | default('360s') }}`;
const IS_FIRST = 'inventory_hostname == ansible_play_hosts_all[0]';

const restartRuntime = {
  ...service("{{ container_manager | default('containerd') }}", 'restarted'),
  when: 'deploy_container_engine | default(true)',
};
const upgradeKubelet = [{ command: `apt-get install -y kubelet=${VERSION}-*` }, service('kubelet', 'restarted')];

const upgradeNode = (...afterKubelet: readonly Mapping[]): Mapping[] => [
  { pause: { seconds: '{{ upgrade_node_pause_seconds | default(0) }}' } },
  { command: `kubectl cordon ${NODE}` },
  {
    command: DRAIN,
    when: 'drain_nodes | default(true)',
  },
  { reboot: {}, when: "system_upgrade | default(false) and system_upgrade_reboot | default('') != 'never'" },
  restartRuntime,
  ...upgradeKubelet,
  ...afterKubelet,
  { pause: { seconds: '{{ upgrade_node_post_upgrade_pause_seconds | default(0) }}' } },
  { command: `kubectl uncordon ${NODE}` },
];

const apiServerReady = { uri: { url: 'https://127.0.0.1:6443/healthz' }, register: 'health', until: 'health.status == 200' };

const ETCD_PLAY = {
  hosts: 'etcd',
  tasks: [
    {
      when: "etcd_deployment_type | default('host') != 'kubeadm'",
      block: [
        { command: 'etcdctl snapshot save /var/backups/snapshot.db' },
        { ...service('etcd', 'restarted'), throttle: "{{ groups['etcd'] | length // 2 }}" },
        { command: 'etcdctl endpoint health --cluster', retries: 60 },
      ],
    },
  ],
};

/** Older inventories have the groups kube-master and kube-node. */
const SERVERS = 'kube_control_plane:kube-master';
const WORKERS = 'kube_node:kube-node';

/** Every play has `any_errors_fatal`. */
const fatal = (play: Mapping): Mapping => ({ ...play, any_errors_fatal: true });

const UPGRADE: PlaybookModel = {
  origin: 'Kubespray of August 2026',
  omits: 'tags, and changes to DNS settings, the network plugin and add-ons',
  upstream: {},
  plays: [
    ETCD_PLAY,
    {
      hosts: SERVERS,
      serial: 1,
      tasks: upgradeNode(
        apiServerReady,
        { command: `kubeadm upgrade {{ 'apply -y v' ~ ${VERSION.slice(3, -3)} if ${IS_FIRST} else 'node' }}` },
        service('kubelet', 'restarted'),
        apiServerReady,
      ),
    },
    { hosts: `${WORKERS}:!kube_control_plane:!kube-master`, serial: "{{ serial | default('20%') }}", tasks: upgradeNode() },
  ].map(fatal),
};

/**
 * playbooks/cluster.yml at bd87c7f3f, with `upgrade_cluster_setup`: the "Unsafe upgrade example" of docs/operations/upgrades.md.
 * It runs the roles of an upgrade in plays without `serial`, and drains no node.
 */
const UNSAFE_UPGRADE: PlaybookModel = {
  origin: 'Kubespray of January 2027',
  upstream: { repair: "run Kubespray's upgrade-cluster.yml instead of cluster.yml" },
  omits: UPGRADE.omits!,
  plays: [
    { hosts: `${SERVERS}:${WORKERS}`, tasks: [restartRuntime] },
    ETCD_PLAY,
    { hosts: `${SERVERS}:${WORKERS}`, tasks: upgradeKubelet },
    {
      hosts: SERVERS,
      tasks: [
        apiServerReady,
        { command: `kubeadm upgrade apply -y v${VERSION}`, when: IS_FIRST },
        { command: 'kubeadm upgrade node', when: `not (${IS_FIRST})` },
        apiServerReady,
      ],
    },
  ].map(fatal),
};

/** Without this variable, cluster.yml may as well install a new cluster. */
const UPGRADES_CLUSTER = /\bupgrade_cluster_setup["']?\s*[=:]\s*["']?(?:true|yes)\b/i;

/** boilerplate.yml and the playbooks for facts only check and collect. */
const CHECKS: PlaybookModel = { origin: UPGRADE.origin, plays: [] };

/** playbooks/remove_node.yml, with the roles remove_node/pre_remove, remove-node and reset. */
const REMOVE: PlaybookModel = {
  origin: UPGRADE.origin,
  plays: [
    {
      hosts: '{{ node }}',
      tasks: [
        { command: DRAIN },
        { command: `etcdctl member remove ${NODE}`, when: "'etcd' in group_names", delegate_to: "{{ groups['etcd'] | first }}" },
        { ...service('kubelet', 'stopped'), when: 'reset_nodes | default(true) | bool' },
        { command: `kubectl delete node ${NODE}` },
      ],
    },
  ],
};

export const galaxy: GalaxyModels = {
  playbook(path, extraVariables) {
    if (/(?:^|[/.])cluster$/.test(path) && extraVariables.some((text) => UPGRADES_CLUSTER.test(text))) return UNSAFE_UPGRADE;
    const [, name = ''] = /(?:^|\/)(?:kubernetes_sigs\.kubespray\.|kubespray[\w.-]*\/(?:playbooks\/)?)([\w-]+)$/.exec(path) ?? [];
    if (/^upgrade[-_]cluster$/.test(name)) return UPGRADE;
    if (/^remove[-_]node$/.test(name)) return REMOVE;
    return /^(?:boilerplate|ansible_version|(?:internal_)?facts)$/.test(name) ? CHECKS : undefined;
  },
};
