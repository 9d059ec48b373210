package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.state.storage.EarlierConfigurations;
import java.util.Map;

/**
 * The script with which a pod without the agent writes its {@code aerospike.conf}; see {@link
 * OlderScripts}. It replaces the Go operator's script, which does not wait for the other members.
 */
public final class InitContainerScript {

  /** Copies the configuration and fills in the pod's addresses, name and node ID. */
  public static final String TEXT =
      ShellScript.load(InitContainerScript.class, PersistedKey.INIT_SCRIPT.key())
          .render(
              Map.ofEntries(
                  Map.entry("POD_ADDRESSES_KEY", StartupFiles.POD_ADDRESSES),
                  Map.entry("NODE_ADDRESSES_KEY", StartupFiles.NODE_ADDRESSES),
                  Map.entry("TIMEOUT_SECONDS", StartupFiles.OPERATOR_TIMEOUT.toSeconds()),
                  Map.entry("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE),
                  Map.entry("LUA_VARIABLE", LuaSandbox.VARIABLE),
                  Map.entry("NAMESPACE_KEY", StartupFiles.KUBERNETES_NAMESPACE),
                  Map.entry("MEMBERS_KEY", StartupFiles.MEMBERS),
                  Map.entry("REQUIRED_KEY", StartupFiles.REQUIRED_MEMBERS),
                  Map.entry("HAVE_DATA_KEY", StartupFiles.MEMBERS_HAVE_DATA),
                  Map.entry("MINIMUM_KEY", StartupFiles.MIN_CLUSTER_SIZE),
                  Map.entry("LOST_PODS_KEY", StartupFiles.LOST_PODS),
                  Map.entry("WAITING_FILE", PersistedKey.AWAITING_COPIES.key()),
                  Map.entry("HASH_KEY", ConfigHash.KEY),
                  Map.entry("EARLIER_KEY", StartupFiles.EARLIER_CONFIGURATIONS),
                  Map.entry("EARLIER_FILE_PREFIX", StartupFiles.earlierConfiguration("")),
                  Map.entry("KEEP", EarlierConfigurations.KEEP),
                  Map.entry("NODE_ID_FORMAT", AerospikeNodeId.FORMAT)));

  private InitContainerScript() {}
}
