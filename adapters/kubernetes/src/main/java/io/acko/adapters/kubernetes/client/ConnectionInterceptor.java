package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.PKIXReason;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.Headers;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Response;
import okhttp3.ResponseBody;

/**
 * Adds the user's identity to every request and watch, and explains a failure to connect or to log
 * in.
 */
final class ConnectionInterceptor implements Interceptor {
  private static final int UNAUTHORIZED = 401;
  private static final int MAX_ERROR_BYTES = 4096;

  private final KubeconfigEntry cluster;
  private final Login login;
  private final Headers headers;
  private final String route;

  ConnectionInterceptor(KubeconfigContext context, Login login, Optional<ApiProxy> proxy) {
    this.cluster = context.cluster();
    this.login = login;
    this.route =
        context.server().toString().replaceAll("/$", "")
            + proxy.map(used -> " through " + used).orElse("");
    Headers.Builder fixed = impersonation(context.user());
    if (cluster.fields().isTrue("disable-compression")) {
      fixed.add("Accept-Encoding", "identity");
    }
    this.headers = fixed.build();
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    Login.Credential used = login.current();
    Response response = send(chain, used);
    if (response.code() != UNAUTHORIZED) {
      return response;
    }
    // A request that was rejected with 401 had no effect, so even a write can be repeated.
    Response rejected = explained(response);
    Login.Credential renewed = login.renew(used);
    if (!renewed.authorization().equals(used.authorization())) {
      Response repeated = send(chain, renewed);
      return repeated.code() == UNAUTHORIZED ? explained(repeated) : repeated;
    }
    return rejected;
  }

  private Response send(Chain chain, Login.Credential credential) throws IOException {
    Headers.Builder all = chain.request().headers().newBuilder().addAll(headers);
    credential.authorization().ifPresent(value -> all.set("Authorization", value));
    Response response;
    try {
      response = chain.proceed(chain.request().newBuilder().headers(all.build()).build());
    } catch (IOException failed) {
      // These exceptions have no cause, because users are shown the innermost one.
      if (failed instanceof InterruptedIOException || chain.call().isCanceled()) {
        throw new InterruptedIOException(route + ": timeout");
      }
      throw new IOException(route + ": " + explain(failed));
    }
    // A gateway's login page must not count as an empty list, or as a successful write.
    if (response.isSuccessful()
        && String.valueOf(response.header("Content-Type")).startsWith("text/html")) {
      response.close();
      throw new IOException(route + ": the response is a web page; check the server of " + cluster);
    }
    return response;
  }

  private String explain(IOException failed) {
    Throwable root = KubernetesFailureMapper.rootCause(failed);
    String message =
        Objects.requireNonNullElse(root.getMessage(), root.toString()).replaceAll("\\s+", " ");
    return switch (root) {
      // The JDK omits the details when it repeats a cached failure, which would be logged as a new
      // one.
      case UnknownHostException _ ->
          "cannot resolve the host name " + message.replaceAll(": .*", "");
      case Throwable _ when isUnknownAuthority(root) ->
          "the server's certificate is signed by an unknown authority; check certificate-authority of "
              + cluster;
      case SSLPeerUnverifiedException _ ->
          "the server's certificate is for other names ("
              + message.replaceAll(".*subjectAltNames: \\[(.*)]", "$1")
              + "); check server and tls-server-name of "
              + cluster;
      case CertificateExpiredException _ ->
          "the server's certificate has expired (" + message + ")";
      case EOFException _ -> "the connection was closed without a response";
      default -> failed instanceof SSLException ? "TLS failed: " + message : message;
    };
  }

  /**
   * Closes a 401 response, and returns a copy that names the credentials. The original does not.
   */
  private Response explained(Response response) throws IOException {
    try (response) {
      String original =
          JsonConverter.parseObject(response.peekBody(MAX_ERROR_BYTES).string())
              .text("message")
              .orElse("Unauthorized");
      JsonObject status =
          JsonObject.build()
              .put("apiVersion", "v1")
              .put("kind", "Status")
              .put("code", UNAUTHORIZED)
              .put("reason", "Unauthorized")
              .put("message", original + ": " + login.rejection())
              .build();
      return response
          .newBuilder()
          .removeHeader("Content-Length")
          .body(ResponseBody.create(JsonPrinter.print(status), MediaType.get("application/json")))
          .build();
    }
  }

  /**
   * The JDK reports other errors if the trusted CA has the right name but another key. That is the
   * usual case, because most Kubernetes clusters give their CA the same name.
   */
  private static boolean isUnknownAuthority(Throwable root) {
    return root instanceof CertPathBuilderException
        || root instanceof SignatureException
        || (root instanceof CertPathValidatorException invalid
            && PKIXReason.NO_TRUST_ANCHOR.equals(invalid.getReason()));
  }

  private static Headers.Builder impersonation(KubeconfigEntry user) {
    Headers.Builder headers = new Headers.Builder();
    user.text("as").ifPresent(name -> headers.addUnsafeNonAscii("Impersonate-User", name));
    user.text("as-uid").ifPresent(uid -> headers.addUnsafeNonAscii("Impersonate-Uid", uid));
    user.fields()
        .list("as-groups")
        .texts()
        .forEach(group -> headers.addUnsafeNonAscii("Impersonate-Group", group));
    JsonObject extra = user.fields().map("as-user-extra");
    for (String key : extra.entries().keySet()) {
      String header = "Impersonate-Extra-" + URLEncoder.encode(key, UTF_8).replace("+", "%20");
      extra.list(key).texts().forEach(value -> headers.addUnsafeNonAscii(header, value));
    }
    if (user.text("as").isEmpty()
        && Stream.of("as", "as-uid", "as-groups", "as-user-extra").anyMatch(user::has)) {
      throw user.invalid("impersonation needs a user name in the field 'as'");
    }
    return headers;
  }
}
