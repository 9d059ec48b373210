package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import java.util.Map;

/** The script of the init container that writes {@code aerospike.conf}. */
final class InitContainerScript {

  /** Copies the configuration and fills in the pod's addresses, name and node ID. */
  static final String TEXT =
      ShellScript.load(InitContainerScript.class, PersistedKey.INIT_SCRIPT.key())
          .render(
              Map.of(
                  "POD_ADDRESSES_KEY",
                  StartupFiles.POD_ADDRESSES,
                  "NODE_ADDRESSES_KEY",
                  StartupFiles.NODE_ADDRESSES,
                  "TIMEOUT_SECONDS",
                  StartupFiles.OPERATOR_TIMEOUT.toSeconds(),
                  "ADMIN_PORT_VARIABLE",
                  AdminPort.VARIABLE,
                  "NAMESPACE_KEY",
                  StartupFiles.KUBERNETES_NAMESPACE,
                  "MEMBERS_KEY",
                  StartupFiles.MEMBERS,
                  "REQUIRED_KEY",
                  StartupFiles.REQUIRED_MEMBERS,
                  "HAVE_DATA_KEY",
                  StartupFiles.MEMBERS_HAVE_DATA,
                  "HASH_KEY",
                  ConfigHash.KEY,
                  "NODE_ID_FORMAT",
                  AerospikeNodeId.FORMAT));

  private InitContainerScript() {}
}
