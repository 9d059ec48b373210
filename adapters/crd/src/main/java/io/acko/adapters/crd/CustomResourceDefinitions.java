package io.acko.adapters.crd;

import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The CRDs, which the build generates from the model classes. */
public enum CustomResourceDefinitions {
  /** AerospikeCluster. */
  CLUSTERS("aerospikeclusters.acko.io"),
  /** AerospikeClusterTemplate. */
  TEMPLATES("aerospikeclustertemplates.acko.io"),
  /** AerospikeBackup. */
  BACKUPS("aerospikebackups.acko.io"),
  /** AerospikeRestore. */
  RESTORES("aerospikerestores.acko.io"),
  /** AerospikeBackupSchedule. */
  SCHEDULES("aerospikebackupschedules.acko.io");

  private final String definitionName;

  CustomResourceDefinitions(String definitionName) {
    this.definitionName = definitionName;
  }

  /** Returns all CRDs. */
  public static List<CustomResourceDefinitions> all() {
    return List.of(values());
  }

  /** Returns the CRD of a kind. */
  public static CustomResourceDefinitions of(ValidatedResourceKind kind) {
    return switch (kind) {
      case CLUSTER -> CLUSTERS;
      case TEMPLATE -> TEMPLATES;
      case BACKUP -> BACKUPS;
      case RESTORE -> RESTORES;
      case SCHEDULE -> SCHEDULES;
    };
  }

  /** Returns the CRD's {@code metadata.name}. */
  public String definitionName() {
    return definitionName;
  }

  /** Returns the CRD's class path location. */
  public String resource() {
    return "META-INF/fabric8/" + definitionName + "-v1.yml";
  }

  /** Returns the class path location of {@link #schemaJson}. */
  public String schemaResource() {
    return "META-INF/fabric8/" + definitionName + "-schema.json";
  }

  /** Returns the CRD as YAML. */
  public String text() {
    return read(resource());
  }

  /** Returns the CRD's OpenAPI schema as JSON, which is much faster to parse than the YAML. */
  public String schemaJson() {
    return read(schemaResource());
  }

  private static String read(String resource) {
    try (InputStream stream =
        CustomResourceDefinitions.class.getClassLoader().getResourceAsStream(resource)) {
      if (stream == null) {
        throw new IllegalStateException(
            resource + " is not on the class path; run the build to generate it");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + resource, e);
    }
  }

  /** Returns a new, mutable copy of the CRD. */
  public CustomResourceDefinition parsed() {
    return new KubernetesSerialization().unmarshal(text(), CustomResourceDefinition.class);
  }
}
