package io.acko.adapters.simulation.aerospike.client;

import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Tracks which values each key of one client may have. A key may have the result of its last
 * acknowledged write or delete. It may also have the result of a later operation whose outcome is
 * in doubt.
 */
public final class AcknowledgedWrites {
  private final Map<String, Account> accounts = new TreeMap<>();

  /** The possible values of a key. An empty value stands for a delete. */
  private record Account(Optional<String> acknowledged, List<Optional<String>> inDoubt) {
    boolean allows(Optional<String> found) {
      return found.equals(acknowledged) || inDoubt.contains(found);
    }
  }

  /** The result of reading a key back. */
  public sealed interface AuditResult {
    /** The acknowledged value, or a later in-doubt one, was found. */
    record Kept(String key) implements AuditResult {}

    /** The acknowledged value is missing. */
    record Lost(String key, String acknowledged, Optional<String> found) implements AuditResult {}

    /** The record could not be read. */
    record Unknown(String key, String why) implements AuditResult {}
  }

  /** Records the outcome of a write. */
  public void wrote(String key, String value, Write outcome) {
    add(key, Optional.of(value), outcome);
  }

  /** Records the outcome of a delete. */
  public void deleted(String key, Write outcome) {
    add(key, Optional.empty(), outcome);
  }

  private void add(String key, Optional<String> value, Write outcome) {
    switch (outcome) {
      case Write.Acked _ -> accounts.put(key, new Account(value, new ArrayList<>()));
      case Write.InDoubt _ ->
          Optional.ofNullable(accounts.get(key)).ifPresent(known -> known.inDoubt().add(value));
      case Write.Rejected _ -> {}
    }
  }

  /**
   * Stops checking a key until its next acknowledged operation, for example because its TTL ends.
   */
  public void forget(String key) {
    accounts.remove(key);
  }

  /**
   * Returns whether a read of the key may find this value. An untracked key may have any value.
   *
   * @param value empty if the read finds no record
   */
  boolean allows(String key, Optional<String> value) {
    Account account = accounts.get(key);
    return account == null || account.allows(value);
  }

  /** Returns the keys that exist although their last acknowledged operation was a delete. */
  public List<String> resurrected(Function<String, Read> reading) {
    return accounts.entrySet().stream()
        .filter(account -> account.getValue().acknowledged().isEmpty())
        .map(Map.Entry::getKey)
        .filter(
            key ->
                reading.apply(key) instanceof Read.Found found
                    && !allows(key, Optional.of(found.value())))
        .toList();
  }

  /** Returns the number of keys with an acknowledged write. */
  public long acknowledged() {
    return accounts.values().stream().filter(account -> account.acknowledged().isPresent()).count();
  }

  /** Reads back every acknowledged key, in key order. */
  public List<AuditResult> audit(Function<String, Read> reading) {
    List<AuditResult> results = new ArrayList<>();
    accounts.forEach(
        (key, account) ->
            account
                .acknowledged()
                .ifPresent(
                    value -> results.add(evaluate(key, value, account, reading.apply(key)))));
    return results;
  }

  private static AuditResult evaluate(String key, String acknowledged, Account account, Read read) {
    return switch (read) {
      case Read.Found(var value, _) -> found(key, acknowledged, account, Optional.of(value));
      case Read.NotFound _ -> found(key, acknowledged, account, Optional.empty());
      case Read.Unavailable(var why) -> new AuditResult.Unknown(key, why);
    };
  }

  private static AuditResult found(
      String key, String acknowledged, Account account, Optional<String> found) {
    return account.allows(found)
        ? new AuditResult.Kept(key)
        : new AuditResult.Lost(key, acknowledged, found);
  }
}
