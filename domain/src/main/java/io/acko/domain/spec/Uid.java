package io.acko.domain.spec;

/**
 * The identity of an object in a Kubernetes cluster; two objects of one name in turn differ in it.
 */
public record Uid(String text) {}
