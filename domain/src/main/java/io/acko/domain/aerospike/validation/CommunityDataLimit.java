package io.acko.domain.aerospike.validation;

import java.math.BigInteger;

/**
 * Checks the Community Edition limit of 640 GiB of unique data per Aerospike node (server 8.1.2).
 *
 * <p>The unique data of an Aerospike namespace is its storage size / (2 x replication factor). For
 * example, 400 GiB with replication factor 2 count as 100 GiB. The limit applies to the sum over
 * all namespaces.
 */
record CommunityDataLimit(ConfigRuleContext context) {
  private static final BigInteger DATA_LIMIT = BigInteger.valueOf(640).shiftLeft(30);

  /**
   * Each size is multiplied by this number to avoid rounding. The number is divisible by every
   * replication factor from 1 to 8.
   */
  private static final int SHARES = 840;

  void validate() {
    BigInteger shares = BigInteger.ZERO;
    for (ParsedConfigSection namespace : context.namespaces()) {
      int factor = namespace.number("replication-factor", defaultFactor()).intValue();
      if (factor < 1 || factor > 8) {
        return;
      }
      for (ParsedConfigSection engine : namespace.stanzas(StorageEngine.SECTION)) {
        shares = shares.add(size(engine).multiply(BigInteger.valueOf(SHARES / factor)));
      }
    }
    BigInteger data = shares.divide(BigInteger.valueOf(2L * SHARES));
    if (shares.compareTo(DATA_LIMIT.multiply(BigInteger.valueOf(2L * SHARES))) > 0) {
      context.report(CrossFieldRules.DATA_LIMIT, "namespaces", data.shiftRight(30));
    }
  }

  private long defaultFactor() {
    return Long.parseLong(
        context.table().defaultOf("namespace", "replication-factor").orElseThrow());
  }

  /** Returns the configured size. The size of a raw device is unknown here. */
  private static BigInteger size(ParsedConfigSection engine) {
    BigInteger files = BigInteger.valueOf(engine.entries("file").size());
    return engine.number("data-size", 0).add(engine.number("filesize", 0).multiply(files));
  }
}
