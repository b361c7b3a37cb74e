#!/usr/bin/env bash
for node in worker-1 worker-2; do ssh "$node" sudo reboot; sleep 60; done
