package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;

/**
 * An error code of the info protocol. A server may return codes that are not listed here.
 *
 * <p>Some older commands return errors without a code. The operator maps such an error to the
 * server's equivalent code. The server has no code for {@link #NOT_PRINCIPAL}, so the operator
 * defines this code itself.
 */
@Provisional
public record InfoErrorCode(int number) {
  /** The command must be sent to the principal node. */
  public static final InfoErrorCode NOT_PRINCIPAL = new InfoErrorCode(0);

  /** The generic error, whose code the server omits. */
  public static final InfoErrorCode UNSPECIFIC = new InfoErrorCode(1);

  public static final InfoErrorCode NOT_FOUND = new InfoErrorCode(2);

  /** An unknown command, or an invalid or missing parameter. */
  public static final InfoErrorCode PARAMETER = new InfoErrorCode(4);

  /** The cluster is unstable or does not match the query. */
  public static final InfoErrorCode CLUSTER_KEY_MISMATCH = new InfoErrorCode(7);

  /** The namespace is missing from the command or unknown to this Aerospike node. */
  public static final InfoErrorCode NAMESPACE = new InfoErrorCode(20);

  /** Formats an error text with this code, as the server does. */
  String format(String text) {
    if (equals(NOT_PRINCIPAL)) {
      return text;
    }
    return "ERROR:" + (equals(UNSPECIFIC) ? "" : number) + ":" + text;
  }
}
