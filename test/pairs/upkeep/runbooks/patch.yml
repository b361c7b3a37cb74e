- name: Patch the workers
  hosts: workers
  serial: 1
  become: true
  any_errors_fatal: true
  vars:
    agent_release: 7.4.2
  roles:
    - patch
