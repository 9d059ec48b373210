for namespace in $NAMESPACES; do
  perform validation restore validate
  # This run reads the checked copy on the scratch volume, so it gets no key of the store.
  (KIND=scratch perform definitions restore "restore the UDFs and indexes of")
  perform restore restore restore
done
