package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.ApiFront.Verb;
import io.acko.adapters.simulation.kubernetes.Expectation;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import org.junit.jupiter.api.Test;

class FencingTest {
  @Test
  void aStatefulSetThatIsRescaledWhicheverItIsIsFound() {
    Findings findings = new Findings(new World(new Seed(1), 10));
    ObjectKey set = new ObjectKey(Kinds.STATEFUL_SET, "data", "demo-0");

    new Fencing(() -> true, findings).asked(Verb.PATCH, set, Expectation.ANY);

    assertThat(findings.all()).extracting(Finding::oracle).containsExactly("Fencing");
  }
}
