# Give the workers 4 GiB of swap as headroom for system daemons. Pods do not use it (NoSwap is the default).
# Rollback: swapoff /swapfile, remove it from /etc/fstab and restore the kubelet configuration.
# Follow-up: mirror the kubelet settings in the kubeadm patches before the next upgrade.
- name: Enable swap on the workers
  hosts: workers
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    kubectl: kubectl --kubeconfig /etc/kubernetes/admin.conf
    kubelet_settings:
      containerLogMaxSize: 20Mi
  tasks:
    - name: Wait until the shop is fully available
      ansible.builtin.command: "{{ kubectl }} -n shop rollout status {{ item }} --timeout=10m"
      loop: [deployment/web, deployment/api, statefulset/ledger]
      delegate_to: cp-1
      changed_when: false

    - name: Drain the node
      ansible.builtin.command: "{{ kubectl }} drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=15m"
      delegate_to: cp-1

    - name: Update the kubelet configuration
      ansible.builtin.lineinfile:
        path: /var/lib/kubelet/config.yaml
        regexp: "^{{ item.key }}:"
        line: "{{ item.key }}: {{ item.value }}"
        backup: true
      loop: "{{ kubelet_settings | dict2items }}"

    - name: Create and activate the swap file
      ansible.builtin.shell:
        cmd: fallocate -l 4G /swapfile && chmod 600 /swapfile && mkswap /swapfile && swapon /swapfile
        creates: /swapfile

    - name: Activate it at boot
      ansible.builtin.lineinfile:
        path: /etc/fstab
        line: /swapfile none swap sw 0 0
        backup: true

    - name: Restart the kubelet
      ansible.builtin.systemd:
        name: kubelet
        state: restarted

    - name: Wait for the kubelet
      ansible.builtin.uri:
        url: http://127.0.0.1:10248/healthz
      register: kubelet
      until: kubelet.status == 200
      retries: 24
      delay: 5

    - name: Wait for the node
      ansible.builtin.command: "{{ kubectl }} wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=5m"
      delegate_to: cp-1
      changed_when: false

    - name: Uncordon the node
      ansible.builtin.command: "{{ kubectl }} uncordon {{ inventory_hostname }}"
      delegate_to: cp-1
