#!/usr/bin/env bash
# Writes aerospike.conf for the server, with this pod's addresses and name filled in.
set -euo pipefail

# Prints the pod's Kubernetes namespace, or nothing if it is unknown. The pod's environment does
# not have it, so it is read from the two files that the kubelet writes for name resolution.
own_namespace() {
  local key name
  # On the pod network: "IP POD.SERVICE.NAMESPACE.svc.DOMAIN POD".
  while read -r key name _; do
    if [[ $key == "${POD_IP:-}" && $name =~ ^"${POD_NAME:-}"\.[^.]+\.([^.]+)\.svc\. ]]; then
      echo "${BASH_REMATCH[1]}"
      return
    fi
  done <<< "$(cat /etc/hosts 2>/dev/null || true)"
  # With the cluster's DNS, also on the host network: "search NAMESPACE.svc.DOMAIN ...".
  while read -r key name _; do
    if [[ $key == search && $name =~ ^([^.]+)\.svc\. ]]; then
      echo "${BASH_REMATCH[1]}"
      return
    fi
  done <<< "$(cat /etc/resolv.conf 2>/dev/null || true)"
}

# A ConfigMap that was copied from another Kubernetes namespace has the seeds and the node IDs of
# the original cluster. A server that started with it would break that cluster apart.
# If the pod's namespace is unknown, the pod starts: without the cluster's search domains, it
# cannot resolve the seeds either.
namespace=$(own_namespace)
while written_for=$(cat /configmap/__NAMESPACE_KEY__ 2>/dev/null) &&
  [[ -n $namespace && $written_for != "$namespace" ]]; do
  echo "aerospike-init: the configuration was written for the Kubernetes namespace $written_for;" \
    "waiting for the operator to write one for $namespace"
  sleep 2
  SECONDS=0
done

# A pod that is not listed as a member lacks the current records. Its server must neither form a
# cluster of its own, nor make up min-cluster-size in place of a member that has them.
# The server's start script repeats this wait at each start. It runs this script with an argument,
# which then only waits: "emptied" if the pod lacks a data file, "interrupted" if its last server
# was killed before it was filled, and otherwise "outdated".
mode=${1:-}
pause() {
  # The file keeps a startup probe with a time limit from ending the container.
  if [ -n "$mode" ]; then true > __WAITING_FILE__ || true; fi
  sleep 2
  SECONDS=0
}
reaches_cluster() {
  local members member is_listed='' others=()
  members=$(cat /configmap/__MEMBERS_KEY__ 2>/dev/null) || return 0
  for member in $members; do
    if [ "${member%%.*}" = "${POD_NAME:-}" ]; then is_listed=1; else others+=("$member"); fi
  done
  required=$(cat /configmap/__REQUIRED_KEY__ 2>/dev/null || true)
  if [ "$mode" = interrupted ]; then
    [[ $required == [1-9] ]] && ((${#others[@]} > 0)) || return 0
    required=${#others[@]}
  elif [ -n "$is_listed" ]; then
    # If the operator calculates no minimum, an emptied pod only reports its loss.
    [[ $mode == emptied && -s /configmap/__HAVE_DATA_KEY__ && $required == [1-9] ]] || return 0
    # The only member has no one to reach. It waits until the pod is deleted or the list changes.
    if ((${#others[@]} > 0 && required > ${#others[@]})); then required=${#others[@]}; fi
  elif [[ $required != [1-9] ]]; then
    required=1
  fi
  reached=0
  for member in "${others[@]}"; do
    # shellcheck disable=SC2016 # as an argument, the name cannot be taken for a command
    if timeout 3 bash -c ': <>"$0"' "/dev/tcp/$member" 2>/dev/null && ((++reached >= required)); then
      return 0
    fi
  done
  return 1
}
until reaches_cluster; do
  echo "aerospike-init: $reached of $required required members answer on their heartbeat port;" \
    "see the status of the AerospikeCluster, and check DNS and the network policies"
  pause
done

# Without a minimum above 1, a server that finds no other server forms a cluster of its own. So it
# starts only if another server answers, or if none runs. Sets $obstacle otherwise.
# peer_state HOST PORT: opening a UDP socket resolves the name, and sends nothing.
peer_state() {
  # shellcheck disable=SC2016 # as arguments, the names cannot be taken for commands
  case $(LC_ALL=C timeout 3 bash -c ': <>"$0" && echo resolved && : <>"$1" && echo connected' \
    "/dev/udp/$1/$2" "/dev/tcp/$1/$2" 2>&1) in
    *connected) echo running ;;
    *'Connection refused'*) echo stopped ;;
    resolved*) echo silent ;;
    *) echo unresolved ;;
  esac
}
may_start() {
  local key host port self='' peers=() states silent
  if [ -s /configmap/__MINIMUM_KEY__ ]; then
    # A 1 without required members is the user's own value.
    [[ -s /configmap/__REQUIRED_KEY__ && $(< /configmap/__MINIMUM_KEY__) == 1 ]] || return 0
  fi
  while read -r key host port _; do
    [[ $key == mesh-seed-address-port ]] || continue
    if [[ ${host%%.*} == "${POD_NAME:-}" ]]; then self=$host; else peers+=("$host/$port"); fi
  done <<< "$(cat /configmap/aerospike.conf 2>/dev/null || true)"
  ((${#peers[@]} > 0)) || return 0
  # The seeds omit some pods if there are more than eight.
  host=${peers[0]%/*} port=${peers[0]#*/}
  self=${self:-${POD_NAME:-}.${host#*.}}
  states=$(
    for host in "${peers[@]}"; do echo "${host%%[./]*} $(peer_state "${host%/*}" "${host#*/}")" & done
    if [[ $(peer_state "$self" "$port") == unresolved ]]; then echo 'no DNS'; fi
    wait
  )
  if [[ $states == *' running'* ]]; then return 0; fi
  # A pod that does not exist has no name. That proves nothing unless this pod's own name resolves.
  obstacle="DNS does not resolve $self"
  [[ $states != *'no DNS'* ]] || return 1
  silent=''
  while read -r host key; do
    if [[ $key == silent ]] && ! grep -qsxF "$host" /configmap/__LOST_PODS_KEY__; then silent+=" $host"; fi
  done <<< "$states"
  obstacle="these pods neither accept nor refuse connections:$silent"
  [ -z "$silent" ] || return 1
  # One lost DNS packet looks like an absent pod, so a second reading must agree.
  [ "${1:-}" = again ] || { sleep 1 && may_start again; }
}
until may_start; do
  echo "aerospike-init: no other server answers on its heartbeat port, and $obstacle;" \
    "check DNS and the network policies"
  pause
done
if [ -n "$mode" ]; then exit 0; fi

# The kubelet swaps a symlink on updates. Resolve it once, so that file and hash match.
source_file=$(readlink -f /configmap/aerospike.conf)
target_file=/etc/aerospike/aerospike.conf

if [ ! -f "$source_file" ]; then
  echo "aerospike-init: $source_file is missing" >&2
  exit 1
fi

# The node ID is derived from CLUSTER-RACK-ORDINAL, so a recreated pod keeps it.
NODE_ID=""
if [[ "${POD_NAME:-}" =~ -([0-9]+)-([0-9]+)$ ]]; then
  NODE_ID=$(printf '__NODE_ID_FORMAT__' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}")
fi

seal=$(cat "${source_file%/*}/__HASH_KEY__" || true)
# While an edit gives the pods other storage, a pod keeps the storage that holds its records.
# Only the operator's own restart replaces it.
while read -r name action earlier_seal; do
  earlier_file=${source_file%/*}/__EARLIER_FILE_PREFIX__${earlier_seal%% *}
  if [[ $name == "${POD_NAME:-}" && $action == __KEEP__ && -f $earlier_file ]]; then
    echo "aerospike-init: using the earlier configuration, whose storage holds this pod's records"
    source_file=$earlier_file
    seal=$earlier_seal
  fi
done <<< "$(cat "${source_file%/*}/__EARLIER_KEY__" 2>/dev/null || true)"

text=$(cat "$source_file")
hash=${seal%% *}
# A manually edited file reports its own digest, which matches no spec.
if [ -n "$seal" ] && digest=$(sha256sum < "$source_file") &&
  [ "${digest:0:16}" != "${seal##* }" ]; then
  hash=${digest:0:16}
fi

# The image's tag may not tell the version, and a server of 8.0 rejects the admin section.
if [[ -n ${__ADMIN_PORT_VARIABLE__:-} && $text != *$'\n\tadmin {'* ]] &&
  version=$(/usr/bin/asd --version) && [[ $version != *'build 8.0.'* ]]; then
  section=$'network {\n'
  printf -v admin '\tadmin {\n\t\taddress MY_POD_IP\n\t\tport %s\n\t}\n' "$__ADMIN_PORT_VARIABLE__"
  text=$'\n'$text
  text=${text/$'\n'"$section"/$'\n'"$section$admin"}
  text=${text:1}
fi

# A server before 8.0.0.17 or 8.1.2.2 aborts on allow-unsafe-lua. After version 8, it needs no setting.
has_lua_sandbox() {
  local version numbers='build 8\.([0-9]+)\.([0-9]+)\.([0-9]+)'
  version=$(/usr/bin/asd --version) && [[ $version =~ $numbers ]] || return
  set -- "${BASH_REMATCH[@]:1}"
  (($1 > 1 || ($1 == 1 && ($2 > 2 || ($2 == 2 && $3 >= 2))) || ($1 == 0 && $3 >= 17)))
}
if [[ -n ${__LUA_VARIABLE__:-} && $text != *$'\n\tallow-unsafe-lua '* ]] && has_lua_sandbox; then
  section=$'\nmod-lua {\n'
  text=$'\n'$text
  if [[ $text != *"$section"* ]]; then text+="$section}"; fi
  text=${text/"$section"/"$section"$'\tallow-unsafe-lua false\n'}
  text=${text:1}
fi

# fill NAME VALUE: replaces NAME where it is a whole word.
edge='[^[:alnum:]_]'
fill() {
  while [[ "$text" =~ (^|$edge)$1($|$edge) ]]; do
    text="${text/"${BASH_REMATCH[0]}"/"${BASH_REMATCH[1]}$2${BASH_REMATCH[2]}"}"
  done
}

# The server supports only IPv4, which may come second in a dual-stack cluster.
ipv4='(^|,)([0-9.]+)($|,)'
if [[ "${POD_IPS:-}" =~ $ipv4 ]]; then POD_IP=${BASH_REMATCH[2]}; fi
if [[ "${NODE_IPS:-}" =~ $ipv4 ]]; then NODE_IP=${BASH_REMATCH[2]}; fi

for name in POD_IP POD_NAME NODE_IP NODE_ID; do
  value="${!name:-}"
  if [ -n "$value" ]; then
    fill "MY_$name" "$value"
  fi
done

# A machine that was restarted or replaced under the same name may have another address.
boot_id=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null || true)
recorded=""
while read -r name pairs; do
  if [ "$name" = "${POD_NAME:-}" ]; then recorded+=" $pairs"; fi
done <<< "$(cat "${source_file%/*}/__POD_ADDRESSES_KEY__" 2>/dev/null || true)"
while read -r name boot pairs; do
  if [ "$name" = "${NODE_NAME:-}" ] && [[ $boot == - || $boot == "$boot_id" ]]; then
    recorded+=" $pairs"
  fi
done <<< "$(cat "${source_file%/*}/__NODE_ADDRESSES_KEY__" 2>/dev/null || true)"

# The operator annotates the pod with its access addresses; the downward API exposes them.
# The recorded ones may be older, so they are used only if the operator does not respond.
addresses_file=/advertised/addresses
operator_timeout=__TIMEOUT_SECONDS__
awaited="(^|$edge)(MY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT))($|$edge)"
# Others can annotate the pod too. Any other pair could replace any part of the configuration.
valid_pair='^MY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT)=[0-9A-Za-z.:-]+$'
unfilled=$text
report=$hash
while [[ "$text" =~ $awaited ]]; do
  if [ ! -d "${addresses_file%/*}" ]; then
    echo "aerospike-init: this pod predates its configuration; delete the pod" >&2
    exit 1
  fi
  addresses=$(cat "$addresses_file" 2>/dev/null || true)
  if [ -z "$addresses" ] && ((SECONDS >= operator_timeout)); then addresses=$recorded; fi
  text=$unfilled
  report=$hash
  read -ra offered <<< "$addresses"
  for pair in "${offered[@]}"; do
    [[ $pair =~ $valid_pair ]] || continue
    fill "${pair%%=*}" "${pair#*=}"
    report+=" $pair"
  done
  if [[ "$text" =~ $awaited ]]; then
    echo "aerospike-init: waiting for the operator to provide ${BASH_REMATCH[2]}," \
      "see the status of the AerospikeCluster"
    sleep 2
  fi
done
printf '%s\n' "$text" > "$target_file"
# The start script applies only the dynamic settings that were recorded for this file.
printf '%s\n' "$hash" > "$target_file.hash"
# The operator reads this from the pod status. A failure here must not block the server.
printf '%s' "$report" > /dev/termination-log || true
echo "aerospike-init: wrote $target_file"
