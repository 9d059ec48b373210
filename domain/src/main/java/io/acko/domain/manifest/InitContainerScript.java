package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.observation.ConfigHash;

/** What the init container runs before the server starts. */
final class InitContainerScript {

  /** Copies the configuration and fills in what only the running pod knows. */
  static final String TEXT =
      """
      #!/usr/bin/env bash
      # Puts aerospike.conf where the server reads it, with this pod's own addresses and name.
      set -euo pipefail

      # The kubelet changes all files at once, by a link: file and hash are read behind it.
      source_file=$(readlink -f /configmap/aerospike.conf)
      target_file=/etc/aerospike/aerospike.conf

      if [ ! -f "$source_file" ]; then
        echo "aerospike-init: $source_file is missing" >&2
        exit 1
      fi

      # The fixed node id of CLUSTER-RACK-ORDINAL; a pod that is made again stays the same node.
      NODE_ID=""
      if [[ "${POD_NAME:-}" =~ -([0-9]+)-([0-9]+)$ ]]; then
        NODE_ID=$(printf 'NODE_ID_FORMAT' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}")
      fi

      text=$(cat "$source_file")
      seal=$(cat "${source_file%/*}/HASH_KEY" || true)
      hash=${seal%% *}
      # A file that somebody has edited is of no wish.
      if [ -n "$seal" ] && digest=$(sha256sum < "$source_file") &&
        [ "${digest:0:16}" != "${seal##* }" ]; then
        hash=${digest:0:16}
      fi

      # fill NAME VALUE: where the name stands by itself, and not inside a longer one.
      edge='[^[:alnum:]_]'
      fill() {
        while [[ "$text" =~ (^|$edge)$1($|$edge) ]]; do
          text="${text/"${BASH_REMATCH[0]}"/"${BASH_REMATCH[1]}$2${BASH_REMATCH[2]}"}"
        done
      }

      for name in POD_IP POD_NAME NODE_IP NODE_ID; do
        value="${!name:-}"
        if [ -n "$value" ]; then
          fill "MY_$name" "$value"
        fi
      done

      # Addresses that only the operator knows: it writes them on this pod, and here they appear.
      told_file=/advertised/addresses
      awaited="(^|$edge)(MY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT))($|$edge)"
      while [[ "$text" =~ $awaited ]]; do
        if [ ! -d "${told_file%/*}" ]; then
          echo "aerospike-init: this pod is older than its configuration; delete it" >&2
          exit 1
        fi
        for pair in $(cat "$told_file" 2>/dev/null || true); do
          fill "${pair%%=*}" "${pair#*=}"
        done
        if [[ "$text" =~ $awaited ]]; then
          echo "aerospike-init: waits for ${BASH_REMATCH[2]}, see condition AddressesResolved"
          sleep 2
        fi
      done
      printf '%s\\n' "$text" > "$target_file"
      # For the operator, which finds it in the pod's status. No server stays down for want of it.
      printf '%s' "$hash" > /dev/termination-log || true
      echo "aerospike-init: wrote $target_file"
      """
          .replace("HASH_KEY", ConfigHash.KEY)
          .replace("NODE_ID_FORMAT", AerospikeNodeId.FORMAT);

  private InitContainerScript() {}
}
