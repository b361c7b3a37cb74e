commands:
  - { run: ./chat-post.sh *, does: changes nothing in the cluster }
  - { run: /opt/acme/stage-firmware *, does: changes nothing in the cluster }
  - { run: /opt/acme/build-driver *, does: changes nothing in the cluster }
  - { run: /opt/acme/agentctl self-update *, does: changes nothing in the cluster }
