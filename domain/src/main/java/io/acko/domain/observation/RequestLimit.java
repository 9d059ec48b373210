package io.acko.domain.observation;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * A parameter that makes a server refuse requests, and that the status advises the user to edit.
 *
 * @param namespace the Aerospike namespace, or {@link ObservedService#NODE} for the section {@code
 *     service}
 */
public record RequestLimit(String namespace, String parameter) {
  private static final String NSUP_PERIOD = "nsup-period";

  /**
   * Returns the parameters that can cause a {@link ServiceFault}, apart from those for capacity.
   */
  public static List<RequestLimit> of(Reason reason, String namespace) {
    List<String> parameters =
        switch (reason) {
          case CONNECTIONS_REFUSED, CONNECTIONS_NEAR_LIMIT -> List.of("proto-fd-max");
          case QUERY_LIMIT -> List.of("query-threads-limit");
          case BATCH_QUEUES_FULL -> List.of("batch-max-buffers-per-queue");
          case BATCH_TOO_LARGE -> List.of("batch-max-requests");
          case UDFS_DISABLED -> List.of("disable-udf-execution");
          case HOT_KEY -> List.of("transaction-pending-limit");
          case RECORD_TOO_BIG -> List.of("max-record-size");
          case TTL_WRITES_REFUSED, TTL_WRITES_DISABLED -> List.of(NSUP_PERIOD);
          case WRITES_DISABLED -> List.of("reject-non-xdr-writes", "reject-xdr-writes");
          default -> List.of();
        };
    String owner = reason == Reason.UDFS_DISABLED ? ObservedService.NODE : namespace;
    return parameters.stream().map(parameter -> new RequestLimit(owner, parameter)).toList();
  }

  /** Returns whether the file has a higher limit than the server, or switches the refusal off. */
  public boolean isRelaxedBy(ConfFile file, RunningConfig running) {
    Optional<String> desired =
        file.blocks(isOfNode() ? "service" : "namespace").stream()
            .filter(block -> isOfNode() || block.label().contains(namespace))
            .flatMap(block -> block.values(parameter).stream())
            .map(words -> String.join("", words))
            .findFirst();
    if (running.has(section(), parameter, "true")) {
      return !desired.equals(Optional.of("true"));
    }
    long present = running.limit(section(), parameter);
    return desired
        .flatMap(
            text ->
                parameter.equals(NSUP_PERIOD)
                    ? ConfNumberParser.seconds(text)
                    : ConfNumberParser.size(text))
        .map(Number::longValue)
        .filter(value -> value > present || (value == 0 && present > 0))
        .isPresent();
  }

  /** Returns whether two readings of a server have different values. */
  boolean differs(RunningConfig one, RunningConfig other) {
    return one.text(section(), parameter)
        .flatMap(value -> other.text(section(), parameter).filter(text -> !text.equals(value)))
        .isPresent();
  }

  private boolean isOfNode() {
    return namespace.equals(ObservedService.NODE);
  }

  private String section() {
    return isOfNode() ? RunningConfig.SERVICE : RunningConfig.namespace(namespace);
  }
}
