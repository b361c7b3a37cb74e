# Hardware and firmware.

lscpu, lsmem, lsusb, lsscsi:
  source: the man pages of util-linux 2.38, usbutils 014 and lsscsi 0.31
  ignores: any
  examples:
    lscpu: {}

lspci:
  source: lspci(8) of pciutils 3.9
  ignores: -v -n -k -m -t -D -x -s= -d=
  examples:
    lspci -nnk: {}

dmidecode:
  source: dmidecode(8) of 3.4
  ignores: -s= --string= -t= --type= -q --quiet -u --dump
  options:
    --dump-bin=: { writes: <value> }
  examples:
    dmidecode -s bios-version: {}

lshw:
  source: lshw(1) of 02.19
  singleDash: true
  ignores: -short -businfo -json -xml -html -quiet -sanitize -numeric -class= -C= -c=
  examples:
    lshw -short -class network: {}

sensors:
  source: sensors(1) of lm-sensors 3.6
  ignores: -A -f -j -u
  options:
    -s, --set: { changes: hardware }
  examples:
    sensors -j: {}

smartctl:
  source: smartctl(8) of smartmontools 7.3
  ignores: -a --all -x --xall -A --attributes -H --health -i --info -c --capabilities -j --json --scan --scan-open -d= --device= -q= -n=
  options:
    -s, --smart, --set, -o, --offlineauto, -S, --saveauto, -t, --test=: { changes: hardware }
  subcommands:
    # Other values of -l change settings.
    error /*, selftest /*, devstat /*:
      ignores: -l
      subcommands:
        '': {}
    '*': {}
    '': {}
  examples:
    smartctl -H /dev/sda: {}
    smartctl -l selftest /dev/sda: {}
    smartctl -l scterc,70,70 /dev/sda: unknown
    smartctl -s wcache,off /dev/sda: { changes: [hardware] }

nvme:
  source: the man pages of nvme-cli 2.3
  subcommands:
    list, list-subsys, list-ns, id-ctrl, id-ns, smart-log, error-log, fw-log, version:
      ignores: -o= --output-format= -H --human-readable -v --verbose -n= --namespace-id=
    fw-download, fw-commit, fw-activate: { slow: true, changes: firmware, ignores: -f= --fw= -s= --slot= -a= --action= -x= --xfer= }
    format, sanitize, delete-ns: { slow: true, changes: storage, deletes: <first>, ignores: -s= --ses= -l= --lbaf= -n= -a= --force }
    connect, connect-all, disconnect, disconnect-all, reset: { changes: storage, ignores: -t= -a= -s= -n= }
  examples:
    nvme smart-log /dev/nvme0: {}
    nvme format /dev/nvme0n1 -s 1: { deletes: [/dev/nvme0n1], changes: [storage] }

nvidia-smi:
  source: https://manpages.ubuntu.com/manpages/plucky/man1/nvidia-smi.1.html, and a published copy of nvidia-smi --help
  singleDash: true
  ignores: -L --list-gpus -q --query -x -i= --id= -d= --display= --query-gpu= --query-compute-apps= --format=
  options:
    -r, --gpu-reset: { changes: hardware }
    -pm, -pl, -mig, -e, -c=: { changes: hardware }
  subcommands:
    '': {}
  examples:
    nvidia-smi --query-gpu=name --format=csv: {}
    nvidia-smi -mig 1: { changes: [hardware] }

fwupdmgr:
  source: fwupdmgr(1) and the Bash completion of fwupd 2.0
  ignores: -y --assume-yes --force --json -v --no-unreported-check --no-metadata-check
  subcommands:
    get-updates, get-upgrades, get-devices, get-history, get-releases, get-remotes: {}
    refresh: { changes: caches, calls: query }
    update, upgrade, install:
      slow: true
      changes: firmware
      calls: query
      ignores: --no-reboot-check --offline --allow-reinstall
  examples:
    fwupdmgr get-updates: {}
    fwupdmgr refresh --force: { calls: [query], changes: [caches] }
    fwupdmgr update --assume-yes --no-reboot-check: { calls: [query], changes: [firmware] }

storcli, storcli64:
  source: https://github.com/MSU-Libraries/storcli-doc (notes of its users)
  subcommands:
    show, /* show, /* /* show, /* /* /* show:
      subcommands:
        '*=*, * *=*, * * *': { unknown: true } # file=NAME writes a file.
        '*': {}
        '': {}
    /* download: { slow: true, changes: firmware }
    /* set, /* add, /* del, /* delete, /* start: { changes: storage }
  examples:
    storcli /c0 show all: {}
    storcli /c0/v0 del force: { changes: [storage] }
