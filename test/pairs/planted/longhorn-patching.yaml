plan: plans/longhorn-patching.yml
cluster: k3s
files: [hosts.ini, longhorn.yaml]
args: [longhorn.yaml]
mistakes:
  - name: no wait for the storage
    kind: no-wait
    find: |2
            delegate_to: localhost

          - name: Wait until Longhorn has rebuilt its replicas
            ansible.builtin.command: >-
              kubectl -n longhorn-system wait volumes.longhorn.io --all
              --for=jsonpath={.status.robustness}=healthy --timeout=60m
            changed_when: false
            delegate_to: localhost
    replace: |2
            delegate_to: localhost
    lines: [45-49]
  - name: the wait watches the attachment of the volumes
    kind: wrong-wait
    find: |2
              --for=jsonpath={.status.robustness}=healthy --timeout=60m
    replace: |2
              --for=jsonpath={.status.state}=attached --timeout=60m
    lines: [51-56]
  - name: the drain does not ignore DaemonSets
    kind: drain-flags
    find: |2
                ignore_daemonsets: true
    replace: ""
    lines: [7-14]
  - name: each batch drains the first worker
    kind: no-drain
    find: |2
          - name: Drain
            kubernetes.core.k8s_drain:
              name: "{{ inventory_hostname }}"
    replace: |2
          - name: Drain
            kubernetes.core.k8s_drain:
              name: "{{ ansible_play_hosts_all | first }}"
    lines: [7-15, 23-26]
  - name: ignore_errors on the play
    kind: failure-ignored
    find: |2
        any_errors_fatal: true
    replace: |2
        ignore_errors: true
    lines: [5, 7-15]
  - name: the play takes the servers too
    kind: wrong-order
    find: |2
        hosts: workers
    replace: |2
        hosts: all:!loadbalancers:!localhost
    lines: [3]
  - name: half of the workers at once
    kind: too-many
    find: |2
        serial: 1
    replace: |2
        serial: 50%
    lines: [4]
  - name: half a minute for the reboot
    kind: deadline
    find: "reboot_timeout: 900"
    replace: "reboot_timeout: 30"
    lines: [23-26]
