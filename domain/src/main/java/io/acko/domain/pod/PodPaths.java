package io.acko.domain.pod;

import io.acko.domain.observation.StartupFiles;

/** Where a pod finds its files. The notes and markers are in {@code PersistedKey}. */
public final class PodPaths {
  /** The directory of the ConfigMap. The kubelet updates it with a delay. */
  public static final String CONFIG_MAP = "/configmap/";

  /** The present configuration of the pod's rack, with placeholders. */
  public static final String RACK_CONF = CONFIG_MAP + "aerospike.conf";

  /** The configuration of the pod's own server. It outlives the container, but not the pod. */
  public static final String OWN_CONF = "/etc/aerospike/aerospike.conf";

  /** The kubelet copies this file into the pod's status when the container ends. */
  public static final String TERMINATION_LOG = "/dev/termination-log";

  private PodPaths() {}

  /** Returns the path of one of the {@link StartupFiles}. */
  public static String inConfigMap(String key) {
    return CONFIG_MAP + key;
  }
}
