package io.acko.domain.aerospike.diff;

/** A parameter in a section of a file. */
record ParameterKey(SectionPath spot, String name) {

  String words() {
    return spot.labels().isEmpty() ? name : spot.words() + " > " + name;
  }
}
