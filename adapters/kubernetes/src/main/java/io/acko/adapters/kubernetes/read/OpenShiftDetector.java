package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects OpenShift through API discovery, which needs no RBAC rule. The first answer is kept for
 * the life of the process.
 */
public final class OpenShiftDetector {
  private static final ApiPath API_GROUPS = new ApiPath("/apis");
  private static final Optional<String> SECURITY_GROUP = Optional.of("security.openshift.io");

  private final UncachedReader reader;
  private volatile @Nullable Boolean isOpenShift;

  public OpenShiftDetector(UncachedReader reader) {
    this.reader = reader;
  }

  /**
   * Records in an observation whether this is OpenShift. If the detection fails, the observation
   * becomes unknown, because a guess could produce pods that admission rejects.
   */
  public ReadResult<ObservedCluster> addTo(ReadResult<ObservedCluster> result) {
    if (!(result instanceof ReadResult.Found(ObservedCluster cluster))) {
      return result;
    }
    Boolean known = isOpenShift;
    if (known == null) {
      ReadResult<JsonObject> groups = reader.listOfKind(API_GROUPS, /* optional= */ true);
      if (groups instanceof ReadResult.Unknown<JsonObject>(String why)) {
        return new ReadResult.Unknown<>("cannot list the API groups: " + why);
      }
      known =
          groups.found().orElse(JsonObject.EMPTY).list("groups").maps().stream()
              .anyMatch(group -> group.text("name").equals(SECURITY_GROUP));
      isOpenShift = known;
    }
    return new ReadResult.Found<>(cluster.withOpenShift(known));
  }
}
