package io.acko.planted.layers.domain.policy;

public record InnocentPolicy(io.acko.planted.layers.domain.spec.InnocentSpec spec) {}
