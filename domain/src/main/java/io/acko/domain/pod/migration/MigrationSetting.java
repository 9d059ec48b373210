package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.InfoReply;
import java.util.Optional;

/**
 * A dynamic parameter of a server that affects migrations.
 *
 * @param context as the info commands name it: {@code service} or {@code namespace;namespace=NAME}
 */
public record MigrationSetting(String context, String name) {
  /** {@code migrate-max-num-incoming}. Its reserved values are {@link MigrationRequest}s. */
  public static final MigrationSetting LIMIT =
      new MigrationSetting("service", MigrationRequest.INCOMING);

  public static final MigrationSetting THREADS =
      new MigrationSetting("service", MigrationRequest.THREADS);

  /** Returns {@code migrate-sleep} of an Aerospike namespace. */
  public static MigrationSetting sleepOf(String namespace) {
    return new MigrationSetting("namespace;namespace=" + namespace, MigrationRequest.SLEEP);
  }

  public String getCommand() {
    return "get-config:context=" + context;
  }

  public String setCommand(long value) {
    return "set-config:context=" + context + ";" + name + "=" + value;
  }

  /** Returns the value in the reply to {@link #getCommand}, or empty if it is not a number. */
  public Optional<Long> valueIn(InfoReply reply) {
    return reply.fields().flatMap(fields -> Numerals.decimal(fields, name));
  }
}
