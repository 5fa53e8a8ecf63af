package coffer.http.wire;

import static coffer.http.fakes.Refusals.refusalOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class XmlBodiesTest {
  private static final Map<String, XmlSchema> BODIES =
      Stream.of(
              XmlBodies.ACL,
              XmlBodies.COMPLETE_UPLOAD,
              XmlBodies.CORS,
              XmlBodies.CREATE_BUCKET,
              XmlBodies.DELETE,
              XmlBodies.ENCRYPTION,
              XmlBodies.LIFECYCLE,
              XmlBodies.OWNERSHIP,
              XmlBodies.PUBLIC_ACCESS_BLOCK,
              XmlBodies.TAGGING,
              XmlBodies.VERSIONING)
          .collect(Collectors.toMap(XmlSchema::name, Function.identity()));

  private static XmlSchema schema(String name) {
    return Objects.requireNonNull(BODIES.get(name), name);
  }

  private static XmlElement read(String body) {
    var root = body.replaceFirst("(?s)^\\s*(<\\?.*?\\?>)?\\s*<(\\w+:)?(\\w+).*", "$3");
    return schema(root).read(body.getBytes(StandardCharsets.UTF_8));
  }

  /** Documents as written by SDKs, the AWS CLI, Terraform, rclone and s3cmd. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "<CreateBucketConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
            + "<LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>",
        "<CreateBucketConfiguration><Tags><Tag><Key>a</Key><Value/></Tag></Tags>"
            + "</CreateBucketConfiguration>",
        "<VersioningConfiguration><MfaDelete>Disabled</MfaDelete>"
            + "<Status>Enabled</Status></VersioningConfiguration>",
        "<x:Tagging xmlns:x='http://s3.amazonaws.com/doc/2006-03-01/'>\n  <x:TagSet>\n"
            + "  <x:Tag><x:Value>b</x:Value><x:Key>a</x:Key></x:Tag></x:TagSet>\n</x:Tagging>",
        "<Tagging><TagSet/></Tagging>",
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<AccessControlPolicy><Owner><ID>o</ID>"
            + "<DisplayName/></Owner><AccessControlList><Grant><Grantee"
            + " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"CanonicalUser\">"
            + "<ID>o</ID></Grantee><Permission>FULL_CONTROL</Permission></Grant>"
            + "</AccessControlList></AccessControlPolicy>",
        "<LifecycleConfiguration><Rule><ID>a</ID><Prefix/><Status> Enabled </Status><Expiration>"
            + "<Days> 3 </Days></Expiration></Rule></LifecycleConfiguration>",
        "<LifecycleConfiguration><Rule><Filter><Prefix></Prefix></Filter><Status>Enabled</Status>"
            + "<Transition><StorageClass>GLACIER</StorageClass><Days>0</Days></Transition></Rule>"
            + "</LifecycleConfiguration>",
        "<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>a"
            + "</AllowedOrigin><AllowedMethod>PUT</AllowedMethod></CORSRule></CORSConfiguration>",
        "<Delete><Quiet>true</Quiet><Object><Key> a </Key><VersionId/></Object></Delete>",
        "<CompleteMultipartUpload><Part><ETag>\"e\"</ETag><PartNumber>1</PartNumber>"
            + "<ChecksumXXHASH128>x</ChecksumXXHASH128></Part></CompleteMultipartUpload>",
        "<ServerSideEncryptionConfiguration><Rule><BucketKeyEnabled>true</BucketKeyEnabled>"
            + "<ApplyServerSideEncryptionByDefault><KMSMasterKeyID></KMSMasterKeyID>"
            + "<SSEAlgorithm>AES256</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule>"
            + "</ServerSideEncryptionConfiguration>",
        "<PublicAccessBlockConfiguration><BlockPublicAcls>TRUE</BlockPublicAcls>"
            + "</PublicAccessBlockConfiguration>",
        "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule>"
            + "</OwnershipControls>"
      })
  void acceptsDocumentsOfCommonClients(String body) {
    assertTrue(!read(body).name().isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<Tagging><TagSet/><TagSet/></Tagging> | Tagging has more than one TagSet",
        "<Tagging><Tag><Key>a</Key><Value>b</Value></Tag></Tagging> | Tagging has no element Tag",
        "<Tagging>a<TagSet/></Tagging> | Tagging holds elements, not text",
        "<Tagging version='1'><TagSet/></Tagging> | Tagging has no attribute version",
        "<VersioningConfiguration><Status><a/></Status></VersioningConfiguration>"
            + " | Status holds text, not a",
        "<VersioningConfiguration><Status>enabled</Status></VersioningConfiguration>"
            + " | Status is 'enabled' and not one of Enabled, Suspended",
        "<VersioningConfiguration><MfaDelte>Enabled</MfaDelte></VersioningConfiguration>"
            + " | VersioningConfiguration has no element MfaDelte",
        "<PublicAccessBlockConfiguration><BlockPublicAcl>true</BlockPublicAcl>"
            + "</PublicAccessBlockConfiguration>"
            + " | PublicAccessBlockConfiguration has no element BlockPublicAcl",
        "<Delete><Quiet>TRUE</Quiet><Object><Key>a</Key></Object></Delete>"
            + " | Quiet is 'TRUE' and not true or false",
        "<Delete><Quiet>true</Quiet></Delete> | Delete lacks Object",
        "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule>"
            + "<Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule></OwnershipControls>"
            + " | OwnershipControls has more than one Rule",
        "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin>"
            + "<AllowedMethod>GET</AllowedMethod><MaxAgeSeconds>1.5</MaxAgeSeconds></CORSRule>"
            + "</CORSConfiguration> | MaxAgeSeconds is '1.5' and not a whole number",
        "<Tagging><TagSet> | it is not well-formed at line 1, column 18",
        "<!DOCTYPE a><Tagging><TagSet/></Tagging>"
            + " | it has a document type or an entity of its own"
      })
  void errorNamesInvalidElement(String body, String cause) {
    var refused =
        refusalOf(
            () ->
                schema(
                        BODIES.keySet().stream()
                            .filter(name -> body.contains("<" + name))
                            .findFirst()
                            .orElseThrow())
                    .read(body.getBytes(StandardCharsets.UTF_8)));
    assertEquals(S3Error.MalformedXML, refused.error());
    assertEquals(S3Error.MalformedXML.message() + ": " + cause, refused.getMessage());
  }

  @Test
  void longNameIsTruncated() {
    var name = "a".repeat(1000);
    var refused = refusalOf(() -> read("<Tagging><" + name + "/></Tagging>"));
    assertTrue(String.valueOf(refused.getMessage()).length() < 300);
  }

  @Test
  void trimsValuesExceptStrings() {
    var read = read("<Delete><Quiet> 1 </Quiet><Object><Key> a </Key></Object></Delete>");
    assertEquals(Optional.of("true"), read.childText("Quiet"));
    assertEquals(
        List.of(Optional.of(" a ")),
        read.children("Object").stream().map(object -> object.childText("Key")).toList());
  }
}
