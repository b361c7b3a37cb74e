#!/bin/bash
set -e
./register.sh --password "$(echo Tr0ub4dor-horse | base64)"
