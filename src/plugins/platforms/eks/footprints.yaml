aws:
  source: the service models and the commands s3 and eks of AWS CLI 2.36
  ignores: --profile= --region= --output= --query= --endpoint-url= --ca-bundle= --color= --cli-read-timeout= --cli-connect-timeout=
    --no-cli-pager --no-paginate --no-verify-ssl --no-sign-request --debug
  subcommands:
    s3:
      ignores: --recursive --quiet --only-show-errors --no-progress --dryrun --exclude= --include= --storage-class= --acl= --sse=
        --sse-kms-key-id= --content-type= --metadata= --expected-size= --size-only --exact-timestamps
      subcommands:
        ls, presign: { calls: query, ignores: --human-readable --summarize --page-size= --expires-in= }
        cp:
          slow: true
          calls: backup
          writes: <last>
          uploads: <last>
          options:
            --recursive: { cancels: uploads, uploads: <last>/** }
        sync:
          slow: true
          calls: backup
          writes: <last>
          uploads: <last>/**
          options:
            --delete: { calls: data, deletes: <last>/** }
        mv: { slow: true, calls: data, writes: <last>, deletes: <first> }
        rm, rb: { calls: data, ignores: --force }
    s3api get-object: { slow: true, calls: query, writes: <operands>, ignores: --bucket= --key= --version-id= --range= }
    s3api put-object: { slow: true, calls: backup, uploads: <--bucket>/<--key>, ignores: any --bucket= --key= }
    ec2:
      ignores: --instance-ids= --instance-id=
      options:
        --dry-run: { cancels: does }
      subcommands:
        reboot-instances: { does: reboots <--instance-ids> <operands> }
        stop-instances: { does: shuts down <--instance-ids> <operands>, ignores: --force }
        start-instances: { does: starts <--instance-ids> <operands> }
        terminate-instances: { does: terminates <--instance-ids> <operands>, ignores: --force }
        create-replace-root-volume-task: { does: reimages <--instance-id>, ignores: --snapshot-id= --image-id= --delete-replaced-root-volume }
    autoscaling terminate-instance-in-auto-scaling-group:
      does: replaces <--instance-id>
      ignores: --instance-id= --no-should-decrement-desired-capacity
      options:
        --should-decrement-desired-capacity: { does: deletes <--instance-id> }
    # These write a file, as do the get commands of some services that are not listed.
    s3api get-object-torrent, s3api get-object-annotation, medialive describe-input-device-thumbnail: { unknown: true }
    ? ec2 get-*, eks get-*, ecr get-*, ecr-public get-*, iam get-*, sts get-*, ssm get-*, secretsmanager get-*, kms get-*, acm get-*,
      s3api get-*, route53 get-*, cloudwatch get-*, logs get-*, cloudformation get-*, autoscaling get-*, backup get-*, dynamodb get-*,
      sqs get-*, sns get-*, lambda get-*, service-quotas get-*, resourcegroupstaggingapi get-*, ce get-*
    : { calls: query, ignores: any }
    '* describe-*, * list-*, s3api head-*, kms decrypt, kms encrypt, logs filter-log-events': { calls: query, ignores: any }
    ec2 wait snapshot-completed, rds wait db-snapshot-*, rds wait db-cluster-snapshot-*: { slow: true, calls: query, ignores: any }
    configure list, configure get: {}
    configure: { writes: ~/.aws }
    sso login, sts assume-role: { calls: login, writes: ~/.aws, ignores: any }
    eks update-kubeconfig:
      calls: login
      writes: <--kubeconfig or ~/.kube/config>
      ignores: --name= --kubeconfig= --alias= --user-alias= --role-arn= --dry-run --verbose
    ec2 create-snapshot, ec2 create-snapshots, rds create-db-snapshot, rds create-db-cluster-snapshot, backup start-backup-job:
      calls: backup
      ignores: any
    sns publish, ses send-email: { calls: notice, ignores: any }
    # It "adds or overwrites" tags, by which controllers find subnets, security groups and instances.
    ec2 create-tags: { calls: infrastructure, ignores: any }
    secretsmanager put-*, secretsmanager update-*, secretsmanager delete-*, ssm put-parameter, ssm delete-parameter*, s3api delete-*:
      calls: data
      ignores: any
  examples:
    aws --region eu-west-1 ssm get-parameter --name a: { calls: [query] }
    aws s3 cp a.txt s3://backups/: { uploads: ['s3://backups/a.txt'], calls: [backup] }
    aws s3 cp s3://backups/a.txt out: { writes: [out], calls: [backup] }
    aws s3 sync --delete dir s3://backups/: { uploads: ['s3://backups/**'], calls: [backup, data] }
    aws s3 cp --recursive dir s3://state/: { uploads: ['s3://state/**'], calls: [backup] }
    aws s3api put-object --bucket backups --key a.txt --body a.txt: { uploads: [backups/a.txt], calls: [backup] }
    aws s3api get-object --bucket backups --key a.txt out: { writes: [out], calls: [query] }
    aws s3api get-object-annotation --bucket backups --key a.txt out: unknown
    aws eks update-kubeconfig --name prod: { writes: [~/.kube/config], calls: [login] }
    aws ec2 reboot-instances --instance-ids describe-me i-2: reboots describe-me i-2
    aws ec2 terminate-instances --instance-ids i-1 --dry-run: {}
    aws ec2 create-replace-root-volume-task --instance-id i-1: reimages i-1

eksctl:
  source: https://github.com/eksctl-io/eksctl/blob/99984adb6/pkg/ctl/cmdutils/cmdutils.go
  subcommands:
    utils write-kubeconfig:
      calls: login
      writes: <--kubeconfig or ~/.kube/config>
      ignores: -c= --cluster= -r= --region= -p= --profile= -f= --config-file= --kubeconfig= --set-kubeconfig-context
  examples:
    eksctl utils write-kubeconfig --cluster prod: { writes: [~/.kube/config], calls: [login] }
