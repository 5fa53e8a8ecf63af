// What Vault does with its setting seal "awskms": it encrypts its root key with a KMS key, and decrypts it at each start.
package main

import (
	"bytes"
	"context"
	"fmt"
	"os"

	"github.com/aws/aws-sdk-go/aws"
	"github.com/aws/aws-sdk-go/aws/session"
	"github.com/aws/aws-sdk-go/service/kms"
	wrapping "github.com/hashicorp/go-kms-wrapping/v2"
	"github.com/hashicorp/go-kms-wrapping/wrappers/awskms/v2"
)

var failed = false

func step(name string, work func() error) {
	if err := work(); err != nil {
		fmt.Printf("FAIL %s: %v\n", name, err)
		failed = true
	} else {
		fmt.Printf("pass %s\n", name)
	}
}

func seal(key string) (*awskms.Wrapper, error) {
	wrapper := awskms.NewWrapper()
	_, err := wrapper.SetConfig(context.Background(), wrapping.WithConfigMap(map[string]string{
		"kms_key_id": key,
		"region":     os.Getenv("AWS_REGION"),
		"endpoint":   os.Getenv("AWS_ENDPOINT_URL"),
	}))
	return wrapper, err
}

func main() {
	if os.Getenv("AWS_ENDPOINT_URL") == "" {
		panic("sessions run only against a node of check-clients")
	}
	ctx := context.Background()
	rootKey := []byte("the root key of a Vault, 32 byte")
	var blob *wrapping.BlobInfo
	service := kms.New(session.Must(session.NewSession()), aws.NewConfig().WithEndpoint(os.Getenv("AWS_ENDPOINT_URL")))
	step("create a key and its alias", func() error {
		made, err := service.CreateKey(&kms.CreateKeyInput{})
		if err != nil {
			return err
		}
		_, err = service.CreateAlias(&kms.CreateAliasInput{AliasName: aws.String("alias/vault"), TargetKeyId: made.KeyMetadata.KeyId})
		return err
	})
	step("seal", func() error {
		wrapper, err := seal("alias/vault")
		if err != nil {
			return err
		}
		blob, err = wrapper.Encrypt(ctx, rootKey)
		return err
	})
	step("unseal after a rotation of the key", func() error {
		if _, err := service.RotateKeyOnDemand(&kms.RotateKeyOnDemandInput{KeyId: aws.String(blob.KeyInfo.KeyId)}); err != nil {
			return err
		}
		wrapper, err := seal("alias/vault")
		if err != nil {
			return err
		}
		opened, err := wrapper.Decrypt(ctx, blob)
		if err == nil && !bytes.Equal(opened, rootKey) {
			err = fmt.Errorf("another root key")
		}
		return err
	})
	step("no seal without its key", func() error {
		if _, err := seal("alias/missing"); err == nil {
			return fmt.Errorf("it was accepted")
		}
		return nil
	})
	if failed {
		os.Exit(1)
	}
}
