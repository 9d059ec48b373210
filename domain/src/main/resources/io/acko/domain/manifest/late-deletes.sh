# A replica applies a delete without comparing times (replica_write.c). If the delete arrives after
# the next write of its key, only the master has that record. The master counts such deletes, because
# they time out or are sent again. It then keeps its records at its next start, which fills the replica.
declare -A late_counts=() late_at=()
changed_at=0
# Loads the witness.
has_late_deletes() { load_witness; [[ $witness == *' late-deletes' ]]; }
# Reads the counters from the last response. Deletes also time out when a member leaves or this
# server is cut off. Those are harmless, because the server that has missed them is filled again.
check_late_deletes() {
  local counts='' rest=$value
  while [[ $rest =~ _delete_(timeout|repl_write)=([1-9][0-9]*)(.*) ]]; do
    counts+="${BASH_REMATCH[2]} " rest=${BASH_REMATCH[3]}
  done
  if [[ $counts != "${late_counts[$namespace]}" ]] && ((SECONDS - changed_at > __CHANGE_SECONDS__)); then
    late_at[$namespace]=${late_at[$namespace]:-$SECONDS}
  fi
  late_counts[$namespace]=$counts
  local since=${late_at[$namespace]}
  [[ $since ]] || return 0
  if ((changed_at >= since)); then
    late_at[$namespace]=
  elif ((SECONDS - since > __CHANGE_SECONDS__)); then
    { has_late_deletes || store_witness "$POD_NAME $seen late-deletes"; } && late_at[$namespace]=
  fi
}
