# absctl COMMAND FILE
# absctl takes an Azure key only as an argument, which the process list shows, or in its
# configuration. The key is added in a pipe, so that it is on no volume either.
absctl() {
  {
    cat "$2"
    [ "$KIND" != azure ] || tr -d '\r' <<END
    account-name: |-
      $AZURE_STORAGE_ACCOUNT
    account-key: |-
      $AZURE_STORAGE_KEY
END
  } | command absctl "$1" --config /dev/stdin
}

# perform RUN COMMAND ACTION runs absctl for $namespace if the plan says so, and keeps its report.
perform() {
  [ -e "plan/$1/$namespace" ] || return 0
  run "$3 namespace $namespace" absctl "$2" "plan/$1/$namespace"
  mkdir -p "facts/$1"
  grep ' report"' log >"facts/$1/$namespace" || true
}
