package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.validation.CommunityDataLimit;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the configured data sizes fit the volumes and the memory limit.
 *
 * <p>A server starts even if the sizes do not fit, because files are sparse and memory is allocated
 * on first write. The server fails later, when the data has grown.
 */
final class CapacityRules {
  static final String MEMORY = "spec.podSpec.aerospikeContainer.resources.limits.memory";
  private static final BigDecimal MEBIBYTE = BigDecimal.TWO.pow(20);

  /**
   * The share of the memory limit that data may use without a warning. The primary index, queues
   * and threads usually need at least 20% of the memory.
   */
  private static final BigDecimal MAX_DATA_FRACTION = new BigDecimal("0.8");

  private static final BigDecimal IDLE_USE =
      MEBIBYTE.multiply(BigDecimal.valueOf(PodSettings.IDLE_SERVER_MEBIBYTES));

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.errorUnlessRunning(
              "storage-files-above-volume",
              "spec.aerospikeConfig.namespaces[*].storage-engine.filesize",
              "with {}, the data files on volume '{}' can grow to {} MiB, but the spec gives "
                  + "the volume only {} MiB, and the server crashes when the volume is full",
              "reduce filesize, or raise the volume's size in the spec; a PVC that already has "
                  + "that capacity needs no expansion",
              input -> RackStorageLayout.of(input).flatMap(CapacityRules::aboveVolume).distinct()),
          ValidationRule.errorUnlessRunning(
              "storage-devices-above-limit",
              "spec.aerospikeConfig.namespaces",
              "Community Edition limit exceeded: with the volumes of their raw devices, the "
                  + "namespaces are sized for {} GiB of unique data per Aerospike node, and no "
                  + "server starts with more than 640 GiB",
              "use smaller or fewer volumes on more pods, or raise replication-factor (unique data "
                  + "is size / (2 x replication-factor))",
              RackStorageLayout.each(CapacityRules::devicesAboveLimit)),
          ValidationRule.errorUnlessRunning(
              "memory-above-limit",
              MEMORY,
              "{} is less than the {} MiB that the in-memory namespaces can use, so the "
                  + "server can be OOM-killed",
              "raise the limit above {} MiB, or reduce the namespace sizes",
              input -> memory(input, /* exceedsLimit= */ true)),
          ValidationRule.warning(
              "memory-near-limit",
              MEMORY,
              "{} leaves under 20% for the index and the server, because the in-memory "
                  + "namespaces can use {} MiB",
              "raise the limit to at least {} MiB, or reduce the namespace sizes",
              input -> memory(input, /* exceedsLimit= */ false)),
          ValidationRule.warning(
              "memory-below-idle-use",
              MEMORY,
              "{} is less than the 300 MiB that a server can use without any records, so it "
                  + "can be OOM-killed",
              "use at least 512Mi, plus 64 bytes for each record",
              CapacityRules::belowIdleUse));

  private CapacityRules() {}

  /**
   * Reports each volume that is smaller than the sum of its data files. If several Aerospike
   * namespaces share the volume, the finding names the {@code filesize} of the last one.
   */
  private static Stream<RuleMatch> aboveVolume(RackStorageLayout layout) {
    Map<Volume, BigInteger> bytes = new LinkedHashMap<>();
    Map<Volume, ParsedConfigSection> last = new LinkedHashMap<>();
    for (ParsedConfigSection engine : layout.engines()) {
      for (RackStorageLayout.DataPath file : layout.dataPaths(engine, "file")) {
        layout
            .storage()
            .volumeContaining(file.name())
            .ifPresent(
                volume -> {
                  bytes.merge(volume, engine.number("filesize", 0), BigInteger::add);
                  last.put(volume, engine);
                });
      }
    }
    List<RuleMatch> matches = new ArrayList<>();
    for (var entry : last.entrySet()) {
      Volume volume = entry.getKey();
      BigInteger total = bytes.getOrDefault(volume, BigInteger.ZERO);
      specifiedSize(volume)
          .filter(available -> new BigDecimal(total).compareTo(available) > 0)
          .map(available -> match(layout, entry.getValue(), volume, total, available))
          .ifPresent(matches::add);
    }
    return matches.stream();
  }

  private static RuleMatch match(
      RackStorageLayout layout,
      ParsedConfigSection engine,
      Volume volume,
      BigInteger bytes,
      BigDecimal available) {
    return RuleMatch.of(
        layout.path(engine.path() + ".filesize"),
        JsonValue.of(engine.entry("filesize").map(entry -> entry.text()).orElse("")),
        volume.name(),
        mebibytes(new BigDecimal(bytes)),
        available.divide(MEBIBYTE, 0, RoundingMode.FLOOR));
  }

  /** Leaves storage that exceeds the limit even without its devices to the configuration rules. */
  private static Stream<RuleMatch> devicesAboveLimit(RackStorageLayout layout) {
    if (layout.dataPaths("device").isEmpty()) {
      return Stream.empty();
    }
    List<ConfBlock> namespaces = layout.root().conf().blocks("namespace");
    CommunityDataLimit limit =
        CommunityDataLimit.of(
            namespaces, path -> layout.storage().deviceAt(path).map(Volume::bytes).orElse(0L));
    return limit.isExceeded() && !CommunityDataLimit.of(namespaces, _ -> 0).isExceeded()
        ? Stream.of(RuleMatch.missing(layout.path("namespaces"), limit.gibibytes()))
        : Stream.empty();
  }

  /** Ignores an invalid size of a PVC, which another rule reports. */
  private static Optional<BigDecimal> specifiedSize(Volume volume) {
    return volume.source() instanceof VolumeSource.PvcTemplate claim
            && !PvcRules.isSize(claim.size())
        ? Optional.empty()
        : volume.specifiedSize();
  }

  static SpecField memoryLimit(ValidationInput input) {
    return input.spec().at("podSpec", "aerospikeContainer", "resources", "limits", "memory");
  }

  /**
   * Returns a memory limit in bytes. The result is empty for 0, which means no limit. It is also
   * empty for a value with the mistaken suffix {@code m}, which another rule reports.
   */
  private static Optional<BigDecimal> bytes(SpecField limit) {
    if (ResourceRules.isInMillibytes(limit)) {
      return Optional.empty();
    }
    return limit.text().flatMap(Quantity::parse).filter(bytes -> bytes.signum() > 0);
  }

  private static Stream<RuleMatch> belowIdleUse(ValidationInput input) {
    SpecField limit = memoryLimit(input);
    return bytes(limit).stream()
        .filter(bytes -> bytes.compareTo(IDLE_USE) < 0)
        .filter(_ -> memory(input, /* exceedsLimit= */ true).findAny().isEmpty())
        .map(_ -> limit.invalid());
  }

  /**
   * Compares the size of the in-memory namespaces with the memory limit, for the rack that needs
   * the most memory.
   *
   * @param exceedsLimit true to report data that exceeds the limit; false to report data that fits,
   *     but takes more than {@link #MAX_DATA_FRACTION} of the limit
   */
  private static Stream<RuleMatch> memory(ValidationInput input, boolean exceedsLimit) {
    SpecField limit = memoryLimit(input);
    Optional<BigDecimal> available = bytes(limit);
    BigDecimal dataBytes =
        RackStorageLayout.of(input)
            .map(CapacityRules::inMemory)
            .max(BigInteger::compareTo)
            .map(BigDecimal::new)
            .orElse(BigDecimal.ZERO);
    return available.stream()
        .filter(
            bytes ->
                dataBytes.compareTo(bytes) > 0
                    ? exceedsLimit
                    : !exceedsLimit && dataBytes.compareTo(bytes.multiply(MAX_DATA_FRACTION)) > 0)
        .map(
            _ ->
                limit.invalid(
                    mebibytes(dataBytes),
                    mebibytes(
                        exceedsLimit
                            ? dataBytes
                            : dataBytes.divide(MAX_DATA_FRACTION, 0, RoundingMode.CEILING))));
  }

  private static BigInteger inMemory(RackStorageLayout layout) {
    return layout.engines().stream()
        .filter(engine -> engine.labelText().equals("memory"))
        .map(engine -> engine.number("data-size", 0).add(layout.fileBytes(engine)))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static BigDecimal mebibytes(BigDecimal bytes) {
    return bytes.divide(MEBIBYTE, 0, RoundingMode.CEILING);
  }
}
