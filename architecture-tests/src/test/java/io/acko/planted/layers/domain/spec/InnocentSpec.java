package io.acko.planted.layers.domain.spec;

public record InnocentSpec(int size) {}
