package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Keys;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Registration;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The contract of every {@link WebhookCertificateStore} implementation. */
public abstract class WebhookCertificateStoreContract {
  /** A CA certificate that is valid for 100 years. */
  protected static final String ONE =
      """
      -----BEGIN CERTIFICATE-----
      MIIBgzCCASmgAwIBAgIUOIiQsI74zSzKgZ7rpwxtq+mstdcwCgYIKoZIzj0EAwIw
      FjEUMBIGA1UEAwwLYWNrbyB0ZXN0IGEwIBcNMjYxMTMwMDk1NDQzWhgPMjEyNjEx
      MDYwOTU0NDNaMBYxFDASBgNVBAMMC2Fja28gdGVzdCBhMFkwEwYHKoZIzj0CAQYI
      KoZIzj0DAQcDQgAE8Z1c0J2aKeK+5ppcxcVG3z18kLnu9GtGQ3WgynYEICC0lolR
      1RNzrxFTktuAnSWxZevANUkuVaQo0eRHOuCLQaNTMFEwHQYDVR0OBBYEFOqznSVv
      bTk9ZTcoUko+Yn+am1YSMB8GA1UdIwQYMBaAFOqznSVvbTk9ZTcoUko+Yn+am1YS
      MA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAIE8xNWgJtekAjkY
      U7f0pai3fZou5I0pV8gvqovZSBOEAiArmPz3e9NMizAEjw0WnQkzTTeK6KKw2mXb
      l1Z5FA/5tA==
      -----END CERTIFICATE-----
      """;

  /** A second CA certificate. */
  protected static final String OTHER =
      """
      -----BEGIN CERTIFICATE-----
      MIIBhDCCASmgAwIBAgIUc6mOIJsC51ZFFyRax3Y21pMQh0UwCgYIKoZIzj0EAwIw
      FjEUMBIGA1UEAwwLYWNrbyB0ZXN0IGIwIBcNMjYxMTMwMDk1NDQzWhgPMjEyNjEx
      MDYwOTU0NDNaMBYxFDASBgNVBAMMC2Fja28gdGVzdCBiMFkwEwYHKoZIzj0CAQYI
      KoZIzj0DAQcDQgAEE10e+4melnPMTx3EjA4novKkfG+X0iJRZn70Kj67L60qL8Mn
      wXDH6GMBi8GdZQzoQgkuOiYwUgUH6EUx1QYm+6NTMFEwHQYDVR0OBBYEFCErPMmz
      7ry+Sn1Eft/VHFCj5kVpMB8GA1UdIwQYMBaAFCErPMmz7ry+Sn1Eft/VHFCj5kVp
      MA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhAOg0124NB9sIFmWv
      V1JHnPfDT7MvM3V4jDWfO9ZYnfPQAiEApp2oxxWCHgmyTXyibp63D3GHQlU4IC3S
      tEVTjUb/vw4=
      -----END CERTIFICATE-----
      """;

  /** Returns the store under test. */
  protected abstract WebhookCertificateStore registry();

  /** Installs two configurations with two webhooks each and empty CA bundles. */
  protected abstract void install();

  /**
   * Builds the contents of the certificate Secret.
   *
   * @param seen the UID and version at which the Secret was read; empty to create the Secret
   * @param namesAndTexts the name of each entry, followed by its value
   */
  private static Keys keys(Optional<WritePrecondition> seen, String... namesAndTexts) {
    TreeMap<String, String> entries = new TreeMap<>();
    for (int i = 0; i < namesAndTexts.length; i += 2) {
      entries.put(namesAndTexts[i], namesAndTexts[i + 1]);
    }
    return new Keys(entries, seen);
  }

  private Keys kept() {
    return registry().keys().found().orElseThrow();
  }

  private List<Registration> registrations() {
    return known(registry().registrations());
  }

  private static <T> T known(Reading<T> reading) {
    assertThat(reading).isInstanceOf(Reading.Known.class);
    return reading.known().orElseThrow();
  }

  @Test
  void reportsMissingKeysAsNotFound() {
    assertThat(registry().keys()).isInstanceOf(ReadResult.NotFound.class);
  }

  @Test
  void readsSavedKeys() {
    StepOutcome outcome = registry().save(keys(Optional.empty(), "tls.crt", ONE, "tls.key", "k"));

    assertThat(outcome).isInstanceOf(StepOutcome.Done.class);
    assertThat(kept().entries()).isEqualTo(Map.of("tls.crt", ONE, "tls.key", "k"));
    assertThat(kept().seen()).isPresent();
  }

  @Test
  void saveReplacesAllEntries() {
    registry().save(keys(Optional.empty(), "tls.crt", ONE, "tls.key", "k", "former", "f"));
    Optional<WritePrecondition> seen = kept().seen();

    assertThat(registry().save(keys(seen, "tls.crt", OTHER, "tls.key", "l")))
        .isInstanceOf(StepOutcome.Done.class);

    assertThat(kept().entries()).isEqualTo(Map.of("tls.crt", OTHER, "tls.key", "l"));
    assertThat(kept().seen()).isNotEqualTo(seen);
  }

  @Test
  void saveRequiresSameVersion() {
    registry().save(keys(Optional.empty(), "tls.crt", ONE, "tls.key", "k"));
    Optional<WritePrecondition> stale = kept().seen();
    registry().save(keys(stale, "tls.crt", OTHER, "tls.key", "l"));

    assertThat(registry().save(keys(stale, "tls.crt", ONE, "tls.key", "m")))
        .isInstanceOf(StepOutcome.Conflict.class);
    assertThat(registry().save(keys(Optional.empty(), "tls.crt", ONE, "tls.key", "n")))
        .isInstanceOf(StepOutcome.Conflict.class);

    assertThat(kept().entries()).containsEntry("tls.key", "l");
  }

  @Test
  void listsNoConfigurationsBeforeInstall() {
    assertThat(registrations()).isEmpty();
  }

  @Test
  void newConfigurationsHaveEmptyBundles() {
    install();

    assertThat(registrations())
        .hasSize(2)
        .allSatisfy(one -> assertThat(one.bundles()).containsExactly("", ""))
        .noneMatch(Registration::injected);
  }

  @Test
  void setsBundleOfEveryWebhook() {
    install();
    Registration first = registrations().getFirst();

    assertThat(registry().setCaBundle(first, ONE + OTHER)).isInstanceOf(StepOutcome.Done.class);

    assertThat(registrations().getFirst().bundles()).containsExactly(ONE + OTHER, ONE + OTHER);
    assertThat(registrations().getLast().bundles()).containsExactly("", "");
  }

  @Test
  void bundleUpdateRequiresSameVersion() {
    install();
    Registration stale = registrations().getFirst();
    registry().setCaBundle(stale, ONE);

    assertThat(registry().setCaBundle(stale, OTHER)).isInstanceOf(StepOutcome.Conflict.class);

    assertThat(registrations().getFirst().bundles()).containsExactly(ONE, ONE);
  }

  @Test
  void toStringShowsOnlyEntryNames() {
    assertThat(keys(Optional.empty(), "tls.key", "secret")).hasToString("Keys[tls.key]");
  }
}
