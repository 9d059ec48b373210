package io.acko.domain.disruption.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import io.acko.domain.disruption.DisruptionCheckResult;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/**
 * Finds, for each safety check, a test of this package that passes with it and fails without it. A
 * test is repeated only for the checks that were a sole blocker in it.
 */
final class MutationSearch {
  /** This test compares a list of names, so its failure does not show that a check is needed. */
  private static final String LIST_OF_CHECKS = "everyCheckFailsInSomeCase";

  private record Outcome(List<Throwable> failures, Set<SafetyCheck> soleBlockers) {}

  private MutationSearch() {}

  /** Returns test names by check name, because the caller has its own copy of the enum. */
  static Map<String, String> findFailingTests() {
    Launcher launcher = LauncherFactory.create();
    Map<String, String> failingTests = new TreeMap<>();
    for (MethodSource test : discover(launcher)) {
      String name = test.getJavaClass().getSimpleName() + "." + test.getMethodName();
      Outcome baseline = runWithout(Set.of(), test, launcher);
      assertThat(baseline.failures()).as("failures of %s with all checks", name).isEmpty();
      for (SafetyCheck check : baseline.soleBlockers()) {
        if (!failingTests.containsKey(check.name())
            && !runWithout(Set.of(check), test, launcher).failures().isEmpty()) {
          failingTests.put(check.name(), name);
        }
      }
    }
    return failingTests;
  }

  private static List<MethodSource> discover(Launcher launcher) {
    TestPlan plan =
        launcher.discover(request(selectPackage(DisruptionCheckResult.class.getPackageName())));
    return plan.getRoots().stream()
        .flatMap(root -> plan.getDescendants(root).stream())
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(MethodSource.class::cast)
        .filter(test -> !test.getMethodName().equals(LIST_OF_CHECKS))
        .sorted(
            Comparator.comparing(MethodSource::getClassName)
                .thenComparing(MethodSource::getMethodName))
        .toList();
  }

  private static Outcome runWithout(
      Set<SafetyCheck> disabled, MethodSource test, Launcher launcher) {
    LauncherDiscoveryRequest request =
        request(selectMethod(test.getJavaClass(), test.getJavaMethod()));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    Set<SafetyCheck> soleBlockers =
        SafetyCheckMutation.runWithout(disabled, () -> launcher.execute(request, listener));
    return new Outcome(
        listener.getSummary().getFailures().stream().map(Failure::getException).toList(),
        soleBlockers);
  }

  /** Selects tests of the default tier, to run on the calling thread. */
  private static LauncherDiscoveryRequest request(DiscoverySelector selector) {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selector)
        .filters(TagFilter.excludeTags("full", "nightly"))
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
        .build();
  }
}
