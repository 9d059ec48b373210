package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A TLS server that answers with what it has received. It rejects the token "s3cret". */
final class EchoServer implements AutoCloseable {
  private static final char[] PASSWORD = "unused".toCharArray();

  private final HttpsServer server;

  /**
   * Writes a self-signed ALGORITHM.crt with its keys for each algorithm. The server uses EC.crt.
   */
  EchoServer(Path folder) throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (String algorithm : List.of("EC", "RSA", "Ed25519")) {
      KeyPair keys = generate(algorithm);
      Certificate certificate = selfSigned(algorithm, keys);
      write(folder.resolve(algorithm + ".crt"), certificate);
      write(folder.resolve(algorithm + ".key"), keys.getPrivate());
      write(folder.resolve(algorithm + ".pkcs8"), new JcaPKCS8Generator(keys.getPrivate(), null));
      store.setCertificateEntry(algorithm, certificate);
      if (algorithm.equals("EC")) {
        store.setKeyEntry("server", keys.getPrivate(), PASSWORD, new Certificate[] {certificate});
      }
    }
    KeyManagerFactory identity = KeyManagerFactory.getInstance("SunX509");
    identity.init(store, PASSWORD);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            SSLUtils.sslContext(identity.getKeyManagers(), trust.getTrustManagers())) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
            parameters.setWantClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.createContext("/", EchoServer::respond);
    server.start();
  }

  String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static void respond(HttpExchange exchange) throws IOException {
    var session = (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
    String seen =
        "%s %s %s %s"
            .formatted(
                exchange.getRequestURI(),
                client(session),
                session.getRequestedServerNames(),
                new TreeMap<>(exchange.getRequestHeaders()));
    byte[] body = JsonPrinter.print(JsonObject.of("seen", seen)).getBytes(UTF_8);
    try (exchange) {
      exchange
          .getResponseHeaders()
          .add("Content-Type", seen.startsWith("/login") ? "text/html" : "application/json");
      exchange.sendResponseHeaders(seen.contains("s3cret") ? 401 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String client(ExtendedSSLSession session) {
    try {
      return session.getPeerPrincipal().getName();
    } catch (SSLPeerUnverifiedException _) {
      return "anonymous";
    }
  }

  private static KeyPair generate(String algorithm) throws GeneralSecurityException {
    if (algorithm.equals("Ed25519")) {
      return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    }
    // The JDK's encoding of an EC key lacks the curve that a SEC 1 file needs.
    KeyPairGenerator generator =
        KeyPairGenerator.getInstance(algorithm, new BouncyCastleProvider());
    generator.initialize(algorithm.equals("EC") ? 256 : 2048);
    return generator.generateKeyPair();
  }

  private static Certificate selfSigned(String algorithm, KeyPair keys) throws Exception {
    X500Name name = new X500Name("CN=" + algorithm);
    String signature =
        Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA").getOrDefault(algorithm, algorithm);
    GeneralName[] names = {
      new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
      new GeneralName(GeneralName.dNSName, "kubernetes")
    };
    Date until = Date.from(Instant.now().plus(Duration.ofDays(1)));
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    name, BigInteger.ONE, Date.from(Instant.EPOCH), until, name, keys.getPublic())
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .build(new JcaContentSignerBuilder(signature).build(keys.getPrivate())));
  }

  private static void write(Path file, Object value) throws IOException {
    try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      writer.writeObject(value);
    }
  }
}
