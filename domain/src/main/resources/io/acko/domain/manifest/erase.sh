# A raw device is emptied in two steps. A note replaces its header, so that no server starts on it.
# Zeros then replace the blocks, and last the note. The next pod finds the note, and can continue.
block_size=8388608 note=acko-erasing
is_device() { [ -b "$1" ]; }
# read_device DEVICE OFFSET: sets $text to the bytes before the first zero byte, at most 32.
read_device() {
  IFS= read -r -d '' text < <(dd if="$1" ibs=4 obs=32 skip=$(($2 / 4)) count=8 status=none) || true
}
# A server uses the blocks in order, and stops reading after ten unused ones (drv_ssd.c).
begin_erasure() {
  local text size offset end=$block_size
  size=$(blockdev --getsize64 "$1") || return
  for ((offset = end; offset < size && offset < end + 10 * block_size; offset += block_size)); do
    read_device "$1" "$offset"
    if [[ $text ]]; then end=$((offset + block_size)); fi
  done
  printf '%s %d\0' "$note" $((end < size ? end : size)) | dd of="$1" conv=notrunc,fsync status=none
}
# zero DEVICE OFFSET LENGTH
zero() {
  blkdiscard --zeroout --offset "$2" --length "$3" "$1" 2>/dev/null ||
    dd if=/dev/zero of="$1" bs=1M seek="$2" count="$3" iflag=count_bytes,fullblock \
      oflag=seek_bytes conv=notrunc status=none || return
  sync "$1"
}
# Sets $end if the device has the note.
has_erasure_note() {
  local text
  is_device "$1" && read_device "$1" 0 && [[ $text =~ ^$note\ ([1-9][0-9]*)$ ]] && end=${BASH_REMATCH[1]}
}
finish_erasure() {
  local end
  has_erasure_note "$1" || return 0
  say "zeroing $end bytes of $1"
  zero "$1" 4096 $((end - 4096)) && zero "$1" 0 4096
}
