---
- name: Monthly OS patches
  hosts: control_plane:workers
  order: inventory
  serial: 1
  max_fail_percentage: 0
  become: true
  vars:
    kubectl: /var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml
    helper: "{{ groups['control_plane'] | difference([inventory_hostname]) | first }}"
  pre_tasks:
    - name: Every node is Ready
      ansible.builtin.command: "{{ kubectl }} wait --for=condition=Ready nodes --all --timeout=60s"
      delegate_to: "{{ helper }}"
      changed_when: false
  tasks:
    - name: Drain
      ansible.builtin.command: >-
        {{ kubectl }} drain {{ inventory_hostname }}
        --ignore-daemonsets --delete-emptydir-data --timeout=15m
      delegate_to: "{{ helper }}"
      register: drained

    - name: Upgrade the packages
      ansible.builtin.apt:
        upgrade: dist
        update_cache: true

    - name: Reboot
      ansible.builtin.reboot:
        reboot_timeout: 900
        post_reboot_delay: 60

    - name: The API server and etcd of this server answer
      ansible.builtin.command: "{{ kubectl }} get --raw /readyz"
      register: readyz
      until: readyz.rc == 0
      retries: 40
      delay: 10
      changed_when: false
      when: inventory_hostname in groups['control_plane']

    - name: The node is Ready
      ansible.builtin.command: "{{ kubectl }} wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=10m"
      delegate_to: "{{ helper }}"
      changed_when: false

    - name: Uncordon
      ansible.builtin.command: "{{ kubectl }} uncordon {{ inventory_hostname }}"
      delegate_to: "{{ helper }}"

    - name: The ledger has all of its replicas
      ansible.builtin.command: "{{ kubectl }} -n shop rollout status sts/ledger --timeout=10m"
      delegate_to: "{{ helper }}"
      changed_when: false
