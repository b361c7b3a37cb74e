# Bash reads this file before a generated script. Time is virtual: only `sleep` advances it.
# curl, wget and `kubectl get --raw` are the real programs, sent to a port of the oracle that is in the state of the node.
# $RUN holds the state of one execution. $OLD, $DOWN, $REFUSED and $FAILING are the seconds that each state lasts.

read_clock() { read -r NOW <"$RUN/clock"; }

# Sets STATE to old, down, refused, failing or healthy, TARGET to what was disrupted, and AGE to the seconds since then.
read_state() {
  local stopped started
  STATE=healthy TARGET='' AGE=0
  [ -f "$RUN/$1" ] || return 0
  read -r TARGET stopped started <"$RUN/$1"
  read_clock
  AGE=$((NOW - stopped))
  local gone=$((stopped + OLD))
  local booted=$((started > gone ? started : gone))
  if [ "$TARGET" = host ]; then booted=$((booted + DOWN)); fi
  if ((NOW < gone)); then STATE=old
  elif ((NOW < booted)) && [ "$TARGET" = host ]; then STATE=down
  elif ((NOW < booted + REFUSED)); then STATE=refused
  elif ((NOW < booted + REFUSED + FAILING)); then STATE=failing
  fi
}

finish() {
  [ -f "$RUN/result" ] || echo "$1" >"$RUN/result"
  kill "$SCRIPT_PID"
  exit 1
}
export SCRIPT_PID=${SCRIPT_PID:-$$}

disrupt() {
  local previous
  if [ -f "$RUN/last" ]; then
    read -r previous <"$RUN/last"
    read_state "$previous"
    [ "$STATE" = healthy ] || finish "early: $previous is $STATE"
  fi
  read_clock
  echo "$HOST" >"$RUN/last"
  echo "$1 $NOW $NOW" >"$RUN/$HOST"
}

sleep() {
  read_clock
  local end=$((NOW + $1))
  if [ -n "${DEADLINE:-}" ] && ((end >= DEADLINE)); then
    echo "$DEADLINE" >"$RUN/clock"
    exit 124
  fi
  ((end < HORIZON)) || finish endless
  echo "$end" >"$RUN/clock"
  SECONDS=$((SECONDS + $1))
}

date() { read_clock; echo "$NOW"; }

timeout() (
  read_clock
  local end=$((NOW + $1))
  export DEADLINE=$((end < ${DEADLINE:-$end} ? end : ${DEADLINE:-$end}))
  "${@:2}"
)

ssh() (
  set +euo pipefail
  HOST=$1
  read_state "$HOST"
  if [ "$STATE" = down ]; then
    echo "ssh: connect to host $HOST port 22: No route to host" >&2
    exit 255
  fi
  eval "${*:2}"
)

sudo() { "$@"; }
systemctl() { disrupt host; }

mv() {
  local name=${1##*/} target stopped
  if [[ $1 == /etc/* ]]; then disrupt "${name%.yaml}"; return; fi
  read -r target stopped _ <"$RUN/$HOST"
  read_clock
  echo "$target $stopped $NOW" >"$RUN/$HOST"
}

cat() {
  if [ $# -eq 0 ]; then command cat; return; fi
  read_state "$HOST"
  if [ "$TARGET" = host ] && [ "$STATE" != old ]; then echo second-boot; else echo first-boot; fi
}

# Sets ANSWER to healthy, failing or refused, for the server whose address is among the arguments.
read_answer() {
  [[ $* =~ https?://([^:]+):([0-9]+) ]]
  local node=${BASH_REMATCH[1]/127.0.0.1/${HOST:-}} port=${BASH_REMATCH[2]}
  ADDRESS=${BASH_REMATCH[0]}
  read_state "$node"
  case $STATE/$TARGET/$port in
    old/* | healthy/* | */kube-apiserver/23*) ANSWER=healthy ;;
    failing/* | */etcd/6443) ANSWER=failing ;;
    *) ANSWER=refused ;;
  esac
}

# Runs a real client once for each command line and answer, and repeats its output from then on.
request() {
  read_answer "$@"
  local port="PORT_$ANSWER" status output errors
  local words=("${@/"$ADDRESS"/http://127.0.0.1:${!port}}")
  local key="${words[*]}"
  local file="$RECORDINGS/${key//\//_}"
  if [ ! -f "$file.status" ]; then
    status=0
    command "${words[@]}" >"$file.out" 2>"$file.err" </dev/null || status=$?
    echo "$status" >"$file.status"
  fi
  IFS= read -rd '' output <"$file.out" || true
  IFS= read -rd '' errors <"$file.err" || true
  read -r status <"$file.status"
  printf %s "$errors" >&2
  printf %s "$output"
  return "$status"
}

curl() { request curl "$@"; }
wget() { request wget "$@"; }

# The messages are those of EndpointHealth in etcd's etcdctl/ctlv3/command/printer_simple.go.
etcdctl() {
  read_answer "$@"
  if [ "$ANSWER" = healthy ]; then echo "$ADDRESS is healthy: successfully committed proposal: took = 9ms"; return; fi
  echo "$ADDRESS is unhealthy: failed to commit proposal: context deadline exceeded" >&2
  return 1
}

# Another API server answers for a Node. It stays Ready for the grace period of 50 s.
kubectl() {
  if [ "$1" = --server ]; then request kubectl "$@"; return; fi
  [ "$1" = get ] || return 0
  read_state "$3"
  local status=True column=Ready
  if [ "$STATE" = down ] && ((AGE >= OLD + 50)); then status=Unknown column=NotReady; fi
  if [ "$STATE" = refused ]; then status=False column=NotReady; fi
  if [ $# -gt 3 ]; then printf %s "$status"; else printf 'NAME STATUS\n%s %s\n' "$3" "$column"; fi
}
