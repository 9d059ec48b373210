package io.acko.domain.admission.rules;

import java.util.regex.Pattern;

/** The formats that Kubernetes and Prometheus require for names and values. */
public enum KubernetesNameFormat {
  /** The name of a container, volume or pod (RFC 1123 label). */
  LABEL("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", 63),
  /** The name of a Service, which must start with a letter (RFC 1035 label). */
  SERVICE_NAME("[a-z]([-a-z0-9]{0,61}[a-z0-9])?", 63),
  /** The name of most other objects (RFC 1123 subdomain). */
  OBJECT_NAME("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*", 253),
  /** A label value, which may be empty. */
  LABEL_VALUE("([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?", 63),
  /** A label or annotation key, with an optional domain prefix. */
  LABEL_KEY(
      "([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?"
          + "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?",
      317),
  /** The mount path of a volume. */
  MOUNT_PATH("/[^:]*", 4096),
  /** A relative path that stays inside its volume. */
  SUB_PATH("(?!/)(?!(.*/)?\\.\\.(/.*)?$).*", 4096),
  /** A Prometheus label name. */
  METRIC_LABEL("[A-Za-z_][A-Za-z0-9_]*", 253),
  /** A Prometheus duration. */
  SCRAPE_INTERVAL(
      "0|(?!$)([0-9]{1,9}y)?([0-9]{1,9}w)?([0-9]{1,9}d)?([0-9]{1,9}h)?([0-9]{1,9}m)?"
          + "([0-9]{1,9}s)?([0-9]{1,9}ms)?",
      80),
  /** An IPv4 or IPv6 CIDR. */
  ADDRESS_RANGE(
      "(((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)/(3[0-2]|[12]?\\d))"
          + "|([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*/(12[0-8]|1[01]\\d|[1-9]?\\d))",
      49),
  /**
   * An image reference, with optional registry, tag and digest. Only the registry and the tag may
   * have capital letters; a kubelet cannot parse any other name.
   */
  IMAGE(
      "(([A-Za-z0-9][-A-Za-z0-9.]*|\\[[0-9A-Fa-f:]+])(:[0-9]+)?/)?"
          + "[a-z0-9]++(([./]|__?|-++)[a-z0-9]++)*+(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?"
          + "(@[A-Za-z0-9_+.-]+:[0-9a-fA-F]{32,})?",
      1024);

  private final Pattern pattern;
  private final int maxLength;

  KubernetesNameFormat(String pattern, int maxLength) {
    this.pattern = Pattern.compile(pattern);
    this.maxLength = maxLength;
  }

  /** Returns whether the text has this format. */
  public boolean matches(String text) {
    return text.length() <= maxLength && pattern.matcher(text).matches();
  }

  public boolean rejects(String text) {
    return !matches(text);
  }
}
