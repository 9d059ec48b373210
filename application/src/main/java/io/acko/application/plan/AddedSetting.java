package io.acko.application.plan;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ReplicatedStorage;
import java.util.ArrayList;
import java.util.List;

/**
 * A setting that the operator gives a cluster from the Go operator, without an edit or a restart.
 *
 * @param where the section of the configuration
 * @param what the setting with its value, and when it applies
 */
public record AddedSetting(String where, String what) {

  /**
   * Returns the settings that the cluster has yet to get.
   *
   * @param observed the cluster with its recorded defaults
   * @param clocksAgree whether the servers have just reported clocks that agree
   */
  static List<AddedSetting> of(ObservedCluster observed, ClusterSpec desired, boolean clocksAgree) {
    ClusterDefaults recorded = observed.names().defaults();
    if (!recorded.isFromGoOperator()) {
      return List.of();
    }
    List<AddedSetting> all = new ArrayList<>();
    if (!recorded.resolvesConflictsByTime()) {
      String what =
          ConflictResolution.SETTING
              + " "
              + ConflictResolution.BY_TIME
              + (clocksAgree ? "" : ", once all servers report that their clocks agree");
      ConflictResolution.addedByTakeover(desired, recorded.withAgreedClocks())
          .forEach(name -> all.add(new AddedSetting("namespace " + name, what)));
    }
    boolean hasMinimum =
        observed
            .objects(ObjectKind.CONFIG_MAP)
            .anyMatch(map -> map.body().map("data").has(StartupFiles.REQUIRED_MEMBERS));
    if (!hasMinimum && !OrderedPodCreation.applies(observed)) {
      ReplicatedStorage.missingMinimum(desired, observed.names())
          .map(
              size ->
                  ServerConfig.MIN_CLUSTER_SIZE
                      + " "
                      + size
                      + ", so that fewer servers refuse clients")
          .ifPresent(what -> all.add(new AddedSetting("service", what)));
    }
    return all;
  }
}
