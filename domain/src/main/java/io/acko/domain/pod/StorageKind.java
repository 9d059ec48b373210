package io.acko.domain.pod;

/** What a path in the server's configuration leads to. */
public enum StorageKind {
  FILE,
  /** A block device. */
  DEVICE,
  ABSENT,
  /** A directory, or anything else that a server cannot store records in. */
  OTHER,
  /** The pod cannot tell, for example because it may not search the directory. */
  UNKNOWN
}
