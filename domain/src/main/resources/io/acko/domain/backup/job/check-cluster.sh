mkdir facts/namespaces
for node in "${nodes[@]}"; do
  for namespace in $NAMESPACES; do
    ask "namespace/$namespace" >>"facts/namespaces/$namespace"
  done
done
ask build >facts/build
ask sindex-list:b64=true >facts/indexes
ask udf-list >facts/udfs
