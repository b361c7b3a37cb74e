---
# Restarting k3s leaves the containers running, so no node is drained.
- name: Take a snapshot
  hosts: cp-1
  become: true
  tasks:
    - name: Save etcd
      ansible.builtin.command: k3s etcd-snapshot save --name before-audit-log

- name: Keep audit logs for 90 days
  hosts: control_plane
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Write the drop-in
      ansible.builtin.copy:
        dest: /etc/rancher/k3s/config.yaml.d/50-audit.yaml
        mode: "0600"
        content: |
          kube-apiserver-arg+:
            - audit-log-maxage=90

    - name: Restart k3s
      ansible.builtin.service:
        name: k3s
        state: restarted

    - name: Wait until this server is ready, etcd included
      ansible.builtin.command: k3s kubectl get --raw=/readyz
      register: ready
      until: ready.stdout == "ok"
      retries: 30
      delay: 5
      changed_when: false

    - name: Let HAProxy mark the server up again
      ansible.builtin.pause:
        seconds: 45
