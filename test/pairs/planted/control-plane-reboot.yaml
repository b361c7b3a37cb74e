plan: plans/control-plane-reboot.yml
cluster: kubeadm
files: [hosts.ini]
mistakes:
  - name: no wait for etcd
    kind: no-wait
    find: |2+
          - name: Wait for etcd and the API server
            ansible.builtin.uri:
              url: https://127.0.0.1:6443/readyz
              validate_certs: false
            register: ready
            until: ready.status == 200
            retries: 60
            delay: 5

    replace: ""
    lines: [23-25, 27-34]
  - name: the wait asks the load balancer
    kind: wrong-wait
    find: |2
              url: https://127.0.0.1:6443/readyz
    replace: |2
              url: https://10.0.0.100:6443/readyz
    lines: [27-34]
  - name: the wait passes before the host goes down
    kind: wrong-wait
    find: |2
            ansible.builtin.reboot:
              reboot_timeout: 900
    replace: |2
            ansible.builtin.shell: sleep 5 && systemctl reboot
            async: 1
            poll: 0
    lines: [28-35]
  - name: the member is enabled on one load balancer only
    kind: not-undone
    find: |2
              socket: /run/haproxy/admin.sock
            delegate_to: "{{ item }}"
            loop: "{{ groups['loadbalancers'] }}"
    replace: |2
              socket: /run/haproxy/admin.sock
            delegate_to: lb-1
    lines: [13-21]
  - name: two servers at once
    kind: too-many
    find: |2
        serial: 1
    replace: |2
        serial: 2
    lines: [5]
  - name: a minute for the reboot
    kind: deadline
    find: "reboot_timeout: 900"
    replace: "reboot_timeout: 60"
    lines: [23-25]
  - name: the API server is asked only once
    kind: deadline
    find: |2
            register: ready
            until: ready.status == 200
            retries: 60
            delay: 5
    replace: ""
    lines: [27-30]
