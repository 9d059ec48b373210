package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where backups are stored. Each backup is one directory below the prefix. */
public sealed interface BackupDestination {

  /** Returns the destination for display, such as {@code s3://bucket/prefix}. */
  String url();

  /** Returns the location of one backup for display. */
  default String url(BackupId backup) {
    return backup.equals(BackupId.PLAIN) ? url() : url() + "/" + backup.text();
  }

  /**
   * A bucket of an S3-compatible store.
   *
   * @param endpoint the URL of the store; absent for AWS
   * @param credentialsSecretName a Secret with the keys {@code AWS_ACCESS_KEY_ID} and {@code
   *     AWS_SECRET_ACCESS_KEY}; absent for workload identity
   * @param caSecretName a Secret with the key {@code ca.crt}; absent for a public CA
   */
  record S3(
      String bucket,
      String prefix,
      Optional<String> endpoint,
      Optional<String> region,
      Optional<String> credentialsSecretName,
      Optional<String> caSecretName)
      implements BackupDestination {
    /** Why Google Cloud Storage cannot be used, as a clause. See aws-sdk-go-v2 issue 1816. */
    public static final String GOOGLE_REJECTS =
        "Google Cloud Storage rejects the requests of the backup tools with status 403, because they sign the header Accept-Encoding";

    /** Matches the global and the regional endpoints, with or without the name of a bucket. */
    private static final Pattern GOOGLE =
        Pattern.compile(
            "(?i)https?://([^/]*\\.)?storage\\.([^/]*\\.)?googleapis\\.com\\.?([:/].*)?");

    /** Returns whether an endpoint belongs to Google Cloud Storage. */
    public static boolean isOfGoogle(String endpoint) {
      return GOOGLE.matcher(endpoint).matches();
    }

    public S3 {
      prefix = normalize(prefix);
    }

    @Override
    public String url() {
      return "s3://" + normalize(bucket + "/" + prefix);
    }
  }

  /**
   * A container of Azure Blob Storage.
   *
   * @param credentialsSecretName a Secret with the keys {@code AZURE_STORAGE_ACCOUNT} and {@code
   *     AZURE_STORAGE_KEY}
   */
  record Azure(String container, String prefix, String endpoint, String credentialsSecretName)
      implements BackupDestination {
    @Override
    public String url() {
      return "azure://" + normalize(container + "/" + prefix);
    }
  }

  /** A PVC in the namespace of the resource. */
  record Pvc(String claimName, String prefix) implements BackupDestination {
    public Pvc {
      prefix = normalize(prefix);
    }

    @Override
    public String url() {
      return "pvc://" + normalize(claimName + "/" + prefix);
    }
  }

  /** Parses a destination; empty unless exactly one kind of store is set. */
  static Optional<BackupDestination> read(JsonObject destination) {
    List<BackupDestination> stores =
        Stream.of(
                destination.optionalMap("s3").map(BackupDestination::readS3),
                destination.optionalMap("azure").map(BackupDestination::readAzure),
                destination.optionalMap("pvc").map(BackupDestination::readPvc))
            .flatMap(Optional::stream)
            .toList();
    return stores.size() == 1 ? Optional.of(stores.getFirst()) : Optional.empty();
  }

  private static BackupDestination readS3(JsonObject s3) {
    return new S3(
        s3.text("bucket").orElse(""),
        s3.text("prefix").orElse(""),
        s3.nonEmptyText("endpoint"),
        s3.nonEmptyText("region"),
        s3.nonEmptyText("credentialsSecretName"),
        s3.nonEmptyText("caSecretName"));
  }

  private static BackupDestination readAzure(JsonObject azure) {
    return new Azure(
        azure.text("container").orElse(""),
        normalize(azure.text("prefix").orElse("")),
        azure.text("endpoint").orElse(""),
        azure.text("credentialsSecretName").orElse(""));
  }

  private static BackupDestination readPvc(JsonObject pvc) {
    return new Pvc(pvc.text("claimName").orElse(""), pvc.text("prefix").orElse(""));
  }

  private static String normalize(String path) {
    return Arrays.stream(path.split("/", -1))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("/"));
  }
}
