# Clients of clusters and hypervisors.

helm:
  source: helm --help of 4.2
  ignores: -n= --namespace= --kube-context= --kubeconfig=
  subcommands:
    template:
      calls: query
      ignores: any
      options:
        --output-dir=: { writes: <value>/** }
        --dependency-update: { writes: <operands>/** }
        --repository-cache, --content-cache=: { writes: <value>/** }
        --post-renderer=: { unknown: true }
    pull, fetch, package:
      calls: query
      writes: <--destination or .>/**
      ignores: --version= --app-version= --repo= --untar --devel --verify --prov --username= --password= --ca-file=
      options:
        -d, --destination=: {}
        --untardir=: { writes: <value>/** }
  examples:
    helm template web chart --output-dir out: { writes: [out/**], calls: [query] }
    helm template web chart --repository-cache dir: { writes: [dir/**], calls: [query] }
    helm package chart -d dir: { writes: [dir/**], calls: [query] }

kustomize:
  source: kustomize --help of 5.8
  subcommands:
    version: { ignores: --short }
    build:
      calls: query
      ignores: --load-restrictor= --reorder= --helm-kube-version= --helm-api-versions=
      options:
        -o, --output=: { writes: <value> }
        --enable-helm: { writes: <first or .>/charts }
  examples:
    kustomize build --enable-helm overlay: { writes: [overlay/charts], calls: [query] }
    kustomize build overlay -o out: { writes: [out], calls: [query] }
    kustomize build --enable-alpha-plugins --enable-exec overlay: unknown

kubent:
  source: https://github.com/doitintl/kube-no-trouble/blob/2366d92/pkg/config/config.go
  calls: query
  ignores: any -o= -t= -f=
  options:
    -O, --output-file=: { writes: <value> }
  examples:
    kubent -t 1.32 -O out: { writes: [out], calls: [query] }

pluto:
  source: https://github.com/FairwindsOps/pluto/blob/dd5ec8c/cmd/root.go
  calls: query
  ignores: any
  examples:
    pluto detect-files -d overlay: { calls: [query] }

kubepug:
  source: https://github.com/kubepug/kubepug/tree/b6a5e04/cmd
  calls: query
  ignores: --k8s-version= --input-file= --format= --error-on-deprecated --error-on-deleted --context= --kubeconfig= --database=
  options:
    --filename=: { writes: <value> }
  examples:
    kubepug --k8s-version v1.32.0: { calls: [query] }

kubeconform:
  source: https://github.com/yannh/kubeconform/blob/e65429b/pkg/config/config.go
  singleDash: true
  calls: query
  ignores: any
  options:
    -cache=: { writes: <value>/** }
  examples:
    kubeconform -strict -summary empty: { calls: [query] }

kubectx, kubens:
  source: kubectx --help of 0.9
  changes: client tools
  options:
    -c, --current: { cancels: changes }
  examples:
    kubectx prod: { changes: [client tools] }

kind, k3d, minikube:
  source: --help of kind 0.31 and minikube 1.38, and https://github.com/k3d-io/k3d/tree/46f3480d/docs/usage/commands
  ignores: -p= --profile= -n= --name= -o= --output= --no-headers --internal --short -f= --format= -q
  subcommands:
    get, status, version, cluster list, node list: {}
  examples:
    kind version: {}
    kind delete cluster: unknown

velero:
  source: Red Hat's documentation of OADP, on debugging with the Velero CLI
  ignores: -n= --namespace=
  subcommands:
    version, get, backup get, backup describe, backup logs, schedule get, restore get: { calls: query, ignores: any }
    backup create: { slow: true, does: changes nothing in the cluster, ignores: any }
  examples:
    velero backup describe nightly --details: { calls: [query] }

calicoctl:
  source: calicoctl/calicoctl/commands/node/status.go of projectcalico/calico
  ignores: -c= --config= --context= --allow-version-mismatch
  subcommands:
    get, version, node status: { calls: query, ignores: any }
  examples:
    calicoctl node status: { calls: [query] }

cilium-dbg, cilium-health:
  source: https://github.com/cilium/cilium/tree/013e710/Documentation/cmdref
  subcommands:
    status: { ignores: any }
  examples:
    cilium-dbg status --brief: {}

# The programs that a configuration names, as hooks or data sources, are assumed to only read in a plan.
terraform, tofu, terragrunt:
  source: --help of Terraform 1.11, OpenTofu 1.11 and Terragrunt 1.0
  singleDash: true
  ignores: -chdir= -no-color -json -input -lock -lock-timeout= -var= -var-file= -compact-warnings --non-interactive
  subcommands:
    show, output, validate, version, state list, state show, state pull: { calls: query, ignores: -raw -state= -id= }
    workspace list, workspace show: { calls: query }
    plan:
      calls: query
      ignores: -destroy -refresh -refresh-only -replace= -target= -exclude= -detailed-exitcode -parallelism= -state= -concise
      options:
        -out, -generate-config-out=: { writes: [<value>, <-chdir>/**] }
    init, get, workspace select:
      slow: true
      calls: query
      writes: <-chdir or .>/**
      ignores: -backend -backend-config= -get -plugin-dir= -reconfigure -upgrade -update -lockfile=
      options:
        -migrate-state, -force-copy, -or-create: { calls: data }
    workspace new, workspace delete: { calls: data, writes: <-chdir or .>/** }
    fmt: { writes: [<operands or ./**>, <-chdir>/**], ignores: -recursive -check -diff -list -write }
  examples:
    terraform plan -target=module.eks: { calls: [query] }
    terraform plan -out=out: { writes: [out], calls: [query] }
    terraform -chdir=dir init -upgrade: { writes: [dir/**], calls: [query] }
    terraform init -migrate-state: { writes: [./**], calls: [query, data] }
    terraform workspace delete prod: { writes: [./**], calls: [data] }
    terragrunt plan --tf-path ./job: unknown

# --app runs a command. The folder cdk.out is its own cache.
cdk:
  source: https://github.com/aws/aws-cdk-cli/blob/7ff50e77f/packages/aws-cdk/README.md
  subcommands:
    diff, list, synth, doctor: { calls: query, ignores: --profile= -q --quiet }
  examples:
    cdk diff prod: { calls: [query] }
    cdk diff --app ./job: unknown

ansible-inventory:
  source: ansible-inventory(1) of ansible-core 2.14
  calls: query
  ignores: any -i=
  options:
    --output=: { writes: <value> }
  examples:
    ansible-inventory -i a.txt --list: { calls: [query] }

ansible-galaxy:
  source: ansible-galaxy(1) of ansible-core 2.14
  slow: true
  ignores: -r= --role-file= --requirements-file= -f --force --force-with-deps -U --upgrade -n --no-deps -i --ignore-errors -v
  subcommands:
    list, role list, collection list: {}
    install, role install, collection install:
      changes: client tools
      calls: query
      options:
        -p, --roles-path, --collections-path=: { writes: <value>/** }
  examples:
    ansible-galaxy collection install -r requirements.yaml: { calls: [query], changes: [client tools] }

ansible-lint:
  source: ansible-lint --help of 6.13
  changes: caches
  calls: query
  ignores: -q -v -p -s --strict --offline --nocolor --force-color -c= -x= -t= -f= --profile= --exclude=
  examples:
    ansible-lint --offline empty: { calls: [query], changes: [caches] }

pvecm:
  source: pvecm(1) in https://github.com/proxmox/pve-docs/tree/e5010dc
  subcommands:
    status, nodes: {}
  examples:
    pvecm status: {}

pveversion:
  source: https://github.com/proxmox/pve-manager/blob/66fbb48/bin/pveversion
  ignores: -v --verbose
  examples:
    pveversion -v: {}
