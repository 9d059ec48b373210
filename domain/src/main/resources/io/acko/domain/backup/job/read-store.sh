# Fetches the $PARTS of the store, for the backup $BACKUP_ID or else for all backups.
backups=${BACKUP_ID:-[0-9]*}

# rclone reports every local directory that it cannot access as not found, so ls decides.
is_absent() { [ "$KIND" = pvc ] && ls "$STORE" 2>&1 >/dev/null | grep -q 'No such file'; }
has_manifest() { grep -qE '^__ID_PATTERN__/manifest[.]json$' facts/listing; }

# list FILE FILTER...
# Without a final slash, rclone first tests whether the path is a file, and the response to that
# request has no error code.
list() {
  target=$1
  shift
  : >out
  is_absent || run "list $URL" rclone lsf "$STORE/" --recursive --max-depth 2 --files-only "$@"
  mv out "$target"
}

read_manifests() {
  has_manifest || return 0
  run "read the manifests in $URL" rclone copy "$STORE/" facts/manifests --max-depth 2 \
    --include "/$backups/manifest.json"
}

# An endpoint that is not S3 and answers every request with 200 looks like an empty bucket, but it
# also claims to have a file that cannot exist.
check_endpoint() {
  if ! has_manifest && rclone lsjson --stat --files-only "$STORE/absent-$POD_UID" 2>/dev/null | grep -q '"Path"'; then
    fail StoreUnavailable "The endpoint of $URL does not answer like an S3 store"
  fi
}

read_checksums() {
  [ -z "$BACKUP_ID" ] || has_manifest || return 0
  id=${BACKUP_ID:-$(cat plan/id)}
  run "read $URL/$id" rclone hashsum sha256 --download "$STORE/$id/" --include '/*/*.asb'
  mv out facts/checksums
}

# read_head BYTES FILE leaves the start of a file in out. The name comes from the store's listing,
# which the operator's image has not seen yet, so the rule of RelativePath is applied here.
read_head() {
  case /$2/ in
    */../* | */./* | *//* | *[[:cntrl:]]*) fail InvalidName "The listing of $URL has a file with an invalid name" ;;
  esac
  run "read $URL/$2" rclone cat --head "$1" "$STORE/$2"
}

# The files of asbackup or absctl, in the source itself or in a directory of it.
read_plain() {
  [ -n "$BACKUP_ID" ] || ! has_manifest || return 0
  list facts/plain --filter '- /lost+found/**'
  mkdir facts/headers
  number=0
  while IFS= read -r file; do
    if [ "${file%.asb}" != "$file" ]; then
      read_head 200 "$file"
      mv out "facts/headers/$number"
    fi
    number=$((number + 1))
  done <facts/plain
}

# Selects the files that may hold UDFs and indexes. absctl writes those into metadata_*.asb, and
# asbackup at the start of one of its first files. The two limits bound the scratch volume.
select_heads() {
  grep '[.]asb$' | sort | awk -F / -v limit=16 -v total=128 '
    { path[NR] = $0; directory[NR] = (NF > 1 ? $1 : "") }
    $NF ~ /^metadata_/ { is_metadata[NR] = 1; has_metadata[directory[NR]] = 1 }
    END {
      for (i = 1; i <= NR; i++)
        if ((is_metadata[i] || !has_metadata[directory[i]]) && ++taken[directory[i]] <= limit && total-- > 0) print path[i]
    }'
}

read_heads() {
  : >facts/heads
  [ ! -e facts/plain ] || select_heads <facts/plain >facts/heads
  [ ! -e facts/checksums ] || sed 's/^[^ ]*  //' facts/checksums | select_heads | sed "s|^|$BACKUP_ID/|" >facts/heads
  mkdir heads
  number=0
  while IFS= read -r file; do
    read_head __HEAD_BYTES__ "$file"
    mv out "heads/$number"
    number=$((number + 1))
  done <facts/heads
}

for part in $PARTS; do
  case $part in
    listing) list facts/listing --include "/$backups/*" ;;
    manifests) read_manifests ;;
    endpoint) check_endpoint ;;
    checksums) read_checksums ;;
    plain) read_plain ;;
    heads) read_heads ;;
  esac
done
