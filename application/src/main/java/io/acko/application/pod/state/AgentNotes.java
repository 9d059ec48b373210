package io.acko.application.pod.state;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files from which an agent reports its {@link AgentState}. They outlive each process of the
 * agent, but not the pod. No decision about data reads them.
 */
public record AgentNotes(PodPorts ports) {
  private static final String WAIT = PersistedKey.AGENT_WAIT.key();
  private static final String KEPT = PersistedKey.KEPT_RECORDS.key();

  /** Notes what the pod waits for. On a full disk, the earlier note ends all the same. */
  public void waitFor(AgentWait wait) {
    if (!awaited().equals(Optional.of(wait)) && !ports.files().replace(WAIT, wait.line())) {
      endWait();
    }
  }

  public void endWait() {
    ports.files().delete(WAIT);
  }

  /** Notes why the pod keeps the stored records of an Aerospike namespace at this start. */
  public void keep(String namespace, String reason) {
    ports
        .files()
        .replace(KEPT, ports.files().read(KEPT).orElse("") + namespace + " " + reason + "\n");
  }

  public void forgetLastStart() {
    ports.files().delete(KEPT);
  }

  /**
   * Returns the state.
   *
   * @param hasServer whether the supervisor has started a server
   */
  public AgentState state(boolean hasServer) {
    if (!hasServer) {
      return new AgentState(ports.pod().name(), AgentState.Server.NOT_STARTED, awaited(), kept());
    }
    boolean isSilent = ports.files().exists(PersistedKey.UNANSWERED.key());
    return new AgentState(
        ports.pod().name(),
        isSilent ? AgentState.Server.STARTING : AgentState.Server.STARTED,
        Optional.empty(),
        kept());
  }

  private Optional<AgentWait> awaited() {
    return ports.files().read(WAIT).flatMap(AgentWait::parse);
  }

  private SortedMap<String, String> kept() {
    SortedMap<String, String> reasons = new TreeMap<>();
    ports
        .files()
        .read(KEPT)
        .orElse("")
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> reasons.put(words[0], words[1]));
    return reasons;
  }
}
