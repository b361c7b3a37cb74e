# Programs that stop or replace the operating system of a host. Most updaters prepare the next boot, and leave the running system alone.

init, telinit:
  source: man/shutdown.xml of systemd
  subcommands:
    '0': { does: shuts down the node }
    '6': { does: reboots the node }
  examples:
    init 6: reboots the node

rpm-ostree:
  source: https://coreos.github.io/rpm-ostree/administrator-handbook
  subcommands:
    status, db: { ignores: any }
    cleanup, refresh-md, cancel: { does: changes nothing in the cluster, ignores: any }
    upgrade, update, deploy, rebase, rollback, install, uninstall, override, kargs:
      slow: true
      does: changes nothing in the cluster
      ignores: -y --assumeyes --idempotent --allow-inactive --allow-downgrade --bypass-driver --unchanged-exit-77 --append= --delete= --replace=
      options:
        -r, --reboot: { does: reboots the node }
        -A, --apply-live: { disrupts: switches the running system to a new configuration and may restart services }
        -h, --check, --preview, --dry-run: { cancels: [does, disrupts, slow] }
  examples:
    rpm-ostree install -r htop: reboots the node
    rpm-ostree upgrade --check -r: {}

nixos-rebuild:
  source: nixos-rebuild(8), and nixos/doc/manual/installation/changing-config.chapter.md of NixOS/nixpkgs
  ignores: --flake= --target-host= --build-host= -p= --profile-name= --specialisation= --upgrade --use-remote-sudo --sudo --use-substitutes
    --fast --rollback
  subcommands:
    switch, test:
      disrupts: switches the running system to a new configuration and may restart services
      on: <--target-host or the node>
      ignores: any
    boot, build: { does: changes nothing in the cluster, ignores: any }
    dry-build, dry-activate, list-generations: { ignores: any }
  examples:
    nixos-rebuild switch --flake .#a --target-host root@worker-1: disrupts root@worker-1
    nixos-rebuild boot: changes nothing in the cluster

colmena:
  source: src/command/apply.rs and src/nix/host/ssh.rs in https://github.com/zhaofengli/colmena/tree/dc22786
  ignores: --on= -p= --parallel= -v --verbose --keep-result --no-keys --no-substitute --no-gzip --build-on-target --eval-node-limit= --evaluator=
  subcommands:
    apply:
      subcommands:
        ', switch, test':
          disrupts: switches the running system to a new configuration and may restart services
          on: <--on or its default>
          options:
            --reboot: { does: reboots <--on or its default> and waits }
        boot:
          slow: true
          does: changes nothing in the cluster
          options:
            --reboot: { does: reboots <--on or its default> and waits }
        build, push: { slow: true, does: changes nothing in the cluster }
    build: { slow: true, does: changes nothing in the cluster }
  examples:
    colmena apply --reboot --on worker-1,worker-2: reboots worker-1 worker-2 and waits
    colmena apply switch --on worker-1: disrupts worker-1

# Many teams have a script of this name, so only a flake identifies deploy-rs, and no call passes.
deploy:
  source: https://github.com/serokell/deploy-rs/blob/007cbf6/src/cli.rs
  ignores: -s --skip-checks -d --debug-logs -k --keep-result --remote-build --ssh-user= --magic-rollback= --auto-rollback=
  subcommands:
    '*#<name>':
      disrupts: switches the running system to a new configuration and may restart services
      on: <name>
      options:
        --boot, --dry-activate: { cancels: disrupts, unknown: true }
  examples:
    deploy -s .#worker-1: disrupts worker-1
    deploy production: unknown

nixos-anywhere:
  source: https://github.com/nix-community/nixos-anywhere/blob/0742055/docs/reference.md
  does: reimages <operands> <--target-host>
  ignores: -f= --flake= --target-host= -i= -p= --ssh-port= --ssh-option= -L --debug --copy-host-keys --extra-files= --build-on-remote
  options:
    --vm-test: { cancels: does, unknown: true }
  examples:
    nixos-anywhere --flake .#a root@worker-1: reimages root@worker-1
