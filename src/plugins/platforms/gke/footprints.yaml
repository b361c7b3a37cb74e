gcloud:
  source: the man pages of Google Cloud CLI 528
  ignores: --project= --account= --configuration= --impersonate-service-account= --format= --verbosity= -q --quiet
  subcommands:
    compute, alpha compute, beta compute:
      ignores: --zone= --region=
      subcommands:
        instances reset: { does: resets <operands>, ignores: --async }
        instances stop:
          does: shuts down <operands> and waits
          options:
            --async: { does: shuts down <operands> }
        instances start: { does: starts <operands>, ignores: --async }
        instances delete: { does: terminates <operands> }
        instances simulate-maintenance-event: { disrupts: may migrate or stop a machine, on: <operands>, ignores: any }
        instance-groups managed recreate-instances *: { does: reimages <--instances>, ignores: --instances= }
        ssh, scp: { unknown: true }
        '* list, * describe, * list-instances, * get-health': { calls: query, ignores: any }
        instance-groups managed, instance-groups unmanaged, networks subnets, networks peerings, routers nats:
          subcommands:
            list, describe, list-instances: { calls: query, ignores: any }
        disks snapshot, snapshots create: { slow: true, calls: backup, ignores: any }
    container, alpha container, beta container:
      ignores: --cluster= --region= -z= --zone= --location=
      subcommands:
        get-server-config, * list, * describe: { calls: query, ignores: any }
    projects list, projects describe, secrets list, secrets describe, version: { calls: query, ignores: any }
    secrets versions access:
      calls: query
      ignores: --secret= --location=
      options:
        --out-file=: { writes: <value> }
    sql backups create: { slow: true, calls: backup, ignores: any }
    auth: { calls: login, changes: client tools, ignores: any }
    config, components: { calls: query, changes: client tools, ignores: any }
    container clusters get-credentials: { calls: login, writes: ~/.kube/config, ignores: any }
    storage:
      slow: true
      ignores: -r -R --recursive
      subcommands:
        ls, du, cat, buckets list, buckets describe, objects list, objects describe: { calls: query, ignores: -l --long -s }
        cp:
          calls: backup
          writes: <last>
          uploads: <last>
          ignores: -n --no-clobber --storage-class= --content-type=
          options:
            -r, -R, --recursive: { cancels: uploads, uploads: <last>/** }
        rsync:
          calls: backup
          writes: <last>
          uploads: <last>/**
          ignores: -n --no-clobber --storage-class= --content-type= -x= --exclude=
          options:
            --delete-unmatched-destination-objects: { calls: data, deletes: <last>/** }
        rm: { calls: data }
  examples:
    gcloud beta compute instances stop worker-1 --zone a: shuts down worker-1 and waits
    gcloud compute instance-groups managed recreate-instances pool --instances=a,b: reimages a b
    gcloud compute instances list --filter name:worker: { calls: [query] }
    gcloud secrets versions access latest --secret db: { calls: [query] }
    gcloud storage cp a.txt gs://backups/: { uploads: ['gs://backups/a.txt'], calls: [backup] }
    gcloud storage rm gs://backups/a.txt: { calls: [data] }

gsutil:
  source: the help in gslib/commands of gsutil 5.34
  slow: true
  ignores: -m -q
  subcommands:
    ls, du, cat, stat, hash, version: { calls: query, ignores: any }
    cp:
      calls: backup
      writes: <last>
      uploads: <last>
      ignores: -n -c -p -P -Z -z= -s=
      options:
        -r, -R: { cancels: uploads, uploads: <last>/** }
    rsync:
      calls: backup
      writes: <last>
      uploads: <last>/**
      ignores: -r -R -c -n -u -x=
      options:
        -d: { calls: data, deletes: <last>/** }
    rm, rb: { calls: data, ignores: -r -R -f -a }
  examples:
    gsutil -m cp -r dir gs://backups/: { uploads: ['gs://backups/**'], calls: [backup] }
    gsutil rsync -d gs://backups dir: { writes: [dir], deletes: [dir/**], calls: [backup, data] }
