package io.acko.planted.classcycles.domain.disruption.facts;

record Second() {
  record KnowsFirst(KnowsSecond first) {}
}
