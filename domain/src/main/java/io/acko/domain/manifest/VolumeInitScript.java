package io.acko.domain.manifest;

/** The script of the init containers that erase volumes and delay the server's start. */
final class VolumeInitScript {

  /**
   * Polls the command file and does nothing until it contains a known command.
   *
   * <p>A pod erases its volumes at most once. Completion is recorded in an emptyDir, because the
   * kubelet may rerun the init containers with a stale command.
   */
  static final String TEXT =
      """
      #!/usr/bin/env bash
      # prepare: erases the volumes that the operator lists, once per pod.
      # wait:    exits when the operator allows the server to start.
      set -euo pipefail
      shopt -s dotglob nullglob

      task=${1:?prepare or wait}
      order_file=/order/order
      done_file=/etc/aerospike/.volumes-prepared
      volumes=/volumes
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
        dd if=/dev/zero of="$1" bs=1M count="$bytes" iflag=count_bytes,fullblock \\
          conv=notrunc,fsync status=none
      }

      # Size of the Aerospike device header.
      header=$((8 * 1024 * 1024))

      # empty NAME METHOD
      empty() {
        local path=$volumes/$1
        [ -e "$path" ] || fail "volume $1 is not mounted"
        say "$1: $2"
        case $2 in
          deleteFiles)
            [ -d "$path" ] || fail "volume $1 is not a directory, which deleteFiles requires"
            for file in "$path"/*; do
              # Belongs to the file system itself.
              [ "${file##*/}" = lost+found ] || rm -rf -- "$file"
            done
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

      while true; do
        words=()
        if [ -r "$order_file" ]; then read -r -a words < "$order_file" || true; fi
        case $task:${words[0]:-} in
          *:start)
            say "the server may start"
            exit 0
            ;;
          prepare:prepare)
            if [ ! -e "$done_file" ]; then
              prepare "${words[@]:1}"
              sync
              touch "$done_file"
              sync
            fi
            exit 0
            ;;
          *) sleep "$pause" ;;
        esac
      done
      """;

  private VolumeInitScript() {}
}
