package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;

/** Reads each template from the API server on demand, for the CLI. */
public final class ListingTemplateRepository implements TemplateRepository {
  private final UncachedReader reader;

  public ListingTemplateRepository(UncachedReader reader) {
    this.reader = reader;
  }

  @Override
  public ReadResult<JsonObject> template(String name) {
    return reader.object(
        ApiPath.clusterScoped("acko.io/v1alpha1", "aerospikeclustertemplates", name),
        "AerospikeClusterTemplates");
  }
}
