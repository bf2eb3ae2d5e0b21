apiVersion: v2
name: taffrail
description: A distributed commit log that anyone can POST to, for Kafka clients and HTTP clients.
type: application
version: 0.6.0
appVersion: "0.6.0"
# The templates use the label apps.kubernetes.io/pod-index, which exists since Kubernetes 1.28.
kubeVersion: ">=1.28.0-0"
keywords: [kafka, commit-log, streaming]
