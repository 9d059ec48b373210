package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;

/**
 * A section in the parameter table.
 *
 * <p>The parameter table lists what a server version accepts in {@code aerospike.conf}.
 *
 * @param context the enclosing sections; empty at the top level
 * @param plural the key under which the spec lists several of these sections, if any
 * @param since the first server version that supports the section; empty if the section exists in
 *     all versions that the table covers
 */
public record ConfigSectionDefinition(
    String context,
    String name,
    Kind kind,
    boolean isEnterpriseOnly,
    Optional<String> plural,
    Optional<ServerVersion> since) {

  /** The kind of label between the section name and its opening brace. */
  public sealed interface Kind {}

  /** No label. */
  public record Plain() implements Kind {}

  /** A user-defined name with a length in this range. */
  public record Named(int minLength, int maxLength) implements Kind {}

  /** The label is a type, such as {@code memory}. The type determines the allowed parameters. */
  public record Typed(List<String> types) implements Kind {
    public Typed {
      types = List.copyOf(types);
    }
  }

  /** The server ignores the whole section. */
  public record Ignored() implements Kind {}

  /**
   * Returns the path under which the table lists the section's contents, such as {@code
   * network/heartbeat}.
   */
  public String innerContext() {
    return context.isEmpty() ? name : context + "/" + name;
  }

  /**
   * Like {@link #innerContext()}, for one type of a typed section. An example is {@code
   * namespace/storage-engine-memory}.
   */
  public String innerContext(String type) {
    return innerContext() + "-" + type;
  }
}
