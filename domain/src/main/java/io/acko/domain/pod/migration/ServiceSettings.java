package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.InfoReply;
import java.util.Optional;

/**
 * The two settings through which a server receives requests and confirms them.
 *
 * @param limit {@code migrate-max-num-incoming}
 * @param threads {@code migrate-threads}
 */
public record ServiceSettings(long limit, long threads) {
  public static final String COMMAND = MigrationSetting.LIMIT.getCommand();

  /** Reads the reply to {@link #COMMAND}. The result is empty unless both values are numbers. */
  public static Optional<ServiceSettings> in(InfoReply reply) {
    return reply.fields().flatMap(ServiceSettings::in);
  }

  private static Optional<ServiceSettings> in(InfoFields fields) {
    return Numerals.decimal(fields, MigrationRequest.INCOMING)
        .flatMap(
            limit ->
                Numerals.decimal(fields, MigrationRequest.THREADS)
                    .map(threads -> new ServiceSettings(limit, threads)));
  }

  /** Returns the request that the limit stands for; empty if the value is not reserved. */
  public Optional<MigrationRequest> request() {
    return MigrationRequest.of(Math.clamp(limit, 0, Integer.MAX_VALUE));
  }

  /** Returns whether the server neither sends nor accepts partitions. */
  public boolean isHeld() {
    return limit == 0 && threads == 0;
  }
}
