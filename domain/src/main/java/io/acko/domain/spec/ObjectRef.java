package io.acko.domain.spec;

import io.acko.domain.api.Provisional;

/** A reference to an object in the cluster's namespace, by kind and name. */
@Provisional
public record ObjectRef(ObjectKind kind, String name) implements Comparable<ObjectRef> {
  @Override
  public int compareTo(ObjectRef other) {
    int byKind = kind.compareTo(other.kind);
    return byKind != 0 ? byKind : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return kind.kind() + "/" + name;
  }
}
