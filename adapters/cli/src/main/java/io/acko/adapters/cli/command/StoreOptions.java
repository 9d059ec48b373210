package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.spec.BackupDestination;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that complete the URL of a backup store. */
final class StoreOptions {
  private static final Pattern URL = Pattern.compile("(s3|pvc)://([^/]+)(.*)");

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "For an s3:// URL: the S3-compatible server (default: AWS).")
  private Optional<String> endpoint = Optional.empty();

  @Option(names = "--region", paramLabel = "REGION", description = "For an s3:// URL: the region.")
  private Optional<String> region = Optional.empty();

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description =
          "For an s3:// URL: the Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
  private Optional<String> secret = Optional.empty();

  /**
   * Returns the store at a URL, if one is given. Throws {@link UsageException} if the URL is
   * malformed, or if an option would have no effect.
   */
  Optional<BackupDestination> parse(Optional<String> url) {
    Optional<BackupDestination> store = url.map(this::destination);
    if ((endpoint.isPresent() || region.isPresent() || secret.isPresent())
        && store.filter(BackupDestination.S3.class::isInstance).isEmpty()) {
      throw new UsageException(
          "--endpoint, --region and --secret apply only to an s3:// URL; add one, or remove them");
    }
    return store;
  }

  private BackupDestination destination(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new UsageException(
          url + " is not the URL of a backup store; use s3://BUCKET/PREFIX or pvc://CLAIM/PREFIX");
    }
    return parts.group(1).equals("s3")
        ? new BackupDestination.S3(parts.group(2), parts.group(3), endpoint, region, secret)
        : new BackupDestination.Pvc(parts.group(2), parts.group(3));
  }
}
