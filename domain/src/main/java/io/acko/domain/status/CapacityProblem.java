package io.acko.domain.status;

import java.util.Optional;
import java.util.stream.Stream;

/** Why a namespace rejects writes, or may soon do so. The server's own causes come first. */
public enum CapacityProblem {
  DATA_USED("DataUsedPct"),
  DATA_AVAILABLE("DataAvailPct"),
  INDEXES_MEMORY("IndexesMemoryBudget"),
  SYSTEM_MEMORY("SystemMemory"),
  /** The server reports stop-writes, but the usage has fallen since it checked its limits. */
  LIMIT_REACHED("LimitReached"),
  CLOCK_SKEW("ClockSkew"),
  /** Writes fail although the server does not report stop-writes. */
  OUT_OF_BLOCKS("OutOfFreeBlocks"),
  SET_QUOTA("SetQuota"),
  NEARLY_FULL("NearlyFull"),
  INDEXES_NEARLY_FULL("IndexesNearlyFull"),
  NO_ROOM_FOR_NODE_LOSS("NoRoomForNodeLoss");

  private final String text;

  CapacityProblem(String text) {
    this.text = text;
  }

  /** Returns the reason of the condition. */
  public String text() {
    return text;
  }

  public static Optional<CapacityProblem> of(String text) {
    return Stream.of(values()).filter(problem -> problem.text.equals(text)).findFirst();
  }
}
