package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the access addresses and ports that the operator passes to a pod. */
public final class AccessAddressResolver {
  /** An IP address or host name. It is written to aerospike.conf, so nothing else is accepted. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9A-Za-z.:-]{1,253}");

  private final ObservedCluster observed;

  public AccessAddressResolver(ObservedCluster observed) {
    this.observed = observed;
  }

  /**
   * Returns the placeholder values as space-separated {@code NAME=value} pairs; unknown if any of
   * them is.
   */
  public Reading<String> of(ObservedPod pod) {
    Reading<String> text = new Reading.Known<>("");
    for (AccessAddressSource one : sources(pod)) {
      AccessAddressType channel = one.type();
      if (one.isAddressInjected()) {
        text = joined(text, channel.addressPlaceholder(), address(pod, one));
      }
      if (one.nodePort()) {
        text = joined(text, channel.portPlaceholder(), nodePort(pod).map(String::valueOf));
      }
    }
    return text;
  }

  private static Reading<String> joined(Reading<String> text, String name, Reading<String> value) {
    return text.flatMap(
        before -> value.map(known -> before + (before.isEmpty() ? "" : " ") + name + "=" + known));
  }

  private List<AccessAddressSource> sources(ObservedPod pod) {
    ClusterSpec spec = observed.resource().spec();
    List<Rack> racks = new ArrayList<>(spec.racks());
    racks.addAll(RemovedRacks.of(observed));
    return racks.stream()
        .filter(rack -> rack.id() == pod.rack())
        .findFirst()
        .map(rack -> ServerConfig.of(spec, rack).injectedAddresses(spec))
        .orElse(List.of());
  }

  private Reading<String> address(ObservedPod pod, AccessAddressSource one) {
    return switch (one.origin()) {
      case POD -> known(pod.network().podIp().orElse(""));
      case HOST -> known(pod.network().hostIp().orElse(""));
      case HOST_EXTERNAL ->
          observed.host(pod.name()).flatMap(host -> host.external(one.type())).flatMap(this::known);
      case HOST_CONFIGURED ->
          observed
              .host(pod.name())
              .flatMap(host -> host.configured(one.type()))
              .flatMap(this::known);
      case LOAD_BALANCER -> balancer(pod).flatMap(this::known);
    };
  }

  private Reading<String> known(String address) {
    return ADDRESS.matcher(address).matches()
        ? new Reading.Known<>(address)
        : new Reading.Unknown<>("'" + address + "' is not a valid address");
  }

  private Reading<String> balancer(ObservedPod pod) {
    return service(pod)
        .flatMap(
            body ->
                body.map("status").map("loadBalancer").list("ingress").maps().stream()
                    .flatMap(one -> Stream.of(one.text("ip"), one.text("hostname")))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .<Reading<String>>map(Reading.Known::new)
                    .orElseGet(() -> unknown(pod, "has no load balancer address yet")));
  }

  /** Returns the node port of the pod's Service. */
  public Reading<Integer> nodePort(ObservedPod pod) {
    return service(pod)
        .flatMap(
            body ->
                body.map("spec").list("ports").maps().stream()
                    .filter(port -> port.text("name").equals(Optional.of("service")))
                    .flatMap(port -> port.get("nodePort").flatMap(JsonValue::asInteger).stream())
                    .findFirst()
                    .<Reading<Integer>>map(Reading.Known::new)
                    .orElseGet(() -> unknown(pod, "has no node port yet")));
  }

  private Reading<JsonObject> service(ObservedPod pod) {
    return observed
        .object(ObjectNames.podService(pod.name()))
        .filter(object -> observed.resource().manages(object))
        .filter(object -> !object.terminating())
        .map(ObservedObject::body)
        .<Reading<JsonObject>>map(Reading.Known::new)
        .orElseGet(() -> unknown(pod, "does not exist yet"));
  }

  private static <T> Reading<T> unknown(ObservedPod pod, String why) {
    return new Reading.Unknown<>(ObjectNames.podService(pod.name()) + " " + why);
  }
}
