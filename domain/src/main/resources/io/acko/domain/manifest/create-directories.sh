for path in "$@"; do
  [ -d "$path" ] || { mkdir -p -- "$path" && chown -- "$0" "$path"; } || true
done
