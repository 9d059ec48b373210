package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * A context, cluster or user of a kubeconfig.
 *
 * @param label names the entry in messages
 * @param folder the folder of the entry's own file, where its relative paths start
 */
record KubeconfigEntry(String label, JsonObject fields, Path folder) {
  /** The way around a setting that only kubectl supports. */
  static final String USE_KUBECTL_PROXY =
      "run 'kubectl proxy', and use a kubeconfig whose server is http://127.0.0.1:8001";

  Optional<String> text(String field) {
    return fields.nonEmptyText(field);
  }

  boolean has(String field) {
    return fields
        .get(field)
        .filter(value -> !value.isEmpty() && !fields.has(field, ""))
        .isPresent();
  }

  /** Returns the contents of the file that a field names. */
  Optional<String> file(String field) {
    return text(field)
        .map(
            name -> {
              try {
                return new String(Files.readAllBytes(folder.resolve(name)), UTF_8);
              } catch (IOException _) {
                // A key or token that was pasted into the wrong field must not be printed.
                boolean isPath = name.matches("(\\.{0,2}/.*|.*\\.[a-z]{3,5})");
                throw invalid(
                    "cannot read the file in "
                        + field
                        + (isPath ? ", " + folder.resolve(name) : ""));
              }
            });
  }

  /** Returns the PEM text from the file in {@code field}, or from {@code field-data}. */
  Optional<String> pem(String field) {
    String inline = field + "-data";
    requireAtMostOne(field, inline);
    try {
      return text(inline)
          .map(data -> new String(Base64.getDecoder().decode(data.replaceAll("\\s", "")), UTF_8))
          .or(() -> file(field));
    } catch (IllegalArgumentException _) {
      throw invalid(inline + " is not valid base64");
    }
  }

  void requireAtMostOne(String first, String second) {
    if (has(first) && has(second)) {
      throw invalid("both " + first + " and " + second + " are set; remove one of them");
    }
  }

  /** Returns an error that names this entry. It has no cause, because parsers quote their input. */
  IllegalStateException invalid(String problem) {
    return new IllegalStateException(label + ": " + problem);
  }

  /** Omits the fields, which contain secrets. */
  @Override
  public String toString() {
    return label;
  }
}
