plan: plans/rotate-db-password.md
cluster: k3s
