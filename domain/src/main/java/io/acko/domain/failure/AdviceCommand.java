package io.acko.domain.failure;

import io.acko.domain.api.Provisional;

/** A command in the general advice of a reason, which needs the names of a cluster or a pod. */
@Provisional
public enum AdviceCommand {
  DESCRIBE_POD,
  PREVIOUS_LOG,
  REFILL_POD;

  /**
   * The names that a command needs.
   *
   * @param namespace the Kubernetes namespace
   */
  public record Names(String cluster, String namespace, String pod) {
    /** The placeholders for the documentation of a reason. */
    public static final Names ANY = new Names("NAME", "NAMESPACE", "POD");
  }

  /** Returns the shell command. */
  public String text(Names names) {
    String in = " -n " + names.namespace();
    return switch (this) {
      case DESCRIBE_POD -> "kubectl describe pod " + names.pod() + in;
      case PREVIOUS_LOG -> "kubectl logs " + names.pod() + in + " --previous";
      case REFILL_POD ->
          "acko restart " + names.cluster() + in + " --pod " + names.pod() + " --refill";
    };
  }
}
