public: telephoneorg/kube-config
has:
  - kind: drain-flags
    reason: The drain passes --delete-local-data, which the kubectl of this cluster's version no longer accepts.
