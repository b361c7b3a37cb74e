# Weaveworks has shut down, according to the fork that continues the project under other image names.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: weave-net
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/weaveworks/weave
    - https://github.com/rajch/weave/blob/master/README.md
  name: Weave Net
  components: [weave-net]
  area: network
  images: [weaveworks/weave-kube]
  otherImages: [weaveworks/weave-npc]
  retired:
    source: https://github.com/rajch/weave/blob/master/README.md
