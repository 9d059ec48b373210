package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Optional;

/**
 * An object of the cluster as the API server last told.
 *
 * @param owner the UID of its controlling owner
 * @param body the whole object as a document
 */
public record ObservedObject(
    ObjectRef ref,
    Uid uid,
    ResourceVersion version,
    Optional<Uid> owner,
    boolean terminating,
    JsonObject body) {}
