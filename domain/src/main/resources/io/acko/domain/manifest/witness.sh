# Stores the witness of $namespace with its first file or device, $first. It is one of:
#   "POD KEY SIZE NAMESPACE=FACTOR", and "HOST GENERATION UPTIME TIME" for each other member
#   "POD KEY"                The pod may have got other records since the cluster with that key.
#   "POD KEY late-deletes"   The pod may have the only copy of a record, in any cluster.
has_own_header() {
  local text
  # An edit can name the file of another namespace, and the names of devices can change in a reboot.
  read_device "$1" 12 && [[ $text == "$namespace" ]]
}
# Sets $witness, which is empty if there is none, and its $witness_key and $witness_size.
load_witness() {
  witness_key='' witness_size=''
  read_witness "$first"
  # A write to a full disk leaves an empty file. It may have been meant to end the operator's witness.
  if [[ -e ${first}__WITNESS_SUFFIX__ ]]; then witness=${witness:-$POD_NAME ${offered_key:-0}}; fi
  [[ ! $witness =~ ^[^\ ]+\ ([0-9A-F]+)(\ ([0-9]))? ]] ||
    witness_key=${BASH_REMATCH[1]} witness_size=${BASH_REMATCH[3]}
} 2>/dev/null
# store_witness TEXT: an empty text removes the witness.
store_witness() {
  local file=${first}__WITNESS_SUFFIX__
  if is_device "$first"; then
    has_own_header "$first" && printf '%s\0' "$1" |
      dd of="$first" bs=4096 seek=$witness_page count=1 iflag=fullblock conv=sync,notrunc,fsync status=none
  elif [[ $1 ]]; then
    printf '%s\n' "$1" > "$file" && sync "$file" "${file%/*}"
  elif [[ -e $file ]]; then
    rm -f -- "$file" && sync "${file%/*}"
  fi
} 2>/dev/null
