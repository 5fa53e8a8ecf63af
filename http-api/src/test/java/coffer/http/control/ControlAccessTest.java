package coffer.http.control;

import static coffer.http.s3.access.AccessScene.OK;
import static coffer.http.s3.access.AccessScene.OPEN;
import static coffer.http.s3.access.AccessScene.alice;
import static coffer.http.s3.access.AccessScene.denial;
import static coffer.http.s3.access.AccessScene.policy;
import static coffer.http.s3.access.AccessScene.statement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Caller;
import coffer.http.error.S3Error;
import coffer.http.fakes.Samples;
import coffer.http.s3.access.AccessScene;
import coffer.http.wire.Entity;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The authorization of the calls of S3 Control. */
final class ControlAccessTest {
  private static final Bucket BUCKET = Samples.bucket(Samples.GENERAL);
  private static final String POINT = "arn:aws:s3:us-east-1:000000000000:accesspoint/point";
  private static final String ALL = statement("Allow", "s3:*", "");

  private final AccessScene scene = new AccessScene();

  private String answer(Caller caller, String name, String subject, String query, String members) {
    var operation =
        ControlOperations.of(
                scene.points,
                scene.buckets,
                scene.access,
                Optional.empty(),
                "us-east-1",
                Clock.systemUTC(),
                new SecureRandom())
            .stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow();
    var body =
        ("<" + name + "Request>" + members + "</" + name + "Request>")
            .getBytes(StandardCharsets.UTF_8);
    var plain = Samples.call(caller, operation.method(), "/" + query, Map.of());
    var call =
        plain.with(
            plain
                .request()
                .with(OptionalLong.of(body.length), new Entity.Whole(ByteString.fromArray(body))));
    return AccessScene.answer(
        () ->
            operation
                .handler()
                .handle(new ControlCall(call, subject))
                .toCompletableFuture()
                .join());
  }

  private static String tags(String key) {
    return "<Tags><Tag><Key>" + key + "</Key><Value>x</Value></Tag></Tags>";
  }

  @Test
  void bucketBlocksPublicPoliciesOfItsAccessPoints() {
    scene.point(BUCKET.withPublicAccessBlock(Optional.of(PublicAccessBlock.ALL)), OPEN, null);
    var open =
        "<Policy>"
            + policy(
                "'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'"
                    + POINT
                    + "/object/*'")
            + "</Policy>";
    assertEquals(
        denial(
            "s3:PutAccessPointPolicy",
            POINT,
            "because public policies are prevented by the BlockPublicPolicy setting in S3 Block"
                + " Public Access."),
        answer(alice(ALL), "PutAccessPointPolicy", "point", "", open));
    scene.buckets.put(BUCKET);
    assertEquals(OK, answer(alice(ALL), "PutAccessPointPolicy", "point", "", open));
  }

  @ParameterizedTest
  @ValueSource(strings = {POINT, "arn:aws:s3:::general"})
  void policiesSeeTheTagsThatChange(String arn) {
    scene.point(BUCKET, OPEN, null);
    var caller =
        alice(
            ALL,
            statement(
                "Deny", "s3:*agResource", "'ForAnyValue:StringEquals':{'aws:TagKeys':'team'}"));
    assertEquals(OK, answer(caller, "TagResource", arn, "", tags("note")));
    assertEquals(OK, answer(caller, "UntagResource", arn, "?tagKeys=note", ""));
    var reason = "with an explicit deny in an identity-based policy";
    assertEquals(
        denial("s3:TagResource", arn, reason),
        answer(caller, "TagResource", arn, "", tags("team")));
    assertEquals(
        denial("s3:UntagResource", arn, reason),
        answer(caller, "UntagResource", arn, "?tagKeys=team", ""));
    assertTrue(answer(caller, "UntagResource", arn, "", "").contains("tagKeys"));
    assertEquals(
        S3Error.NoSuchResource.message(), answer(caller, "ListTagsForResource", arn + "x", "", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws:ResourceTag/team", "s3:AccessPointTag/team"})
  void policiesSeeTheTagsOfTheAccessPoint(String key) {
    scene.point(BUCKET, OPEN, null);
    var caller = alice(ALL, statement("Deny", "s3:*", "'StringEquals':{'" + key + "':'red'}"));
    assertNotEquals(OK, answer(caller, "DeleteAccessPoint", "point", "", ""));
    assertEquals(OK, answer(alice(ALL), "DeleteAccessPoint", "point", "", ""));
  }

  @Test
  void policiesSeeTheNetworkOriginOfANewAccessPoint() {
    scene.buckets.put(BUCKET);
    var caller =
        alice(
            ALL,
            statement(
                "Deny",
                "s3:CreateAccessPoint",
                "'StringEquals':{'s3:AccessPointNetworkOrigin':'Internet'}"));
    assertNotEquals(
        OK, answer(caller, "CreateAccessPoint", "point", "", "<Bucket>general</Bucket>"));
  }

  @Test
  void tagsOfANewAccessPointNeedTheirPermission() {
    scene.buckets.put(BUCKET);
    var caller = alice(statement("Allow", "s3:CreateAccessPoint", ""));
    var bucket = "<Bucket>general</Bucket>";
    assertTrue(
        answer(caller, "CreateAccessPoint", "point", "", bucket + tags("team"))
            .contains("s3:TagResource"));
    assertEquals(OK, answer(caller, "CreateAccessPoint", "point", "", bucket));
  }
}
