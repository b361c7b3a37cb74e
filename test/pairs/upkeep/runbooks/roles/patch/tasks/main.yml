- name: Drain the node
  ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=15m
  delegate_to: localhost
  become: false

- name: Upgrade the packages
  ansible.builtin.apt:
    upgrade: dist
    update_cache: true

- name: Update the monitoring agent
  ansible.builtin.command: /opt/acme/agentctl self-update --to {{ agent_release }}

- name: Reboot
  ansible.builtin.reboot:
    reboot_timeout: 900

- name: Wait for the node
  ansible.builtin.command: kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=10m
  delegate_to: localhost
  become: false

- name: Uncordon the node
  ansible.builtin.command: kubectl uncordon {{ inventory_hostname }}
  delegate_to: localhost
  become: false

- name: Wait for the ledger
  ansible.builtin.command: kubectl -n shop rollout status statefulset/ledger --timeout=10m
  delegate_to: localhost
  become: false
