package io.acko.adapters.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CertificateReloaderTest {
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final CertificateIssuer ISSUER =
      new CertificateIssuer(CertificateTimes.DEFAULT.lifetime());

  private Instant now = BEGIN;
  private CertificateLoadResult offer = CertificateLoadResult.failed("no answer yet");
  private SortedMap<String, Validity> reported = new TreeMap<>();
  private final ReloadableKeyStore serving = new ReloadableKeyStore();
  private final CertificateReloader keeper =
      new CertificateReloader(
          (_, _) -> offer, serving, terms -> reported = terms, () -> now, Duration.ofHours(1));

  private CertifiedKey offered() {
    CertifiedKey authority = ISSUER.issueCa(now);
    CertifiedKey identity =
        ISSUER.issueServing(authority, SubjectAltNames.ofService("webhook", "acko"), now);
    Instant end = identity.certificate().getNotAfter().toInstant();
    offer =
        new CertificateLoadResult(
            Optional.of(identity),
            new TreeMap<>(Map.of("serving", new Validity(Instant.EPOCH, end))),
            Optional.empty());
    return identity;
  }

  @Test
  @Tag("B096")
  @Tag("F167")
  void notReadyWithoutCertificate() {
    keeper.reload();
    assertThat(keeper.notReadyReason().orElseThrow()).contains("no answer yet");
  }

  @Test
  void readyUntilCertificateExpires() {
    CertifiedKey identity = offered();
    keeper.reload();
    assertThat(keeper.notReadyReason()).isEmpty();
    now = identity.certificate().getNotAfter().toInstant();
    assertThat(keeper.notReadyReason().orElseThrow()).contains("expired");
  }

  @Test
  void keepsCertificateWhenReloadFails() {
    CertifiedKey identity = offered();
    keeper.reload();
    offer = CertificateLoadResult.failed("no answer");
    assertThat(keeper.reload()).contains("no answer");
    assertThat(serving.served()).contains(identity);
    assertThat(keeper.notReadyReason()).isEmpty();
  }

  @Test
  void reportsValidityOfEveryCertificate() {
    CertifiedKey identity = offered();
    keeper.reload();
    assertThat(reported)
        .isEqualTo(
            Map.of(
                "serving",
                new Validity(Instant.EPOCH, identity.certificate().getNotAfter().toInstant())));
  }

  @Test
  void continuesAfterFailedReload() throws InterruptedException {
    offered();
    AtomicInteger looks = new AtomicInteger();
    CountDownLatch used = new CountDownLatch(1);
    CertificateSource source =
        (_, _) -> {
          if (looks.getAndIncrement() == 0) {
            throw new StackOverflowError("the first look");
          }
          return offer;
        };
    try (CertificateReloader failing =
        new CertificateReloader(
            source, serving, _ -> used.countDown(), () -> now, Duration.ofHours(1))) {
      failing.start();
      assertThat(used.await(1, TimeUnit.MINUTES)).isTrue();
    }
    assertThat(serving.served()).isPresent();
  }
}
