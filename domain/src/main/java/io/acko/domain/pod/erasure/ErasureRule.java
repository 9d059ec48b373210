package io.acko.domain.pod.erasure;

import io.acko.domain.pod.LockResult;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether storage may be erased, once the other servers are known to hold its records. It
 * applies to surplus records and to a refill alike.
 *
 * <p>The other servers can only vouch for the records that the pod had in their cluster. The rule
 * therefore checks that each file holds those records and no others, and that no server uses it.
 * One refusal keeps all files, because a namespace that is emptied in part can bring deleted
 * records back.
 */
public final class ErasureRule {
  /** Why a pod keeps its records after a late delete. */
  public static final String LATE_DELETE =
      "a late delete may have removed a newer record from a replica";

  private ErasureRule() {}

  /** The records that the other servers hold. */
  public sealed interface Origin {
    /** Those of the cluster with this key, which the pod's last server has left. */
    record Cluster(String key) implements Origin {}

    /** The operator repairs a pod whose server cannot start. Its headers may be damaged. */
    record Repair() implements Origin {}
  }

  /** What the pod has noted with a file about records that the other servers may lack. */
  public enum Doubt {
    NONE,
    LATE_DELETE,
    /** No agent watched the last server at its end, so the pod's notes may be outdated. */
    UNWATCHED
  }

  /**
   * A file or device that is to be erased.
   *
   * @param namespace the Aerospike namespace for which the configuration names it
   * @param lock the result of the attempt to lock it; empty for a device, which has no lock
   */
  public record Candidate(
      String namespace,
      StoredFile file,
      boolean isWritable,
      Optional<LockResult> lock,
      Doubt doubt) {}

  /** The result of the rule. */
  public sealed interface Verdict {}

  /** All these files may be erased while their locks are held. */
  public record Permitted(List<StoredFile> files) implements Verdict {
    public Permitted {
      files = List.copyOf(files);
    }
  }

  /** All files stay as they are. */
  public record Refused(String reason) implements Verdict {}

  public static Verdict decide(List<Candidate> candidates, Origin origin) {
    if (candidates.stream().map(one -> one.file().path()).distinct().count() < candidates.size()) {
      return new Refused("the configuration names a file or device twice");
    }
    return candidates.stream()
        .flatMap(one -> refusalOfAccess(one).or(() -> refusalOfContent(one, origin)).stream())
        .findFirst()
        .<Verdict>map(Refused::new)
        .orElseGet(() -> new Permitted(candidates.stream().map(Candidate::file).toList()));
  }

  private static Optional<String> refusalOfAccess(Candidate candidate) {
    String path = candidate.file().path();
    if (!candidate.isWritable()) {
      return Optional.of(path + " is not writable");
    }
    if (candidate.file().isDevice()) {
      return Optional.empty();
    }
    return switch (candidate.lock().orElse(new LockResult.Unavailable("it is no regular file"))) {
      case LockResult.Held _ -> Optional.empty();
      case LockResult.InUse _ -> Optional.of("another server uses the data file " + path);
      case LockResult.Unavailable(String why) -> Optional.of("cannot lock " + path + ": " + why);
    };
  }

  /**
   * A path can lead to another file after an edit or on another machine, and the names of devices
   * can change in a reboot. That file can hold records that no running server has seen.
   */
  private static Optional<String> refusalOfContent(Candidate candidate, Origin origin) {
    StoredFile file = candidate.file();
    if (!file.mayHaveData() || file.unfinishedErasure().isPresent()) {
      return Optional.empty();
    }
    if (file.header().isEmpty()) {
      return Optional.of("cannot read " + file.path());
    }
    StorageHeader header = file.header().get();
    boolean mayBeDamaged = origin instanceof Origin.Repair && !header.isOfServer();
    if (origin instanceof Origin.Cluster(String key) && !header.wasUsedIn(key)) {
      return Optional.of("the last server did not use " + file.path());
    }
    if (!mayBeDamaged && !header.isOf(candidate.namespace())) {
      return Optional.of(file.path() + " belongs to another namespace");
    }
    // The user has asked for a repair because the server does not start from these files.
    return switch (origin instanceof Origin.Repair ? Doubt.NONE : candidate.doubt()) {
      case NONE -> Optional.empty();
      case LATE_DELETE -> Optional.of(LATE_DELETE);
      case UNWATCHED -> Optional.of("the pod's agent did not watch the last server until its end");
    };
  }
}
