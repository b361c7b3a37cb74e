# Uploads and backups. Expiry by a retention policy counts as `backup`, and any other deletion as `data`.
# A recursive copy is taken to put the contents of its source directly below the destination, as rclone(1) says of `copy`.

rclone:
  source: rclone --help of 1.60
  slow: true
  ignores: --config= -v --verbose -q --quiet -P --progress -n --dry-run -c --checksum -u --update --immutable --ignore-existing --size-only
    --fast-list --no-traverse --transfers= --checkers= --bwlimit= --retries= --include= --exclude= --min-age= --max-age= --max-depth=
    --log-level= --stats= --s3-no-check-bucket --s3-storage-class=
  options:
    --log-file=: { writes: <value> }
  subcommands:
    ls, lsd, lsl, lsf, lsjson, size, cat, check, about, md5sum, listremotes, version: { calls: query, ignores: -R --one-way --json }
    copy: { calls: backup, writes: <last>, uploads: <last>/** }
    copyto, rcat: { calls: backup, writes: <last>, uploads: <last> }
    mkdir: { calls: backup, writes: <last> }
    sync: { calls: data, writes: <last>, deletes: <last>/** }
    move, moveto: { calls: data, writes: <last>, deletes: <first> }
    delete, deletefile, purge: { calls: data, deletes: <first> }
  examples:
    rclone copy a.txt store:backups: { writes: ['store:backups'], uploads: ['store:backups/**'], calls: [backup] }
    rclone copy dir :s3:state: { writes: [':s3:state'], uploads: [':s3:state/**'], calls: [backup] }
    rclone copy dir out: { writes: [out], calls: [backup] }
    rclone lsf dir: { calls: [query] }
    rclone sync empty dir: { writes: [dir], deletes: [dir/**], calls: [data] }

# The MinIO client. ALIAS/BUCKET cannot be distinguished from a relative path.
mc, mcli:
  source: mc --help of 2025-08-13
  slow: true
  ignores: -q --quiet --json --insecure --no-color -r --recursive
  subcommands:
    ls, stat, du, cat, ready, admin info, alias list: { calls: query }
    alias set: { calls: login, writes: ~/.mc, ignores: --api= }
    cp, pipe:
      calls: backup
      writes: <last>
      uploads: <last>
      ignores: -a --preserve --storage-class= --newer-than= --older-than=
      options:
        -r, --recursive: { cancels: uploads, uploads: <last>/** }
    mirror:
      calls: backup
      writes: <last>
      uploads: <last>/**
      ignores: -a --preserve --overwrite --storage-class= --newer-than= --older-than=
      options:
        --remove: { calls: data, deletes: <last>/** }
    rm, rb: { calls: data, deletes: <operands>, ignores: --force --older-than= }
  examples:
    mc cp a.txt store/backups/: { writes: [store/backups/], uploads: [store/backups/a.txt], calls: [backup] }
    mc cp -r dir store/state/: { writes: [store/state/], uploads: [store/state/**], calls: [backup] }
    mc mirror --remove dir store/backups:
      { writes: [store/backups], deletes: [store/backups/**], uploads: [store/backups/**], calls: [backup, data] }

s3cmd:
  source: s3cmd(1) of 2.3
  slow: true
  ignores: -c= --config= -r --recursive -f --force -q --quiet -v --verbose -H --no-progress --skip-existing --acl-private --host=
    --host-bucket= --region= --storage-class= --server-side-encryption --exclude= --include=
  subcommands:
    ls, la, du, info: { calls: query }
    put, cp:
      calls: backup
      uploads: <last>
      options:
        -r, --recursive: { cancels: uploads, uploads: <last>/** }
    get: { calls: query, writes: <all but first or ./**> }
    sync:
      calls: backup
      writes: <last>
      uploads: <last>/**
      options:
        --delete-removed: { calls: data, deletes: <last>/** }
    del, rm, rb, mv: { calls: data }
  examples:
    s3cmd put a.txt s3://backups/: { uploads: ['s3://backups/a.txt'], calls: [backup] }
    s3cmd put -r dir s3://state/: { uploads: ['s3://state/**'], calls: [backup] }
    s3cmd get s3://backups/a.txt out: { writes: [out], calls: [query] }
    s3cmd del s3://backups/a.txt: { calls: [data] }

restic:
  source: restic --help of 0.14
  slow: true
  ignores: -r= --repo= --repository-file= -p= --password-file= -q --quiet -v --verbose --json --no-cache --no-lock --cacert= --limit-upload=
    --tag= -H= --host= --path=
  options:
    --cache-dir=: { writes: <value> }
  subcommands:
    snapshots, ls, find, stats, cat, diff, list, dump, check, version:
      calls: query
      ignores: --latest= -c --compact -l --mode= --read-data --read-data-subset=
    init, backup, prune, unlock:
      calls: backup
      writes: [<-r>, <--repo>]
      ignores: -e= --exclude= --exclude-file= --exclude-caches --files-from= -x --one-file-system --stdin --stdin-filename= -n --dry-run
    forget:
      writes: [<-r>, <--repo>]
      ignores: --keep-last= --keep-hourly= --keep-daily= --keep-weekly= --keep-monthly= --keep-yearly= --keep-within= --keep-tag=
        -g= --group-by= --prune -n --dry-run
      subcommands:
        '': { calls: backup }
        '*': { calls: data }
    restore:
      calls: query
      ignores: -i= --include= -e= --exclude= --verify
      options:
        -t, --target=: { writes: <value>/** }
  examples:
    restic -r restic-repo backup --tag etcd dir: { writes: [restic-repo], calls: [backup] }
    restic -r restic-repo forget --keep-daily 14 --prune: { writes: [restic-repo], calls: [backup] }
    restic -r restic-repo check: { calls: [query] }
    restic -r restic-repo restore latest --target out: { writes: [out/**], calls: [query] }
    restic backup --stdin-from-command ./dump: unknown

# It changes only its own files in an existing repository, so `backup` covers a local one too.
borg:
  source: borg --help of 1.2
  slow: true
  ignores: -v --verbose --info -p --progress -s --stats --list --json --show-rc --lock-wait= -n --dry-run
  subcommands:
    list, info, check: { calls: query, ignores: --short --last= --verify-data }
    init: { calls: backup, writes: [<first>, ~/.config/borg], ignores: -e= --encryption= }
    create: { calls: backup, ignores: -C= --compression= -e= --exclude= --exclude-from= --exclude-caches -x --one-file-system }
    prune, compact:
      calls: backup
      ignores: --keep-last= --keep-hourly= --keep-daily= --keep-weekly= --keep-monthly= --keep-yearly= --keep-within= -a= --glob-archives=
    extract: { calls: query, writes: ./**, ignores: --strip-components= }
    delete: { calls: data, deletes: <first> }
  examples:
    borg create --stats borg-repo::second dir: { calls: [backup] }
    borg extract borg-repo::first: { writes: [./**], calls: [query] }
    borg check --repair borg-repo: unknown

rke:
  source: https://github.com/rancher/rke/blob/40c5dd46/cmd/etcd.go
  subcommands:
    etcd snapshot-save:
      slow: true
      calls: backup
      ignores: --config= --name= --s3 --s3-endpoint= --bucket-name= --folder= --region= --access-key= --secret-key= --ssh-agent-auth
  examples:
    rke etcd snapshot-save --config cluster.yml --name before: { calls: [backup] }
    rke etcd snapshot-restore --name before: unknown
