package io.acko.bootstrap.config;

import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.domain.admission.rules.KubernetesNameFormat;
import io.acko.domain.spec.CircuitBreakerOverrides;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Parses setting values. Throws {@link UsageException} for an invalid one. */
record SettingReader(Map<Setting, String> given) {

  Optional<String> text(Setting setting) {
    String value = given.getOrDefault(setting, setting.defaultValue()).strip();
    return value.isEmpty() ? Optional.empty() : Optional.of(value);
  }

  Optional<Path> file(Setting setting) {
    // The file is the kubeconfig. An empty value is an error and does not select the default
    // kubeconfig, which may point to another Kubernetes cluster than the user intended.
    return Optional.ofNullable(given.get(setting)).map(value -> readable(setting, value.strip()));
  }

  private static Path readable(Setting setting, String value) {
    Path file = Path.of(value);
    if (Files.isRegularFile(file) && Files.isReadable(file)) {
      return file;
    }
    throw invalid(setting, value, "an existing, readable file");
  }

  List<String> namespaces(Setting setting) {
    String list = text(setting).orElse("");
    // Unset shell variables turn "$A,$B" into ",". Such a list must not select all namespaces.
    if (list.matches("[,\\s]+")) {
      throw invalid(setting, list, "a list with at least one namespace");
    }
    return text(setting).stream()
        .flatMap(value -> Arrays.stream(value.split(",", -1)))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(part -> namespace(setting, part))
        .toList();
  }

  /** Reads the name of a Kubernetes namespace. An empty value selects the default. */
  String namespace(Setting setting) {
    return namespace(setting, text(setting).orElse(setting.defaultValue()));
  }

  private static String namespace(Setting setting, String value) {
    if (KubernetesNameFormat.LABEL.matches(value)) {
      return value;
    }
    throw invalid(
        setting, value, "a namespace name of at most 63 lowercase letters, digits and dashes");
  }

  int number(Setting setting, int least, int most) {
    String value = required(setting);
    try {
      int number = Integer.parseInt(value);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException notANumber) {
      // Reported below.
    }
    throw invalid(setting, value, "a number from " + least + " to " + most);
  }

  Duration duration(Setting setting) {
    String value = required(setting);
    return CircuitBreakerOverrides.duration(value)
        .orElseThrow(() -> invalid(setting, value, "a duration such as 500ms, 10s or 1h30m"));
  }

  <E extends Enum<E>> E choice(Setting setting, Class<E> choices) {
    String value = required(setting);
    List<String> words =
        Arrays.stream(choices.getEnumConstants()).map(SettingReader::word).toList();
    return Arrays.stream(choices.getEnumConstants())
        .filter(choice -> word(choice).equalsIgnoreCase(value))
        .findFirst()
        .orElseThrow(
            () ->
                invalid(
                    setting, value, "one of " + words + SpellingSuggestions.hint(value, words)));
  }

  private static String word(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Reads a prefix for Kubernetes object names. */
  String name(Setting setting, int longest) {
    String value = required(setting);
    if (value.length() <= longest && KubernetesNameFormat.SERVICE_NAME.matches(value)) {
      return value;
    }
    throw invalid(
        setting,
        value,
        "at most " + longest + " lowercase letters, digits and dashes, starting with a letter");
  }

  /** Reads a Kubernetes object name, which may contain dots. */
  String object(Setting setting) {
    String value = required(setting);
    if (KubernetesNameFormat.OBJECT_NAME.matches(value)) {
      return value;
    }
    throw invalid(setting, value, "a name of lowercase letters, digits, dashes and dots");
  }

  /** Reads an HTTPS URL with a host and no path. */
  Optional<URI> url(Setting setting) {
    return text(setting).map(value -> address(setting, value));
  }

  private static URI address(Setting setting, String value) {
    try {
      URI url = new URI(value);
      boolean bare = !url.isOpaque() && url.getRawPath().isEmpty() && url.getRawQuery() == null;
      if ("https".equals(url.getScheme()) && url.getHost() != null && bare) {
        return url;
      }
    } catch (URISyntaxException noUrl) {
      // Reported below.
    }
    throw invalid(setting, value, "a URL such as https://host:9443");
  }

  private String required(Setting setting) {
    return text(setting).orElseThrow(() -> invalid(setting, "", setting.valueLabel()));
  }

  static UsageException invalid(Setting setting, String value, String expected) {
    return new UsageException(
        setting.option()
            + " (or "
            + setting.variable()
            + ") is '"
            + value
            + "'; it must be "
            + expected);
  }
}
