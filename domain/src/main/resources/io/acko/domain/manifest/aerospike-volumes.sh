#!/usr/bin/env bash
# prepare: erases the volumes that the operator lists, once per pod.
# wait:    exits when the operator allows the server to start.
set -euo pipefail
shopt -s dotglob nullglob

task=${1:?prepare or wait}
order_file=/order/order
done_file=/etc/aerospike/.volumes-prepared
unattended_file=/etc/aerospike/.started-without-operator
refused_file=/etc/aerospike/.volume-in-use
pods_file=/configmap/__INITIALIZED_PODS_KEY__
operator_timeout=__TIMEOUT_SECONDS__
volumes=/volumes
marker=.acko-initialized
owner="${VOLUME_INIT_ID:-} ${POD_NAME:-}"
pause=1

say() { echo "aerospike-volumes: $*"; }
fail() { say "$*" >&2; exit 1; }

# Size of a device in bytes. Also accepts a file, for tests.
size_of() {
  if [ -b "$1" ]; then blockdev --getsize64 "$1"; else stat -L -c %s "$1"; fi
}

# zero PATH BYTES: never writes beyond the end.
zero() {
  local size bytes=$2
  size=$(size_of "$1")
  if [ "$bytes" -gt "$size" ]; then bytes=$size; fi
  dd if=/dev/zero of="$1" bs=1M count="$bytes" iflag=count_bytes,fullblock \
    conv=notrunc,fsync status=none
}

# Size of the Aerospike device header.
header=$((8 * 1024 * 1024))

# is_used PATH: a directory has this pod's marker, a device the magic number of Aerospike.
# Returns 1 if it does not, and 2 if it cannot be read.
is_used() {
  local found
  if [ -d "$1" ]; then
    found=$(cat "$1/$marker" 2>/dev/null) ||
      [[ $(LC_ALL=C cat "$1/$marker" 2>&1) == *"$marker"*'No such file'* ]] || return 2
    [ "$found" = "$owner" ]
  else
    found=$(od -An -tx8 -N8 "$1" 2>/dev/null) || return 2
    # The second number is the beginning of the note of an interrupted erasure.
    [[ $found == " 4349747275730322" || $found == " 6172652d6f6b6361" ]]
  fi
}

# Without a marker the next pod only waits for the operator, so a full volume is no error.
mark_directories() {
  for name in ${VOLUME_NAMES:-}; do
    local path=$volumes/$name
    if [ -d "$path" ] && ! is_used "$path"; then echo "$owner" > "$path/$marker" || true; fi
  done
}

may_start_unattended() {
  [ -n "${VOLUME_NAMES:-}" ] && grep -qsxF "$POD_NAME" "$pods_file" || return 1
  for name in $VOLUME_NAMES; do is_used "$volumes/$name" || return 1; done
}

__LOCK_FUNCTION__

# refuse PATH: ends the erasure of a volume on which a server uses this data file.
# The refusal lasts as long as the pod. Otherwise one of the kubelet's retries would delete the
# records of that server while it restarts.
refuse() {
  echo "$1" > "$refused_file" || true
  echo "__FILE_IN_USE__ $1; its volume is not erased until this pod is deleted" >&2
  exit 1
}

# visit NAME DIRECTORY test|delete: takes the lock of each file below the directory, one at a time.
# A file is deleted under its lock, so a server that has started since the test keeps its file.
visit() {
  local entry file
  for entry in "$2"/*; do
    # Belongs to the file system itself.
    if [ "$entry" = "$volumes/$1/lost+found" ]; then continue; fi
    file=${entry%"$lock_suffix"}
    if [[ -d $entry && ! -L $entry ]]; then
      visit "$1" "$entry" "$3"
      if [ "$3" = delete ]; then rmdir -- "$entry"; fi
    elif [ "$3" = delete ]; then
      (
        lock_data_file "$file" || refuse "$file"
        if [ "$file" = "$entry" ]; then rm -f -- "$file"; fi
        rm -f -- "$file$lock_suffix" || true
      )
    elif [ "$file" != "$entry" ]; then
      (lock_data_file "$file") || refuse "$file"
    fi
  done
}

# empty NAME METHOD[,unlessUsed]
empty() {
  local path=$volumes/$1
  # The name comes from an annotation, and must not lead out of the directory of the volumes.
  [[ $1 =~ ^[a-z0-9-]+$ ]] || fail "'$1' is not the name of a volume"
  [ -e "$path" ] || fail "volume $1 is not mounted"
  if [[ $2 == *,unlessUsed ]]; then
    local result=0
    is_used "$path" || result=$?
    [ "$result" != 2 ] || fail "volume $1 cannot be read and may hold records, so it is not erased"
    if [ "$result" = 0 ]; then
      say "$1: kept, because a server may have started on it without the operator"
      return
    fi
  fi
  set -- "$1" "${2%,unlessUsed}"
  say "$1: $2"
  case $2 in
    deleteFiles)
      [ -d "$path" ] || fail "volume $1 is not a directory, which deleteFiles requires"
      visit "$1" "$path" test
      rm -f -- "$path/$marker"
      visit "$1" "$path" delete
      ;;
    dd | blkdiscard | headerCleanup | blkdiscardWithHeaderCleanup)
      [ ! -d "$path" ] || fail "volume $1 is a directory, but $2 requires a block device"
      case $2 in
        dd) zero "$path" "$(size_of "$path")" ;;
        headerCleanup) zero "$path" "$header" ;;
        *) blkdiscard "$path" || fail "volume $1 does not support discard; use dd or headerCleanup" ;;
      esac
      if [ "$2" = blkdiscardWithHeaderCleanup ]; then zero "$path" "$header"; fi
      ;;
    none) ;;
    *) fail "unknown method '$2' for volume $1" ;;
  esac
}

# prepare THREADS NAME=METHOD...
prepare() {
  local threads=$1 failed=0 running=()
  shift
  if [ -e "$refused_file" ]; then refuse "$(cat "$refused_file")"; fi
  for volume in "$@"; do
    empty "${volume%%=*}" "${volume#*=}" &
    running+=("$!")
    if [ "${#running[@]}" -ge "$threads" ]; then
      wait "${running[0]}" || failed=1
      running=("${running[@]:1}")
    fi
  done
  for process in "${running[@]}"; do wait "$process" || failed=1; done
  [ "$failed" = 0 ] || fail "failed to erase a volume"
}

say "waiting for the operator"
while true; do
  # The server may have data by now, so a command that arrives later is ignored.
  if [ -e "$unattended_file" ]; then
    say "the server starts without the operator, because its volumes are initialized"
    exit 0
  fi
  words=()
  if [ -r "$order_file" ]; then read -r -a words < "$order_file" || true; fi
  case $task:${words[0]:-} in
    prepare:)
      if ((SECONDS >= operator_timeout)) && may_start_unattended; then
        touch "$unattended_file"
        sync
      else
        sleep "$pause"
      fi
      ;;
    *:start)
      if [ "$task" = prepare ]; then mark_directories; fi
      say "the server may start"
      exit 0
      ;;
    prepare:prepare)
      if [ ! -e "$done_file" ]; then
        prepare "${words[@]:1}"
        sync
        mark_directories
        touch "$done_file"
        sync
      fi
      exit 0
      ;;
    *) sleep "$pause" ;;
  esac
done
