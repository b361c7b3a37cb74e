---
- name: Patch and reboot the k3s agents
  hosts: workers
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Drain
      kubernetes.core.k8s_drain:
        name: "{{ inventory_hostname }}"
        state: drain
        delete_options:
          ignore_daemonsets: true
          delete_emptydir_data: true
          wait_timeout: 900
      delegate_to: localhost

    - name: Upgrade the packages
      become: true
      ansible.builtin.apt:
        update_cache: true
        upgrade: safe

    - name: Reboot
      become: true
      ansible.builtin.reboot:
        reboot_timeout: 900

    - name: Read the new boot ID
      ansible.builtin.slurp:
        src: /proc/sys/kernel/random/boot_id
      register: boot

    - name: Wait for the node
      kubernetes.core.k8s_info:
        kind: Node
        name: "{{ inventory_hostname }}"
      register: node
      until:
        - node.resources[0].status.nodeInfo.bootID == boot.content | b64decode | trim
        - (node.resources[0].status.conditions | selectattr('type', 'eq', 'Ready') | first).status == 'True'
      retries: 60
      delay: 10
      delegate_to: localhost

    - name: Uncordon
      kubernetes.core.k8s_drain:
        name: "{{ inventory_hostname }}"
        state: uncordon
      delegate_to: localhost

    - name: Wait until Longhorn has rebuilt its replicas
      ansible.builtin.command: >-
        kubectl -n longhorn-system wait volumes.longhorn.io --all
        --for=jsonpath={.status.robustness}=healthy --timeout=60m
      changed_when: false
      delegate_to: localhost
