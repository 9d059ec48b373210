# Holds or speeds up the migrations of one server, and restores its settings without the operator.
#
# A request is a reserved value of migrate-max-num-incoming, which this script calls the limit:
#   __HOLD_BASE__ + N     Hold migrations until the cluster has N nodes again.
#   __RESTORE_VALUE__ + T     Migrate with T + 1 threads and no sleep. The highest value is __FASTEST_VALUE__.
#   __RESTORE_VALUE__         End a higher speed.
# The agent confirms a hold by setting migrate-threads and then the limit to 0. It refuses a request
# by putting the previous limit back. No request ends a hold. Every other value, also 0, is an
# administrator's: it returns when a request has ended, and it stays if it was set meanwhile.
#
# The states of the agent:
#   idle        The server has its own settings.
#   fast        Lasts until the migration ends, the cluster changes, a write queue grows, or the
#               time is up.
#   expecting   Migrations are held, and the pod has not left yet. Ends if no pod leaves in time,
#               or if the cluster grows or has to migrate with all N nodes.
#   away        Migrations are held, and the cluster has fewer than N nodes. Lasts until it has N
#               again, or for as long as the pod's annotation allows.
#   restoring   The server is getting its own settings back.
# The agent saves what it is about to do, so that it can continue after it was killed.
#
# $0 selects the task: agent, leave (when the pod stops), hold HOST N, slow-down HOST, or
# await-fill [MINIMUM].
__INFO_FUNCTION__
port=$__SERVICE_PORT_VARIABLE__
limit_name=migrate-max-num-incoming
restore=__RESTORE_VALUE__ fastest=__FASTEST_VALUE__ hold_base=__HOLD_BASE__ last_request=__LAST_VALUE__
# Without a leading zero, which would make it octal.
number='(0|[1-9][0-9]{0,11})'
limit='' threads='' size='' key='' clock='' remaining=''
trap '' PIPE

connect() { exec 3<>"/dev/tcp/$1/$2"; } 2>/dev/null
connect_to_own_server() { connect 127.0.0.1 "${__ADMIN_PORT_VARIABLE__:-$port}"; }
# Waits without starting a process: the server sends nothing unless it is asked.
pause() { read -r -t "$1" <&3; }
# get VARIABLE NAME [PATTERN]: takes a field of the last response. Fails unless it is a number.
get() { [[ ";$value;" =~ \;$2=${3:-$number}\; ]] && printf -v "$1" %s "${BASH_REMATCH[1]}"; }
read_settings() {
  info get-config:context=service && get limit "$limit_name" && get threads migrate-threads
}
read_cluster() {
  info statistics && get size cluster_size && get key cluster_key '([0-9A-F]+)' &&
    get clock uptime && get remaining migrate_partitions_remaining
}
set_limit() { info "set-config:context=service;$limit_name=$1"; }
requests_speed() { ((limit > restore && limit <= fastest)); }
# Sets max_hold to seconds, where 0 forbids holds. Fails if there is no deadline, which includes
# a file that cannot be read. The operator leaves the key out of the ConfigMap to say 0.
read_max_hold() {
  max_hold=unlimited
  read -r max_hold < __ANNOTATION_FILE__
  if [[ ! $max_hold ]]; then
    [[ -e /configmap/aerospike.conf && ! -e /configmap/__CONFIG_MAP_KEY__ ]] && max_hold=0
    read -r max_hold < /configmap/__CONFIG_MAP_KEY__
  fi
  [[ $max_hold =~ ^$number$ ]]
} 2>/dev/null
# on_other_nodes TASK [ARGUMENT]
on_other_nodes() {
  local name host
  while read -r name host _; do
    [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] || continue
    timeout __HOOK_SECONDS__ bash -c "$__SCRIPT_VARIABLE__" "$1" "$host" "$2" &
  done < /configmap/aerospike.conf
}

leave() {
  if read_max_hold && ((max_hold == 0)); then return; fi
  # A server that hangs, or leaves a cluster that lacks replicas already, gets no hold.
  connect_to_own_server && read_cluster || return
  info "cluster-stable:size=$size;ignore-migrations=false" && [[ $value =~ ^[0-9A-F]+$ ]] || return
  on_other_nodes hold "$size"
  wait
}
# request_hold HOST N: also asks a node that holds already, because its hold may be about to end.
request_hold() {
  { connect "$1" "$port" && read_settings; } ||
    { connect "$1" "$__ADMIN_PORT_VARIABLE__" && read_settings; } || return
  request=$((hold_base + $2))
  # When the time is up, the request is taken back: on a node without an agent it would stay.
  trap 'read_timeout=1; read_settings; ((limit != request)) || set_limit "$before"; exit' TERM
  while true; do
    before=$limit limit=$request
    set_limit "$request"
    while ((limit == request)); do
      pause 0.1
      read_settings || sleep 0.1
    done
    if ((limit == 0 && threads == 0)); then return; fi
    # The request was refused or overwritten. The agent needs time to note an administrator's value.
    pause __RETRY_SECONDS__
    read_settings || return
  done
}

__AWAIT_FILL_FUNCTION__

read_timeout=2
case $0 in
  await-fill) await_fill "$1"; exit ;;
  leave)
    [[ ! -e __UNANSWERED_FILE__ ]] || exit 0
    # The cluster may have become stable less than a second ago.
    # shellcheck disable=SC2016 # the inner shell expands the variable
    timeout __HOOK_SECONDS__ bash -c 'eval "$__SURPLUS_VARIABLE__"' record &
    leave; wait; exit 0 ;;
  hold) request_hold "$1" "$2"; exit ;;
  slow-down) connect "$1" "$port" && read_settings && requests_speed && set_limit "$restore"; exit ;;
esac

state=idle
own_limit=4   # the administrator's limit
kept_limit=4  # the limit of the present state; any other one was set by someone else
since=0       # the server's uptime when the state began
full_size=0   # the N of a hold
fast_key=0    # the cluster key of the migration that runs faster
declare -A own=() temporary=() # the other changed settings, by "CONTEXT;NAME"
state_file=__STATE_FILE__

say() { echo "aerospike-migrations: $*"; }
# A full disk must not stop the agent, so this never fails.
save() {
  local setting lines=("$state $own_limit $kept_limit $since $full_size $fast_key")
  for setting in "${!temporary[@]}"; do
    lines+=("$setting ${own[$setting]} ${temporary[$setting]}")
  done
  printf '%s\n' "${lines[@]}" > "$state_file.new" && mv "$state_file.new" "$state_file"
  return 0
} 2>/dev/null
load() {
  local name rest
  while read -r name rest _; do
    if [[ $name == "$limit_name" && $rest =~ ^$number$ ]]; then own_limit=$rest kept_limit=$rest; fi
  done < /etc/aerospike/aerospike.conf
  while read -r name rest; do
    if [[ $rest =~ ^$number\ $number\ $number\ $number\ ([0-9A-F]+)$ ]]; then
      state=$name own_limit=${BASH_REMATCH[1]} kept_limit=${BASH_REMATCH[2]}
      since=${BASH_REMATCH[3]} full_size=${BASH_REMATCH[4]} fast_key=${BASH_REMATCH[5]}
    elif [[ $name =~ ^(service|namespace)\; && $rest =~ ^$number\ $number$ ]]; then
      own[$name]=${BASH_REMATCH[1]}
      temporary[$name]=${BASH_REMATCH[2]}
    fi
  done < "$state_file"
} 2>/dev/null
enter() {
  state=$1 since=$clock
  save
}
read_namespaces() {
  local IFS=';' -
  set -f
  # shellcheck disable=SC2206 # split without a here-string, which can need a writable /tmp
  info namespaces && namespaces=($value)
}
# change CONTEXT NAME VALUE
change() {
  local now setting="$1;$2"
  info "get-config:context=$1" && get now "$2" || return
  [[ $now == "${temporary[$setting]}" ]] || own[$setting]=$now
  temporary[$setting]=$3
  save
  info "set-config:context=$setting=$3" && [[ $value == ok ]]
}
# A value that was changed again meanwhile stays.
undo() {
  local setting now
  ((${#temporary[@]})) || return 0
  for setting in "${!temporary[@]}"; do
    info "get-config:context=${setting%;*}" && get now "${setting##*;}" || return
    [[ $now == "${temporary[$setting]}" ]] || continue
    info "set-config:context=$setting=${own[$setting]}" && [[ $value == ok ]] || return
  done
  temporary=()
  save
}
# replace_limit OLD NEW: leaves a limit that has changed meanwhile to the next step.
replace_limit() {
  read_settings || return
  ((limit != $1 || limit == $2)) || { set_limit "$2" && [[ $value == ok ]]; }
}
end_because() {
  reason=$*
  enter restoring
}
restore_settings() {
  undo && replace_limit "$kept_limit" "$own_limit" || return
  kept_limit=$own_limit
  enter idle
  say "restored the migration settings${reason:+, because $reason}"
}

# accepts_hold N: a request that is repeated while the pod is away must not extend the deadline.
accepts_hold() {
  ((size == $1 && remaining == 0)) || { ((size < $1)) && [[ $state != away ]]; }
}
begin_hold() {
  [[ $state == expecting || $state == away ]] || undo || return
  change service migrate-threads 0 || return
  kept_limit=0 full_size=$1
  enter expecting
  say "holding migrations while a pod is away"
}
# A delayed request must end neither a hold nor an administrator's pause.
accepts_speed() { [[ $state == idle || $state == fast ]] && ((own_limit > 0 && threads > 0)); }
begin_speed() {
  local name
  change service migrate-threads $((limit - restore + 1)) && read_namespaces || return
  for name in "${namespaces[@]}"; do
    change "namespace;namespace=$name" migrate-sleep 0 || return
  done
  kept_limit=$limit fast_key=$key
  enter fast
  say "migrating faster"
}
answer_request() {
  if ((limit > hold_base)) && accepts_hold $((limit - hold_base)); then
    begin_hold $((limit - hold_base)) || return
  elif requests_speed && accepts_speed; then
    begin_speed || return
  elif ((limit == restore)) && [[ $state == fast ]]; then
    end_because "that was requested"
  fi
  replace_limit "$limit" "$kept_limit"
}
adopt_limit() {
  own_limit=$limit kept_limit=$limit
  if [[ $state == fast ]]; then end_because "$limit_name was set"; else save; fi
}

watch_expecting() {
  if ((size < full_size)); then
    enter away
  elif ((size > full_size || remaining > 0)); then
    # A pod was added, or it has left and returned between two steps.
    end_because "the cluster has $size nodes"
  elif ((clock - since >= __DEPARTURE_SECONDS__)); then
    end_because "no pod has left"
  fi
}
watch_away() {
  if ((size >= full_size)); then
    end_because "the cluster has $size nodes"
  elif ! read_max_hold; then
    return 0
  elif ((max_hold == 0 && clock - since >= __UNCONFIRMED_SECONDS__)); then
    end_because "the operator has told this pod not to hold them"
  elif ((max_hold > 0 && clock - since >= max_hold)); then
    end_because "the pod has not returned within $max_hold s"
  fi
}
watch_fast() {
  local name
  if [[ $key != "$fast_key" ]] || ((remaining == 0 || clock - since >= __SPEED_SECONDS__)); then
    end_because "the migration has ended or its time is up"
    return
  fi
  read_namespaces || return
  for name in "${namespaces[@]}"; do
    info "namespace/$name" || return
    [[ $value =~ write_q=([2-9]|[0-9][0-9]) ]] || continue
    on_other_nodes slow-down
    end_because "the write queue of namespace $name has grown"
    return
  done
}
step() {
  read_settings || return
  if [[ $state == idle ]] && ((limit == kept_limit)); then
    # A request may have been taken back after a part of it was carried out.
    undo
    return
  fi
  read_cluster || return
  if ((limit != kept_limit)); then
    if ((limit < restore || limit > last_request || limit == own_limit)); then
      adopt_limit
    else
      answer_request || return
    fi
  fi
  case $state in
    expecting) watch_expecting ;;
    away) watch_away ;;
    fast) watch_fast || return ;;
  esac
  if [[ $state == restoring ]]; then restore_settings; fi
}

read_timeout=60
load
# The connection stays open, so that it also works at proto-fd-max.
while sleep 1; do
  connect_to_own_server || continue
  while step; do pause 1; done
done
exit 1
