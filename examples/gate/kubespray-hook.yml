# Tasks for Kubespray's post_upgrade_hooks. premortem_since is the absolute path of the earlier snapshot. See docs/guides/gate-another-tool.md.
# Kubespray runs a hook before its own uncordon, but a pod that is tied to the node can recover only after one.
- name: Uncordon the node that Kubespray has cordoned
  ansible.builtin.command: "{{ kubectl }} uncordon {{ kube_override_hostname | default(inventory_hostname) }}"
  delegate_to: "{{ groups['kube_control_plane'][0] }}"
  when: needs_cordoning | default(false)
  changed_when: true

- name: Wait until the cluster has recovered
  ansible.builtin.command:
    argv: [premortem, gate, --since, "{{ premortem_since }}", --wait, 15m]
  delegate_to: localhost
  become: false
  run_once: true
  any_errors_fatal: true
  changed_when: false
