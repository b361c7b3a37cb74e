#!/bin/bash
set -e
ssh w-2 sudo /opt/flash.sh
