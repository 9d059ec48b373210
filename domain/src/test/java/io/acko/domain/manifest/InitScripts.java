package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfParser;
import java.util.List;

/** The scripts of the init containers, for the tests of other modules. */
public final class InitScripts {
  public static final String CONF = InitContainerScript.TEXT;
  public static final String VOLUMES = VolumeInitScript.TEXT;
  public static final String REFILL = RefillScript.TEXT;

  private InitScripts() {}

  /** Returns the arguments that the container for a refill gets for this configuration. */
  public static List<String> refillArguments(String conf, List<String> namespaces) {
    List<String> command =
        RefillScript.command(
            RefillScript.places(ConfParser.parse(conf).known().orElseThrow(), namespaces));
    return command.subList(4, command.size());
  }
}
