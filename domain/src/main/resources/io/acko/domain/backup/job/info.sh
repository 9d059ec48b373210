# Info commands. These need bash, so they run in the server's image.
IFS=, read -r -a nodes <<<"$NODES"

request() (
  exec 3<>"/dev/tcp/${node%:*}/${node##*:}" || exit 1
  read_timeout=10
  info "$1" && echo "$value"
)

# Prints the answer of $node to a command.
ask() {
  for _ in 1 2 3; do
    request "$1" && return
    sleep 1
  done
  fail ClusterChanged "Node $node does not respond, so records may be missing"
}

# Every change of the membership changes the cluster key. If all nodes still report the one that the
# operator saw, no partition was missing since then, however late this pod has started.
for node in "${nodes[@]}"; do
  key=$(ask "cluster-stable:size=${#nodes[@]};ignore-migrations=false")
  [ "$key" = "$CLUSTER_KEY" ] ||
    fail ClusterChanged "The cluster has changed, so records may be missing: node $node reports $key instead of cluster key $CLUSTER_KEY"
done
