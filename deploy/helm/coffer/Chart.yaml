apiVersion: v2
name: coffer
description: An S3-compatible object store that encrypts every object
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.27.0-0"
