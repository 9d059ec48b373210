# Valid examples of the Kubernetes structures that a spec passes through. SpoiledSpec spoils every
# field at and below the path "at", one at a time.
#
# spec: overlays the spec of a cluster, or of a backup if the path begins with "job"
examples:
  # Scheduling
  - at: podSpec.tolerations
    spec:
      podSpec:
        tolerations:
          - {key: pool, value: db, effect: NoSchedule}
          - {key: lost, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
          - {operator: Exists}
  - at: podSpec.nodeSelector
    spec: {podSpec: {nodeSelector: {pool: db}}}
  - at: podSpec.topologySpreadConstraints
    spec:
      podSpec:
        topologySpreadConstraints:
          - maxSkew: 1
            minDomains: 2
            topologyKey: zone
            whenUnsatisfiable: DoNotSchedule
            nodeAffinityPolicy: Honor
            nodeTaintsPolicy: Ignore
            matchLabelKeys: [release]
            labelSelector: &team {matchLabels: {team: shop}}
  - at: podSpec.affinity
    spec:
      podSpec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - {key: pool, operator: In, values: [db]}
                    - {key: disk, operator: Exists}
                    - {key: cores, operator: Gt, values: ["4"]}
                  matchFields: [{key: metadata.name, operator: NotIn, values: [old]}]
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 10
                preference:
                  matchExpressions: [{key: fast, operator: Exists}]
                  matchFields: [{key: metadata.name, operator: In, values: [new]}]
  - at: podSpec.affinity
    spec:
      podSpec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: zone
                labelSelector: &selector
                  matchLabels: {team: shop}
                  matchExpressions:
                    - {key: tier, operator: In, values: [web]}
                    - {key: canary, operator: DoesNotExist}
                namespaces: [shop]
                namespaceSelector: {matchLabels: {stage: live}, matchExpressions: [{key: owner, operator: Exists}]}
                matchLabelKeys: [release]
                mismatchLabelKeys: [tenant]
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 5
                podAffinityTerm: {topologyKey: rack, labelSelector: *team, namespaces: [web], namespaceSelector: {}, matchLabelKeys: [build], mismatchLabelKeys: [shard]}
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host}]
            preferredDuringSchedulingIgnoredDuringExecution: [{weight: 7, podAffinityTerm: {topologyKey: row}}]
  - at: rackConfig.racks[1].podSpec
    spec:
      podSpec: {tolerations: [{key: other, operator: Exists}]}
      rackConfig:
        racks:
          - {id: 1}
          - id: 2
            zone: west
            podSpec:
              tolerations: [{key: pool, value: db}]
              nodeSelector: {disk: fast}
              affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [db]}]}]}}}

  # The pod and the server's container
  - at: podSpec
    spec:
      podSpec:
        imagePullSecrets: [{name: mirror}]
        metadata: &metadata {labels: {team: shop}, annotations: {note: text}}
        dnsPolicy: ClusterFirst
        terminationGracePeriodSeconds: 60
  - at: podSpec.securityContext
    spec:
      podSpec:
        securityContext:
          runAsUser: 1000
          runAsGroup: 1001
          runAsNonRoot: true
          fsGroup: 1002
          fsGroupChangePolicy: Always
          supplementalGroups: [1003]
          sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}]
          seLinuxOptions: {user: u, role: r, type: t, level: s0}
          seccompProfile: {type: Localhost, localhostProfile: db.json}
          appArmorProfile: {type: Localhost, localhostProfile: db}
          windowsOptions: {gmsaCredentialSpec: text, gmsaCredentialSpecName: db, hostProcess: false, runAsUserName: db}
  - at: podSpec.securityContext
    spec: {podSpec: {securityContext: {supplementalGroupsPolicy: Merge, seLinuxChangePolicy: Recursive}}}
  - at: podSpec.aerospikeContainer
    spec:
      podSpec:
        aerospikeContainer:
          resources: {requests: {cpu: "1", memory: 4Gi}, limits: {cpu: "2", memory: 4Gi}}
          securityContext:
            runAsUser: 1000
            runAsGroup: 1001
            runAsNonRoot: true
            privileged: false
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            procMount: Default
            capabilities: {add: [NET_ADMIN], drop: [ALL]}
            seLinuxOptions: {level: s0}
            seccompProfile: {type: RuntimeDefault}
            appArmorProfile: {type: RuntimeDefault}
            windowsOptions: {runAsUserName: db}

  # The user's containers
  - at: podSpec.sidecars
    spec:
      podSpec:
        sidecars:
          - name: logs
            image: registry.example/logs:1
            imagePullPolicy: Always
            command: [ship]
            args: [all]
            workingDir: /tmp
            stdin: true
            stdinOnce: true
            tty: true
            terminationMessagePath: /tmp/end
            terminationMessagePolicy: File
            ports: [{name: web, containerPort: 8080, protocol: TCP, hostPort: 8081, hostIP: 192.0.2.1}]
            resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
            securityContext: {runAsUser: 1000}
            resources:
              requests: {cpu: 100m, example.com/card: "1"}
              limits: {cpu: 200m, example.com/card: "1", hugepages-2Mi: 4Mi}
  - at: podSpec.sidecars[0].env
    spec:
      podSpec:
        sidecars:
          - name: logs
            image: logs
            env:
              - {name: PLAIN, value: text}
              - {name: FIELD, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
              - {name: LIMIT, valueFrom: {resourceFieldRef: {containerName: logs, resource: limits.cpu, divisor: 1m}}}
              - {name: SETTING, valueFrom: {configMapKeyRef: {name: settings, key: level, optional: true}}}
              - {name: LOGIN, valueFrom: {secretKeyRef: {name: logins, key: user, optional: true}}}
  - at: podSpec.sidecars[0].envFrom
    spec:
      podSpec:
        sidecars:
          - name: logs
            image: logs
            envFrom:
              - {prefix: LOG_, configMapRef: {name: settings, optional: true}}
              - {secretRef: {name: logins, optional: true}}
  - at: podSpec.sidecars[0]
    spec:
      podSpec:
        sidecars:
          - name: logs
            image: logs
            livenessProbe:
              httpGet: {host: localhost, path: /live, port: 8080, scheme: HTTP, httpHeaders: [{name: Accept, value: text}]}
              initialDelaySeconds: 1
              timeoutSeconds: 2
              periodSeconds: 3
              successThreshold: 1
              failureThreshold: 4
              terminationGracePeriodSeconds: 5
            readinessProbe: {tcpSocket: {host: localhost, port: web}}
            startupProbe: {grpc: {port: 9090, service: logs}}
            lifecycle: {postStart: {exec: {command: [begin]}}, preStop: {sleep: {seconds: 5}}}
  - at: podSpec.sidecars[0]
    spec:
      podSpec:
        sidecars:
          - name: logs
            image: logs
            volumeMounts:
              - {name: scratch, mountPath: /a, subPath: logs, mountPropagation: None, readOnly: true, recursiveReadOnly: Enabled}
              - {name: scratch, mountPath: /b, subPathExpr: $(POD)}
            volumeDevices: [{name: raw, devicePath: /dev/raw}]
      storage:
        volumes:
          - &data {name: data, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /opt/aerospike}}
          - {name: raw, source: {persistentVolume: {size: 1Gi, volumeMode: Block}}, aerospike: {path: /dev/raw}}
          - {name: scratch, source: {emptyDir: {}}, aerospike: {path: /scratch}}
  - at: podSpec.initContainers
    spec:
      podSpec:
        initContainers:
          - {name: proxy, image: proxy, restartPolicy: Always, readinessProbe: {exec: {command: [check]}}, lifecycle: {preStop: {httpGet: {port: 80}}}}
          - {name: prepare, image: prepare, env: [{name: MODE, value: fast}], ports: [{containerPort: 81}]}
  - at: monitoring
    spec:
      monitoring:
        enabled: true
        port: 9145
        exporterImage: registry.example/exporter:1
        env: [{name: LEVEL, valueFrom: {configMapKeyRef: {name: settings, key: level}}}]
        resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}

  # Volumes. The API server counts the PVC templates when it numbers the other volumes.
  - at: storage.volumes[1]
    spec:
      podSpec: {sidecars: [{name: logs, image: logs}]}
      storage:
        volumes:
          - *data
          - name: files
            source: {configMap: {name: files, defaultMode: 420, optional: true, items: [{key: a, path: b, mode: 256}]}}
            aerospike: {path: /files, readOnly: true, subPath: b, mountPropagation: None}
            sidecars: [{containerName: logs, path: /shared, subPathExpr: $(POD)}]
  - at: storage.volumes[1].source
    spec: {storage: {volumes: [*data, {name: files, aerospike: {path: /files}, source: {secret: {secretName: files, defaultMode: 420, optional: true, items: [{key: a, path: b, mode: 256}]}}}]}}
  - at: storage.volumes[1].source
    spec: {storage: {volumes: [*data, {name: files, aerospike: {path: /files}, source: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}}]}}
  - at: storage.volumes[0].source
    spec: {storage: {volumes: [{name: files, aerospike: {path: /files}, source: {hostPath: {path: /srv/files, type: Directory}}}]}}
  - at: storage.volumes[0].source
    spec:
      storage:
        volumes:
          - name: data
            aerospike: {path: /opt/aerospike}
            source: {persistentVolume: {size: 10Gi, storageClass: fast, volumeMode: Filesystem, accessModes: [ReadWriteOnce], selector: *selector, metadata: *metadata}}

  # Services and the network policy
  - at: networkPolicyConfig.allowedClients
    spec:
      networkPolicyConfig:
        enabled: true
        allowedClients:
          - {podSelector: *selector, namespaceSelector: {matchLabels: {stage: live}}}
          - ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}
  - at: seedsFinderServices.loadBalancer
    spec: {seedsFinderServices: {loadBalancer: {port: 3000, targetPort: 3000, externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24], labels: {team: shop}, annotations: {note: text}}}}
  - at: headlessService
    spec: {headlessService: {metadata: *metadata}}
  - at: podService
    spec: {podService: {serviceType: ClusterIP, metadata: *metadata}}

  # The Job of a backup
  - at: job
    spec:
      job:
        tolerations: [{key: pool, value: db, effect: NoSchedule}]
        nodeSelector: {pool: db}
        imagePullSecrets: [{name: mirror}]
        securityContext: {runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
        resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}
        env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: logins, key: user}}}]
        metadata: *metadata
