# containerd 2 and CRI-O set a soft limit of 1024 open files, below proto-fd-max.
ulimit -Sn 1048576 2>/dev/null || ulimit -Sn hard
# The server dumps no core as PID 1, and must not as a child either.
ulimit -Sc 0
# The readiness probe waits for the first migration of each server process.
rm -f __JOINED_FILE__
# Outlives a restart of the container, but not the pod.
started=/etc/aerospike/started

conf=/etc/aerospike/aerospike.conf

# A member can lose its data before the operator notices. Its server must not make up
# min-cluster-size in place of a member that has the records. The operator lists the paths to test.
find_missing_path() {
  local text path byte
  IFS= read -r -d '' text < "$conf"
  while read -r path; do
    # During a change, the list also has paths that only the pods with another configuration use.
    [[ $path == /* && $text == *" $path"$'\n'* ]] || continue
    # If the path cannot be read, the server starts and reports the cause.
    if [[ -d ${path%/*} && ! -x ${path%/*} ]]; then continue; fi
    # The server's header does not begin with a zero byte, but a blank device does.
    if [[ ! -b $path && ! -s $path ]] || { IFS= read -r -d '' -n 1 byte < "$path" && [ -z "$byte" ]; }; then
      missing=$path
      return
    fi
  done < /configmap/__HAVE_DATA_KEY__
}
is_member() { grep -q "^$POD_NAME\." /configmap/__MEMBERS_KEY__ 2>/dev/null; }
was_refilled() { [ ! -e "$conf.used" ] && grep -qsx __EMPTIED__ /etc/aerospike/.refill; }
missing=
find_missing_path 2>/dev/null
# Only a container that ends can report to the operator. The kubelet restarts it, and that run waits.
reported=/etc/aerospike/missing-data-reported
if [ -e "$reported" ]; then
  rm -f "$reported"
elif [ -n "$missing" ] && is_member && ! was_refilled && true > "$reported"; then
  echo "__DATA_MISSING__ $missing" | tee /dev/termination-log
  exit 0
fi
if [ -n "$missing" ]; then
  trap 'exit 143' TERM INT
  bash /configmap/aerospike-init.sh emptied &
  wait $! || exit
fi

# A restarted container keeps its file, so two settings are taken from the ConfigMap at each start.
# An outdated replication factor would stall the cluster, and min-cluster-size follows the members.
if [ -r /configmap/aerospike.conf ]; then
  declare -A factors=()
  minimum=
  while read -r key value _; do
    case $key in
      namespace) name="namespace $value {"; factors[$name]=2 ;;
      replication-factor) factors[$name]=$value ;;
      min-cluster-size) minimum=$value ;;
    esac
  done < /configmap/aerospike.conf
  [ -e "$conf.used" ] || factors=()
  current='' required=''
  read -r current 2>/dev/null < /configmap/__MINIMUM_KEY__
  read -r required 2>/dev/null < /configmap/__REQUIRED_KEY__
  if [[ $current == [1-9] ]]; then
    minimum=$current
    if ! is_member; then
      # A server that lacks the current records counts itself, so it needs one node more.
      if [[ $required == "$current" ]]; then ((minimum += 1)); fi
    elif [[ $required == 1 && $current == 2 ]]; then
      # This server has every record, and with only one other node it has given none away.
      minimum=1
    fi
  fi
  # On a full disk, a failed write ends the subshell and the file stays as it is.
  (while IFS= read -r line; do
    case $line in
      'namespace '*) factor=${factors[$line]:-} ;;
      $'\treplication-factor '*) if [ -n "$factor" ]; then continue; fi ;;
      $'\tmin-cluster-size '*) continue ;;
    esac
    printf '%s\n' "$line" || exit
    if [[ $line == 'namespace '* && -n $factor ]]; then
      printf '\treplication-factor %s\n' "$factor" || exit
    elif [[ $line == 'service {' && -n $minimum ]]; then
      printf '\tmin-cluster-size %s\n' "$minimum" || exit
    fi
  done) < "$conf" > "$conf.new" && mv "$conf.new" "$conf"
fi
true > "$conf.used"

# After an abort, the cause is too far from the end of the log for the kubelet's fallback.
report() {
  local line previous= cause= verbose=
  while IFS= read -r line; do
    line=${line:0:1000}
    case $line in
      *'CRITICAL ('*) cause=${cause:-$previous$line} ;;
      *'received, aborting'*) cause=${cause:-$line} ;;
      *'WARNING ('*' failed '*' check'*) previous= ;; # best practices are never the cause
      *'WARNING ('*) previous=$line$'\n' ;;
      *'initializing services'*) verbose=1 ;;
      *'service ready'*) previous=; true > "$started" ;;
    esac
  done
  # Above log level info, the server does not log that it is ready.
  if [ -z "$verbose" ] && [ "$SECONDS" -ge 30 ]; then true > "$started"; fi
  if [ -z "$cause" ]; then return; fi
  if [ ! -e "$started" ]; then cause='__NEVER_STARTED__'$'\n'$cause; fi
  printf '%s\n' "$cause" > /dev/termination-log
}

# tee and grep handle the volume of the log; only a few lines reach the slow loop above.
events='CRITICAL \(|received, aborting|initializing services|service ready'
exec 3> >(
  trap '' TERM INT HUP
  tee -p /dev/fd/4 4>&1 >&2 |
    grep -aE --line-buffered "WARNING \(|$events" |
    grep -aE --line-buffered -B1 "$events" |
    report
)
reporter=$!

server=
trap 'if [ -z "$server" ]; then exit 143; fi; kill -TERM "$server"' TERM INT
trap 'kill -HUP "$server"' HUP
"$@" >&3 2>&3 3>&- &
server=$!
exec 3>&-
rm -f "__AGENT_STATE_FILE__"
(
  trap 'kill $!; exit' TERM
  until bash -c 'eval "$__AGENT_VARIABLE__"' agent & wait $!; do sleep 1; done
) 2>/dev/null &
agent=$!
# A trapped signal interrupts wait.
while kill -0 "$server"; do wait "$server"; done 2>/dev/null
wait "$server" 2>/dev/null
code=$?
kill "$agent" 2>/dev/null
wait "$reporter"
exit "$code"
