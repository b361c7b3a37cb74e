plan: plans/kubeadm-upgrade.yml
cluster: kubeadm
files: [hosts.ini]
mistakes:
  - name: the kubelets come before the other servers
    kind: wrong-order
    find: |
      - name: Upgrade the other control plane nodes
        hosts: control_plane[1:]
        become: true
        serial: 1
        any_errors_fatal: true
        tasks:
          - name: Upgrade the static pods
            ansible.builtin.command: kubeadm upgrade node

      - name: Upgrade the kubelets
        hosts: control_plane:workers
        become: true
        serial: 1
        any_errors_fatal: true
        handlers:
          - name: Restart the kubelet
            ansible.builtin.systemd_service:
              name: kubelet
              state: restarted
              daemon_reload: true
        tasks:
          - name: Update the configuration of the kubelet
            ansible.builtin.command: kubeadm upgrade node
            when: inventory_hostname in groups['workers']

          - name: Drain
            ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m
            delegate_to: localhost
            become: false

          - name: Install the kubelet
            ansible.builtin.apt:
              name: [kubelet=1.36.3-1.1, kubectl=1.36.3-1.1]
              allow_change_held_packages: true
            notify: Restart the kubelet

          - ansible.builtin.meta: flush_handlers

          - name: Wait for the new kubelet
            ansible.builtin.command: kubectl wait node/{{ inventory_hostname }} --for={{ item }} --timeout=5m
            loop: ["jsonpath={.status.nodeInfo.kubeletVersion}=v1.36.3", condition=Ready]
            delegate_to: localhost
            become: false

          - name: Uncordon
            ansible.builtin.command: kubectl uncordon {{ inventory_hostname }}
            delegate_to: localhost
            become: false
    replace: |
      - name: Upgrade the kubelets
        hosts: control_plane:workers
        become: true
        serial: 1
        any_errors_fatal: true
        handlers:
          - name: Restart the kubelet
            ansible.builtin.systemd_service:
              name: kubelet
              state: restarted
              daemon_reload: true
        tasks:
          - name: Update the configuration of the kubelet
            ansible.builtin.command: kubeadm upgrade node
            when: inventory_hostname in groups['workers']

          - name: Drain
            ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m
            delegate_to: localhost
            become: false

          - name: Install the kubelet
            ansible.builtin.apt:
              name: [kubelet=1.36.3-1.1, kubectl=1.36.3-1.1]
              allow_change_held_packages: true
            notify: Restart the kubelet

          - ansible.builtin.meta: flush_handlers

          - name: Wait for the new kubelet
            ansible.builtin.command: kubectl wait node/{{ inventory_hostname }} --for={{ item }} --timeout=5m
            loop: ["jsonpath={.status.nodeInfo.kubeletVersion}=v1.36.3", condition=Ready]
            delegate_to: localhost
            become: false

          - name: Uncordon
            ansible.builtin.command: kubectl uncordon {{ inventory_hostname }}
            delegate_to: localhost
            become: false

      - name: Upgrade the other control plane nodes
        hosts: control_plane[1:]
        become: true
        serial: 1
        any_errors_fatal: true
        tasks:
          - name: Upgrade the static pods
            ansible.builtin.command: kubeadm upgrade node
    lines: [28, 68]
  - name: the pattern leaves cp-3 out
    kind: wrong-order
    find: |2
        hosts: control_plane[1:]
    replace: |2
        hosts: control_plane[1]
    lines: [28]
  - name: no drain
    kind: no-drain
    find: |2+
          - name: Drain
            ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m
            delegate_to: localhost
            become: false

    replace: ""
    lines: [42-46, 52-58]
  - name: the drain may fail
    kind: failure-ignored
    find: |2
            ansible.builtin.command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m
    replace: |2
            ansible.builtin.shell: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m || true
    lines: [52-55]
