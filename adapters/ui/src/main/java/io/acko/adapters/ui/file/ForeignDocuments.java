package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the messages for input that belongs to another way of running Aerospike, such as a Helm
 * chart or Aerospike's own operator (the "vendor's operator"). All commands share these messages.
 */
public final class ForeignDocuments {
  /** The current API group of the vendor's operator, and its group before version 2. */
  private static final List<String> VENDOR_GROUPS =
      List.of("asdb.aerospike.com/", "aerospike.com/");

  private static final String CLUSTER_ADVICE =
      "To move to Community Edition, copy the file, set apiVersion: acko.io/v1alpha1 and another name, and correct what acko validate reports. "
          + "Then move the records by backup and restore, as the guide 'Migrate to this operator' describes";
  private static final String OTHER_ADVICE =
      "Leave it out. For backups, write an AerospikeBackup, AerospikeBackupSchedule or AerospikeRestore with apiVersion: acko.io/v1alpha1";

  private ForeignDocuments() {}

  /** Says what a resource of the vendor's operator is and what to do; empty for other documents. */
  public static Optional<String> vendorError(ParsedResource given) {
    if (VENDOR_GROUPS.stream().noneMatch(given.apiVersion()::startsWith)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s: %s/%s (%s) is a resource of the vendor's operator for Enterprise Edition (AKO), which acko does not read. %s"
            .formatted(
                given.location("apiVersion"),
                given.kind(),
                given.name(),
                given.apiVersion(),
                given.kind().equals("AerospikeCluster") ? CLUSTER_ADVICE : OTHER_ADVICE));
  }

  /**
   * Returns the error for a resource of the vendor's operator, or for a Helm values file (a
   * document without a kind) that contains an aerospike.conf. A ConfigMap with an aerospike.conf is
   * not an error, because it can be in the same file as an AerospikeCluster.
   */
  static Optional<String> error(ParsedResource given) {
    return given.kind().isEmpty() ? advice(List.of(given)) : vendorError(given);
  }

  /**
   * Returns advice for the user when the documents do not contain the resource that a command
   * needs.
   */
  static Optional<String> advice(List<ParsedResource> given) {
    return Stream.concat(
            given.stream().flatMap(one -> vendorError(one).stream()),
            EmbeddedConf.in(given).stream().map(ForeignDocuments::importAdvice))
        .findFirst();
  }

  private static String importAdvice(EmbeddedConf conf) {
    return "%s: %s holds an aerospike.conf; run acko import on this file to get an AerospikeCluster"
        .formatted(conf.document().location(conf.path()), conf.description());
  }
}
