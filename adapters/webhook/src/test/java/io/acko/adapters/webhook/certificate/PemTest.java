package io.acko.adapters.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static CertifiedKey selfSigned(String algorithm) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
    KeyPair keys = generator.generateKeyPair();
    var name = new org.bouncycastle.asn1.x500.X500Name("CN=test");
    X509Certificate certificate =
        new JcaX509CertificateConverter()
            .getCertificate(
                new JcaX509v3CertificateBuilder(
                        name,
                        java.math.BigInteger.ONE,
                        Date.from(NOW),
                        Date.from(NOW.plusSeconds(60)),
                        name,
                        keys.getPublic())
                    .build(
                        new JcaContentSignerBuilder(
                                algorithm.equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA")
                            .build(keys.getPrivate())));
    return new CertifiedKey(List.of(certificate), keys.getPrivate());
  }

  /** Encodes an RSA key as PKCS#1. */
  private static String pkcs1(CertifiedKey identity) throws Exception {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(new JcaMiscPEMGenerator(identity.key()));
    }
    return text.toString();
  }

  /** Encodes an EC key as SEC1. */
  private static String sec1(CertifiedKey identity) throws Exception {
    var secret = ((java.security.interfaces.ECPrivateKey) identity.key()).getS();
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(
          new PemObject(
              "EC PRIVATE KEY",
              new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1).getEncoded()));
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void readsWrittenPem(String algorithm) throws Exception {
    CertifiedKey identity = selfSigned(algorithm);
    assertThat(Pem.text(identity.key())).startsWith("-----BEGIN PRIVATE KEY-----");
    assertThat(Pem.certifiedKey(Pem.text(identity.chain()), Pem.text(identity.key())))
        .contains(identity);
  }

  @Test
  @Tag("full")
  void readsPkcs1AndSec1Keys() throws Exception {
    CertifiedKey rsa = selfSigned("RSA");
    assertThat(pkcs1(rsa)).startsWith("-----BEGIN RSA PRIVATE KEY-----");
    assertThat(Pem.certifiedKey(Pem.text(rsa.chain()), pkcs1(rsa))).contains(rsa);
    CertifiedKey curve = selfSigned("EC");
    assertThat(sec1(curve)).startsWith("-----BEGIN EC PRIVATE KEY-----");
    assertThat(Pem.certifiedKey(Pem.text(curve.chain()), sec1(curve))).isPresent();
  }

  @Test
  void rejectsMismatchedKey() throws Exception {
    CertifiedKey one = selfSigned("EC");
    CertifiedKey other = selfSigned("EC");
    CertifiedKey third = selfSigned("RSA");
    String certificate = Pem.text(List.of(one.certificate()));
    assertThat(Pem.certifiedKey(certificate, Pem.text(other.key()))).isEmpty();
    assertThat(Pem.certifiedKey(certificate, Pem.text(third.key()))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "text",
        "-----BEGIN CERTIFICATE-----",
        "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
        "-----BEGIN PRIVATE KEY-----\n!!\n-----END PRIVATE KEY-----\n"
      })
  void invalidPemIsEmpty(String text) {
    assertThat(Pem.certificates(text)).isEmpty();
    assertThat(Pem.certifiedKey(text, text)).isEmpty();
  }

  @Test
  void readsCertificatesInOrder() throws Exception {
    List<X509Certificate> both =
        List.of(selfSigned("EC").certificate(), selfSigned("RSA").certificate());
    assertThat(Pem.certificates(Pem.text(both))).isEqualTo(both);
  }

  @Test
  void toStringOmitsPrivateKey() throws GeneralSecurityException {
    CertifiedKey authority =
        new CertificateIssuer(CertificateTimes.DEFAULT.lifetime()).issueCa(NOW);
    assertThat(authority.toString()).contains("acko webhook CA").doesNotContain("PRIVATE");
  }
}
