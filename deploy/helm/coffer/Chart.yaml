apiVersion: v2
name: coffer
description: An S3-compatible object store that encrypts every object
type: application
version: 0.6.0-SNAPSHOT
appVersion: 0.6.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
