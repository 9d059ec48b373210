package io.acko.adapters.ui.file;

import java.util.regex.Pattern;

/** Validates Kubernetes namespace names, which are RFC 1123 labels. */
final class NamespaceNames {
  static final String ADVICE =
      "use at most 63 lowercase letters, digits and dashes, with no dash at either end";

  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  private NamespaceNames() {}

  static boolean isValid(String name) {
    return LABEL.matcher(name).matches();
  }

  static String errorMessage(String name) {
    return "'" + name + "' is not a valid namespace name";
  }
}
