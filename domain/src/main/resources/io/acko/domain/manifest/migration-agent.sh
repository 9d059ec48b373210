export LC_ALL=C
port=$__SERVICE_PORT_VARIABLE__
limit=migrate-max-num-incoming
hold=__HOLD_VALUE__ restore=__RESTORE_VALUE__ fastest=__FASTEST_VALUE__
value= request= threads= size= key= remaining=
trap '' PIPE

connect() { exec 3<>"/dev/tcp/$1/$2"; } 2>/dev/null
info() {
  local length line
  printf -v length '\\x%02x' $((${#1} + 1))
  printf "\2\1\0\0\0\0\0$length%s\n" "$1" >&3 || return
  while IFS= read -r -t "$reply_timeout" line <&3; do
    [[ $line == *"$1"$'\t'* ]] && value=${line#*"$1"$'\t'} && return
  done
  return 1
} 2>/dev/null
# get VARIABLE NAME: takes a field of the last response.
get() { [[ ";$value" =~ \;$2=([^;]*) ]] && printf -v "$1" %s "${BASH_REMATCH[1]}"; }
read_request() {
  info get-config:context=service && get request "$limit" && get threads migrate-threads
}
send() { info "set-config:context=service;$limit=$1"; }
is_speed() { (($1 > restore && $1 <= fastest)); }
read_max_hold() {
  max_hold=
  read -r max_hold < __ANNOTATION_FILE__
  [[ $max_hold ]] || read -r max_hold < /configmap/__CONFIG_MAP_KEY__
  [[ $max_hold =~ ^[1-9][0-9]*$ ]]
} 2>/dev/null
on_other_nodes() {
  while read -r name host _; do
    [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] || continue
    timeout __HOOK_SECONDS__ bash -c "$__SCRIPT_VARIABLE__" "$1" "$host" &
  done < /configmap/aerospike.conf
}

reply_timeout=2
case $0 in
  leave)
    # A server that hangs, or leaves a cluster that lacks replicas already, gets no hold.
    read_max_hold && connect 127.0.0.1 "${__ADMIN_PORT_VARIABLE__:-$port}" &&
      info cluster-stable:ignore-migrations=false && [[ $value =~ ^[0-9A-F]+$ ]] &&
      on_other_nodes hold
    wait
    exit 0
    ;;
  hold)
    { connect "$1" "$port" && read_request; } ||
      { connect "$1" "$__ADMIN_PORT_VARIABLE__" && read_request; } || exit
    # Nothing would end a hold that no agent has confirmed by stopping the threads.
    before=$request
    trap 'send "$before"; exit' TERM
    # An earlier hold may be about to end. The agent renews it when it corrects another request.
    if ((threads == 0 && request == hold)); then request=$fastest && send "$request"; fi
    while ((threads > 0 || request != hold)); do
      ((request == hold || (request == fastest && threads == 0))) || send "$hold"
      read -r -t 0.1 <&3
      read_request || sleep 0.1
    done
    exit
    ;;
  slow-down)
    connect "$1" "$port" && read_request && is_speed "$request" && send "$restore"
    exit
    ;;
esac

declare -A own=() temporary=()
save() { declare -p own temporary own_limit > "__STATE_FILE__"; } 2>/dev/null
# change CONTEXT NAME VALUE
change() {
  local now
  info "get-config:context=$1" && get now "$2" || return
  own["$1;$2"]=$now
  temporary["$1;$2"]=$3
  save
  info "set-config:context=$1;$2=$3"
}
# A value that was changed again meanwhile stays.
undo() {
  local setting now
  ((${#temporary[@]})) || return 0
  for setting in "${!temporary[@]}"; do
    info "get-config:context=${setting%;*}" && get now "${setting##*;}" || return
    [[ $now == "${temporary[$setting]}" ]] || continue
    info "set-config:context=$setting=${own[$setting]}" || return
  done
  temporary=()
  save || true
}
say() { echo "aerospike-migrations: $*"; }
finish() {
  local finished=$request
  undo && read_request || return
  ((request != finished)) || send "$own_limit" || return
  active=
  say "restored the migration settings, because $*"
}
begin() {
  undo || return
  if ((request == hold)); then
    change service migrate-threads 0 || return
    say "holding migrations while a pod is away"
  else
    change service migrate-threads $((request - restore + 1)) && info namespaces || return
    IFS=';' read -r -a namespaces <<< "$value"
    for name in "${namespaces[@]}"; do
      change "namespace;namespace=$name" migrate-sleep 0 || return
    done
    say "migrating faster"
  fi
  active=$request since=$clock expected_key=$key full_size=$size away=
}
watch_hold() {
  if [[ ! $away ]] && ((size == full_size - 1)); then away=1 since=$clock expected_key=; fi
  # The key and the size do not change together, but both do before the rebalance.
  if [[ ! $expected_key ]] && ((remaining > 0)); then expected_key=$key; fi
  read_max_hold || max_hold=__UNCONFIRMED_SECONDS__
  if ((size != full_size - ${away:-0})) || { ((remaining > 0)) && [[ $key != "$expected_key" ]]; }; then
    finish "the cluster has changed and has $size nodes"
  elif [[ $away ]] && ((clock - since >= max_hold)); then
    finish "the pod has not returned within $max_hold s"
  elif [[ ! $away ]] && ((clock - since >= __DEPARTURE_SECONDS__)); then
    finish "no pod has left"
  fi
}
watch_speed() {
  if [[ $key != "$expected_key" ]] || ((remaining == 0 || clock - since >= __SPEED_SECONDS__)); then
    finish "the migration has ended or its time is up"
    return
  fi
  for name in "${namespaces[@]}"; do
    info "namespace/$name" || return
    [[ $value =~ write_q=([2-9]|[0-9][0-9]) ]] || continue
    on_other_nodes slow-down
    finish "the write queue of namespace $name has grown"
    return
  done
}
step() {
  read_request || return
  if ((request == own_limit || (request != hold && (request < restore || request > fastest)))); then
    own_limit=$request active=
    undo
    return
  fi
  info statistics && get size cluster_size && get key cluster_key && get clock uptime &&
    get remaining migrate_partitions_remaining || return
  if ((request == restore)); then
    finish "that was requested"
  elif [[ $active == "$hold" ]]; then
    if [[ ! $away ]] && ((request != hold)); then since=$clock; fi
    # A delayed request for speed must not end a hold.
    ((request == hold)) || { request=$hold && send "$hold"; } && watch_hold
  elif [[ $active == "$request" ]]; then
    watch_speed
  elif ((request == hold && remaining > 0)); then
    finish "the copying had begun before the hold"
  else
    begin
  fi
}

own_limit=4 active= clock= reply_timeout=60
while read -r name value _; do
  if [[ $name == "$limit" ]]; then own_limit=$value; fi
done < /etc/aerospike/aerospike.conf
# shellcheck disable=SC1090 # what an agent that was killed had changed
source "__STATE_FILE__" 2>/dev/null
# The connection stays open, so that it also works at proto-fd-max. Reading it is the pause.
while sleep 1; do
  connect 127.0.0.1 "${__ADMIN_PORT_VARIABLE__:-$port}" || continue
  while step; do read -r -t 1 <&3; done
done
exit 1
