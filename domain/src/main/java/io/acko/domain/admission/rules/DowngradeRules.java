package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects a change to an older server, which may be unable to read the existing data. */
final class DowngradeRules {
  private static final String IMAGE = "spec.image";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "downgrade-not-allowed",
              IMAGE,
              "'{}' is a downgrade from '{}' to an earlier minor version, which may be "
                  + "unable to read the stored data",
              "follow the downgrade instructions in the Aerospike release notes, then set "
                  + "spec.lifecycle.allowDowngradeTo: \"{}\"",
              UpdateRules.of((before, after) -> notAllowed(before, after).stream())),
          ValidationRule.warning(
              "server-downgraded",
              IMAGE,
              "'{}' is a downgrade from '{}' and may be unable to read the existing data",
              "keep the newer version, or check that the Aerospike release notes allow this"
                  + " downgrade",
              UpdateRules.of(DowngradeRules::downgraded)),
          ValidationRule.warning(
              "downgrade-allowed",
              "spec.lifecycle.allowDowngradeTo",
              "'{}' permits a downgrade of the stored data to that server version",
              "remove it when the downgrade has completed",
              FieldCheck.ifSet()));

  private DowngradeRules() {}

  /**
   * Reports a downgrade to an earlier minor version that the user has not allowed. The new image is
   * compared with the image of the last completed change, so that the user can revert a failed
   * upgrade.
   */
  private static Optional<RuleMatch> notAllowed(ValidationInput before, ValidationInput after) {
    String stored = before.cluster().image();
    String applied = before.object().text("status", "appliedSpec", "image").orElse(stored);
    String image = after.cluster().image();
    if (image.equals(stored) || RackStorageLayout.of(before).noneMatch(DowngradeRules::keepsData)) {
      return Optional.empty();
    }
    Optional<String> allowed = after.cluster().lifecycle().allowDowngradeTo();
    Optional<ServerVersion> from = minorVersion(applied);
    return minorVersion(image)
        .filter(to -> from.filter(old -> to.compareTo(old) < 0).isPresent())
        .map(ServerVersion::text)
        .filter(to -> !allowed.equals(Optional.of(to)))
        .map(to -> RuleMatch.of(IMAGE, JsonValue.of(image), applied, to));
  }

  private static Optional<ServerVersion> minorVersion(String image) {
    return ServerVersion.inImage(image).flatMap(ServerVersion::minorVersion);
  }

  private static boolean keepsData(RackStorageLayout rack) {
    return !rack.dataPaths("device").isEmpty()
        || rack.dataPaths("file").stream()
            .flatMap(file -> rack.storage().volumeContaining(file.name()).stream())
            .anyMatch(
                volume ->
                    volume.source() instanceof VolumeSource.PvcTemplate || volume.isHostPath());
  }

  /**
   * Reports a downgrade that {@link #notAllowed} does not reject, so that the user still gets a
   * warning.
   */
  private static Stream<RuleMatch> downgraded(ValidationInput before, ValidationInput after) {
    String then = before.cluster().image();
    String now = after.cluster().image();
    return ServerVersion.inImage(then).stream()
        .filter(old -> ServerVersion.ofImage(now).withoutBuild().compareTo(old) < 0)
        .filter(_ -> notAllowed(before, after).isEmpty())
        .map(_ -> RuleMatch.of(IMAGE, JsonValue.of(now), then));
  }
}
