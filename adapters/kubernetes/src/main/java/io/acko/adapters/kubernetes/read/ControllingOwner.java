package io.acko.adapters.kubernetes.read;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Optional;

/** Finds the owner reference with {@code controller: true}. */
public final class ControllingOwner {
  private ControllingOwner() {}

  public static Optional<OwnerReference> of(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  /** Returns the key for an informer index by controller UID. */
  public static List<String> indexKey(HasMetadata object) {
    return of(object).map(OwnerReference::getUid).stream().toList();
  }

  public static Optional<Uid> uid(JsonObject object) {
    return reference(object).flatMap(owner -> owner.text("uid")).map(Uid::new);
  }

  /** Describes the owner, such as {@code StatefulSet/db}. */
  public static String text(JsonObject object) {
    return reference(object)
        .map(owner -> owner.text("kind").orElse("") + "/" + owner.text("name").orElse(""))
        .orElse("no controller");
  }

  private static Optional<JsonObject> reference(JsonObject object) {
    return object.map("metadata").list("ownerReferences").maps().stream()
        .filter(owner -> owner.text("controller").equals(Optional.of("true")))
        .findFirst();
  }
}
