package io.acko.adapters.cli.explain;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.RemovedParameter;
import io.acko.domain.spec.BackupKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Looks a name up for {@code acko explain}: first among CRD fields, then Aerospike parameters,
 * validation rules, status conditions and reasons, fields of the backup kinds, annotations, and
 * other topics.
 */
public final class Explanation {
  private static final String CONFIG = "aerospikeConfig.";

  private final SchemaFieldList clusters = SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);
  private final SchemaFieldList templates = SchemaFieldList.of(CustomResourceDefinitions.TEMPLATES);
  private final ParameterIndex names = new ParameterIndex();
  private final String name;

  /**
   * @param name a path such as {@code spec.size} or {@code namespaces.default-ttl}, or its last
   *     segments
   */
  public Explanation(String name) {
    this.name = name.strip();
  }

  /** Prints the description. Returns false if the name is unknown. */
  public boolean print(TextWriter writer) {
    return printFields(writer, name)
        || printParameters(writer)
        || RulePrinter.print(name, writer)
        || new StatusGlossary().print(name, writer)
        || printFields(writer, "spec." + name)
        || printBackupFields(writer)
        || PersistedKeyPrinter.print(name, writer)
        || TopicPrinter.print(name, writer)
        || printOnlyFieldThatEndsWithName(writer);
  }

  private boolean printOnlyFieldThatEndsWithName(TextWriter writer) {
    List<String> paths =
        clusters.similar(name).stream().filter(path -> path.endsWith("." + name)).toList();
    return paths.size() == 1 && printFields(writer, paths.getFirst());
  }

  /**
   * Prints a field of a backup, restore or schedule. A name that starts with a kind, such as {@code
   * AerospikeRestore.spec}, selects only that kind.
   */
  private boolean printBackupFields(TextWriter writer) {
    List<String> printed = new ArrayList<>();
    for (BackupKind kind : BackupKind.values()) {
      String path = name.replaceFirst("(?i)^" + kind.kind() + "(\\.|$)", "");
      SchemaFieldList fields =
          SchemaFieldList.of(CustomResourceDefinitions.of(ValidatedResourceKind.of(kind)));
      Optional<CrdField> field =
          fields
              .find(path.isEmpty() && !name.isEmpty() ? "spec" : path)
              .or(() -> fields.find("spec." + path))
              .filter(one -> !printed.contains(one.description()));
      if (field.isPresent()) {
        if (!printed.isEmpty()) {
          writer.blank();
        }
        printed.add(field.get().description());
        new FieldPrinter(kind.kind(), fields, field.get()).print(writer);
      }
    }
    return !printed.isEmpty();
  }

  private boolean printFields(TextWriter writer, String path) {
    Optional<CrdField> ofCluster = clusters.find(path);
    Optional<CrdField> ofTemplate = templates.find(path);
    ofCluster.ifPresent(
        field -> new FieldPrinter("AerospikeCluster", clusters, field).print(writer));
    if (ofTemplate.isPresent() && !sameAs(ofCluster, ofTemplate.get())) {
      if (ofCluster.isPresent()) {
        writer.blank();
      }
      new FieldPrinter("AerospikeClusterTemplate", templates, ofTemplate.get()).print(writer);
    }
    return ofCluster.isPresent() || ofTemplate.isPresent();
  }

  /** Returns similar names to suggest. */
  public List<String> similar() {
    List<String> similar = new ArrayList<>(clusters.similar(name));
    similar.addAll(names.similar(name.substring(name.lastIndexOf('.') + 1)));
    similar.addAll(RulePrinter.similar(name));
    if (similar.isEmpty()) {
      similar.addAll(clusters.similar("spec." + name));
    }
    similar.addAll(new StatusGlossary().similar(name));
    similar.addAll(PersistedKeyPrinter.similar(name));
    return similar.stream().distinct().limit(8).toList();
  }

  private static boolean sameAs(Optional<CrdField> one, CrdField other) {
    return one.filter(field -> field.description().equals(other.description())).isPresent();
  }

  private boolean printParameters(TextWriter writer) {
    List<String> written = written();
    SortedSet<String> places = names.matching(written);
    List<ConfigSectionDefinition> sections = names.sections(written);
    List<RemovedParameter> removed = places.isEmpty() ? names.removed(written) : List.of();
    List<Runnable> pages = new ArrayList<>();
    sections.forEach(one -> pages.add(() -> new SectionPrinter(names, one).print(writer)));
    places.forEach(place -> pages.add(() -> new ParameterPrinter(names, place).print(writer)));
    removed.forEach(one -> pages.add(() -> printRemoved(writer, one)));
    for (int i = 0; i < pages.size(); i++) {
      if (i > 0) {
        writer.blank();
      }
      pages.get(i).run();
    }
    return !pages.isEmpty();
  }

  private void printRemoved(TextWriter writer, RemovedParameter one) {
    writer.line(String.join(".", names.specPath(one.context(), one.name())));
    writer.text("  ", "removed: Aerospike rejects this parameter");
    writer.text("  ", "→ " + one.advice());
  }

  /** Returns the path segments below {@code aerospikeConfig}, without list indexes. */
  private List<String> written() {
    String path = name.replaceAll("\\[[^]]*]", "").replaceFirst("^\\.", "");
    int config = path.indexOf(CONFIG);
    String below = config < 0 ? path : path.substring(config + CONFIG.length());
    return List.of(below.split("[./]", -1));
  }
}
