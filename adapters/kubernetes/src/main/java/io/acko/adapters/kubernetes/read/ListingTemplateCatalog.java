package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.OneShot;
import io.acko.application.port.TemplateCatalog;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.ReadResult;

/** Asks for each template when it is needed, for a tool that looks once. */
public final class ListingTemplateCatalog implements TemplateCatalog {
  private final OneShot reader;

  public ListingTemplateCatalog(OneShot reader) {
    this.reader = reader;
  }

  @Override
  public ReadResult<MapValue> template(String name) {
    return reader.object(
        ApiPath.ofNoNamespace("acko.io/v1alpha1", "aerospikeclustertemplates", name),
        "AerospikeClusterTemplates");
  }
}
