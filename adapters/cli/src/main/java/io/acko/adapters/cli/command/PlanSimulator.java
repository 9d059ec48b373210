package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.SimulatedChange;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.TemplateChange;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates simulated clusters for {@code acko plan}. The operator image has no implementation. */
public interface PlanSimulator {
  /**
   * Creates a cluster and runs the operator until the cluster is ready or makes no more progress.
   *
   * @param templates the specs of the templates that exist when the simulation starts, by name
   * @param current the spec before the change; empty if the cluster does not exist yet
   */
  SimulatedCluster start(
      ClusterKey key, Map<String, JsonObject> templates, Optional<ClusterSpec> current);

  /** A simulated cluster on which one spec change can be tried. */
  interface SimulatedCluster {
    /** Returns why no change can be tried, such as a current spec that never becomes ready. */
    Optional<String> problem();

    /**
     * Previews the next reconcile for a spec and changes nothing.
     *
     * @param templateChange the templates that the user applies together with the spec
     */
    Reading<ChangePreview> plan(ClusterSpec desired, TemplateChange templateChange);

    /**
     * Applies a spec and runs the operator until it finishes or makes no more progress.
     *
     * @param allowedLosses the entries of the allow-data-loss annotation for this change
     */
    SimulatedChange apply(ClusterSpec desired, List<String> allowedLosses);
  }
}
