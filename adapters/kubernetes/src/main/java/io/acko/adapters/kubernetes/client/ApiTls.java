package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;

/**
 * The TLS settings of a kubeconfig: which server is trusted, and which client certificate is sent.
 */
final class ApiTls {
  static final String AUTHORITY = "certificate-authority";

  /** Where Debian, Red Hat and SUSE keep the CAs of the machine, including a company's own. */
  private static final List<String> SYSTEM_AUTHORITIES =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/ca-bundle.pem");

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]+)-----END \\1PRIVATE KEY-----");

  private final boolean isInsecure;
  private final Optional<String> serverName;
  private final X509TrustManager trust;
  private final SSLSocketFactory sockets;

  /**
   * @param certificate the client's certificate chain and private key, as PEM text
   */
  ApiTls(KubeconfigContext context, Optional<String> certificate, Map<String, String> environment) {
    isInsecure = context.cluster().fields().isTrue("insecure-skip-tls-verify");
    serverName = context.cluster().text("tls-server-name");
    TrustManager[] trusted = trusted(context.cluster(), environment);
    trust = (X509TrustManager) trusted[0];
    sockets =
        SSLUtils.sslContext(certificate.map(pem -> keys(context.user(), pem)).orElse(null), trusted)
            .getSocketFactory();
  }

  void configure(OkHttpClient.Builder http) {
    http.sslSocketFactory(
        serverName.isPresent() ? new NamedSockets(sockets, serverName.get()) : sockets, trust);
    HostnameVerifier standard = http.build().hostnameVerifier();
    http.hostnameVerifier(
        (host, session) -> isInsecure || standard.verify(serverName.orElse(host), session));
  }

  private TrustManager[] trusted(KubeconfigEntry cluster, Map<String, String> environment) {
    Optional<String> authority = cluster.pem(AUTHORITY);
    if (isInsecure && authority.isPresent()) {
      throw cluster.invalid(
          "both insecure-skip-tls-verify and certificate-authority are set; remove one of them");
    }
    Optional<String> system =
        Stream.concat(
                Stream.ofNullable(environment.get("SSL_CERT_FILE")), SYSTEM_AUTHORITIES.stream())
            .filter(file -> Files.isRegularFile(Path.of(file)))
            .findFirst();
    try {
      if (authority.isEmpty()) {
        return SSLUtils.trustManagers(null, system.orElse(null), isInsecure, null, null);
      }
      // fabric8 would also trust every public CA. kubectl trusts only those of the kubeconfig.
      KeyStore store = emptyStore();
      for (Certificate certificate : certificates(authority.get())) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return factory.getTrustManagers();
    } catch (GeneralSecurityException | IOException _) {
      throw cluster.invalid(
          (authority.isPresent() ? AUTHORITY : system.orElse("Java's trust store"))
              + " does not contain valid PEM certificates");
    }
  }

  private static KeyManager[] keys(KubeconfigEntry user, String pem) {
    Matcher key = PRIVATE_KEY.matcher(pem);
    if (!key.find()) {
      throw user.invalid("the client certificate needs a client-key in unencrypted PEM format");
    }
    // The key store exists only in memory, but its API requires a password.
    String password = "unused";
    try {
      Certificate[] chain = certificates(pem);
      String algorithm = chain[0].getPublicKey().getAlgorithm();
      // The JDK reads only PKCS #8. fabric8 reads PKCS #1 and SEC 1, but no Ed25519 keys.
      if (!key.group(1).isEmpty()) {
        return SSLUtils.keyManagers(
            certificateBlocks(pem), null, key.group(), null, algorithm, password, null, null);
      }
      var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key.group(2)));
      KeyStore store = emptyStore();
      store.setKeyEntry(
          "client",
          KeyFactory.getInstance(algorithm).generatePrivate(encoded),
          password.toCharArray(),
          chain);
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, password.toCharArray());
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException | RuntimeException _) {
      throw user.invalid(
          "client-certificate and client-key are not a valid pair; if kubectl accepts them, "
              + KubeconfigEntry.USE_KUBECTL_PROXY);
    }
  }

  private static Certificate[] certificates(String pem) throws CertificateException {
    String blocks = certificateBlocks(pem);
    if (blocks.isEmpty()) {
      throw new CertificateException("no certificate");
    }
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(blocks.getBytes(UTF_8)))
        .toArray(Certificate[]::new);
  }

  /** Drops keys and comments, which a PEM file may contain beside its certificates. */
  private static String certificateBlocks(String pem) {
    return String.join("\n", CERTIFICATE.matcher(pem).results().map(MatchResult::group).toList());
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }

  /**
   * Sends {@code tls-server-name} in the handshake (SNI), because gateways route by that name.
   * OkHttp only adds TLS to sockets that it has connected itself.
   */
  private static final class NamedSockets extends SSLSocketFactory {
    private final SSLSocketFactory sockets;
    private final String name;

    NamedSockets(SSLSocketFactory sockets, String name) {
      this.sockets = sockets;
      this.name = name;
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
        throws IOException {
      SSLSocket socket = (SSLSocket) sockets.createSocket(connected, name, port, autoClose);
      // By itself, the JDK sends only a name that contains a dot.
      if (name.matches("\\p{Alnum}([\\p{Alnum}-]{0,61}\\p{Alnum})?")) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(name)));
        socket.setSSLParameters(parameters);
      }
      return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return sockets.getSupportedCipherSuites();
    }
  }
}
