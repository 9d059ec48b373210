package io.acko.planted.classcycles.domain.disruption.facts;

sealed interface Innocent {
  static Innocent of(Second second) {
    return new Nested(second);
  }

  record Nested(Second second) implements Innocent {}
}
