---
- name: Install kubeadm 1.36
  hosts: control_plane:workers
  become: true
  any_errors_fatal: true
  tasks:
    - name: Switch the package repository
      ansible.builtin.replace:
        path: /etc/apt/sources.list.d/kubernetes.list
        regexp: v1\.35
        replace: v1.36

    - name: Install kubeadm
      ansible.builtin.apt:
        name: kubeadm=1.36.3-1.1
        update_cache: true
        allow_change_held_packages: true

- name: Upgrade the first control plane node
  hosts: control_plane[0]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Apply the upgrade
      ansible.builtin.command: kubeadm upgrade apply --yes v1.36.3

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
