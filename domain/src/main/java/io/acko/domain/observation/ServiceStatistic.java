package io.acko.domain.observation;

import java.util.List;

/**
 * The statistics that show whether a server is handling its clients' requests. Most constants are
 * the sum of the server statistics that they list.
 */
public enum ServiceStatistic {
  CONNECTIONS("client_connections"),
  LONG_QUERIES("long_queries_active"),
  BATCH_ERRORS("batch_index_error"),
  /** The buffers in the shortest queue of {@code batch_index_queue}. */
  BATCH_BUFFERS(""),
  WRITES("client_write_success batch_sub_write_success client_lang_write_success"),
  /** Includes an application's own errors, such as "key exists". */
  WRITE_ERRORS(
      "client_write_error batch_sub_write_error from_proxy_write_error ops_sub_write_error client_udf_error batch_sub_udf_error"),
  /** The write errors whose cause has a counter of its own. */
  EXPLAINED_WRITE_ERRORS("fail_generation fail_key_busy fail_record_too_big fail_xdr_forbidden"),
  /** The writes and UDF calls that have reached their deadline on the server. */
  WRITE_TIMEOUTS(
      "client_write_timeout batch_sub_write_timeout client_udf_timeout batch_sub_udf_timeout"),
  UDF_ERRORS("client_udf_error batch_sub_udf_error"),
  KEY_BUSY("fail_key_busy"),
  RECORD_TOO_BIG("fail_record_too_big"),
  FORBIDDEN("fail_xdr_forbidden"),
  EVICTED("evicted_objects"),
  /** The records that migrations have sent since the last rebalance, without retransmissions. */
  MIGRATED_RECORDS("migrate_records_transmitted"),
  /** The blocks that wait to be written to all files and devices. */
  WRITE_QUEUE(".write_q .shadow_write_q .backing_write_q"),
  READ_ERRORS(".read_errors"),
  /** The number of sets in a namespace. */
  SETS("");

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> keys;

  ServiceStatistic(String keys) {
    this.keys = keys.isEmpty() ? List.of() : List.of(keys.split(" ", -1));
  }

  /**
   * Returns the server's keys. A key that starts with a dot is reported separately for each file,
   * device or stripe.
   */
  List<String> keys() {
    return keys;
  }
}
