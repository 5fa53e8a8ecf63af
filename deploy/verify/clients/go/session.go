// A session of the AWS SDK for Go 2 with keys and both kinds of buckets.
package main

import (
	"bytes"
	"context"
	"crypto/md5"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/feature/s3/manager"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/smithy-go"
)

var ctx = context.Background()

func step(name string, run func() error) {
	if failed := run(); failed != nil {
		fmt.Printf("FAIL %s: %s\n", name, strings.ReplaceAll(failed.Error(), "\n", " "))
		return
	}
	fmt.Println("pass " + name)
}

func content(client *s3.Client, request *s3.GetObjectInput) ([]byte, error) {
	got, err := client.GetObject(ctx, request)
	if err != nil {
		return nil, err
	}
	defer got.Body.Close()
	return io.ReadAll(got.Body)
}

func expect(client *s3.Client, request *s3.GetObjectInput, expected []byte) error {
	seen, err := content(client, request)
	if err == nil && !bytes.Equal(seen, expected) {
		return fmt.Errorf("other content, %d bytes", len(seen))
	}
	return err
}

func main() {
	if os.Getenv("AWS_ENDPOINT_URL") == "" {
		panic("sessions run only against a node of check-clients")
	}
	settings, err := config.LoadDefaultConfig(ctx)
	if err != nil {
		panic(err)
	}
	keys(kms.NewFromConfig(settings))
	client := s3.NewFromConfig(settings, func(options *s3.Options) { options.UsePathStyle = true })
	large := make([]byte, 12_000_000)
	rand.Read(large)
	for _, name := range []string{"go-client", "go--zone1-az1--x-s3"} {
		session(client, aws.String(name), strings.HasSuffix(name, "--x-s3"), large)
	}
	sizes(client, aws.String("go-sizes"))
}

func sizes(client *s3.Client, bucket *string) {
	if _, err := client.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: bucket}); err != nil {
		panic(err)
	}
	roundTrips(func(key string, body io.Reader, _ int64) error {
		_, err := manager.NewUploader(client).Upload(ctx, &s3.PutObjectInput{Bucket: bucket, Key: &key, Body: body})
		return err
	}, func(key string, expected []byte) error {
		return expect(client, &s3.GetObjectInput{Bucket: bucket, Key: &key}, expected)
	})
}

func session(client *s3.Client, bucket *string, directory bool, large []byte) {
	kind := ""
	create := &s3.CreateBucketInput{Bucket: bucket}
	if directory {
		kind = " (directory bucket)"
		create.CreateBucketConfiguration = &types.CreateBucketConfiguration{
			Location: &types.LocationInfo{Type: types.LocationTypeAvailabilityZone, Name: aws.String("zone1-az1")},
			Bucket:   &types.BucketInfo{Type: types.BucketTypeDirectory, DataRedundancy: types.DataRedundancySingleAvailabilityZone},
		}
	}
	key := aws.String("folder/a b+c&d=e%41 日本語")
	step("CreateBucket"+kind, func() error {
		_, err := client.CreateBucket(ctx, create)
		return err
	})
	step("PutObject, GetObject"+kind, func() error {
		_, err := client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: key, Body: strings.NewReader("text"), Metadata: map[string]string{"color": "blue"}})
		if err != nil {
			return err
		}
		return expect(client, &s3.GetObjectInput{Bucket: bucket, Key: key}, []byte("text"))
	})
	step("Uploader of a stream, Downloader"+kind, func() error {
		uploaded := &s3.PutObjectInput{Bucket: bucket, Key: aws.String("large"), Body: io.MultiReader(bytes.NewReader(large))}
		if _, err := manager.NewUploader(client).Upload(ctx, uploaded); err != nil {
			return err
		}
		back := manager.NewWriteAtBuffer(nil)
		_, err := manager.NewDownloader(client).Download(ctx, back, &s3.GetObjectInput{Bucket: bucket, Key: aws.String("large")})
		if err == nil && !bytes.Equal(back.Bytes(), large) {
			return errors.New("other content")
		}
		return err
	})
	step("CopyObject, HeadObject"+kind, func() error {
		if _, err := client.CopyObject(ctx, &s3.CopyObjectInput{Bucket: bucket, Key: aws.String("copy"), CopySource: aws.String(*bucket + "/large")}); err != nil {
			return err
		}
		head, err := client.HeadObject(ctx, &s3.HeadObjectInput{Bucket: bucket, Key: aws.String("copy")})
		if err == nil && *head.ContentLength != int64(len(large)) {
			return fmt.Errorf("%d bytes", *head.ContentLength)
		}
		return err
	})
	step("NoSuchKey"+kind, func() error {
		_, err := content(client, &s3.GetObjectInput{Bucket: bucket, Key: aws.String("none")})
		var expected *types.NoSuchKey
		if errors.As(err, &expected) {
			return nil
		}
		return fmt.Errorf("got %v", err)
	})
	step("presigned PUT and GET"+kind, func() error {
		presigner := s3.NewPresignClient(client)
		put, err := presigner.PresignPutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: aws.String("presigned")})
		if err != nil {
			return err
		}
		request, _ := http.NewRequest(put.Method, put.URL, strings.NewReader("by url"))
		if answer, err := http.DefaultClient.Do(request); err != nil || answer.StatusCode != 200 {
			return fmt.Errorf("PUT: %v %v", answer, err)
		}
		get, err := presigner.PresignGetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: aws.String("presigned")})
		if err != nil {
			return err
		}
		answer, err := http.Get(get.URL)
		if err != nil {
			return err
		}
		defer answer.Body.Close()
		if text, _ := io.ReadAll(answer.Body); string(text) != "by url" {
			return fmt.Errorf("GET: %d %s", answer.StatusCode, text)
		}
		return nil
	})
	if !directory {
		configurations(client, bucket, key)
	}
	step("paginator, DeleteObjects, DeleteBucket"+kind, func() error {
		var objects []types.ObjectIdentifier
		if directory {
			pages := s3.NewListObjectsV2Paginator(client, &s3.ListObjectsV2Input{Bucket: bucket, MaxKeys: aws.Int32(2)})
			for pages.HasMorePages() {
				page, err := pages.NextPage(ctx)
				if err != nil {
					return err
				}
				for _, object := range page.Contents {
					objects = append(objects, types.ObjectIdentifier{Key: object.Key})
				}
			}
		} else {
			pages := s3.NewListObjectVersionsPaginator(client, &s3.ListObjectVersionsInput{Bucket: bucket, MaxKeys: aws.Int32(2)})
			for pages.HasMorePages() {
				page, err := pages.NextPage(ctx)
				if err != nil {
					return err
				}
				for _, version := range page.Versions {
					objects = append(objects, types.ObjectIdentifier{Key: version.Key, VersionId: version.VersionId})
				}
				for _, marker := range page.DeleteMarkers {
					objects = append(objects, types.ObjectIdentifier{Key: marker.Key, VersionId: marker.VersionId})
				}
			}
		}
		deleted, err := client.DeleteObjects(ctx, &s3.DeleteObjectsInput{Bucket: bucket, Delete: &types.Delete{Objects: objects}})
		if err != nil {
			return err
		}
		if len(deleted.Deleted) != len(objects) || len(objects) < 4 {
			return fmt.Errorf("deleted %d of %d", len(deleted.Deleted), len(objects))
		}
		_, err = client.DeleteBucket(ctx, &s3.DeleteBucketInput{Bucket: bucket})
		return err
	})
}

// configurations are those that only general purpose buckets have.
func configurations(client *s3.Client, bucket, key *string) {
	step("what Terraform's AWS provider reads of a bucket", func() error { return refresh(client, bucket) })
	step("SSE-KMS, SSE-C", func() error {
		put, err := client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: aws.String("kms"), Body: strings.NewReader("text"), ServerSideEncryption: types.ServerSideEncryptionAwsKms})
		if err != nil {
			return err
		}
		if put.ServerSideEncryption != types.ServerSideEncryptionAwsKms {
			return fmt.Errorf("encrypted with %s", put.ServerSideEncryption)
		}
		raw := make([]byte, 32)
		rand.Read(raw)
		sum := md5.Sum(raw)
		algorithm, secret, digest := aws.String("AES256"), aws.String(base64.StdEncoding.EncodeToString(raw)), aws.String(base64.StdEncoding.EncodeToString(sum[:]))
		_, err = client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: aws.String("sse-c"), Body: strings.NewReader("text"),
			SSECustomerAlgorithm: algorithm, SSECustomerKey: secret, SSECustomerKeyMD5: digest})
		if err != nil {
			return err
		}
		return expect(client, &s3.GetObjectInput{Bucket: bucket, Key: aws.String("sse-c"),
			SSECustomerAlgorithm: algorithm, SSECustomerKey: secret, SSECustomerKeyMD5: digest}, []byte("text"))
	})
	step("tags", func() error {
		tags := []types.Tag{{Key: aws.String("a"), Value: aws.String("b c")}}
		if _, err := client.PutObjectTagging(ctx, &s3.PutObjectTaggingInput{Bucket: bucket, Key: key, Tagging: &types.Tagging{TagSet: tags}}); err != nil {
			return err
		}
		got, err := client.GetObjectTagging(ctx, &s3.GetObjectTaggingInput{Bucket: bucket, Key: key})
		if err == nil && (len(got.TagSet) != 1 || *got.TagSet[0].Value != "b c") {
			return fmt.Errorf("%v", got.TagSet)
		}
		return err
	})
	step("versions", func() error {
		_, err := client.PutBucketVersioning(ctx, &s3.PutBucketVersioningInput{Bucket: bucket, VersioningConfiguration: &types.VersioningConfiguration{Status: types.BucketVersioningStatusEnabled}})
		if err != nil {
			return err
		}
		put, err := client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: key, Body: strings.NewReader("second")})
		if err != nil {
			return err
		}
		if _, err := client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: key}); err != nil {
			return err
		}
		return expect(client, &s3.GetObjectInput{Bucket: bucket, Key: key, VersionId: put.VersionId}, []byte("second"))
	})
	step("Object Lock", func() error {
		locked, held := aws.String("go-locked"), aws.String("held")
		if _, err := client.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: locked, ObjectLockEnabledForBucket: aws.Bool(true)}); err != nil {
			return err
		}
		put, err := client.PutObject(ctx, &s3.PutObjectInput{Bucket: locked, Key: held, Body: strings.NewReader("held"),
			ObjectLockMode: types.ObjectLockModeGovernance, ObjectLockRetainUntilDate: aws.Time(time.Now().Add(time.Hour))})
		if err != nil {
			return err
		}
		if _, err := client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: locked, Key: held, VersionId: put.VersionId}); err == nil {
			return errors.New("a locked version was deleted")
		}
		_, err = client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: locked, Key: held, VersionId: put.VersionId, BypassGovernanceRetention: aws.Bool(true)})
		return err
	})
}

// refresh reads a new bucket as Terraform's AWS provider does before each plan. The provider takes these errors for "not configured", and fails with any other.
func refresh(client *s3.Client, bucket *string) error {
	reads := []struct {
		name, absent string
		read         func() error
	}{
		{"HeadBucket", "", func() error { _, err := client.HeadBucket(ctx, &s3.HeadBucketInput{Bucket: bucket}); return err }},
		{"GetBucketAcl", "", func() error { _, err := client.GetBucketAcl(ctx, &s3.GetBucketAclInput{Bucket: bucket}); return err }},
		{"GetBucketPolicy", "NoSuchBucketPolicy", func() error {
			_, err := client.GetBucketPolicy(ctx, &s3.GetBucketPolicyInput{Bucket: bucket})
			return err
		}},
		{"GetBucketCors", "NoSuchCORSConfiguration", func() error { _, err := client.GetBucketCors(ctx, &s3.GetBucketCorsInput{Bucket: bucket}); return err }},
		{"GetBucketWebsite", "NoSuchWebsiteConfiguration", func() error {
			_, err := client.GetBucketWebsite(ctx, &s3.GetBucketWebsiteInput{Bucket: bucket})
			return err
		}},
		{"GetBucketVersioning", "", func() error {
			_, err := client.GetBucketVersioning(ctx, &s3.GetBucketVersioningInput{Bucket: bucket})
			return err
		}},
		{"GetBucketAccelerateConfiguration", "", func() error {
			_, err := client.GetBucketAccelerateConfiguration(ctx, &s3.GetBucketAccelerateConfigurationInput{Bucket: bucket})
			return err
		}},
		{"GetBucketRequestPayment", "", func() error {
			_, err := client.GetBucketRequestPayment(ctx, &s3.GetBucketRequestPaymentInput{Bucket: bucket})
			return err
		}},
		{"GetBucketLogging", "", func() error {
			_, err := client.GetBucketLogging(ctx, &s3.GetBucketLoggingInput{Bucket: bucket})
			return err
		}},
		{"GetBucketLifecycleConfiguration", "NoSuchLifecycleConfiguration", func() error {
			_, err := client.GetBucketLifecycleConfiguration(ctx, &s3.GetBucketLifecycleConfigurationInput{Bucket: bucket})
			return err
		}},
		{"GetBucketReplication", "ReplicationConfigurationNotFoundError", func() error {
			_, err := client.GetBucketReplication(ctx, &s3.GetBucketReplicationInput{Bucket: bucket})
			return err
		}},
		{"GetBucketEncryption", "", func() error {
			_, err := client.GetBucketEncryption(ctx, &s3.GetBucketEncryptionInput{Bucket: bucket})
			return err
		}},
		{"GetObjectLockConfiguration", "ObjectLockConfigurationNotFoundError", func() error {
			_, err := client.GetObjectLockConfiguration(ctx, &s3.GetObjectLockConfigurationInput{Bucket: bucket})
			return err
		}},
		{"GetBucketTagging", "NoSuchTagSet", func() error {
			_, err := client.GetBucketTagging(ctx, &s3.GetBucketTaggingInput{Bucket: bucket})
			return err
		}},
		{"GetBucketOwnershipControls", "", func() error {
			_, err := client.GetBucketOwnershipControls(ctx, &s3.GetBucketOwnershipControlsInput{Bucket: bucket})
			return err
		}},
		{"GetPublicAccessBlock", "", func() error {
			_, err := client.GetPublicAccessBlock(ctx, &s3.GetPublicAccessBlockInput{Bucket: bucket})
			return err
		}},
	}
	for _, one := range reads {
		var coded smithy.APIError
		if err := one.read(); err != nil && !(errors.As(err, &coded) && coded.ErrorCode() == one.absent) {
			return fmt.Errorf("%s: %w", one.name, err)
		}
	}
	return nil
}
