package io.acko.adapters.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.webhook.certificate.CertificateRotation.Step;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateRotationTest {
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final CertificateTimes TIMES = CertificateTimes.DEFAULT;
  private static final SubjectAltNames NAMES = SubjectAltNames.ofService("webhook", "acko");
  private static final CertificateIssuer ISSUER = new CertificateIssuer(TIMES.lifetime());

  private final CertificateRotation rotation = new CertificateRotation(ISSUER, TIMES, NAMES);
  private final CertificateSet fresh = after(Step.BEGIN, CertificateSet.EMPTY, BEGIN);

  private CertificateSet after(Step move, CertificateSet keys, Instant now) {
    return rotation.after(move, keys, now, List.of());
  }

  private Step due(CertificateSet keys, Instant now) {
    return rotation.due(keys, now, Optional.empty());
  }

  private static Instant day(long days) {
    return BEGIN.plus(Duration.ofDays(days));
  }

  @Test
  void beginsWithoutCertificates() {
    assertThat(due(CertificateSet.EMPTY, BEGIN)).isEqualTo(Step.BEGIN);
    assertThat(due(fresh, BEGIN)).isEqualTo(Step.NONE);
    assertThat(fresh.isServingCurrent()).isTrue();
  }

  @Test
  void leavesValidCertificatesUnchanged() {
    assertThat(due(fresh, day(200))).isEqualTo(Step.NONE);
  }

  @Test
  void preparesNextCaAfterTwoThirdsOfLifetime() {
    assertThat(due(fresh, day(244))).isEqualTo(Step.PREPARE);
    CertificateSet prepared = after(Step.PREPARE, fresh, day(244));
    assertThat(prepared.serving()).isEqualTo(fresh.serving());
    assertThat(prepared.trusted()).hasSize(2).containsAll(fresh.trusted());
    assertThat(due(prepared, day(244))).isEqualTo(Step.NONE);
  }

  @Test
  void doesNotPromoteUntrustedCa() {
    CertificateSet prepared = after(Step.PREPARE, fresh, day(244));
    assertThat(rotation.due(prepared, day(360), Optional.empty())).isEqualTo(Step.NONE);
  }

  @Test
  void promotesCaAfterPropagationDelay() {
    CertificateSet prepared = after(Step.PREPARE, fresh, day(244));
    Instant trusted = day(245);
    assertThat(rotation.due(prepared, trusted, Optional.of(trusted))).isEqualTo(Step.NONE);
    Instant settled = trusted.plus(TIMES.propagationDelay());
    assertThat(rotation.due(prepared, settled, Optional.of(trusted))).isEqualTo(Step.PROMOTE);
    CertificateSet promoted = after(Step.PROMOTE, prepared, settled);
    assertThat(promoted.isServingCurrent()).isTrue();
    assertThat(promoted.serving()).isNotEqualTo(fresh.serving());
    assertThat(promoted.trusted()).containsExactlyInAnyOrderElementsOf(prepared.trusted());
  }

  @Test
  void retiresFormerCaAfterOneDay() {
    CertificateSet promoted = after(Step.PROMOTE, after(Step.PREPARE, fresh, day(244)), day(245));
    assertThat(due(promoted, day(246).minusSeconds(1))).isEqualTo(Step.NONE);
    assertThat(due(promoted, day(246))).isEqualTo(Step.RETIRE);
    CertificateSet retired = after(Step.RETIRE, promoted, day(246));
    assertThat(retired.trusted()).hasSize(1);
    assertThat(retired.isServingTrusted()).isTrue();
    assertThat(due(retired, day(246))).isEqualTo(Step.NONE);
  }

  @Test
  void reissuesForNewNames() {
    CertificateRotation renamed = new CertificateRotation(ISSUER, TIMES, NAMES.and("10.1.2.3"));
    assertThat(renamed.due(fresh, BEGIN, Optional.empty())).isEqualTo(Step.REISSUE);
    CertificateSet reissued = renamed.after(Step.REISSUE, fresh, BEGIN, List.of());
    assertThat(reissued.trusted()).isEqualTo(fresh.trusted());
    assertThat(renamed.due(reissued, BEGIN, Optional.empty())).isEqualTo(Step.NONE);
    assertThat(due(reissued, BEGIN)).as("a certificate may be for more names").isEqualTo(Step.NONE);
  }

  @Test
  void restartsAfterExpiry() {
    assertThat(due(fresh, day(366))).isEqualTo(Step.BEGIN);
  }

  @Test
  void restartKeepsTrustedCas() {
    List<X509Certificate> foreign = List.of(ISSUER.issueCa(BEGIN).certificate());
    CertificateSet begun = rotation.after(Step.BEGIN, CertificateSet.EMPTY, day(1), foreign);
    assertThat(begun.trusted()).hasSize(2).containsAll(foreign);
    assertThat(due(begun, day(2))).isEqualTo(Step.RETIRE);
    assertThat(rotation.after(Step.BEGIN, CertificateSet.EMPTY, day(400), foreign).trusted())
        .as("expired CAs are dropped")
        .hasSize(1);
  }

  @Test
  void repairsIncompleteCertificateSet() {
    CertificateSet noLeaf =
        new CertificateSet(Optional.empty(), fresh.ca(), Optional.empty(), List.of());
    assertThat(due(noLeaf, BEGIN)).isEqualTo(Step.REISSUE);
    CertificateSet foreignLeaf =
        new CertificateSet(
            after(Step.BEGIN, CertificateSet.EMPTY, BEGIN).serving(),
            fresh.ca(),
            Optional.empty(),
            List.of());
    assertThat(due(foreignLeaf, BEGIN)).isEqualTo(Step.REISSUE);
    CertificateSet noAuthority =
        new CertificateSet(fresh.serving(), Optional.empty(), Optional.empty(), List.of());
    assertThat(due(noAuthority, BEGIN)).isEqualTo(Step.BEGIN);
  }

  @Test
  void survivesSerialization() {
    CertificateSet all =
        after(
            Step.PREPARE, after(Step.PROMOTE, after(Step.PREPARE, fresh, day(1)), day(2)), day(3));
    assertThat(CertificateSet.read(all.entries())).isEqualTo(all);
    assertThat(all.former()).hasSize(1);
    assertThat(all.next()).isPresent();
    assertThat(all.entries().get("ca.crt")).isEqualTo(Pem.text(all.trusted()));
  }

  @Test
  void staysTrustedForTenYears() {
    CertificateSet keys = CertificateSet.EMPTY;
    Optional<Instant> trusted = Optional.empty();
    List<Step> moves = new ArrayList<>();
    for (Instant now = BEGIN; now.isBefore(day(3650)); now = now.plus(Duration.ofHours(6))) {
      Step move = rotation.due(keys, now, trusted);
      CertificateSet next = rotation.after(move, keys, now, keys.trusted());
      if (move != Step.NONE) {
        moves.add(move);
      }
      if (move != Step.BEGIN) {
        assertThat(keys.serving().orElseThrow().certificate().getNotAfter().toInstant())
            .isAfter(now);
        assertThat(next.isServingTrusted()).as("%s at %s", move, now).isTrue();
        // The old bundle must cover the new serving certificate.
        assertThat(keys.trusted().stream().anyMatch(next::isServedBy))
            .as("%s at %s", move, now)
            .isTrue();
        // The new bundle must cover the certificate that replicas still serve.
        assertThat(move == Step.RETIRE || next.trusted().stream().anyMatch(keys::isServedBy))
            .as("%s at %s", move, now)
            .isTrue();
      }
      keys = next;
      trusted = keys.next().isPresent() ? Optional.of(trusted.orElse(now)) : Optional.empty();
    }
    assertThat(moves).filteredOn(Step.BEGIN::equals).hasSize(1);
    assertThat(moves).filteredOn(Step.PROMOTE::equals).hasSizeBetween(13, 16);
    assertThat(moves).doesNotContain(Step.REISSUE);
  }

  @Test
  void restartsIfNotYetValid() {
    CertificateSet ahead = after(Step.BEGIN, CertificateSet.EMPTY, day(700));
    assertThat(due(ahead, day(1))).isEqualTo(Step.BEGIN);
    assertThat(rotation.after(Step.BEGIN, ahead, day(1), ahead.trusted()).former())
        .as("a CA that is not yet valid is dropped")
        .isEmpty();
    CertificateSet leaf =
        new CertificateSet(
            ahead.serving(),
            fresh.ca(),
            Optional.empty(),
            List.of(ahead.ca().orElseThrow().certificate()));
    assertThat(due(leaf, day(1))).isEqualTo(Step.REISSUE);
  }

  @Test
  void toleratesSmallClockSkew() {
    assertThat(due(fresh, BEGIN.minus(Duration.ofMinutes(59)))).isEqualTo(Step.NONE);
  }
}
