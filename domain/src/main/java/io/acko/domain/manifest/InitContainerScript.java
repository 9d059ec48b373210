package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.observation.ConfigHash;

/** The script of the init container that writes {@code aerospike.conf}. */
final class InitContainerScript {

  /** Copies the configuration and fills in the pod's addresses, name and node ID. */
  static final String TEXT =
      """
      #!/usr/bin/env bash
      # Writes aerospike.conf for the server, with this pod's addresses and name filled in.
      set -euo pipefail

      # The kubelet swaps a symlink on updates. Resolve it once, so that file and hash match.
      source_file=$(readlink -f /configmap/aerospike.conf)
      target_file=/etc/aerospike/aerospike.conf

      if [ ! -f "$source_file" ]; then
        echo "aerospike-init: $source_file is missing" >&2
        exit 1
      fi

      # The node ID is derived from CLUSTER-RACK-ORDINAL, so a recreated pod keeps it.
      NODE_ID=""
      if [[ "${POD_NAME:-}" =~ -([0-9]+)-([0-9]+)$ ]]; then
        NODE_ID=$(printf 'NODE_ID_FORMAT' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}")
      fi

      text=$(cat "$source_file")
      seal=$(cat "${source_file%/*}/HASH_KEY" || true)
      hash=${seal%% *}
      # A manually edited file reports its own digest, which matches no spec.
      if [ -n "$seal" ] && digest=$(sha256sum < "$source_file") &&
        [ "${digest:0:16}" != "${seal##* }" ]; then
        hash=${digest:0:16}
      fi

      # fill NAME VALUE: replaces NAME where it is a whole word.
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

      # The operator annotates the pod with its access addresses; the downward API exposes them.
      addresses_file=/advertised/addresses
      awaited="(^|$edge)(MY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT))($|$edge)"
      while [[ "$text" =~ $awaited ]]; do
        if [ ! -d "${addresses_file%/*}" ]; then
          echo "aerospike-init: this pod predates its configuration; delete the pod" >&2
          exit 1
        fi
        for pair in $(cat "$addresses_file" 2>/dev/null || true); do
          fill "${pair%%=*}" "${pair#*=}"
        done
        if [[ "$text" =~ $awaited ]]; then
          echo "aerospike-init: waiting for ${BASH_REMATCH[2]}, see condition AddressesResolved"
          sleep 2
        fi
      done
      printf '%s\\n' "$text" > "$target_file"
      # The operator reads the hash from the pod status. A failure here must not block the server.
      printf '%s' "$hash" > /dev/termination-log || true
      echo "aerospike-init: wrote $target_file"
      """
          .replace("HASH_KEY", ConfigHash.KEY)
          .replace("NODE_ID_FORMAT", AerospikeNodeId.FORMAT);

  private InitContainerScript() {}
}
