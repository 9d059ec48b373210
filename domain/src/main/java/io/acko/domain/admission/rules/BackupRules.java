package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.ValidatedResourceKind.BACKUP;
import static io.acko.domain.admission.rules.ValidatedResourceKind.RESTORE;
import static io.acko.domain.admission.rules.ValidatedResourceKind.SCHEDULE;

import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RestoreSpec.ExistingRecords;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates backups, restores, schedules and the {@code spec.bootstrap} of a cluster. */
final class BackupRules {
  private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");

  /** Matches a path of at most 512 characters in which no segment is "." or "..". */
  private static final Pattern PREFIX =
      Pattern.compile("(?=[A-Za-z0-9._/-]{0,512}+\\z)(?!(.*/)?\\.\\.?(/|$)).*+");

  private static final Pattern ENDPOINT =
      Pattern.compile("https?://[A-Za-z0-9\\[][A-Za-z0-9._:\\[\\]-]*(/[A-Za-z0-9._/-]*)?");
  private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  /** The longest name of a backup or restore. The name must fit into a label value. */
  private static final int MAX_NAME_LENGTH = 63;

  /** A schedule appends a dash and twelve digits to name its backups. */
  private static final int MAX_SCHEDULE_NAME_LENGTH = MAX_NAME_LENGTH - 13;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
                  "backup-name-too-long",
                  "metadata.name",
                  "'{}' is longer than {} characters",
                  "use a shorter name",
                  BackupRules::nameTooLong)
              .forKinds(BACKUP, RESTORE, SCHEDULE),
          ValidationRule.error(
                  "backup-cluster-name-malformed",
                  "spec.clusterName",
                  "'{}' is not a valid cluster name",
                  "use the name of an AerospikeCluster in the same namespace",
                  ifMissingOr(KubernetesNameFormat.LABEL::rejects))
              .forKinds(BACKUP, RESTORE, SCHEDULE),
          ValidationRule.error(
                  "backup-location-ambiguous",
                  "spec.destination",
                  "has several or none of s3, azure and pvc",
                  "set exactly one of them",
                  input ->
                      locations(input)
                          .filter(location -> BackupDestination.read(location.map()).isEmpty())
                          .map(SpecField::missing))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-bucket-malformed",
                  "spec.destination.s3.bucket",
                  "'{}' is not a valid bucket name",
                  "use the name alone, without s3:// or a path, and put the path in prefix",
                  input ->
                      Stream.concat(
                              stores(input, "s3").map(s3 -> s3.at("bucket")),
                              stores(input, "azure").map(azure -> azure.at("container")))
                          .flatMap(ifMissingOr(BUCKET.asMatchPredicate().negate()).check()))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-prefix-malformed",
                  "spec.destination.*.prefix",
                  "'{}' is not a valid directory",
                  "use at most 512 letters, digits, '.', '_', '-' and '/', without the segments . and ..",
                  ifText(PREFIX.asMatchPredicate().negate())
                      .in(BackupRules::locations, "s3.prefix", "azure.prefix", "pvc.prefix"))
              .alsoForBackups(),
          // The value is not reported, because it may contain a password.
          ValidationRule.error(
                  "backup-endpoint-malformed",
                  "spec.destination.s3.endpoint",
                  "is not an HTTP or HTTPS URL, or contains credentials or a query",
                  "use a URL such as https://s3.example.org:9000, and put credentials in a Secret",
                  input ->
                      locations(input)
                          .flatMap(one -> one.select("s3.endpoint", "azure.endpoint"))
                          .filter(
                              url ->
                                  url.text()
                                      .filter(ENDPOINT.asMatchPredicate().negate())
                                      .isPresent())
                          .map(SpecField::missing))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-endpoint-of-google",
                  "spec.destination.s3.endpoint",
                  "'{}' cannot be used: " + BackupDestination.S3.GOOGLE_REJECTS,
                  "use another S3 store, Azure or a PVC",
                  BackupRules::endpointOfGoogle)
              .forKinds(BACKUP, SCHEDULE),
          // Validation never stands between a user and a backup that exists.
          ValidationRule.warning(
                  "restore-endpoint-of-google",
                  "spec.**",
                  "a restore from '{}' is expected to fail: " + BackupDestination.S3.GOOGLE_REJECTS,
                  "copy the backup to another S3 store, Azure or a PVC, and restore it from there",
                  BackupRules::endpointOfGoogle)
              .forKinds(RESTORE, ValidatedResourceKind.CLUSTER),
          ValidationRule.error(
                  "backup-region-malformed",
                  "spec.destination.s3.region",
                  "'{}' is not a valid region",
                  "use a name such as us-east-1",
                  ifText(REGION.asMatchPredicate().negate())
                      .in(BackupRules::locations, "s3.region"))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-claim-name-malformed",
                  "spec.destination.pvc.claimName",
                  "'{}' is not a valid PVC name",
                  "use the name of a PVC in the same namespace",
                  ifMissingOr(KubernetesNameFormat.OBJECT_NAME::rejects)
                      .in(input -> stores(input, "pvc"), "claimName"))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-reference-malformed",
                  "spec.**",
                  "'{}' is not a valid object name",
                  "use the name of an object in the same namespace",
                  ifText(KubernetesNameFormat.OBJECT_NAME::rejects)
                      .in(
                          input ->
                              Stream.concat(
                                  Stream.of(input.spec()),
                                  Stream.concat(locations(input), jobs(input))),
                          "backupName",
                          "s3.credentialsSecretName",
                          "s3.caSecretName",
                          "azure.credentialsSecretName",
                          "serviceAccountName"))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-job-number-not-positive",
                  "spec.job.*",
                  "'{}' is not a positive integer",
                  "use 1 or more, or remove the field",
                  ifNotAtLeast(1)
                      .in(
                          BackupRules::jobs,
                          "activeDeadlineSeconds",
                          "parallel",
                          "recordsPerSecond",
                          "bandwidthMiBPerSecond"))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-job-image-malformed",
                  "spec.job.*",
                  "'{}' is not a valid image reference",
                  "use [registry/]name:tag with a name in lower case, or remove the field",
                  ifText(KubernetesNameFormat.IMAGE::rejects)
                      .in(BackupRules::jobs, "absctlImage", "rcloneImage"))
              .alsoForBackups(),
          ValidationRule.error(
                  "backup-field-changed",
                  "spec.**",
                  "cannot be changed",
                  "create a new {}",
                  BackupRules::changed)
              .forKinds(BACKUP, RESTORE, SCHEDULE),
          ValidationRule.error(
                  "restore-source-ambiguous",
                  "spec",
                  "has both or neither of backupName and source",
                  "set backupName, or source if the AerospikeBackup no longer exists",
                  input ->
                      Stream.of(input.spec())
                          .filter(
                              spec ->
                                  spec.at("backupName").text().isPresent()
                                      == spec.at("source").isPresent())
                          .map(SpecField::missing))
              .forKinds(RESTORE),
          ValidationRule.error(
                  "restore-backup-id-malformed",
                  "spec.**",
                  "'{}' is not the ID of a backup",
                  "use the name of its directory, such as 20260131T020000Z-nightly-1-x7k2p",
                  ifText(id -> BackupId.parse(id).isEmpty()).at("backupId", "bootstrap.backupId"))
              .forKinds(RESTORE, ValidatedResourceKind.CLUSTER),
          ValidationRule.error(
                  "restore-fields-conflict",
                  "spec.*",
                  "cannot be combined with {}, which already selects a backup",
                  "remove one of them",
                  BackupRules::conflicts)
              .forKinds(RESTORE),
          ValidationRule.error(
                  "restore-existing-records-unknown",
                  "spec.existingRecords",
                  "'{}' is not known",
                  "use Fail, Keep or Overwrite",
                  FieldCheck.ifNotOneOf(ExistingRecords.values()))
              .forKinds(RESTORE),
          ValidationRule.error(
                  "restore-set-malformed",
                  "spec.**",
                  "'{}' cannot be selected",
                  "list each set by itself; absctl cannot select a name with a comma",
                  ifMissingOr(name -> name.contains(",")).at("sets[*]", "bootstrap.sets[*]"))
              .forKinds(RESTORE, ValidatedResourceKind.CLUSTER),
          ValidationRule.warning(
                  "schedule-every-minute",
                  "spec.schedule",
                  "'{}' starts a backup every minute, so retention by count keeps only minutes",
                  "name a minute in the first field, as in '0 2 * * *'",
                  ifText(cron -> cron.strip().matches("([*?]|0-59)(/1)?\\s.*")))
              .forKinds(SCHEDULE),
          ValidationRule.error(
                  "schedule-cron-malformed",
                  "spec.schedule",
                  "'{}' is not a usable cron expression: {}",
                  "use five fields (minute, hour, day of month, month, day of week), such as '0 2 * * *'",
                  BackupRules::cronError)
              .forKinds(SCHEDULE),
          ValidationRule.error(
                  "schedule-time-zone-unknown",
                  "spec.timeZone",
                  "'{}' is not a known time zone",
                  "use an IANA name such as Europe/Berlin, or remove the field for UTC",
                  ifText(zone -> !ZoneId.getAvailableZoneIds().contains(zone)))
              .forKinds(SCHEDULE),
          ValidationRule.error(
                  "schedule-retention-not-positive",
                  "spec.retention.*",
                  "'{}' is not a positive integer",
                  "use 1 or more, or remove the field for no limit",
                  ifNotAtLeast(1).at("retention.maxCount", "retention.maxAgeDays"))
              .forKinds(SCHEDULE),
          ValidationRule.error(
                  "schedule-record-drop-out-of-range",
                  "spec.retention.maxRecordDropPercent",
                  "'{}' is not an integer from 0 to 100",
                  "use a percentage such as 50, or remove the field for 33",
                  FieldCheck.ifField(field -> field.isPresent() && !field.isInRange(0, 100)))
              .forKinds(SCHEDULE));

  private BackupRules() {}

  /** Returns the settings of the resource's Jobs. */
  static Stream<SpecField> jobs(ValidationInput input) {
    return input
        .spec()
        .select(input.kind() == ValidatedResourceKind.CLUSTER ? "bootstrap.job" : "job");
  }

  /**
   * Returns the fields that specify where backups are stored. A required field is returned even if
   * it is not set.
   */
  private static Stream<SpecField> locations(ValidationInput input) {
    return switch (input.kind()) {
      case CLUSTER ->
          input.spec().at("bootstrap").ifPresent().map(bootstrap -> bootstrap.at("restoreFrom"));
      case TEMPLATE -> Stream.empty();
      case BACKUP, SCHEDULE -> input.spec().select("destination");
      case RESTORE -> input.spec().at("source").ifPresent();
    };
  }

  private static Stream<SpecField> stores(ValidationInput input, String type) {
    return locations(input).flatMap(location -> location.at(type).ifPresent());
  }

  /** A malformed endpoint is left to its own rule, which does not print a password in it. */
  private static Stream<RuleMatch> endpointOfGoogle(ValidationInput input) {
    return ifText(ENDPOINT.asMatchPredicate().and(BackupDestination.S3::isOfGoogle))
        .in(BackupRules::locations, "s3.endpoint")
        .apply(input);
  }

  private static Stream<RuleMatch> nameTooLong(ValidationInput input) {
    int max = input.kind() == SCHEDULE ? MAX_SCHEDULE_NAME_LENGTH : MAX_NAME_LENGTH;
    return Stream.of(input.names().cluster().name())
        .filter(name -> name.length() > max)
        .map(name -> RuleMatch.of("metadata.name", JsonValue.of(name), max));
  }

  /**
   * Reports a change of an immutable field. The CRDs have the same rule in CEL, so the rule is also
   * enforced without the webhook.
   */
  private static Stream<RuleMatch> changed(ValidationInput input) {
    return input.before().stream()
        .flatMap(
            before ->
                Stream.concat(
                    fixedFields(input)
                        .filter(field -> fixedFields(before).noneMatch(field::equals)),
                    fixedFields(before)
                        .filter(field -> fixedFields(input).noneMatch(field::equals))))
        .map(SpecField::path)
        .distinct()
        .map(path -> RuleMatch.missing(path, input.kind().text()));
  }

  /**
   * Returns the immutable fields, which identify the cluster and the backup data. The settings for
   * access to the store, such as credentials, may change.
   */
  private static Stream<SpecField> fixedFields(ValidationInput input) {
    Stream<SpecField> location =
        locations(input)
            .filter(_ -> input.kind() != SCHEDULE)
            .flatMap(
                one ->
                    one.select(
                        "s3.bucket",
                        "s3.prefix",
                        "azure.container",
                        "azure.prefix",
                        "pvc.claimName",
                        "pvc.prefix"));
    return Stream.concat(input.spec().select("clusterName", "backupName", "backupId"), location)
        .filter(SpecField::isPresent);
  }

  private static Stream<RuleMatch> conflicts(ValidationInput input) {
    SpecField id = input.spec().at("backupId");
    SpecField allowNoBackup = input.spec().at("allowNoBackup");
    boolean named = input.spec().at("backupName").text().isPresent();
    if (named && id.text().isPresent()) {
      return Stream.of(id.invalidWith("backupName"));
    }
    return allowNoBackup.isTrue() && (named || id.text().isPresent())
        ? Stream.of(allowNoBackup.invalidWith(named ? "backupName" : "backupId"))
        : Stream.empty();
  }

  private static Stream<RuleMatch> cronError(ValidationInput input) {
    SpecField schedule = input.spec().at("schedule");
    return schedule.text().isPresent()
        ? input.cronError().stream().map(schedule::invalid)
        : Stream.of(schedule.missing("", "it is empty"));
  }
}
