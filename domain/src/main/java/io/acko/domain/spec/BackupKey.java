package io.acko.domain.spec;

import io.acko.domain.api.Provisional;
import java.util.Comparator;

/** The kind, namespace and name of a backup, restore or schedule. */
@Provisional
public record BackupKey(BackupKind kind, String namespace, String name)
    implements Comparable<BackupKey> {

  private static final Comparator<BackupKey> ORDER =
      Comparator.comparing(BackupKey::kind)
          .thenComparing(BackupKey::namespace)
          .thenComparing(BackupKey::name);

  @Override
  public int compareTo(BackupKey other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return kind.kind() + " " + namespace + "/" + name;
  }
}
