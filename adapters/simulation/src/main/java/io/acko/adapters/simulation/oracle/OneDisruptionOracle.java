package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The operator takes no serving pod while another that it took is not ready again, or not gone for
 * good, or of a StatefulSet that was deleted; a cluster that is put to sleep is another matter.
 * Whoever asks for batches has as many away as leave a copy of every record.
 */
public final class OneDisruptionOracle implements Oracle {
  private final OracleViolations findings;
  private final Map<String, String> away = new TreeMap<>();
  private final Set<String> there = new TreeSet<>();

  /** The largest that was asked for so far: a pass may follow an earlier spec. */
  private int most = 1;

  private final HibernationAllowed bedtime = new HibernationAllowed();

  public OneDisruptionOracle(OracleViolations findings) {
    this.findings = findings;
  }

  @Override
  public void changed(StoreChange change) {
    bedtime.changed(change);
    if (change.isOf(Kinds.CLUSTER)) {
      most = Math.max(most, batch(change.after().spec()));
    } else if (change.isOf(Kinds.POD)) {
      pod(change);
    } else if (change.isOf(Kinds.STATEFUL_SET)
        && !bedtime.holds()
        && change.by() == StoreWriter.OPERATOR
        && change.kind() == StoreChange.Kind.MODIFIED) {
      shrunk(change);
    } else if (change.isOf(Kinds.STATEFUL_SET) && change.kind() == StoreChange.Kind.DELETED) {
      String of = change.key().beside(Kinds.POD, change.key().name() + "-").toString();
      away.keySet().removeIf(pod -> pod.startsWith(of) && pod.indexOf('-', of.length()) < 0);
    }
  }

  private void pod(StoreChange change) {
    StoredObject pod = change.after();
    String name = pod.key().toString();
    if (change.kind() == StoreChange.Kind.DELETED) {
      there.remove(name);
    } else {
      there.add(name);
    }
    boolean taken =
        change.by() == StoreWriter.OPERATOR
            && change.kind() != StoreChange.Kind.ADDED
            && change.before().pod().ready()
            && !change.before().terminating()
            && (pod.terminating() || change.kind() == StoreChange.Kind.DELETED);
    if (taken) {
      take(name, pod.uid().text());
    }
    boolean back = pod.pod().ready() && !pod.terminating();
    boolean gone =
        change.kind() == StoreChange.Kind.DELETED && away.getOrDefault(name, "").isEmpty();
    if ((back && !pod.uid().text().equals(away.get(name))) || gone) {
      away.remove(name);
    }
  }

  /**
   * A pod that is to leave for good is away until it is gone; one that a quota kept from being made
   * is gone already.
   */
  private void shrunk(StoreChange change) {
    Optional<Integer> before = replicas(change.before());
    Optional<Integer> after = replicas(change.after());
    if (before.isPresent() && after.isPresent() && after.get() < before.get()) {
      if (before.get() - after.get() > 1) {
        findings.report(this, change.key() + " from " + before.get() + " to " + after.get());
      }
      String pod =
          change.key().beside(Kinds.POD, change.key().name() + "-" + after.get()).toString();
      take(pod, "");
      if (!there.contains(pod)) {
        away.remove(pod);
      }
    }
  }

  private void take(String pod, String uid) {
    if (away.size() >= most && !away.containsKey(pod)) {
      findings.report(this, pod + " was taken while " + away.keySet() + " were away");
    }
    away.put(pod, uid);
  }

  private static int batch(JsonObject spec) {
    boolean asked =
        spec.get("rollingUpdateBatchSize")
            .or(() -> spec.map("rackConfig").get("rollingUpdateBatchSize"))
            .isPresent();
    return asked
        ? spec.map("aerospikeConfig").list("namespaces").maps().stream()
            .mapToInt(
                one -> one.get("replication-factor").flatMap(JsonValue::asInteger).orElse(2) - 1)
            .min()
            .orElse(1)
        : 1;
  }

  private static Optional<Integer> replicas(StoredObject set) {
    return set.spec().get("replicas").flatMap(JsonValue::asInteger);
  }
}
