# What a data file or raw device shows about the last server that has used it.

# A file that an edit has just added does not exist yet.
has_data() {
  local text
  if is_device "$1"; then read_device "$1" 0 && [[ $text ]]; else [[ -s $1 ]]; fi
}
# was_used_in KEY PATH: a name can lead to another file after an edit, or on another machine. That
# file can hold records that no running server has seen. But each server writes the key of its cluster
# into the 4,096 partition versions of its headers (drv_common.h, partition_balance.c).
was_used_in() {
  local key
  [[ $1 =~ ^[1-9A-F][0-9A-F]{0,11}$ ]] && printf -v key %012x "0x$1" &&
    [[ $(od -An -v -tx8 -j4096 -N65536 "$2") == *"$key "* ]]
} 2>/dev/null
# A raw device has its witness in the last 4 KiB of its header. A server does not use them, and
# clears them at its start (drv_ssd.c).
witness_page=2047
# read_witness PATH: sets $witness.
read_witness() {
  witness=
  if is_device "$1"; then
    IFS= read -r -d '' witness < <(dd if="$1" bs=4096 skip=$witness_page count=1 status=none)
  else
    IFS= read -r -d '' witness < "$1"__WITNESS_SUFFIX__
  fi
  witness=${witness%$'\n'}
} 2>/dev/null
# The pod before this one had an agent that did not watch its server, and may have missed a late delete.
is_unwatched() {
  local text='' mark=${1}__UNWATCHED_SUFFIX__
  if is_device "$1"; then
    IFS= read -r -d '' text < <(dd if="$1" bs=__MARK_BYTES__ skip=__MARK_BLOCK__ count=1 status=none)
    [[ $text ]]
  else
    [[ -e $mark ]] && ! { IFS= read -r -d '' text < "$mark" && [[ ! $text ]]; }
  fi
} 2>/dev/null
notes_late_deletes() {
  local witness
  read_witness "$1"
  [[ $witness == *' late-deletes' ]] || is_unwatched "$1"
}
