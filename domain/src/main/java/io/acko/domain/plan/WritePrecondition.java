package io.acko.domain.plan;

import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;

/** The observed UID and resourceVersion of an object. A write conflicts if either has changed. */
public record WritePrecondition(Uid uid, ResourceVersion version) {}
