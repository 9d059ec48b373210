package io.acko.domain.admission.rules;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.StorageLocation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Detects storage changes after which a server would abort on its existing files, or would lose its
 * system metadata, such as index definitions.
 *
 * <p>The operator also tests changes in a short-lived preflight pod. But that pod has no data, so
 * it cannot detect these problems.
 */
final class StorageChangeRules {
  private static final String NAMESPACES = "spec.aerospikeConfig.namespaces";
  private static final String VOLUMES = "spec.storage.volumes";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "storage-of-other-namespace",
              NAMESPACES,
              "namespace '{}' would use {}, which holds namespace '{}', so the server would not"
                  + " start",
              "use a file name or device that was never used",
              each(StorageChangeRules::reused)),
          ValidationRule.error(
              "storage-filesize-reduced",
              NAMESPACES,
              "the filesize of namespace '{}' cannot be reduced from {} to {} bytes, because the"
                  + " server would truncate its files and may then not start",
              "keep the filesize, or also give every file a name that was never used",
              each(StorageChangeRules::truncated)),
          ValidationRule.error(
              "storage-partly-removed",
              NAMESPACES,
              "namespace '{}' cannot drop {} and keep its other files or devices, because the"
                  + " server would not start if the change were reverted",
              "keep it, or replace all of them with ones that were never used",
              each(StorageChangeRules::partlyRemoved)),
          ValidationRule.error(
              "metadata-lost",
              VOLUMES,
              "index definitions and UDFs would be lost, because their directory moves from {} to"
                  + " {} while no other Aerospike node is running",
              "make the change while at least two nodes are running, or accept the loss with"
                  + " spec.validationPolicy.skipWorkDirValidate: true",
              each(change -> change.losesMetadata() ? metadataMoved(change) : Stream.empty())),
          ValidationRule.warning(
              "metadata-moved",
              VOLUMES,
              "the directory with index definitions and UDFs moves from {} to {}",
              "make sure that another Aerospike node has them; a restarted pod starts without them",
              each(change -> change.losesMetadata() ? Stream.empty() : metadataMoved(change))));

  private StorageChangeRules() {}

  /**
   * The change of one rack.
   *
   * @param before the spec with which the rack's volumes were written
   */
  private record Change(ClusterSpec before, ValidationInput after, Rack rack) {
    /** Returns the storage of each Aerospike namespace before the change. */
    List<NamespaceStorage> then() {
      return NamespaceStorage.of(before, rack, after.names());
    }

    List<NamespaceStorage> now() {
      return NamespaceStorage.of(after.cluster(), successor(), after.names());
    }

    /** Returns this rack as the new spec defines it, or the old rack if the new spec lacks it. */
    Rack successor() {
      return after.cluster().rackOr(rack);
    }

    /** Returns the new storage of a namespace; empty if the update removes the namespace. */
    Stream<NamespaceStorage> next(NamespaceStorage old) {
      return now().stream().filter(one -> one.name().equals(old.name()));
    }

    /**
     * Returns whether moving the metadata directory is an error instead of a warning. It is an
     * error if the cluster has only one pod, unless the user has accepted the loss.
     */
    boolean losesMetadata() {
      return before.size() == 1 && !after.cluster().skipWorkDirValidate();
    }
  }

  private static Function<ValidationInput, Stream<RuleMatch>> each(
      Function<Change, Stream<RuleMatch>> check) {
    return UpdateRules.of((before, after) -> changes(before, after).flatMap(check).distinct());
  }

  private static Stream<Change> changes(ValidationInput before, ValidationInput after) {
    return written(before).filter(_ -> before.isComplete() && after.isComplete()).stream()
        .flatMap(
            spec ->
                spec.racks().stream()
                    .filter(rack -> !after.unusedRacks().contains(rack.id()))
                    .map(rack -> new Change(spec, after, rack)));
  }

  /**
   * Returns the spec with which the volumes were written. This is normally the applied spec in the
   * status, so that the user can revert a change that was never applied.
   *
   * <p>The Go operator records an applied spec without the volumes that come from a template. In
   * this case, or if there is no applied spec, the stored spec is returned.
   */
  private static Optional<ClusterSpec> written(ValidationInput stored) {
    JsonObject status = stored.object().map("status");
    return status
        .optionalMap("appliedSpec")
        .filter(spec -> !stored.isTemplated() || spec.get("storage").isPresent())
        .map(ClusterSpec::read)
        .or(() -> Optional.of(stored.cluster()));
  }

  /**
   * Reports a namespace that would use the data file of another namespace. The header of a data
   * file contains the name of its namespace.
   */
  private static Stream<RuleMatch> reused(Change change) {
    return change.then().stream()
        .flatMap(
            old ->
                change.now().stream()
                    .filter(now -> !now.name().equals(old.name()))
                    .flatMap(
                        now ->
                            old.filesReadBy(now).stream()
                                .map(file -> match(now.name(), file.text(), old.name()))));
  }

  private static Stream<RuleMatch> truncated(Change change) {
    return change.then().stream()
        .flatMap(
            old ->
                change
                    .next(old)
                    .filter(old::isTruncatedBy)
                    .map(
                        now ->
                            match(
                                old.name(),
                                old.fileSize().orElseThrow(),
                                now.fileSize().orElseThrow())));
  }

  /**
   * Reports a namespace that keeps some of its data files and drops others. At each start, the
   * server checks that all files have the same signature, and then writes a new signature to them.
   * A dropped file keeps the old signature, so the server would not start if the file were added
   * again.
   */
  private static Stream<RuleMatch> partlyRemoved(Change change) {
    return change.then().stream()
        .flatMap(
            old ->
                change
                    .next(old)
                    .filter(now -> !old.filesReadBy(now).isEmpty())
                    .flatMap(now -> old.filesMissingFrom(now.files()))
                    .map(file -> match(old.name(), file.text())));
  }

  private static Stream<RuleMatch> metadataMoved(Change change) {
    ValidationInput after = change.after();
    StorageLocation then =
        MetadataStorage.of(change.before(), change.rack(), after.names()).location();
    StorageLocation now =
        MetadataStorage.of(after.cluster(), change.successor(), after.names()).location();
    return then.outlivesPod() && !then.equals(now)
        ? Stream.of(RuleMatch.missing(VOLUMES, then.text(), now.text()))
        : Stream.empty();
  }

  private static RuleMatch match(Object... values) {
    return RuleMatch.missing(NAMESPACES, values);
  }
}
