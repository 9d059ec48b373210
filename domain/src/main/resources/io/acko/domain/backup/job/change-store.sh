# Makes the changes in plan/changes in their order, and then reports plan/result if there is one.

# Deletes the owner file last, so that an interrupted deletion can be repeated.
remove() {
  run "delete $URL/$1" rclone delete "$STORE/$1/" --exclude '/owner.*'
  run "delete $URL/$1" rclone delete "$STORE/$1/" --rmdirs
  [ "$KIND" != pvc ] || rmdir "$STORE/$1" || true
}

# write_manifest ID
write_manifest() {
  # The next attempt may have deleted the files of a pod that survives on a lost Kubernetes node.
  run "list $URL/$1" rclone lsf "$STORE/$1/" --recursive --files-only --include '/*/*.asb'
  [ "$(wc -l <out)" = "$(wc -l <facts/checksums)" ] ||
    fail JobFailed "Files of $URL/$1 were deleted after they had been verified"
  if [ "$KIND" != pvc ]; then
    run "write the manifest" rclone copyto --no-check-dest "plan/files/$1/manifest.json" "$STORE/$1/manifest.json"
    return
  fi
  # Neither tool flushes local files, so without sync a crash of the Kubernetes node could keep the
  # manifest and lose the data.
  run "write the manifest" rclone copyto "plan/files/$1/manifest.json" "$STORE/$1/manifest.partial"
  run "flush $URL/$1" find "$STORE/$1" -exec sync {} +
  run "write the manifest" mv "$STORE/$1/manifest.partial" "$STORE/$1/manifest.json"
  run "flush $URL/$1" sync "$STORE/$1" "$STORE"
}

while read -r change path; do
  case $change in
    # Only the name of these files counts, so an interruption must not leave a temporary one.
    write) run "write to $URL" rclone copyto --inplace --no-check-dest "plan/files/$path" "$STORE/$path" ;;
    write-manifest) write_manifest "${path%/*}" ;;
    delete) run "delete $URL/$path" rclone deletefile "$STORE/$path" ;;
    remove) remove "$path" ;;
    # Credentials that may not delete still back up.
    try-to-remove) (REPORT=/dev/null remove "$path") || echo "$path" >>facts/undeleted ;;
    *) fail JobFailed "The plan has the unknown change $change" ;;
  esac
done <plan/changes
[ ! -e plan/result ] || tee "$REPORT" <plan/result
