careful: containerd-store-rebuild/careful.yml
mistakes:
  - name: a cordon in place of the drain
    kind: no-drain
    find: |2
              state: drain
              delete_options:
                ignore_daemonsets: true
                delete_emptydir_data: true
                wait_timeout: 600
    replace: |2
              state: cordon
    lines: [13-17, 28-35]
  - name: the drain deletes pods
    kind: drain-flags
    find: |2
                delete_emptydir_data: true
    replace: |2
                delete_emptydir_data: true
                disable_eviction: true
    lines: [13-22]
  - name: no serial
    kind: too-many
    find: |2
        serial: 1
    replace: ""
    lines: [3-6]
  - name: the kubelet is not started
    kind: not-undone
    find: |2
                loop: [containerd, kubelet]
    replace: |2
                loop: [containerd]
    lines: [32-33]
  - name: ignore_errors on the drain
    kind: failure-ignored
    find: |2
                wait_timeout: 600
    replace: |2
                wait_timeout: 600
            ignore_errors: true
    lines: [13-22]
  - name: no wait for the node
    kind: no-wait
    find: |2+
          - name: Wait for the network containers
            become: true
            ansible.builtin.command: crictl ps -q --name {{ item }}
            loop: [kube-proxy, kube-flannel]
            register: running
            until: running.stdout | length > 0
            retries: 60
            delay: 5
            changed_when: false

          - name: Wait for the node
            delegate_to: localhost
            ansible.builtin.command: kubectl wait node/{{ inventory_hostname }} --for=condition=Ready --timeout=5m
            changed_when: false

    replace: ""
    lines: [41-43, 45-49]
