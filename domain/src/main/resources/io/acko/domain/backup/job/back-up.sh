# absctl writes a bin of a type that it does not know as nil, which no server stores. This reads its
# uncompressed output. It prints the numbers of records and of nil bins, and then up to three names.
# It also writes to the file expirations how many records expire when.
inspect_records() {
  tr '\000' ' ' | awk -v now="$now" '
    # A string can have line breaks, so its length decides where the next entry starts.
    remaining > 0 { remaining -= length($0) + 1; next }
    {
      line = $0
      # In the name of a bin or set, a backslash escapes a space, a line break or a backslash.
      while (index(line, "\\") && match(substr(line, 1, 80), /^(- .|[+] s) [^\\ ]*\\/)) {
        rest = substr(line, RLENGTH + 2)
        if (RLENGTH == length(line)) getline rest
        line = substr(line, 1, RLENGTH - 1) "?" rest
      }
      kind = substr(line, 1, 4)
      if (kind == "+ d ") records++
      else if (kind == "+ t ") {
        time = substr(line, 5) + 0
        if (time == 0) next
        # The first three digits of the time that is left select a group, which limits the memory.
        left = time - now
        group = length(left) " " substr(left, 1, 3)
        if (!expiring[group]++ || time < earliest[group]) earliest[group] = time
      } else if (kind == "- N ") {
        bins++
        name = substr(line, 5)
        if (named < 3 && !(name in seen)) { seen[name] = 1; named++; names = names "\n" name }
      } else if (kind == "- S " || kind == "- G " || (kind == "+ k " && substr(line, 5, 1) == "S")) {
        rest = substr(line, 5)
        rest = substr(rest, index(rest, " ") + 1)
        space = index(rest, " ")
        remaining = substr(rest, 1, space - 1) - (length(rest) - space)
      }
    }
    END {
      printf "%.0f %.0f%s\n", records, bins, names
      for (group in expiring) printf "%.0f %.0f\n", earliest[group], expiring[group] >>"expirations"
    }'
}

# The stored files are compressed, and this image cannot unpack them. A filter on the servers needs
# the name of a bin, and they keep no list of names. So the records are read a second time.
check_bins() {
  rm -f scanned
  { command absctl backup --config "plan/bin-check/$namespace" && : >scanned; } | inspect_records
  [ -e scanned ]
}

mkdir facts/bin-check facts/expirations
for namespace in $NAMESPACES; do
  perform backup backup "back up"
  # absctl gives the time of expiry in seconds since 2010, by the clock of this pod.
  now=$(($(date +%s) - 1262304000))
  echo "$now" >expirations
  if ! grep -q '"records-read":0[,}]' "facts/backup/$namespace"; then
    run "check the bins of namespace $namespace" check_bins
    grep ' report"' log >"facts/bin-check/$namespace" || true
    mkdir -p facts/nil-bins
    mv out "facts/nil-bins/$namespace"
  fi
  mv expirations "facts/expirations/$namespace"
  # absctl writes no file for a namespace without records, indexes and UDFs, and cannot read such a backup.
  grep -q '"files-written":0[,}]' "facts/backup/$namespace" || perform validation restore validate
done
