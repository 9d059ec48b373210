package io.acko.planted.classcycles.domain.disruption.facts;

record KnowsSecond(Second second) {}
