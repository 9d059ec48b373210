package io.acko.bootstrap.blackbox;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;

/**
 * What the soak's writers were told, and why a deleted record may return. It hands out each key
 * once between two audits, because a later write would hide a lost one.
 */
final class SoakHistory {
  private final AcknowledgedWrites writes = new AcknowledgedWrites();
  private final List<String> keys = new ArrayList<>();
  private final Queue<String> unused = new ArrayDeque<>();
  private final Set<String> deleted = new HashSet<>();

  /** These outlast an audit: a returned record on a replica shows only when that becomes master. */
  private final Map<String, SoakExemption> exemptions = new HashMap<>();

  /** The differences between the history and the records. Only the excused ones are allowed. */
  record Audit(List<AuditResult> notKept, List<String> returned, List<SoakExemption> excused) {}

  synchronized String newKey() {
    keys.add("key-" + keys.size());
    return keys.getLast();
  }

  /** Returns a key that was not used in this round, or a new one if none is left. */
  synchronized String unusedKey() {
    return unused.isEmpty() ? newKey() : unused.remove();
  }

  synchronized List<String> keys() {
    return List.copyOf(keys);
  }

  /** Makes every key available again. */
  synchronized void startRound(Random random) {
    Collections.shuffle(keys, random);
    unused.clear();
    unused.addAll(keys);
  }

  synchronized void wrote(String key, String value, Write outcome) {
    writes.wrote(key, value, outcome);
  }

  synchronized void deleted(String key, Write outcome, boolean duringChange) {
    switch (outcome) {
      case Write.Acked _ -> {
        writes.deleted(key, outcome);
        deleted.add(key);
        exemptions.remove(key);
        if (duringChange) {
          exemptions.put(key, SoakExemption.DELETE_DURING_CHANGE);
        }
      }
      // The record may exist, be gone, or have returned with any earlier value.
      case Write.InDoubt _ -> writes.forget(key);
      case Write.Rejected _ -> {}
    }
  }

  /** Excuses the deletes so far, since a server has read old records from its storage. */
  synchronized void coldStarted(SoakExemption cause) {
    deleted.forEach(key -> exemptions.put(key, cause));
  }

  /** Compares the history with a read of every key. Each difference is reported once. */
  synchronized Audit audit(Map<String, Read> reads) {
    List<AuditResult> notKept =
        writes.audit(reads::get).stream()
            .filter(result -> !(result instanceof AuditResult.Kept))
            .toList();
    List<String> returned = writes.resurrected(reads::get);
    for (AuditResult result : notKept) {
      if (result instanceof AuditResult.Lost lost) {
        writes.forget(lost.key());
      }
    }
    returned.forEach(writes::forget);
    return new Audit(
        notKept,
        returned.stream().filter(key -> !exemptions.containsKey(key)).toList(),
        returned.stream().filter(exemptions::containsKey).map(exemptions::get).toList());
  }
}
