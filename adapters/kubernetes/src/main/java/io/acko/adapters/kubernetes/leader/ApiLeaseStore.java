package io.acko.adapters.kubernetes.leader;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.domain.json.JsonObject;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import org.jspecify.annotations.Nullable;

/** Reads and writes the Lease through the API server. */
public final class ApiLeaseStore implements LeaseStore {
  private static final String API_VERSION = "coordination.k8s.io/v1";

  private final RestClient api;
  private final String namespace;
  private final String name;

  public ApiLeaseStore(RestClient api, String namespace, String name) {
    this.api = api;
    this.namespace = namespace;
    this.name = name;
  }

  @Override
  public Result read() {
    return answer(api.get(leases().below(name)));
  }

  @Override
  public Result create(Lease lease) {
    return answer(api.create(leases(), body(lease, null)));
  }

  @Override
  public Result replace(Lease lease) {
    return answer(api.replace(leases().below(name), body(lease, lease.version().text())));
  }

  private static Result answer(ApiResponse answer) {
    return switch (answer) {
      case Accepted(JsonObject body) -> new Present(Lease.read(body));
      case Rejected rejected when rejected.code() == 403 -> new LeaseStore.Forbidden();
      case Rejected rejected when rejected.code() == 404 -> new Absent();
      case Rejected rejected when rejected.code() == 409 -> new Conflict();
      case Rejected rejected -> new Unknown(rejected.message());
      case NoResponse(Throwable cause) -> new Unknown(KubernetesFailureMapper.describe(cause));
    };
  }

  private ApiPath leases() {
    return ApiPath.collection(namespace, API_VERSION, "leases");
  }

  private JsonObject body(Lease lease, @Nullable String resourceVersion) {
    return JsonConverter.fromModel(
        new LeaseBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(namespace)
            .withResourceVersion(resourceVersion)
            .endMetadata()
            .withSpec(lease.spec())
            .build());
  }
}
