package io.acko.domain.pod;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;

/** Where a pod finds its files. The notes and markers are in {@code PersistedKey}. */
public final class PodPaths {
  /** The directory of the ConfigMap. The kubelet updates it with a delay. */
  public static final String CONFIG_MAP = "/configmap/";

  /** The present configuration of the pod's rack, with placeholders. */
  public static final String RACK_CONF = CONFIG_MAP + PersistedKey.AEROSPIKE_CONF.key();

  /** The configuration of the pod's own server. It outlives the container, but not the pod. */
  public static final String OWN_CONF = "/etc/aerospike/" + PersistedKey.AEROSPIKE_CONF.key();

  /** The name of the file with the pod's {@code AppliedSettings}. */
  public static final String APPLIED_SETTINGS_NAME = "applied-settings";

  /**
   * That file shares the volume of the migration agent's file, so that no further volume name and
   * mount path are taken from the user.
   */
  public static final String APPLIED_SETTINGS =
      ObjectNames.MIGRATION_HOLD_DIRECTORY + "/" + APPLIED_SETTINGS_NAME;

  /** The kubelet copies this file into the pod's status when the container ends. */
  public static final String TERMINATION_LOG = "/dev/termination-log";

  private PodPaths() {}

  /** Returns the path of one of the {@link StartupFiles}. */
  public static String inConfigMap(String key) {
    return CONFIG_MAP + key;
  }
}
