#!/bin/bash
set -e
image=$(curl -fsS https://cmdb.example/images/stable)
ssh w-2 sudo /opt/flash.sh "$image"
