package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;

/**
 * The proxy between this process and the API server. It is selected by the rules that kubectl
 * follows, which the Go package {@code golang.org/x/net/http/httpproxy} documents.
 */
final class ApiProxy {
  private static final int SOCKS_PORT = 1080;
  private static final String AUTHORIZATION = "Proxy-Authorization";
  private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");
  private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d+)");
  private static final Pattern IP_ADDRESS =
      Pattern.compile("(\\d+\\.){3}\\d+|[\\da-f]*:[\\da-f:.]+");

  private final String setting;
  private final Proxy.Type type;
  private final HttpUrl url;

  private ApiProxy(String setting, Proxy.Type type, HttpUrl url) {
    this.setting = setting;
    this.type = type;
    this.url = url;
  }

  /**
   * Returns the proxy, or empty for a direct connection. Throws only if that proxy cannot be used.
   */
  static Optional<ApiProxy> select(
      HttpUrl server, Optional<String> proxyUrl, Map<String, String> environment) {
    if (proxyUrl.isPresent()) {
      return Optional.of(parse("the kubeconfig's proxy-url", proxyUrl.get()));
    }
    String exceptions = variable("NO_PROXY", environment).map(Map.Entry::getValue).orElse("");
    boolean isDirect =
        server.host().equals("localhost")
            || address(server.host()).filter(InetAddress::isLoopbackAddress).isPresent()
            || Stream.of(exceptions.toLowerCase(Locale.ROOT).split(",", -1))
                .anyMatch(entry -> matches(entry.strip(), server));
    if (isDirect) {
      return Optional.empty();
    }
    return variable(server.isHttps() ? "HTTPS_PROXY" : "HTTP_PROXY", environment)
        .map(found -> parse(found.getKey(), found.getValue()));
  }

  void configure(OkHttpClient.Builder http) {
    http.proxy(new Proxy(type, InetSocketAddress.createUnresolved(url.host(), url.port())));
    if (url.username().isEmpty()) {
      return;
    }
    String login = Credentials.basic(url.username(), url.password(), UTF_8);
    // A rejected password is not sent again, because that could lock the user's account.
    http.proxyAuthenticator(
        (_, challenge) ->
            challenge.request().header(AUTHORIZATION) == null
                ? challenge.request().newBuilder().header(AUTHORIZATION, login).build()
                : null);
  }

  /** Describes the proxy without its credentials. */
  @Override
  public String toString() {
    return "the " + type + " proxy " + url.host() + ":" + url.port() + " from " + setting;
  }

  private static Optional<Map.Entry<String, String>> variable(
      String upperCase, Map<String, String> environment) {
    return Stream.of(upperCase, upperCase.toLowerCase(Locale.ROOT))
        .map(name -> Map.entry(name, environment.getOrDefault(name, "")))
        .filter(found -> !found.getValue().isBlank())
        .findFirst();
  }

  private static ApiProxy parse(String setting, String value) {
    String[] parts = (value.contains("://") ? value : "http://" + value).split("://", 2);
    String scheme = parts[0].toLowerCase(Locale.ROOT);
    HttpUrl url = HttpUrl.parse("http://" + parts[1]);
    // After an unescaped '/', '?' or '#', a part of the password would be taken for the address.
    if (url == null || parts[1].matches(".*[/\\\\?#].*@.*") || !scheme.matches("https?|socks5h?")) {
      throw new IllegalStateException(
          setting
              + " must have the form http://[USER:PASSWORD@]HOST[:PORT] or socks5://HOST[:PORT];"
              + " percent-encode special characters in the password");
    }
    if (scheme.equals("http")) {
      return new ApiProxy(setting, Proxy.Type.HTTP, url);
    }
    if (scheme.equals("https") || !url.username().isEmpty()) {
      String kind = scheme.equals("https") ? "an https:// proxy" : "a SOCKS proxy with a password";
      throw new IllegalStateException(
          setting
              + " names "
              + kind
              + ", which is not supported; use an http:// proxy, or "
              + KubeconfigEntry.USE_KUBECTL_PROXY);
    }
    int port = parts[1].matches(".*:\\d+/?") ? url.port() : SOCKS_PORT;
    return new ApiProxy(setting, Proxy.Type.SOCKS, url.newBuilder().port(port).build());
  }

  /** Returns whether an entry of NO_PROXY covers the server. A malformed entry covers nothing. */
  private static boolean matches(String entry, HttpUrl server) {
    Matcher range = RANGE.matcher(entry);
    if (range.matches()) {
      return isInRange(server.host(), range.group(1), Integer.parseInt(range.group(2)));
    }
    Matcher withPort = HOST_AND_PORT.matcher(entry);
    if (withPort.matches()) {
      return withPort.group(3).equals(Integer.toString(server.port()))
          && matchesHost(
              Objects.requireNonNullElse(withPort.group(1), withPort.group(2)), server.host());
    }
    return entry.equals("*") || (!entry.isEmpty() && matchesHost(entry, server.host()));
  }

  private static boolean matchesHost(String entry, String host) {
    if (address(host).isPresent()) {
      return address(host).equals(address(entry));
    }
    String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
    return domain.startsWith(".") ? host.endsWith(domain) : ("." + host).endsWith("." + domain);
  }

  private static boolean isInRange(String host, String network, int prefixBits) {
    byte[] actual = address(host).map(InetAddress::getAddress).orElseGet(() -> new byte[0]);
    return address(network)
        .map(InetAddress::getAddress)
        .filter(first -> first.length == actual.length)
        .map(first -> new BigInteger(1, first).xor(new BigInteger(1, actual)))
        .filter(difference -> difference.bitLength() <= actual.length * Byte.SIZE - prefixBits)
        .isPresent();
  }

  /** Parses an IP address. Host names are never resolved. */
  private static Optional<InetAddress> address(String text) {
    try {
      return Optional.of(text).filter(IP_ADDRESS.asMatchPredicate()).map(InetAddress::ofLiteral);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
