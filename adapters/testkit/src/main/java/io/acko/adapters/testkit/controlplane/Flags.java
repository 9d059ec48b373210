package io.acko.adapters.testkit.controlplane;

import java.nio.file.Path;
import java.util.List;

/** The command-line flags of the control plane binaries. All listen on the loopback address. */
final class Flags {
  private static final String HOST = "127.0.0.1";
  private static final int AUDIT_LOG_MEGABYTES = 4_096;

  private Flags() {}

  static String etcdAddress(int port) {
    return "http://" + HOST + ":" + port;
  }

  static String apiServerAddress(int port) {
    return "https://" + HOST + ":" + port;
  }

  static List<String> etcd(Path data, int clientPort, int peerPort) {
    String client = etcdAddress(clientPort);
    String peer = etcdAddress(peerPort);
    return List.of(
        "--data-dir=" + data,
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=default=" + peer,
        "--unsafe-no-fsync=true",
        "--log-level=warn");
  }

  static List<String> apiServer(ControlPlaneFiles files, int port, int etcdPort) {
    return List.of(
        "--etcd-servers=" + etcdAddress(etcdPort),
        "--bind-address=" + HOST,
        "--advertise-address=" + HOST,
        "--secure-port=" + port,
        "--cert-dir=" + files.certificates(),
        "--service-cluster-ip-range=10.0.0.0/24",
        "--authorization-mode=RBAC",
        "--token-auth-file=" + files.tokens(),
        "--authentication-token-webhook-config-file=" + files.reviewer(),
        "--authentication-token-webhook-version=v1",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=" + files.accountPublicKey(),
        "--service-account-signing-key-file=" + files.accountPrivateKey(),
        "--disable-admission-plugins=ServiceAccount",
        // Stricter than the default: setting an owner reference needs permission on the owner (B173
        // in faults-of-other-operators.md).
        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
        "--endpoint-reconciler-type=none",
        // Otherwise open watches delay the shutdown by a minute.
        "--shutdown-watch-termination-grace-period=2s",
        "--audit-policy-file=" + files.auditPolicy(),
        "--audit-log-path=" + files.auditLog(),
        "--audit-log-mode=blocking",
        // A large size avoids log rotation, which would invalidate the byte positions that tests
        // get from AuditLog.mark().
        "--audit-log-maxsize=" + AUDIT_LOG_MEGABYTES);
  }

  static List<String> controllers(ControlPlaneFiles files, Path kubeconfig) {
    return List.of(
        "--kubeconfig=" + kubeconfig,
        // Without kubelets, the node lifecycle controller would mark every node unreachable.
        // Endpoints cannot have loopback addresses, and their controllers would retry forever.
        "--controllers=*,-nodelifecycle,-nodeipam,-endpoint,-endpointslice",
        "--service-account-private-key-file=" + files.accountPrivateKey(),
        "--leader-elect=false",
        "--secure-port=0",
        "--kube-api-qps=200",
        "--kube-api-burst=400");
  }

  static List<String> scheduler(Path kubeconfig) {
    return List.of(
        "--kubeconfig=" + kubeconfig,
        "--leader-elect=false",
        "--secure-port=0",
        // The scheduler can retry a pod before its cache shows that the PVC is bound. No later
        // event then wakes that pod, which by default waits for five minutes.
        "--pod-max-in-unschedulable-pods-duration=10s");
  }
}
