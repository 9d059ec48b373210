package io.acko.adapters.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationRule;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.RemovedParameter;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ExplanationTest {
  private static final ParameterTable NEWEST = ParameterTable.of(ServerVersion.NEWEST);

  @ParameterizedTest
  @EnumSource
  void explainsEverySafetyCheckReason(Reason reason) {
    explains(reason.text());
  }

  @Test
  void explainsExactlyTheTermsOfTheTroubleshootingPage() throws IOException {
    String page = Files.readString(TroubleshootingPageTest.PAGE);
    List<String> words =
        Pattern.compile("`([A-Z][A-Za-z0-9]{3,})`")
            .matcher(page)
            .results()
            .map(found -> found.group(1))
            .distinct()
            .toList();
    assertThat(new StatusGlossary().kinds()).containsOnlyKeys(words);
    words.forEach(ExplanationTest::explains);
  }

  @ParameterizedTest
  @EnumSource
  void everyConditionIsExplained(ConditionType type) {
    explains(type.text());
  }

  @ParameterizedTest
  @EnumSource
  void explainsEveryCircuitBreakerCause(BreakerOpenCause cause) {
    explains(cause.text());
  }

  /** Asserts that the output has a category, a meaning and a fix. */
  private static void explains(String word) {
    assertThat(explanation(word))
        .matches(
            "(?s)"
                + word
                + "\\n  (a condition|a phase|a condition reason|a reason why [a-z ]+|a problem of [A-Za-z ,]+)\\n\\n"
                + " +meaning +[a-z].{20,}\\n +fix +[A-Za-z].{4,}");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void everyFieldIsExplained(CustomResourceDefinitions definition) {
    for (CrdField field : SchemaFieldList.of(definition).all()) {
      assertThat(explanation(field.path())).as(field.path()).startsWith(field.path() + "\n");
    }
  }

  @Test
  @Tag("full")
  void explainsEveryParameterAndSectionByFullPath() {
    for (ConfigParameter one : NEWEST.parameters()) {
      assertThat(explanation(one.context() + "/" + one.name()))
          .as("%s/%s", one.context(), one.name())
          .contains(one.name())
          .contains("on change");
    }
    for (ConfigSectionDefinition one : NEWEST.sections()) {
      assertThat(explanation(one.innerContext())).as(one.innerContext()).contains(one.name());
    }
    for (RemovedParameter one : NEWEST.obsolete()) {
      assertThat(explanation(one.context() + "/" + one.name()))
          .as("%s/%s", one.context(), one.name())
          .contains("removed: ");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "proto-fd-max, spec.aerospikeConfig.service.proto-fd-max",
    "namespaces.default-ttl, spec.aerospikeConfig.namespaces[].default-ttl",
    "namespace.default-ttl, spec.aerospikeConfig.namespaces[].default-ttl",
    "spec.aerospikeConfig.namespaces[0].default-ttl, spec.aerospikeConfig.namespaces[].default-ttl",
    "spec.rackConfig.racks[1].aerospikeConfig.service.proto-fd-max, spec.aerospikeConfig.service.proto-fd-max",
    "storage-engine.data-size, spec.aerospikeConfig.namespaces[].storage-engine.data-size",
    "network.heartbeat.interval, spec.aerospikeConfig.network.heartbeat.interval",
    "namespaces.sets.disable-eviction, spec.aerospikeConfig.namespaces[].sets[].disable-eviction"
  })
  void findsParameterByAnyPathSpelling(String written, String path) {
    assertThat(explanation(written)).startsWith(path + "\n");
  }

  /** An Aerospike parameter with the same name takes precedence. */
  @ParameterizedTest
  @CsvSource({
    "paused, spec.paused",
    "rackConfig, spec.rackConfig",
    "rackConfig.racks.zone, spec.rackConfig.racks[].zone",
    "monitoring.port, spec.monitoring.port",
    "network.heartbeat, spec.aerospikeConfig.network.heartbeat",
    "storage-engine, spec.aerospikeConfig.namespaces[].storage-engine",
  })
  void findsFieldWithoutSpecPrefix(String written, String path) {
    assertThat(explanation(written)).startsWith(path + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "AerospikeRestore, spec, AerospikeRestore",
    "aerospikebackupschedule.destination.s3, spec.destination.s3, AerospikeBackupSchedule",
    "AerospikeBackup.status.phase, status.phase, AerospikeBackup",
    "retention.maxCount, spec.retention.maxCount, AerospikeBackupSchedule"
  })
  void findsFieldOfABackupKind(String written, String path, String kind) {
    assertThat(explanation(written)).startsWith(path + "\n  a field of " + kind + "\n");
  }

  @Test
  @Tag("full")
  void everyRuleIsExplainedByItsId() {
    for (ValidationRule rule : RuleCatalog.ALL) {
      assertThat(explanation(rule.id()))
          .startsWith(rule.id() + "\n  a validation rule\n")
          .contains("field", "message", "fix", "severity")
          .doesNotContain("{}");
    }
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        // These names also mean an annotation or a server parameter, which is explained instead.
        "UNPREFIXED_FORCE_RECONCILE",
        "CONFIG_HASH_ENTRY",
        "MIGRATION_HOLD_ENTRY",
        "MIN_CLUSTER_SIZE"
      })
  void explainsPersistedKey(PersistedKey key) {
    assertThat(explanation(key.displayName()))
        .startsWith(key.displayName() + "\n")
        .containsIgnoringWhitespaces(key.location(), key.purpose());
  }

  @Test
  void findsKeyWithoutItsPrefixOrWithAVariablePart() {
    assertThat(explanation("force-reconcile")).startsWith("acko.io/force-reconcile\n");
    assertThat(explanation("preflight.acko.io/aerospike.conf")).contains("preflight pod");
  }

  @ParameterizedTest
  @CsvSource({
    "breaker, acko force-reconcile",
    "Circuit Breaker, acko force-reconcile",
    "CrashLoopBackOff, kubectl logs",
    "ErrImagePull, ImagePullFailed",
    "DeletedRecordsMayReturn, more pods than replicas",
    "RefillAuthorized, empty its",
    "RefillCompleted, returned empty",
    "RefillAbandoned, kept its storage",
    "surplus, starts empty",
    "nsup-period, remove expired records",
    "replication-factor, how many copies"
  })
  void explainsWhatATermMeans(String term, String expected) {
    assertThat(explanation(term).replaceAll("\\s+", " ")).containsSubsequence("meaning", expected);
  }

  @Test
  void everyMeaningBelongsToAParameter() {
    assertThat(StatusGlossary.load("parameters.properties").stringPropertyNames())
        .isNotEmpty()
        .allSatisfy(path -> assertThat(explanation(path)).contains("meaning"));
  }

  @Test
  void findsAFieldByItsLastSegment() {
    assertThat(explanation("multiPodPerHost")).startsWith("spec.podSpec.multiPodPerHost");
  }

  @Test
  void distinguishesServerVersions() {
    assertThat(explanation("apply-ttl-reductions"))
        .containsSubsequence("8.0", "not supported", "8.1, 8.2 and later", "default   true");
  }

  @ParameterizedTest
  @CsvSource({
    "proto-fd-mx, proto-fd-max",
    "spec.pausd, spec.paused",
    "namespaces.defualt-ttl, default-ttl",
    "pausd, spec.paused",
    "acko.io/allow-dataloss, acko.io/allow-data-loss",
    "config-admin-enforcd, config-admin-enforced"
  })
  void suggestsSimilarNames(String written, String meant) {
    assertThat(
            new Explanation(written)
                .print(new TextWriter(new PrintWriter(new StringWriter()), 100)))
        .isFalse();
    assertThat(new Explanation(written).similar()).contains(meant);
  }

  private static String explanation(String name) {
    StringWriter out = new StringWriter();
    assertThat(new Explanation(name).print(new TextWriter(new PrintWriter(out), 100)))
        .as(name)
        .isTrue();
    return out.toString();
  }
}
