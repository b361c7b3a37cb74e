# shellcheck shell=bash disable=SC2154 # `premortem waves --emit shell` puts the settings above this line.
#
# Maintains the nodes of a cluster in waves. Before each wave, `premortem waves --next` waits until the cluster
# has recovered, simulates the wave, and prints its steps. `do_step` below says what each step does.
# The output of the work goes to a log for each node, in the state folder.
# Comments that begin with "premortem:" are for `premortem lint`.

# There is no `set -u`, because Bash before 4.4 takes an empty array for an unset variable.
set -eo pipefail

usage() {
  cat <<END
Usage: bash $0 [OPTION ...]

  --dry-run             check the cluster and the hosts, show the forecast, and change nothing
  --yes                 accept the harms of the forecast without a question
  --state FOLDER        keep the first snapshot and the record here (default: $state)
  --deadline TIME       start no wave that would end after this: 90m, 4h or '2027-01-09 05:00'
  --pause               tell the running maintenance to stop after its current wave
  --continue            continue a maintenance that has made no progress for days
  --skip NODE           go on without this node, and leave it as it is
  --amend               continue an unfinished maintenance with this script's work, on its nodes only
  --work-timeout TIME   stop a command of the work after this long: 90s, 30m or 2h
  --reboot-timeout TIME wait this long for a node to return from a reboot (default: 15m)
  --local-jobs N        the most commands of the work at once on this machine (default: $local_jobs)
  --start-over          abandon an unfinished maintenance, and maintain all nodes again
  --ssh-command WORDS   for example 'ssh -J bastion' (default: ${ssh_command[*]})
  --ssh-target PATTERN  for example 'ubuntu@%s.corp.example' (default: $ssh_target)
  --ssh-address TYPE    what %s stands for: name, InternalIP or ExternalIP (default: $ssh_address)

These are passed to premortem waves:
  --prepare --tolerate --max-wave --wait --settle --interval --check --alerts --accept --strict --verbose
A continued maintenance keeps --skip, --check, --alerts, --strict, --accept and both timeouts.
With --amend, the checks and the --accept that you give replace the earlier ones.

Exit status: 0 finished; 1 failed; 2 invalid usage; 3 the cluster has not recovered;
4 paused, or out of time. After 1, 3 or 4, run the script again to continue.
END
}

# Two ConfigMaps in kube-system: the lock lasts for one run, and the record until the maintenance has finished.
lock=premortem-maintenance
record=premortem-maintenance-record
holder="$(id -un)@$(uname -n) ${owner_pid:-$$}"
wait_seconds=900
ended=()
local_jobs=${local_jobs:-1}
# On a node, this folder has the name, the lock, the log and the status of the last job. A reboot empties it.
job_folder=/run/premortem-work
drain_options=(--ignore-daemonsets --delete-emptydir-data --timeout=15m)
# Each check of a host starts premortem, which reads the whole snapshot.
host_checks_at_once=4
# shellcheck disable=SC2016 # NODE is set on the host.
read_host='sh -s / "$NODE"'

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

refuse() {
  echo "$1. Nothing was changed. See --help." >&2
  exit 2
}

# `mapfile` needs Bash 4. Without it, the first wave would fail after the maintenance has begun.
[[ $BASH_VERSION != [1-3].* ]] || refuse "This script needs Bash 4 or later, and this is Bash $BASH_VERSION" # premortem: skip

now() { date -u +%FT%TZ; }

digest() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1; }

# Adds a line to the record for the change ticket. The terminal may be gone.
log() {
  # premortem: skip
  {
    local line
    line="$(now) $1"
    echo "$line" >>"$folder/record.txt" || return
    cat <<<"$line" 2>/dev/null || true
  }
}

stop() {
  log "Failed: $1" >&2
  exit 1
}

# Repeats a command until it succeeds, which also carries a request through an outage of the API server.
retry() {
  local end=$(($(date +%s) + wait_seconds))
  until "$@"; do
    [ "$(date +%s)" -lt "$end" ] || return 1
    sleep 5
  done
}

# The same for $1 seconds.
retry_for() {
  local wait_seconds=$1
  retry "${@:2}"
}

seconds_in() {
  case $1 in *h) echo $((${1%h} * 3600)) ;; *m) echo $((${1%m} * 60)) ;; *) echo "${1%s}" ;; esac
}

reboot_seconds() { seconds_in "${reboot_timeout:-$wait_seconds}"; }

# SIGKILL ends the script or the playbook, but not the processes that it has started.
is_owner_alive() { kill -0 "${owner_pid:-$$}" 2>/dev/null; }

node_field() { kubectl get node "$1" --request-timeout=10s -o "jsonpath={$2}"; }
configmap_field() { kubectl -n kube-system get configmap "$1" --ignore-not-found --request-timeout=30s -o "jsonpath={$2}"; }
delete_configmap() { kubectl -n kube-system delete configmap "$1" --ignore-not-found --request-timeout=30s >/dev/null; }

# --- Arguments ---

parse_arguments() {
  local gate_wait=15m
  dry_run=false assume_yes=false pause=false start_over=false deadline='' gate_options=() accept_options=() accepted=()
  amend=false work_timeout='' reboot_timeout='' checks=() skips=() progress=()
  while [ $# -gt 0 ]; do
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
      -h | --help) usage && exit ;;
      --dry-run) dry_run=true ;;
      --yes) assume_yes=true ;;
      --pause) pause=true ;;
      --start-over) start_over=true ;;
      --prepare) options+=("$1") ;;
      --amend) amend=true ;;
      --strict) checks+=("$1") ;;
      --continue | --verbose) gate_options+=("$1") ;;
      *)
        case $1 in
          --state) state=$2 ;;
          --deadline) deadline=$2 ;;
          --ssh-command) read -r -a ssh_command <<<"$2" ;;
          --ssh-target) ssh_target=$2 ;;
          --ssh-address) ssh_address=$2 ;;
          --max-wave) max_wave=$2 ;;
          --wait) gate_wait=$2 ;;
          --tolerate) options+=("$1" "$2") accepted+=("$1 $2") ;;
          --accept) accept_options+=("$1=$2") ;;
          --work-timeout) work_timeout=$2 ;;
          --reboot-timeout) reboot_timeout=$2 ;;
          --local-jobs) local_jobs=$2 ;;
          --skip) skips+=("$1=$2") ;;
          --check | --alerts) checks+=("$1=$2") ;;
          --settle | --interval) gate_options+=("$1" "$2") ;;
          *) refuse "Unknown argument $1" ;;
        esac
        # `--state --dry-run` must not start a real run.
        case $2 in '' | --*) refuse "$1 needs a value" ;; esac
        shift
        ;;
    esac
    shift
  done
  case $ssh_target in *%s*) ;; *) refuse '--ssh-target needs %s in place of the node' ;; esac
  case $ssh_address in name | InternalIP | ExternalIP) ;; *) refuse '--ssh-address takes name, InternalIP or ExternalIP' ;; esac
  [[ $work_timeout =~ ^([1-9][0-9]*[smh])?$ ]] || refuse '--work-timeout takes a duration such as 30m'
  [[ $reboot_timeout =~ ^([1-9][0-9]*[smh])?$ ]] || refuse '--reboot-timeout takes a duration such as 30m'
  [[ $local_jobs =~ ^[1-9][0-9]*$ ]] || refuse '--local-jobs takes a number from 1'
  gate_options+=(--wait "$gate_wait")
  [ -z "$leave_balancer$join_balancer" ] || work_options+=("--leave-balancer=$leave_balancer" "--join-balancer=$join_balancer")
  state_work 0
  request=("${stated[@]}" "${work_options[@]}" "${options[@]}" --local-jobs "$local_jobs")
  [ -z "$max_wave" ] || request+=(--max-wave "$max_wave")
}

# Sets `stated` to the options that state the work, without its first $1 commands.
state_work() {
  local index
  stated=()
  for index in "${!work[@]}"; do
    [ "$index" -ge "$1" ] || continue
    stated+=("${work_places[index]:---run}=${work[index]}")
    [ -z "${work_reboots[index]}" ] || stated+=("--reboots=${work_reboots[index]}")
  done
}

# Prints the deadline in seconds since 1970, or nothing if there is none.
deadline_seconds() {
  local seconds
  [ -n "$deadline" ] || return 0
  if [[ $deadline =~ ^(([0-9]+)h)?(([0-9]+)m)?$ ]]; then
    seconds=$(($(date +%s) + 10#0${BASH_REMATCH[2]} * 3600 + 10#0${BASH_REMATCH[4]} * 60))
  elif [[ $deadline != *:* ]] || ! seconds=$(date -d "$deadline" +%s 2>/dev/null); then
    refuse "--deadline takes a duration such as 90m, or with GNU date a time, not $deadline"
  fi
  [ "$seconds" -gt "$(date +%s)" ] || refuse "The deadline $deadline has passed"
  echo "$seconds"
}

# --- Reaching a node ---

# Prints $1 as one word for the shell at the other end of ssh.
quote() {
  local text quote="'" escaped="'\\''"
  # Within double quotes, Bash before 4.3 would keep the quotes around the replacement (compat42 in bash(1)).
  text=${1//"$quote"/"$escaped"}
  printf "'%s'" "$text"
}

# The addresses are listed in advance, because the API server may be down when one is needed.
note_addresses() {
  [ "$ssh_address" != name ] || return 0
  local address="{.status.addresses[?(@.type==\"$ssh_address\")].address}"
  kubectl get nodes -o "jsonpath={range .items[*]}{.metadata.name} $address{\"\\n\"}{end}" >"$folder/addresses"
}

# Runs the command $2 in Bash, as root, on the host $1, with the file $3 or nothing as its input. This is the only way in which the script reaches a host.
on_host() {
  local address=''
  [ "$ssh_address" = name ] || address=$(awk -v host="$1" '$1 == host { print $2 }' "$folder/addresses") # premortem: skip
  "${ssh_command[@]}" -o ConnectTimeout=10 -o ServerAliveInterval=10 "${ssh_target//"%s"/${address:-$1}}" \
    "sudo -n env NODE=$(quote "$1") bash -c $(quote "$2")" <"${3:-/dev/null}"
}

# Runs the command $1 for the current step: on its host, or on this machine if the host is "-".
run() {
  if [ "$host" = - ]; then NODE=$node bash -c "$1"; else on_host "$host" "$1"; fi
}

# --- Work on a node, as a job that outlives the connection ---
# The file NODE.job of the state folder has the name of a job from before its start until its status has arrived.

# Runs on the node, and starts the command from $2 on as the job $1. A job holds the lock until it has stored its status.
start_job() (
  { mkdir -m 700 "$job_folder" 2>/dev/null || [ -d "$job_folder" ]; } && exec 9>>"$job_folder/lock" || exit
  # The message fails if the connection has ended during the wait.
  flock -n 9 || { flock 9 && echo 'premortem: earlier work has ended.' >&2; } || exit
  ! grep -qsxF "$1" "$job_folder/name" || exit 0
  rm -f "$job_folder"/{status,log} && : >"$job_folder/log" && echo "$1" >"$job_folder/name" || exit
  # Without job control, the command would ignore SIGINT.
  set -m
  # shellcheck disable=SC2016 # The new shell expands these.
  setsid bash -c '"$@" 9>&- 2>&1 | cat; echo "${PIPESTATUS[0]}" >"$0/status"' "$job_folder" "${@:2}" </dev/null >>"$job_folder/log" 2>&1 &
)

# Runs on the node, and ends the command from $2 on with status 124 after $1 seconds.
# A job lasts while a background process holds its output, so the limit includes the reader of that output.
limit_job() {
  local status=0
  # shellcheck disable=SC2016 # The new shell expands these.
  timeout -k 30 "$1" bash -c 'trap : TERM; "$@" 2>&1 | { trap "" TERM; cat; }; exit "${PIPESTATUS[0]}"' bash "${@:2}" || status=$?
  [ $status != 137 ] || [ $SECONDS -lt "$1" ] || status=124
  return $status
}

# Runs on the node, and prints the log and then the status of the job $1. A job that a reboot has ended has the status of a broken connection.
follow_job() {
  local status=''
  if grep -qsxF "$1" "$job_folder/name"; then
    {
      until flock -ns 9; do cat && sleep 0.5 || return; done
      cat
      ! grep -qsxF "$1" "$job_folder/name" || status=$(cat "$job_folder/status")
    } <"$job_folder/log" 9<"$job_folder/lock" >&2
  fi
  echo "job-status=${status:-255}"
}

# Prints one line of Bash that defines the function $1 on a node, and calls it for the job of that node.
job_call() {
  local name
  read -r name _ <"$folder/$node.job"
  printf 'job_folder=%q; eval %q;' "$job_folder" "$(declare -f "$1")"
  printf ' %q' "$1" "$name" "${@:2}"
}

# Whether the current step runs as a job. The commands of an upgrade have the verb `run`.
is_job() { [[ $verb =~ ^(work|run)$ && $host != - && $host == "$node" ]]; }

# Notes the job of the current step, and prints the command that starts it.
# Work that has succeeded since an interruption keeps its name, so the node does not start it again.
prepare_job() {
  local key name='' command=(bash -c "$detail") reboots=never
  if [ "$verb" = work ]; then
    command=(bash -c "${work[${detail% *} - 1]}") reboots=${detail#* }
    key=$(echo "$detail ${command[*]}" | digest)
    name=$(grep -so "^$key-[0-9-]*" "$folder/$node.succeeded") || true
    [ -z "$work_timeout" ] || command=(bash -c "$(declare -f limit_job); limit_job \"\$@\"" bash "$(seconds_in "$work_timeout")" "${command[@]}")
  fi
  [ -s "$folder/$node.job" ] || echo "${name:-${key:-run}-$(date +%s)-$RANDOM} $reboots" >"$folder/$node.job" || return
  rm -f "$folder/$node.succeeded"
  job_call start_job "${command[@]}"
}

# Follows the job of the node, after the command $1. Sets `status`, or fails if the connection ends first.
read_job() {
  local answer
  answer=$(on_host "$node" "${1:-:}; $(job_call follow_job)" 2>>"$folder/$node.log") || true
  is_owner_alive || exit 1
  [[ $answer =~ job-status=([0-9]+) ]] && status=${BASH_REMATCH[1]}
}

has_job_ended() { read_job || { has_rebooted && status=255; }; }

shuts_down() { grep -q ' shutdown$' "$folder/$node.job"; }

# Prints how long the host of a job may be unreachable. If the job shuts it down, it then counts as off.
reconnect_seconds() { if shuts_down; then echo 60; else reboot_seconds; fi; }

# Sets `status` once the job of the node has ended, however often the connection breaks.
await_job() {
  local tried_at reached_at=$SECONDS
  status=255
  until tried_at=$SECONDS && has_job_ended; do
    # An attempt that outlasts the timeouts of ssh and kubectl was connected.
    [ $((SECONDS - tried_at)) -lt 60 ] || reached_at=$SECONDS
    if [ $((SECONDS - reached_at)) -ge "$(reconnect_seconds)" ]; then
      shuts_down || stop "the connection to $node is lost, and its work may still run. See $folder/$node.log."
      return 0
    fi
    sleep 5
  done
}

run_as_job() {
  local start status
  start=$(prepare_job) || return
  if ! read_job "$start"; then
    log "$node: the connection has ended; waiting for the work or the reboot"
    await_job
  fi
  rm "$folder/$node.job"
  return "$status"
}

# Prints a step for each job that an interrupted run has left behind. Fails if there is none.
steps_for_jobs() {
  local file name
  merge_with skips
  for file in "$folder"/*.job; do
    name=$(basename "$file" .job)
    [[ ! -s $file || " ${merged[*]} " == *" --skip=$name "* ]] || echo "await-job $name $name -"
  done | grep .
}

# If the job never began, or a reboot has ended it, the mark and the boot ID of the node decide what follows.
await_earlier_job() {
  local status
  log "$node: waiting for the work of an earlier run"
  await_job
  if [ "$status" = 0 ]; then mv "$folder/$node.job" "$folder/$node.succeeded" && return; fi
  rm "$folder/$node.job"
  ! is_cut_off "$status" || return 0
  show_log
  fail_work "the work of an earlier run exited with status $status on $node."
}

# --- Work on this machine ---

# Runs the command $1 without input. It ends with this run, or with status 124 at the timeout.
# timeout(1) would move it to a process group that neither Ctrl-C nor the terminal reaches.
run_locally() (
  local process end=''
  [ -z "$work_timeout" ] || end=$((SECONDS + $(seconds_in "$work_timeout")))
  trap 'end_processes $(jobs -pr); exit 130' HUP INT TERM
  NODE=$node bash -c "$1" </dev/null >>"$folder/$node.log" 2>&1 &
  process=$!
  while kill -0 $process 2>/dev/null; do
    if ! is_owner_alive || [[ -n $end && $SECONDS -gt $end ]]; then
      end_processes $process
      retry_for 30 have_exited "${ended[@]}" || kill -KILL "${ended[@]}" 2>/dev/null
      exit 124
    fi
    sleep 0.2
  done
  wait $process
)

have_exited() {
  local process
  for process; do ! kill -0 "$process" 2>/dev/null || return; done
}

# --- Before the first wave ---

check_cluster() {
  local uid
  [ "${is_masked:-}" != true ] || fail 'A credential in the settings is masked. Put it back, and remove the setting is_masked.'
  if [ -n "$cluster_uid" ]; then
    uid=$(kubectl get "$cluster_object" --ignore-not-found -o 'jsonpath={.metadata.uid}') ||
      fail 'Cannot read the cluster.' "If a run was killed while it had stopped an API server, $state/*/on-abort has the command that starts it."
    [ "$uid" = "$cluster_uid" ] || fail "The current context is not the cluster $cluster_name."
  else
    kubectl get nodes "${nodes[@]}" >/dev/null || fail "The current context does not have the nodes of the cluster $cluster_name."
    echo "The context is $(kubectl config current-context). Only the names of its nodes show that it is $cluster_name."
  fi
}

# The lock of a process that no longer runs on this machine is taken over.
take_lock() {
  local other
  other=$(configmap_field $lock .data.holder)
  if [ "${other% *}" = "${holder% *}" ] && [ ! -e "/proc/${other##* }" ] && ! ps -p "${other##* }" >/dev/null 2>&1; then
    release_lock "$other"
  fi
  kubectl -n kube-system create configmap $lock --from-literal "holder=$holder" >/dev/null ||
    fail "Cannot take the lock${other:+ of $other}. If no maintenance is running: kubectl -n kube-system delete configmap $lock"
}

release_lock() { [ "$(configmap_field $lock .data.holder)" != "$1" ] || delete_configmap $lock; }

# This also notices a change of the current context.
check_lock() { [ "$(retry configmap_field $lock .data.holder)" = "$holder" ] || stop 'the lock is lost.'; }

work_digest() { printf '%s\0' "${nodes[@]}" -- "${work_options[@]}" -- "${stated[@]#--run=}" | digest; }

# Sets `merged` to the words in the file $1 of the state folder, followed by those of the other arguments that the file lacks.
merge_with() {
  local word known
  merged=()
  [ ! -e "$folder/$1" ] || while IFS= read -r -d '' word; do [ -z "$word" ] || merged+=("$word"); done <"$folder/$1"
  for word in "${@:2}"; do
    for known in "${merged[@]}"; do [ "$known" != "$word" ] || continue 2; done
    merged+=("$word")
  done
}

# Adds the options of earlier runs that the steps need. A new timeout replaces the earlier one.
recall_step_options() {
  merge_with accepts "${accept_options[@]}"
  if ! $amend || [ ${#accept_options[@]} -eq 0 ]; then accept_options=("${merged[@]}"); fi
  merge_with work-timeout
  work_timeout=${work_timeout:-${merged[0]}}
  merge_with reboot-timeout
  reboot_timeout=${reboot_timeout:-${merged[0]}}
}

# Adds what earlier runs of this maintenance have chosen and measured.
recall() {
  local selection=nodes
  ! ${is_amended:-false} || selection=amended-nodes
  merge_with $selection
  [ ! -e "$folder/$selection" ] || nodes=("${merged[@]}")
  recall_step_options
  merge_with skips "${skips[@]}"
  skips=("${merged[@]}")
  merge_with checks "${checks[@]}"
  if ! $amend || [ ${#checks[@]} -eq 0 ]; then checks=("${merged[@]}"); fi
  progress=(--pace "$(pace)")
  $dry_run || progress+=(--record "$folder/record.txt")
}

remember() { (umask 077 && printf '%s\0' "${@:2}" >"$folder/$1"); }

# Prints how long the finished waves took, as a percentage of their estimates.
pace() {
  [ -s "$folder/durations" ] || { echo 100 && return; }
  awk '{ estimated += $1; real += $2 } END { print int(100 * real / estimated) + 1 }' "$folder/durations"
}

node_marks() { kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations.premortem\.dev/maintenance}{"\n"}{end}'; }

begun_nodes() { node_marks | awk '$2 == "started" || $2 == "rebooting" { printf " %s", $1 }'; }

node_names() { kubectl get nodes "$@" --ignore-not-found -o name | cut -d / -f 2; }

# An amended maintenance has only the nodes that both it and this script select.
narrow_nodes() {
  local name earlier own shared=()
  merge_with nodes
  if [ "${merged[*]}" = "${nodes[*]}" ]; then remember amended-nodes "${nodes[@]}" && return; fi
  earlier=$(node_names "${merged[@]}")
  own=$(node_names "${nodes[@]}")
  for name in $own; do
    if grep -qxF "$name" <<<"$earlier" && grep -qF "\"$name\"" "$folder/before.json"; then
      shared+=("$name")
    else
      echo "$name is no node of this maintenance, and is left out." >&2
    fi
  done
  [ ${#shared[@]} -gt 0 ] || refuse 'This script has no node of the unfinished maintenance'
  merge_with skips "${skips[@]}"
  for name in $(begun_nodes); do
    [[ " ${shared[*]} ${merged[*]#--skip=} " == *" $name "* ]] ||
      fail "$name is unfinished, and this script leaves it out. Generate a script with it from $folder/before.json, or add --skip $name."
  done
  remember amended-nodes "${shared[@]}"
}

# A mark counts the parts of the work that its node has had, so other parts could repeat a reboot or leave one out.
check_amendment() {
  local name
  merge_with parts
  [ "${merged[*]}" != "${#work[@]} ${work_options[*]}" ] || return 0
  merge_with skips "${skips[@]}"
  for name in $(node_marks | awk '$2 == "rebooting" || ($2 == "started" && $3 != "step=0") { print $1 }'); do
    [[ " ${merged[*]} " == *" --skip=$name "* ]] ||
      fail "$name is in the middle of the earlier work. Keep the number of commands and --reboot as they were, or add --skip $name."
  done
}

# Prints "HOST COMMAND" for each command that starts what the abandoned maintenance has left stopped.
abandoned_stops() {
  local file
  $start_over && ! $dry_run || return 0
  file=$state/$(configmap_field $record .data.id)/on-abort
  [ ! -e "$file" ] || sed -n 's/^retry [^ ]* //p' "$file"
}

# The new first snapshot must not take a stopped API server for normal.
restore_abandoned() {
  local host command
  while read -r host command; do
    echo "Starting what the abandoned maintenance has stopped on $host: $command"
    on_host "$host" "$command" || fail "That failed. Run it as root on $host."
    retry kubectl wait "node/$host" --for=condition=Ready --timeout=30s || fail "$host is not Ready."
  done < <(abandoned_stops)
}

# Stops because of an unfinished maintenance. $1 says what is wrong, and $2 how to continue that maintenance.
unfinished() {
  fail "$1" "To continue it, $2." \
    'To abandon it, repair and uncordon its nodes, and add --start-over. That takes the present state as healthy, and maintains all nodes again.'
}

# Sets `id` and `folder` to those of the unfinished maintenance of the cluster, or of a new one.
find_maintenance() {
  local about marks
  id='' is_new=false is_amended=false
  own_digest=$(work_digest)
  $start_over || id=$(configmap_field $record .data.id)
  if [ -n "$id" ]; then
    [[ $id =~ ^[0-9A-Za-z-]+$ ]] || unfinished "The ConfigMap kube-system/$record has an invalid id." 'restore that id'
    folder=$state/$id
    about="The maintenance $id ($(configmap_field $record .data.work)) is unfinished"
    if [ "$(configmap_field $record .data.workDigest)" != "$own_digest" ]; then
      $amend || unfinished "$about, and has other work or other nodes." 'run its own script, or add --amend to give its remaining nodes this work'
      is_amended=true
    fi
    if [ ! -e "$folder/before.json" ] || [ "$(digest <"$folder/before.json")" != "$(configmap_field $record .data.snapshotDigest)" ]; then
      unfinished "$about, and $state does not have its first snapshot." \
        "pass its state folder with --state; it was $(configmap_field $record .data.state)"
    fi
    if $is_amended; then
      check_amendment
      narrow_nodes
    fi
    return
  fi
  ! $amend || refuse '--amend needs an unfinished maintenance'
  if ! $start_over; then
    marks=$(begun_nodes)
    [ -z "$marks" ] || unfinished "An earlier maintenance has not finished these nodes:$marks." 'run its own script or playbook'
    [ ! -e "$state/before.json" ] || unfinished "$state has the first snapshot of an unfinished maintenance." 'run its own script or playbook'
  fi
  id=$(date -u +%Y%m%d-%H%M%S)-$RANDOM is_new=true
  if $dry_run; then folder=$(mktemp -d); else folder=$state/$id; fi
  mkdir -p "$folder"
}

# One simulation of the first snapshot gives the text that you agree to, and the JSON that limits each wave.
show_forecast() {
  local forecast=$folder/forecast name
  recall
  for name in "${skips[@]#--skip=}"; do
    grep -qsF "\"$name\"" "$forecast.json" || kubectl get node "$name" >/dev/null || refuse "--skip names no node: $name"
  done
  ! $is_amended || forecast=$folder/amended
  ! $is_new || premortem collect "${collect_options[@]}" -o "$folder/before.json"
  if $is_new || $is_amended; then
    premortem waves "${nodes[@]}" "${request[@]}" --current "$folder/before.json" --verbose \
      -f json -o "$forecast.json" -f pretty -o "$forecast.txt" || [ $? -eq 1 ]
  else
    echo "Continuing the maintenance $id. This was its forecast:"
  fi
  cat "$forecast.txt"
  grep -q '^  "mayStart": true' "$forecast.json" || fail 'The maintenance may not start, for the reason above. No node was changed.'
  if $dry_run && $is_new; then
    gate_options=(--current "$folder/before.json" --quiet) checks=()
    next_steps | describe_steps
  fi
}

# Prints the steps of `waves --next` as sentences and commands.
describe_steps() {
  local verb node host detail place
  while read -r verb node host detail; do
    # The steps for a member of a load balancer are shown as for one that is enabled.
    if [ "$verb" = if-member ]; then
      [[ ${detail#* } == enabled* ]] || continue
      read -r _ _ verb node host detail <<<"$detail"
    fi
    place="On $host, as root"
    [ "$host" != - ] || place='On this machine'
    case $verb in
      wave) printf '\n%s\n' "The first wave is ${detail#* }, and takes about $(((${detail%% *} + 59) / 60))m. Its steps:" && continue ;;
      cordon | uncordon) detail="kubectl $verb $node" ;;
      drain) detail="kubectl drain $node ${drain_options[*]}" ;;
      work) detail="$place, with NODE=$node: ${work[${detail% *} - 1]}" ;;
      leave) detail="$place, with NODE=$node: $leave_balancer" ;;
      join) detail="$place, with NODE=$node: $join_balancer" ;;
      run | reboot) detail="$place: $detail" ;;
      retry) detail="$place, until it succeeds: $detail" ;;
      on-abort) detail="If the run fails from here on, on $node: $detail" ;;
      ask) detail="Ask you: $detail" ;;
      ask-member) detail="Ask you: ${detail#* }" ;;
      note-member) detail="$place, to note whether somebody else has disabled the member: ${detail#*; }" ;;
      mark) detail="Mark $node as ${detail%% *}." ;;
      identify) detail="Note the boot ID and the containers of $node." ;;
      check-cordoned) detail="Check that $node is still cordoned." ;;
      check-boot) detail="Check that $node will come back from a reboot." ;;
      check-host | await-reboot) detail="If $node reboots, wait for its new boot ID." ;;
      await-pod-statuses) detail="If $node has rebooted, wait until its kubelet has reported its pods again." ;;
      end | restored | member-restored | together | gather) continue ;;
    esac
    printf '  %s\n' "$detail"
  done
}

selected_nodes() { kubectl get nodes "${nodes[@]}" -o name | cut -d / -f 2 | grep -vxF "$(printf '%s\n' / "${skips[@]#--skip=}")"; }

# A continued maintenance may find a node rebooting, so only a new one checks all nodes.
check_access() {
  local name names
  $is_new && $uses_ssh || return 0
  names=$(selected_nodes)
  for name in $names; do
    on_host "$name" true ||
      fail "Cannot run Bash as root on $name. That needs ssh, and sudo without a password: see the --ssh options in --help."
  done
}

save_host_script() { [ -e "$folder/host-facts.sh" ] || premortem collect --host-script -o "$folder/host-facts.sh"; }

# Prints the facts of the host $1, which include what differs at its next boot. The host script changes nothing.
host_facts() { save_host_script && on_host "$1" "$read_host" "$folder/host-facts.sh"; }

# Says whether the hosts in the file $1.facts will come back. With another ending, the file would be read as a part of the cluster.
# The other arguments select the nodes, and state the work before their reboot.
judge_hosts() { premortem waves "${@:2}" "${options[@]}" "${accept_options[@]}" --current "$folder/before.json" --check-hosts "$folder/$1.facts"; }

# The operator accepts these warnings with the forecast, so that later only an error or a new warning stops the run.
judge_all_hosts() {
  local names
  echo
  mapfile -t names < <(selected_nodes)
  judge_hosts hosts "${names[@]}" "${work_options[@]}" "${stated[@]}" --save-warnings "$folder/host-warnings" | tee "$folder/hosts-check.txt" ||
    fail 'The maintenance may not start, for the reason above. No node was changed.'
}

check_hosts() {
  local name
  $is_new && ${checks_hosts:-false} || return 0
  for name in $(selected_nodes); do
    host_facts "$name" || fail "The host script failed on $name."
  done >"$folder/hosts.facts"
  judge_all_hosts
}

# Records a new maintenance in the cluster, once the operator has agreed to its forecast.
start_maintenance() {
  : "${own_digest:=$(work_digest)}"
  recall
  if $is_new; then
    printf '%s\n' "Maintenance $id of the cluster $cluster_name" '' 'The accepted forecast:' '' "$(cat "$folder/forecast.txt")" '' >"$folder/record.txt"
    [ ! -e "$folder/hosts-check.txt" ] || cat "$folder/hosts-check.txt" >>"$folder/record.txt"
    if $start_over; then
      [ ! -e "$state/before.json" ] || mv "$state/before.json" "$folder/abandoned.json"
      kubectl annotate nodes --all premortem.dev/maintenance- >/dev/null
      delete_configmap $record
    fi
    kubectl -n kube-system create configmap $record --from-literal "id=$id" --from-literal "started=$(now)" \
      --from-literal "work=$summary" --from-literal "workDigest=$own_digest" \
      --from-literal "snapshotDigest=$(digest <"$folder/before.json")" \
      --from-literal "state=${holder% *}:$(cd "$state" && pwd)" >/dev/null
  elif ${is_amended:-false}; then
    amend_maintenance
  fi
  remember nodes "${nodes[@]}"
  remember parts "${#work[@]} ${work_options[*]}"
  remember checks "${checks[@]}"
  remember skips "${skips[@]}"
  remember accepts "${accept_options[@]}"
  remember work-timeout "$work_timeout"
  remember reboot-timeout "$reboot_timeout"
  forget_failures
  echo "$end_time" >"$folder/deadline"
  log "Run by ${holder% *}$($assume_yes && echo ', with --yes')${deadline:+, with the deadline $deadline}."
  log "Version: $(premortem --version)"
  log "Options: ${options[*]} ${gate_options[*]} ${checks[*]%%=*} --local-jobs $local_jobs${max_wave:+ --max-wave $max_wave}${work_timeout:+ --work-timeout $work_timeout}${reboot_timeout:+ --reboot-timeout $reboot_timeout}"
  accepted+=("${accept_options[@]/=/ }")
  [ ${#accepted[@]} -eq 0 ] || log "Also accepted: ${accepted[*]}"
  [ ${#skips[@]} -eq 0 ] || log "Skipped: ${skips[*]#--skip=}"
}

# The first snapshot stays the baseline, and the finished nodes keep the earlier work.
amend_maintenance() {
  log 'Amended: only the remaining nodes of this forecast are maintained, with its work.'
  cat "$folder/amended.txt" >>"$folder/record.txt"
  mv "$folder/amended.txt" "$folder/forecast.txt"
  mv "$folder/amended.json" "$folder/forecast.json"
  kubectl -n kube-system patch configmap $record --type merge -p \
    "$(kubectl create configmap $record --dry-run=client -o json --from-literal "work=$summary" --from-literal "workDigest=$own_digest" -n kube-system)" >/dev/null
}

# --- The steps of a wave ---

# Prints the steps of the next wave, or nothing if all nodes are done.
next_steps() {
  if [ -s "$folder/on-abort" ]; then steps_on_abort && return; fi # premortem: skip
  if steps_for_jobs; then return; fi # premortem: skip
  recall # premortem: skip
  premortem waves "${nodes[@]}" "${request[@]}" --next --maintenance "$id" --since "$folder/before.json" --forecast "$folder/forecast.json" \
    --steps-version "${steps_version:-1}" "${gate_options[@]}" "${accept_options[@]}" "${checks[@]}" "${skips[@]}" "${progress[@]}"
}

# Prints the steps that restore what a failed or interrupted run has left stopped. A skipped node may not answer.
steps_on_abort() {
  # premortem: skip
  {
    forget_failures
    merge_with skips
    awk -v skips=" ${merged[*]} " '!index(skips, " --skip=" $2 " ")' "$folder/on-abort" && echo 'restored - - -'
  }
}

# $1 is the forecast duration of the wave in seconds. With 0, the steps only finish nodes that have returned.
begin_wave() {
  local end reason='' seconds=$(($1 * $(pace) / 100))
  check_lock
  end=$(cat "$folder/deadline")
  [ -z "$end" ] || [ $(($(date +%s) + seconds)) -le "$end" ] || reason="the next wave takes about $(((seconds + 59) / 60))m, and would end after the deadline"
  [ -z "$(retry configmap_field $lock '.metadata.annotations.premortem\.dev/pause')" ] || reason='a pause was requested'
  if [ -n "$reason" ] && [ "$1" -gt 0 ]; then
    log "Paused: $reason."
    exit 4
  fi
  retry note_addresses
  echo "$2" >"$folder/wave"
  echo "$1 $(date +%s)" >"$folder/begun"
  log "Wave: $2"
}

end_wave() {
  local estimate start
  if [ -s "$folder/failed" ]; then
    paste -sd ' ' "$folder/failed" >"$folder/wave"
    stop "the maintenance of $(cat "$folder/wave"). Any other node of the wave has finished."
  fi
  read -r estimate start <"$folder/begun"
  # The estimate includes the minute for which the gate waits afterwards.
  [ "$estimate" -eq 0 ] || echo "$estimate $(($(date +%s) - start + 60))" >>"$folder/durations"
  rm -f "$folder/wave"
}

# Records in an annotation how far the node is, so that a later run can continue there.
mark() {
  local value=$1
  case $1 in
    rebooting*) value="rebooting $(cat "$folder/$node.boot-id") ${1#* }" ;;
    done | upgraded) value="$1 $(now)" ;;
  esac
  retry kubectl annotate --overwrite node "$node" "premortem.dev/maintenance=$value maintenance=$id" >/dev/null || return
  echo "$1" >"$folder/$node.mark"
  case $1 in 'started step=0' | done) log "$node: has the kernel $(node_field "$node" .status.nodeInfo.kernelVersion)" ;; esac
  log "$node: $1"
}

# Prints the IDs of the containers of the node that match the JSONPath subscript $1.
container_ids() {
  kubectl get pods --all-namespaces --field-selector "spec.nodeName=$node,status.phase!=Failed,status.phase!=Succeeded" \
    --request-timeout=30s -o "jsonpath={.items[*].status.containerStatuses[$1].containerID}"
}

# Notes the boot ID and the containers of the node. The host must have the same: otherwise ssh leads to another machine, which is not drained.
identify() {
  local boot_id containers
  containers=$(retry container_ids '*') || return
  boot_id=$(retry node_field "$node" .status.nodeInfo.bootID) || return
  [ -n "$boot_id" ] || stop "$node reports no boot ID."
  echo "$boot_id" >"$folder/$node.boot-id" || return
  [ "$host" = - ] || [ "$(run "$1")" = "$boot_id" ] ||
    stop "the host of $node did not answer with the boot ID of that node. It is unreachable, still runs earlier work, has a shutdown pending, or is another machine."
  echo "$boot_id $containers" >>"$folder/$node.containers"
}

check_cordoned() {
  check_lock
  [ "$(retry node_field "$node" .spec.unschedulable)" = true ] || stop "$node is no longer cordoned."
}

# Stops while the node still runs, if it would not come back from the reboot in command $1 of the work, or after the last command.
check_boot() {
  local stated
  state_work $(($1 - 1))
  [ ! -e "$folder/host-warnings" ] || stated+=(--known-warnings "$folder/host-warnings")
  host_facts "$node" >"$folder/$node.facts" || return
  in_slot checks $host_checks_at_once judge_hosts "$node" "$node" --reboot "${stated[@]}" | tee -a "$folder/record.txt" ||
    stop "$node was not rebooted, for the reason above."
}

# After a failure of the work, a reboot by hand must not count as that work.
fail_work() {
  [ ! -e "$folder/$node.mark" ] || sed -n "s/^rebooting/mark $node - started/p" "$folder/$node.mark" >>"$folder/on-abort"
  stop "$1"
}

# A shutdown ends a command with SIGHUP or SIGTERM, or breaks the connection.
is_cut_off() { [[ $1 =~ ^(129|143|255)$ ]]; }

show_log() { printf '%s\n' "The end of $folder/$node.log:" "$(tail -n 20 "$folder/$node.log")" >&2; }

run_attached() { run "$1" >>"$folder/$node.log" 2>&1; }

# Runs a command that premortem has chosen.
run_own() {
  log "${host/#-/This machine}: $1"
  # premortem: skip
  if is_job; then
    run_as_job && return
    show_log
    return 1
  fi
  run "$1"
}

# Runs the command $2, which the record calls $1. $3 is "never" unless the command may take the host down.
run_work() {
  local status=0 runner=run_attached
  if [ "$host" = - ]; then runner=run_locally; elif is_job; then runner=run_as_job; fi # premortem: skip
  log "$node: running $1"
  "$runner" "$2" || status=$?
  # premortem: skip
  {
    is_owner_alive || exit 1
    echo "$status $1" >"$folder/$node.result"
    [ $status != 0 ] || return 0
    # `await_return` then demands a reboot.
    if is_cut_off $status && [ "$3" != never ]; then return 0; fi
    show_log
    echo "This command failed: $2" >&2
    [ -z "$work_timeout" ] || [ $status != 124 ] || fail_work "$1 took longer than $work_timeout on $node."
    fail_work "$1 exited with status $status on $node."
  }
}

has_rebooted() {
  boot_id=$(node_field "$node" .status.nodeInfo.bootID) && [ "$boot_id" != "$(cat "$folder/$node.boot-id")" ]
}

# Waits until the node reports a new boot ID. With a host, the command $1 first asks it whether it reboots at all.
await_return() {
  local status name boot_id
  read -r status name <"$folder/$node.result"
  if [ "$host" != - ] && [ "$(run "$1")" = "$(cat "$folder/$node.boot-id")" ]; then
    [ "$status" = 0 ] || fail_work "$name ended with status $status on $node, which has not rebooted."
    return 0
  fi
  if ! retry_for "$(reboot_seconds)" has_rebooted; then
    [ "$(node_field "$node" '.status.conditions[?(@.type=="Ready")].status')" != True ] || fail_work "$node has not rebooted after $name."
    stop "$node has not returned after $name. For slow hosts, raise --reboot-timeout."
  fi
  echo "$boot_id" >"$folder/$node.boot-id"
  log "$node: has rebooted"
}

# After a short reboot, a pod keeps its old status, and so stays Ready, until the kubelet reports it again. That may be later than the new boot ID.
# No container outlives a reboot, so a status is old if it calls a container of an earlier boot ready.
has_current_pod_statuses() {
  local boot_id earlier ready container
  [ -e "$folder/$node.containers" ] || return 0
  boot_id=$(node_field "$node" .status.nodeInfo.bootID) || return
  earlier=$(awk -v boot_id="$boot_id" '$1 != boot_id { printf "%s ", $0 }' "$folder/$node.containers") || return
  [ -n "$earlier" ] || return 0
  ready=$(container_ids '?(@.ready==true)') || return
  for container in $ready; do [[ $earlier != *" $container "* ]] || return 1; done
}

confirm() {
  local reply
  read -r -p "$1 [y/N] " reply && [ "$reply" = y ]
}

# Waits for what only the operator can do.
ask() {
  confirm "$1. Is that done?" || return
  echo '0 the manual step' >"$folder/$node.result"
  log "Confirmed: $1"
}

# --- Members of load balancers ---
# The file NODE.members of the state folder has lines "KEY STATE". The last one for a key says how this maintenance found that member.

noted_state() { awk -v key="$2" '$1 == key { state = $2 } END { print state }' "$folder/$1.members" 2>/dev/null || true; }

# Notes the state $2 for the member $1, unless an interrupted run may have caused that state.
note_state() {
  case "$(noted_state "$node" "$1") $2" in 'enabled disabled' | 'enabled offline' | 'disabled offline') return 0 ;; esac
  echo "$1 $2" >>"$folder/$node.members" || return
  case $2 in disabled | offline) log "$node: $1 was disabled already, so it will not be enabled" ;; esac
}

# The command $1 prints the key and the state of a member.
note_member() {
  local key state
  read -r key state <<<"$(run "$1")"
  case $state in enabled | disabled | offline) note_state "$key" "$state" ;; *) return 1 ;; esac
}

read_reply() {
  local reply
  read -r -p "$1 " reply && echo "$reply"
}

# Asks the operator to disable the member $1. $2 is the instruction.
ask_member() {
  case $(read_reply "$2. Is that done? [y/N, or a if it was disabled already]") in
    y) note_state "$1" enabled && log "Confirmed: $2" ;;
    a) note_state "$1" offline ;;
    *) return 1 ;;
  esac
}

# Prints the step in "if-member NODE - KEY STATES STEP" if the member was found in one of those states, and any other step as it is.
step_to_take() {
  local verb node key states step state
  read -r verb node _ key states step <<<"$1"
  if [ "$verb" != if-member ]; then echo "$1" && return; fi
  state=$(noted_state "$node" "$key")
  # Only a script that noted no states can have disabled a member without a note.
  [[ ,$states, != *,${state:-enabled},* ]] || echo "$step"
}

# --- Carrying out the steps ---

# Carries out one line of `waves --next`: "VERB NODE HOST DETAIL", with "-" for what does not apply.
do_step() {
  local verb node host detail
  read -r verb node host detail <<<"$1"
  case $verb in
    cordon) retry kubectl cordon "$node" ;;
    drain) retry kubectl drain "$node" "${drain_options[@]}" ;;
    uncordon) retry kubectl uncordon "$node" ;;
    work) run_work "command ${detail% *} of the work" "${work[${detail% *} - 1]}" "${detail#* }" ;;
    reboot) run_work 'the reboot' "$detail" certain ;;
    run) run_own "$detail" ;;
    retry) retry run "$detail" ;;
    await-reboot)
      await_return "$detail" # premortem: { action: gate, gate: node-rebooted, node: $node }
      ;;
    *)
      do_bookkeeping # premortem: skip
      ;;
  esac || stop "this step failed or timed out: $1"
}

# The steps that move no pod and stop no process.
do_bookkeeping() {
  case $verb in
    wave) begin_wave "${detail%% *}" "${detail#* }" ;;
    end) end_wave ;;
    together) save_host_script && : >"$folder/together" ;;
    gather) gather ;;
    note) log "$detail" ;;
    mark) mark "$detail" ;;
    identify) identify "$detail" ;;
    check-cordoned) check_cordoned ;;
    check-boot) check_boot "$detail" ;;
    check-host) await_return "$detail" ;;
    await-pod-statuses) retry has_current_pod_statuses ;;
    await-job) await_earlier_job ;;
    ask) ask "$detail" ;;
    note-member) note_member "$detail" ;;
    ask-member) ask_member "${detail%% *}" "${detail#* }" ;;
    member-restored) note_state "$detail" restored ;;
    if-member) detail=$(step_to_take "$verb $node $host $detail") && { [ -z "$detail" ] || do_step "$detail"; } ;;
    leave) log "$node: leaving its load balancers" && run "$leave_balancer" ;;
    join) log "$node: joining its load balancers" && run "$join_balancer" ;;
    on-abort) echo "retry $node $node $detail" >>"$folder/on-abort" ;;
    restored) rm -f "$folder/on-abort" ;;
    *) stop "premortem printed a step that this script does not know: $verb. Emit the script again." ;;
  esac
}

do_steps() {
  local step steps group=()
  mapfile -t steps <<<"$1"
  for step in "${steps[@]}"; do
    case $step in
      'together '*) do_step "$step" && group=("$step") ;;
      'gather '*) do_together "${group[@]:1}" && do_step "$step" && group=() ;;
      *) if [ ${#group[@]} -gt 0 ]; then group+=("$step"); else try_step "$step"; fi ;;
    esac
  done
}

# --- The nodes of a wave at once ---

forget_failures() { rm -rf "$folder/failed" "$folder/together" "$folder"/*.slot; }

# If all nodes have failed, the pauses of the wave would only delay the start of what it has stopped.
gather() {
  rm "$folder/together" || return
  [ ! -s "$folder/failed" ] || [ "$(sort -u "$folder/failed" | wc -l)" -lt "$(wc -w <"$folder/wave")" ] || end_wave
}

# Whether the step $1 is for a node that has failed in this wave, or waits for a recovery that needs such a node.
is_dropped() {
  local verb node
  [ -s "$folder/failed" ] || return
  read -r verb node _ <<<"$1"
  [ "$verb $node" = 'retry -' ] || grep -qxF -- "$node" "$folder/failed"
}

# Between `together` and `gather`, a failure ends only the steps of its own node. `end_wave` then stops the run.
try_step() {
  # premortem: skip
  {
    local node
    read -r _ node _ <<<"$1"
    if is_dropped "$1"; then return 0; fi
    recall_step_options
    if [ -e "$folder/together" ] && [ "$node" != - ]; then
      (do_step "$1") || { is_owner_alive && echo "$node" >>"$folder/failed"; }
      return
    fi
  }
  do_step "$1"
}

# Runs the command from $3 on, once one of the $2 slots of the kind $1 is free.
in_slot() {
  local slot=0 status=0
  until mkdir "$folder/$1-$slot.slot" 2>/dev/null; do
    slot=$(((slot + 1) % $2))
    [ $slot -gt 0 ] || { sleep 1 && is_owner_alive; } || exit 1
  done
  "${@:3}" || status=$?
  rmdir "$folder/$1-$slot.slot"
  return $status
}

# Carries out those of the steps from $2 on that are for the node $1. It takes no further step if the script was killed.
do_steps_of() {
  local step
  for step in "${@:2}"; do
    is_owner_alive || exit
    case ${step#* } in "$1 "*) ;; *) continue ;; esac
    case $step in "work $1 - "*) in_slot local "$local_jobs" try_step "$step" ;; *) try_step "$step" ;; esac || return
  done
}

# Carries out the steps of each node in a process of its own.
do_together() {
  local names index processes=()
  mapfile -t names < <(printf '%s\n' "$@" | awk '!seen[$2]++ { print $2 }')
  for index in "${!names[@]}"; do
    do_steps_of "${names[index]}" "$@" </dev/null &
    processes+=($!)
    # By default, the sshd of a bastion drops connections while ten are logging in.
    [ $((index % 8)) -ne 7 ] || sleep 1
  done
  for index in "${!names[@]}"; do wait "${processes[index]}" || echo "${names[index]}" >>"$folder/failed"; done
}

children_of() { pgrep -P "$1" || grep -ls "^PPid:.$1\$" /proc/[0-9]*/status | cut -d / -f 3; }

# Ends the processes $@ and their descendants, and adds them to `ended`. A process in the background ignores Ctrl-C.
# The caller then ignores signals, because an exit half-way would leave descendants stopped or running.
end_processes() {
  local process children
  trap '' HUP INT TERM
  for process; do
    kill -STOP "$process"
    mapfile -t children < <(children_of "$process")
    ended+=("$process")
    kill -TERM "$process" && kill -CONT "$process"
    end_processes "${children[@]}"
  done 2>/dev/null
}

# --- The end of a run ---

# The record in the cluster goes last, because a run that does not find it starts a new maintenance.
finish_maintenance() {
  local name
  merge_with skips
  for name in "${merged[@]#--skip=}"; do
    log "Not maintained, and maybe cordoned and out of its load balancers: $name"
    kubectl annotate node "$name" premortem.dev/maintenance- >/dev/null || true
  done
  log "Finished. The record is $folder/record.txt, beside the log of each node."
  rm -f "$folder"/*.{boot-id,containers,result,mark,facts,job,succeeded,members} "$folder"/{addresses,deadline,wave,host-facts.sh,hosts-check.txt}
  retry delete_configmap $record && rm -f "$folder"/{nodes,amended-nodes,parts,checks,skips,accepts,work-timeout,reboot-timeout,host-warnings,begun,durations}
}

# Runs at every exit, whose status is $1.
clean_up() {
  set +e
  # The terminal, or a `tee` that reads the output, may have ended with the same signal.
  trap '' HUP PIPE
  # shellcheck disable=SC2046 # Each process ID is a word.
  end_processes $(jobs -pr)
  trap 'exit 130' INT TERM
  if [ -n "$folder" ] && $is_new && [ ! -e "$folder/record.txt" ]; then
    rm -f "$folder"/{before.json,forecast.json,forecast.txt,addresses,host-facts.sh,hosts.facts,hosts-check.txt,host-warnings} && rmdir "$folder"
  elif [ "$1" -ne 0 ] && [ -e "$folder/deadline" ] && ! $dry_run; then
    [ ! -s "$folder/on-abort" ] || (wait_seconds=30 && do_steps "$(steps_on_abort)")
    [ ! -e "$folder/wave" ] || log "Left as they are, maybe cordoned and out of their load balancers: $(cat "$folder/wave")"
    ! steps_for_jobs >/dev/null || log "The work may go on, so do not reboot: $(steps_for_jobs | cut -d ' ' -f 2 | paste -sd ' ' -)" # premortem: skip
    [ "$1" -ne 3 ] || log 'The cluster has not recovered.'
    log "Stopped. Another run with the state folder $state continues this maintenance."
    [ ! -e "$folder/wave" ] || echo 'To go on without a node, add --skip NODE. After correcting the work, add --amend.'
  fi >&2
  $dry_run || release_lock "$holder" # premortem: skip
}

main() {
  local steps folder=''
  parse_arguments "$@"
  # premortem: skip
  {
    end_time=$(deadline_seconds)
    check_cluster
    if $pause; then
      $dry_run || kubectl -n kube-system annotate --overwrite configmap $lock premortem.dev/pause=true
      exit
    fi
    trap 'clean_up $?' EXIT
    trap 'exit 130' HUP INT PIPE TERM
    $dry_run || take_lock
    find_maintenance
    note_addresses
    restore_abandoned
    check_access
    show_forecast
    check_hosts
    ! $dry_run || exit 0
    $assume_yes || confirm 'Go on, and accept the harms above?' || fail 'Nothing was changed.'
    start_maintenance
  }
  while :; do
    steps=$(next_steps)
    [ -n "$steps" ] || break
    do_steps "$steps"
  done
  finish_maintenance # premortem: skip
}

# The playbook calls the functions itself.
if [ "$1" != --only-define-functions ]; then main "$@"; fi
