package io.acko.domain.observation;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import java.math.BigInteger;
import java.util.Optional;
import java.util.stream.Stream;

/** The namespace parameters that decide how much data fits, with the server's defaults. */
public enum CapacitySetting {
  DATA_SIZE("storage-engine.data-size", 0, Better.HIGHER),
  FILE_SIZE("storage-engine.filesize", 0, Better.HIGHER),
  USED_LIMIT("storage-engine.stop-writes-used-pct", 70, Better.HIGHER_OR_ZERO),
  AVAILABLE_LIMIT("storage-engine.stop-writes-avail-pct", 5, Better.LOWER),
  SYSTEM_MEMORY_LIMIT("stop-writes-sys-memory-pct", 90, Better.HIGHER_OR_ZERO),
  INDEXES_MEMORY_BUDGET("indexes-memory-budget", 0, Better.HIGHER_OR_ZERO),
  EVICT_USED("storage-engine.evict-used-pct", 0, Better.LOWER_BUT_NOT_ZERO),
  EVICT_INDEXES_MEMORY("evict-indexes-memory-pct", 0, Better.LOWER_BUT_NOT_ZERO),
  EVICT_TENTHS("evict-tenths-pct", 5, Better.HIGHER),
  DEFAULT_TTL("default-ttl", 0, Better.LOWER_BUT_NOT_ZERO),
  NSUP_PERIOD("nsup-period", 0, Better.LOWER_BUT_NOT_ZERO),
  DEFRAG_THRESHOLD("storage-engine.defrag-lwm-pct", 50, Better.HIGHER),
  DEFRAG_SLEEP("storage-engine.defrag-sleep", 1000, Better.LOWER),
  POST_WRITE_CACHE("storage-engine.post-write-cache", 256L << 20, Better.LOWER);

  /** Which values leave more room. */
  private enum Better {
    HIGHER,
    HIGHER_OR_ZERO,
    LOWER,
    LOWER_BUT_NOT_ZERO
  }

  private final String key;
  private final long defaultValue;
  private final Better better;

  CapacitySetting(String key, long defaultValue, Better better) {
    this.key = key;
    this.defaultValue = defaultValue;
    this.better = better;
  }

  /** Finds a parameter by its name in {@code set-config}, which omits the section. */
  public static Optional<CapacitySetting> named(String name) {
    return Stream.of(values())
        .filter(one -> one.key.equals(name) || one.key.endsWith("." + name))
        .findFirst();
  }

  /** Returns the value that a server uses if its configuration omits this parameter. */
  public long defaultValue() {
    return defaultValue;
  }

  /** Returns the key in the namespace statistics. */
  String key() {
    return key;
  }

  /** Returns the value that a server has after starting with this namespace block. */
  public long in(ConfBlock namespace) {
    int dot = key.indexOf('.');
    return (dot < 0 ? Optional.of(namespace) : namespace.block(key.substring(0, dot)))
        .flatMap(block -> block.values(key.substring(dot + 1)))
        .flatMap(values -> values.stream().findFirst())
        .flatMap(
            text ->
                this == DEFAULT_TTL || this == NSUP_PERIOD
                    ? ConfNumberParser.seconds(text)
                    : ConfNumberParser.size(text))
        .map(BigInteger::longValue)
        .orElse(defaultValue);
  }

  /** Returns whether the change raises a limit or frees space sooner. */
  public boolean addsRoom(long from, long to) {
    return switch (better) {
      case HIGHER -> to > from;
      case HIGHER_OR_ZERO -> from != 0 && (to == 0 || to > from);
      case LOWER -> to < from;
      case LOWER_BUT_NOT_ZERO -> to != 0 && (from == 0 || to < from);
    };
  }
}
