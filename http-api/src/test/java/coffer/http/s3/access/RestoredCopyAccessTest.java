package coffer.http.s3.access;

import static coffer.http.s3.access.AccessScene.OK;
import static coffer.http.s3.access.AccessScene.alice;
import static coffer.http.s3.access.AccessScene.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.http.fakes.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketOriginals;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Identity policies that keep a caller from a bucket keep it from the restored copies too. */
final class RestoredCopyAccessTest {
  private static final Bucket COPY =
      BucketOriginals.in(
          Samples.bucket("copy"),
          BucketOriginals.in(Samples.bucket("between"), Samples.bucket("board")));

  private final AccessScene scene = new AccessScene();

  /** From words such as {@code Deny Resource board/*}. */
  private static String statement(String words) {
    return "'Effect':'%s','Action':'s3:*','%s':'arn:aws:s3:::%s'"
        .formatted((Object[]) words.strip().split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "Allow Resource *, true",
    "Allow Resource *; Deny Resource board/*, false",
    "Allow Resource *; Deny Resource between/*, false",
    "Allow Resource *; Deny Resource boa*, false",
    "Allow Resource *; Deny Resource board/other/*, true",
    "Allow Resource copy/*; Deny Resource board/*, false",
    "Allow NotResource board/*, false",
    "Allow Resource co*, false",
    "Allow Resource board/*, false",
    "Allow Resource copy/*, true",
    "Allow Resource co*; Allow Resource copy/other/*, false",
    "Allow Resource co*; Allow Resource copy/*, true"
  })
  void identityPolicyDecidesUnderAllNames(String statements, boolean reads) {
    scene.buckets.put(COPY);
    var caller =
        alice(
            Stream.of(statements.split(";"))
                .map(RestoredCopyAccessTest::statement)
                .toArray(String[]::new));
    assertEquals(reads, scene.read(caller, "/copy/k").equals(OK));
  }

  @Test
  void policyOfTheCopyGrantsButOverrulesNoDenial() {
    var grant = "'Principal':{'AWS':'arn:aws:iam::000000000000:user/alice'},";
    scene.buckets.put(
        COPY.withPolicy(Optional.of(policy(grant + statement("Allow Resource copy/*")))));
    assertEquals(OK, scene.read(alice(statement("Allow Resource co*")), "/copy/k"));
    assertNotEquals(OK, scene.read(alice(statement("Deny Resource board/*")), "/copy/k"));
  }
}
