package io.acko.domain.plan;

import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;

/** The object as it was when the decision fell; a write that finds another is superseded. */
public record WritePrecondition(Uid uid, ResourceVersion version) {}
