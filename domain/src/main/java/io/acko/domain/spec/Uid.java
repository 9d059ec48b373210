package io.acko.domain.spec;

/** The UID of a Kubernetes object. A recreated object has the same name but a new UID. */
public record Uid(String text) {}
