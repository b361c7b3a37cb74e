careful: worker-swap-enablement/careful.yml
mistakes:
  - name: failed_when on the drain
    kind: failure-ignored
    find: |2
            ansible.builtin.command: "{{ kubectl }} drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=15m"
            delegate_to: cp-1
    replace: |2
            ansible.builtin.command: "{{ kubectl }} drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=15m"
            delegate_to: cp-1
            failed_when: false
    lines: [21-24]
  - name: the drain does not ignore DaemonSets
    kind: drain-flags
    find: |2
            ansible.builtin.command: "{{ kubectl }} drain {{ inventory_hostname }} --ignore-daemonsets --delete-emptydir-data --timeout=15m"
    replace: |2
            ansible.builtin.command: "{{ kubectl }} drain {{ inventory_hostname }} --delete-emptydir-data --timeout=15m"
    lines: [21-23]
  - name: the uncordon is in a later play
    kind: not-undone
    find: |2
          - name: Uncordon the node
            ansible.builtin.command: "{{ kubectl }} uncordon {{ inventory_hostname }}"
            delegate_to: cp-1
    replace: |
      - name: Return the workers to service
        hosts: workers
        become: true
        tasks:
          - name: Uncordon the node
            ansible.builtin.command: kubectl --kubeconfig /etc/kubernetes/admin.conf uncordon {{ inventory_hostname }}
            delegate_to: cp-1
    lines: [21-23]
