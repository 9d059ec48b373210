package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where backups are stored. Each backup is one directory below the prefix. */
public sealed interface BackupDestination {

  /** Returns the destination for display, such as {@code s3://bucket/prefix}. */
  String url();

  /** Returns the form that {@link #read} parses. */
  JsonObject toJson();

  /** Returns the location of one backup for display. */
  default String url(BackupId backup) {
    return url() + "/" + backup.text();
  }

  /**
   * A bucket of an S3-compatible store.
   *
   * @param endpoint the URL of the store; absent for AWS
   * @param credentialsSecretName a Secret with the keys {@code AWS_ACCESS_KEY_ID} and {@code
   *     AWS_SECRET_ACCESS_KEY}; absent for workload identity
   */
  record S3(
      String bucket,
      String prefix,
      Optional<String> endpoint,
      Optional<String> region,
      Optional<String> credentialsSecretName)
      implements BackupDestination {
    public S3 {
      prefix = normalize(prefix);
    }

    @Override
    public String url() {
      return "s3://" + normalize(bucket + "/" + prefix);
    }

    @Override
    public JsonObject toJson() {
      return JsonObject.of(
          "s3",
          JsonObject.build()
              .put("bucket", bucket)
              .putText("prefix", Optional.of(prefix).filter(text -> !text.isEmpty()))
              .putText("endpoint", endpoint)
              .putText("region", region)
              .putText("credentialsSecretName", credentialsSecretName)
              .build());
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

    @Override
    public JsonObject toJson() {
      return JsonObject.of(
          "pvc",
          JsonObject.build()
              .put("claimName", claimName)
              .putText("prefix", Optional.of(prefix).filter(text -> !text.isEmpty()))
              .build());
    }
  }

  /** Parses a destination; empty unless exactly one of {@code s3} and {@code pvc} is set. */
  static Optional<BackupDestination> read(JsonObject destination) {
    Optional<JsonObject> s3 = destination.optionalMap("s3");
    Optional<JsonObject> pvc = destination.optionalMap("pvc");
    return s3.isPresent() == pvc.isPresent()
        ? Optional.empty()
        : s3.map(BackupDestination::readS3).or(() -> pvc.map(BackupDestination::readPvc));
  }

  private static BackupDestination readS3(JsonObject s3) {
    return new S3(
        s3.text("bucket").orElse(""),
        s3.text("prefix").orElse(""),
        s3.nonEmptyText("endpoint"),
        s3.nonEmptyText("region"),
        s3.nonEmptyText("credentialsSecretName"));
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
