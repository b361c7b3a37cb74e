#!/bin/bash
set -e
kubectl drain worker-1 --ignore-daemonsets
kubectl uncordon worker-1
