# Three Aerospike nodes with one raw block device each. A new device is zeroed before first use.
# A reused device is wiped first. The volume "work" keeps index definitions and UDFs.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: device-3
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  storage:
    blockVolumePolicy: {initMethod: dd, wipeMethod: headerCleanup}
    filesystemVolumePolicy: {initMethod: deleteFiles}
    volumes:
      - name: data
        source:
          persistentVolume: {size: 5Gi, volumeMode: Block}
        aerospike: {path: /dev/xvda}
      - name: work
        source:
          persistentVolume: {size: 1Gi}
        aerospike: {path: /opt/aerospike/work}
  aerospikeConfig:
    service:
      cluster-name: device-3
    network:
      service: {port: 3000}
      heartbeat: {mode: mesh, port: 3002}
      fabric: {port: 3001}
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: device, device: /dev/xvda}
    logging:
      - {name: console, context: any info}
