package io.acko.adapters.testkit.controlplane;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The {@code control-plane.*} system properties. */
public final class ControlPlaneSettings {
  private static final String DEFAULT_K3S_IMAGE = "rancher/k3s:v1.35.4-k3s1";

  private ControlPlaneSettings() {}

  /** The kinds of control plane. */
  enum Source {
    KUBECONFIG,
    LOCAL,
    K3S
  }

  static Optional<Path> kubeconfig() {
    return text("control-plane.kubeconfig").map(Path::of);
  }

  /** Returns the only source to try, if one is set. */
  static Optional<Source> source() {
    return text("control-plane.source").map(name -> Source.valueOf(name.toUpperCase(Locale.ROOT)));
  }

  static boolean allows(Source source) {
    return source().map(source::equals).orElse(true);
  }

  /** Returns whether tests fail, instead of being skipped, if no control plane is available. */
  static boolean required() {
    return Boolean.getBoolean("control-plane.required");
  }

  /** Returns whether to keep logs and data after a clean shutdown. */
  static boolean keep() {
    return Boolean.getBoolean("control-plane.keep");
  }

  /** Returns the K3s image, which the end-to-end suite also uses. */
  public static String k3sImage() {
    return text("control-plane.k3s-image").orElse(DEFAULT_K3S_IMAGE);
  }

  private static Optional<String> text(String property) {
    return Optional.ofNullable(System.getProperty(property)).filter(value -> !value.isBlank());
  }
}
