package coffer.http.s3.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with policies like those in AWS's guides and in Terraform modules. */
final class PublishedPoliciesTest {
  private static final String BUCKET = "arn:aws:s3:::photos";
  private static final String TO_BUCKET = "'Resource':'arn:aws:s3:::photos'";
  private static final String TO_OBJECTS = "'Resource':'arn:aws:s3:::photos/*'";
  private static final String TO_BOTH =
      "'Resource':['arn:aws:s3:::photos','arn:aws:s3:::photos/*']";

  private static String refusal(Runnable check) {
    try {
      check.run();
      return "";
    } catch (PolicySyntaxException refused) {
      return String.valueOf(refused.getMessage());
    }
  }

  private static PolicyDocument policy(String statement) {
    var json = "{'Version':'2012-10-17','Statement':{" + statement + "}}";
    return PolicyDocument.parse(
        json.replace("TO_BUCKET", TO_BUCKET)
            .replace("TO_OBJECTS", TO_OBJECTS)
            .replace("TO_BOTH", TO_BOTH)
            .replace('\'', '"'));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "everybody reads | 'Effect':'Allow','Principal':'*','Action':'s3:GetObject',TO_OBJECTS",
        "another account | 'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::111122223333:root'},"
            + "'Action':['s3:GetObject','s3:PutObject'],TO_OBJECTS",
        "no plain HTTP | 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'Bool':{'aws:SecureTransport':'false'}}",
        "no old TLS | 'Effect':'Deny','Principal':{'AWS':'*'},'Action':'s3:*',TO_BOTH,"
            + "'Condition':{'NumericLessThan':{'s3:TlsVersion':1.2}}",
        "no unencrypted uploads | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',"
            + "TO_OBJECTS,'Condition':{'Null':{'s3:x-amz-server-side-encryption':'true'}}",
        "SSE-KMS alone | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',TO_OBJECTS,"
            + "'Condition':{'StringNotEquals':{'s3:x-amz-server-side-encryption':'aws:kms'}}",
        "one key alone | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',TO_OBJECTS,"
            + "'Condition':{'StringNotEqualsIfExists':{'s3:x-amz-server-side-encryption"
            + "-aws-kms-key-id':'arn:aws:kms:us-east-1:000000000000:key/1'}}",
        "no SSE-C | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',TO_OBJECTS,"
            + "'Condition':{'Null':{'s3:x-amz-server-side-encryption-customer-algorithm':'false'}}",
        "owner gets control | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',TO_OBJECTS,"
            + "'Condition':{'StringNotEquals':{'s3:x-amz-acl':'bucket-owner-full-control'}}",
        "CloudFront, origin access control | 'Effect':'Allow',"
            + "'Principal':{'Service':'cloudfront.amazonaws.com'},'Action':'s3:GetObject',"
            + "TO_OBJECTS,'Condition':{'StringEquals':{'AWS:SourceArn':"
            + "'arn:aws:cloudfront::111122223333:distribution/E1'}}",
        "CloudFront, origin access identity | 'Effect':'Allow','Principal':{'AWS':"
            + "'arn:aws:iam::cloudfront:user/CloudFront Origin Access Identity E2'},"
            + "'Action':'s3:GetObject',TO_OBJECTS",
        "access logs | 'Effect':'Allow','Principal':{'Service':'logging.s3.amazonaws.com'},"
            + "'Action':'s3:PutObject',TO_OBJECTS,'Condition':{"
            + "'ArnLike':{'aws:SourceArn':'arn:aws:s3:::photos'},"
            + "'StringEquals':{'aws:SourceAccount':'111122223333'}}",
        "load balancer logs | 'Effect':'Allow',"
            + "'Principal':{'Service':'delivery.logs.amazonaws.com'},'Action':'s3:PutObject',"
            + "TO_OBJECTS,'Condition':{'StringEquals':{'s3:x-amz-acl':'bucket-owner-full-control'}}",
        "CloudTrail | 'Effect':'Allow','Principal':{'Service':'cloudtrail.amazonaws.com'},"
            + "'Action':'s3:GetBucketAcl',TO_BUCKET",
        "one organization | 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'StringNotEqualsIfExists':{'aws:PrincipalOrgID':'o-1'},"
            + "'BoolIfExists':{'aws:PrincipalIsAWSService':'false'}}",
        "some addresses | 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'NotIpAddress':{'aws:SourceIp':['192.0.2.0/24','2001:db8::/32']},"
            + "'Bool':{'aws:ViaAWSService':'false'}}",
        "one VPC endpoint | 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'StringNotEquals':{'aws:SourceVpce':'vpce-1'}}",
        "all but one | 'Effect':'Deny','NotPrincipal':{'AWS':"
            + "['arn:aws:iam::111122223333:user/bob','arn:aws:iam::111122223333:root']},"
            + "'Action':'s3:*',TO_BOTH",
        "all but reading | 'Effect':'Deny','Principal':'*','NotAction':['s3:Get*','s3:List*'],"
            + "TO_BOTH",
        "MFA to delete | 'Effect':'Deny','Principal':'*','Action':'s3:DeleteObject',TO_OBJECTS,"
            + "'Condition':{'Null':{'aws:MultiFactorAuthAge':true}}",
        "listing a folder | 'Effect':'Allow','Principal':{'AWS':'111122223333'},"
            + "'Action':'s3:ListBucket',TO_BUCKET,'Condition':{'StringLike':{'s3:prefix':'a/*'},"
            + "'NumericLessThanEquals':{'s3:max-keys':'10'}}",
        "objects with a tag | 'Effect':'Allow','Principal':{'AWS':'111122223333'},"
            + "'Action':['s3:GetObject','s3:GetObjectVersion'],TO_OBJECTS,"
            + "'Condition':{'StringEquals':{'s3:ExistingObjectTag/class':'public'}}",
        "young signatures | 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'NumericGreaterThan':{'s3:signatureAge':600000}}",
        "conditional writes | 'Effect':'Deny','Principal':'*','Action':'s3:PutObject',TO_OBJECTS,"
            + "'Condition':{'Null':{'s3:if-none-match':'true'},"
            + "'Bool':{'s3:ObjectCreationOperation':'true'}}",
        "a role of another account | 'Effect':'Allow','Principal':{'AWS':"
            + "'arn:aws:iam::111122223333:role/service-role/replication'},"
            + "'Action':['s3:ReplicateObject','s3:ReplicateDelete','s3:ReplicateTags'],TO_OBJECTS"
      })
  void publishedBucketPoliciesAreAccepted(String name, String statement) {
    assertEquals("", refusal(() -> BucketPolicies.check(policy(statement), BUCKET, false)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Policy has invalid action: s3:GetObjct | "
            + "'Effect':'Deny','Principal':'*','Action':'s3:GetObjct',TO_OBJECTS",
        "Policy has invalid action: s3:Read* | "
            + "'Effect':'Deny','Principal':'*','Action':['s3:GetObject','s3:Read*'],TO_OBJECTS",
        "Policy has invalid action: s3:GetObjct | "
            + "'Effect':'Deny','Principal':'*','NotAction':'s3:GetObjct',TO_OBJECTS",
        "Policy has invalid action: kms:Decrypt | "
            + "'Effect':'Deny','Principal':'*','Action':'kms:Decrypt',TO_OBJECTS",
        "Policy has invalid resource: arn:aws:s3:::other/* | 'Effect':'Allow','Principal':'*',"
            + "'Action':'s3:GetObject','Resource':'arn:aws:s3:::other/*'",
        "Policy has invalid resource: arn:aws:s3:::photos2 | 'Effect':'Allow','Principal':'*',"
            + "'Action':'s3:ListBucket','Resource':'arn:aws:s3:::photos2'",
        "Action does not apply to any resource(s) in statement: s3:GetObject | "
            + "'Effect':'Deny','Principal':'*','Action':'s3:GetObject',TO_BUCKET",
        "Action does not apply to any resource(s) in statement: s3:ListBucket | "
            + "'Effect':'Allow','Principal':'*','Action':['s3:ListBucket','s3:GetObject'],TO_OBJECTS",
        "Policy has an invalid condition key: s3:prefx | 'Effect':'Deny','Principal':'*',"
            + "'Action':'s3:ListBucket',TO_BUCKET,'Condition':{'StringEquals':{'s3:prefx':'a'}}",
        "Policy has an invalid condition key: aws:sourceipaddress | 'Effect':'Deny',"
            + "'Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'IpAddress':{'aws:SourceIpAddress':'192.0.2.1'}}",
        "Policy has an invalid condition key: sourceip | 'Effect':'Deny',"
            + "'Principal':'*','Action':'s3:*',TO_BOTH,'Condition':{'StringEquals':{'SourceIp':'a'}}",
        "Conditions do not apply to combination of actions and resources in statement: s3:GetObject"
            + " | 'Effect':'Allow','Principal':'*','Action':'s3:GetObject',TO_OBJECTS,"
            + "'Condition':{'StringLike':{'s3:prefix':'a/*'}}",
        "Invalid Condition type : NumericEquals cannot compare: aws:principaltype |"
            + " 'Effect':'Deny','Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'NumericEquals':{'aws:PrincipalType':'1'}}",
        "Condition aws:sourceip can never have the value: 10.0.0.0/8 | 'Effect':'Deny',"
            + "'Principal':'*','Action':'s3:*',TO_BOTH,"
            + "'Condition':{'StringEquals':{'aws:SourceIp':'10.0.0.0/8'}}",
        "Invalid principal in policy: arn:aws:iam::000000000000:group/staff | 'Effect':'Deny',"
            + "'Principal':{'AWS':'arn:aws:iam::000000000000:group/staff'},"
            + "'Action':'s3:GetObject',TO_OBJECTS",
        "Invalid principal in policy: cloudfront | 'Effect':'Allow',"
            + "'Principal':{'Service':'cloudfront'},'Action':'s3:GetObject',TO_OBJECTS",
        "Invalid principal in policy: alice |"
            + " 'Effect':'Allow','Principal':{'CanonicalUser':'alice'},"
            + "'Action':'s3:GetObject',TO_OBJECTS",
        "Missing required field Principal | 'Effect':'Allow','Action':'s3:GetObject',TO_OBJECTS"
      })
  void invalidBucketPoliciesAreRejected(String refusal, String statement) {
    assertEquals(refusal, refusal(() -> BucketPolicies.check(policy(statement), BUCKET, false)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "administrator | 'Effect':'Allow','Action':'*','Resource':'*'",
        "AmazonS3FullAccess | 'Effect':'Allow','Action':['s3:*','s3-object-lambda:*'],"
            + "'Resource':'*'",
        "all buckets | 'Effect':'Allow','Action':['s3:ListAllMyBuckets','s3:GetBucketLocation'],"
            + "'Resource':'arn:aws:s3:::*'",
        "one bucket, carelessly | 'Effect':'Allow','Action':['s3:ListBucket','s3:GetObject'],"
            + "'Resource':'arn:aws:s3:::photos/*'",
        "other services | 'Effect':'Allow','Action':['ec2:*','logs:PutLogEvents'],'Resource':'*',"
            + "'Condition':{'StringEquals':{'ec2:Region':'us-east-1'}}",
        "regions | 'Effect':'Deny','NotAction':['iam:*','sts:*'],'Resource':'*',"
            + "'Condition':{'StringNotEquals':{'aws:RequestedRegion':['us-east-1']}}",
        "keys with a tag | 'Effect':'Allow','Action':['kms:Encrypt','kms:Decrypt'],"
            + "'Resource':'arn:aws:kms:*:000000000000:key/*',"
            + "'Condition':{'StringEquals':{'aws:ResourceTag/team':'a'}}",
        "sessions that read | 'Effect':'Allow','Action':'s3express:CreateSession','Resource':'*',"
            + "'Condition':{'StringEquals':{'s3express:SessionMode':'ReadOnly'}}",
        "a consumer | 'Effect':'Allow','Action':['sqs:Get*','SQS:DeleteMessage',"
            + "'sqs:DeleteMessageBatch'],'Resource':'arn:aws:sqs:us-east-1:000000000000:a'",
        "a role | 'Effect':'Allow','Action':'sts:AssumeRole','Resource':"
            + "'arn:aws:iam::111122223333:role/a'"
      })
  void publishedUserPoliciesAreAccepted(String name, String statement) {
    assertEquals("", refusal(() -> UserPolicies.check(policy(statement))));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Policy has invalid action: s3:PutObjects | "
            + "'Effect':'Deny','Action':'s3:PutObjects','Resource':'*'",
        "Policy has invalid action: sqs:RecieveMessage | "
            + "'Effect':'Allow','Action':'sqs:RecieveMessage','Resource':'*'",
        "Action does not apply to any resource(s) in statement: sqs:DeleteMessageBatch | "
            + "'Effect':'Deny','Action':'sqs:DeleteMessageBatch','Resource':'*'",
        "Policy has invalid action: s3expres:CreateSession | "
            + "'Effect':'Deny','Action':'s3expres:CreateSession','Resource':'*'",
        "Action does not apply to any resource(s) in statement: s3:GetObject | "
            + "'Effect':'Deny','Action':'s3:GetObject',TO_BUCKET",
        "Action does not apply to any resource(s) in statement: kms:Decrypt | 'Effect':'Deny',"
            + "'Action':'kms:Decrypt','Resource':'arn:aws:kms:us-east-1:000000000000:alias/a'",
        "Policy has an invalid condition key: kms:viaservce | 'Effect':'Deny','Action':'*',"
            + "'Resource':'*','Condition':{'StringEquals':{'kms:ViaServce':'a'}}",
        "Policy has a condition key that is not supported here: kms:trailingdayswithoutkeyusage | "
            + "'Effect':'Deny','Action':'kms:DisableKey','Resource':'*',"
            + "'Condition':{'NumericLessThan':{'kms:TrailingDaysWithoutKeyUsage':90}}",
        "Conditions do not apply to combination of actions and resources in statement:"
            + " s3:DeleteObject | 'Effect':'Deny','Action':['s3:GetObject','s3:DeleteObject'],"
            + "'Resource':'*','Condition':{'StringEquals':{'s3:ExistingObjectTag/a':'b'}}",
        "Policy document should not specify a principal. | "
            + "'Effect':'Allow','Principal':'*','Action':'s3:*','Resource':'*'"
      })
  void invalidUserPoliciesAreRejected(String refusal, String statement) {
    assertEquals(refusal, refusal(() -> UserPolicies.check(policy(statement))));
  }
}
