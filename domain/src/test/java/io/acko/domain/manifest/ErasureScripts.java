package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfFile;
import java.util.List;

/** The scripts that can erase a pod's storage, for the tests of other modules. */
public final class ErasureScripts {
  public static final String SURPLUS = SurplusScript.TEXT;
  public static final String VOLUMES = VolumeInitScript.TEXT;

  private ErasureScripts() {}

  /** Returns the command of the init container for a refill. */
  public static List<String> refill(ConfFile conf, List<String> namespaces) {
    return List.of(RefillScript.command(conf, namespaces));
  }
}
