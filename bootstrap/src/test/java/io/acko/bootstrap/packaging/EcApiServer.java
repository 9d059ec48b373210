package io.acko.bootstrap.packaging;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Serves one AerospikeCluster over mutual TLS with EC keys, as k3s does. The test control plane has
 * an RSA key and no client certificates.
 */
final class EcApiServer implements AutoCloseable {
  private static final String ADDRESS = "127.0.0.1";

  private final KeyPair keys;
  private final Certificate certificate;
  private final HttpsServer server;

  EcApiServer() throws IOException, GeneralSecurityException, OperatorCreationException {
    // The JDK's encoding of a key lacks the curve that an "EC PRIVATE KEY" file needs.
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    keys = generator.generateKeyPair();
    certificate = selfSigned(keys);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls()) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.createContext("/", EcApiServer::respond);
    server.start();
  }

  /** Returns a kubeconfig with the client certificate. */
  String kubeconfig() throws IOException {
    return """
    apiVersion: v1
    kind: Config
    current-context: ec
    contexts: [{name: ec, context: {cluster: ec, user: ec}}]
    clusters: [{name: ec, cluster: {server: "https://%s:%d", certificate-authority-data: %3$s}}]
    users: [{name: ec, user: {client-certificate-data: %3$s, client-key-data: %4$s}}]
    """
        .formatted(
            ADDRESS, server.getAddress().getPort(), encode(certificate), encode(keys.getPrivate()));
  }

  @Override
  public void close() {
    server.stop(0);
  }

  /** The one response is a cluster, and also a list without items. */
  private static void respond(HttpExchange exchange) throws IOException {
    byte[] body =
        """
        {"metadata": {"namespace": "default", "name": "demo"}, "status": {"phase": "Completed"}}
        """
            .getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private SSLContext tls() throws IOException, GeneralSecurityException {
    char[] password = "unused".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("ec", keys.getPrivate(), password, new Certificate[] {certificate});
    KeyManagerFactory identity = KeyManagerFactory.getInstance("PKIX");
    identity.init(store, password);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static Certificate selfSigned(KeyPair keys)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    X500Name name = new X500Name("CN=ec");
    Date from = Date.from(Instant.EPOCH);
    Date until = Date.from(Instant.now().plus(Duration.ofDays(1)));
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    name, BigInteger.ONE, from, until, name, keys.getPublic())
                .addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(new GeneralName(GeneralName.iPAddress, ADDRESS)))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
  }

  private static String encode(Object value) throws IOException {
    StringWriter pem = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(pem)) {
      writer.writeObject(value);
    }
    return Base64.getEncoder().encodeToString(pem.toString().getBytes(StandardCharsets.US_ASCII));
  }
}
