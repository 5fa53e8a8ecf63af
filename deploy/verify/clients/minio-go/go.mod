module coffer/clients/minio-go

go 1.27

require github.com/minio/minio-go/v7 v7.4.1
