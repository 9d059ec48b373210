package io.acko.adapters.simulation.kubernetes;

/** What an init container can learn about the servers that use a data file, or have used it. */
public interface FileLocks {
  /** Returns whether a server has locked the file that this path leads to in the pod. */
  boolean isLocked(StoredObject pod, String path);

  /** Returns whether the file has data, but its header does not name the cluster with this key. */
  boolean isOfAnotherCluster(StoredObject pod, String path, String key);

  /** Returns whether a server has locked a file on a volume that the pod is told to erase. */
  boolean blockErasure(StoredObject pod);
}
