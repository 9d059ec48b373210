# containerd 2 and CRI-O set a soft limit of 1024 open files, below proto-fd-max.
ulimit -Sn 1048576 2>/dev/null || ulimit -Sn hard
# The server dumps no core as PID 1, and must not as a child either.
ulimit -Sc 0
# The readiness probe waits for the first migration of each server process.
rm -f __JOINED_FILE__
# Until the server has responded once, no probe may take its silence for a hang.
true > __UNANSWERED_FILE__
server_command=("$@")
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
    required_path=$path
    if [ -e "$path$unfilled_suffix" ]; then partly_filled=$path; fi
    if [ -e "$path"__EMPTIED_SUFFIX__ ]; then continue; fi
    # The server's header does not begin with a zero byte, but a blank device does.
    if [[ ! -b $path && ! -s $path ]] || { IFS= read -r -d '' -n 1 byte < "$path" && [ -z "$byte" ]; }; then
      missing=$path
      return
    fi
  done < /configmap/__HAVE_DATA_KEY__
}
is_member() { grep -q "^$POD_NAME\." /configmap/__MEMBERS_KEY__ 2>/dev/null; }
was_refilled() { [ ! -e "$conf.used" ] && grep -qsx __EMPTIED__ /etc/aerospike/.refill; }
unfilled_suffix=__UNFILLED_SUFFIX__
missing='' partly_filled='' required_path=''
find_missing_path 2>/dev/null
# Only a container that ends can report to the operator. The kubelet restarts it, and that run waits.
reported=/etc/aerospike/missing-data-reported
if [ -e "$reported" ]; then
  rm -f "$reported"
elif [ -n "$missing" ] && is_member && ! was_refilled && true > "$reported"; then
  echo "__DATA_MISSING__ $missing" | tee /dev/termination-log
  exit 0
fi
# At the next start, a partly filled file is no longer missing. A marker beside it outlives the pod.
# A raw device has no place for that marker.
unfilled=__UNFILLED_FILE__
mark_unfilled() {
  [ -n "$1" ] || return 0
  echo "$1$unfilled_suffix" > "$unfilled"
  [ -b "$1" ] || true >> "$1$unfilled_suffix"
} 2>/dev/null
# The marker has content from the start of a server until its orderly shutdown.
was_killed=
if [[ -e $unfilled || -s $partly_filled$unfilled_suffix ]]; then was_killed=1; fi
mark_unfilled "${missing:-$partly_filled}"
trap 'exit 143' TERM INT
# A server that was killed while it was filled lacks records of which one other member may have the
# only copy. The operator takes its pod off the list of members, but that list arrives here late.
if [[ $was_killed && -z $missing ]]; then
  timeout __CONFIG_MAP_SECONDS__ bash /configmap/aerospike-init.sh interrupted &
  wait $!
fi
# The cluster may have recovered without this pod since its init container ran. Its records are then
# outdated, so it waits for the members like a pod without records. Without a minimum above 1, every
# pod looks for the other servers.
needs_peer() { ! grep -qsx '[2-9]' /configmap/__MINIMUM_KEY__ && grep -qs mesh-seed-address-port /configmap/aerospike.conf; }
if [ -n "$missing" ] || { [ -e /configmap/__MEMBERS_KEY__ ] && ! is_member; } || needs_peer; then
  reason=outdated
  if [ -n "$missing" ]; then reason=emptied; fi
  bash /configmap/aerospike-init.sh "$reason" &
  wait $! || exit
fi
# Surplus records must not be loaded, because the deleted ones among them would return. The proof
# needs the other servers, so it comes after the wait for them.
rm -f __EMPTIED_FILE__ __WAITING_FILE__ __MISSED_WRITES_FILE__
bash -c 'eval "$__SURPLUS_VARIABLE__"' decide &
wait $!
rm -f __WAITING_FILE__

# The init container has written the file once, and some settings have changed since then.
# Both arrays describe the changes. A section is a path, such as namespace/test/storage-engine.
declare -A new_lines=() # by section
declare -A replaced=()  # by "SECTION NAME"
# replace SECTION NAME [VALUE]: without a value, the setting is removed.
replace() {
  replaced["$1 $2"]=1
  if [ -n "${3:-}" ]; then new_lines[$1]+="$2 $3"$'\n'; fi
}

# The operator records the settings that it has changed without a restart in an annotation.
take_applied_settings() {
  local word file copied line valid='^([^ ]+) ([-a-z0-9]+) ([-_=,.A-Za-z0-9]+)$'
  read -r copied < /etc/aerospike/aerospike.conf.hash
  read -r word file
  # After a reboot, the init container may have copied a newer file.
  [[ $word == __FILE_WORD__ && $file == "${copied:-}" ]] || return 0
  while read -r line; do
    [[ $line =~ $valid ]] || continue
    set -- "${BASH_REMATCH[@]:1}"
    # The log levels "any=info,hb=debug" become one line for each context.
    if [[ $1 == logging/* ]]; then line=${3//=/ }; set -- "$1" "$2" "${line//,/$'\n'$2 }"; fi
    replace "$@"
  done
}
take_applied_settings 2>/dev/null < __APPLIED_SETTINGS_FILE__

# Two settings come from the ConfigMap, because they also change while a pod is down. An outdated
# replication factor would stall the cluster, and min-cluster-size follows the members.
# Sets $factors and $minimum.
declare -A factors
take_cluster_settings() {
  local key value section last current='' required='' members=()
  factors=() minimum=''
  while read -r key value _; do
    case $key in
      namespace) section=namespace/$value; factors[$section]=2 ;;
      replication-factor) factors[$section]=$value ;;
      min-cluster-size) minimum=$value ;;
    esac
  done
  for section in "${!factors[@]}"; do replace "$section" replication-factor "${factors[$section]}"; done
  # A restarted container can see the ConfigMap of a minute ago, when a new cluster had no minimum.
  [[ $minimum ]] || { read -r last < __LAST_MINIMUM_FILE__ && [[ $last == [2-9] ]] && minimum=$last; }
  read -r current < /configmap/__MINIMUM_KEY__
  read -r required < /configmap/__REQUIRED_KEY__
  if [[ $current == [1-9] ]]; then
    minimum=$current
    if ! is_member; then
      # A server that lacks the current records counts itself, so it needs one node more.
      if [[ $required == "$current" ]]; then ((minimum += 1)); fi
    elif [[ $starts_unfilled ]]; then
      # So does a member that has started empty, unless no other member could take its place.
      mapfile -t members < /configmap/__MEMBERS_KEY__
      if [[ $required == [1-9] ]] && ((required < ${#members[@]})); then ((raised = ++minimum)); fi
    elif [[ $required == 1 && $current == 2 ]]; then
      # This server has every record, and with only one other node it has given none away.
      minimum=1
    fi
  fi
  replace service min-cluster-size "$minimum"
}
raised='' starts_unfilled=''
if [ -e "$unfilled" ]; then starts_unfilled=1; fi
take_cluster_settings 2>/dev/null < /configmap/aerospike.conf
# A server without surplus records makes up the minimum. If it is killed before it is filled, the
# next one must not: it lacks the records that had just arrived, and their senders have dropped them.
marked_for_crash=
if [[ -s __EMPTIED_FILE__ && ! -e $unfilled ]]; then
  marked_for_crash=$required_path
  mark_unfilled "$marked_for_crash"
fi
marker=
{ read -r marker < "$unfilled" && [ -e "$marker" ] && echo started > "$marker"; } 2>/dev/null

# A pod may only discard its records if each write that it has acknowledged has reached the others.
while read -r name; do
  set_before=${replaced["namespace/$name __COMMIT_LEVEL__"]:-}
  [ -n "$set_before" ] || replace "namespace/$name" __COMMIT_LEVEL__ __COMMIT_ALL__
done 2>/dev/null < /configmap/__COMMIT_ALL_KEY__
# A cluster from the Go operator gets this default while its pods run.
while read -r name; do
  set_before=${replaced["namespace/$name __CONFLICT_POLICY__"]:-}
  [ -n "$set_before" ] || replace "namespace/$name" __CONFLICT_POLICY__ __BY_TIME__
done 2>/dev/null < /configmap/__BY_TIME_KEY__

# print_lines SECTION INDENTATION
print_lines() {
  local text=${new_lines[$1]:-}
  text=${text%$'\n'}
  [ -z "$text" ] || printf '%s\n' "$2${text//$'\n'/$'\n'$2}"
}
# Copies the file with the changes. Fails if a write fails.
print_changed_file() {
  local - line words section=. outer=() sinks=0 geo indentation
  set -f
  while IFS= read -r line; do
    # shellcheck disable=SC2206 # split without a here-string, which can need a writable /tmp
    words=(${line%%#*})
    indentation=${line%%[!$'\t']*}$'\t'
    if ((${#words[@]} > 1)) && [[ ${words[-1]} == '{' ]]; then
      outer+=("$section")
      case $section in
        .) section=${words[0]} ;;
        logging) section+=/$sinks; ((sinks += 1)) ;;
        *) section+=/${words[0]} ;;
      esac
      if [[ $section == namespace ]]; then section+=/${words[1]}; fi
      printf '%s\n' "$line" && print_lines "$section" "$indentation" || return
      new_lines[$section]=
    elif [[ ${words[0]:-} == '}' && $section != . ]]; then
      # This is the only section with dynamic settings that the file may lack.
      geo=$section/geo2dsphere-within
      if [ -n "${new_lines[$geo]:-}" ]; then
        printf '\tgeo2dsphere-within {\n' && print_lines "$geo" $'\t\t' && printf '\t}\n' || return
      fi
      section=${outer[-1]}
      unset 'outer[-1]'
      printf '%s\n' "$line" || return
    elif [ -z "${replaced["$section ${words[0]:-}"]:-}" ]; then
      printf '%s\n' "$line" || return
    fi
  done
}
# On a full disk, the file stays as it is.
print_changed_file < "$conf" > "$conf.new" && mv "$conf.new" "$conf"
true > "$conf.used"
# A setting tells the operator which namespaces start empty. It must not reach the next start.
if [ -s __EMPTIED_FILE__ ]; then
  new_lines=() replaced=()
  while read -r name; do replace "namespace/$name/storage-engine" __EMPTIED_SETTING__ 1; done < __EMPTIED_FILE__
  print_changed_file < "$conf" > "$conf.emptied" && set -- "$@" --config-file "$conf.emptied"
fi

__LOCK_FUNCTION__
# The server takes no lock itself, so two pods whose volumes lead to one directory would overwrite
# each other's records.
lock_data_files() {
  local key file shadow path
  local -A locked=()
  while read -r key file shadow _; do
    # A log file has the same key, but opens a block.
    [[ $key == file && $shadow != '{' ]] || continue
    for path in "$file" ${shadow:+"$shadow"}; do
      # The server itself rejects a path that is listed twice.
      [ -z "${locked[$path]:-}" ] || continue
      locked[$path]=1
      lock_data_file "$path" || { echo "__FILE_IN_USE__ $path"; exit 1; }
    done
  done 2>/dev/null < "$conf"
}

# The server logs the first rejected write at once, and then one line in each ticker interval.
rejections='\{[^}]+\} (out of space|replica write fail)|arenax alloc failed'
declare -A noted=()
note_rejection() { [ -n "${noted[$1]:-}" ] || { echo "$1" >> __MISSED_WRITES_FILE__ && noted[$1]=1; }; }

# After an abort, the cause is too far from the end of the log for the kubelet's fallback.
report() {
  local line previous= cause= verbose=
  while IFS= read -r line; do
    line=${line:0:1000}
    if [[ $line =~ $rejections ]]; then note_rejection "${BASH_REMATCH[0]}"; fi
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
events='CRITICAL \(|received, aborting|initializing services|service ready|'$rejections
exec 3> >(
  trap '' TERM INT HUP
  tee -p /dev/fd/4 4>&1 >&2 |
    grep -aE --line-buffered "WARNING \(|$events" |
    grep -aE --line-buffered -B1 "$events" |
    report
)
reporter=$!

__AWAIT_RESPONSE_FUNCTIONS__

server='' is_stopping='' starts_again=''
# shellcheck disable=SC2329 # the trap calls it
stop() {
  [ -n "$server" ] || exit 143
  is_stopping=1
  [ -e __UNANSWERED_FILE__ ] || timeout 2 bash -c 'eval "$__SURPLUS_VARIABLE__"' last-check 2>/dev/null
  kill -TERM "$server"
}
trap stop TERM INT
trap 'kill -HUP "$server"' HUP
# The subshell becomes the server. No other process inherits the locks, so they end with the server.
(lock_data_files; exec "$@") >&3 2>&3 3>&- &
server=$!
exec 3>&-
rm -f "__AGENT_STATE_FILE__"
helpers=()
start_helpers() {
  (
    trap 'kill $!; exit' TERM
    until bash -c 'eval "$__AGENT_VARIABLE__"' agent & wait $!; do sleep 1; done
  ) &
  helpers+=("$!")
  bash -c 'eval "$__SURPLUS_VARIABLE__"' watch &
  helpers+=("$!")
  if [ -e "$unfilled" ]; then
    bash -c 'eval "$__AGENT_VARIABLE__"' await-fill "$raised" &
    helpers+=("$!")
  fi
} 2>/dev/null
# await_end PID: returns its exit code. A trapped signal interrupts wait.
await_end() {
  while kill -0 "$1"; do wait "$1"; done
  wait "$1"
} 2>/dev/null
await_response &
await_end $!
if (($? == 3)); then
  echo "aerospike-start: the server waits for a cluster with an outdated min-cluster-size or" \
    "replication factor, so it starts again"
  starts_again=1
  kill -TERM "$server"
elif kill -0 "$server" 2>/dev/null; then
  rm -f __UNANSWERED_FILE__ __WAITING_FILE__
  start_helpers
fi
await_end "$server"
code=$?
kill "${helpers[@]}" 2>/dev/null
# An orderly shutdown has flushed every record that had arrived.
if [[ $code == 0 && -e $marker ]]; then true > "$marker"; fi
if [[ $code == 0 && $marked_for_crash ]]; then rm -f -- "$marker" "$unfilled"; fi
wait "$reporter"
# The container goes on, because the kubelet would delay its restart, and report a failure.
if [[ $starts_again && ! $is_stopping ]]; then
  exec bash -c "$BASH_EXECUTION_STRING" "$0" "${server_command[@]}"
fi
exit "$code"
