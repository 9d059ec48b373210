package io.acko.domain.disruption.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Disables one safety check at a time, and requires a test of the default tier to fail. */
@Tag("nightly")
class SafetyCheckMutationTest {

  @Test
  void everyCheckIsNeededByATest() throws ReflectiveOperationException {
    Map<?, ?> failingTests = findFailingTestsInIsolation();
    failingTests.forEach((check, test) -> System.out.println(check + " -> " + test));

    assertThat(Arrays.stream(SafetyCheck.values()))
        .filteredOn(check -> !failingTests.containsKey(check.name()))
        .as(
            "checks that no test needs; add a test to SoleBlockerTest in which only this check"
                + " blocks a disruption, or delete the check")
        .isEmpty();
  }

  /** JUnit loads the tests through the context class loader. */
  private static Map<?, ?> findFailingTestsInIsolation() throws ReflectiveOperationException {
    Thread thread = Thread.currentThread();
    ClassLoader shared = thread.getContextClassLoader();
    ClassLoader isolated = new MutatingClassLoader(shared);
    Method search =
        isolated.loadClass(MutationSearch.class.getName()).getDeclaredMethod("findFailingTests");
    search.setAccessible(true);
    thread.setContextClassLoader(isolated);
    try {
      return (Map<?, ?>) search.invoke(null);
    } finally {
      thread.setContextClassLoader(shared);
    }
  }
}
