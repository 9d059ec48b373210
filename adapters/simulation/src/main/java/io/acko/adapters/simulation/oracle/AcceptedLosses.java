package io.acko.adapters.simulation.oracle;

import java.util.List;
import java.util.stream.Stream;

/**
 * The losses that the user has accepted in one Aerospike namespace. Each entry of the annotation
 * {@code acko.io/allow-data-loss} names one loss, and excuses no other.
 *
 * @param entries the entries of the annotation, such as {@code test} or {@code test:demo-0-1}
 */
public record AcceptedLosses(String namespace, List<String> entries) {
  public AcceptedLosses {
    entries = entries.stream().distinct().toList();
  }

  /** Returns the losses of a user who has accepted nothing. */
  public static AcceptedLosses none(String namespace) {
    return new AcceptedLosses(namespace, List.of());
  }

  /** Reads a value of the annotation. The ID of the change is ignored. */
  public static AcceptedLosses in(String annotation, String namespace) {
    return new AcceptedLosses(namespace, List.of(annotation.split("[,@]", -1)));
  }

  AcceptedLosses and(AcceptedLosses more) {
    return new AcceptedLosses(
        namespace, Stream.concat(entries.stream(), more.entries.stream()).toList());
  }

  /** Returns whether the change may discard records, as a restart of the only replica does. */
  public boolean discardedRecords() {
    return entries.contains(namespace);
  }

  /** Returns whether the records whose only copies are on this pod may be lost. */
  public boolean recordsOnlyOn(String pod) {
    return names(pod);
  }

  /** Returns whether the writes that a running replica has missed may be lost. */
  public boolean unreplicatedWrites() {
    return names("unreplicated");
  }

  /** Returns whether updates may be lost while the only replica of a record is down. */
  public boolean updates() {
    return names("updates") || discardedRecords();
  }

  /** Returns whether the servers may evict records. */
  public boolean evictions() {
    return names("evictions");
  }

  boolean crashDuringRefill() {
    return names("refill");
  }

  private boolean names(String loss) {
    return entries.contains(namespace + ":" + loss);
  }
}
