// What Terraform's AWS provider calls for its resources aws_kms_key, aws_kms_alias, aws_kms_grant, aws_kms_external_key and aws_kms_replica_key: at apply,
// at the plan after it, which must find no change, and at destroy.
package main

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/aws/aws-sdk-go-v2/service/kms/types"
	"github.com/aws/smithy-go"
)

const keyPolicy = `{"Version":"2012-10-17","Id":"terraform","Statement":[{"Sid":"Account","Effect":"Allow","Principal":{"AWS":"arn:aws:iam::000000000000:root"},"Action":"kms:*","Resource":"*"}]}`

// keyState is what the provider keeps of a key, and compares at each plan.
type keyState struct {
	Arn, Description, Usage, Spec, Origin, Expiration string
	Enabled, MultiRegion, Rotation                    bool
	Period                                            int32
	Policy                                            any
	Tags                                              map[string]string
}

func code(err error) string {
	var coded smithy.APIError
	if errors.As(err, &coded) {
		return coded.ErrorCode()
	}
	return fmt.Sprint(err)
}

func readKey(client *kms.Client, key *string) (state keyState, err error) {
	described, err := client.DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: key})
	if err != nil {
		return state, fmt.Errorf("DescribeKey: %w", err)
	}
	found := described.KeyMetadata
	state = keyState{Arn: *found.Arn, Description: aws.ToString(found.Description), Usage: string(found.KeyUsage), Spec: string(found.KeySpec), Origin: string(found.Origin),
		Expiration: string(found.ExpirationModel), Enabled: found.Enabled, MultiRegion: aws.ToBool(found.MultiRegion), Tags: map[string]string{}}
	policy, err := client.GetKeyPolicy(ctx, &kms.GetKeyPolicyInput{KeyId: key, PolicyName: aws.String("default")})
	if err != nil {
		return state, fmt.Errorf("GetKeyPolicy: %w", err)
	}
	if err := json.Unmarshal([]byte(*policy.Policy), &state.Policy); err != nil {
		return state, err
	}
	if found.Origin == types.OriginTypeAwsKms {
		rotation, err := client.GetKeyRotationStatus(ctx, &kms.GetKeyRotationStatusInput{KeyId: key})
		if err != nil && code(err) != "UnsupportedOperationException" {
			return state, fmt.Errorf("GetKeyRotationStatus: %w", err)
		}
		if err == nil {
			state.Rotation, state.Period = rotation.KeyRotationEnabled, aws.ToInt32(rotation.RotationPeriodInDays)
		}
	}
	pages := kms.NewListResourceTagsPaginator(client, &kms.ListResourceTagsInput{KeyId: key})
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return state, fmt.Errorf("ListResourceTags: %w", err)
		}
		for _, tag := range page.Tags {
			state.Tags[*tag.TagKey] = *tag.TagValue
		}
	}
	return state, nil
}

// expectKey reads a key twice: after apply, and for the plan.
func expectKey(client *kms.Client, key *string, expected keyState) error {
	if err := json.Unmarshal([]byte(keyPolicy), &expected.Policy); err != nil {
		return err
	}
	for _, moment := range []string{"apply", "plan"} {
		seen, err := readKey(client, key)
		if err != nil {
			return err
		}
		expected.Arn = seen.Arn
		if !reflect.DeepEqual(seen, expected) {
			return fmt.Errorf("%s finds a change: %+v in place of %+v", moment, seen, expected)
		}
	}
	return nil
}

func destroyKey(client *kms.Client, key *string) error {
	if _, err := client.ScheduleKeyDeletion(ctx, &kms.ScheduleKeyDeletionInput{KeyId: key, PendingWindowInDays: aws.Int32(7)}); err != nil {
		return fmt.Errorf("ScheduleKeyDeletion: %w", err)
	}
	described, err := client.DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: key})
	if err == nil && (described.KeyMetadata.KeyState != types.KeyStatePendingDeletion || described.KeyMetadata.DeletionDate == nil) {
		err = fmt.Errorf("the key is %s", described.KeyMetadata.KeyState)
	}
	return err
}

func keys(client *kms.Client) {
	var key *string
	step("aws_kms_key", func() error {
		tags := []types.Tag{{TagKey: aws.String("Name"), TagValue: aws.String("a b")}}
		made, err := client.CreateKey(ctx, &kms.CreateKeyInput{KeySpec: types.KeySpecSymmetricDefault, KeyUsage: types.KeyUsageTypeEncryptDecrypt,
			Description: aws.String("first"), Policy: aws.String(keyPolicy), Tags: tags, BypassPolicyLockoutSafetyCheck: false, MultiRegion: aws.Bool(false)})
		if err != nil {
			return err
		}
		key = made.KeyMetadata.KeyId
		if _, err := client.EnableKeyRotation(ctx, &kms.EnableKeyRotationInput{KeyId: key, RotationPeriodInDays: aws.Int32(90)}); err != nil {
			return err
		}
		expected := keyState{Description: "first", Usage: "ENCRYPT_DECRYPT", Spec: "SYMMETRIC_DEFAULT", Origin: "AWS_KMS", Enabled: true, Rotation: true, Period: 90, Tags: map[string]string{"Name": "a b"}}
		return expectKey(client, key, expected)
	})
	step("aws_kms_key, changed", func() error {
		calls := []func() error{
			func() error {
				_, err := client.UpdateKeyDescription(ctx, &kms.UpdateKeyDescriptionInput{KeyId: key, Description: aws.String("second")})
				return err
			},
			func() error {
				_, err := client.PutKeyPolicy(ctx, &kms.PutKeyPolicyInput{KeyId: key, PolicyName: aws.String("default"), Policy: aws.String(keyPolicy)})
				return err
			},
			func() error {
				_, err := client.DisableKeyRotation(ctx, &kms.DisableKeyRotationInput{KeyId: key})
				return err
			},
			func() error {
				_, err := client.UntagResource(ctx, &kms.UntagResourceInput{KeyId: key, TagKeys: []string{"Name"}})
				return err
			},
			func() error {
				_, err := client.TagResource(ctx, &kms.TagResourceInput{KeyId: key, Tags: []types.Tag{{TagKey: aws.String("Team"), TagValue: aws.String("")}}})
				return err
			},
			func() error { _, err := client.DisableKey(ctx, &kms.DisableKeyInput{KeyId: key}); return err },
		}
		for _, call := range calls {
			if err := call(); err != nil {
				return err
			}
		}
		expected := keyState{Description: "second", Usage: "ENCRYPT_DECRYPT", Spec: "SYMMETRIC_DEFAULT", Origin: "AWS_KMS", Tags: map[string]string{"Team": ""}}
		if err := expectKey(client, key, expected); err != nil {
			return err
		}
		_, err := client.EnableKey(ctx, &kms.EnableKeyInput{KeyId: key})
		return err
	})
	step("aws_kms_key for signatures", func() error {
		made, err := client.CreateKey(ctx, &kms.CreateKeyInput{KeySpec: types.KeySpecEccNistP256, KeyUsage: types.KeyUsageTypeSignVerify, Policy: aws.String(keyPolicy)})
		if err != nil {
			return err
		}
		expected := keyState{Usage: "SIGN_VERIFY", Spec: "ECC_NIST_P256", Origin: "AWS_KMS", Enabled: true, Tags: map[string]string{}}
		if err := expectKey(client, made.KeyMetadata.KeyId, expected); err != nil {
			return err
		}
		return destroyKey(client, made.KeyMetadata.KeyId)
	})
	step("aws_kms_alias", func() error { return alias(client, key) })
	step("aws_kms_grant", func() error { return grant(client, key) })
	step("aws_kms_external_key", func() error { return externalKey(client) })
	step("aws_kms_replica_key is refused by name", func() error {
		made, err := client.CreateKey(ctx, &kms.CreateKeyInput{MultiRegion: aws.Bool(true), Policy: aws.String(keyPolicy)})
		if err != nil {
			return err
		}
		expected := keyState{Usage: "ENCRYPT_DECRYPT", Spec: "SYMMETRIC_DEFAULT", Origin: "AWS_KMS", Enabled: true, MultiRegion: true, Tags: map[string]string{}}
		if err := expectKey(client, made.KeyMetadata.KeyId, expected); err != nil {
			return err
		}
		_, err = client.ReplicateKey(ctx, &kms.ReplicateKeyInput{KeyId: made.KeyMetadata.KeyId, ReplicaRegion: aws.String("eu-west-1"), Policy: aws.String(keyPolicy)})
		if code(err) != "UnsupportedOperationException" {
			return fmt.Errorf("got %w", err)
		}
		return destroyKey(client, made.KeyMetadata.KeyId)
	})
	step("destroy of aws_kms_key", func() error { return destroyKey(client, key) })
}

func findAlias(client *kms.Client, name string) (*types.AliasListEntry, error) {
	pages := kms.NewListAliasesPaginator(client, &kms.ListAliasesInput{})
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, err
		}
		for _, entry := range page.Aliases {
			if *entry.AliasName == name {
				return &entry, nil
			}
		}
	}
	return nil, nil
}

func alias(client *kms.Client, key *string) error {
	name := "alias/terraform/key_1"
	if _, err := client.CreateAlias(ctx, &kms.CreateAliasInput{AliasName: &name, TargetKeyId: key}); err != nil {
		return err
	}
	if _, err := client.UpdateAlias(ctx, &kms.UpdateAliasInput{AliasName: &name, TargetKeyId: key}); err != nil {
		return err
	}
	found, err := findAlias(client, name)
	if err != nil {
		return err
	}
	if found == nil || *found.TargetKeyId != *key || !strings.HasSuffix(*found.AliasArn, ":"+name) {
		return fmt.Errorf("found %+v", found)
	}
	if _, err := client.DeleteAlias(ctx, &kms.DeleteAliasInput{AliasName: &name}); err != nil {
		return err
	}
	if found, err = findAlias(client, name); err == nil && found != nil {
		err = errors.New("it is still there")
	}
	return err
}

func findGrant(client *kms.Client, key, id *string) (*types.GrantListEntry, error) {
	pages := kms.NewListGrantsPaginator(client, &kms.ListGrantsInput{KeyId: key, Limit: aws.Int32(100)})
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, err
		}
		for _, entry := range page.Grants {
			if *entry.GrantId == *id {
				return &entry, nil
			}
		}
	}
	return nil, nil
}

func grant(client *kms.Client, key *string) error {
	grantee := aws.String("arn:aws:iam::000000000000:root")
	for _, retire := range []bool{false, true} {
		made, err := client.CreateGrant(ctx, &kms.CreateGrantInput{KeyId: key, GranteePrincipal: grantee, RetiringPrincipal: grantee, Name: aws.String("my-grant"),
			Operations:  []types.GrantOperation{types.GrantOperationEncrypt, types.GrantOperationDecrypt, types.GrantOperationGenerateDataKey},
			Constraints: &types.GrantConstraints{EncryptionContextEquals: map[string]string{"Department": "Finance"}}})
		if err != nil {
			return err
		}
		found, err := findGrant(client, key, made.GrantId)
		if err != nil {
			return err
		}
		if found == nil || *found.Name != "my-grant" || *found.GranteePrincipal != *grantee || *found.RetiringPrincipal != *grantee || len(found.Operations) != 3 ||
			found.Constraints.EncryptionContextEquals["Department"] != "Finance" {
			return fmt.Errorf("found %+v", found)
		}
		if retire {
			_, err = client.RetireGrant(ctx, &kms.RetireGrantInput{GrantId: made.GrantId, KeyId: found.KeyId})
		} else {
			_, err = client.RevokeGrant(ctx, &kms.RevokeGrantInput{GrantId: made.GrantId, KeyId: key})
		}
		if err != nil {
			return err
		}
		if found, err = findGrant(client, key, made.GrantId); err != nil || found != nil {
			return fmt.Errorf("after its end found %+v, %w", found, err)
		}
	}
	return nil
}

func externalKey(client *kms.Client) error {
	made, err := client.CreateKey(ctx, &kms.CreateKeyInput{Origin: types.OriginTypeExternal, KeyUsage: types.KeyUsageTypeEncryptDecrypt, Policy: aws.String(keyPolicy)})
	if err != nil {
		return err
	}
	key := made.KeyMetadata.KeyId
	expected := keyState{Usage: "ENCRYPT_DECRYPT", Spec: "SYMMETRIC_DEFAULT", Origin: "EXTERNAL", Tags: map[string]string{}}
	if err := expectKey(client, key, expected); err != nil {
		return err
	}
	given, err := client.GetParametersForImport(ctx, &kms.GetParametersForImportInput{KeyId: key, WrappingAlgorithm: types.AlgorithmSpecRsaesOaepSha256, WrappingKeySpec: types.WrappingKeySpecRsa2048})
	if err != nil {
		return err
	}
	public, err := x509.ParsePKIXPublicKey(given.PublicKey)
	if err != nil {
		return err
	}
	material := make([]byte, 32)
	rand.Read(material)
	encrypted, err := rsa.EncryptOAEP(sha256.New(), rand.Reader, public.(*rsa.PublicKey), material, nil)
	if err != nil {
		return err
	}
	if _, err := client.ImportKeyMaterial(ctx, &kms.ImportKeyMaterialInput{KeyId: key, ImportToken: given.ImportToken, EncryptedKeyMaterial: encrypted,
		ExpirationModel: types.ExpirationModelTypeKeyMaterialDoesNotExpire}); err != nil {
		return err
	}
	expected.Enabled, expected.Expiration = true, "KEY_MATERIAL_DOES_NOT_EXPIRE"
	if err := expectKey(client, key, expected); err != nil {
		return err
	}
	return destroyKey(client, key)
}
