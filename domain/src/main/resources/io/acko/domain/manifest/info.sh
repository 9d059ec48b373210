export LC_ALL=C
__READ_ARGUMENTS__
info() {
  local length line status
  printf -v length '\\x%02x' $((${#1} + 1))
  printf "\2\1\0\0\0\0\0$length%s\n" "$1" >&3
  while true; do
    IFS= read -r -t __READ_TIMEOUT__ line <&3 || { status=$?; break; }
    [[ $line == *"$1"$'\t'* ]] && value=${line##*$'\t'} && return
  done
  echo "no response to $1"
  exit $((status > 128 ? 1 : 2))
}
exec 3<>"/dev/tcp/__HOST__/$port" || exit 1
