---
- name: Upgrade containerd on the workers
  hosts: workers
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    containerd_version: 2.2.6-1~ubuntu.24.04~noble
  tasks:
    - name: Drain the node
      kubernetes.core.k8s_drain:
        name: "{{ inventory_hostname }}"
        state: drain
        delete_options:
          ignore_daemonsets: true
          delete_emptydir_data: true
          wait_timeout: 600
      delegate_to: localhost
      become: false

    - name: Install containerd
      ansible.builtin.apt:
        name: "containerd.io={{ containerd_version }}"
        update_cache: true
      notify: Restart the runtime

    - name: Restart now, while the node is empty
      ansible.builtin.meta: flush_handlers

    - name: Wait for the node
      ansible.builtin.command: kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=300s
      changed_when: false
      delegate_to: localhost
      become: false

    - name: Uncordon the node
      kubernetes.core.k8s_drain:
        name: "{{ inventory_hostname }}"
        state: uncordon
      delegate_to: localhost
      become: false

    - name: Wait for the shop
      ansible.builtin.command: kubectl -n shop rollout status {{ item }} --timeout=600s
      loop: [deployment/web, deployment/api, statefulset/ledger]
      changed_when: false
      delegate_to: localhost
      become: false

  handlers:
    - name: Restart the runtime
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: restarted
      loop: [containerd, kubelet]
