package io.acko.domain.manifest;

import io.acko.domain.claim.Claim;
import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.Quantity;
import io.acko.domain.cluster.Volume;
import io.acko.domain.cluster.VolumeSource;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.observation.ClusterResource;
import java.math.BigDecimal;
import java.util.SortedMap;

/** Builds the mutable fields of an existing PVC: labels, annotations and requested size. */
public final class ClaimManifest {

  private ClaimManifest() {}

  /** The desired state of a PVC. It never shrinks, and it can grow only once it is bound. */
  public static Manifest of(ClusterResource owner, Claim claim) {
    CustomMetadata user = CustomMetadata.NONE;
    String size = claim.requested();
    if (claim.volumeIn(owner.spec()).map(Volume::source).orElse(null)
        instanceof VolumeSource.Claim desired) {
      user = desired.metadata();
      size = claim.isBound() && isLarger(desired.size(), size) ? desired.size() : size;
    }
    ObjectRef ref = claim.object().ref();
    MapValue metadata =
        MapValue.build()
            .put("name", ref.name())
            .put("namespace", owner.key().namespace())
            .put("labels", labels(owner, claim.rack(), claim.volume(), user))
            .put("annotations", annotations(user, claim.goesWithItsPod(owner.spec())))
            .build();
    return new Manifest(
        ref,
        MapValue.build()
            .put("apiVersion", ref.kind().apiVersion())
            .put("kind", ref.kind().kind())
            .put("metadata", metadata)
            .put("spec", MapValue.of("resources", resources(size)))
            .build());
  }

  static MapValue labels(ClusterResource owner, int rack, String volume, CustomMetadata user) {
    SortedMap<String, String> labels =
        Fragments.labels(user.labels(), owner.names().rackLabels(rack));
    labels.put(ObjectNames.CLUSTER_UID_LABEL, owner.uid().text());
    labels.put(ObjectNames.VOLUME_LABEL, volume);
    return MapValue.ofTexts(labels);
  }

  /** Omits the volume state, which is changed only by a separate write with a precondition. */
  static MapValue annotations(CustomMetadata user, boolean cascadeDelete) {
    return user.annotations()
        .without(ObjectNames.VOLUME_STATE)
        .with(ObjectNames.CASCADE_DELETE, Value.of(String.valueOf(cascadeDelete)));
  }

  static MapValue resources(String size) {
    return MapValue.of("requests", MapValue.of("storage", size));
  }

  /** Compares two quantities by value; a malformed one counts as 0. */
  static boolean isLarger(String size, String other) {
    return bytes(size).compareTo(bytes(other)) > 0;
  }

  private static BigDecimal bytes(String size) {
    return Quantity.parse(size).orElse(BigDecimal.ZERO);
  }
}
