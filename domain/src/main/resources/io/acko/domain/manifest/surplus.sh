# Empties the storage of a namespace before the server starts, if its records are surplus: the
# running servers hold every replica of every record without this pod. Doubt means keep.
#
# The proof has two parts:
#   1. A witness. It says that the cluster was stable with this pod, and lists the process and the
#      cluster_generation of each other member. The pod keeps it with its data. For a planned
#      restart, the operator provides one too. The header of each file must name the same cluster.
#   2. Now, each of those processes still runs and has seen exactly one change, the departure of
#      this pod. Their migrations have ended, the replication factor is in effect without it, and
#      none of them has missed a write.
#
# $0 selects the task:
#   watch           Keeps the witnesses up to date, marks missed writes, and notes the minimum.
#   record          Writes them once, when the pod stops.
#   last-check      Notes a late delete of the last moment, just before the server gets its SIGTERM.
#   decide          Waits for the proof, empties the files, and lists the emptied namespaces.
#   describe HOST   Prints the state of one server.
#   is-member HOST KEY   Succeeds if that server is in the cluster with that key.
__INFO_FUNCTION__
__LOCK_FUNCTION__
__ERASE_FUNCTIONS__
__ORIGIN_FUNCTIONS__
__WITNESS_FUNCTIONS__
__MISSED_WRITES_FUNCTIONS__
__LATE_DELETES_FUNCTIONS__
# Without a leading zero, which would make it octal.
number='(0|[1-9][0-9]{0,14})' formed='^[1-9A-F][0-9A-F]*$'
read_timeout=4
trap '' PIPE
set -f

say() { echo "aerospike-surplus: $*"; }
connect() { exec 3<>"/dev/tcp/$1/$2"; } 2>/dev/null
connect_locally() {
  is_local=1
  connect 127.0.0.1 "${__ADMIN_PORT_VARIABLE__:-$__SERVICE_PORT_VARIABLE__}"
}
# get VARIABLE NAME [PATTERN]: takes a field of the last response.
get() { [[ ";$value;" =~ \;$2=${3:-$number}\; ]] && printf -v "$1" %s "${BASH_REMATCH[1]}"; }
commits() { [[ ";$value;" == *";write-commit-level-override=$1;"* ]]; }
is_stable() { info cluster-stable:ignore-migrations=false && [[ $value =~ $formed ]]; }

# Sets $state if the namespace lacks room or still migrates, and adds it to $replicated if every
# node has it and each of its writes has all replicas.
describe_namespace() {
  local nodes factor configured sending receiving fresh records used stop evict memory unreadable doubt=''
  info "namespace/$1" && get nodes ns_cluster_size && get factor effective_replication_factor &&
    get configured replication-factor && get fresh migrate_fresh_partitions &&
    get sending migrate_tx_partitions_remaining && get receiving migrate_rx_partitions_remaining &&
    get records migrate_records_transmitted && get used data_used_pct &&
    get stop storage-engine.stop-writes-used-pct && get evict storage-engine.evict-used-pct &&
    get memory stop-writes-sys-memory-pct || return
  ((progress += records - sending - receiving))
  if ((sending + receiving > 0)); then migrates=1; fi
  used=$((used + __MARGIN_PERCENT__))
  if ((stop > 0 && used >= stop || evict > 0 && used >= evict)) ||
    ((memory > 0 && 100 - free + __MARGIN_PERCENT__ >= memory)); then
    crowded=1
  fi
  [[ ";$value;" == *';stop_writes=false;'* && ";$value;" == *';hwm_breached=false;'* ]] || full=1
  # With migrate-skip-unreadable, migrations end although records were not copied.
  if get unreadable migrate_records_unreadable && ((unreadable > 0)); then doubt=1; fi
  # Only a pod that stores the namespace marks its missed writes.
  [[ $value =~ storage-engine\.(file|device)\[0\]= ]] || doubt=1
  # With that setting, a write is acknowledged before it has a second copy.
  if ((nodes == size && factor == configured && factor >= 2)) && ! commits master; then
    replicated+=" $1=$factor"
  fi
  if commits all; then replicated=" $1=committed$replicated"; fi
  if ((fresh > 0)); then replicated=" $1=fresh$replicated"; fi
  check_sets "$1" || return
  if [[ $doubt ]]; then replicated=" $1=incomplete$replicated"; fi
}
# Prints "ID SIZE KEY GENERATION UPTIME MINIMUM PROGRESS STATE NAMESPACE=FACTOR...".
# It adds "NAMESPACE=fresh" if the last rebalance found no copy of some partition,
# "NAMESPACE=incomplete" if the server may lack records or writes, and
# "NAMESPACE=committed" if no client can get an acknowledgement before a write has all replicas.
describe() {
  local IFS=$' \t\n;' id size key generation uptime free threads minimum names name
  local progress=0 migrates='' crowded='' full='' replicated='' state=stable
  connect "$1" "$__SERVICE_PORT_VARIABLE__" && info node && [[ $value =~ $formed ]] && id=$value &&
    info statistics && get size cluster_size && get key cluster_key '([0-9A-F]+)' &&
    get generation cluster_generation && get uptime uptime && get free system_free_mem_pct &&
    info get-config:context=service && get threads migrate-threads &&
    get minimum min-cluster-size && info namespaces && names=$value || return
  for name in $names; do describe_namespace "$name" || return; done
  # This request comes last, so it also shows a change of the cluster during the others.
  info "cluster-stable:size=$size;ignore-migrations=false" || return
  if [[ $full ]]; then
    state=full
  elif [[ $value != "$key" || $migrates ]]; then
    state=migrating
    if [[ $crowded ]]; then state=crowded; fi
    if ((threads == 0)); then state=held; fi
  fi
  echo "$id $size $key $generation $uptime $minimum $progress $state$replicated"
}
# ask HOST: sets the variables that describe prints. A connection attempt can hang.
ask() {
  read -r id size key generation uptime minimum progress state replicated \
    < <(timeout __QUERY_SECONDS__ bash -c "$__SCRIPT_VARIABLE__" describe "$1" 2>/dev/null)
}

# The data files or raw devices by namespace, with their shadows.
declare -A files=()
read_files() {
  local name first second namespace=
  while read -r name first second _; do
    case $name in
      namespace) namespace=$first ;;
      # A log file has the same key, but opens a block.
      file | device) [[ ! $namespace || $second == '{' ]] || files[$namespace]+="$first $second " ;;
    esac
  done < /etc/aerospike/aerospike.conf
}
# each_namespace COMMAND...: runs it with $namespace, its $paths and the $first of them.
each_namespace() {
  local namespace paths first witness witness_key witness_size
  for namespace in "${!files[@]}"; do
    paths=${files[$namespace]} first=${files[$namespace]%% *}
    "$@"
  done
}

write_witness() {
  local member factor=${own##* "$namespace"=}
  factor=${factor%% *}
  [[ $own == *" $namespace=committed "* && $factor == [2-8] ]] && ((own_size > factor)) || return 0
  for member in "${factors[@]}"; do
    [[ $member == *" $namespace=$factor "* ]] || return 0
  done
  has_late_deletes && return 0
  printf -v witness '\n%s' "${members[@]}"
  store_witness "$POD_NAME $own_key $own_size $namespace=$factor$witness"
}
# Fails if another attempt may succeed. With a minimum of 1, this server could later serve alone,
# and the others would not know that it has writes which they lack.
record() {
  local name host own own_key own_size seen members=() factors=()
  ask 127.0.0.1 && [[ $state == stable ]] && ((minimum >= 2)) || return
  own=" $replicated " own_key=$key own_size=$size seen=" $id "
  while read -r name host _; do
    [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] || continue
    ((${#members[@]} < own_size - 1)) || break
    ask "$host" && [[ $key == "$own_key" && $seen != *" $id "* ]] || continue
    [[ $state == stable ]] || return
    seen+="$id "
    members+=("$host $generation $uptime $EPOCHSECONDS")
    factors+=(" $replicated ")
  done < /configmap/aerospike.conf
  ((${#members[@]} == own_size - 1)) && each_namespace write_witness
}
# leave_cluster OLD_KEY NEW_KEY: from now on, no witness of the old cluster is true.
leave_cluster() {
  has_late_deletes && return 0
  load_witness
  [[ $witness_key != "$2" && ${1:-$witness_size} ]] || return 0
  store_witness "$POD_NAME ${1:-$witness_key}"
}
# Removes the witness while this server can acknowledge a write that no other server has.
check_acknowledgements() {
  info "namespace/$namespace" || return
  check_late_deletes
  if ((minimum >= 2)) && commits all; then
    if [[ ${can_write_alone[$namespace]} ]]; then attempts=1; fi
    can_write_alone[$namespace]=
  elif [[ ! ${can_write_alone[$namespace]} ]]; then
    can_write_alone[$namespace]=1
    load_witness
    if [[ $witness_size ]]; then store_witness ''; fi
  fi
}
# The server leaves its writes in the page cache. After a fill, those include records that the next
# pod is about to discard. The server's own buffers reach the file within flush-max-ms, by default 1 s.
sync_files() { (sleep 2; for path in $paths; do sync "$path"; done) 3>&- & }
unmark() { for path in $paths; do rm -f -- "$path"__EMPTIED_SUFFIX__; done; }
watch() {
  local minimum key size noted='' synced='' attempts=1
  local -A can_write_alone=()
  connect_locally || return
  # The server opens its port after it has written the headers of its files.
  each_namespace unmark
  while info get-config:context=service && get minimum min-cluster-size; do
    [[ $minimum == "$noted" ]] || { echo "$minimum" > __LAST_MINIMUM_FILE__ && noted=$minimum; }
    info cluster-stable:ignore-migrations=true || return
    if [[ $value != "$seen" ]]; then
      changed_at=$SECONDS key=$value size=0
      [[ ! $key =~ $formed ]] || { info statistics && get size cluster_size; } || return
      each_namespace withdraw_late_deletes
      # A server without a cluster accepts no new writes, so its witness stays.
      if [[ $key =~ $formed ]]; then
        each_namespace leave_cluster "$seen" "$key"
        seen=$key seen_size=$size attempts=1
      fi
    fi
    each_namespace check_acknowledgements
    save_counts
    if [[ $synced != "$seen" ]] && is_stable; then
      synced=$seen
      each_namespace sync_files
    fi
    if ((attempts > 0 && minimum >= 2)) && is_stable &&
      ((attempts++ < 10 || attempts % 30 == 0)) && (record); then
      attempts=0
    fi
    # Waits without starting a process: the server sends nothing unless it is asked.
    read -r -t 1 <&3
  done
}

# Asks each member of the witness once. Returns 0 if they show that the records are surplus, 1 if
# they may do so later, and 2 if they cannot. Sets $why, $total and $agreed.
examine() {
  local line host was up time asked result=0
  total=0 agreed=''
  for line in "${members[@]}"; do
    why="the witness is damaged"
    [[ $line =~ ^([^ ]+)\ $number\ $number\ $number$ ]] || return 2
    host=${BASH_REMATCH[1]} was=${BASH_REMATCH[2]} up=${BASH_REMATCH[3]} time=${BASH_REMATCH[4]}
    asked=$EPOCHSECONDS
    if ! ask "$host"; then
      # It may only be busy. If it has failed, any member that responds will soon show that.
      why="$host does not respond"
      ((++silences < __MAX_SILENCES__)) || return 2
      result=1
      continue
    fi
    silences=0
    why="$host has restarted, or the clocks differ"
    ((uptime >= up && (asked - uptime) - (time - up) <= __LATER_SECONDS__)) &&
      (((time - up) - (EPOCHSECONDS - uptime) <= __CLOCK_SECONDS__)) || return 2
    ((total += progress))
    why="$host may lack records or writes"
    [[ " $replicated " != *" $namespace=incomplete "* ]] || return 2
    why="$host is $state"
    [[ $state == stable || $state == migrating ]] || return 2
    if ((size == old_size && generation == was)); then
      result=1 # It has not noticed the departure yet.
      continue
    fi
    why="the cluster of $host has changed again"
    ((size == old_size - 1 && generation == was + 1)) && [[ ${agreed:-$key} == "$key" ]] || return 2
    agreed=$key
    if [[ $state != stable ]]; then
      result=1
    elif [[ " $replicated " != *" $namespace=$factor "* || " $replicated " == *" $namespace=fresh "* ]]; then
      # The namespace shows the new cluster a moment later than the node, but not seconds later.
      why="$host is stable, but does not show $factor replicas of every partition"
      ((++shortfalls < __MAX_SHORTFALLS__ * ${#members[@]})) || return 2
      result=1
    fi
  done
  return "$result"
}
is_allowed() {
  why="the operator does not allow it for this namespace"
  grep -qsxF -- "$namespace" /configmap/__ALLOWED_KEY__
}
# The servers also look stable for some milliseconds after a change, so the proof must repeat.
await_proof() {
  local pod old_key old_size factors factor members=() proofs=0 earlier='' since=$SECONDS silences=0 shortfalls=0 total agreed
  why="the witness is damaged"
  { read -r pod old_key old_size factors && mapfile -t members; } < <(printf '%s\n' "$witness") &&
    [[ $pod == "$POD_NAME" && $old_size == [3-9] ]] && ((${#members[@]} == old_size - 1)) || return
  why="the witness does not list this namespace"
  [[ " $factors " =~ " $namespace="([2-8])" " ]] && factor=${BASH_REMATCH[1]} || return
  for path in "${used[@]}"; do
    why="the last server did not use $path"
    was_used_in "$old_key" "$path" || return
  done
  while true; do
    is_allowed || return
    examine
    case $? in
      0) ((++proofs < 2)) || return 0 ;;
      1) proofs=0 ;;
      *) return 1 ;;
    esac
    if [[ $total != "$earlier" ]]; then earlier=$total since=$SECONDS; fi
    why="the other servers have made no progress for __STALL_SECONDS__ s"
    ((SECONDS - since < __STALL_SECONDS__)) || return
    if [[ ! -e __WAITING_FILE__ ]]; then
      say "waiting until the other servers have copied the records of namespace $namespace"
      true > __WAITING_FILE__
    fi
    if ((proofs > 0)); then sleep 0.2; else sleep 1; fi
  done
}
lock_files() {
  for path in "${used[@]}"; do
    why="cannot write $path"
    [[ -w $path ]] || return
    why="$path belongs to another namespace"
    has_own_header "$path" || return
    why="cannot lock $path"
    # The function prints a message if it continues without the lock.
    is_device "$path" || { [[ -f $path ]] && lock_data_file "$path" > __WAITING_FILE__.lock &&
      [[ ! -s __WAITING_FILE__.lock ]]; } || return
  done
}
# The marker tells a later start that a file without a header is no loss.
empty_files() {
  why="cannot empty the storage"
  for path in "${used[@]}"; do is_device "$path" || true > "$path"__EMPTIED_SUFFIX__ || return; done
  trap '' TERM
  for path in "${used[@]}"; do
    if is_device "$path"; then begin_erasure "$path"; else true > "$path" && sync "$path"; fi || return
  done
  for path in "${used[@]}"; do finish_erasure "$path" || return; done
}
# Sets $used to the paths that have data.
inspect_files() {
  local end
  for path in $paths; do
    if has_erasure_note "$path"; then
      true > __WAITING_FILE__
      finish_erasure "$path"
    fi
    if has_data "$path"; then used+=("$path"); fi
  done
}
# The witness of a stopped operator can be outdated, so the pod's own comes first.
prove() {
  why="a delete has reached a replica late, and may have removed a newer record there"
  has_late_deletes && return 1
  load_witness
  why="no witness shows that the cluster was stable with this pod"
  if [[ -s /configmap/__UNWATCHED_KEY__ ]]; then
    why="another pod is too old to mark the writes that it misses"
    # The operator has checked that for its own restart.
    [[ $witness_size && $offered_key == "$witness_key" ]] && witness_key=
  elif [[ $witness_size ]] && await_proof; then
    return 0
  fi
  [[ $offered_key && $offered_key != "$witness_key" ]] && witness=$offered && await_proof
}
decide() {
  local why used=()
  inspect_files
  if ((${#used[@]} == 0)); then
    echo "$namespace" >> __EMPTIED_FILE__
  elif is_allowed && lock_files && prove && empty_files; then
    echo "$namespace" >> __EMPTIED_FILE__
    say "namespace $namespace starts empty, because the other servers hold every replica"
  else
    say "namespace $namespace keeps its records: $why"
  fi
  if has_late_deletes; then end_late_deletes; else remove_unwatched_marks; fi
  # The next server can get records that the members of either witness lack.
  has_late_deletes || store_witness "${offered_key:+$POD_NAME $offered_key}"
}
# Sets $offered and $offered_key if the operator has a witness for this pod.
read_offer() {
  IFS= read -r -d '' offered 2>/dev/null < /configmap/__RESTART_WITNESS_KEY__
  offered=${offered%$'\n'} offered_key=
  if [[ $offered =~ ^"$POD_NAME "([0-9A-F]+) ]]; then offered_key=${BASH_REMATCH[1]}; fi
}

case $0 in
  describe) describe "$1"; exit ;;
  is-member)
    connect "$1" "$__SERVICE_PORT_VARIABLE__" && info cluster-stable:ignore-migrations=true && [[ $value == "$2" ]]
    exit ;;
esac
read_files
[[ ${files[*]} == */* ]] || exit 0
case $0 in
  watch)
    watcher=$BASHPID seen=''
    while sleep 1 && kill -0 "$watcher"; do guard; done &
    while sleep 1; do watch; done ;;
  record) record ;;
  last-check) connect_locally && each_namespace check_last_deletes ;;
  decide)
    read_offer
    each_namespace decide ;;
esac
exit 0
