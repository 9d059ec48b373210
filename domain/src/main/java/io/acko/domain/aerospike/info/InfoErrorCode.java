package io.acko.domain.aerospike.info;

/**
 * Why a server says no, by its number; servers may give others than those named here.
 *
 * <p>Some old commands refuse in a form of their own and without a number. Their meaning is put in
 * the number of the same meaning; only {@link #NOT_PRINCIPAL} has none.
 */
public record InfoErrorCode(int number) {
  /** Sent by a node that is not the principal, to which the command should have gone. */
  public static final InfoErrorCode NOT_PRINCIPAL = new InfoErrorCode(0);

  /** The number that servers leave out. */
  public static final InfoErrorCode UNSPECIFIC = new InfoErrorCode(1);

  public static final InfoErrorCode NOT_FOUND = new InfoErrorCode(2);

  /** An unknown command, or a parameter that is bad or missing. */
  public static final InfoErrorCode PARAMETER = new InfoErrorCode(4);

  /** The cluster is not the one asked for, or not stable. */
  public static final InfoErrorCode CLUSTER_KEY_MISMATCH = new InfoErrorCode(7);

  public static final InfoErrorCode TIMEOUT = new InfoErrorCode(9);

  /** The namespace is missing in the command, or on this node. */
  public static final InfoErrorCode NAMESPACE = new InfoErrorCode(20);

  public static final InfoErrorCode FORBIDDEN = new InfoErrorCode(22);
  public static final InfoErrorCode ENTERPRISE_ONLY = new InfoErrorCode(25);

  /** The refusal as servers write it. */
  String inFrontOf(String text) {
    if (equals(NOT_PRINCIPAL)) {
      return text;
    }
    return "ERROR:" + (equals(UNSPECIFIC) ? "" : number) + ":" + text;
  }
}
