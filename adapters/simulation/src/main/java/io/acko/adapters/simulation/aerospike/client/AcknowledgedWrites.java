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
 * Tracks acknowledged writes per key, to detect lost ones.
 *
 * <p>The value of an in-doubt write is also accepted until the next write is acknowledged.
 */
public final class AcknowledgedWrites {
  private final Map<String, Account> accounts = new TreeMap<>();

  /** A key's last acknowledged value and the in-doubt values written since. */
  private record Account(Optional<String> acknowledged, List<String> inDoubt) {
    static final Account NEW = new Account(Optional.empty(), List.of());

    Account after(String value, Write outcome) {
      return switch (outcome) {
        case Write.Acked _ -> new Account(Optional.of(value), List.of());
        case Write.InDoubt _ -> {
          List<String> all = new ArrayList<>(inDoubt);
          all.add(value);
          yield new Account(acknowledged, List.copyOf(all));
        }
        case Write.Rejected _ -> this;
      };
    }

    boolean allows(Optional<String> found) {
      return found.equals(acknowledged) || found.filter(inDoubt::contains).isPresent();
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
    accounts.merge(
        key, Account.NEW.after(value, outcome), (known, _) -> known.after(value, outcome));
  }

  /** Records the outcome of a delete. A record that may have been deleted is no longer audited. */
  public void deleted(String key, Write outcome) {
    if (!(outcome instanceof Write.Rejected)) {
      accounts.remove(key);
    }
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
