package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigStanza;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Quantity;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether what the servers may come to hold fits where they are to hold it.
 *
 * <p>A server starts with too much, because files are sparse and memory is not touched before it is
 * written; it ends when the data has grown, and that is at night.
 */
final class CapacityRules {
  private static final String MEMORY = "spec.podSpec.aerospikeContainer.resources.limits.memory";
  private static final BigDecimal MEBIBYTE = BigDecimal.TWO.pow(20);

  /** What the primary index, queues and threads need besides is seldom less than a fifth. */
  private static final BigDecimal COMFORTABLE = new BigDecimal("0.8");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusingNew(
              "storage-files-above-volume",
              "spec.aerospikeConfig.namespaces[*].storage-engine.filesize",
              "with {} the files on volume '{}' may grow to {} MiB and the volume has {} MiB: the"
                  + " server ends when it is full",
              "write a smaller filesize, or a larger volume",
              subject ->
                  RackStorageLayout.of(subject).flatMap(CapacityRules::aboveVolume).distinct()),
          ValidationRule.refusingNew(
              "memory-above-limit",
              MEMORY,
              "is {} and the namespaces in memory may grow to {} MiB: the server is killed before"
                  + " they are full",
              "write a limit above {} MiB, or smaller sizes",
              subject -> memory(subject, true)),
          ValidationRule.telling(
              "memory-near-limit",
              MEMORY,
              "is {} and the namespaces in memory may grow to {} MiB, which leaves less than a"
                  + " fifth for the index and the server itself",
              "write a limit of {} MiB or more, or smaller sizes",
              subject -> memory(subject, false)));

  private CapacityRules() {}

  private static Stream<RuleMatch> aboveVolume(RackStorageLayout store) {
    Map<Volume, BigInteger> bytes = new LinkedHashMap<>();
    Map<Volume, ConfigStanza> last = new LinkedHashMap<>();
    for (ConfigStanza engine : store.engines()) {
      for (RackStorageLayout.Place file : store.places(engine, "file")) {
        store
            .storage()
            .holding(file.name())
            .ifPresent(
                volume -> {
                  bytes.merge(volume, engine.number("filesize", 0), BigInteger::add);
                  last.put(volume, engine);
                });
      }
    }
    return bytes.entrySet().stream()
        .flatMap(
            entry ->
                capacity(entry.getKey())
                    .filter(room -> new BigDecimal(entry.getValue()).compareTo(room) > 0)
                    .flatMap(
                        room ->
                            Optional.ofNullable(last.get(entry.getKey()))
                                .map(
                                    engine ->
                                        spot(
                                            store, engine, entry.getKey(), entry.getValue(), room)))
                    .stream());
  }

  private static RuleMatch spot(
      RackStorageLayout store,
      ConfigStanza engine,
      Volume volume,
      BigInteger bytes,
      BigDecimal room) {
    return RuleMatch.of(
        store.path(engine.path() + ".filesize"),
        JsonValue.of(engine.entry("filesize").map(entry -> entry.text()).orElse("")),
        volume.name(),
        mebibytes(new BigDecimal(bytes)),
        room.divide(MEBIBYTE, 0, RoundingMode.FLOOR));
  }

  /** The bytes a volume has, if it is told. */
  private static Optional<BigDecimal> capacity(Volume volume) {
    return switch (volume.source()) {
      case VolumeSource.Claim claim ->
          Optional.of(claim.size()).filter(PvcRules::isSize).flatMap(Quantity::parse);
      case VolumeSource.PassedThrough(String field, JsonValue body) ->
          field.equals("emptyDir")
              ? body.asMap().text("sizeLimit").flatMap(Quantity::parse)
              : Optional.empty();
      case VolumeSource.Missing _ -> Optional.empty();
    };
  }

  private static Stream<RuleMatch> memory(ValidationInput subject, boolean above) {
    SpecField limit =
        subject.spec().at("podSpec", "aerospikeContainer", "resources", "limits", "memory");
    Optional<BigDecimal> room =
        limit.text().flatMap(Quantity::parse).filter(bytes -> bytes.signum() > 0);
    BigDecimal held =
        RackStorageLayout.of(subject)
            .map(CapacityRules::inMemory)
            .max(BigInteger::compareTo)
            .map(BigDecimal::new)
            .orElse(BigDecimal.ZERO);
    return room.stream()
        .filter(
            bytes ->
                held.compareTo(bytes) > 0
                    ? above
                    : !above && held.compareTo(bytes.multiply(COMFORTABLE)) > 0)
        .map(
            _ ->
                limit.spot(
                    mebibytes(held),
                    mebibytes(above ? held : held.divide(COMFORTABLE, 0, RoundingMode.CEILING))));
  }

  private static BigInteger inMemory(RackStorageLayout store) {
    return store.engines().stream()
        .filter(engine -> engine.labelText().equals("memory"))
        .map(engine -> engine.number("data-size", 0).add(store.fileBytes(engine)))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static BigDecimal mebibytes(BigDecimal bytes) {
    return bytes.divide(MEBIBYTE, 0, RoundingMode.CEILING);
  }
}
