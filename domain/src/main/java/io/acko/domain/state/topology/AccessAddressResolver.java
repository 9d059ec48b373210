package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the access addresses of a pod: the addresses and ports that its server advertises to
 * clients. Some come from the Kubernetes node or from the pod's Service, so the operator looks them
 * up and passes them to the pod.
 */
public record AccessAddressResolver(ObservedCluster observed) {
  /** An IP address or host name. It is written to aerospike.conf, so nothing else is accepted. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9A-Za-z.:-]{1,253}");

  /**
   * The maximum number of Kubernetes nodes to list. It keeps the ConfigMap below its size limit of
   * 1 MiB.
   */
  private static final int MAX_NODES = 1000;

  /**
   * Returns the pod's values for the address and port placeholders in aerospike.conf, as
   * space-separated {@code NAME=value} pairs. The result is unknown if any value is unknown.
   */
  public Reading<String> of(ObservedPod pod) {
    return of(pod, observed.host(pod.name()));
  }

  /**
   * Like {@link #of(ObservedPod)}, for a pod of this name that runs on the given Kubernetes node.
   */
  public Reading<String> of(ObservedPod pod, Reading<KubernetesNodeAddresses> host) {
    return pairs(
        sources(pod.rack()),
        one ->
            Optional.of(
                one.isReadFromNode()
                    ? host.flatMap(node -> address(node, one))
                    : balancerAddress(pod.name())),
        Optional.of(nodePort(pod.name())));
  }

  /**
   * Returns the ConfigMap entries from which these pods of a rack get their addresses while the
   * operator is stopped. Unknown addresses are left out.
   */
  public JsonObject startupFiles(int rack, List<String> pods) {
    List<AccessAddressSource> sources = sources(rack);
    if (sources.isEmpty()) {
      return JsonObject.EMPTY;
    }
    List<AccessAddressSource> ofNodes =
        sources.stream().filter(AccessAddressSource::isReadFromNode).toList();
    return JsonObject.build()
        .put(
            StartupFiles.POD_ADDRESSES,
            pods.stream().map(pod -> podLine(pod, sources)).collect(Collectors.joining()))
        .putText(
            StartupFiles.NODE_ADDRESSES,
            ofNodes.isEmpty() ? Optional.empty() : Optional.of(nodeLines(rack, ofNodes)))
        .build();
  }

  private String podLine(String pod, List<AccessAddressSource> sources) {
    return line(
        pod,
        pairs(
            sources,
            one -> one.isReadFromNode() ? Optional.empty() : Optional.of(balancerAddress(pod)),
            Optional.of(nodePort(pod))));
  }

  /**
   * Returns the file with the addresses of the Kubernetes nodes. If the nodes cannot be listed, the
   * existing file is kept, provided that it has the same kinds of address.
   */
  private String nodeLines(int rack, List<AccessAddressSource> sources) {
    String header =
        sources.stream()
            .map(one -> one.type() + ":" + one.origin())
            .collect(Collectors.joining(" ", "# ", "\n"));
    Optional<List<KubernetesNodeAddresses>> nodes = observed.unwatched().nodeAddresses().known();
    if (nodes.isPresent()) {
      return header + nodeLines(nodes.get(), sources);
    }
    return observed
        .configMapEntry(rack, StartupFiles.NODE_ADDRESSES)
        .filter(text -> text.startsWith(header))
        .orElse(header);
  }

  /**
   * Returns one line for each Kubernetes node, up to {@link #MAX_NODES}. Nodes that run pods of the
   * cluster are selected first, so that they are never left out.
   */
  private String nodeLines(List<KubernetesNodeAddresses> nodes, List<AccessAddressSource> sources) {
    List<String> used = observed.pods().stream().flatMap(pod -> pod.nodeName().stream()).toList();
    return nodes.stream()
        .sorted(
            Comparator.comparing((KubernetesNodeAddresses node) -> !used.contains(node.host()))
                .thenComparing(KubernetesNodeAddresses::host))
        .map(node -> nodeLine(node, sources))
        .filter(line -> !line.isEmpty())
        .limit(MAX_NODES)
        .sorted()
        .collect(Collectors.joining());
  }

  private String nodeLine(KubernetesNodeAddresses node, List<AccessAddressSource> sources) {
    String bootId = node.bootId().filter(ADDRESS.asMatchPredicate()).orElse("-");
    return line(
        node.host() + " " + bootId,
        pairs(sources, one -> Optional.of(address(node, one)), /* port= */ Optional.empty()));
  }

  private static String line(String key, Reading<String> pairs) {
    return pairs.known().map(text -> (key + " " + text).strip() + "\n").orElse("");
  }

  /**
   * Builds the {@code NAME=value} pairs. It omits the placeholders for which {@code address} or
   * {@code port} is empty.
   */
  private static Reading<String> pairs(
      List<AccessAddressSource> sources,
      Function<AccessAddressSource, Optional<Reading<String>>> address,
      Optional<Reading<Integer>> port) {
    Reading<String> text = new Reading.Known<>("");
    for (AccessAddressSource one : sources) {
      Optional<Reading<String>> value =
          one.isAddressInjected() ? address.apply(one) : Optional.empty();
      if (value.isPresent()) {
        text = joined(text, one.type().addressPlaceholder(), value.get());
      }
      if (one.nodePort() && port.isPresent()) {
        text = joined(text, one.type().portPlaceholder(), port.get().map(String::valueOf));
      }
    }
    return text;
  }

  private static Reading<String> joined(Reading<String> text, String name, Reading<String> value) {
    return text.flatMap(
        before -> value.map(known -> before + (before.isEmpty() ? "" : " ") + name + "=" + known));
  }

  private List<AccessAddressSource> sources(int id) {
    ClusterSpec spec = observed.spec();
    List<Rack> racks = RemovedRacks.withDesired(observed);
    return racks.stream()
        .filter(rack -> rack.id() == id)
        .findFirst()
        .map(rack -> ServerConfig.of(spec, rack).injectedAddresses(spec))
        .orElse(List.of());
  }

  private Reading<String> address(KubernetesNodeAddresses node, AccessAddressSource one) {
    Reading<String> address =
        one.origin() == AccessAddressSource.Origin.HOST_EXTERNAL
            ? node.external(one.type())
            : node.configured(one.type());
    return address.flatMap(this::known);
  }

  private Reading<String> known(String address) {
    return ADDRESS.matcher(address).matches()
        ? new Reading.Known<>(address)
        : new Reading.Unknown<>("'" + address + "' is not a valid address");
  }

  private Reading<String> balancerAddress(String pod) {
    return service(pod)
        .flatMap(
            body ->
                body.objects("status", "loadBalancer", "ingress")
                    .flatMap(one -> Stream.of(one.text("ip"), one.text("hostname")))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .<Reading<String>>map(Reading.Known::new)
                    .orElseGet(() -> unknown(pod, "has no load balancer address yet")))
        .flatMap(this::known);
  }

  /** Returns the node port of the pod's Service. */
  public Reading<Integer> nodePort(String pod) {
    return service(pod)
        .flatMap(
            body ->
                body.objects("spec", "ports")
                    .filter(port -> port.has("name", "service"))
                    .flatMap(port -> port.integer("nodePort").stream())
                    .findFirst()
                    .<Reading<Integer>>map(Reading.Known::new)
                    .orElseGet(() -> unknown(pod, "has no node port yet")));
  }

  private Reading<JsonObject> service(String pod) {
    Optional<ObservedObject> service = observed.object(ObjectNames.podService(pod));
    if (service.isEmpty()
        || !observed.resource().manages(service.get())
        || service.get().terminating()) {
      return unknown(pod, "does not exist yet");
    }
    return new Reading.Known<>(service.get().body());
  }

  private static <T> Reading<T> unknown(String pod, String why) {
    return new Reading.Unknown<>(ObjectNames.podService(pod) + " " + why);
  }
}
