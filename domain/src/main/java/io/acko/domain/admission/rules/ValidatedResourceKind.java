package io.acko.domain.admission.rules;

/** The resource kinds that admission validates. */
public enum ValidatedResourceKind {
  CLUSTER("AerospikeCluster"),
  TEMPLATE("AerospikeClusterTemplate");

  private final String text;

  ValidatedResourceKind(String text) {
    this.text = text;
  }

  /** Returns the value of {@code kind} in the API. */
  public String text() {
    return text;
  }
}
