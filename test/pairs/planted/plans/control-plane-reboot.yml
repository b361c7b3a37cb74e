---
- name: Reboot the control plane
  hosts: control_plane
  become: true
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Drain the node
      ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=10m
      delegate_to: localhost
      become: false

    - name: Take the API server out of HAProxy
      community.general.haproxy:
        state: disabled
        host: "{{ inventory_hostname }}"
        backend: apiserverbackend
        socket: /run/haproxy/admin.sock
        shutdown_sessions: true
      delegate_to: "{{ item }}"
      loop: "{{ groups['loadbalancers'] }}"

    - name: Reboot
      ansible.builtin.reboot:
        reboot_timeout: 900

    - name: Wait for etcd and the API server
      ansible.builtin.uri:
        url: https://127.0.0.1:6443/readyz
        validate_certs: false
      register: ready
      until: ready.status == 200
      retries: 60
      delay: 5

    - name: Put the API server back
      community.general.haproxy:
        state: enabled
        host: "{{ inventory_hostname }}"
        backend: apiserverbackend
        socket: /run/haproxy/admin.sock
      delegate_to: "{{ item }}"
      loop: "{{ groups['loadbalancers'] }}"

    - name: Wait for the node
      ansible.builtin.command: kubectl wait node/{{ inventory_hostname }} --for=condition=Ready --timeout=5m
      delegate_to: localhost
      become: false

    - name: Uncordon the node
      ansible.builtin.command: kubectl uncordon {{ inventory_hostname }}
      delegate_to: localhost
      become: false
