package io.acko.adapters.crd.generator;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.model.AerospikeBackup;
import io.acko.adapters.crd.model.AerospikeBackupSchedule;
import io.acko.adapters.crd.model.AerospikeCluster;
import io.acko.adapters.crd.model.AerospikeClusterTemplate;
import io.acko.adapters.crd.model.AerospikeRestore;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Generates the CRDs from the model classes during the build.
 *
 * <p>It corrects these limitations of the fabric8 generator:
 *
 * <ul>
 *   <li>The generator sorts printer columns by path, but scripts rely on the Go operator's order.
 *   <li>It cannot declare list map keys, which the conditions need.
 *   <li>It does not give timestamps the {@code date-time} format.
 *   <li>It cannot give the status a default.
 * </ul>
 */
final class CrdGenerator {
  private static final String OBSERVED_GENERATION = "observedGeneration";

  /** The printer columns of all CRDs, in the order in which kubectl shows them. */
  private static final List<String> COLUMNS =
      List.of(
          "Cluster",
          "Schedule",
          "Ready",
          "Status",
          "Phase",
          "Reason",
          "Records",
          "BackupRecords",
          "Bytes",
          "LastBackup",
          "Age",
          "RackSize",
          "Available",
          "Image",
          "ObservedGen",
          "AS-Size",
          "AntiAffinity",
          "StorageClass",
          "Description",
          "NextBackup",
          "Location",
          "Message");

  private static final Set<String> TIMES =
      Set.of(
          "completionTime",
          "lastChecked",
          "readinessChangeTime",
          "restartStartTime",
          "stallStartTime",
          "noLossSince",
          "lastReconcileTime",
          "lastRestartTime",
          "lastScheduleTime",
          "lastSuccessfulTime",
          "lastTransitionTime",
          "nextRetryTime",
          "nextScheduleTime",
          "nextTrialTime",
          "snapshotTimestamp",
          "startTime",
          "time",
          "unstableSince");

  private CrdGenerator() {}

  public static void main(String[] directory) throws IOException, InvalidYamlException {
    Path target = Files.createDirectories(Path.of(directory[0]));
    new CRDGenerator()
        .customResourceClasses(
            AerospikeCluster.class,
            AerospikeClusterTemplate.class,
            AerospikeBackup.class,
            AerospikeRestore.class,
            AerospikeBackupSchedule.class)
        // Keep fields of Kubernetes types that are newer than this client.
        .withImplicitPreserveUnknownFields(true)
        .withPostProcessor(new PostProcessor())
        .inOutputDir(target.toFile())
        .generate();
    for (CustomResourceDefinitions definition : CustomResourceDefinitions.all()) {
      writeSchema(definition, target);
    }
  }

  private static void writeSchema(CustomResourceDefinitions definition, Path folder)
      throws IOException, InvalidYamlException {
    String yaml = Files.readString(folder.resolve(Path.of(definition.resource()).getFileName()));
    JsonObject crd = YamlCodec.read(definition.resource(), yaml).getFirst().object();
    JsonObject version = crd.map("spec").list("versions").maps().getFirst();
    Files.writeString(
        folder.resolve(Path.of(definition.schemaResource()).getFileName()),
        JsonPrinter.print(version.map("schema").map("openAPIV3Schema")));
  }

  private static final class PostProcessor implements CRDPostProcessor {
    @Override
    public HasMetadata process(HasMetadata resource, String crdVersion) {
      if (resource instanceof CustomResourceDefinition definition) {
        definition.getSpec().getVersions().forEach(PostProcessor::correct);
      }
      return resource;
    }

    private static void correct(CustomResourceDefinitionVersion version) {
      version.getAdditionalPrinterColumns().sort(Comparator.comparingInt(PostProcessor::position));
      // The API server drops a priority of 0, which Argo CD reports as drift.
      version.getAdditionalPrinterColumns().stream()
          .filter(column -> column.getPriority() == 0)
          .forEach(column -> column.setPriority(null));
      JSONSchemaProps schema = version.getSchema().getOpenAPIV3Schema();
      property(schema, "spec")
          .ifPresent(
              spec -> spec.getProperties().values().forEach(PostProcessor::removeRepeatedRules));
      property(schema, "spec").ifPresent(spec -> limit("spec", spec));
      Optional<JSONSchemaProps> status = property(schema, "status");
      status.flatMap(s -> property(s, "conditions")).ifPresent(PostProcessor::keyByType);
      status.ifPresent(PostProcessor::markTimes);
      status.ifPresent(PostProcessor::defaultToUnobserved);
    }

    /**
     * Gives the status the default {@code observedGeneration: 0}, because Flux and Helm consider a
     * resource without a status healthy. No resource has generation 0, so the default means "not
     * reconciled yet". Templates get no default, because their status is never written.
     */
    private static void defaultToUnobserved(JSONSchemaProps status) {
      if (property(status, OBSERVED_GENERATION).isPresent()) {
        status.setDefault(JsonNodeFactory.instance.objectNode().put(OBSERVED_GENERATION, 0));
      }
    }

    /**
     * Removes duplicate validation rules. The fabric8 generator reads the rule of a record
     * component twice: from the field and from the accessor.
     */
    private static void removeRepeatedRules(JSONSchemaProps field) {
      if (field.getXKubernetesValidations() != null) {
        field.setXKubernetesValidations(
            field.getXKubernetesValidations().stream().distinct().toList());
      }
    }

    /** Lets the API server enforce the {@link SpecLimits} that a schema can express. */
    private static void limit(String name, JSONSchemaProps schema) {
      if (SpecLimits.LONG_TEXTS.contains(name)) {
        return;
      }
      if ("string".equals(schema.getType())
          && schema.getMaxLength() == null
          && schema.getEnum().isEmpty()) {
        schema.setMaxLength((long) SpecLimits.MAX_LENGTH);
      }
      if (schema.getItems() != null) {
        schema.setMaxItems(
            Objects.requireNonNullElse(schema.getMaxItems(), (long) SpecLimits.maxItems(name)));
        limit(name, schema.getItems().getSchema());
      }
      if (schema.getProperties() != null) {
        schema.getProperties().forEach(PostProcessor::limit);
      }
    }

    private static void markTimes(JSONSchemaProps schema) {
      if (schema.getProperties() != null) {
        schema
            .getProperties()
            .forEach(
                (name, property) -> {
                  if (TIMES.contains(name)) {
                    property.setFormat("date-time");
                  }
                  markTimes(property);
                });
      }
      if (schema.getItems() != null && schema.getItems().getSchema() != null) {
        markTimes(schema.getItems().getSchema());
      }
      if (schema.getAdditionalProperties() != null
          && schema.getAdditionalProperties().getSchema() != null) {
        markTimes(schema.getAdditionalProperties().getSchema());
      }
    }

    private static Optional<JSONSchemaProps> property(JSONSchemaProps schema, String name) {
      return Optional.ofNullable(schema.getProperties().get(name));
    }

    private static void keyByType(JSONSchemaProps list) {
      list.setXKubernetesListType("map");
      list.setXKubernetesListMapKeys(List.of("type"));
    }

    private static int position(CustomResourceColumnDefinition column) {
      int position = COLUMNS.indexOf(column.getName());
      if (position < 0) {
        throw new IllegalStateException(
            "printer column " + column.getName() + " is missing from COLUMNS");
      }
      return position;
    }
  }
}
