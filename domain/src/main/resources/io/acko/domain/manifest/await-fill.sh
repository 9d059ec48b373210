# await_fill [MINIMUM]: returns when a server that started without its records has received them.
# MINIMUM is the raised min-cluster-size with which it started. That value ends with the fill,
# unless the operator or an administrator has replaced it.
await_fill() {
  local earlier='' on_volume='' normal=''
  # The server also looks stable for some milliseconds after a change of the cluster.
  while sleep 1; do
    connect_to_own_server && info cluster-stable:ignore-migrations=false || value=
    [[ $value =~ ^[1-9A-F][0-9A-F]*$ && $value == "$earlier" ]] && break
    earlier=$value
  done
  read -r on_volume < __UNFILLED_FILE__
  rm -f -- "$on_volume" __UNFILLED_FILE__
  read -r normal < /configmap/__MINIMUM_KEY__
  [[ $normal == [1-9] && $1 ]] && ((normal < $1)) || return 0
  until connect_to_own_server && info get-config:context=service &&
    { [[ ";$value;" != *";min-cluster-size=$1;"* ]] ||
      info "set-config:context=service;min-cluster-size=$normal"; }; do
    sleep 1
  done
}
