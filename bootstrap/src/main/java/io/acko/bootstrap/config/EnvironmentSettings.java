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
  /**
   * The prefix of the variables that configure the Kubernetes control plane in tests. An operator
   * that a test starts inherits them, so they must not be rejected as unknown settings.
   */
  private static final String CONTROL_PLANE = Setting.PREFIX + "CONTROL_PLANE_";

  /**
   * Matches the names of Service links, the variables that Kubernetes adds to a pod for each
   * Service in its namespace. They can look like settings: a Service named {@code acko-webhook}
   * results in {@code ACKO_WEBHOOK_SERVICE_HOST}, for example.
   */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)");

  /**
   * Matches the value of a Service link, such as {@code tcp://10.0.0.1:443}. A name such as {@code
   * ACKO_WEBHOOK_PORT} can be a Service link or a setting, and only the value shows which it is.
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
