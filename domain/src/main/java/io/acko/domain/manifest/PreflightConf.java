package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.json.JsonDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Adapts {@code aerospike.conf} to a preflight pod. A preflight pod is a short-lived pod that tests
 * a change before any database pod is restarted.
 *
 * <p>The test should use the real configuration, so only two kinds of setting are changed: settings
 * with which the pod could reach the cluster or its data or be reached by a client, and settings
 * that work only in a database pod.
 *
 * @param scratchMounts where the server mounts the volumes that the preflight pod replaces with
 *     empty volumes
 * @param hostNetwork whether the database pods use the host network. The preflight pod never uses
 *     the host network
 */
record PreflightConf(List<String> scratchMounts, boolean hostNetwork) {
  /** The directory of the files that replace devices. */
  static final String SCRATCH_DIRECTORY = "/preflight";

  /** The size of each data file. The files are sparse, so this is only an upper limit. */
  private static final String FILE_SIZE = "256M";

  private static final Set<String> IDENTITY = Set.of("cluster-name", "node-id", "min-cluster-size");

  /** Placeholders whose values exist or resolve only for a database pod. */
  private static final Pattern DATABASE_POD_ONLY =
      Pattern.compile("MY_POD_NAME|MY_(ALTERNATE_)?ACCESS_");

  ConfFile adapt(ConfFile conf) {
    return PreflightLoopback.conf(
        conf.change(this::service, "service")
            .change(this::network, "network")
            .change(this::storage, "namespace", "storage-engine")
            .change(this::logFile, "logging", "file"));
  }

  private ConfBlock service(ConfBlock service) {
    ConfBlock own =
        without(
                service,
                setting ->
                    IDENTITY.contains(setting.name())
                        // A server can pin itself only if it listens on a physical interface.
                        || setting.name().equals("auto-pin")
                        || (hostNetwork && setting.name().equals("node-id-interface")))
            .with(List.of(new ConfSetting("cluster-name", "acko-preflight")));
    return own.values("node-id-interface").isPresent()
        ? own
        : own.with(List.of(new ConfSetting("node-id", "ACFFFFFFFFFFFF")));
  }

  private ConfBlock network(ConfBlock network) {
    return without(
        network,
        setting ->
            setting.name().endsWith("mesh-seed-address-port")
                || (hostNetwork && setting.name().endsWith("address"))
                || DATABASE_POD_ONLY.matcher(String.join(" ", setting.values())).find());
  }

  /**
   * Replaces every device with a file, because a privileged container can open the devices of its
   * host.
   */
  private ConfBlock storage(ConfBlock engine) {
    List<ConfItem> items = new ArrayList<>();
    for (ConfItem item : engine.items()) {
      switch (item) {
        case ConfSetting(String name, List<String> paths) when name.equals("device") ->
            items.add(new ConfSetting("file", paths.stream().map(PreflightConf::scratch).toList()));
        case ConfSetting(String name, List<String> paths) when name.equals("file") ->
            items.add(new ConfSetting(name, paths.stream().map(this::file).toList()));
        case ConfSetting _, ConfBlock _ -> items.add(item);
      }
    }
    ConfBlock files = new ConfBlock(engine.name(), engine.label(), items);
    return files.values("file").isEmpty()
        ? files
        : without(files, setting -> setting.name().equals("filesize"))
            .with(List.of(new ConfSetting("filesize", FILE_SIZE)));
  }

  private ConfBlock logFile(ConfBlock sink) {
    return new ConfBlock(sink.name(), sink.label().stream().map(this::file).toList(), sink.items());
  }

  /**
   * Returns the path that the preflight pod uses for a file. If the file is itself a mounted
   * volume, the pod has an empty directory in its place, so the file needs another path.
   */
  private String file(String path) {
    return scratchMounts.contains(path) ? scratch(path) : path;
  }

  private static String scratch(String path) {
    return SCRATCH_DIRECTORY + "/" + JsonDigest.of(path);
  }

  private static ConfBlock without(ConfBlock block, Predicate<ConfSetting> removed) {
    return new ConfBlock(
        block.name(),
        block.label(),
        block.items().stream()
            .filter(item -> !(item instanceof ConfSetting setting && removed.test(setting)))
            .map(item -> item instanceof ConfBlock inner ? without(inner, removed) : item)
            .toList());
  }
}
