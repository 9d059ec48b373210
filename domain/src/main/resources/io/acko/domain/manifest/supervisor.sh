# containerd 2 and CRI-O set a soft limit of 1024 open files, below proto-fd-max.
ulimit -Sn 1048576 2>/dev/null || ulimit -Sn hard
# The server dumps no core as PID 1, and must not as a child either.
ulimit -Sc 0
agent=__AGENT__
unanswered=__UNANSWERED_FILE__

# The order has one value on each line. It comes through a pipe, because the disk may be full.
trap 'kill -KILL $! 2>/dev/null; exit 143' TERM INT
mapfile -t order < <(exec "$agent" __PREPARE__)
wait $! || { echo "aerospike-start: the agent has failed with the exit code $?, so no server starts"; exit 1; }
[[ ${order[0]} != __END_ORDER__ ]] || exit 0
[[ ${order[0]} == __START_ORDER__ ]] || { echo "aerospike-start: the agent has given no order, so no server starts"; exit 1; }

__LOCK_FUNCTION__
run_server() {
  for line in "${order[@]:3}"; do
    [[ $line == '__LOCK_LINE__ '* ]] || continue
    path=${line#* }
    lock_data_file "$path" || { echo "__FILE_IN_USE__ $path"; exit 1; }
  done
  # Dozens of busy server threads would leave the agent too little CPU time to keep its notes true.
  # The priority counts only within the container, so the server loses nothing to other pods.
  exec nice -n 10 "$@" --config-file "${order[1]}"
}

# The server logs the first rejected write at once, and then one line in each ticker interval.
rejections='\{[^}]+\} (out of space|replica write fail|record replace: failed)|arenax alloc failed'
declare -A noted=()
note_rejection() { [ -n "${noted[$1]:-}" ] || { echo "$1" >> __MISSED_WRITES_FILE__ && noted[$1]=1; }; }
# After an abort, the cause is too far from the end of the log for the kubelet's fallback.
report() {
  local line previous='' cause='' verbose=''
  while IFS= read -r line; do
    line=${line:0:1000}
    if [[ $line =~ $rejections ]]; then note_rejection "${BASH_REMATCH[0]}"; fi
    case $line in
      *'CRITICAL ('*) cause=${cause:-$previous$line} ;;
      *'received, aborting'*) cause=${cause:-$line} ;;
      *'WARNING ('*' failed '*' check'*) previous= ;; # best practices are never the cause
      *'WARNING ('*) previous=$line$'\n' ;;
      *'initializing services'*) verbose=1 ;;
      *'service ready'*) previous=; true > __STARTED_FILE__ ;;
    esac
  done
  # Above log level info, the server does not log that it is ready.
  if [ -z "$verbose" ] && [ "$SECONDS" -ge 30 ]; then true > __STARTED_FILE__; fi
  if [ -z "$cause" ]; then return; fi
  if [ ! -e __STARTED_FILE__ ]; then cause='__NEVER_STARTED__'$'\n'$cause; fi
  printf '%s\n' "$cause" > __TERMINATION_LOG__
}
# Two pipes: 6 takes the request for the last check to the running agent, and 7 brings its confirmation.
exec 6<> <(:) 7<> <(:)
# tee and grep handle the volume of the log; only a few lines reach the slow loop above.
events='CRITICAL \(|received, aborting|initializing services|service ready|'$rejections
exec 3> >(
  trap '' TERM INT HUP
  tee -p /dev/fd/4 4>&1 >&2 | grep -aE --line-buffered "WARNING \(|$events" | grep -aE --line-buffered -B1 "$events" | report
)
reporter=$!

# The agent reports the text of its mark once a second. A device is written only after the server has
# responded, and so has accepted its header.
mark=unknown
store_mark() {
  [[ $1 != "$mark" && ! -e $unanswered ]] || return 0
  mark=unknown
  if write_marks "$1"; then mark=$1; fi
}
# The writes run side by side, so that a stalled volume does not keep the mark from the others.
write_marks() (
  writers=() failed=0
  for line in "${order[@]:3}"; do
    [[ $line =~ ^__MARK_LINE__\ ([0-9]+)\ (.+)$ ]] || continue
    printf '%s\0' "$1" | dd of="${BASH_REMATCH[2]}" seek="${BASH_REMATCH[1]}" bs=__MARK_BYTES__ \
      iflag=fullblock conv=sync,notrunc,fsync status=none &
    writers+=($!)
  done
  # No agent starts while a volume stalls, and that is when the server rejects writes.
  while sleep 1; do relay_rejections; done >/dev/null 2>&1 &
  for writer in "${writers[@]}"; do wait "$writer" || failed=1; done
  kill -KILL $!
  exit "$failed"
)
# The other pods cannot see that no agent watches, so they must learn of a rejected write without one.
relay_rejections() (
  [ -s __MISSED_WRITES_FILE__ ] && exec 3<>"/dev/tcp/127.0.0.1/$__SERVICE_PORT_VARIABLE__" || exit
  __INFO_FUNCTION__
  read_timeout=1
  info namespaces && for name in ${value//;/ }; do
    ! grep -qF -e "{$name}" -e arenax __MISSED_WRITES_FILE__ || info "__MISSED_WRITES_COMMAND__"
  done
)
# With the file of the counts, the next agent knows that it has missed something. The relay must not
# wait for the mark, because a stalled disk causes the rejected writes.
note_absence() { ! kill -0 "$server" || { true >> __COUNTS_FILE__; (relay_rejections &); store_mark __UNWATCHED__; }; }
# An agent that was already late when its server ended may have missed the last events.
note_delay() { ((SECONDS - reported < 3)) || store_mark __UNWATCHED__; }
take_report() { if [[ $1 == __CHECKED__ ]]; then echo >&7; else store_mark "$1"; fi; }
# A frozen process ignores every signal but KILL.
keep_agent() {
  reported=$SECONDS
  # A reboot sends these signals to every process. The agent inherits this, and watches until the server ends.
  trap '' TERM HUP
  # A killed agent can take long to end, as when it flushes a data file. That is no delay of its reports.
  trap 'kill -KILL $!; note_absence; note_delay; wait; exit 0' USR1
  while kill -0 "$server"; do
    exec 4< <(exec "$agent" __WATCH__ "${order[@]}" <&6 2>&5)
    # An agent may be slow to start. Once it has reported, a silence ends it.
    silences_left=__SILENCES_AT_START__
    while true; do
      read -r -t __SILENCE_SECONDS__ -u 4 state && { take_report "$state"; reported=$SECONDS silences_left=1; continue; }
      if (($? <= 128)) || ! kill -0 $!; then break; fi
      ((--silences_left > 0)) || kill -KILL $!
      note_absence
    done
    kill -KILL $!
    wait $!
    code=$?
    # A server that has responded meanwhile may have accepted writes, so it keeps running.
    if [[ $code == __START_AGAIN_CODE__ && -e $unanswered ]]; then trap '' USR1; kill -TERM "$server"; exit "$code"; fi
    note_absence
    echo "aerospike-start: the agent has ended with the exit code $code, so it starts again"
    sleep 1 &
    wait $!
  done
  note_delay
} 5>&1 2>/dev/null
# The liveness probe spares the server while the file exists, so its removal must not depend on the
# agent. The request waits until the server responds or ends. A closed connection is a response.
await_response() {
  trap '' PIPE HUP
  until exec 3<>"/dev/tcp/127.0.0.1/$__SERVICE_PORT_VARIABLE__"; do kill -0 "$server" && sleep 1 || return; done
  printf '\2\1\0\0\0\0\0\7status\n' >&3
  read -r -n 1 <&3
  kill -0 "$server" && exec rm -f "$unanswered" __WAITING_FILE__
} >/dev/null 2>&1
# await_end PID: returns its exit code. A trapped signal interrupts wait.
await_end() { while kill -0 "$1"; do wait "$1"; done; wait "$1"; } 2>/dev/null

server='' is_stopping='' is_checking='' is_checked=''
# shellcheck disable=SC2317,SC2329 # the trap calls it
stop() {
  is_stopping=1
  [[ $server && ! $is_checking ]] || return 0
  is_checking=1
  [[ $is_checked || -e $unanswered ]] || ! kill -0 "$server" || { echo >&6; read -r -t __LAST_CHECK_SECONDS__ -u 7; }
  local result=$?
  kill -TERM "$server"
  is_checking='' is_checked=1
  ((result == 0)) || store_mark __UNWATCHED__
} 2>/dev/null
trap stop TERM INT
trap 'kill -HUP "$server"' HUP
# The subshell becomes the server. No other process inherits the locks, so they end with the server.
run_server "$@" >&3 2>&3 3>&- 6>&- 7>&- &
server=$!
# A signal can arrive after the server has started, and before its PID is known.
[ -z "$is_stopping" ] || stop
exec 3>&-
keep_agent & keeper=$!
await_response & asker=$!
await_end "$server"
code=$?
{ kill -USR1 "$keeper"; kill "$asker"; } 2>/dev/null
await_end "$asker"
await_end "$keeper"
request=$?
if ((code == 0)); then timeout -s KILL __AFTER_SHUTDOWN_SECONDS__ "$agent" __AFTER_SHUTDOWN__ "${order[@]}" 2>&1; fi 2>/dev/null
await_end "$reporter"
# The container goes on, because the kubelet would delay its restart, and report a failure.
if [[ $request == __START_AGAIN_CODE__ && ! $is_stopping ]]; then exec bash "$0" "$@"; fi
exit "$code"
