package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.ApiAnswer;
import io.acko.adapters.simulation.kubernetes.ApiFront;
import io.acko.adapters.simulation.kubernetes.Expectation;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.application.port.Leadership;

/**
 * Who knows that the lease is lost writes nothing. A process that was overtaken while it stood
 * still does not know, and no API server would refuse it; so no call that may take something away
 * is made without saying of which object and of which version of it.
 */
public final class Fencing implements Oracle {
  private final Leadership lease;
  private final Findings findings;

  public Fencing(Leadership lease, Findings findings) {
    this.lease = lease;
    this.findings = findings;
  }

  @Override
  public void asked(ApiFront.Verb verb, ObjectKey key, Expectation expected) {
    boolean scales =
        key.kind().equals(Kinds.STATEFUL_SET)
            && (verb == ApiFront.Verb.PATCH
                || (verb == ApiFront.Verb.APPLY && expected.uid().isPresent()));
    if ((verb == ApiFront.Verb.DELETE || scales)
        && (expected.uid().isEmpty() || expected.version().isEmpty())) {
      findings.report(this, verb + " of " + key + ", whichever it is: " + expected);
    }
  }

  @Override
  public void called(ApiFront.Verb verb, ObjectKey key, ApiAnswer answer) {
    if (!lease.holds()) {
      findings.report(this, verb + " of " + key + " without the lease");
    }
  }
}
