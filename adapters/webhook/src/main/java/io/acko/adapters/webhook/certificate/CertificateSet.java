package io.acko.adapters.webhook.certificate;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The self-managed certificates and keys. Unreadable entries are treated as missing.
 *
 * @param ca the current CA
 * @param next the CA that takes over once all webhooks trust it
 * @param former earlier CAs whose certificates a replica may still serve
 */
record CertificateSet(
    Optional<CertifiedKey> serving,
    Optional<CertifiedKey> ca,
    Optional<CertifiedKey> next,
    List<X509Certificate> former) {

  static final CertificateSet EMPTY =
      new CertificateSet(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

  private static final String SERVING = "tls";
  private static final String AUTHORITY = "authority";
  private static final String NEXT = "next-authority";
  private static final String FORMER = "former-authorities.crt";

  /** All trusted CAs, for other readers of the Secret. */
  private static final String BUNDLE = "ca.crt";

  CertificateSet {
    former = List.copyOf(former);
  }

  static CertificateSet read(SortedMap<String, String> entries) {
    return new CertificateSet(
        identity(entries, SERVING),
        identity(entries, AUTHORITY),
        identity(entries, NEXT),
        Pem.certificates(entries.getOrDefault(FORMER, "")));
  }

  SortedMap<String, String> entries() {
    SortedMap<String, String> entries = new TreeMap<>();
    put(entries, SERVING, serving);
    put(entries, AUTHORITY, ca);
    put(entries, NEXT, next);
    if (!former.isEmpty()) {
      entries.put(FORMER, Pem.text(former));
    }
    entries.put(BUNDLE, Pem.text(trusted()));
    return entries;
  }

  /** Returns the current, next and former CAs. */
  List<X509Certificate> trusted() {
    List<X509Certificate> all = new ArrayList<>();
    ca.map(CertifiedKey::certificate).ifPresent(all::add);
    next.map(CertifiedKey::certificate).ifPresent(all::add);
    all.addAll(former);
    return all.stream().distinct().toList();
  }

  /** Returns whether one of the trusted CAs signed the serving certificate. */
  boolean isServingTrusted() {
    return trusted().stream().anyMatch(this::isServedBy);
  }

  /** Returns whether the current CA signed the serving certificate. */
  boolean isServingCurrent() {
    return ca.map(CertifiedKey::certificate).filter(this::isServedBy).isPresent();
  }

  /** Returns whether the given CA signed the serving certificate. */
  boolean isServedBy(X509Certificate issuer) {
    return serving
        .map(CertifiedKey::certificate)
        .filter(leaf -> isIssued(leaf, issuer))
        .isPresent();
  }

  private static boolean isIssued(X509Certificate leaf, X509Certificate authority) {
    try {
      leaf.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException another) {
      return false;
    }
  }

  private static Optional<CertifiedKey> identity(SortedMap<String, String> entries, String name) {
    return Pem.certifiedKey(
        entries.getOrDefault(name + ".crt", ""), entries.getOrDefault(name + ".key", ""));
  }

  private static void put(
      SortedMap<String, String> entries, String name, Optional<CertifiedKey> identity) {
    if (identity.isPresent()) {
      entries.put(name + ".crt", Pem.text(identity.get().chain()));
      entries.put(name + ".key", Pem.text(identity.get().key()));
    }
  }
}
