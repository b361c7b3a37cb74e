apiVersion: premortem.dev/v1alpha1
kind: BreakingChanges
metadata:
  name: containerd
spec:
  date: "2026-12-30"
  sources:
    - https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
  component: containerd
  changes:
    - since: "2.0"
      effect: images in Docker's schema 1 can no longer be pulled, the v1 runtime shims are gone, and the default seccomp profile forbids io_uring
      remedy: Check for old images, and for a custom containerd configuration such as that of a GPU runtime. Try your workloads on one upgraded node first.
---
apiVersion: premortem.dev/v1alpha1
kind: BreakingChanges
metadata:
  name: ingress-nginx
spec:
  date: "2026-12-30"
  sources:
    - https://github.com/kubernetes/ingress-nginx/blob/main/changelog/controller-1.9.0.md
    - https://github.com/kubernetes/ingress-nginx/blob/main/changelog/controller-1.12.0.md
  component: ingress-nginx
  changes:
    - since: "1.9"
      effect: snippet annotations are disabled by default
      remedy: Find the Ingresses that have a snippet annotation, and replace it before the upgrade.
    - since: "1.12"
      effect: by default, an Ingress with an annotation of critical risk or a path that does not fit its pathType is refused
      remedy: Check your Ingresses against the new defaults of annotations-risk-level and strict-validate-path-type before the upgrade.
---
apiVersion: premortem.dev/v1alpha1
kind: BreakingChanges
metadata:
  name: traefik
spec:
  date: "2026-12-30"
  sources:
    - https://doc.traefik.io/traefik/migration/v2-to-v3
    - https://github.com/k3s-io/k3s/issues/12586
  component: traefik
  changes:
    - since: "3.0"
      effect: routes in the rule syntax of version 2, such as a matcher with several values, stop working
      remedy: Follow Traefik's migration guide for your IngressRoutes and chart values, and try the result on another cluster first.
