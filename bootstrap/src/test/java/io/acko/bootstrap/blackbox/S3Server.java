package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.utils.Serialization;

/** SeaweedFS with the bucket {@code backups}, in a Kubernetes namespace of its own. */
final class S3Server implements AutoCloseable {
  /** The Secret {@code s3}, with the only credentials that the server accepts. */
  static final String SECRET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: s3}
      stringData: {AWS_ACCESS_KEY_ID: e2e, AWS_SECRET_ACCESS_KEY: e2e-secret}
      """;

  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: s3}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: seaweedfs
            image: %s
            command: [sh, -c]
            args:
              - |
                cd /tmp
                weed server -dir=/tmp -ip=127.0.0.1 -ip.bind=0.0.0.0 -s3 -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=32 &
                until echo s3.bucket.list | weed shell | grep backups; do
                  sleep 1
                  echo s3.bucket.create -name backups | weed shell
                done
                touch ready
                wait
            envFrom: [{secretRef: {name: s3}}]
            readinessProbe: {exec: {command: [sh, -c, "test -f /tmp/ready && curl -s 127.0.0.1:8333"]}, periodSeconds: 2}
            volumeMounts: [{name: tmp, mountPath: /tmp}]
        volumes: [{name: tmp, emptyDir: {}}]
      """
          .formatted(System.getProperty("e2e.s3-image", "chrislusf/seaweedfs:4.18"));

  private final ScratchNamespace namespace;
  private final PodResource pod;

  /** Starts the server without waiting for it. */
  S3Server(KubernetesClient client) {
    namespace = ScratchNamespace.create(client, "acko-e2e-s3");
    client.resource(SECRET).inNamespace(namespace.name()).create();
    await("the default service account")
        .until(
            () ->
                client.serviceAccounts().inNamespace(namespace.name()).withName("default").get()
                    != null);
    pod =
        client
            .pods()
            .inNamespace(namespace.name())
            .resource(Serialization.unmarshal(POD, Pod.class));
    pod.create();
  }

  /** Waits until the server is ready, and returns the URL at which pods reach it. */
  String endpoint() {
    Pod ready = await("the S3 server").until(pod::require, PodHistory::isReady);
    return "http://" + ready.getStatus().getPodIP() + ":8333";
  }

  @Override
  public void close() {
    namespace.close();
  }
}
