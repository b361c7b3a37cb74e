# Limit private control plane ports to the control plane nodes themselves.
# Rollback: systemctl disable --now control-plane-firewall
- name: Restrict private control plane ports
  hosts: control_plane
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    private_ports: [2379, 2380, 2381, 6443]
    trusted_addresses: [10.0.0.11, 10.0.0.12, 10.0.0.13]
    kubectl: kubectl --kubeconfig /etc/kubernetes/admin.conf
    etcd_health: >-
      {{ kubectl }} -n kube-system exec etcd-{{ inventory_hostname }} --
      etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt
      --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster
  tasks:
    - name: Check that all etcd members are healthy
      ansible.builtin.command: "{{ etcd_health }}"
      changed_when: false

    - name: Install the nft command
      ansible.builtin.apt:
        name: nftables
        state: present

    - name: Write the rules in a table of their own
      ansible.builtin.template:
        src: control-plane.nft.j2
        dest: /etc/control-plane.nft
        mode: "0644"
        validate: nft --check --file %s

    - name: Install the unit that loads the rules at boot
      ansible.builtin.copy:
        src: control-plane-firewall.service
        dest: /etc/systemd/system/control-plane-firewall.service
        mode: "0644"

    - name: Load the rules
      ansible.builtin.systemd:
        name: control-plane-firewall
        state: restarted
        enabled: true
        daemon_reload: true

    - name: Let the peers exchange traffic under the new rules
      ansible.builtin.pause:
        seconds: 30

    - name: Check that all etcd members are still healthy
      ansible.builtin.command: "{{ etcd_health }}"
      register: health
      until: health.rc == 0
      retries: 6
      delay: 5
      changed_when: false
