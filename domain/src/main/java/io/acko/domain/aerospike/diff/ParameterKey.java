package io.acko.domain.aerospike.diff;

/** Identifies a parameter by its section and name. */
record ParameterKey(SectionPath spot, String name) {

  String words() {
    return spot.labels().isEmpty() ? name : spot.words() + " > " + name;
  }
}
