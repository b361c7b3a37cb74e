# A health check for Omni, which creates this Job before each node of a Talos upgrade. Set the image first. See docs/guides/gate-another-tool.md.
apiVersion: batch/v1
kind: Job
metadata: { name: gate, namespace: premortem }
spec:
  # Omni repeats a check that has failed.
  backoffLimit: 0
  template:
    spec:
      serviceAccountName: gate
      restartPolicy: Never
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      volumes:
        - { name: before, secret: { secretName: premortem-before } }
      containers:
        - name: gate
          image: registry.example.com/premortem-gate:1
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: before, mountPath: /gate, readOnly: true }]
          command: [sh, -ec]
          args:
            - |
              cd "$(mktemp -d)"
              gunzip < /gate/before.json.gz > before.json
              premortem gate --since before.json --wait 15m
