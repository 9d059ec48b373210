set -euo pipefail
command_file=/refill-command/command
due_file=/configmap/__DUE_KEY__
# Outlives a rerun of the init containers, but not the pod.
outcome_file=/etc/aerospike/.refill
report_file=/dev/termination-log
operator_timeout=__TIMEOUT_SECONDS__
peer_timeout=30
pause=1
said=
say() { [ "$said" = "$*" ] || echo "aerospike-refill: $*"; said=$*; }
record() {
  printf '%s' "$*" > "$outcome_file.new"
  sync "$outcome_file.new"
  mv "$outcome_file.new" "$outcome_file"
  sync "${outcome_file%/*}"
}
finish() {
  record "$*"
  printf '%s' "$*" > "$report_file" || true
  if [ "$*" = __EMPTIED__ ]; then say "emptied the storage"; else say "kept the storage: $*"; fi
  exit 0
}
__INFO_FUNCTION__
__LOCK_FUNCTION__
__ERASE_FUNCTIONS__
__ORIGIN_FUNCTIONS__
# ask PORT HOST QUERY: prints the node's cluster size and key, and its response to QUERY.
ask() {
  read_timeout=4
  exec 3<>"/dev/tcp/$2/$1" && info statistics || exit 1
  [[ ";$value" =~ \;cluster_size=([0-9]+) ]] && echo -n "${BASH_REMATCH[1]} " || exit 1
  [[ ";$value" =~ \;cluster_key=([0-9A-F]+) ]] && echo -n "${BASH_REMATCH[1]} " || exit 1
  info "$3" || exit 1
  echo "$value"
}
export -f ask info
# Sets paths to the existing files and devices of the namespaces in $1.
select_paths() {
  paths=()
  for place in "${places[@]}"; do
    if [[ ,$1, == *",${place%%=*},"* && -e ${place#*=} ]]; then paths+=("${place#*=}"); fi
  done
}
# check_origin PATH: the other nodes hold only the records of the cluster that the last server has left.
check_origin() {
  local end
  has_data "$1" && ! has_erasure_note "$1" || return 0
  was_used_in "$left_key" "$1" || finish "the last server did not use $1"
  if notes_late_deletes "$1"; then finish "a late delete may have removed a newer record from a replica"; fi
}
erase() {
  for path in "${paths[@]}"; do finish_erasure "$path"; done
  finish __EMPTIED__
}
empty() {
  # A namespace that is emptied in part can bring deleted records back.
  trap '' TERM
  select_paths "$1"
  for path in "${paths[@]}"; do
    [ -w "$path" ] || finish "$path is not writable"
    is_device "$path" || lock_data_file "$path" || finish "another server uses the data file $path"
    # The repair of a broken pod has no such key, because its header may be damaged.
    [ -z "$left_key" ] || check_origin "$path"
  done
  for path in "${paths[@]}"; do
    if is_device "$path"; then
      has_erasure_note "$path" || begin_erasure "$path"
    else
      : > "$path"
    fi
    sync "$path"
  done
  # The server can read no record now, so a rerun continues without asking the other nodes.
  record "erasing $1"
  erase
}
places=("$@")
if [ -e "$outcome_file" ]; then
  outcome=$(cat "$outcome_file")
  [[ $outcome == "erasing "* ]] || finish "$outcome"
  select_paths "${outcome#erasing }"
  erase
fi
# Process 1 ignores a signal that has no handler, so a deleted pod would empty its storage.
trap 'exit 143' TERM
valid_at=0 reached_at=0
while true; do
  words=() left_key=
  if [ -r "$command_file" ]; then { read -r -a words && read -r left_key; } < "$command_file" || true; fi
  if [ "${#words[@]}" = 0 ]; then
    [ -e "$due_file" ] || finish "no refill was due when the pod started"
    reached_at=$SECONDS
    say "waiting for the operator"
  elif [ "${words[0]}" != __REFILL__ ] || ((${#words[@]} < 5)); then
    finish "the operator did not authorize a refill"
  else
    key=${words[1]} peers=("${words[@]:4}") silent= changed= migrating=
    query="cluster-stable:size=${#peers[@]};ignore-migrations=${words[2]}"
    for peer in "${peers[@]}"; do
      if response=$(timeout 5 bash -c 'ask "$@"' ask "${peer##*:}" "${peer%:*}" "$query"); then
        read -r size current stable <<< "$response"
        ((size >= ${#peers[@]})) || finish "another Aerospike node has left the cluster"
        [ "$current" = "$key" ] || changed=1
        [ "$stable" = "$key" ] || migrating=1
      else
        silent=$peer
      fi
    done
    if [ -n "$silent" ]; then
      ((SECONDS - reached_at < peer_timeout)) || finish "$silent did not respond to the pod"
      say "waiting for $silent to respond"
    elif [ -n "$changed" ]; then
      reached_at=$SECONDS
      say "the cluster has changed; waiting for the operator"
    elif [ -n "$migrating" ]; then
      reached_at=$SECONDS valid_at=$SECONDS
      say "waiting for the other nodes to finish their migrations"
    else
      empty "${words[3]}"
    fi
  fi
  ((SECONDS - valid_at < operator_timeout)) ||
    finish "the pod received no valid authorization within $operator_timeout s"
  sleep "$pause"
done
