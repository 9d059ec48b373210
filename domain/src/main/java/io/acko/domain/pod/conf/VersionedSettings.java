package io.acko.domain.pod.conf;

import io.acko.domain.aerospike.config.LuaSandbox;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the settings that only some servers accept. The operator cannot write them into the
 * ConfigMap, because the image's tag may not tell the version.
 */
final class VersionedSettings {
  private static final String NETWORK = "\nnetwork {\n";
  private static final String LUA = "\n" + LuaSandbox.SECTION + " {\n";
  private static final Pattern VERSION_8 =
      Pattern.compile("build 8\\.([0-9]{1,9})\\.([0-9]{1,9})\\.([0-9]{1,9})");

  private VersionedSettings() {}

  /** Returns the text with the additions. The text must not end with a line break. */
  static String addTo(String text, PodEnvironment pod) {
    // The line break lets a section in the first line match too.
    String lines = "\n" + text;
    String version = pod.serverVersion().orElse("");
    if (pod.adminPort().isPresent() && !text.contains("\n\tadmin {") && hasAdminPort(pod)) {
      String admin = "\tadmin {\n\t\taddress MY_POD_IP\n\t\tport " + pod.adminPort().get();
      lines = insert(lines, NETWORK, admin + "\n\t}\n");
    }
    String setting = "\t" + LuaSandbox.SETTING + " ";
    if (pod.sandboxesLua() && !text.contains("\n" + setting) && hasLuaSetting(version)) {
      lines = insert(lines.contains(LUA) ? lines : lines + LUA + "}", LUA, setting + "false\n");
    }
    return lines.substring(1);
  }

  /** A server of 8.0 rejects the admin section. */
  private static boolean hasAdminPort(PodEnvironment pod) {
    return pod.serverVersion().filter(version -> !version.contains("build 8.0.")).isPresent();
  }

  /**
   * A server before 8.0.0.17 or 8.1.2.2 aborts on {@code allow-unsafe-lua}. After version 8, a
   * server needs no setting.
   */
  private static boolean hasLuaSetting(String version) {
    Matcher numbers = VERSION_8.matcher(version);
    if (!numbers.find()) {
      return false;
    }
    int patch = Integer.parseInt(numbers.group(2));
    int build = Integer.parseInt(numbers.group(3));
    return switch (Integer.parseInt(numbers.group(1))) {
      case 0 -> build >= 17;
      case 1 -> patch > 2 || (patch == 2 && build >= 2);
      default -> true;
    };
  }

  private static String insert(String text, String sectionStart, String lines) {
    return text.replaceFirst(
        Pattern.quote(sectionStart), Matcher.quoteReplacement(sectionStart + lines));
  }
}
