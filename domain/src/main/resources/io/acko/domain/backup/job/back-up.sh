mkdir facts/samples
for namespace in $NAMESPACES; do
  perform backup backup "back up"
  # absctl writes no file for a namespace without records, indexes and UDFs, and cannot read such a backup.
  grep -q '"files-written":0[,}]' log || perform validation restore validate
  # absctl writes a bin of a type that it does not know as nil, which no server stores. Only an
  # uncompressed sample can be searched for that.
  command absctl backup -n "$namespace" -h "$NODES" -o - --max-records 10000 --no-indexes --no-udfs 2>/dev/null |
    head -c 64000000 | grep -aE '^(Version |- N )' | cut -c 1-3 >"facts/samples/$namespace"
done
