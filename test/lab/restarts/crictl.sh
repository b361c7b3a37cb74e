#!/bin/bash
# A stand-in for crictl, which neither Debian 12 nor conda-forge has. It stops and removes through the same CRI calls to the node's containerd.
# Usage: crictl ps|pods --name NAME -q, or crictl stop|stopp|rmp [-f] ID...
set -euo pipefail

# Usage: running KIND NAME
running() {
  local filter="labels.\"io.cri-containerd.kind\"==$1,labels.\"io.kubernetes.pod.name\"==$2-$HOSTNAME"
  local ids
  ids=$(ctr -n k8s.io containers list -q "$filter")
  ctr -n k8s.io tasks list -q | grep -Fx "$ids"
}

# Usage: call METHOD ID. The gRPC frame has 66 bytes: field 1 with an ID of 64 characters.
# StopContainer thus has a timeout of 0, which is the default of crictl and kills the container at once.
call() {
  printf '\x00\x00\x00\x00\x42\x0a\x40%s' "$2" |
    curl -sS --http2-prior-knowledge --unix-socket /run/containerd/containerd.sock --data-binary @- --dump-header - -o /dev/null \
      -H 'content-type: application/grpc' -H 'te: trailers' "http://localhost/runtime.v1.RuntimeService/$1" |
    grep '^grpc-status: 0' >/dev/null
}

case $* in
  'ps --name '*' -q') running container "$3" ;;
  'pods --name '*' -q') running sandbox "$3" ;;
  'stop '*) for id in "${@:2}"; do call StopContainer "$id"; done ;;
  'stopp '*) for id in "${@:2}"; do call StopPodSandbox "$id"; done ;;
  'rmp -f '*)
    for id in "${@:3}"; do
      call StopPodSandbox "$id"
      call RemovePodSandbox "$id"
    done
    ;;
  *) echo "not emulated: crictl $*" >&2 && exit 1 ;;
esac
