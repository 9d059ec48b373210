package io.acko.adapters.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.SimulatedWebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Keys;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Registration;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicas share certificates, and the API server always trusts the ones they serve. */
class SelfManagedCertificatesTest {
  /** Much longer than the production interval, which makes the test stricter. */
  private static final Duration INTERVAL = Duration.ofMinutes(30);

  private final SimulatedWebhookCertificateStore registry = new SimulatedWebhookCertificateStore();
  private final Replica leader = new Replica(true);
  private final Replica follower = new Replica(false);
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  SelfManagedCertificatesTest() {
    registry.install("mutating", 2);
    registry.install("validating", 2);
  }

  private final class Replica {
    private final boolean leads;
    private SelfManagedCertificates keys;
    private Optional<CertifiedKey> served = Optional.empty();

    Replica(boolean leads) {
      this.leads = leads;
      restart();
    }

    void restart() {
      served = Optional.empty();
      keys =
          new SelfManagedCertificates(
              registry,
              () -> leads,
              new CertificateRotation(
                  new CertificateIssuer(CertificateTimes.DEFAULT.lifetime()),
                  CertificateTimes.DEFAULT,
                  SubjectAltNames.ofService("webhook", "acko")));
    }

    CertificateLoadResult look() {
      CertificateLoadResult offer = keys.load(now, served);
      served = offer.certifiedKey().or(() -> served);
      return offer;
    }

    /** Returns whether every webhook trusts this replica's certificate. */
    boolean isTrusted() {
      return served
          .map(
              one ->
                  registrations().stream()
                      .flatMap(registration -> registration.bundles().stream())
                      .allMatch(
                          bundle ->
                              Pem.certificates(bundle).stream()
                                  .anyMatch(authority -> hasIssued(authority, one))))
          .orElse(false);
    }
  }

  private static boolean hasIssued(X509Certificate authority, CertifiedKey identity) {
    return new CertificateSet(
            Optional.of(identity), Optional.empty(), Optional.empty(), List.of(authority))
        .isServingTrusted();
  }

  private List<Registration> registrations() {
    return registry.registrations().known().orElseThrow();
  }

  private CertificateSet kept() {
    return CertificateSet.read(registry.keys().found().orElseThrow().entries());
  }

  /** Reloads the follower and then the leader, and advances the clock. */
  private void reloadBoth() {
    follower.look();
    leader.look();
    now = now.plus(INTERVAL);
  }

  private void begun() {
    reloadBoth();
    reloadBoth();
    assertThat(leader.isTrusted()).isTrue();
    assertThat(follower.isTrusted()).isTrue();
  }

  @Test
  void followerServesLeadersCertificate() {
    assertThat(follower.look().error()).contains("the leader has not issued a certificate yet");
    begun();
    assertThat(follower.served).isEqualTo(leader.served);
  }

  @Test
  void followerWaitsForCaBundlesAfterReinstallation() {
    begun();
    registry.install("validating", 2);
    follower.restart();

    assertThat(follower.look().error()).contains("the leader has not set the CA bundles yet");
    assertThat(follower.served).isEmpty();
    begun();
  }

  @Test
  void followerNeverWrites() {
    begun();
    int writes = registry.writes();
    now = now.plus(Duration.ofDays(400));
    for (int i = 0; i < 10; i++) {
      follower.look();
    }
    assertThat(registry.writes()).isEqualTo(writes);
  }

  @Test
  void validCertificatesCauseNoWrite() {
    begun();
    int writes = registry.writes();
    for (int i = 0; i < 20; i++) {
      reloadBoth();
    }
    assertThat(registry.writes()).isEqualTo(writes);
  }

  @Test
  @Tag("full")
  void staysTrustedThroughoutRotation() {
    begun();
    Optional<CertifiedKey> before = leader.served;
    now = now.plus(Duration.ofDays(250));
    for (int i = 0; i < 24 * 2 + 10; i++) {
      reloadBoth();
      assertThat(leader.isTrusted()).as("leader at %s", now).isTrue();
      assertThat(follower.isTrusted()).as("follower at %s", now).isTrue();
    }
    assertThat(leader.served).isNotEqualTo(before);
    assertThat(follower.served).isEqualTo(leader.served);
    assertThat(kept().trusted()).as("the old authority is gone").hasSize(1);
    assertThat(registrations())
        .allSatisfy(
            one ->
                assertThat(one.bundles())
                    .allSatisfy(bundle -> assertThat(Pem.certificates(bundle)).hasSize(1)));
  }

  @Test
  @Tag("full")
  void newLeaderContinuesRotation() {
    begun();
    now = now.plus(Duration.ofDays(250));
    for (int i = 0; i < 6; i++) {
      leader.restart();
      for (int j = 0; j < 12; j++) {
        reloadBoth();
        assertThat(leader.isTrusted() && follower.isTrusted()).as("at %s", now).isTrue();
      }
    }
    assertThat(kept().next()).isEmpty();
    assertThat(kept().ca().orElseThrow().certificate().getNotAfter().toInstant())
        .isAfter(now.plus(Duration.ofDays(300)));
  }

  @Test
  void repairsCorruptedBundle() {
    begun();
    Registration first = registrations().getFirst();
    registry.setCaBundle(first, "");
    assertThat(leader.isTrusted()).isFalse();
    reloadBoth();
    assertThat(leader.isTrusted()).isTrue();
  }

  @Test
  void leavesInjectedBundleAlone() {
    registry.inject("mutating", "theirs");
    reloadBoth();
    reloadBoth();
    assertThat(registrations().getFirst().bundles()).containsExactly("theirs");
  }

  @Test
  void replacesLostKeysWithoutBreakingTrust() {
    begun();
    registry.deleteKeys();
    leader.restart();
    for (int i = 0; i < 5; i++) {
      reloadBoth();
      assertThat(follower.isTrusted()).as("pass %d", i).isTrue();
    }
    assertThat(follower.served).isEqualTo(leader.served);
  }

  @Test
  void replacesUnreadableKeys() {
    begun();
    Keys broken = registry.keys().found().orElseThrow();
    TreeMap<String, String> entries = new TreeMap<>(broken.entries());
    entries.replaceAll((_, _) -> "broken");
    registry.save(new Keys(entries, broken.seen()));
    for (int i = 0; i < 5; i++) {
      reloadBoth();
      assertThat(leader.isTrusted() && follower.isTrusted()).as("pass %d", i).isTrue();
    }
    assertThat(kept().isServingCurrent()).isTrue();
  }

  @Test
  void keepsServingWhileStoreIsUnavailable() {
    begun();
    Optional<CertifiedKey> before = leader.served;
    int writes = registry.writes();
    now = now.plus(Duration.ofDays(250));
    registry.failReads(Optional.of("no answer"));
    assertThat(leader.look().error().orElseThrow()).contains("no answer");
    assertThat(leader.served).isEqualTo(before);
    registry.failReads(Optional.empty());
    assertThat(registry.writes()).isEqualTo(writes);
    reloadBoth();
    assertThat(registry.writes()).isGreaterThan(writes);
  }

  @Test
  void twoLeadersConvergeOnOneCertificate() {
    Replica competitor = new Replica(true);
    leader.look();
    competitor.look();
    leader.look();
    competitor.look();
    assertThat(competitor.served).isEqualTo(leader.served);
    assertThat(competitor.isTrusted()).isTrue();
  }

  @Test
  void recoversFromTemporaryClockJump() {
    begun();
    Instant right = now;
    now = now.plus(Duration.ofDays(800));
    reloadBoth();
    reloadBoth();
    now = right;
    reloadBoth();
    reloadBoth();
    assertThat(leader.served.orElseThrow().certificate().getNotBefore().toInstant()).isBefore(now);
    assertThat(leader.isTrusted()).isTrue();
    assertThat(follower.isTrusted()).isTrue();
    assertThat(follower.served).isEqualTo(leader.served);
  }
}
