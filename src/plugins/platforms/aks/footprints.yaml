az:
  source: the help and parameters in the command modules of Azure CLI 2.45
  ignores: --subscription= -o= --output= --query= --only-show-errors --verbose --debug
  subcommands:
    # These take a command or a source as an operand.
    ssh, acr run, acr build: { unknown: true }
    '* list, * * list, * * * list, * * * * list, * show, * * show, * * * show, * * * * show': { calls: query, ignores: any }
    '* get-upgrades, * * get-upgrades, * get-versions, * get-instance-view, vmss list-instances': { calls: query, ignores: any }
    # az waits for an operation, but the operating system is not known to be up by then.
    vm:
      ignores: -g= --resource-group= --ids=
      options:
        -n, --name=: {}
      subcommands:
        restart, redeploy: { does: reboots <--name> <--ids> <operands>, ignores: --no-wait }
        stop, deallocate:
          does: shuts down <--name> <--ids> <operands> and waits
          options:
            --no-wait: { does: shuts down <--name> <--ids> <operands> }
        start: { does: starts <--name> <--ids> <operands>, ignores: --no-wait }
        delete: { does: deletes <--name> <--ids> <operands>, ignores: --no-wait -y --yes }
        reimage: { does: reimages <--name> <--ids> <operands>, ignores: --no-wait }
    version, account get-access-token, storage blob exists: { calls: query, ignores: any }
    login, logout, account set: { calls: login, writes: ~/.azure, ignores: any }
    aks get-credentials:
      calls: login
      writes: <--file or ~/.kube/config>
      ignores: -g= --resource-group= -n= --name= -a --admin --overwrite-existing --context= --public-fqdn --format=
      options:
        -f, --file=: {}
    aks install-cli, extension add, extension update:
      changes: client tools
      calls: query
      ignores: -n= --name= --version= --client-version= --upgrade -y --yes
      options:
        --install-location, --kubelogin-install-location=: { writes: <value> }
    # A blob is only replaced with --overwrite (Azure/azure-cli#21484).
    storage blob upload, storage blob upload-batch:
      slow: true
      calls: backup
      ignores: any -c= --container-name= -d= --destination= -n= --name=
      options:
        --overwrite: { uploads: '<--container-name or blobs>/<--name or *>' }
    storage file upload:
      slow: true
      calls: backup
      ignores: any -s= --share-name= -p= --path=
      uploads: '<--share-name or files>/<--path or *>'
    snapshot create: { slow: true, calls: backup, ignores: any }
    storage blob download, keyvault secret download:
      slow: true
      calls: query
      ignores: any -n= -c=
      options:
        -f, --file=: { writes: <value> }
    storage blob delete, storage blob delete-batch, storage blob sync, keyvault secret set, keyvault secret delete:
      calls: data
      ignores: any
  examples:
    az keyvault secret show --vault-name prod -n db: { calls: [query] }
    az aks get-credentials -g prod -n prod: { writes: [~/.kube/config], calls: [login] }
    az storage blob upload -c backups -f a.txt: { calls: [backup] }
    az storage blob download -c backups -n a.txt -f out: { writes: [out], calls: [query] }
    az vm delete -n list: deletes list
    az vm redeploy -g prod -n worker-1: reboots worker-1
