package io.acko.domain.pod.start;

import io.acko.domain.pod.witness.UnwatchedMark;
import java.util.List;
import java.util.Optional;

/** What the first process of the server's container does after the agent has prepared a start. */
public sealed interface StartOrder {
  /** The container ends with the exit code 0 and this termination message. */
  record EndContainer(String report) implements StartOrder {}

  /**
   * The server starts. The other jobs of the agent get this order as their argument, so that they
   * can start anew after the agent was killed.
   *
   * @param confFile the path of the server's configuration
   * @param filesToLock the data files whose locks the server holds until it ends
   * @param marks where to note that no agent watches the server
   * @param settings the settings in that configuration that can keep the server out of a cluster
   */
  record StartServer(
      String confFile,
      List<String> filesToLock,
      List<UnwatchedMark> marks,
      ClusterSettings settings,
      Fill fill)
      implements StartOrder {
    public StartServer {
      filesToLock = List.copyOf(filesToLock);
      marks = List.copyOf(marks);
    }
  }

  /** Whether migrations have to fill a server that starts. */
  enum Fill {
    /** The server has its records. */
    NOT_NEEDED,
    /** The server lacks records. The pod stays marked as unfilled until it has received them. */
    UNFILLED,
    /** The server's records were surplus. The mark also ends with an orderly shutdown. */
    MARKED_FOR_CRASH;

    /** Takes the result of {@link ContainerRun#pathToMarkForCrash}. */
    public static Fill of(boolean startsUnfilled, Optional<DataPath> markedForCrash) {
      if (startsUnfilled) {
        return UNFILLED;
      }
      return markedForCrash.isPresent() ? MARKED_FOR_CRASH : NOT_NEEDED;
    }
  }
}
