package io.acko.domain.backup.store;

import io.acko.domain.aerospike.info.IndexDefinition;
import io.acko.domain.aerospike.info.NamespaceName;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RelativePath;
import io.acko.domain.status.BackupSummary;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The sizes, counts and checksums of the data that a Job has backed up.
 *
 * @param sizeBytes the size of the compressed files
 * @param indexes the server's answer to {@code sindex-list}
 * @param checksums the SHA-256 of each data file in hex, by its path in the backup's directory
 * @param warnings what the backup lacks
 */
public record BackupData(
    String serverVersion,
    long sizeBytes,
    List<Namespace> namespaces,
    String indexes,
    SortedMap<String, String> checksums,
    List<String> warnings) {
  /**
   * The maximum length of a name in a message. The message has to fit into the termination message
   * of a container.
   */
  private static final int MAX_QUOTED_LENGTH = 64;

  /**
   * The counts of one namespace.
   *
   * @param dataBytes the storage that one replica of the records used in the cluster
   * @param missingBins how many bins the backup tool could not read. It is 0 in a backup of release
   *     0.1.0, which did not count them
   * @param expirations when the records were due to expire; empty in a backup of release 0.1.0
   */
  public record Namespace(
      String name,
      long records,
      long indexes,
      long udfs,
      long files,
      long dataBytes,
      long missingBins,
      Optional<Expirations> expirations) {}

  public BackupData {
    namespaces = List.copyOf(namespaces);
    checksums = ImmutableSortedMap.copyOf(checksums);
    warnings = List.copyOf(warnings);
  }

  /**
   * Returns the number of records of a namespace; 0 if the backup does not contain the namespace.
   */
  public long records(String namespace) {
    return namespaces.stream()
        .filter(one -> one.name().equals(namespace))
        .mapToLong(Namespace::records)
        .sum();
  }

  /** Returns when the records of a namespace were due to expire; empty if that is unknown. */
  Optional<Expirations> expirations(String namespace) {
    return namespaces.stream()
        .filter(one -> one.name().equals(namespace))
        .flatMap(one -> one.expirations().stream())
        .findFirst();
  }

  /** Returns what a status shows of the backup, without its location. */
  public BackupSummary summary(BackupId id, List<String> moreWarnings) {
    return new BackupSummary(
        id,
        /* location= */ "",
        serverVersion,
        namespaces.stream().mapToLong(Namespace::records).sum(),
        sizeBytes,
        namespaces.stream()
            .map(one -> new BackupSummary.Namespace(one.name(), one.records(), one.dataBytes()))
            .toList(),
        Stream.concat(warnings.stream(), moreWarnings.stream()).toList());
  }

  /**
   * Checks the names of the namespaces, indexes and files before a restore uses them. Returns a
   * description of the first invalid name; empty if all are valid. The checksum of a manifest does
   * not protect the names, because an attacker who changes a name can also compute the new
   * checksum.
   */
  public Optional<String> invalidName() {
    List<String> names = namespaces.stream().map(Namespace::name).toList();
    for (String name : names) {
      if (!NamespaceName.isValid(name) || Collections.frequency(names, name) > 1) {
        return Optional.of("the name of namespace " + quoted(name) + " is invalid or repeated");
      }
    }
    for (IndexDefinition index : IndexDefinition.parseAll(indexes)) {
      if (!index.isValid()) {
        return Optional.of("the definition of index " + quoted(index.name()) + " is invalid");
      }
      if (!names.contains(index.namespace())) {
        return Optional.of(
            "index " + quoted(index.name()) + " belongs to no namespace of the backup");
      }
    }
    return checksums.keySet().stream()
        .filter(
            file ->
                !RelativePath.isValid(file)
                    || names.stream().noneMatch(name -> file.startsWith(name + "/")))
        .findFirst()
        .map(file -> "file " + quoted(file) + " belongs to no namespace of the backup");
  }

  /** Returns a name for a message: shortened, in quotes, and with line breaks escaped. */
  public static String quoted(String name) {
    return JsonPrinter.print(
        JsonValue.of(name.substring(0, Math.min(name.length(), MAX_QUOTED_LENGTH))));
  }
}
