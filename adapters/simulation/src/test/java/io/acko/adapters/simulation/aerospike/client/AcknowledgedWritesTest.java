package io.acko.adapters.simulation.aerospike.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AcknowledgedWritesTest {
  private static final Write ACKED = new Write.Acked(1);
  private static final Write IN_DOUBT = new Write.InDoubt("a replica does not answer");
  private static final Write REJECTED = new Write.Rejected(Write.STOPPED);

  private final AcknowledgedWrites writeLog = new AcknowledgedWrites();

  private List<AuditResult> reading(Read read) {
    return writeLog.audit(_ -> read);
  }

  private static Read found(String value) {
    return new Read.Found(value, 1);
  }

  @Test
  void reportsAcknowledgedWriteAsKeptOrLost() {
    writeLog.wrote("key", "one", ACKED);

    assertThat(reading(found("one"))).containsExactly(new AuditResult.Kept("key"));
    assertThat(reading(new Read.NotFound()))
        .containsExactly(new AuditResult.Lost("key", "one", Optional.empty()));
  }

  @Test
  void checksLastAcknowledgedValue() {
    writeLog.wrote("key", "one", ACKED);
    writeLog.wrote("key", "two", ACKED);

    assertThat(reading(found("two"))).containsExactly(new AuditResult.Kept("key"));
    assertThat(reading(found("one")))
        .containsExactly(new AuditResult.Lost("key", "two", Optional.of("one")));
  }

  @Test
  void acceptsInDoubtValueUntilNextAcknowledgement() {
    writeLog.wrote("key", "one", ACKED);
    writeLog.wrote("key", "two", IN_DOUBT);
    assertThat(reading(found("one"))).containsExactly(new AuditResult.Kept("key"));
    assertThat(reading(found("two"))).containsExactly(new AuditResult.Kept("key"));

    writeLog.wrote("key", "three", ACKED);
    assertThat(reading(found("two")))
        .containsExactly(new AuditResult.Lost("key", "three", Optional.of("two")));
  }

  @Test
  void ignoresUnacknowledgedKeys() {
    writeLog.wrote("doubtful", "one", IN_DOUBT);
    writeLog.wrote("refused", "one", REJECTED);

    assertThat(writeLog.acknowledged()).isZero();
    assertThat(reading(new Read.NotFound())).isEmpty();
  }

  @Test
  void ignoresRejectedWrite() {
    writeLog.wrote("key", "one", ACKED);
    writeLog.wrote("key", "two", REJECTED);

    assertThat(reading(found("two")))
        .containsExactly(new AuditResult.Lost("key", "one", Optional.of("two")));
  }

  @Test
  void unavailableReadIsUnknown() {
    writeLog.wrote("key", "one", ACKED);

    assertThat(reading(new Read.Unavailable("no partition map")))
        .containsExactly(new AuditResult.Unknown("key", "no partition map"));
  }

  @Test
  void deletedKeyMustStayAbsentUntilItIsWrittenAgain() {
    writeLog.wrote("key", "one", ACKED);
    writeLog.deleted("key", ACKED);
    assertThat(writeLog.resurrected(_ -> found("one"))).containsExactly("key");
    assertThat(writeLog.resurrected(_ -> new Read.NotFound())).isEmpty();

    writeLog.wrote("key", "two", ACKED);
    assertThat(reading(found("one")))
        .containsExactly(new AuditResult.Lost("key", "two", Optional.of("one")));
  }

  @Test
  void deleteInDoubtAllowsBothOutcomes() {
    writeLog.wrote("key", "one", ACKED);
    writeLog.deleted("key", IN_DOUBT);

    assertThat(reading(found("one"))).containsExactly(new AuditResult.Kept("key"));
    assertThat(reading(new Read.NotFound())).containsExactly(new AuditResult.Kept("key"));
  }
}
