package io.acko.adapters.simulation.aerospike.client;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A database client that uses any available node and tracks its acknowledged writes. */
public final class SimulatedClient {
  private final AcknowledgedWrites writeLog = new AcknowledgedWrites();
  private final Supplier<Optional<DataPath>> connection;

  /** Creates a client that obtains a connection for each request. */
  public SimulatedClient(Supplier<Optional<DataPath>> connection) {
    this.connection = connection;
  }

  /** Writes a record and tracks the outcome. */
  public Write write(String key, String value, long now) {
    Write outcome =
        connection
            .get()
            .map(path -> path.write(key, value, now))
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

  public Read read(String key) {
    return connection
        .get()
        .map(path -> path.read(key))
        .orElseGet(() -> new Read.Unavailable("no server takes clients"));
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

  /** Returns the acknowledged writes that are lost. */
  public List<AuditResult.Lost> lost() {
    return audit().stream()
        .filter(AuditResult.Lost.class::isInstance)
        .map(AuditResult.Lost.class::cast)
        .toList();
  }
}
