# kubectl exec and kubectl logs -f are cut after 20 idle seconds. Raise the idle timeout to five minutes.
# Rollback: restore /etc/haproxy/haproxy.cfg.pre-timeouts and reload HAProxy.
- name: Raise the idle timeouts of the API load balancers
  hosts: load_balancers
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    idle_timeout: 300s
    config: /etc/haproxy/haproxy.cfg
  tasks:
    - name: Check that the API answers through the virtual address
      ansible.builtin.uri:
        url: https://10.0.0.100:6443/readyz
        validate_certs: false

    - name: Check that HAProxy is running here
      ansible.builtin.command: systemctl is-active haproxy
      changed_when: false

    - name: Keep a copy of the configuration
      ansible.builtin.copy:
        src: "{{ config }}"
        dest: "{{ config }}.pre-timeouts"
        remote_src: true
        force: false
        mode: "0644"

    - name: Set the client and server timeouts
      ansible.builtin.replace:
        path: "{{ config }}"
        regexp: '^([ \t]*timeout {{ item }})[ \t]+\S+'
        replace: '\1 {{ idle_timeout }}'
        validate: haproxy -c -f %s
      loop: [client, server]
      notify: Reload HAProxy

    - name: Apply the change before checking it
      ansible.builtin.meta: flush_handlers

    - name: Check that the API answers through this load balancer
      ansible.builtin.uri:
        url: https://127.0.0.1:6443/readyz
        validate_certs: false
      register: ready
      until: ready.status == 200
      retries: 10
      delay: 3

  handlers:
    - name: Reload HAProxy
      ansible.builtin.systemd:
        name: haproxy
        state: reloaded
