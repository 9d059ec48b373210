# From version 8.2 on, a server listens but responds to no request until it has been in a cluster
# (service.c). No command can then correct a setting that keeps it out, so it must start again.
# That loses nothing, because such a server has accepted neither a write nor a migration.

# Returns 124 if the server is silent, and 3 if it does not listen yet. A closed connection is a
# response. The attempt to connect hangs too, once unaccepted connections fill the server's backlog.
ask_server() {
  # shellcheck disable=SC2016 # the inner shell expands its argument
  timeout __RESPONSE_SECONDS__ bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/127.0.0.1/$0" || exit 3
    printf "\2\1\0\0\0\0\0\7status\n" >&3
    read -r -n 1 <&3' "$__SERVICE_PORT_VARIABLE__"
}
# A higher minimum does not count, so that a changing ConfigMap cannot cause a loop of restarts.
is_kept_out_by_settings() (
  used_minimum=${minimum:-1} used_factors=" "
  for section in "${!factors[@]}"; do used_factors+="$section=${factors[$section]} "; done
  take_cluster_settings < /configmap/aerospike.conf || exit
  for section in "${!factors[@]}"; do
    [[ $used_factors != *" $section="* || $used_factors == *" $section=${factors[$section]} "* ]] || exit 0
  done
  ((${minimum:-1} < used_minimum))
)
# Returns when the server has responded or ended. Returns 3 if it must start with other settings.
await_response() {
  local outdated=0
  while kill -0 "$server"; do
    ask_server
    case $? in
      3) sleep 0.5 ;;
      124)
        true > __WAITING_FILE__
        # The server may be joining just now, and loading its records again can take hours.
        if is_kept_out_by_settings; then ((outdated += 1)); else outdated=0; fi
        ((outdated < __OUTDATED_ROUNDS__)) || return 3 ;;
      *) return 0 ;;
    esac
  done
} 2>/dev/null
