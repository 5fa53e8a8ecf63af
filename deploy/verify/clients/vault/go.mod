module coffer/clients/vault

go 1.27

require (
	github.com/aws/aws-sdk-go v1.55.8
	github.com/hashicorp/go-kms-wrapping/v2 v2.0.18
	github.com/hashicorp/go-kms-wrapping/wrappers/awskms/v2 v2.0.11
)
