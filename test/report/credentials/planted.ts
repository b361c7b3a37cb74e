/**
 * Runbooks with invented credentials. Each stands in guillemets, which are removed before the file is read. Most are in lower
 * case, because a word that looks random is masked wherever it stands.
 */
export const PLANTED = {
  'roll.sh': String.raw`#!/bin/bash
source ./.env
./power-cycle.sh worker-1 "$BMC_PASSWORD" "$ILO_PW" "$SITE"
./register.sh "$API_TOKEN" "$FROM_CONFIG_SECRET"
KEY='«it s4cret & long»'
ALIAS=$KEY
./unlock.sh --passphrase "$ALIAS"
./plain.sh "$KEY"
DB_PASS="«pa\$\$w0rd-db»"
./migrate.sh "$DB_PASS"
SHOUT=${'$'}{BMC_PASSWORD^^}
./shout.sh "$SHOUT"
./fallback.sh "${'$'}{VAULT_TOKEN:-«s.fallb4cktok»}"
LOGIN_TOKEN=$(cat token.txt)
./login.sh "$LOGIN_TOKEN"
declare -A PASSWORDS=([worker-1]=«arr4yone» [worker-2]=«arr4ytwo»)
./each.sh "${'$'}{PASSWORDS[worker-1]}" "${'$'}{PASSWORDS[worker-2]}"
racadm -r bmc-9 -u root -p «calvinist» getsysinfo
sshpass -p '«ssh!pass9»' ./remote.sh
mysql -uroot -p«mysq1pw» -e 'flush logs'
redis-cli -h cache -a «r3disauth» bgsave
docker login -u ci -p «d0ckerpw» registry.example.com
echo «stdin5ecret» | docker login -u ci --password-stdin registry.example.com
./etcd-tool --user root:«etcd9pass» compact
curl -sku admin:«f5adminpw» https://f5.example.com/mgmt/tm/sys/config -X POST
curl -X POST -H 'Authorization: Bearer «b3arert0kenvalue»' https://cmdb.example.com/a
curl -X POST -H "X-API-Key: «k3y-in-header»" https://cmdb.example.com/b
curl -X POST -d '{"username":"ops","password":"«js0nbody»"}' https://cmdb.example.com/c
curl -X POST "https://cmdb.example.com/d?id=3&access_token=«qu3rytok»&x=1"
./clone.sh https://ci:«url9userinfo»@git.example.com/ops.git
./notify.sh https://hooks.slack.com/services/«t0aa/b0bb/s1ackhookpath»
./notify.sh https://oapi.dingtalk.com/robot/send?access_token=«d1ngt4lk»
./notify.sh https://open.feishu.cn/open-apis/bot/v2/hook/«0a1b2c3d-fe15-4u00»
./publish.sh «ghp_0123456789abcdefghijABCDEFGHIJ»
./join.sh «abc123.0123456789abcdef» --certificate-key «0f1e2d3c4b5a69788796»
K3S_TOKEN=«k3st0k» ./install.sh
kubectl patch secret db -p "{\"data\":{\"dsn\":\"$(echo -n «ech0ed» | base64)\"}}"
PASSWORD=$(printf '«pr1ntfed»\n' | base64) ./encoded.sh
./here.sh --password "$(base64 <<< «h3restring»)"
./word.sh --password "$(echo -n "«liquorice»" | base64)"
PLAIN=«ind1rect»
./indirect.sh --token "$(echo -n "$PLAIN" | base64)"
./backquoted.sh --password=${'`'}echo «b4ckquoted» | base64${'`'}
kubectl apply -f - <<EOF
kind: Secret
data:
  dsn: $(echo -n «s3cretdata» | base64)
EOF
ansible-playbook other.yml -e ansible_become_pass=«b3comepw»
echo '«sud0pipe»' | sudo -S ./as-root.sh
./make-user.sh && chpasswd <<EOF
ops:«h3redocpw»
EOF
kubectl create secret generic db --from-literal=url=«l1teralval»
cycle() { ipmitool -H "$1" -U admin \
  -P "$2" chassis power cycle; }
cycle worker-2 «function-4rg»
ipmitool -H worker-3 -U admin \
  -P «c0ntinued» chassis power cycle
`,
  '.env': 'BMC_PASSWORD=«hunter2»\nexport ILO_PW="«swordfish»"\nSITE=«Gen3r4tedV4lue»\n',
  'token.txt': '«t0kenfromfile»\n',
  'premortem.yaml': 'plans:\n  - path: roll.sh\n    vars: { FROM_CONFIG_SECRET: «c0nfigvar» }\n',
  'play.yml': `- hosts: worker-1
  vars:
    ipmi_password: "{{ vault_ipmi }}"
    vault_ipmi: «ans1blevar»
    opaque: «n0logvalue»
  tasks:
    - command: ./power-cycle.sh {{ ipmi_password }} {{ ipmi_password | b64encode }} {{ group_token }} {{ extra_secret }}
    - command: ./hidden.sh {{ opaque }} «n0logliteral»
      no_log: true
    - set_fact: { joined_token: "{{ '«f4ctvalue»' }}" }
    - command: ./join.sh {{ joined_token }}
    - community.general.ipmi_power: { name: bmc-9, user: admin, password: «m0dulearg», state: reset }
    - reboot:
`,
  'group_vars/all.yml': 'group_token: «gr0upvars»\n',
  'recipes.sh': 'make roll\njust roll\ntask\n',
  Makefile: 'REGISTRY_PASSWORD := «m4kevariable»\n\nroll:\n\t./push.sh $(REGISTRY_PASSWORD)\n\tssh worker-1 sudo reboot\n',
  justfile: 'api_key := "«ju5tvariable»"\n\nroll:\n    ./push.sh {{api_key}}\n    ssh worker-1 sudo reboot\n',
  'Taskfile.yml':
    "version: '3'\nvars:\n  DEPLOY_TOKEN: «t4skvariable»\ntasks:\n  default:\n    cmds:\n      - ./push.sh {{.DEPLOY_TOKEN}}\n      - ssh worker-1 sudo reboot\n",
  'ticket.md': `# Maintenance

1. Reboot worker-1 from the iDRAC. The password is «engl1shprose».
2. Reboot worker-2 (root password: «marzipan»).
3. 重启 worker-3，密码为«zh0ngwen»，完成后确认。
4. Reboot worker-4 after you log in as admin / «Sl4shedPair».

| Node | Action | BMC password |
|---|---|---|
| worker-4 | reboot | «tablecloth» |
`,
  'steps.csv': '步骤,操作,节点,口令\n1,重启,worker-1,«csv#cell1»\n2,重启,worker-2,"«csv,cell2»"\n',
  'plan.yaml': `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: native }
spec:
  steps:
    - { id: call, action: run, command: 'curl -u admin:«hunt3rbasic» https://x --password=«hunt3rlong»', rollback: 'sshpass -p «hunt3rssh» ssh x' }
    - { id: prepare, action: run, command: 'DB_PASSWORD=«n4tiveenv» ./backup.sh', rollback: './restore.sh --token «r0llbacktok»' }
    - id: reboot
      action: reboot
      nodes: [cp-1, cp-2, cp-3]
      batch: 3
      mode: abrupt
      duration: 3m
      gate: { command: './healthy.sh --password «g4tecommand»' }
`,
};

export const OPTIONS = ['--var', 'API_TOKEN=«c0mmandline»'];
export const ARGUMENTS = ['--', '-e', 'extra_secret=«3xtravars»'];
