package io.acko.domain.api;

/**
 * Every name under which state is kept outside the spec and the status: labels, annotations,
 * ConfigMap keys and marker files. Running clusters and stored backups have these names, so a name
 * must never change.
 *
 * <p>The Java code takes its keys from this list, and a test compares the shell scripts with it.
 * The reference page and {@code acko explain} show the description of each key. Keys that
 * Kubernetes or other tools set on their own are not listed.
 */
public enum PersistedKey {
  ACCESS_ADDRESS(
      Kind.ANNOTATION,
      "acko.io/access-address",
      "a Kubernetes node",
      Writer.USER,
      "If the access type is configuredIP, the Aerospike nodes on this Kubernetes node "
          + "advertise this address."),
  ALTERNATE_ACCESS_ADDRESS(
      Kind.ANNOTATION,
      "acko.io/alternate-access-address",
      "a Kubernetes node",
      Writer.USER,
      "If the alternate access type is configuredIP, the Aerospike nodes on this Kubernetes"
          + " node advertise this alternate address."),
  ACKNOWLEDGE_DELETED_RECORDS(
      Kind.ANNOTATION,
      "acko.io/acknowledge-deleted-records",
      "an AerospikeCluster",
      Writer.USER,
      "Ends the problem DeletedRecordsMayHaveReturned. Use the command that acko status shows. "
          + "Its value is valid until the next server starts from old files."),
  ALLOW_DATA_LOSS(
      Kind.ANNOTATION,
      "acko.io/allow-data-loss",
      "an AerospikeCluster",
      Writer.USER,
      "Accepts the loss of records in the listed Aerospike namespaces for one change. The "
          + "value is NAMESPACE[:LOSS],...@CHANGE_ID. Apply the change first, then run the command"
          + " that acko status shows. The consent expires when the change is complete or the spec"
          + " changes again."),
  APPROVE_CANARY(
      Kind.ANNOTATION,
      "acko.io/approve-canary",
      "an AerospikeCluster",
      Writer.USER,
      "Continues a rolling restart that spec.lifecycle.canary stopped after the first pod. "
          + "Use the value that the condition DisruptionBlocked shows. It is valid for one "
          + "rollout."),
  FORCE_RECONCILE(
      Kind.ANNOTATION,
      "acko.io/force-reconcile",
      "an AerospikeCluster, a backup or a restore",
      Writer.USER,
      "Resets the circuit breaker and retries the reconcile now. The command acko "
          + "force-reconcile sets it, and the operator removes it afterwards."),
  UNPREFIXED_FORCE_RECONCILE(
      Kind.ANNOTATION,
      "force-reconcile",
      "an AerospikeCluster",
      Writer.USER,
      "Another name for acko.io/force-reconcile, which the Go operator's documentation " + "uses."),
  CIRCUIT_BREAKER_RESET(
      Kind.ANNOTATION,
      "acko.io/circuit-breaker-reset",
      "an AerospikeCluster",
      Writer.USER,
      "Another name for acko.io/force-reconcile, which the Go operator's web UI sets."),
  CONFIRM_BACKUP(
      Kind.ANNOTATION,
      "acko.io/confirm-backup",
      "an AerospikeBackupSchedule",
      Writer.USER,
      "Names a backup by its ID. For an unconfirmed backup, it declares that the data is "
          + "right, so that retention continues. For a good backup, it releases the older backups"
          + " that retention has kept."),
  RESYNC_TEMPLATE(
      Kind.ANNOTATION,
      "acko.io/resync-template",
      "an AerospikeCluster",
      Writer.USER,
      "With the value true, the operator takes a new snapshot of the referenced template. "
          + "This can restart the pods."),
  REUSE_PVCS(
      Kind.ANNOTATION,
      "acko.io/reuse-pvcs",
      "an AerospikeCluster",
      Writer.USER,
      "Lists the pods that may start on the PVCs that a scale-down left behind. Deleted "
          + "records can return from these PVCs, unless the volume has a wipeMethod."),
  SKIP_BOOTSTRAP(
      Kind.ANNOTATION,
      "acko.io/skip-bootstrap",
      "an AerospikeCluster",
      Writer.USER,
      "Ends an unfinished spec.bootstrap and keeps the present data. The value is the UID "
          + "of the cluster, so the annotation has no effect on a recreated cluster."),
  ACCEPTED_FOR(
      Kind.ANNOTATION,
      "acko.io/accepted-for",
      "a backup or restore",
      Writer.OPERATOR,
      "The UID of the cluster for which the resource was accepted. It keeps a copy of the "
          + "resource from running again."),
  ADOPTED_PODSPEC_HASH(
      Kind.ANNOTATION,
      "acko.io/adopted-podspec-hash",
      "a StatefulSet",
      Writer.OPERATOR,
      "The Go operator computes another pod spec hash than this operator. The annotation "
          + "declares the two hashes equal, so that a takeover restarts no pod."),
  ADVERTISED_ADDRESSES(
      Kind.ANNOTATION,
      "acko.io/advertised-addresses",
      "a pod",
      Writer.OPERATOR,
      "The access addresses that the init container writes into aerospike.conf."),
  ATTEMPT(
      Kind.ANNOTATION,
      "acko.io/attempt",
      "the Job of a backup, restore or schedule",
      Writer.OPERATOR,
      "The number of the attempt, and the generation of the resource that the attempt "
          + "belongs to. For a restore, it also says whether an earlier attempt may have written records."),
  BLOCKED_NODES(
      Kind.ANNOTATION,
      "acko.io/blocked-nodes",
      "a pod",
      Writer.OPERATOR,
      "Identifies the spec.k8sNodeBlockList with which the pod was created."),
  BOOTSTRAP_ENDED(
      Kind.ANNOTATION,
      "acko.io/bootstrap-ended",
      "a ConfigMap",
      Writer.OPERATOR,
      "The UID of the cluster whose spec.bootstrap has ended. If the status is lost, it "
          + "keeps the bootstrap from running again."),
  CASCADE_DELETE(
      Kind.ANNOTATION,
      "acko.io/cascade-delete",
      "a PVC",
      Writer.OPERATOR,
      "Says whether the PVC is deleted when its pod is permanently removed."),
  CONFIG_HASH(
      Kind.ANNOTATION,
      "acko.io/config-hash",
      "a pod",
      Writer.OPERATOR,
      "The hash of the Aerospike configuration. A pod is outdated if its hash differs from "
          + "that of its StatefulSet."),
  COPIED_FROM(
      Kind.ANNOTATION,
      "acko.io/copied-from",
      "a pod",
      Writer.OPERATOR,
      "The Kubernetes namespace from which the pod's ConfigMap was copied. Setting it makes"
          + " the kubelet pass the rewritten ConfigMap to the pod at once."),
  CUSTOM_METADATA(
      Kind.ANNOTATION,
      "acko.io/custom-metadata",
      "a pod or a PVC",
      Writer.OPERATOR,
      "Records which labels and annotations came from the spec. The "
          + "value is their hash, followed by their keys."),
  DEFAULTS_VERSION(
      Kind.ANNOTATION,
      "acko.io/defaults-version",
      "StatefulSets, ConfigMaps and PVCs",
      Writer.OPERATOR,
      "Records which defaults the cluster got when it was created. The value is 1 for "
          + "those of release 0.1.0, and 2 for later ones. A cluster without the annotation has "
          + "the Go operator's defaults."),
  SINGLE_MACHINE(
      Kind.ANNOTATION,
      "acko.io/single-machine",
      "StatefulSets, ConfigMaps and PVCs",
      Writer.OPERATOR,
      "Records that Kubernetes had only one node, which was also its control plane, when the "
          + "cluster was created. By default, the pods of such a cluster may share a node."),
  CLOCKS_AGREED(
      Kind.ANNOTATION,
      "acko.io/clocks-agreed",
      "StatefulSets, ConfigMaps and PVCs",
      Writer.OPERATOR,
      "Records that the servers of a cluster from the Go operator have reported clocks that "
          + "agree. From then on, conflict-resolution-policy defaults to last-update-time."),
  DYNAMIC_CONFIG_RUN_ID(
      Kind.ANNOTATION,
      "acko.io/dynamic-config-run-id",
      "a pod",
      Writer.OPERATOR,
      "Identifies the last run of the server container that the operator has seen with the "
          + "values of acko.io/applied-settings."),
  APPLIED_SETTINGS(
      Kind.ANNOTATION,
      "acko.io/applied-settings",
      "a pod",
      Writer.OPERATOR,
      "Lists the settings of the spec that the operator has changed without a restart. The pod's "
          + "server gets them at each start."),
  FENCED_VERSION(
      Kind.ANNOTATION,
      "acko.io/fenced-version",
      "a pod, a StatefulSet or a PVC",
      Writer.OPERATOR,
      "When a disruption is cancelled, its request may still be on the way. Writing this "
          + "annotation changes the object's resourceVersion, so that the API server rejects the "
          + "delayed request."),
  HIBERNATED_SPEC(
      Kind.ANNOTATION,
      "acko.io/hibernated-spec",
      "a StatefulSet",
      Writer.OPERATOR,
      "The spec that the cluster had when it stopped for hibernation. The cluster resumes "
          + "with this spec."),
  MANIFEST_DIGEST(
      Kind.ANNOTATION,
      "acko.io/manifest-digest",
      "the objects that the operator applies",
      Writer.OPERATOR,
      "The hash of the applied manifest. It lets the operator notice that a field has been "
          + "removed from the manifest."),
  CONFIG_MAP_REFRESH(
      Kind.ANNOTATION,
      "acko.io/config-map-refresh",
      "a pod",
      Writer.OPERATOR,
      "Changes so that the kubelet updates the ConfigMap's files at once, in a pod whose server "
          + "waits for a cluster. The value has no meaning."),
  MIGRATION_HOLD(
      Kind.ANNOTATION,
      "acko.io/migration-hold",
      "a pod",
      Writer.OPERATOR,
      "Says how long migrations are held when a pod leaves: unlimited, a number of seconds,"
          + " or 0 for no hold."),
  OPERATION_STATE(
      Kind.ANNOTATION,
      "acko.io/operation-state",
      "a ConfigMap",
      Writer.OPERATOR,
      "A copy of status.operationStatus from the start or end of the operation. If the status is lost, it keeps the operation from"
          + " running again."),
  OPERATOR_NAMESPACE(
      Kind.ANNOTATION,
      "acko.io/operator-namespace",
      "a network policy",
      Writer.OPERATOR,
      "The Kubernetes namespace from which the policy admits the operator."),
  OPERATOR_NETWORK(
      Kind.ANNOTATION,
      "acko.io/operator-network",
      "a network policy",
      Writer.OPERATOR,
      "Says that the operator runs on the host network or outside Kubernetes, and from which addresses the policy admits it."),
  OTHER_NETWORK_POLICY(
      Kind.ANNOTATION,
      "acko.io/other-network-policy",
      "a network policy",
      Writer.OPERATOR,
      "Names another NetworkPolicy that selects the pods, because of which this policy admits no clients."),
  ADMITTED_CLIENTS(
      Kind.ANNOTATION,
      "acko.io/admitted-clients",
      "a network policy",
      Writer.OPERATOR,
      "Says which clients the policy admits. It is the source of status.admittedClients."),
  POD_PROFILE(
      Kind.ANNOTATION,
      "acko.io/pod-profile",
      "a StatefulSet and its PVCs",
      Writer.OPERATOR,
      "Says whether the server runs as root when the spec sets no user."),
  PODSPEC_HASH(
      Kind.ANNOTATION,
      "acko.io/podspec-hash",
      "a pod",
      Writer.OPERATOR,
      "The hash of the pod settings. A pod is outdated if its hash differs from that of its"
          + " StatefulSet."),
  READINESS_GATE(
      Kind.ANNOTATION,
      "acko.io/readiness-gate",
      "a pod",
      Writer.OPERATOR,
      "The state of the readiness gate, open or closed. The readiness probe fails while it "
          + "is closed."),
  REAPPLIED_GENERATION(
      Kind.ANNOTATION,
      "acko.io/reapplied-generation",
      "a StatefulSet",
      Writer.OPERATOR,
      "The UID and generation that the StatefulSet had when the operator applied the manifest again."),
  REFILL_COMMAND(
      Kind.ANNOTATION,
      "acko.io/refill-command",
      "a pod",
      Writer.OPERATOR,
      "Tells the init container whether it may empty the storage for a refill."),
  STALE(
      Kind.ANNOTATION,
      "acko.io/stale",
      "a PVC",
      Writer.OPERATOR,
      "Says whether the PVC's pod was removed from the cluster. The data is then outdated, "
          + "and a new pod must not start with it."),
  AGENT_IMAGE(
      Kind.ANNOTATION,
      "acko.io/agent-image",
      "a StatefulSet and its ConfigMap",
      Writer.OPERATOR,
      "The image for the pods' agent that has passed its test, or that a new cluster got. A change"
          + " never causes a restart."),
  TEMPLATE_HASH(
      Kind.ANNOTATION,
      "acko.io/template-hash",
      "a pod",
      Writer.OPERATOR,
      "The hash of the pod template. It shows whether a pod that was reconfigured without a"
          + " restart has the current template. It never causes a restart."),
  FIXED_HASH(
      Kind.ANNOTATION,
      "acko.io/fixed-hash",
      "a pod",
      Writer.OPERATOR,
      "The hash of the pod template without CPU and memory. It shows whether a pod can take an edit"
          + " while it runs. It never causes a restart."),
  UPDATED_SHAPE(
      Kind.ANNOTATION,
      "acko.io/updated-shape",
      "a pod",
      Writer.OPERATOR,
      "Describes the last edit that the pod has taken while it ran, so that it can take the next one too."),
  RESIZE(
      Kind.ANNOTATION,
      "acko.io/resize",
      "a pod",
      Writer.OPERATOR,
      "Describes a resize that the kubelet has not yet confirmed, and quotes a refusal by the API"
          + " server."),
  TEMPLATE_SNAPSHOT(
      Kind.ANNOTATION,
      "acko.io/template-snapshot",
      "a ConfigMap",
      Writer.OPERATOR,
      "A copy of status.templateSnapshot. If the status is lost, the cluster keeps this "
          + "snapshot, even if the template has changed."),
  UNIQUE_CLUSTER_NAME(
      Kind.ANNOTATION,
      "acko.io/unique-cluster-name",
      "StatefulSets, ConfigMaps and PVCs",
      Writer.OPERATOR,
      "Marks a cluster whose default cluster-name is NAME.NAMESPACE instead of NAME."),
  UNREADABLE(
      Kind.ANNOTATION,
      "acko.io/unreadable",
      "an object in the operator's memory",
      Writer.OPERATOR,
      "Stands for the part of an object that is too large to read. It is not stored in "
          + "Kubernetes."),
  VOLUME_INIT_COMMAND(
      Kind.ANNOTATION,
      "acko.io/volume-init-command",
      "a pod",
      Writer.OPERATOR,
      "Tells the init container how to initialize or wipe the pod's volumes before the "
          + "server starts."),
  VOLUME_INIT_ID(
      Kind.ANNOTATION,
      "acko.io/volume-init-id",
      "a pod",
      Writer.OPERATOR,
      "The ID that marks the PVCs of the pod's StatefulSet for initialization."),
  VOLUME_STATE(
      Kind.ANNOTATION,
      "acko.io/volume-state",
      "a PVC",
      Writer.OPERATOR,
      "Says whether a server may have written to the volume, so that initMethod erases the volume only once."),
  PREFLIGHT_FILE(
      Kind.ANNOTATION,
      "preflight.acko.io/FILE",
      "a preflight pod",
      Writer.OPERATOR,
      "The content of the configuration file FILE, which the pod tests."),
  SUPERSEDED_CONFIG(
      Kind.ANNOTATION,
      "superseded.acko.io/HASH",
      "a ConfigMap",
      Writer.OPERATOR,
      "A pod may still run a configuration that has been replaced. The annotation keeps the"
          + " Aerospike namespaces of that configuration, so that the operator still knows the "
          + "pod's data files."),
  ARGO_CD_SYNC_OPTIONS(
      Kind.ANNOTATION,
      "argocd.argoproj.io/sync-options",
      "a PVC",
      Writer.OPERATOR,
      "Keeps Argo CD from deleting the PVC."),
  ARGO_CD_COMPARE_OPTIONS(
      Kind.ANNOTATION,
      "argocd.argoproj.io/compare-options",
      "a PVC",
      Writer.OPERATOR,
      "Keeps Argo CD from reporting the PVC as out of sync."),
  INGRESS_BANDWIDTH(
      Kind.ANNOTATION,
      "kubernetes.io/ingress-bandwidth",
      "a pod",
      Writer.OPERATOR,
      "Passes the spec's limit for incoming traffic to the network plugin."),
  EGRESS_BANDWIDTH(
      Kind.ANNOTATION,
      "kubernetes.io/egress-bandwidth",
      "a pod",
      Writer.OPERATOR,
      "Passes the spec's limit for outgoing traffic to the network plugin."),
  JOB_IMAGE(
      Kind.ANNOTATION,
      "acko.io/job-image",
      "the operator's pod",
      Writer.CHART,
      "Tells the operator its own image, which the backup Jobs and the database pods also need."),
  BACKUP_SCHEDULE(
      Kind.LABEL,
      "acko.io/backup-schedule",
      "the backups of a schedule",
      Writer.OPERATOR,
      "The name of the schedule whose retention may delete the backup."),
  CLUSTER_UID(
      Kind.LABEL,
      "acko.io/cluster-uid",
      "a PVC or the AerospikeRestore of a bootstrap",
      Writer.OPERATOR,
      "The UID of the AerospikeCluster that the object belongs to."),
  OWNER_UID(
      Kind.LABEL,
      "acko.io/owner-uid",
      "a backup Job and its pod",
      Writer.OPERATOR,
      "The UID of the backup, restore or schedule that owns the Job."),
  POD_SERVICE(
      Kind.LABEL,
      "acko.io/pod-service",
      "a Service",
      Writer.OPERATOR,
      "The name of the pod that the Service selects."),
  PREFLIGHT_OF(
      Kind.LABEL,
      "acko.io/preflight-of",
      "a preflight pod",
      Writer.OPERATOR,
      "The name of the AerospikeCluster whose change the pod tests."),
  RACK(
      Kind.LABEL,
      "acko.io/rack",
      "the pods and other objects of a rack",
      Writer.OPERATOR,
      "The ID of the rack. You can also set this label on Kubernetes nodes: a rack with a "
          + "rackLabel runs only on those that have its value."),
  SHARES_MACHINE(
      Kind.LABEL,
      "acko.io/shares-machine",
      "a pod",
      Writer.OPERATOR,
      "Marks a pod that may share its Kubernetes node. The required anti-affinity of the "
          + "cluster's other pods does not apply to it."),
  VOLUME(
      Kind.LABEL,
      "acko.io/volume",
      "a PVC",
      Writer.OPERATOR,
      "The name of the volume in spec.storage.volumes."),
  APP_NAME(
      Kind.LABEL,
      "app.kubernetes.io/name",
      "a cluster's objects and backup Jobs",
      Writer.OPERATOR,
      "The value is aerospike-cluster for a cluster's objects, and aerospike-backup for "
          + "backup Jobs and their pods."),
  APP_INSTANCE(
      Kind.LABEL,
      "app.kubernetes.io/instance",
      "a cluster's objects",
      Writer.OPERATOR,
      "The name of the AerospikeCluster. A preflight pod lacks it, so that the cluster's "
          + "selector does not match that pod."),
  APP_COMPONENT(
      Kind.LABEL,
      "app.kubernetes.io/component",
      "a cluster's objects",
      Writer.OPERATOR,
      "The value is preflight for a preflight pod, and database for the other objects."),
  APP_MANAGED_BY(
      Kind.LABEL,
      "app.kubernetes.io/managed-by",
      "a cluster's objects and backup Jobs",
      Writer.OPERATOR,
      "Marks the object as the operator's. The value is aerospike-ce-kubernetes-operator."),
  STORAGE_FINALIZER(
      Kind.FINALIZER,
      "acko.io/storage-finalizer",
      "an AerospikeCluster",
      Writer.OPERATOR,
      "Delays the deletion of the resource until the operator has cleaned up its PVCs, and while spec.lifecycle.deletionProtection is true."),
  AEROSPIKE_READY(
      Kind.POD_CONDITION,
      "acko.io/aerospike-ready",
      "a pod",
      Writer.OPERATOR,
      "Reports whether the pod's readiness gate is satisfied."),
  AEROSPIKE_CONF(
      Kind.CONFIG_MAP_KEY,
      "aerospike.conf",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The server's configuration. The init container copies it and fills in the values of "
          + "its pod."),
  INIT_SCRIPT(
      Kind.CONFIG_MAP_KEY,
      "aerospike-init.sh",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The script with which a pod without the agent writes its aerospike.conf. It stays while"
          + " such a pod or pod template exists."),
  VOLUMES_SCRIPT(
      Kind.CONFIG_MAP_KEY,
      "aerospike-volumes.sh",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The script with which a pod of 0.1.0 or 0.2.0 initializes or wipes volumes. The operator"
          + " keeps it unchanged while a pod or pod template without the agent exists."),
  CONFIG_HASH_ENTRY(
      Kind.CONFIG_MAP_KEY,
      "config-hash",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The configuration hash, followed by the digest of aerospike.conf. With it, the init "
          + "container reports which configuration it copied, and notices a manual edit."),
  EARLIER_CONFIGURATIONS(
      Kind.CONFIG_MAP_KEY,
      "earlier-configurations",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The pods whose records are in storage that aerospike.conf no longer uses, each with the "
          + "hash of its earlier configuration. A pod marked keep starts with that configuration."),
  EARLIER_CONFIGURATION(
      Kind.CONFIG_MAP_KEY,
      "earlier-configuration.HASH",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The aerospike.conf of the pods that earlier-configurations lists with this hash. It differs from the present file only in the storage engines."),
  KUBERNETES_NAMESPACE(
      Kind.CONFIG_MAP_KEY,
      "kubernetes-namespace",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The Kubernetes namespace that the ConfigMap was written for. If the ConfigMap is "
          + "copied to another one, the pods there wait until the operator has rewritten it."),
  POD_ADDRESSES(
      Kind.CONFIG_MAP_KEY,
      "pod-addresses",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "One line per pod, with the addresses from its Service. It lets a recreated pod start"
          + " while the operator is stopped."),
  NODE_ADDRESSES(
      Kind.CONFIG_MAP_KEY,
      "node-addresses",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "One line per Kubernetes node, with its boot ID and addresses. It lets a recreated "
          + "pod start while the operator is stopped."),
  INITIALIZED_PODS(
      Kind.CONFIG_MAP_KEY,
      "initialized-pods",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The names of the pods whose volumes have been initialized. It lets a recreated pod "
          + "start while the operator is stopped."),
  MEMBERS(
      Kind.CONFIG_MAP_KEY,
      "members",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The heartbeat address of each pod that holds records. Any other pod starts its "
          + "server only after it has reached enough of them: see required-members."),
  REQUIRED_MEMBERS(
      Kind.CONFIG_MAP_KEY,
      "required-members",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "How many of the pods in members must run so that every stored record has a running "
          + "copy. Without this key, a new pod waits for one of them."),
  MEMBERS_HAVE_DATA(
      Kind.CONFIG_MAP_KEY,
      "members-have-data",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The data files and devices that each pod in members must have. If one is missing or"
          + " empty, the pod has lost records. It reports that and, if required-members is set, waits like a new pod."),
  MIN_CLUSTER_SIZE(
      Kind.CONFIG_MAP_KEY,
      "min-cluster-size",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "Replaces the min-cluster-size of aerospike.conf at each start of a server, also in a"
          + " restarted container. Without this key, a server starts only if it reaches another"
          + " server, or finds all of them stopped."),
  LOST_PODS(
      Kind.CONFIG_MAP_KEY,
      "lost-pods",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The pods on unreachable Kubernetes nodes. Without min-cluster-size, a starting server"
          + " counts them as stopped unless they answer it."),
  REFILL_DUE(
      Kind.CONFIG_MAP_KEY,
      "refill-due",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "Present while a restart with refill is due. It makes a new pod wait for the "
          + "annotation acko.io/refill-command."),
  SURPLUS_NAMESPACES(
      Kind.CONFIG_MAP_KEY,
      "surplus-namespaces",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The Aerospike namespaces in which a pod starts empty, if the running servers prove that "
          + "they hold every replica without it."),
  COMMIT_ALL_NAMESPACES(
      Kind.CONFIG_MAP_KEY,
      "commit-all-namespaces",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The Aerospike namespaces in which a starting server gets write-commit-level-override all."),
  BY_TIME_NAMESPACES(
      Kind.CONFIG_MAP_KEY,
      "by-time-namespaces",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The Aerospike namespaces in which a starting server gets conflict-resolution-policy "
          + "last-update-time. Only a cluster from the Go operator has it."),
  UNWATCHED_PODS(
      Kind.CONFIG_MAP_KEY,
      "unwatched-pods",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The pods that do not mark missed writes. While there are any, only the witness of the operator counts."),
  RESTART_WITNESS(
      Kind.CONFIG_MAP_KEY,
      "restart-witness",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "Present while the operator restarts a pod. It lists the other servers of the stable "
          + "cluster, for a pod that has not recorded them itself."),
  MIGRATION_HOLD_ENTRY(
      Kind.CONFIG_MAP_KEY,
      "migration-hold",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "The value of the annotation acko.io/migration-hold, for a pod that does not have the"
          + " annotation yet."),
  MIGRATION_SPEED_ENTRY(
      Kind.CONFIG_MAP_KEY,
      "migration-speed",
      "a rack's ConfigMap",
      Writer.OPERATOR,
      "Fast or Unchanged, as in spec.lifecycle.migrationSpeed. It is also Unchanged if"
          + " aerospikeConfig sets a speed."),
  VOLUME_INITIALIZED(
      Kind.POD_FILE,
      ".acko-initialized",
      "the root directory of a volume",
      Writer.INIT_CONTAINER,
      "Shows that the volume has been initialized for this pod. Without it, a recreated pod"
          + " waits for the operator."),
  VOLUMES_PREPARED(
      Kind.POD_FILE,
      "/etc/aerospike/.volumes-prepared",
      "a pod",
      Writer.INIT_CONTAINER,
      "Shows that the volumes have been initialized or wiped. If the init containers run "
          + "again, they do not repeat that."),
  DATA_FILE_LOCK(
      Kind.POD_FILE,
      ".acko-lock",
      "the directory of a data file",
      Writer.SERVER_CONTAINER,
      "The suffix of an empty file beside each data file. A running server holds a lock on it,"
          + " so that no other pod uses or erases the data file."),
  VOLUME_IN_USE(
      Kind.POD_FILE,
      "/etc/aerospike/.volume-in-use",
      "a pod",
      Writer.INIT_CONTAINER,
      "Names a data file that another server used when the pod was about to erase it. If the init"
          + " containers run again, they erase nothing."),
  STARTED_WITHOUT_OPERATOR(
      Kind.POD_FILE,
      "/etc/aerospike/.started-without-operator",
      "a pod",
      Writer.INIT_CONTAINER,
      "Shows that the pod started without a command from the operator. A command that "
          + "arrives later is ignored, because the server may have data by then."),
  REFILL_OUTCOME(
      Kind.POD_FILE,
      "/etc/aerospike/.refill",
      "a pod",
      Writer.INIT_CONTAINER,
      "Records whether the storage is being emptied for a refill, or how that step ended. "
          + "If the init containers run again, they do not repeat a step that has ended."),
  STARTED(
      Kind.POD_FILE,
      "/etc/aerospike/started",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows that the server has started in this pod at least once. Without it, a crashed "
          + "server would look like a server that never started."),
  MISSING_DATA_REPORTED(
      Kind.POD_FILE,
      "/etc/aerospike/missing-data-reported",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows that the container has just ended to report a missing data file. The next run "
          + "removes it, and waits for the other pods instead of ending again."),
  UNFILLED(
      Kind.POD_FILE,
      "/etc/aerospike/unfilled",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows that the server has started without its records, and has not received them yet. "
          + "Until then, it does not make up min-cluster-size. If its records were surplus, that "
          + "applies only to the servers after it."),
  UNFILLED_DATA_FILE(
      Kind.POD_FILE,
      ".acko-unfilled",
      "the directory of a data file",
      Writer.SERVER_CONTAINER,
      "The suffix of a file beside a data file that is still being filled. It passes that "
          + "fact on to the next pod. It is empty after an orderly shutdown of the server."),
  WITNESS(
      Kind.POD_FILE,
      ".acko-witness",
      "the directory of a data file",
      Writer.SERVER_CONTAINER,
      "The suffix of a file that lists the other servers of the last stable cluster. The pod "
          + "needs it to start empty. A raw device has it in the last 4 KiB of its header."),
  UNWATCHED_DATA_FILE(
      Kind.POD_FILE,
      ".acko-unwatched",
      "the directory of a data file",
      Writer.SERVER_CONTAINER,
      "The suffix of a file that has a text while a pod's Java agent does not watch its server. The "
          + "pod then keeps its records. A raw device has it in the last 512 bytes of its header."),
  EMPTIED_DATA_FILE(
      Kind.POD_FILE,
      ".acko-emptied",
      "the directory of a data file",
      Writer.SERVER_CONTAINER,
      "The suffix of an empty file beside a data file whose records were surplus. It exists until "
          + "a server has opened the emptied file."),
  AWAITING_COPIES(
      Kind.POD_FILE,
      "/etc/aerospike/awaiting-copies",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows the startup probe that the pod waits for other servers, or for them to copy its "
          + "records."),
  UNANSWERED(
      Kind.POD_FILE,
      "/etc/aerospike/unanswered",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows the probes that the present server has not responded to any request yet, so that its "
          + "silence is no hang."),
  AGENT_WAIT(
      Kind.POD_FILE,
      "/etc/aerospike/agent-wait",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Says what the pod waits for before it starts its server. The init containers write it too."),
  KEPT_RECORDS(
      Kind.POD_FILE,
      "/etc/aerospike/kept-records",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Says why the pod kept the records of each Aerospike namespace at its last start."),
  NEXT_STARTS(
      Kind.POD_FILE,
      "/etc/aerospike/next-starts",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Says whether the pod's notes would let each Aerospike namespace start empty."),
  DEVICE_WITNESS(
      Kind.POD_FILE,
      "/etc/aerospike/device-witness-",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Followed by an Aerospike namespace. Keeps the witness of a raw device while the server starts."),
  LOST_PARTITIONS(
      Kind.POD_FILE,
      "/etc/aerospike/lost-partitions",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Names the last cluster in which the server found no copy of some partitions."),
  CLUSTER_BEFORE_FILL(
      Kind.POD_FILE,
      "/etc/aerospike/cluster-before-fill",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Lists the servers that held every replica when the pod started empty."),
  MISSED_WRITES(
      Kind.POD_FILE,
      "/etc/aerospike/missed-writes",
      "a pod",
      Writer.SERVER_CONTAINER,
      "The log lines with which the running server has rejected writes of a replica."),
  LAST_MINIMUM(
      Kind.POD_FILE,
      "/etc/aerospike/last-minimum",
      "a pod",
      Writer.SERVER_CONTAINER,
      "The min-cluster-size of a server that stores records. The pod's next server uses it if the "
          + "ConfigMap has no value."),
  TIMEOUT_COUNTS(
      Kind.POD_FILE,
      "/etc/aerospike/timeout-counts",
      "a pod",
      Writer.SERVER_CONTAINER,
      "The server's counts of deletes that have timed out. When the server is stopped, the pod "
          + "compares them with the current counts."),
  EMPTIED_NAMESPACES(
      Kind.POD_FILE,
      "/etc/aerospike/emptied-namespaces",
      "a pod",
      Writer.SERVER_CONTAINER,
      "The Aerospike namespaces that the present server has started without stored records."),
  CONF_USED(
      Kind.POD_FILE,
      "/etc/aerospike/aerospike.conf.used",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Shows that the container has run before. A missing data file is then no longer the "
          + "expected result of a refill."),
  CONF_HASH(
      Kind.POD_FILE,
      "/etc/aerospike/aerospike.conf.hash",
      "a pod",
      Writer.INIT_CONTAINER,
      "The hash of the configuration file that the pod has copied. The server gets the values of "
          + "acko.io/applied-settings only if they were recorded for this file."),
  JOINED(
      Kind.POD_FILE,
      "/etc/aerospike/joined",
      "a pod",
      Writer.SERVER_CONTAINER,
      "Records the first success of the readiness probe, which then stops checking the size"
          + " of the cluster. Each start of the server removes it."),
  MIGRATION_AGENT_STATE(
      Kind.POD_FILE,
      "/etc/aerospike/$POD_NAME.migrations",
      "a pod",
      Writer.SERVER_CONTAINER,
      "The state of the migration agent, and the settings that the agent has to restore. "
          + "Each start of the server removes it."),
  BACKUP_OWNER(
      Kind.STORE_FILE,
      "owner.OWNER",
      "a backup's directory",
      Writer.BACKUP_JOB,
      "Written first and deleted last, so that even an unfinished backup has a known owner."
          + " OWNER consists of the Kubernetes namespace, the cluster's name, and the schedule's "
          + "name or the backup's UID, joined by underscores."),
  BACKUP_MANIFEST(
      Kind.STORE_FILE,
      "manifest.json",
      "a backup's directory",
      Writer.BACKUP_JOB,
      "Describes the backup. A directory counts as a backup only with this file, so it is "
          + "written after the data and deleted before the data."),
  BACKUP_PARTIAL_MANIFEST(
      Kind.STORE_FILE,
      "manifest.partial",
      "a backup's directory",
      Writer.BACKUP_JOB,
      "On a PVC, the manifest has this name until the data is flushed to disk. Otherwise a "
          + "crash could keep the manifest and lose the data."),
  BACKUP_COMPLETE(
      Kind.STORE_FILE,
      "complete",
      "a backup's directory",
      Writer.BACKUP_JOB,
      "Written after the manifest. If the manifest is lost later, this file shows that the "
          + "backup had not failed."),
  BACKUP_CONFIRMED(
      Kind.STORE_FILE,
      "confirmed.ID",
      "a backup's directory",
      Writer.BACKUP_JOB,
      "Records that the backup with this ID was confirmed. The backup in this directory is "
          + "that backup, or continues it.");

  /** The kinds of key. A {@code STORE_FILE} is a file in the place where backups are stored. */
  public enum Kind {
    ANNOTATION,
    LABEL,
    FINALIZER,
    POD_CONDITION,
    CONFIG_MAP_KEY,
    POD_FILE,
    STORE_FILE
  }

  /** Who sets a key or writes a file. */
  public enum Writer {
    USER("you"),
    OPERATOR("the operator"),
    CHART("the Helm chart"),
    INIT_CONTAINER("an init container"),
    SERVER_CONTAINER("the server container"),
    BACKUP_JOB("a backup Job");

    private final String text;

    Writer(String text) {
      this.text = text;
    }

    /** Returns the writer as the documentation calls it. */
    public String text() {
      return text;
    }
  }

  private final Kind kind;
  private final String displayName;
  private final String key;
  private final String location;
  private final Writer writer;
  private final String purpose;

  PersistedKey(Kind kind, String displayName, String location, Writer writer, String purpose) {
    this.kind = kind;
    this.displayName = displayName;
    this.key = displayName.replaceFirst("[A-Z]+$", "");
    this.location = location;
    this.writer = writer;
    this.purpose = purpose;
  }

  public Kind kind() {
    return kind;
  }

  /**
   * Returns the name for readers. A final word in capitals is a placeholder for a part that varies.
   */
  public String displayName() {
    return displayName;
  }

  /** Returns the key as it is stored. If its end varies, returns the prefix before that part. */
  public String key() {
    return key;
  }

  /** Returns the object or directory that has the key, such as "a pod". */
  public String location() {
    return location;
  }

  public Writer writer() {
    return writer;
  }

  /** Returns what the key is for, as text for users. */
  public String purpose() {
    return purpose;
  }

  /** Returns whether a stored name is this key, with any text in place of its placeholder. */
  public boolean matches(String name) {
    boolean hasPlaceholder = !key.equals(displayName);
    return hasPlaceholder ? name.startsWith(key) : name.equals(key);
  }
}
