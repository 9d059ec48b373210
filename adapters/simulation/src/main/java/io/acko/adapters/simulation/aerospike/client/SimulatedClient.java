package io.acko.adapters.simulation.aerospike.client;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A database client that uses any available node and tracks its acknowledged writes. */
public final class SimulatedClient {
  private final AcknowledgedWrites writeLog = new AcknowledgedWrites();
  private final String namespace;
  private final Supplier<Optional<DataPath>> connection;

  /** Creates a client that obtains a connection for each request. */
  public SimulatedClient(String namespace, Supplier<Optional<DataPath>> connection) {
    this.namespace = namespace;
    this.connection = connection;
  }

  /** Returns the Aerospike namespace that the connections lead to. */
  public String namespace() {
    return namespace;
  }

  /** Writes a record and tracks the outcome. */
  public Write write(String key, String value, long now) {
    return write(key, value, now, Duration.ZERO);
  }

  /**
   * Writes a record with a TTL. Zero means no TTL. Call {@link #forget} before the record expires.
   * Otherwise an audit reports the record as lost.
   */
  public Write write(String key, String value, long now, Duration ttl) {
    Write outcome =
        connection
            .get()
            .map(path -> path.write("", key, value, now, ttl))
            .orElseGet(() -> new Write.Rejected(Write.UNAVAILABLE));
    writeLog.wrote(key, value, outcome);
    return outcome;
  }

  /** Deletes a record and tracks the outcome. */
  public Write delete(String key) {
    Write outcome =
        connection
            .get()
            .map(path -> path.delete("", key))
            .orElseGet(() -> new Write.Rejected(Write.UNAVAILABLE));
    writeLog.deleted(key, outcome);
    return outcome;
  }

  /** Stops checking a key until it is written again. */
  public void forget(String key) {
    writeLog.forget(key);
  }

  public Read read(String key) {
    return connection
        .get()
        .map(path -> path.read(key))
        .orElseGet(() -> new Read.Unavailable("no server takes clients"));
  }

  /** Returns whether the client has deleted the key, may have done so, or does not track it. */
  public boolean mayBeAbsent(String key) {
    return writeLog.allows(key, Optional.empty());
  }

  /** Returns the number of keys with an acknowledged write. */
  public long acknowledged() {
    return writeLog.acknowledged();
  }

  /** Reads back every acknowledged write. */
  public List<AuditResult> audit() {
    return audit(this::read);
  }

  /** Checks every acknowledged write with the given reader. */
  public List<AuditResult> audit(Function<String, Read> reading) {
    return writeLog.audit(reading);
  }

  /**
   * Returns the keys for which an Aerospike node has an up-to-date copy. Such a copy has the last
   * acknowledged value, or the value of a later write whose outcome is in doubt. Leaves out the
   * keys that may have been deleted.
   */
  public List<String> currentIn(NodeNamespace data) {
    return audit(
            key ->
                data.record(key)
                    .<Read>map(record -> new Read.Found(record.value(), record.generation()))
                    .orElseGet(Read.NotFound::new))
        .stream()
        .flatMap(
            result ->
                result instanceof AuditResult.Kept(String key) ? Stream.of(key) : Stream.empty())
        .filter(key -> !mayBeAbsent(key))
        .toList();
  }

  /** Returns the acknowledged writes that are lost. */
  public List<AuditResult.Lost> lost() {
    return audit().stream()
        .filter(AuditResult.Lost.class::isInstance)
        .map(AuditResult.Lost.class::cast)
        .toList();
  }
}
