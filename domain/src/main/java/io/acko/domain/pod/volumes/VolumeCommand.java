package io.acko.domain.pod.volumes;

import java.util.List;

/** What the operator has written into a pod's annotation {@code acko.io/volume-init-command}. */
public sealed interface VolumeCommand {
  /** The file in which the init containers see the annotation. */
  String FILE = "/order/order";

  /** The operator has not decided yet. */
  record Absent() implements VolumeCommand {}

  /** The server may start. */
  record Start() implements VolumeCommand {}

  /** A text that the pod does not understand. It neither erases nor starts on it. */
  record Unknown() implements VolumeCommand {}

  /**
   * The pod is to erase volumes.
   *
   * @param threads how many volumes are erased in parallel; at least 1
   */
  record Prepare(int threads, List<VolumeErasure> volumes) implements VolumeCommand {
    public Prepare {
      volumes = List.copyOf(volumes);
    }
  }

  /** Reads {@code start} or {@code prepare THREADS VOLUME=METHOD...} from the first line. */
  static VolumeCommand parse(String text) {
    List<String> words = List.of(text.lines().findFirst().orElse("").strip().split("\\s+", -1));
    return switch (words.getFirst()) {
      case "" -> new Absent();
      case "start" -> new Start();
      case "prepare" ->
          words.size() > 1 && words.get(1).matches("[0-9]{1,9}")
              ? new Prepare(
                  Math.max(1, Integer.parseInt(words.get(1))),
                  words.stream().skip(2).map(VolumeErasure::parse).toList())
              : new Unknown();
      default -> new Unknown();
    };
  }
}
