package io.acko.domain.policy;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.plan.WriteStep;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the requests to the migration agents in a plan. */
public final class SentRequests {
  private SentRequests() {}

  /** Returns the request that each pod gets. */
  public static Map<String, MigrationRequest> in(List<WriteStep> steps) {
    Map<String, MigrationRequest> sent = new TreeMap<>();
    for (WriteStep step : steps) {
      for (MigrationRequest request : MigrationRequest.ALL) {
        if (step instanceof WriteStep.SendInfoCommands(_, var nodes, var commands)
            && commands.contains(request.command())) {
          nodes.forEach(node -> sent.put(node.pod(), request));
        }
      }
    }
    return sent;
  }
}
