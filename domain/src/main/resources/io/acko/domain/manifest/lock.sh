lock_suffix=.acko-lock
# lock_data_file PATH: fails only if another process has the lock of this data file. The lock lasts
# until this shell, and each process that it starts afterwards, has ended.
# The lock is on an empty file beside the data file, because the server deletes the data file for
# cold-start-empty, and because on SMB a lock on the data file would block the server's own writes.
lock_data_file() {
  local lock=$1$lock_suffix descriptor error code
  for _ in 1 2; do
    # The next pod can have another user ID, and NFS locks only a file that is open for writing.
    if ! (umask 0; true <> "$lock") 2>/dev/null || ! exec {descriptor}<> "$lock"; then
      echo "continuing without a lock on $1: cannot open $lock"
      return 0
    fi
    code=0
    # The call hangs if the lock service of an NFS server does not respond. It gets the file as its
    # input, because BusyBox's timeout leaves a process behind that keeps all other descriptors.
    error=`timeout 10 flock -n 0 <&"$descriptor" {descriptor}>&- 2>&1` || code=$?
    # BusyBox ends with 1 after any error, but a conflict is the only one without a message.
    if [[ $code == 1 && -z $error ]]; then return 1; fi
    if [[ $code != 0 ]]; then
      echo "continuing without a lock on $1: ${error:-flock did not respond}"
      return 0
    fi
    # An init container may have deleted the lock file since it was opened.
    if [[ $lock -ef /dev/fd/$descriptor ]]; then return 0; fi
    exec {descriptor}>&-
  done
}
