package io.acko.adapters.simulation.kubernetes;

/** The locks that running servers have on their data files, as an init container finds them. */
public interface FileLocks {
  /** Returns whether a server has locked the file that this path leads to in the pod. */
  boolean isLocked(StoredObject pod, String path);

  /** Returns whether a server has locked a file on a volume that the pod is told to erase. */
  boolean blockErasure(StoredObject pod);
}
