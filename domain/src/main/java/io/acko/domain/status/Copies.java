package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import java.util.List;

/**
 * How many complete copies of an Aerospike namespace are on running servers. The partition with the
 * fewest copies determines the number. A replica that is still being filled, or is on the volume of
 * a stopped pod, does not count.
 */
public sealed interface Copies {
  /** Describes the copies, and says which pods must keep running. */
  String summary();

  /** Where the servers keep a namespace. */
  enum Medium implements ApiEnum {
    MEMORY,
    EPHEMERAL,
    PERSISTENT
  }

  /**
   * The result of counting.
   *
   * @param complete the number of complete copies
   * @param soleHolders the pods that must not be stopped. Each has the only complete copy of a
   *     partition, or may have the only copy of a recent write
   */
  record Counted(int complete, Medium medium, List<String> soleHolders) implements Copies {
    public Counted {
      soleHolders = List.copyOf(soleHolders);
    }

    @Override
    public String summary() {
      String place =
          switch (medium) {
            case MEMORY -> "only in memory";
            case EPHEMERAL -> "on storage that a restart may lose";
            case PERSISTENT -> "on PVCs";
          };
      return complete == 1
          ? "1 complete copy, " + place + "; do not stop " + String.join(", ", soleHolders)
          : complete + " complete copies, " + place;
    }
  }

  /**
   * The copies cannot be counted from the responses of the servers, so any pod may have the only
   * copy.
   */
  record Unknown(String cause) implements Copies {
    @Override
    public String summary() {
      return "copies unknown: " + cause + "; do not stop any pod";
    }
  }
}
