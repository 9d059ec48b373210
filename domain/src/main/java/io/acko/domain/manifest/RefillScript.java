package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The script of the init container that empties a pod's data files and devices for a refill (ADR
 * 0073). It is part of the pod template, so that a pod keeps the script when the spec changes.
 *
 * <p>A refill is a restart in which the pod returns with empty storage and gets its records from
 * the other replicas.
 */
final class RefillScript {
  // The kubelet rewrites "$$" and "$(NAME)" in a command, so the script must contain neither.
  static final String TEXT =
      ShellScript.load(RefillScript.class, "refill.sh")
          .render(
              Map.of(
                  "INFO_FUNCTION", ShellScript.INFO_FUNCTION.stripTrailing(),
                  "LOCK_FUNCTION", ShellScript.LOCK_FUNCTION,
                  "ERASE_FUNCTIONS", ShellScript.ERASE_FUNCTIONS,
                  "ORIGIN_FUNCTIONS", ShellScript.ORIGIN_FUNCTIONS,
                  "DUE_KEY", StartupFiles.REFILL_DUE,
                  "TIMEOUT_SECONDS", StartupFiles.REFILL_TIMEOUT.toSeconds(),
                  "EMPTIED", ObservedRefill.EMPTIED,
                  "REFILL", ObservedRefill.REFILL));

  private RefillScript() {}

  /** Returns the command for the result of {@link #places}. */
  static List<String> command(List<String> places) {
    return Stream.concat(
            Stream.of("bash", "-c", TEXT, ObjectNames.REFILL_CONTAINER), places.stream())
        .toList();
  }

  /**
   * Returns {@code NAMESPACE=PATH} for each data file and device of the given Aerospike namespaces,
   * including shadow files and shadow devices.
   */
  static List<String> places(ConfFile conf, List<String> namespaces) {
    List<String> places = new ArrayList<>();
    for (ConfBlock namespace : conf.blocks("namespace")) {
      String name = String.join(" ", namespace.label());
      new ConfFile(namespace.items())
          .blocks("storage-engine").stream()
              .filter(_ -> namespaces.contains(name))
              .flatMap(engine -> engine.settings("file", "device"))
              .flatMap(setting -> setting.values().stream())
              .forEach(path -> places.add(name + "=" + path));
    }
    return places;
  }
}
