package io.acko.planted.layers.domain.json;

public record UsesPolicy(io.acko.planted.layers.domain.policy.InnocentPolicy policy) {}
