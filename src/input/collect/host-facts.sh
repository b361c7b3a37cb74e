#!/bin/sh
# Prints facts about a Kubernetes node for premortem lint. It only reads files, and prints no key or token.
# Run it as root. An argument names the node's root directory, if that is not /.

# A path is absent only if a directory above it could be searched.
absent() { [ ! -e "$1" ] && [ ! -L "$1" ] && { [ -x "${1%/*}/" ] || absent "${1%/*}"; }; }
# Prints those of the files that exist. Fails if one of them cannot be read.
contents() { for file; do absent "$file" || { cat "$file" && echo; } || return; done; }
masked() { [ "$(readlink "$root/etc/systemd/system/$1")" = /dev/null ]; }
enabled() {
  for link in "$root"/etc/systemd/system/*.wants/"$1" "$root"/usr/lib/systemd/system/*.wants/"$1" "$root"/run/systemd/generator*/*.wants/"$1"; do
    if [ -L "$link" ] && ! masked "$1"; then return 0; fi
  done
  return 1
}
has_units() { [ -d "$root/run/systemd/system" ] && [ -r "$root/etc/systemd/system" ]; }

x509() {
  target=$(readlink "$1")
  case $target in /*) target=$root$target ;; *) target=$1 ;; esac
  openssl x509 -noout "$2" -in "$target"
}
certificate() { absent "$2" || { date=$(x509 "$2" -enddate) || date=unknown; echo "certificate $1 ${date#*=}"; }; }
certificates() {
  directory=$1
  shift
  for name; do certificate "$(echo "$name" | tr / -)" "$directory/$name.crt"; done
}

# The start of an awk program: server() reduces a URL or a mount source to its host and port.
SERVER='function server(text, rest) {
  sub(/^([a-z]+:)?\/\//, "", text); rest = text; sub("[/?#].*", "", text)
  if (index(substr(rest, length(text) + 1), "@")) return "unknown"
  sub(/.*@/, "", text); sub(/:$/, "", text)
  if (text ~ /^\[[0-9a-fA-F:.]+\](:[0-9]+)?$/) { sub(/^\[/, "", text); sub(/\]:?/, " ", text); return text }
  if (text !~ /^[A-Za-z0-9._-]+(:[0-9]+)?$/) return "unknown"
  sub(/:/, " ", text); return text
}'
kubeconfig() {
  absent "$2" && return
  # shellcheck disable=SC2016
  found=$(tr -d "\"'\\r" <"$2" | awk "$SERVER"' $1 == "server:" { n++; url = $2 } END { print n == 1 ? server(url) : "unknown" }')
  echo "kubeconfig $1 ${found:-unknown}"
  if [ -r "$2" ] && [ "$3" ] && grep -q '^ *client-certificate-data:' "$2"; then
    date=$(sed -n 's/^ *client-certificate-data: *//p' "$2" | openssl base64 -d -A | openssl x509 -noout -enddate) || date=unknown
    echo "certificate $3 ${date#*=}"
  fi
}

mounts() {
  if ! table=$(contents "$root/etc/fstab" && cat "$root/proc/1/mounts"); then echo 'mounts unknown'; else echo 'mounts listed'; fi
  printf '%s\n' "$table" | awk "$SERVER"'
    $1 !~ /^#/ && $3 ~ /^(nfs4?|cifs|smb3|ceph|davfs|(fuse\.)?(glusterfs|sshfs))$/ && $2 !~ /\/kubelet\/(pods|plugins)\// && $4 !~ /(^|,)noauto(,|$)/ {
      n = $3 == "ceph" ? split($1, hosts, ",") : split($1, hosts, "\n")
      for (i = 1; i <= n; i++) { if ($3 ~ /sshfs/) sub(/:[^]@]*$/, "", hosts[i]); print "mount", $3, $2, server(hosts[i]) }
    }' | sort -u
}

swap_at_boot() {
  table=$(contents "$root/etc/fstab") || return
  if printf '%s\n' "$table" | awk '$1 !~ /^#/ && $3 == "swap" && $4 !~ /(^|,)noauto(,|$)/ { found = 1 } END { exit !found }'; then
    for unit in "$root"/etc/systemd/system/*.swap swap.target; do masked "${unit##*/}" && return; done
    echo true && return
  fi
  for unit in "$root"/etc/systemd/system/*.swap "$root"/usr/lib/systemd/system/*.swap "$root"/run/systemd/generator*/*.swap; do
    # The units of /etc/fstab outlive their lines until systemd reloads.
    if enabled "${unit##*/}" && ! masked swap.target && ! grep -q '^SourcePath=/etc/fstab' "$unit"; then echo true && return; fi
  done
  # If swap is on all the same, something else enables it.
  has_units && [ "$swap" = false ] && echo false
}

unattended_upgrades() {
  has_units && absent "$root/run/ostree-booted" && ! enabled yum-cron.service || return
  if [ -d "$root/etc/apt" ]; then
    if absent "$root/usr/bin/unattended-upgrade" || ! enabled apt-daily-upgrade.timer; then echo false && return; fi
    set --
    for file in "$root"/etc/apt/apt.conf.d/*; do case ${file##*/} in *.conf) ;; *[.~]*) continue ;; esac; set -- "$@" "$file"; done
    text=$(contents "$@" "$root/etc/apt/apt.conf") || return
    printf '%s\n' "$text" | awk -F '"' '/^[ \t]*\/\*/, /\*\// { next } { sub(/(\/\/|#).*/, ""); key = tolower($1) }
      key ~ /periodic::enable[ \t]*$/ { off = $2 == "0" } key ~ /unattended-upgrade[ \t]*$/ { on = $2 != "0" }
      END { print on && !off ? "true" : "false" }'
  elif [ -d "$root/etc/dnf" ] || [ -f "$root/etc/yum.conf" ]; then
    if enabled dnf-automatic-install.timer; then echo true && return; fi
    if ! enabled dnf-automatic.timer && ! enabled dnf5-automatic.timer; then echo false && return; fi
    text=$(contents "$root/etc/dnf/automatic.conf") || return
    if printf '%s\n' "$text" | grep -Eiq '^apply_updates *= *(yes|true|on|1)'; then echo true; else echo false; fi
  fi
}

foreign_routing_rules() {
  has_units || return
  if ! enabled systemd-networkd.service && absent "$root/run/systemd/netif/state"; then echo false && return; fi
  # Older versions do not have the setting.
  for file in "$root"/usr/lib*/systemd/libsystemd-shared-* "$root"/usr/lib/*/systemd/libsystemd-shared-*; do
    case ${file##*-shared-} in 24[89]* | 2[5-9][0-9]* | [3-9][0-9][0-9]*) ;; *) continue ;; esac
    text=$(contents "$root/etc/systemd/networkd.conf" "$root"/usr/lib/systemd/networkd.conf.d/*.conf "$root"/etc/systemd/networkd.conf.d/*.conf) || return
    printf '%s\n' "$text" | awk -F ' *= *' '$1 == "ManageForeignRoutingPolicyRules" { off = tolower($2) ~ /^(n|f|0|off)/ } END { print off ? "false" : "true" }'
    return
  done
}

static_pods() {
  if [ ! -r "$1" ] || ! contents "$1"/* >/dev/null; then echo 'static-pods unknown' && return; fi
  echo 'static-pods listed'
  grep -El '^[ "-]*((secret|configMap)(Key)?Ref|secretName|configMap|persistentVolumeClaim|serviceAccountName"?: *"?[a-z0-9].*)"?(:|$)' "$1"/* |
    sed 's|.*/|static-pod-with-references |; s/\.[a-z]*$//'
}

# The kubelet's arguments, one on each line. k3s and RKE2 replace their own at an upgrade, so only those of kubelet-arg count.
kubelet_arguments() {
  if [ -z "$distribution" ]; then
    process=$(grep -lx kubelet "$root"/proc/[0-9]*/comm)
    [ -f "$process" ] && tr '\0' '\n' <"${process%comm}cmdline"
    return
  fi
  text=$(contents "$root/etc/rancher/$distribution/config.yaml" "$root/etc/rancher/$distribution"/config.yaml.d/*.y*ml) || return
  units=$(contents "$root/etc/systemd/system/$distribution"*.service) || return
  printf '%s\n' "$text" | tr -d "\"'[]\\r" | awk '{ sub(/(^| )#.*/, "") }
    /kubelet-arg/ && !/^ *kubelet-arg\+?:/ { exit 1 } /^ *[a-z0-9-]+\+?:( |$)/ { on = sub(/^ *kubelet-arg\+?:/, "") }
    on { for (i = 1; i <= NF; i++) if (i == 1 || $(i - 1) ~ /^-$|,$/) { word = $i; sub(/^-+/, "", word); sub(/,$/, "", word); print "--" word } }' || return
  printf '%s\n' "$units" | tr -d "\"'\\\\" | tr -s ' \t' '\n' | awk 'on || sub(/^--kubelet-arg=/, "") { sub(/^-+/, ""); print "--" $0 } { on = $0 == "--kubelet-arg" }'
}
kubelet_flags() {
  if ! arguments=$(kubelet_arguments); then echo 'kubelet-flags unknown' && return; fi
  echo 'kubelet-flags listed'
  # Only the values of these flags are printed.
  printf '%s\n' "$arguments" | awk 'function show() { if (name != "") print "kubelet-flag", name, value ~ /^[A-Za-z0-9=,]*$/ &&
      name ~ /^(cloud-provider|feature-gates|fail-swap-on|fail-cgroupv1|rotate-certificates)$/ ? value : "REDACTED" }
    /^--[a-z][a-z0-9_-]*(=|$)/ { show(); name = substr($0, 3); value = name; sub(/=.*/, "", name); gsub(/_/, "-", name); open = !sub(/^[^=]*=/, "", value); if (open) value = "true"; next }
    open { value = $0 } { open = 0 } END { show() }'
  grep -o -- '--[a-z][a-z0-9-]*=' "$root/var/lib/kubelet/kubeadm-flags.env" | sed 's/^--/kubeadm-flag /; s/=$//'
}

facts() {
  echo 'begin 1'
  echo "distribution ${distribution:-other}"
  if [ -e "$root/sys/fs/cgroup/cgroup.controllers" ]; then echo 'cgroup v2'; elif [ -d "$root/sys/fs/cgroup/cpu" ]; then echo 'cgroup v1'; else echo 'cgroup unknown'; fi
  swap=$(awk 'END { print NR == 1 ? "false" : NR ? "true" : "unknown" }' <"$root/proc/swaps")
  echo "swap ${swap:-unknown}"
  value=$(swap_at_boot); echo "swap-at-boot ${value:-unknown}"
  value=$(unattended_upgrades); echo "unattended-upgrades ${value:-unknown}"
  value=$(foreign_routing_rules); echo "networkd-manages-foreign-rules ${value:-unknown}"
  mounts
  kubelet_flags
  certificate kubelet-client "$kubelet_certificate"
  if [ "$distribution" ]; then
    static_pods "$data/agent/pod-manifests"
    certificates "$data/server/tls" serving-kube-apiserver client-kube-apiserver client-admin client-controller client-scheduler client-auth-proxy \
      server-ca client-ca request-header-ca etcd/client etcd/server-client etcd/peer-server-client etcd/server-ca etcd/peer-ca
    certificates "$data/agent" serving-kubelet client-kube-proxy
    kubeconfig kubelet "$data/agent/kubelet.kubeconfig"
    kubeconfig kube-proxy "$data/agent/kubeproxy.kubeconfig"
    kubeconfig kubectl "$root/etc/rancher/$distribution/$distribution.yaml"
  else
    static_pods "$root/etc/kubernetes/manifests"
    certificates "$root/etc/kubernetes/pki" apiserver apiserver-etcd-client apiserver-kubelet-client front-proxy-client ca front-proxy-ca \
      etcd/server etcd/peer etcd/healthcheck-client etcd/ca
    if absent "$root/etc/kubernetes/kubelet.conf"; then kubeconfig kubelet "$root/var/lib/kubelet/kubeconfig"; fi
    kubeconfig kubelet "$root/etc/kubernetes/kubelet.conf" kubelet.conf
    kubeconfig controller-manager "$root/etc/kubernetes/controller-manager.conf" controller-manager.conf
    kubeconfig scheduler "$root/etc/kubernetes/scheduler.conf" scheduler.conf
    kubeconfig kubectl "$root/etc/kubernetes/admin.conf" admin.conf
  fi
  echo end
}

main() {
  export LC_ALL=C
  root=${1%/}
  # kubectl debug mounts the node at /host.
  if [ $# = 0 ] && [ ! -d /run/systemd/system ] && [ -d /host/etc ]; then root=/host; fi
  if [ ! -d "$root/etc" ] || ! command -v awk >/dev/null; then echo "awk or $root/etc is missing" >&2 && return 1; fi
  distribution='' kubelet_certificate=$root/var/lib/kubelet/pki/kubelet-client-current.pem
  for name in k3s rke2; do
    if [ -d "$root/var/lib/rancher/$name/agent" ]; then
      distribution=$name data=$root/var/lib/rancher/$name kubelet_certificate=$root/var/lib/rancher/$name/agent/client-kubelet.crt
    fi
  done
  # The kubelet's certificate has the name of the Node, which can differ from the host name.
  node=$({ x509 "$kubelet_certificate" -subject | sed -n 's/.*system:node:\([a-z0-9.-]*\).*/\1/p' | grep . || cat "$root/proc/sys/kernel/hostname" || uname -n; } 2>/dev/null)
  # The last line counts the others, so that lost lines are noticed.
  facts 2>/dev/null | awk -v node="$node" '$0 == "end" { $2 = NR - 1 } { gsub("[^A-Za-z0-9._:/=, -]", "_"); $1 = $1; print "premortem-host", node, $0 }'
}

main "$@" </dev/null
