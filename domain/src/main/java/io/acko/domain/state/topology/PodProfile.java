package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Selects the defaults for a rack's pods, mainly whether the server runs as root (ADR 0089).
 *
 * <p>The server creates files that only their owner can read. A rack that may have run as root
 * therefore stays root until the spec sets another user. The profile is stored in an annotation of
 * the StatefulSet and of its PVCs, so it lasts as long as the data.
 */
public enum PodProfile {
  /**
   * The Go operator created the rack. Its pods get no default that could stop them from running.
   */
  LEGACY(""),
  /** The spec needs root, or has needed it. */
  ROOT("root"),
  /** The pods meet the restricted Pod Security Standard. */
  NON_ROOT("non-root");

  private static final int FIRST_UNPRIVILEGED_PORT = 1024;

  private final String text;

  PodProfile(String text) {
    this.text = text;
  }

  /** Returns the profile for the next pods of a rack. */
  public static PodProfile of(ObservedCluster observed, Rack rack) {
    PodProfile recorded =
        observed
            .object(observed.names().statefulSet(rack.id()))
            .map(PodProfile::on)
            .orElseGet(() -> inherited(observed));
    if (recorded == LEGACY) {
      return LEGACY;
    }
    ClusterSpec spec = observed.spec();
    return spec.pod()
        .runsAsNonRoot(spec.pod().serverSecurityContext())
        .map(nonRoot -> nonRoot ? NON_ROOT : ROOT)
        .orElseGet(() -> needsRoot(spec, rack) ? ROOT : recorded);
  }

  /** Returns the profile that a StatefulSet or a PVC records. */
  public static PodProfile on(ObservedObject object) {
    String text = object.annotation(ObjectNames.POD_PROFILE).orElse("");
    return Arrays.stream(values()).filter(one -> one.text.equals(text)).findFirst().orElse(LEGACY);
  }

  /** Returns the annotation that records this profile; none for {@link #LEGACY}. */
  public JsonObject annotations() {
    return this == LEGACY ? JsonObject.EMPTY : JsonObject.of(ObjectNames.POD_PROFILE, text);
  }

  /**
   * Returns the profile for a new StatefulSet: the least restricted profile among the existing
   * StatefulSets and PVCs. The new pods may reuse any of those PVCs, and should run like the other
   * racks.
   */
  private static PodProfile inherited(ObservedCluster observed) {
    return observed.objects().values().stream()
        .filter(
            object ->
                object.ref().kind() == ObjectKind.STATEFUL_SET
                    || (object.ref().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM
                        && !object.terminating()))
        .map(PodProfile::on)
        .min(Comparator.naturalOrder())
        .orElse(NON_ROOT);
  }

  private static boolean needsRoot(ClusterSpec spec, Rack rack) {
    JsonObject context = spec.pod().serverSecurityContext();
    ServerConfig config = ServerConfig.of(spec, rack);
    JsonObject service = config.document().orElse(JsonObject.EMPTY).map("service");
    return context.isTrue("privileged")
        || !context.map("capabilities").list("add").isEmpty()
        || spec.storageOf(rack).volumes().stream().anyMatch(PodProfile::isOwnedByRoot)
        || service.get("user").isPresent()
        || service.get("group").isPresent()
        || !ServerConfig.parameter(service, "auto-pin")
            .flatMap(JsonValue::asText)
            .orElse("none")
            .equals("none")
        || Arrays.stream(ServerPort.values())
            .anyMatch(port -> config.number(port) < FIRST_UNPRIVILEGED_PORT);
  }

  /**
   * Returns whether only root may be able to write to the volume. The kubelet applies {@code
   * fsGroup} neither to a device nor to a directory of the host.
   */
  private static boolean isOwnedByRoot(Volume volume) {
    return volume.isBlock() || (volume.isHostPath() && volume.isWritable());
  }
}
