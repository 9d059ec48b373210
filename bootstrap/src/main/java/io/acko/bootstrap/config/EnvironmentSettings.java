package io.acko.bootstrap.config;

import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.SpellingSuggestions;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads settings from environment variables. An unknown {@code ACKO_} variable is an error. */
public final class EnvironmentSettings {
  /** The test control plane's variables, which an operator started by a test inherits. */
  private static final String CONTROL_PLANE = Setting.PREFIX + "CONTROL_PLANE_";

  /**
   * The variables that Kubernetes injects for each Service in the namespace, such as one named
   * {@code acko-webhook}.
   */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)");

  /**
   * Distinguishes a Service link from a setting with the same name, such as {@code
   * ACKO_WEBHOOK_PORT}.
   */
  private static final Pattern LINK_VALUE = Pattern.compile("(tcp|udp|sctp)://.*");

  private static final List<String> VARIABLES =
      Arrays.stream(Setting.values()).map(Setting::variable).toList();

  private EnvironmentSettings() {}

  public static Map<Setting, String> read(Map<String, String> environment) {
    Map<Setting, String> settings = new EnumMap<>(Setting.class);
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      if (name.startsWith(Setting.PREFIX) && !isUnrelated(name, variable.getValue())) {
        settings.put(known(name), variable.getValue());
      }
    }
    return settings;
  }

  private static boolean isUnrelated(String name, String value) {
    boolean ours = VARIABLES.contains(name);
    return name.startsWith(CONTROL_PLANE)
        || (ours ? LINK_VALUE.matcher(value).matches() : SERVICE_LINK.matcher(name).matches());
  }

  private static Setting known(String name) {
    if (!VARIABLES.contains(name)) {
      throw new UsageException(
          "unknown setting "
              + name
              + " in the environment"
              + SpellingSuggestions.hint(name, VARIABLES));
    }
    return Setting.valueOf(name.substring(Setting.PREFIX.length()));
  }
}
