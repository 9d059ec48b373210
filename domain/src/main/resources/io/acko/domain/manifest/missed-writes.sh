# A replica can reject a write that the master still acknowledges (replica_write.c). Another pod may
# then have the only copy, until the replica restarts and is filled again. No statistic shows that
# later, so the pod gives its server an empty set as a mark. That set ends with the process.

# check_sets NAMESPACE: sets $doubt if the server has the mark. A server with all set names in use
# cannot get it, and rejects the writes to every new set.
check_sets() {
  local IFS=';'
  info "sets/$1" || return
  if [[ $value == *':set=__MISSED_WRITES_SET__:'* ]]; then doubt=1; fi
  # shellcheck disable=SC2086 # one word for each set
  set -- $value
  if (($# >= __MAX_SETS__)); then doubt=1; fi
}
# The start script copies the warnings about rejected writes to a file. Most name their namespace.
has_logged_rejection() {
  local line
  [[ -s __MISSED_WRITES_FILE__ ]] || return
  while IFS= read -r line; do
    [[ $line != *'{'* || $line == *"{$namespace}"* ]] && return 0
  done < __MISSED_WRITES_FILE__
  return 1
}
# The log level can hide those warnings. A replica rejects writes while one of its files has only the
# reserved blocks left, or its write queue is 192 blocks above its limit.
is_near_rejection() {
  local available=100 queued=0
  get available data_avail_pct
  while [[ $value =~ (write_q|free_wblocks)=(0|[1-9][0-9]{0,8})(.*) ]]; do
    value=${BASH_REMATCH[3]}
    case ${BASH_REMATCH[1]} in
      write_q) ((queued += BASH_REMATCH[2])) ;;
      *) ((BASH_REMATCH[2] > __RESERVED_BLOCKS__)) || return 0 ;;
    esac
  done
  ((available <= 1 || queued >= 128))
}
declare -A at_risk=()
# A slow server keeps its connection, because it may have no room for a new one.
mark_missed_writes() {
  [[ ! ${marked[$namespace]} ]] || return 0
  info "namespace/$namespace" || { (($? == 1)) || closed=1; return; }
  if is_near_rejection; then at_risk[$namespace]=1; fi
  [[ ${at_risk[$namespace]} ]] || has_logged_rejection || return 0
  # Any setting creates the set. This one has its default, so it is no drift.
  info "set-config:context=namespace;namespace=$namespace;set=__MISSED_WRITES_SET__;disable-eviction=false" &&
    marked[$namespace]=1
}
# Runs while the process $watcher does, or until the connection is closed.
guard() {
  local closed=''
  local -A marked=()
  connect_locally || return
  while [[ ! $closed ]] && kill -0 "$watcher"; do
    each_namespace mark_missed_writes
    read -r -t 1 <&3
  done
}
