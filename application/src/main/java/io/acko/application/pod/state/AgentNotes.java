package io.acko.application.pod.state;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.LostPartitions;
import io.acko.domain.observation.NextStart;
import java.util.List;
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
  private static final String NEXT_STARTS = PersistedKey.NEXT_STARTS.key();
  private static final String LOSSES = PersistedKey.LOST_PARTITIONS.key();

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
    put(KEPT, namespace, reason);
  }

  /** Notes what the pod's next start would do. Returns whether the note is stored. */
  public boolean expect(String namespace, NextStart next) {
    return put(NEXT_STARTS, namespace, next.name());
  }

  public SortedMap<String, NextStart> nextStarts() {
    return AgentState.parseEach(byNamespace(NEXT_STARTS), NextStart::parse);
  }

  public void noteLoss(String namespace, LostPartitions loss) {
    put(LOSSES, namespace, loss.text());
  }

  public void forgetLastStart() {
    List.of(KEPT, NEXT_STARTS, LOSSES).forEach(ports.files()::delete);
  }

  /**
   * Returns the state.
   *
   * @param hasServer whether the supervisor has started a server
   */
  public AgentState state(boolean hasServer) {
    if (!hasServer) {
      return new AgentState(
          ports.pod().name(), AgentState.Server.NOT_STARTED, awaited(), byNamespace(KEPT));
    }
    boolean isSilent = ports.files().exists(PersistedKey.UNANSWERED.key());
    return new AgentState(
        ports.pod().name(),
        isSilent ? AgentState.Server.STARTING : AgentState.Server.STARTED,
        Optional.empty(),
        byNamespace(KEPT),
        nextStarts(),
        AgentState.parseEach(byNamespace(LOSSES), LostPartitions::parse));
  }

  private Optional<AgentWait> awaited() {
    return ports.files().read(WAIT).flatMap(AgentWait::parse);
  }

  private boolean put(String file, String namespace, String text) {
    SortedMap<String, String> texts = byNamespace(file);
    texts.put(namespace, text);
    StringBuilder lines = new StringBuilder();
    texts.forEach((name, one) -> lines.append(name).append(' ').append(one).append('\n'));
    return ports.files().replace(file, lines.toString());
  }

  private SortedMap<String, String> byNamespace(String file) {
    SortedMap<String, String> texts = new TreeMap<>();
    ports
        .files()
        .read(file)
        .orElse("")
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> texts.put(words[0], words[1]));
    return texts;
  }
}
