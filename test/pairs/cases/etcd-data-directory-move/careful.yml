# Move the etcd data to the dedicated NVMe disk, which is already mounted at /srv/nvme.
# A bind mount keeps the path /var/lib/etcd, so the etcd configuration does not change.
# Rollback: stop etcd on the member, remove the bind mount, copy the data back and start etcd.
- name: Move the etcd data directory
  hosts: etcd
  become: true
  serial: 1
  any_errors_fatal: true
  environment:
    ETCDCTL_CACERT: /etc/etcd/pki/ca.crt
    ETCDCTL_CERT: /etc/etcd/pki/client.crt
    ETCDCTL_KEY: /etc/etcd/pki/client.key
  vars:
    endpoints: https://10.0.0.31:2379,https://10.0.0.32:2379,https://10.0.0.33:2379
  tasks:
    - name: Check that the new disk is mounted
      ansible.builtin.command: mountpoint /srv/nvme
      changed_when: false

    - name: Check that every member is healthy
      ansible.builtin.command: etcdctl --endpoints={{ endpoints }} endpoint health
      changed_when: false

    - name: Take a snapshot
      ansible.builtin.command: etcdctl --endpoints=https://{{ ansible_host }}:2379 snapshot save /var/backups/etcd-pre-move.db

    - name: Create the drop-in directory
      ansible.builtin.file:
        path: /etc/systemd/system/etcd.service.d
        state: directory
        mode: "0755"

    - name: Make etcd wait for its mount at boot
      ansible.builtin.copy:
        dest: /etc/systemd/system/etcd.service.d/mount.conf
        content: "[Unit]\nRequiresMountsFor=/var/lib/etcd\n"
        mode: "0644"

    - name: Stop etcd
      ansible.builtin.systemd:
        name: etcd
        state: stopped

    - name: Copy the data
      ansible.builtin.command: rsync -a /var/lib/etcd/ /srv/nvme/etcd/

    - name: Add the bind mount
      ansible.builtin.lineinfile:
        path: /etc/fstab
        line: /srv/nvme/etcd /var/lib/etcd none bind,x-systemd.requires-mounts-for=/srv/nvme 0 0
        backup: true

    - name: Mount it
      ansible.builtin.command: mount /var/lib/etcd

    - name: Start etcd
      ansible.builtin.systemd:
        name: etcd
        state: started
        daemon_reload: true

    - name: Wait until every member is healthy
      ansible.builtin.command: etcdctl --endpoints={{ endpoints }} endpoint health
      register: health
      until: health.rc == 0
      retries: 30
      delay: 5
      changed_when: false
