for namespace in $NAMESPACES; do
  perform validation restore validate
  perform restore restore restore
done
