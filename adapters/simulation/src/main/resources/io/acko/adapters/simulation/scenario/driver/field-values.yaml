# The initial specs of the spec fuzzer, and the field values that it cannot derive from the CRD.
#
# A new boolean, enum, integer, string, list of strings or map of strings needs no entry. Add one if the
# field is an object, if the derived value (see FieldValues) is invalid, or if it needs another initial spec.
#
# scenes: initial clusters with their templates, by name. Each is merged over the one named by "like".
#   A field of spec.overrides uses the template's entry, and the scene NAME-overridden if it exists.
# values: by KIND.PATH of a field:
#   to: the values to try
#   scene: the initial cluster
#   at: where to set the value (default: the path, with [0] for each [])
#   with: other fields that must change for the value to be valid or to take effect
#   stays: the values that cannot be reverted
# mistakes: by scene, plausible wrong values that the profile "mistakes" cannot derive. The simulated
#   world has nothing that is called "absent", and no Kubernetes node in "empty-zone".
scenes:
  plain:
    spec:
      size: 3
      image: aerospike:ce-8.1.1.1
      aerospikeConfig: &config
        service: {cluster-name: demo, proto-fd-max: 15000}
        network:
          service: {port: 3000}
          heartbeat: {mode: mesh, port: 3002}
          fabric: {port: 3001}
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: memory, data-size: 1073741824}
  half-full: # The field coverage test adds the records.
    like: plain
  two-namespaces:
    like: plain
    spec:
      aerospikeConfig:
        namespaces:
          - {name: test, replication-factor: 2, storage-engine: {type: memory, data-size: 1073741824}}
          - {name: other, replication-factor: 2, storage-engine: {type: memory, data-size: 1073741824}}
  three-copies:
    like: plain
    spec:
      aerospikeConfig:
        namespaces:
          - {name: test, replication-factor: 3, storage-engine: {type: memory, data-size: 1073741824}}
  reached:
    like: plain
    spec: {aerospikeNetworkPolicy: {accessType: pod, alternateAccessType: pod, fabricType: pod}}
  live:
    like: plain
    spec: {enableDynamicConfigUpdate: true}
  windows:
    like: plain
    spec:
      maintenanceWindows: [{start: "00:00", duration: 23h, days: [Mon, Tue, Wed, Thu, Fri, Sat, Sun]}]
  working:
    like: plain
    spec: {aerospikeConfig: {service: {work-directory: /opt/aerospike/work}}}
  operating:
    like: plain
    spec:
      operations: [{kind: PodRestart, id: first, podList: [demo-0-0]}]
  monitored:
    like: plain
    spec:
      monitoring:
        enabled: true
        exporterImage: exporter:1
        port: 9145
        prometheusRule: {enabled: true}
        serviceMonitor: {enabled: true, interval: 30s}
  guarded:
    like: plain
    spec: {networkPolicyConfig: {enabled: true, type: kubernetes}}
  sought:
    like: plain
    spec: {seedsFinderServices: {loadBalancer: {port: 3000, targetPort: 3000, loadBalancerSourceRanges: [0.0.0.0/0]}}}
  served:
    like: plain
    spec:
      podService: {serviceType: ClusterIP}
      networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}
  racks:
    like: plain
    spec:
      rackConfig: {racks: [{id: 1}, {id: 2}]}
  batches:
    like: plain
    spec:
      size: 5
      rackConfig: {racks: [{id: 1}]}
      aerospikeConfig:
        namespaces:
          - {name: test, replication-factor: 3, storage-engine: {type: memory, data-size: 1073741824}}
  storage:
    like: plain
    spec:
      podSpec:
        sidecars: [{name: beside, image: "beside:1"}, {name: aside, image: "aside:1"}]
        initContainers: [{name: prepare, image: "prepare:1"}]
      storage: &storage
        localStorageClasses: [local]
        volumes:
          - name: data
            source: {persistentVolume: {size: 10Gi, storageClass: fast, volumeMode: Filesystem}}
            aerospike: {path: /opt/aerospike/data}
          - name: scratch
            source: {emptyDir: {}}
            aerospike: {path: /opt/aerospike/scratch}
            sidecars: [{containerName: beside, path: /scratch}]
            initContainers: [{containerName: prepare, path: /scratch}]
          - name: raw
            source: {persistentVolume: {size: 10Gi, storageClass: fast, volumeMode: Block}}
            aerospike: {path: /dev/raw}
      aerospikeConfig: &stored
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2147483648}
  rack-storage:
    like: plain
    spec:
      podSpec:
        sidecars: [{name: beside, image: "beside:1"}, {name: aside, image: "aside:1"}]
        initContainers: [{name: prepare, image: "prepare:1"}]
      rackConfig: {racks: [{id: 1, storage: *storage}]}
      aerospikeConfig: *stored
  secured:
    like: plain
    spec:
      aerospikeAccessControl:
        roles: [{name: reporting, privileges: [read.test], whitelist: [10.0.0.0/8]}]
        users:
          - {name: boss, secretName: boss, roles: [sys-admin, user-admin]}
          - {name: app, secretName: app, roles: [read-write, reporting]}
  templated:
    templates:
      - name: small
        spec: &template
          description: small ones
          size: 3
          image: aerospike:ce-8.1.1.1
          aerospikeConfig:
            service: {proto-fd-max: 15000}
            network: {heartbeat: {mode: mesh, interval: 150, timeout: 10}}
            namespaceDefaults: {replication-factor: 2}
          scheduling: {podAntiAffinityLevel: preferred}
          aerospikeNetworkPolicy: {accessType: pod, alternateAccessType: pod, fabricType: pod}
      - name: other
        spec:
          size: 3
          image: aerospike:ce-8.1.1.1
          aerospikeConfig: {service: {proto-fd-max: 15000}, namespaceDefaults: {replication-factor: 2}}
    spec:
      templateRef: {name: small}
      aerospikeConfig:
        service: {cluster-name: demo}
        network:
          service: {port: 3000}
          heartbeat: {port: 3002}
          fabric: {port: 3001}
        namespaces:
          - name: test
            storage-engine: {type: memory, data-size: 1073741824}
  templated-storage:
    like: templated
    templates:
      - name: small
        spec:
          size: 3
          image: aerospike:ce-8.1.1.1
          aerospikeConfig: {service: {proto-fd-max: 15000}, namespaceDefaults: {replication-factor: 2}}
          storage: &claimed {storageClassName: fast, volumeMode: Filesystem, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    spec:
      aerospikeConfig:
        namespaces:
          - name: test
            storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 536870912}
  templated-storage-overridden:
    like: templated-storage
    spec: {overrides: {storage: *claimed}}
  templated-monitoring:
    like: templated
    templates:
      - name: small
        spec:
          size: 3
          image: aerospike:ce-8.1.1.1
          aerospikeConfig: {service: {proto-fd-max: 15000}, namespaceDefaults: {replication-factor: 2}}
          monitoring: &watched
            enabled: true
            exporterImage: exporter:1
            port: 9145
            prometheusRule: {enabled: true}
            serviceMonitor: {enabled: true, interval: 30s}
  templated-monitoring-overridden:
    like: templated-monitoring
    spec: {overrides: {monitoring: *watched}}

values:
  cluster.spec.aerospikeAccessControl.adminPolicy.timeout: {to: [3000]}
  cluster.spec.aerospikeAccessControl.roles[].name:
    to: [auditing]
    with: {"spec.aerospikeAccessControl.users[1].roles": [read-write, auditing]}
  cluster.spec.aerospikeAccessControl.roles[].privileges: {to: [[read.test, write.test]]}
  cluster.spec.aerospikeAccessControl.roles[].whitelist: {to: [[192.168.0.0/16]]}
  cluster.spec.aerospikeAccessControl.users[].name: {to: [other], at: "spec.aerospikeAccessControl.users[1].name"}
  cluster.spec.aerospikeAccessControl.users[].roles: {to: [[read]], at: "spec.aerospikeAccessControl.users[1].roles"}
  cluster.spec.aerospikeAccessControl.users[].secretName: {to: [other], at: "spec.aerospikeAccessControl.users[1].secretName"}

  cluster.spec.aerospikeConfig:
    scene: live
    at: spec.aerospikeConfig.service.proto-fd-max
    to: [16000]
  cluster.spec.aerospikeNetworkPolicy.customAccessNetworkNames: {scene: reached}
  cluster.spec.aerospikeNetworkPolicy.customAlternateAccessNetworkNames: {scene: reached}
  cluster.spec.aerospikeNetworkPolicy.customFabricNetworkNames: {scene: reached}
  cluster.spec.aerospikeNetworkPolicy.fabricType: {scene: reached}
  cluster.spec.bandwidthConfig.egress: {to: [1G]}
  cluster.spec.bandwidthConfig.ingress: {to: [1G]}

  cluster.spec.bootstrap.backupId: {to: [20260131T020000Z-nightly-x], with: &bucket {spec.bootstrap.restoreFrom.s3.bucket: backups}}
  cluster.spec.bootstrap.job.absctlImage: {to: ["absctl:2"], with: *bucket}
  cluster.spec.bootstrap.job.activeDeadlineSeconds: {with: *bucket}
  cluster.spec.bootstrap.job.bandwidthMiBPerSecond: {with: *bucket}
  cluster.spec.bootstrap.job.imagePullSecrets: {to: [[{name: pull}]], with: *bucket}
  cluster.spec.bootstrap.job.metadata.annotations: {with: *bucket}
  cluster.spec.bootstrap.job.metadata.labels: {with: *bucket}
  cluster.spec.bootstrap.job.nodeSelector: {with: *bucket}
  cluster.spec.bootstrap.job.parallel: {with: *bucket}
  cluster.spec.bootstrap.job.rcloneImage: {to: ["rclone:2"], with: *bucket}
  cluster.spec.bootstrap.job.recordsPerSecond: {with: *bucket}
  cluster.spec.bootstrap.job.resources: {to: [{requests: {cpu: 100m}}], with: *bucket}
  cluster.spec.bootstrap.job.securityContext: {to: [{fsGroup: 1000}], with: *bucket}
  cluster.spec.bootstrap.job.serviceAccountName: {with: *bucket}
  cluster.spec.bootstrap.job.tolerations: {to: [[{key: dedicated, operator: Exists}]], with: *bucket}
  cluster.spec.bootstrap.restoreFrom.pvc.prefix: {with: {spec.bootstrap.restoreFrom.pvc.claimName: backups}}
  cluster.spec.bootstrap.restoreFrom.s3.credentialsSecretName: {with: *bucket}
  cluster.spec.bootstrap.restoreFrom.s3.endpoint: {to: ["https://s3.example.org"], with: *bucket}
  cluster.spec.bootstrap.restoreFrom.s3.prefix: {with: *bucket}
  cluster.spec.bootstrap.restoreFrom.s3.region: {with: *bucket}
  cluster.spec.bootstrap.restoreFrom.s3.caSecretName: {with: *bucket}
  cluster.spec.bootstrap.restoreFrom.azure.container:
    with: &azure
      spec.bootstrap.restoreFrom.azure.container: backups
      spec.bootstrap.restoreFrom.azure.endpoint: "https://a.example.org"
      spec.bootstrap.restoreFrom.azure.credentialsSecretName: azure
  cluster.spec.bootstrap.restoreFrom.azure.credentialsSecretName: {with: *azure}
  cluster.spec.bootstrap.restoreFrom.azure.endpoint: {to: ["https://b.example.org"], with: *azure}
  cluster.spec.bootstrap.restoreFrom.azure.prefix: {with: *azure}
  cluster.spec.bootstrap.job.affinity: {to: [{podAntiAffinity: {}}], with: *bucket}
  cluster.spec.bootstrap.job.env: {to: [[{name: HTTPS_PROXY, value: proxy}]], with: *bucket}
  cluster.spec.bootstrap.namespaces: {with: *bucket}
  cluster.spec.bootstrap.sets: {with: *bucket}
  cluster.spec.circuitBreaker.failureThreshold: {to: [3]}
  cluster.spec.circuitBreaker.initialBackoff: {to: [4s]}
  cluster.spec.circuitBreaker.maxBackoff: {to: [40s]}
  cluster.spec.circuitBreaker.maxOpenDuration: {to: [35m]}
  cluster.spec.circuitBreaker.openDuration: {to: [3m]}

  cluster.spec.image: {to: ["aerospike:ce-8.1.1.2"]}
  cluster.spec.k8sNodeBlockList: {to: [[host-a]]}
  cluster.spec.lifecycle.cacheNamespaces: {to: [[test]]}
  cluster.spec.lifecycle.hibernated: {to: [true], scene: storage}
  cluster.spec.lifecycle.onPlannedRestart: {to: [Refill], scene: storage}
  cluster.spec.lifecycle.preflight: {to: [false]}
  cluster.spec.lifecycle.maxMigrationHold: {to: [30m, 0s], scene: half-full}
  cluster.spec.lifecycle.migrationSpeed: {to: [Fast, Unchanged], scene: half-full}
  cluster.spec.lifecycle.replaceLostPodsAfter: {to: [1m]}
  cluster.spec.maintenanceWindows[].days: {scene: windows, to: [[Mon]]}
  cluster.spec.maintenanceWindows[].duration: {scene: windows, to: [1m]}
  cluster.spec.maintenanceWindows[].start: {scene: windows, to: ["23:59"], with: {"spec.maintenanceWindows[0].duration": 1m}}
  cluster.spec.maxUnavailable: {to: [1, "50%"], scene: three-copies}

  cluster.spec.monitoring.env: {to: [[{name: WALKED, value: by}]]}
  cluster.spec.monitoring.exporterImage: {to: ["exporter:2"]}
  cluster.spec.monitoring.prometheusRule.customRules: {to: [[{name: own, rules: [{alert: Down, expr: up == 0}]}]]}
  cluster.spec.monitoring.resources: {to: [{requests: {cpu: 100m, memory: 64Mi}}]}
  cluster.spec.monitoring.serviceMonitor.interval: {to: [15s]}
  cluster.spec.networkPolicyConfig.allowedClients: {to: [[{namespaceSelector: {}}]], scene: guarded}
  cluster.spec.networkPolicyConfig.enabled: {to: [false]}
  cluster.spec.networkPolicyConfig.type: {scene: guarded}

  cluster.spec.operations[].id: {scene: operating}
  cluster.spec.operations[].kind: {scene: operating, to: [WarmRestart], with: {"spec.operations[0].id": second}}
  cluster.spec.operations[].refill: {scene: operating, with: {"spec.operations[0].id": second}}
  cluster.spec.operations[].podList: {scene: operating, to: [[demo-0-1]], with: {"spec.operations[0].id": second}}
  cluster.spec.podService.serviceType: {scene: served}

  cluster.spec.podSpec.aerospikeContainer.resources: {to: [{requests: {cpu: "1", memory: 6Gi}, limits: {memory: 6Gi}}]}
  cluster.spec.podSpec.aerospikeContainer.securityContext: {to: [{runAsUser: 1000}]}
  cluster.spec.podSpec.affinity:
    to:
      - {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {a: b}}}}]}}
      - {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}}
  cluster.spec.podSpec.dnsPolicy: {to: [Default]}
  cluster.spec.podSpec.imagePullSecrets: {to: [[{name: pull}]]}
  cluster.spec.podSpec.initContainers: {to: [[{name: extra, image: "extra:1"}]]}
  cluster.spec.podSpec.nodeSelector: {to: [{disk: ssd}]}
  cluster.spec.podSpec.securityContext: {to: [{fsGroup: 1000}]}
  cluster.spec.podSpec.sidecars: {to: [[{name: extra, image: "extra:1"}]]}
  cluster.spec.podSpec.terminationGracePeriodSeconds: {to: [90]}
  cluster.spec.podSpec.tolerations: {to: [[{key: dedicated, operator: Exists}]]}
  cluster.spec.podSpec.topologySpreadConstraints:
    to: [[{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}]]

  cluster.spec.rackConfig.maxIgnorablePods: {scene: batches, to: [1, "40%"]}
  cluster.spec.rackConfig.namespaces: {to: [[test]]}
  cluster.spec.rackConfig.rollingUpdateBatchSize: {scene: batches, to: [2, "50%"]}
  cluster.spec.rackConfig.racks[].aerospikeConfig: {to: [{service: {proto-fd-idle-ms: 70000}}]}
  cluster.spec.rackConfig.racks[].id: {to: [3], at: "spec.rackConfig.racks[2].id"}
  cluster.spec.rackConfig.racks[].maxUnavailable: {to: [1]}
  cluster.spec.rackConfig.racks[].nodeName: {to: [host-a]}
  cluster.spec.rackConfig.racks[].podSpec.affinity: {to: [{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}}]}
  cluster.spec.rackConfig.racks[].podSpec.nodeSelector: {to: [{disk: ssd}]}
  cluster.spec.rackConfig.racks[].podSpec.tolerations: {to: [[{key: dedicated, operator: Exists}]]}
  cluster.spec.rackConfig.racks[].region: {to: [north]}
  cluster.spec.rackConfig.racks[].zone: {to: [a]}
  cluster.spec.rollingUpdateBatchSize: {scene: batches}

  cluster.spec.seedsFinderServices.loadBalancer.annotations: {scene: sought}
  cluster.spec.seedsFinderServices.loadBalancer.labels: {scene: sought}
  cluster.spec.seedsFinderServices.loadBalancer.externalTrafficPolicy: {scene: sought, to: [Cluster]}
  cluster.spec.seedsFinderServices.loadBalancer.loadBalancerSourceRanges: {scene: sought, to: [[10.0.0.0/8]]}
  cluster.spec.seedsFinderServices.loadBalancer.port: {scene: sought, to: [3100]}
  cluster.spec.seedsFinderServices.loadBalancer.targetPort: {scene: sought, to: [3100]}
  cluster.spec.size: {to: [4, 2]}

  cluster.spec.storage.filesystemVolumePolicy.initMethod: {to: [deleteFiles]}
  cluster.spec.storage.filesystemVolumePolicy.wipeMethod: {to: [deleteFiles]}
  cluster.spec.storage.volumes[].initMethod: {to: [deleteFiles]}
  cluster.spec.storage.volumes[].wipeMethod: {to: [deleteFiles]}
  cluster.spec.storage.deleteLocalStorageOnRestart: {with: {spec.storage.localStorageClasses: [fast]}}
  cluster.spec.storage.localStorageClasses: {to: [[local, faster]]}
  cluster.spec.storage.volumes[].aerospike.mountPropagation: {to: [HostToContainer], at: "spec.storage.volumes[1].aerospike.mountPropagation"}
  cluster.spec.storage.volumes[].aerospike.path: {to: [/opt/aerospike/other], at: "spec.storage.volumes[1].aerospike.path"}
  cluster.spec.storage.volumes[].aerospike.readOnly: {to: [true], at: "spec.storage.volumes[1].aerospike.readOnly"}
  cluster.spec.storage.volumes[].aerospike.subPath: {to: [part], at: "spec.storage.volumes[1].aerospike.subPath"}
  cluster.spec.storage.volumes[].aerospike.subPathExpr: {to: [$(POD_NAME)], at: "spec.storage.volumes[1].aerospike.subPathExpr"}
  cluster.spec.storage.volumes[].initContainers[].containerName: {to: [aerospike-init], at: "spec.storage.volumes[1].initContainers[0].containerName"}
  cluster.spec.storage.volumes[].initContainers[].mountPropagation: {to: [HostToContainer], at: "spec.storage.volumes[1].initContainers[0].mountPropagation"}
  cluster.spec.storage.volumes[].initContainers[].path: {to: [/elsewhere], at: "spec.storage.volumes[1].initContainers[0].path"}
  cluster.spec.storage.volumes[].initContainers[].readOnly: {to: [true], at: "spec.storage.volumes[1].initContainers[0].readOnly"}
  cluster.spec.storage.volumes[].initContainers[].subPath: {to: [part], at: "spec.storage.volumes[1].initContainers[0].subPath"}
  cluster.spec.storage.volumes[].initContainers[].subPathExpr: {to: [$(POD_NAME)], at: "spec.storage.volumes[1].initContainers[0].subPathExpr"}
  cluster.spec.storage.volumes[].sidecars[].containerName: {to: [aside], at: "spec.storage.volumes[1].sidecars[0].containerName"}
  cluster.spec.storage.volumes[].sidecars[].mountPropagation: {to: [HostToContainer], at: "spec.storage.volumes[1].sidecars[0].mountPropagation"}
  cluster.spec.storage.volumes[].sidecars[].path: {to: [/elsewhere], at: "spec.storage.volumes[1].sidecars[0].path"}
  cluster.spec.storage.volumes[].sidecars[].readOnly: {to: [true], at: "spec.storage.volumes[1].sidecars[0].readOnly"}
  cluster.spec.storage.volumes[].sidecars[].subPath: {to: [part], at: "spec.storage.volumes[1].sidecars[0].subPath"}
  cluster.spec.storage.volumes[].sidecars[].subPathExpr: {to: [$(POD_NAME)], at: "spec.storage.volumes[1].sidecars[0].subPathExpr"}
  cluster.spec.storage.volumes[].name: {to: [renamed], at: "spec.storage.volumes[1].name"}
  cluster.spec.storage.volumes[].source.configMap: {to: [{configMap: {name: given}}], at: "spec.storage.volumes[1].source"}
  cluster.spec.storage.volumes[].source.emptyDir: {to: [{medium: Memory}], at: "spec.storage.volumes[1].source.emptyDir"}
  cluster.spec.storage.volumes[].source.hostPath: {to: [{hostPath: {path: /mnt}}], at: "spec.storage.volumes[1].source"}
  cluster.spec.storage.volumes[].source.secret: {to: [{secret: {secretName: given}}], at: "spec.storage.volumes[1].source"}
  cluster.spec.storage.volumes[].source.persistentVolume.accessModes: {to: [[ReadWriteOncePod]]}
  cluster.spec.storage.volumes[].source.persistentVolume.selector: {to: [{matchLabels: {tier: gold}}]}
  cluster.spec.storage.volumes[].source.persistentVolume.size: {to: [20Gi, 5Gi], stays: [20Gi]}
  cluster.spec.storage.volumes[].source.persistentVolume.storageClass: {to: [slow]}

  cluster.spec.validationPolicy.skipWorkDirValidate: {scene: working}
  cluster.spec.templateRef.name: {scene: templated}

  template.spec.aerospikeConfig.namespaceDefaults: {to: [{replication-factor: 2, nsup-period: 240}]}
  template.spec.aerospikeConfig.network.heartbeat.interval: {to: [200]}
  template.spec.aerospikeConfig.network.heartbeat.mode: {to: [multicast]}
  template.spec.aerospikeConfig.network.heartbeat.timeout: {to: [12]}
  template.spec.aerospikeConfig.service: {to: [{proto-fd-max: 16000}]}
  template.spec.image: {to: ["aerospike:ce-8.1.1.2"]}
  template.spec.monitoring.enabled: {scene: templated-monitoring}
  template.spec.monitoring.env: {scene: templated-monitoring, to: [[{name: WALKED, value: by}]]}
  template.spec.monitoring.exporterImage: {scene: templated-monitoring, to: ["exporter:2"]}
  template.spec.monitoring.metricLabels: {scene: templated-monitoring}
  template.spec.monitoring.port: {scene: templated-monitoring}
  template.spec.monitoring.prometheusRule.customRules: {scene: templated-monitoring, to: [[{name: own, rules: [{alert: Down, expr: up == 0}]}]]}
  template.spec.monitoring.prometheusRule.enabled: {scene: templated-monitoring}
  template.spec.monitoring.prometheusRule.labels: {scene: templated-monitoring}
  template.spec.monitoring.resources: {scene: templated-monitoring, to: [{requests: {cpu: 100m, memory: 64Mi}}]}
  template.spec.monitoring.serviceMonitor.enabled: {scene: templated-monitoring}
  template.spec.monitoring.serviceMonitor.interval: {scene: templated-monitoring, to: [15s]}
  template.spec.monitoring.serviceMonitor.labels: {scene: templated-monitoring}
  template.spec.rackConfig.maxRacksPerNode: {to: [1]}
  template.spec.resources: {to: [{requests: {cpu: "1", memory: 6Gi}, limits: {memory: 6Gi}}]}
  template.spec.scheduling.nodeAffinity: {to: [{requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}]}
  template.spec.scheduling.podAntiAffinityLevel: {to: [required]}
  template.spec.scheduling.podManagementPolicy: {to: [OrderedReady]}
  template.spec.scheduling.tolerations: {to: [[{key: dedicated, operator: Exists}]]}
  template.spec.scheduling.topologySpreadConstraints:
    to: [[{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}]]
  template.spec.size: {to: [4, 2]}
  template.spec.storage.accessModes: {scene: templated-storage, to: [[ReadWriteOncePod]]}
  template.spec.storage.localPVRequired: {scene: templated-storage}
  template.spec.storage.resources:
    scene: templated-storage
    to: [&larger {requests: {storage: 20Gi}}]
    stays: [*larger]
  template.spec.storage.storageClassName: {scene: templated-storage, to: [slow]}
  template.spec.storage.volumeMode: {scene: templated-storage, to: [Block]}

mistakes:
  plain:
    - {spec.image: "absent.example/aerospike:ce-8.1.1.1"}
    - {spec.image: "absent.example/aerospike:ce-8.1.1.9"}
    - {spec.image: "aerospike:ce-8.1.2.13-broken"}
    - {spec.image: "aerospike:ce-8.0.0.1"}
    - {spec.image: "aerospike:ce-8.2.0.0"}
    - {spec.size: 1}
    - {spec.size: 2}
    - {spec.size: 5}
    - {spec.size: 1, "spec.aerospikeConfig.namespaces[0].replication-factor": 1}
    - {spec.podSpec.nodeSelector: {zone: empty-zone}}
    - {spec.podSpec.nodeSelector: {zone: empty-zone}, spec.size: 4}
    - spec.podSpec.affinity: &nowhere
        nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [empty-zone]}]}]}}
    - {spec.k8sNodeBlockList: [host-a, host-b, host-c, host-d, host-e, host-f, host-g, host-h]}
    - {spec.podSpec.aerospikeContainer.resources: {requests: {memory: 6Ti}, limits: {memory: 6Ti}}}
    - {spec.podSpec.aerospikeContainer.resources: {limits: {memory: 6Mi}}}
    - {spec.podSpec.tolerations: [{key: two words, operator: Exists}]}
    - {spec.podSpec.serviceAccountName: absent}
    - {spec.podSpec.priorityClassName: absent}
    - {spec.podSpec.sidecars: [{name: extra, image: "absent.example/extra:1"}]}
    - {spec.podSpec.initContainers: [{name: extra, image: "absent.example/extra:1"}]}
    - {spec.monitoring: {enabled: true, exporterImage: "absent.example/exporter:1"}}
    - {spec.templateRef.name: absent}
    - {spec.rackConfig.racks: [{id: 1}]}
    - {spec.rackConfig.racks: [{id: 1, zone: empty-zone}]}
    - {spec.aerospikeConfig.service.cluster-name: dmeo}
    - {spec.aerospikeConfig.service.proto-fd-max: 1500000}
    - {spec.aerospikeConfig.service.min-cluster-size: 4}
    - {spec.aerospikeConfig.service.work-directory: /absent}
    - {spec.aerospikeConfig.logging: [{name: /absent/server.log, context: any info}]}
    - {spec.aerospikeConfig.network.service.address: 192.0.2.1}
    - {spec.aerospikeConfig.network.service.port: 3300}
    - {spec.aerospikeConfig.network.fabric.port: 3301}
    - {spec.aerospikeConfig.network.heartbeat.port: 3302}
    - {"spec.aerospikeConfig.namespaces[0].name": tset}
    - {"spec.aerospikeConfig.namespaces[0].replication-factor": 1}
    - {"spec.aerospikeConfig.namespaces[0].replication-factor": 3}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine": {type: memory, data-size: 536870912}}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine": {type: memory, data-size: 107374182400}}
    - {"spec.aerospikeConfig.namespaces[1]": {name: extra, replication-factor: 2, storage-engine: {type: memory, data-size: 1073741824}}}
  two-namespaces:
    - {"spec.aerospikeConfig.namespaces[1].name": ohter}
  racks:
    - {spec.rackConfig: null}
    - {spec.rackConfig.racks: [{id: 1}]}
    - {spec.rackConfig.racks: [{id: 2}, {id: 1}]}
    - {"spec.rackConfig.racks[1].id": 22}
    - {"spec.rackConfig.racks[0].zone": empty-zone}
    - {"spec.rackConfig.racks[0].podSpec.affinity": *nowhere}
    - {"spec.rackConfig.racks[2]": {id: 3, zone: empty-zone}}
  storage:
    - {"spec.storage.volumes[0].source.persistentVolume.storageClass": absent}
    - {"spec.storage.volumes[0].source.persistentVolume.size": 1Gi}
    - {"spec.storage.volumes[0].source.persistentVolume.size": 100Gi}
    - {"spec.storage.volumes[0].source": {emptyDir: {}}}
    - {"spec.storage.volumes[0].name": dtaa}
    - {"spec.storage.volumes[0].aerospike.path": /opt/aerospike/dtaa}
    - {"spec.storage.volumes[0].aerospike.subPath": part}
    - {"spec.storage.volumes[1].source": {secret: {secretName: absent}}}
    - {"spec.storage.volumes[1].source": {configMap: {name: absent}}}
    - {"spec.aerospikeConfig.namespaces[0].name": tset}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.file": /opt/aerospike/data/tset.dat}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.file": /opt/aerospike/data/absent/test.dat}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.file": /opt/aerospike/scratch/test.dat}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.filesize": 214748364}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.filesize": 4294967296}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine.filesize": 21474836480}
    - {"spec.aerospikeConfig.namespaces[0].storage-engine": {type: memory, data-size: 1073741824}}
  rack-storage:
    - {"spec.rackConfig.racks[0].storage.volumes[0].source.persistentVolume.storageClass": absent}
  templated:
    - {spec.templateRef.name: absent}
    - {spec.overrides.image: "absent.example/aerospike:ce-8.1.1.1"}
