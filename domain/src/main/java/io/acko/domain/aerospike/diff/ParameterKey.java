package io.acko.domain.aerospike.diff;

/** Identifies a parameter by its section and name. */
record ParameterKey(SectionPath section, String name) {

  String description() {
    return section.labels().isEmpty() ? name : section.description() + " > " + name;
  }
}
