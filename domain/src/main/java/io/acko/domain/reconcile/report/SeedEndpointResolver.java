package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the seed endpoint for clients outside the Kubernetes cluster. */
final class SeedEndpointResolver {
  private SeedEndpointResolver() {}

  /** Returns {@code host:port} of the seed LoadBalancer Service, once it has an address. */
  static Optional<String> endpoint(ObservedCluster observed) {
    return observed
        .object(observed.names().seedService())
        .filter(service -> !service.terminating())
        .flatMap(service -> endpoint(service.body()));
  }

  private static Optional<String> endpoint(JsonObject service) {
    Optional<Integer> port =
        service.objects("spec", "ports").flatMap(one -> one.integer("port").stream()).findFirst();
    return service
        .objects("status", "loadBalancer", "ingress")
        .flatMap(
            one ->
                Stream.of(
                    one.text("ip").map(SeedEndpointResolver::bracketed), one.text("hostname")))
        .flatMap(Optional::stream)
        .findFirst()
        .flatMap(address -> port.map(number -> address + ":" + number));
  }

  private static String bracketed(String address) {
    return address.contains(":") ? "[" + address + "]" : address;
  }
}
