package io.acko.adapters.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.SimulatedWebhookCertificateStore;
import io.acko.application.port.runtime.CertificateMetrics.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountedCertificatesTest {
  private static final CertificateIssuer ISSUER =
      new CertificateIssuer(CertificateTimes.DEFAULT.lifetime());
  private static final SubjectAltNames NAMES = SubjectAltNames.ofService("webhook", "acko");

  private final SimulatedWebhookCertificateStore registry = new SimulatedWebhookCertificateStore();
  private final Path directory;
  private final MountedCertificates keys;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  MountedCertificatesTest(@TempDir Path directory) {
    this.directory = directory;
    keys = new MountedCertificates(directory, registry, () -> true);
    registry.install("mutating", 2);
  }

  private CertifiedKey mount(CertifiedKey authority) throws IOException {
    CertifiedKey leaf = ISSUER.issueServing(authority, NAMES, now);
    Files.writeString(directory.resolve("tls.crt"), Pem.text(leaf.chain()));
    Files.writeString(directory.resolve("tls.key"), Pem.text(leaf.key()));
    Files.writeString(directory.resolve("ca.crt"), Pem.text(List.of(authority.certificate())));
    return leaf;
  }

  private CertificateLoadResult look() {
    return keys.load(now, Optional.empty());
  }

  private List<X509Certificate> trusted() {
    return Pem.certificates(
        registry.registrations().known().orElseThrow().getFirst().bundles().getFirst());
  }

  @Test
  void servesAndTrustsMountedCertificate() throws IOException {
    CertifiedKey authority = ISSUER.issueCa(now);
    CertifiedKey leaf = mount(authority);
    assertThat(look().certifiedKey()).contains(leaf);
    assertThat(look().validities())
        .containsEntry(
            CertificateLoadResult.SERVING,
            new Validity(
                leaf.certificate().getNotBefore().toInstant(),
                leaf.certificate().getNotAfter().toInstant()));
    assertThat(trusted()).containsExactly(authority.certificate());
  }

  @Test
  void trustsOldAndNewCaDuringOverlap() throws IOException {
    CertifiedKey former = ISSUER.issueCa(now);
    mount(former);
    look();
    now = now.plus(Duration.ofDays(1));
    look();
    CertifiedKey authority = ISSUER.issueCa(now);
    CertifiedKey leaf = mount(authority);
    assertThat(look().certifiedKey()).contains(leaf);
    assertThat(trusted()).containsExactlyInAnyOrder(former.certificate(), authority.certificate());
    now = now.plus(Duration.ofHours(2));
    look();
    assertThat(trusted()).containsExactly(authority.certificate());
  }

  @Test
  void ignoresMismatchedKey() throws IOException {
    CertifiedKey authority = ISSUER.issueCa(now);
    mount(authority);
    look();
    CertifiedKey next = ISSUER.issueServing(authority, NAMES, now);
    Files.writeString(directory.resolve("tls.crt"), Pem.text(next.chain()));
    assertThat(look().certifiedKey()).isEmpty();
    assertThat(look().error()).isPresent();
    Files.writeString(directory.resolve("tls.key"), Pem.text(next.key()));
    assertThat(look().certifiedKey()).contains(next);
    assertThat(look().error()).isEmpty();
  }

  @Test
  void reportsEmptyDirectory() {
    assertThat(look().error().orElseThrow()).contains(directory.toString());
  }

  @Test
  void leavesBundlesAloneWithoutCa() throws IOException {
    mount(ISSUER.issueCa(now));
    Files.delete(directory.resolve("ca.crt"));
    assertThat(look().certifiedKey()).isPresent();
    assertThat(trusted()).isEmpty();
  }

  @Test
  void followerDoesNotWrite() throws IOException {
    mount(ISSUER.issueCa(now));
    new MountedCertificates(directory, registry, () -> false).load(now, Optional.empty());
    assertThat(registry.writes()).isZero();
  }

  @Test
  void reportsInvalidCa() throws IOException {
    CertifiedKey leaf = mount(ISSUER.issueCa(now));
    look();
    List<X509Certificate> before = trusted();
    String whole = Files.readString(directory.resolve("ca.crt"));
    Files.writeString(directory.resolve("ca.crt"), whole.substring(0, whole.length() / 2));
    CertificateLoadResult offer = look();
    assertThat(offer.certifiedKey()).contains(leaf);
    assertThat(offer.error().orElseThrow()).contains("ca.crt");
    assertThat(trusted()).isEqualTo(before);
  }
}
