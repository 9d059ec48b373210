package io.acko.domain.pod.conf;

import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.ConfLines;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Kubernetes namespace of a pod. A ConfigMap that was copied from another Kubernetes namespace
 * has the seeds and the node IDs of the original cluster, and a server that started with it would
 * break that cluster apart.
 *
 * @param name empty if the pod cannot tell
 */
public record OwnNamespace(Optional<String> name) {
  /** The wait while there is an {@link #obstacle}. */
  public static final AgentWait WAIT =
      AgentWait.forOperator("a ConfigMap for this Kubernetes namespace");

  public static final String HOSTS_FILE = "/etc/hosts";
  public static final String RESOLVER_FILE = "/etc/resolv.conf";

  /**
   * The pod's environment does not have the namespace, so it is read from the two files that the
   * kubelet writes for name resolution.
   *
   * @param hosts on the pod network, it has the line {@code IP POD.SERVICE.NAMESPACE.svc.DOMAIN}
   * @param resolver with the cluster's DNS, it has the line {@code search NAMESPACE.svc.DOMAIN},
   *     also on the host network
   */
  public static OwnNamespace of(PodEnvironment pod, String hosts, String resolver) {
    String ownName = Pattern.quote(pod.podName()) + "\\.[^.]+\\.";
    return new OwnNamespace(
        pod.podIps().stream()
            .findFirst()
            .flatMap(ip -> find(hosts, ip, ownName))
            .or(() -> find(resolver, "search", "")));
  }

  private static Optional<String> find(String file, String firstWord, String prefix) {
    Pattern name = Pattern.compile(prefix + "([^.]+)\\.svc\\.");
    return ConfLines.of(file).lines().stream()
        .filter(words -> words.size() > 1 && words.getFirst().equals(firstWord))
        .map(words -> name.matcher(words.get(1)))
        .filter(Matcher::lookingAt)
        .map(found -> found.group(1))
        .findFirst();
  }

  /**
   * Returns why the pod must wait for another ConfigMap. A pod that does not know its namespace
   * starts: without the cluster's search domains, it cannot resolve the seeds either.
   *
   * @param writtenFor the entry {@link StartupFiles#KUBERNETES_NAMESPACE}
   */
  public Optional<String> obstacle(Optional<String> writtenFor) {
    return name.flatMap(
        own ->
            writtenFor
                .map(String::stripTrailing)
                .filter(other -> !other.equals(own))
                .map(
                    other ->
                        "the configuration was written for the Kubernetes namespace "
                            + other
                            + "; waiting for the operator to write one for "
                            + own));
  }
}
