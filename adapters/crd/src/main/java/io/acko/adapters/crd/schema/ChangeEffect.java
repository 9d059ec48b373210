package io.acko.adapters.crd.schema;

import io.acko.domain.json.ApiEnum;
import java.util.Locale;

/** The effect of changing a field on a running cluster. */
public enum ChangeEffect implements ApiEnum {
  LIVE("applied without restarting pods"),
  RESTART("causes a rolling restart, with safety checks before each pod"),
  RESIZE("applied to the running pods if Kubernetes can resize them; otherwise a rolling restart"),
  SIZE("adds pods in steps; removes them one at a time, with safety checks"),
  HIBERNATION("stops all pods and keeps their PVCs, or starts them again with their data"),
  RACKS("adds a rack in steps; removes a rack one pod at a time, with safety checks"),
  PARAMETER("depends on the parameter; see for example: acko explain namespaces.default-ttl"),
  NEXT_POD("restarts no pods; takes effect when a pod is next recreated"),
  NEW_PVC("applies to new PVCs only; existing PVCs and their data are unchanged"),
  NEW_CLUSTER("applies to a new cluster, until its bootstrap has ended"),
  IMMUTABLE("immutable after the StatefulSet is created"),
  DATA_DELETION("controls when data is deleted"),
  ADMISSION("used for validation only; does not change the running cluster"),
  TEMPLATE("copied to a cluster when it is created, and again only on a resync"),
  FIXED("cannot be changed; create a new resource instead"),
  NEXT_JOB("applies to the next Job; a change retries a failed backup or restore"),
  STATUS("written by the operator; manual changes are overwritten"),
  NO_EFFECT("accepted for compatibility; has no effect");

  private final String description;

  ChangeEffect(String sentence) {
    this.description = sentence;
  }

  /** Returns the description shown to users. */
  public String description() {
    return description;
  }

  /** Returns the short label used in the field reference. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns the name used in {@code field-effects.properties}. */
  @Override
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
