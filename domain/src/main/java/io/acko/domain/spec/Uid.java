package io.acko.domain.spec;

import io.acko.domain.api.PublicApi;

/** The UID of a Kubernetes object. A recreated object has the same name but a new UID. */
@PublicApi
public record Uid(String text) {}
