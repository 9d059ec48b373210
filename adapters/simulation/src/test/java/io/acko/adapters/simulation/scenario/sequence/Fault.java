package io.acko.adapters.simulation.scenario.sequence;

/** The one failure that happens during an {@link Edit}. */
enum Fault {
  /** The server is killed, and the kubelet restarts it in the same pod. */
  CRASH("crash"),
  /** The server exits at every start, until the fault ends or the pod is replaced. */
  CRASH_LOOP("crash loop"),
  DELETION("deletion"),
  /** The pod is evicted as soon as the PDB allows it. Its successor waits for the same machine. */
  DRAIN("drain"),
  /** The pod is deleted, and the next pod finds the same PVC empty. */
  EMPTIED_VOLUME("emptied volume"),
  /** The machine loses power, and reboots when the fault ends. */
  POWER_LOSS("power loss"),
  /** The machine dies and is replaced. The pod's volume moves to the new machine. */
  REPLACED_MACHINE("replaced machine"),
  /** The machine dies and is replaced. Its volume is lost, so the user deletes the PVC. */
  REPLACED_MACHINE_AND_VOLUME("replaced machine and volume");

  private final String text;

  Fault(String text) {
    this.text = text;
  }

  /** Returns whether the test chooses how long this fault lasts. */
  boolean hasLength() {
    return this == CRASH_LOOP || this == DRAIN || this == POWER_LOSS;
  }

  String text() {
    return text;
  }
}
