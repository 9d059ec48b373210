package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The Community Edition limit of 640 GiB of unique data per Aerospike node. The server checks it
 * only when it starts, and aborts if it is exceeded (server 8.1.2, storage.c).
 *
 * <p>The unique data of an Aerospike namespace is its storage size / (2 x replication factor),
 * however few records it has. For example, 400 GiB with replication factor 2 count as 100 GiB. The
 * limit applies to the sum over all namespaces.
 *
 * @param namespaces the storage of one Aerospike node
 */
public record CommunityDataLimit(List<Share> namespaces) {
  private static final BigInteger LIMIT = BigInteger.valueOf(640).shiftLeft(30);

  /** The server uses only the first 2 TiB of a raw device. */
  private static final long MAX_DEVICE_BYTES = 2L << 40;

  /**
   * The storage of one namespace.
   *
   * @param factor the configured replication factor, at least 1
   */
  public record Share(String namespace, BigInteger bytes, int factor) {
    private BigInteger uniqueBytes() {
      return bytes.divide(BigInteger.valueOf(2L * factor));
    }
  }

  public CommunityDataLimit {
    namespaces = List.copyOf(namespaces);
  }

  /**
   * Sums up the storage in a configuration. An invalid replication factor, which another rule
   * reports, leaves its namespace out.
   *
   * @param namespaces the namespace blocks of the configuration
   * @param deviceBytes returns the size of the raw device at a path; 0 if it is unknown
   */
  public static CommunityDataLimit of(
      List<ConfBlock> namespaces, ToLongFunction<String> deviceBytes) {
    List<Share> shares = new ArrayList<>();
    for (ConfBlock namespace : namespaces) {
      int factor = number(namespace, "replication-factor").orElse(BigInteger.TWO).intValue();
      if (factor >= 1 && factor <= 8) {
        namespace
            .block(StorageEngine.SECTION)
            .map(engine -> size(engine, deviceBytes))
            .ifPresent(
                bytes -> shares.add(new Share(String.join("", namespace.label()), bytes, factor)));
      }
    }
    return new CommunityDataLimit(shares);
  }

  public boolean isExceeded() {
    return uniqueBytes().compareTo(LIMIT) > 0;
  }

  /** Returns the unique data in GiB, rounded up. */
  public BigInteger gibibytes() {
    return uniqueBytes().add(BigInteger.valueOf((1L << 30) - 1)).shiftRight(30);
  }

  /** Returns the same storage, in which each namespace has at least this replication factor. */
  public CommunityDataLimit withFactorOfAtLeast(int factor) {
    return new CommunityDataLimit(
        namespaces.stream()
            .map(one -> new Share(one.namespace(), one.bytes(), Math.max(one.factor(), factor)))
            .toList());
  }

  private BigInteger uniqueBytes() {
    return namespaces.stream().map(Share::uniqueBytes).reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** A second path in a line is a shadow, which does not count. */
  private static BigInteger size(ConfBlock engine, ToLongFunction<String> deviceBytes) {
    long devices =
        engine
            .settings(StorageEngine.DEVICE)
            .flatMap(device -> device.values().stream().limit(1))
            .mapToLong(path -> Math.min(deviceBytes.applyAsLong(path), MAX_DEVICE_BYTES))
            .sum();
    BigInteger files = BigInteger.valueOf(engine.settings("file").count());
    return number(engine, "data-size")
        .orElse(BigInteger.ZERO)
        .add(number(engine, "filesize").orElse(BigInteger.ZERO).multiply(files))
        .add(BigInteger.valueOf(devices));
  }

  private static Optional<BigInteger> number(ConfBlock block, String name) {
    return block.values(name).flatMap(words -> ConfNumberParser.size(String.join("", words)));
  }
}
