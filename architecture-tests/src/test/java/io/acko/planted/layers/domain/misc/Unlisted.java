package io.acko.planted.layers.domain.misc;

public record Unlisted(int size) {}
