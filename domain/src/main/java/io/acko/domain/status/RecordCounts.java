package io.acko.domain.status;

/**
 * The numbers of records of one Aerospike namespace in an unconfirmed backup and in an earlier one.
 *
 * @param missing how many records of the earlier backup are missing at least, without those that
 *     were due to expire
 */
public record RecordCounts(String namespace, long records, long earlierRecords, long missing) {
  /** Returns a sentence about the unconfirmed backup, without the final period. */
  public String describe() {
    String counts =
        "It has %d records of namespace %s, and an earlier backup has %d"
            .formatted(records, namespace, earlierRecords);
    return missing == Math.max(0, earlierRecords - records)
        ? counts
        : "%s, of which %d are missing although they were not due to expire"
            .formatted(counts, missing);
  }
}
