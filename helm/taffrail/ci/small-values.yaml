# One node of each kind, for a laptop.
controller:
  replicas: 1
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 384Mi}
broker:
  replicas: 1
  heap: 256m
  directMemory: 256m
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 384Mi}
gateway:
  replicas: 1
  resources:
    requests: {cpu: 100m, memory: 384Mi}
settings:
  default.replication.factor: "1"
  offsets.topic.replication.factor: "1"
  min.insync.replicas: "1"
antiAffinity: none
rack: {enabled: false}
podDisruptionBudget: {enabled: false}
