package io.acko.domain.admission;

import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Generates random specs that pass admission. */
public final class AcceptedSpecs {
  private static final ClusterKey KEY = new ClusterKey("data", "demo");

  private AcceptedSpecs() {}

  /**
   * An admitted spec.
   *
   * @param number its position in the sequence for the seed
   */
  public record Accepted(long seed, int number, ObjectNames names, JsonObject document) {
    public ClusterSpec spec() {
      return ClusterSpec.read(document);
    }

    /**
     * Returns whether admission has warned that it leaves a setting to the server. It does so if
     * the image may be newer than the parameter table, so the server may reject such a spec.
     */
    public boolean hasUncheckedSetting() {
      return admit(document) instanceof AdmissionResult.Allowed(var warnings)
          && warnings.stream()
              .anyMatch(one -> one.rule().equals(ConfigValidationResult.LEFT_TO_SERVER));
    }

    @Override
    public String toString() {
      return "spec " + number + " of -Dproperty.seed=" + seed;
    }
  }

  /** Returns an infinite stream that is deterministic for the seed. */
  public static Stream<Accepted> of(long seed) {
    Random random = new Random(seed);
    SpecGenerator generator = new SpecGenerator(random);
    return Stream.iterate(0, i -> i + 1)
        .map(i -> new Accepted(seed, i, new ObjectNames(KEY), generator.spec()))
        .filter(one -> isAllowed(one.document()));
  }

  /** Returns whether a cluster with this spec is admitted. */
  static boolean isAllowed(JsonObject spec) {
    return admit(spec) instanceof AdmissionResult.Allowed;
  }

  private static AdmissionResult admit(JsonObject spec) {
    JsonObject object =
        JsonObject.build()
            .put(
                "metadata",
                JsonObject.build()
                    .put("name", KEY.name())
                    .put("namespace", KEY.namespace())
                    .build())
            .put("spec", spec)
            .build();
    return SpecValidator.validate(
        AdmissionRequest.of(
            AdmissionOperation.CREATE, ValidatedResourceKind.CLUSTER, Optional.empty(), object));
  }
}
