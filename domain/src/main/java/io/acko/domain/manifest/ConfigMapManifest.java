package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.Rack;

/** Builds the ConfigMap of a rack: {@code aerospike.conf}, its hash and the entries for a start. */
public final class ConfigMapManifest {

  private ConfigMapManifest() {}

  /**
   * The desired ConfigMap.
   *
   * @param conf the text of {@code aerospike.conf}
   * @param statusBackup the annotations from {@code StatusBackup.annotations}
   * @param startupFiles the entries that let a pod start without the operator
   */
  public static Manifest of(
      ClusterResource owner,
      Rack rack,
      String conf,
      JsonObject statusBackup,
      JsonObject startupFiles) {
    JsonObject data =
        JsonObject.build()
            .put(PersistedKey.AEROSPIKE_CONF.key(), conf)
            .put(
                ConfigHash.KEY,
                ConfigHash.seal(ServerConfig.of(owner.spec(), rack).hash(owner.names()), conf))
            .build();
    return Manifest.owned(
        owner,
        owner.names().configMap(rack.id()),
        owner.names().rackLabels(rack.id()),
        statusBackup.overlaidBy(RecordedDefaults.annotations(owner)),
        JsonObject.of("data", data.overlaidBy(startupFiles)));
  }
}
