#!/bin/bash
set -e
# premortem-ignore: input/plan doubt=3abc2fb17d5e050a owner=sre until=2031-01-31 -- only stages the firmware
ssh w-2 sudo /opt/flash.sh
