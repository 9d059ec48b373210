package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Optional;

/**
 * The bash scripts of pods that have no agent: those of the Go operator, and of the releases 0.1.0
 * and 0.2.0. Such a pod calls two scripts in its ConfigMap whenever its init containers run.
 */
public final class OlderScripts {
  /** The variable with the script that holds migrations, from 0.1.0 on. */
  public static final String MIGRATIONS_VARIABLE = "ACKO_MIGRATIONS";

  /** The variable with the script that discards surplus records, in 0.2.0. */
  public static final String SURPLUS_VARIABLE = "ACKO_SURPLUS";

  private OlderScripts() {}

  /** Returns the pod template of a StatefulSet, if that template has no agent. */
  public static Optional<JsonObject> templateOf(ObservedObject statefulSet) {
    return Optional.of(statefulSet.body().map("spec").map("template"))
        .filter(template -> template.map("spec").objects("containers").findAny().isPresent())
        .filter(template -> !AgentRuntime.isIn(template.map("spec")));
  }

  /** Returns the entries of a rack's ConfigMap that a pod or the pod template may still call. */
  public static JsonObject entries(ObservedCluster observed, int rack) {
    String volumes = PersistedKey.VOLUMES_SCRIPT.key();
    return mayBeCalled(observed, rack)
        ? JsonObject.build()
            .put(PersistedKey.INIT_SCRIPT.key(), InitContainerScript.TEXT)
            .putText(volumes, observed.configMapEntry(rack, volumes))
            .build()
        : JsonObject.EMPTY;
  }

  /**
   * Returns whether a pod can start from the template. A script may be lost with the ConfigMap, and
   * the Go operator's template has no volume for the access addresses.
   */
  public static boolean canStart(ObservedCluster observed, Rack rack, JsonObject template) {
    String script = PersistedKey.VOLUMES_SCRIPT.key();
    JsonObject podSpec = template.map("spec");
    boolean callsScript =
        podSpec
            .objects("initContainers")
            .anyMatch(one -> one.list("command").texts().contains(PodPaths.inConfigMap(script)));
    boolean needsAddresses =
        !ServerConfig.of(observed.spec(), rack).injectedAddresses(observed.spec()).isEmpty();
    return (!callsScript || observed.configMapEntry(rack.id(), script).isPresent())
        && (!needsAddresses
            || podSpec
                .objects("volumes")
                .anyMatch(one -> one.has("name", ObjectNames.ADVERTISED_VOLUME)));
  }

  private static boolean mayBeCalled(ObservedCluster observed, int rack) {
    Optional<ObservedObject> set = observed.object(observed.names().statefulSet(rack));
    List<ObservedPod> pods = observed.pods().stream().filter(pod -> pod.rack() == rack).toList();
    // A missing pod may be on its way with the last template, and a removed script cannot return.
    boolean mayAwaitOlderPod =
        observed.configMapEntry(rack, PersistedKey.INIT_SCRIPT.key()).isPresent()
            && set.flatMap(one -> one.body().map("spec").integer("replicas"))
                .filter(replicas -> pods.size() >= replicas)
                .isEmpty();
    return set.flatMap(OlderScripts::templateOf).isPresent()
        || mayAwaitOlderPod
        || pods.stream().anyMatch(pod -> !pod.hasAgent());
  }
}
