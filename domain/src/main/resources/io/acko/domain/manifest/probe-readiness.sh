port=$1 read_timeout=$2 joined=$3 conf=$4 self=$POD_NAME$5
fail() { echo "$1"; exit 1; }
# require COMMAND: like info, but exits with its status if there is no response.
require() {
  info "$1" && return
  local status=$?
  echo "no response to $1"
  exit "$status"
}
# A wait for other servers or for their copies must not use up the user's time limit.
[[ $0 == startup && -e ${8:-} ]] && exit 0
[[ $0 == startup && -e ${7:-} ]] && fail "the server loads its records, or waits for other servers"
exec 3<>"/dev/tcp/127.0.0.1/$port" || exit 1
gate=/readiness-gate/state
gate_closed() { [[ -e $gate && $(<$gate) == closed ]]; }
trap '' PIPE
# The port opens after the data is loaded. A server that hangs then is left to the liveness probe.
[[ $0 == startup ]] && trap 'exit 0' EXIT
generation=$(require partition-generation 2>/dev/null; echo "$value")
case $? in
  0) ;;
  2) # At its connection limit, the server still serves the clients that it has.
    [[ -e $joined ]] && ! gate_closed && exit 0
    { [[ $__ADMIN_PORT_VARIABLE__ ]] && exec 3<>"/dev/tcp/127.0.0.1/$__ADMIN_PORT_VARIABLE__"; } ||
      fail "the server closes new connections, probably at proto-fd-max"
    require partition-generation
    generation=$value ;;
  *) fail "$generation" ;;
esac
if [[ $0 == startup ]]; then
  require statistics
  [[ ";$value" =~ \;uptime=([0-9]+) ]] && ((BASH_REMATCH[1] < $6)) || exit 0
fi
trap - EXIT
[[ $generation == [0-9]* ]] || fail "the node has no partition map yet"
[[ $0 == preflight ]] && exit 0
gate_closed && fail "the node is outside the majority cluster"
[[ -e $joined ]] && exit 0
require statistics
[[ ";$value" =~ \;cluster_size=([0-9]+) ]] || fail "the cluster size is unknown"
size=${BASH_REMATCH[1]}
require "cluster-stable:size=$size;ignore-migrations=false"
if [[ ! $value =~ ^[0-9A-F]+$ ]]; then
  # Held migrations wait for another pod, which a StatefulSet may create only once this one is ready.
  info get-config:context=service
  [[ ";$value;" == *';migrate-threads=0;'* && ";$value;" == *';migrate-max-num-incoming=0;'* ]] ||
    fail "the first migration has not ended"
fi
peers=()
while read -r name host _; do
  [[ $name == mesh-seed-address-port ]] || continue
  if [[ $host == "$self" || $host == "$POD_NAME".*.svc ]]; then self=$host; else peers+=("$host"); fi
done < "$conf" || exit 1
if ((2 * size <= ${#peers[@]} + 1)); then
  check() {
    case $(timeout 2 bash -c ': <>"$0" && echo resolved && : <>"$1"' \
      "/dev/udp/$1/$port" "/dev/tcp/$1/$port" 2>&1) in
      *refused*) echo "<$1> stopped" ;;
      resolved* | *connect:*) echo "<$1> running" ;;
      *) echo "<$1> unresolved" ;;
    esac
  }
  states=$(for host in "$self" "${peers[@]}"; do check "$host" & done; wait)
  [[ $states == *"<$self> running"* ]] || fail "$self cannot be resolved or reached"
  running=$(echo "$states" | grep -c ' running')
  ((2 * size > running)) || fail "the cluster has $size of $running nodes"
fi
: > "$joined"
