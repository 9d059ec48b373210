# A replica applies a delete without comparing times (replica_write.c). If the delete arrives after
# the next write of its key, only the master has that record. The master counts such deletes, because
# they time out or are sent again. It then keeps its records at its next start, which fills the replica.
declare -A counts=() late_at=() write_deleted_at=() unnoted=() witness_before=() was_connected=()
changed_at=0 seen_size=0
# The note is beside each file, because an edit can change their order.
has_late_deletes() {
  local path
  for path in $paths; do notes_late_deletes "$path" && return 0; done
  return 1
}
store_beside_each_file() {
  local first result=0
  for first in $paths; do store_witness "$1" || result=1; done
  return "$result"
}
# has_risen PATTERN: whether a counter of the last response has changed whose name ends like that.
has_risen() {
  local now='' rest=$value key="$namespace $1"
  while [[ $rest =~ ($1)=([1-9][0-9]*)(.*) ]]; do
    now+="${BASH_REMATCH[2]} " rest=${BASH_REMATCH[3]}
  done
  [[ $now != "${counts[$key]}" ]] && counts[$key]=$now
}
is_recent() { [[ $1 ]] && ((SECONDS - $1 <= __CHANGE_SECONDS__)); }
# A write or a UDF can also remove its record. Its timeout counts only while clients do that.
has_new_late_deletes() {
  local late=''
  has_risen 'deleted_last_bin|lang_delete_success' && write_deleted_at[$namespace]=$SECONDS
  has_risen '_write_timeout|_udf_timeout|_write_repl_write|_udf_repl_write' &&
    is_recent "${write_deleted_at[$namespace]}" && late=1
  has_risen '_delete_timeout|_delete_repl_write' || [[ $late ]]
}
# Returns whether each other member shows this server's cluster within a second.
do_all_members_respond() {
  local name host members
  mapfile -t members < <(
    while read -r name host _; do
      [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] || continue
      timeout 1 bash -c "$__SCRIPT_VARIABLE__" is-member "$host" "$seen" && echo "$host" &
    done < /configmap/aerospike.conf
  )
  ((${#members[@]} >= seen_size - 1))
}
# The note is written at once, because the pod can stop at any moment.
check_late_deletes() {
  local witness is_quiet=1
  if has_new_late_deletes; then
    is_quiet=
    if ! is_recent "$changed_at" && ! has_late_deletes; then
      read_witness "$first"
      witness_before[$namespace]=$witness late_at[$namespace]=$SECONDS unnoted[$namespace]=1
      was_connected[$namespace]=
    fi
  fi
  if [[ ${unnoted[$namespace]} ]] && store_beside_each_file "$POD_NAME $seen late-deletes"; then
    unnoted[$namespace]=
  fi
  is_recent "${late_at[$namespace]}" && do_all_members_respond || return 0
  was_connected[$namespace]=1
  # A member that is stopping still responds for a moment, so the timeouts must have ended too.
  if [[ $is_quiet ]]; then late_at[$namespace]=; fi
}
save_counts() {
  local key
  [[ "${counts[*]}" != "${saved-none}" ]] || return 0
  for key in "${!counts[@]}"; do echo "$key:${counts[$key]}"; done > __COUNTS_FILE__ && saved=${counts[*]}
}
# Covers the time since the watcher's last round. Without its counts, any timeout is a new one.
check_last_deletes() {
  local key count
  while IFS=: read -r key count; do counts[$key]=$count; done 2>/dev/null < __COUNTS_FILE__
  info "namespace/$namespace" && has_new_late_deletes && store_beside_each_file "$POD_NAME 0 late-deletes"
}
# Deletes also time out just before a member leaves or this server is cut off. Those are harmless,
# because the server that has missed them is filled again. $size is that of the new cluster, or 0.
withdraw_late_deletes() {
  if ((size > seen_size)) || [[ $size == 0 && ${was_connected[$namespace]} ]]; then late_at[$namespace]=; fi
  is_recent "${late_at[$namespace]}" || return 0
  late_at[$namespace]='' unnoted[$namespace]='' can_write_alone[$namespace]=''
  store_beside_each_file '' && store_witness "${witness_before[$namespace]}"
}
has_member_of_old_cluster() {
  local name host
  while read -r name host _; do
    [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] && ask "$host" || continue
    was_used_in "$key" "$first" && return 0
  done < /configmap/aerospike.conf
  return 1
}
# On a device, the next witness overwrites the mark.
remove_unwatched_marks() {
  local path
  for path in $paths; do is_device "$path" || rm -f -- "$path"__UNWATCHED_SUFFIX__; done
} 2>/dev/null
# A server that returns before the others have dropped it sends them none of its records.
end_late_deletes() {
  local since=$SECONDS
  while has_member_of_old_cluster; do
    ((SECONDS - since < __STALL_SECONDS__)) || return 0
    true > __WAITING_FILE__
    sleep 1
  done
  store_beside_each_file '' && remove_unwatched_marks
}
