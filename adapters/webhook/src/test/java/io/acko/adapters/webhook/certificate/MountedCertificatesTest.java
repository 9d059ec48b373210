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
      new CertificateIssuer(CertificateTimes.USUAL.lifetime());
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
    CertifiedKey leaf = ISSUER.serving(authority, NAMES, now);
    Files.writeString(directory.resolve("tls.crt"), Pem.text(leaf.chain()));
    Files.writeString(directory.resolve("tls.key"), Pem.text(leaf.key()));
    Files.writeString(directory.resolve("ca.crt"), Pem.text(authority.certificate()));
    return leaf;
  }

  private CertificateLoadResult look() {
    return keys.look(now, Optional.empty());
  }

  private List<X509Certificate> trusted() {
    return Pem.certificates(
        registry.registrations().known().orElseThrow().getFirst().bundles().getFirst());
  }

  @Test
  void servesAndTrustsMountedCertificate() throws IOException {
    CertifiedKey authority = ISSUER.authority(now);
    CertifiedKey leaf = mount(authority);
    assertThat(look().identity()).contains(leaf);
    assertThat(look().terms())
        .containsEntry(
            CertificateLoadResult.SERVING,
            new Validity(
                leaf.certificate().getNotBefore().toInstant(),
                leaf.certificate().getNotAfter().toInstant()));
    assertThat(trusted()).containsExactly(authority.certificate());
  }

  @Test
  void trustsOldAndNewCaDuringOverlap() throws IOException {
    CertifiedKey former = ISSUER.authority(now);
    mount(former);
    look();
    now = now.plus(Duration.ofDays(1));
    look();
    CertifiedKey authority = ISSUER.authority(now);
    CertifiedKey leaf = mount(authority);
    assertThat(look().identity()).contains(leaf);
    assertThat(trusted()).containsExactlyInAnyOrder(former.certificate(), authority.certificate());
    now = now.plus(Duration.ofHours(2));
    look();
    assertThat(trusted()).containsExactly(authority.certificate());
  }

  @Test
  void ignoresMismatchedKey() throws IOException {
    CertifiedKey authority = ISSUER.authority(now);
    mount(authority);
    look();
    CertifiedKey next = ISSUER.serving(authority, NAMES, now);
    Files.writeString(directory.resolve("tls.crt"), Pem.text(next.chain()));
    assertThat(look().identity()).isEmpty();
    assertThat(look().trouble()).isPresent();
    Files.writeString(directory.resolve("tls.key"), Pem.text(next.key()));
    assertThat(look().identity()).contains(next);
    assertThat(look().trouble()).isEmpty();
  }

  @Test
  void reportsEmptyDirectory() {
    assertThat(look().trouble().orElseThrow()).contains(directory.toString());
  }

  @Test
  void leavesBundlesAloneWithoutCa() throws IOException {
    mount(ISSUER.authority(now));
    Files.delete(directory.resolve("ca.crt"));
    assertThat(look().identity()).isPresent();
    assertThat(trusted()).isEmpty();
  }

  @Test
  void followerDoesNotWrite() throws IOException {
    mount(ISSUER.authority(now));
    new MountedCertificates(directory, registry, () -> false).look(now, Optional.empty());
    assertThat(registry.writes()).isZero();
  }

  @Test
  void reportsInvalidCa() throws IOException {
    CertifiedKey leaf = mount(ISSUER.authority(now));
    look();
    List<X509Certificate> before = trusted();
    String whole = Files.readString(directory.resolve("ca.crt"));
    Files.writeString(directory.resolve("ca.crt"), whole.substring(0, whole.length() / 2));
    CertificateLoadResult offer = look();
    assertThat(offer.identity()).contains(leaf);
    assertThat(offer.trouble().orElseThrow()).contains("ca.crt");
    assertThat(trusted()).isEqualTo(before);
  }
}
