package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import okhttp3.Credentials;

/** The credentials of a kubeconfig's user. A token is renewed when it expires or is rejected. */
final class Login {
  /** How often a token file is read again, as in client-go. The kubelet rotates such files. */
  private static final Duration TOKEN_FILE_PERIOD = Duration.ofMinutes(1);

  /**
   * How long a request waits for another one's renewal, so that a hung plugin collects no threads.
   */
  private static final Duration RENEWAL_WAIT = Duration.ofSeconds(30);

  private final KubeconfigEntry user;
  private final InstantSource clock;
  private final Source source;
  private final Optional<String> certificate;
  private final ReentrantLock renewal = new ReentrantLock();
  private volatile Credential current;
  private volatile boolean hasReadTokenFile;

  /**
   * What proves the user's identity.
   *
   * @param authorization the value of the Authorization header
   * @param certificate a certificate chain and its private key, as PEM text
   */
  record Credential(Optional<String> authorization, Optional<String> certificate, Instant expires) {
    /** Omits the secrets. */
    @Override
    public String toString() {
      return "a credential that expires at " + expires;
    }
  }

  /** Supplies credentials, and has the explanation for the case that they are rejected. */
  private record Source(Supplier<Credential> credentials, String rejection) {}

  /** Gets the first credential at once, because a login can take longer than a request may. */
  Login(KubeconfigContext context, InstantSource clock) {
    this.user = context.user();
    this.clock = clock;
    this.source = source(context);
    this.current = fetch();
    this.certificate = current.certificate();
  }

  static String bearer(String token) {
    return "Bearer " + token.strip();
  }

  /** Returns the client certificate and its key. They stay the same until the process ends. */
  Optional<String> certificate() {
    return certificate;
  }

  Credential current() throws IOException {
    Credential known = current;
    if (clock.instant().isBefore(known.expires())) {
      return known;
    }
    try {
      return renew(known);
    } catch (IOException failed) {
      // A token file is only read again after a fixed period, so its last token may still be valid.
      // If the API server rejects that token, the next renewal reports the problem with the file.
      if (user.has("tokenFile")) {
        return known;
      }
      throw failed;
    }
  }

  /** Replaces an outdated credential, unless another request has done that meanwhile. */
  Credential renew(Credential outdated) throws IOException {
    try {
      if (!renewal.tryLock(RENEWAL_WAIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException(user + ": the exec command has not finished");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    try {
      if (current.equals(outdated)) {
        current = fetch();
      }
      return current;
    } catch (IllegalStateException failed) {
      throw new IOException(failed.getMessage());
    } finally {
      renewal.unlock();
    }
  }

  /** Explains a response with the status 401. */
  String rejection() {
    return user
        + ": "
        + (current.certificate().equals(certificate)
            ? source.rejection()
            : "the API server rejected the client certificate from exec, which is only renewed at startup; start again, or "
                + KubeconfigEntry.USE_KUBECTL_PROXY);
  }

  private Credential fetch() {
    Credential fetched = source.credentials().get();
    if (fetched.authorization().filter(header -> !header.matches("\\w+ \\p{Print}+")).isPresent()) {
      throw user.invalid("the token is empty, or contains a line break or a non-ASCII character");
    }
    return fetched;
  }

  /** Selects the way to log in, with kubectl's order of precedence. */
  private Source source(KubeconfigContext context) {
    if (!context.server().isHttps()) {
      return fixed(
          Optional.empty(),
          Optional.empty(),
          "no credentials are sent without TLS; start the cluster's server with https://");
    }
    user.requireAtMostOne("token", "username");
    user.requireAtMostOne("tokenFile", "username");
    user.requireAtMostOne("exec", "auth-provider");
    Optional<String> pem =
        user.pem("client-certificate")
            .map(chain -> chain + "\n" + user.pem("client-key").orElse(""));
    if (user.has("tokenFile")) {
      return new Source(
          () ->
              new Credential(
                  tokenFromFile().map(Login::bearer), pem, clock.instant().plus(TOKEN_FILE_PERIOD)),
          rejected("token in tokenFile"));
    }
    if (user.has("token")) {
      return fixed(user.text("token").map(Login::bearer), pem, rejected("token"));
    }
    if (user.has("username")) {
      String password = user.text("password").orElse("");
      return fixed(
          user.text("username").map(name -> Credentials.basic(name, password, UTF_8)),
          pem,
          rejected("username and password"));
    }
    if (user.has("auth-provider")) {
      return fixed(
          Optional.of(bearer(idToken())),
          pem,
          "the API server rejected the id-token of auth-provider, which only kubectl renews; run 'kubectl version' and start again, or "
              + KubeconfigEntry.USE_KUBECTL_PROXY);
    }
    if (pem.isPresent()) {
      return fixed(Optional.empty(), pem, rejected("client-certificate"));
    }
    if (user.has("exec")) {
      return new Source(new ExecPlugin(context)::run, rejected("credentials from exec"));
    }
    return fixed(
        Optional.empty(), pem, "no credentials are set; add a token, a client-certificate or exec");
  }

  /** As in client-go, the field {@code token} applies only until the file has been read once. */
  private Optional<String> tokenFromFile() {
    try {
      Optional<String> token = user.file("tokenFile");
      hasReadTokenFile = true;
      return token;
    } catch (IllegalStateException unreadable) {
      if (hasReadTokenFile) {
        throw unreadable;
      }
      return Optional.of(user.text("token").orElseThrow(() -> unreadable));
    }
  }

  private String idToken() {
    JsonObject provider = user.fields().map("auth-provider");
    return provider
        .map("config")
        .nonEmptyText("id-token")
        .filter(_ -> provider.has("name", "oidc"))
        .orElseThrow(
            () ->
                user.invalid(
                    "auth-provider is supported only with the name oidc and an id-token; use exec instead, or "
                        + KubeconfigEntry.USE_KUBECTL_PROXY));
  }

  private static Source fixed(
      Optional<String> authorization, Optional<String> pem, String rejection) {
    return new Source(() -> new Credential(authorization, pem, Instant.MAX), rejection);
  }

  private static String rejected(String what) {
    return "the API server rejected the "
        + what
        + ", which may have expired; renew the credentials";
  }
}
