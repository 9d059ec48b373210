package io.acko.domain.pod.start;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.PortState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One attempt to reach enough members on their heartbeat ports.
 *
 * <p>A pod that is not listed as a member lacks the current records. Its server must neither form a
 * cluster of its own, nor make up {@code min-cluster-size} in place of a member that has them.
 *
 * @param untried the members that the pod has not tried to reach yet
 */
public record MemberSearch(int required, int reached, List<HostAndPort> untried) {
  private static final Pattern ADDRESS = Pattern.compile("([^/]+)/([0-9]{1,5})");

  public MemberSearch {
    untried = List.copyOf(untried);
  }

  public static MemberSearch begin(MemberEntries entries, String pod, WaitReason reason) {
    return new MemberSearch(
        required(entries, pod, reason),
        0,
        entries.othersThan(pod).stream()
            .map(ADDRESS::matcher)
            .filter(Matcher::matches)
            .map(parts -> new HostAndPort(parts.group(1), Integer.parseInt(parts.group(2))))
            .toList());
  }

  private static int required(MemberEntries entries, String pod, WaitReason reason) {
    if (entries.members().isEmpty()) {
      return 0;
    }
    int others = entries.othersThan(pod).size();
    if (reason == WaitReason.INTERRUPTED) {
      // Any other member may have the only copy of a record.
      return entries.required().isPresent() ? others : 0;
    }
    if (!entries.lists(pod)) {
      return entries.required().orElse(1);
    }
    if (reason != WaitReason.EMPTIED || entries.dataPaths().isEmpty()) {
      return 0;
    }
    // If the operator calculates no minimum, an emptied pod only reports its loss.
    int required = entries.required().orElse(0);
    // The only member has no one to reach. It waits until the pod is deleted or the list changes.
    return others == 0 ? required : Math.min(required, others);
  }

  public boolean hasSucceeded() {
    return reached >= required;
  }

  /** Returns the member to try next, or empty if the attempt has ended. */
  public Optional<HostAndPort> next() {
    return hasSucceeded() ? Optional.empty() : untried.stream().findFirst();
  }

  /** Takes in what the pod has found at the {@link #next} member. */
  public MemberSearch after(PortState state) {
    return new MemberSearch(
        required,
        state == PortState.OPEN ? reached + 1 : reached,
        untried.subList(1, untried.size()));
  }

  /** Returns the log line after an attempt that has failed. */
  public String failure() {
    return reached
        + " of "
        + required
        + " required members answer on their heartbeat port;"
        + " see the status of the AerospikeCluster, and check DNS and the network policies";
  }
}
