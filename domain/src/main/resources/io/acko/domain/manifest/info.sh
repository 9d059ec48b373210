export LC_ALL=C
# info COMMAND: asks the server on descriptor 3, and stores its response in $value.
# Returns 1 after $read_timeout seconds of silence, and 2 if the connection is closed.
# Bash runs commands that it finds in arithmetic, so match digits before computing with a response.
info() {
  local length line rest
  printf -v length '\\x%02x' $(((${#1} + 1) / 256)) $(((${#1} + 1) % 256))
  printf '\2\1\0\0\0\0%b%s\n' "$length" "$1" >&3 || return 2
  while true; do
    IFS= read -r -t "$read_timeout" ${is_local:+-n1} line <&3 || return $(($? > 128 ? 1 : 2))
    # A timeout makes each byte four times as costly. On the loopback, only the first can be late.
    if [[ ${is_local:-} ]]; then IFS= read -r rest <&3 && line+=$rest || return 2; fi
    [[ $line == *"$1"$'\t'* ]] && value=${line#*"$1"$'\t'} && return 0
  done
} 2>/dev/null
