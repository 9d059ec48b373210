package io.acko.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The domain and the use cases read the spec through its typed records. */
class TypedSpecTest {

  /** The classes that need the spec as JSON, each with the reason. */
  private static final Map<String, String> JSON_READERS =
      Map.ofEntries(
          Map.entry("ClusterResource", "merges the template into the spec"),
          Map.entry(
              "AdmissionRequest", "passes the spec to validation, which reports malformed values"),
          Map.entry("ValidatedSpec", "passes the spec to validation"),
          Map.entry("BackupPlanner", "passes the spec to validation"),
          Map.entry("BackupPolicy", "records the cluster's spec in the backup's manifest"),
          Map.entry("RestoreSpec", "merges spec.job with that of the backup"),
          Map.entry("PodSpecHash", "hashes the fields as they are written"),
          Map.entry("StatusCalculator", "stores the spec as status.appliedSpec"),
          Map.entry("RestartHistory", "names the fields that differ from status.appliedSpec"),
          Map.entry("RejectedFields", "searches the spec for a value that the API server rejects"),
          Map.entry("RejectedSpec", "finds the rejected field and its value in status.appliedSpec"),
          Map.entry("SpecPatch", "prints a patch with the paths that the user wrote"),
          Map.entry("RenderedManifests", "renders the spec without its paused field"),
          Map.entry("PlanCluster", "compares a proposed spec with the stored one"),
          Map.entry("DataLossOverride", "hashes the spec to identify a change"),
          Map.entry("HibernationRules", "computes the same hash at admission"),
          Map.entry("HibernatedSpec", "combines status.appliedSpec with the edits for a resume"),
          Map.entry("FullNodes", "compares fields with status.appliedSpec"));

  static ArchRule specJsonIsReadOnlyByListedClasses(Layout layout) {
    return noClasses()
        .that()
        .resideInAnyPackage(layout.domain(), layout.application())
        .and(describe("are not in JSON_READERS", type -> !JSON_READERS.containsKey(name(type))))
        .should()
        .accessTargetWhere(describe("the target is the JSON of a spec", TypedSpecTest::isSpecJson))
        .because("a new field belongs in ClusterSpec or one of its records");
  }

  private static boolean isSpecJson(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    if (owner.equals(access.getOriginOwner())) {
      return false;
    }
    return owner.isEquivalentTo(ClusterResource.class)
        ? access.getName().equals("rawSpec")
        : owner.getPackageName().equals(ClusterSpec.class.getPackageName())
            && access.getName().equals("document");
  }

  private static String name(JavaClass type) {
    return Bytecode.outermost(type).getSimpleName();
  }

  @Test
  void onlyListedClassesReadTheSpecAsJson() {
    RuleCheck rule = RuleCheck.of(TypedSpecTest::specJsonIsReadOnlyByListedClasses);
    rule.holds();
    rule.isBrokenBy("spec", "domain.ReadsSpecJson", "application.ReadsUnmergedSpec");
    rule.failsWithoutClasses();
  }

  @Test
  void everyListedClassStillReadsTheSpecAsJson() {
    assertThat(
            Bytecode.production().stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(TypedSpecTest::isSpecJson)
                .map(access -> name(access.getOriginOwner())))
        .containsAll(JSON_READERS.keySet());
  }
}
