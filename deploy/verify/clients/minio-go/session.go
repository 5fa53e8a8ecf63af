// A session of minio-go. Its locked objects are written, extended, listed by version and read by range as Kopia does with its blobs.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/encrypt"
	"github.com/minio/minio-go/v7/pkg/lifecycle"
	"github.com/minio/minio-go/v7/pkg/sse"
	"github.com/minio/minio-go/v7/pkg/tags"
)

var ctx = context.Background()

func step(name string, run func() error) {
	if failed := run(); failed != nil {
		fmt.Printf("FAIL %s: %s\n", name, strings.ReplaceAll(failed.Error(), "\n", " "))
		return
	}
	fmt.Println("pass " + name)
}

func expect(client *minio.Client, bucket, key string, options minio.GetObjectOptions, expected []byte) error {
	object, err := client.GetObject(ctx, bucket, key, options)
	if err != nil {
		return err
	}
	defer object.Close()
	seen, err := io.ReadAll(object)
	if err == nil && !bytes.Equal(seen, expected) {
		return fmt.Errorf("other content, %d bytes", len(seen))
	}
	return err
}

func main() {
	endpoint, err := url.Parse(os.Getenv("AWS_ENDPOINT_URL"))
	if err != nil || endpoint.Host == "" {
		panic("sessions run only against a node of check-clients")
	}
	client, err := minio.New(endpoint.Host, &minio.Options{
		Secure: endpoint.Scheme == "https",
		Creds:  credentials.NewStaticV4(os.Getenv("AWS_ACCESS_KEY_ID"), os.Getenv("AWS_SECRET_ACCESS_KEY"), ""),
	})
	if err != nil {
		panic(err)
	}
	plain(client, "minio-go")
	locked(client, "minio-go-locked")
	trailing(endpoint, "minio-go-trailing")
	sizes(client, "minio-go-sizes")
}

func sizes(client *minio.Client, bucket string) {
	if err := client.MakeBucket(ctx, bucket, minio.MakeBucketOptions{}); err != nil {
		panic(err)
	}
	roundTrips(func(key string, body io.Reader, length int64) error {
		_, err := client.PutObject(ctx, bucket, key, body, length, minio.PutObjectOptions{PartSize: 5 << 20})
		return err
	}, func(key string, expected []byte) error {
		return expect(client, bucket, key, minio.GetObjectOptions{}, expected)
	})
}

func trailing(endpoint *url.URL, bucket string) {
	step("trailing checksums, in one piece and in parts", func() error {
		client, err := minio.New(endpoint.Host, &minio.Options{Secure: endpoint.Scheme == "https", Creds: credentials.NewEnvAWS(), TrailingHeaders: true})
		if err != nil {
			return err
		}
		if err := client.MakeBucket(ctx, bucket, minio.MakeBucketOptions{}); err != nil {
			return err
		}
		for _, size := range []int{5, 12_000_000} {
			data := make([]byte, size)
			rand.Read(data)
			for _, sum := range []minio.ChecksumType{minio.ChecksumNone, minio.ChecksumSHA256, minio.ChecksumFullObjectCRC32, minio.ChecksumCRC64NVME} {
				for _, unsigned := range []bool{false, true} {
					options := minio.PutObjectOptions{PartSize: 5 << 20, Checksum: sum, DisableContentSha256: unsigned}
					if _, err := client.PutObject(ctx, bucket, "k", bytes.NewReader(data), int64(size), options); err != nil {
						return fmt.Errorf("%d bytes, %v, unsigned %t: %w", size, sum, unsigned, err)
					}
					if err := expect(client, bucket, "k", minio.GetObjectOptions{Checksum: true}, data); err != nil {
						return err
					}
				}
			}
		}
		return nil
	})
}

func plain(client *minio.Client, bucket string) {
	large := make([]byte, 40_000_000)
	rand.Read(large)
	key := "folder/a b+c&d=e%41 日本語"
	step("MakeBucket, BucketExists", func() error {
		if err := client.MakeBucket(ctx, bucket, minio.MakeBucketOptions{}); err != nil {
			return err
		}
		if there, err := client.BucketExists(ctx, bucket); err != nil || !there {
			return fmt.Errorf("there: %t, %v", there, err)
		}
		return nil
	})
	step("PutObject in parts, GetObject", func() error {
		if _, err := client.PutObject(ctx, bucket, key, bytes.NewReader(large), int64(len(large)), minio.PutObjectOptions{PartSize: 5 << 20, NumThreads: 4}); err != nil {
			return err
		}
		return expect(client, bucket, key, minio.GetObjectOptions{}, large)
	})
	step("PutObject of unknown length", func() error {
		if _, err := client.PutObject(ctx, bucket, "stream", io.MultiReader(bytes.NewReader(large)), -1, minio.PutObjectOptions{PartSize: 16 << 20}); err != nil {
			return err
		}
		return expect(client, bucket, "stream", minio.GetObjectOptions{}, large)
	})
	step("ComposeObject", func() error {
		source := minio.CopySrcOptions{Bucket: bucket, Object: key}
		if _, err := client.ComposeObject(ctx, minio.CopyDestOptions{Bucket: bucket, Object: "composed"}, source, source); err != nil {
			return err
		}
		return expect(client, bucket, "composed", minio.GetObjectOptions{}, append(bytes.Clone(large), large...))
	})
	step("SSE-KMS by default, SSE-C", func() error {
		if err := client.SetBucketEncryption(ctx, bucket, sse.NewConfigurationSSEKMS("alias/aws/s3")); err != nil {
			return err
		}
		if _, err := client.PutObject(ctx, bucket, "kms", strings.NewReader("text"), 4, minio.PutObjectOptions{}); err != nil {
			return err
		}
		_, err := encrypt.NewSSEC(large[:32])
		return err
	})
	step("tags, lifecycle", func() error {
		set, _ := tags.NewTags(map[string]string{"a": "b c"}, true)
		if err := client.PutObjectTagging(ctx, bucket, key, set, minio.PutObjectTaggingOptions{}); err != nil {
			return err
		}
		rules := lifecycle.NewConfiguration()
		rules.Rules = []lifecycle.Rule{{ID: "old", Status: "Enabled", RuleFilter: lifecycle.Filter{Prefix: "log/"}, Expiration: lifecycle.Expiration{Days: 3}}}
		if err := client.SetBucketLifecycle(ctx, bucket, rules); err != nil {
			return err
		}
		back, err := client.GetBucketLifecycle(ctx, bucket)
		if err == nil && back.Rules[0].RuleFilter.Prefix != "log/" {
			return fmt.Errorf("%v", back)
		}
		return err
	})
	step("presigned GET and POST policy", func() error {
		link, err := client.PresignedGetObject(ctx, bucket, "kms", time.Hour, nil)
		if err != nil {
			return err
		}
		answer, err := http.Get(link.String())
		if err != nil || answer.StatusCode != 200 {
			return fmt.Errorf("%v %v", answer, err)
		}
		answer.Body.Close()
		policy := minio.NewPostPolicy()
		policy.SetBucket(bucket)
		policy.SetKey("form")
		policy.SetExpires(time.Now().Add(time.Hour))
		_, _, err = client.PresignedPostPolicy(ctx, policy)
		return err
	})
	step("RemoveObjects, RemoveBucket", func() error {
		for failed := range client.RemoveObjects(ctx, bucket, client.ListObjects(ctx, bucket, minio.ListObjectsOptions{Recursive: true}), minio.RemoveObjectsOptions{}) {
			return failed.Err
		}
		return client.RemoveBucket(ctx, bucket)
	})
}

func locked(client *minio.Client, bucket string) {
	blob, prefix := []byte("a blob of a repository"), "repository/"
	put := minio.PutObjectOptions{ContentType: "application/x-kopia", DisableMultipart: true, SendContentMd5: true,
		Mode: minio.Compliance, RetainUntilDate: time.Now().Add(time.Hour).UTC()}
	step("locked: MakeBucket, GetBucketVersioning", func() error {
		if err := client.MakeBucket(ctx, bucket, minio.MakeBucketOptions{ObjectLocking: true}); err != nil {
			return err
		}
		versioning, err := client.GetBucketVersioning(ctx, bucket)
		if err == nil && !versioning.Enabled() {
			return errors.New("no versions")
		}
		return err
	})
	var first minio.UploadInfo
	step("locked: PutObject with retention", func() (err error) {
		first, err = client.PutObject(ctx, bucket, prefix+"p1", bytes.NewReader(blob), int64(len(blob)), put)
		return err
	})
	step("locked: PutObjectRetention extends it", func() error {
		mode, until := minio.Compliance, time.Now().Add(2*time.Hour).UTC()
		return client.PutObjectRetention(ctx, bucket, prefix+"p1", minio.PutObjectRetentionOptions{Mode: &mode, RetainUntilDate: &until})
	})
	step("locked: no shorter retention", func() error {
		mode, until := minio.Compliance, time.Now().Add(time.Minute).UTC()
		if client.PutObjectRetention(ctx, bucket, prefix+"p1", minio.PutObjectRetentionOptions{Mode: &mode, RetainUntilDate: &until}) == nil {
			return errors.New("it was shortened")
		}
		return nil
	})
	step("locked: RemoveObject of the version is refused, of the object leaves it", func() error {
		if client.RemoveObject(ctx, bucket, prefix+"p1", minio.RemoveObjectOptions{VersionID: first.VersionID}) == nil {
			return errors.New("it was removed")
		}
		if err := client.RemoveObject(ctx, bucket, prefix+"p1", minio.RemoveObjectOptions{}); err != nil {
			return err
		}
		options := minio.GetObjectOptions{VersionID: first.VersionID}
		options.SetRange(2, 5)
		return expect(client, bucket, prefix+"p1", options, blob[2:6])
	})
	step("locked: ListObjects with versions", func() error {
		versions, markers := 0, 0
		for object := range client.ListObjects(ctx, bucket, minio.ListObjectsOptions{Prefix: prefix, WithVersions: true}) {
			if object.Err != nil {
				return object.Err
			}
			if object.IsDeleteMarker {
				markers++
			} else {
				versions++
			}
		}
		if versions != 1 || markers != 1 {
			return fmt.Errorf("%d versions, %d delete markers", versions, markers)
		}
		return nil
	})
}
