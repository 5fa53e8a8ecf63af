package coffer.http.s3.routing;

import static coffer.http.s3.routing.SignatureKind.VERSION_2_HEADER;
import static coffer.http.s3.routing.SignatureKind.VERSION_2_LINK;
import static coffer.http.s3.routing.SignatureKind.VERSION_4_LINK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Authentication;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.wire.S3Request;
import coffer.http.wire.parameter.ParameterTable;
import coffer.store.identity.ConfiguredIdentities;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A signed request does only what it was signed for: for each route of the router, a parameter or
 * header that is added, removed or changed after signing is refused or has no effect.
 */
final class SignedRoutesTest {
  /**
   * Standard headers that the sender chooses like the body, unless the signature lists them, which
   * only Version 4 can. Browsers add them to links, and AWS accepts that. They describe the body or
   * narrow the request, and reach no other object.
   */
  private static final Set<String> OF_SENDER =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-length",
          "content-md5",
          "content-type",
          "expires",
          "if-match",
          "if-modified-since",
          "if-none-match",
          "if-unmodified-since",
          "range");

  private static final Set<String> OF_LISTINGS =
      Set.of(
          "?bucket-region",
          "?continuation-token",
          "?delimiter",
          "?encoding-type",
          "?fetch-owner",
          "?id",
          "?key-marker",
          "?list-type",
          "?marker",
          "?max-buckets",
          "?max-directory-buckets",
          "?max-keys",
          "?max-parts",
          "?max-uploads",
          "?part-number-marker",
          "?prefix",
          "?start-after",
          "?upload-id-marker",
          "?version-id-marker");

  /** Stands for the parameters of Coffer's own operations, which the table does not list. */
  private static final String OWN_PARAMETER = "?own";

  private static final Clock CLOCK = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
  private static final Router ROUTER = new Router(Tables.WITHOUT_STORES);
  private static final List<Route> ROUTES =
      Tables.WITHOUT_STORES.stream()
          .filter(route -> route.support() != Route.Support.UNSUPPORTED)
          .toList();
  private static final Set<String> SELECTORS =
      Stream.concat(ROUTES.stream().map(Route::subresource), Stream.of("list-type"))
          .map(name -> "?" + name)
          .collect(Collectors.toSet());
  private static final Set<String> NAMES = names();

  private static final Set<String> OWN_SUBRESOURCES =
      Set.of(
          "events",
          "import",
          "quota",
          "replica",
          "replication-resync",
          "replication-status",
          "sessions");

  private final Authentication authentication =
      new Authentication(
          new ConfiguredIdentities(
              List.of(
                  new ConfiguredIdentities.Account(
                      Samples.ACCOUNT,
                      List.of(
                          new ConfiguredIdentities.Credentials(
                              SignatureKind.KEY_ID, SignatureKind.SECRET)),
                      List.of()))),
          new SessionTickets(new byte[32], new SecureRandom(), CLOCK),
          new SigV4Verifier("us-east-1", CLOCK),
          true);

  /** The operation of a request, and all that its handler sees. */
  private record Effect(String operation, Optional<String> key, Map<String, String> parts) {}

  /** All subresources of the router, and all headers and parameters of its operations. */
  private static Set<String> names() {
    var names = new TreeSet<>(Set.of("x-coffer-own", "x-amz-replication-status"));
    ROUTES.forEach(route -> names.addAll(Draft.of(route).parts().keySet()));
    names.remove("host");
    for (var row : ParameterTable.read("s3").values()) {
      row.forEach(name -> names.add(name.replace("!", "").replaceFirst("-$", "-a")));
    }
    return names;
  }

  private static Effect effect(S3Call call) {
    var route = ROUTER.route(call.request(), "s3");
    var seen = S3Parameters.narrow(route.operation(), call).request();
    var parts = new TreeMap<>(seen.headers().startingWith(""));
    seen.query().parameters().forEach(one -> parts.put("?" + one.name(), one.value()));
    parts.keySet().removeIf(name -> !NAMES.contains(name) && !name.equals(OWN_PARAMETER));
    // The others of these mean nothing to this operation, or the router would have chosen another.
    var own = Draft.of(route).parts();
    parts.keySet().removeIf(name -> SELECTORS.contains(name) && !own.containsKey(name));
    return new Effect(route.operation(), seen.key(), parts);
  }

  /** The effect of a request; empty if it is refused. */
  private static Optional<Effect> effect(Draft draft, Function<S3Request, S3Call> admission) {
    try {
      return Optional.of(effect(admission.apply(draft.request())));
    } catch (S3Exception refused) {
      return Optional.empty();
    }
  }

  private static S3Call unverified(S3Request request) {
    return new S3Call(request, Samples.root(), new PayloadSigning.Unsigned());
  }

  /** The changes of a route's signed request that take effect. */
  private static List<String> gaps(
      Route route, SignatureKind kind, Function<S3Request, S3Call> admission) {
    var gaps = new ArrayList<String>();
    var names = new TreeSet<>(NAMES);
    if (OWN_SUBRESOURCES.contains(route.subresource())) {
      names.add(OWN_PARAMETER);
    }
    var plain = Draft.of(route);
    var signedPlain = kind.sign(plain);
    for (var name : names) {
      var with = plain.parts().containsKey(name) ? plain : plain.with(name, "2");
      var signedWith = kind.sign(with);
      if (!isLeftToSender(kind, name, true)
          && differs(plain, signedPlain.with(name, with.parts().get(name)), admission)) {
        gaps.add(route.operation() + " with " + name);
      }
      if (isLeftToSender(kind, name, false)) {
        continue;
      }
      if (differs(with, signedWith.with(name, "3"), admission)) {
        gaps.add(route.operation() + " with another " + name);
      }
      if (differs(with, signedWith.without(name), admission) && !neverWorks(kind, name)) {
        gaps.add(route.operation() + " without " + name);
      }
    }
    return gaps;
  }

  /** Whether a request is accepted, and does something else than its signer meant. */
  private static boolean differs(Draft meant, Draft sent, Function<S3Request, S3Call> admission) {
    var actual = effect(sent, admission);
    return actual.isPresent()
        && effect(meant, SignedRoutesTest::unverified)
            .filter(of -> !of.equals(actual.get()))
            .isPresent();
  }

  private static boolean isLeftToSender(SignatureKind kind, String name, boolean added) {
    // Version 2 cannot sign the scope of a listing. Its links are refused for that reason, but a
    // client that holds the secret sends its own request.
    if (kind == VERSION_2_HEADER && OF_LISTINGS.contains(name)) {
      return true;
    }
    boolean signedByVersion2 = name.equals("content-md5") || name.equals("content-type");
    return OF_SENDER.contains(name) && (kind.isVersion2() ? !signedByVersion2 : added);
  }

  /**
   * With these, a signature of version 2 is refused as it stands. Without them, it is the very
   * signature of another request, which no server can tell apart.
   */
  private static boolean neverWorks(SignatureKind kind, String name) {
    return kind.isVersion2()
        && (OWN_SUBRESOURCES.contains(name.substring(1))
            || Set.of("x-coffer-own", "?max-parts", "?part-number-marker").contains(name));
  }

  @ParameterizedTest
  @EnumSource
  void changeAfterSigningIsRefusedOrHasNoEffect(SignatureKind kind) {
    var gaps = new ArrayList<String>();
    ROUTES.forEach(route -> gaps.addAll(gaps(route, kind, authentication::authenticate)));
    assertEquals(List.of(), gaps);
  }

  @Test
  void changesAreFoundIfNothingIsVerified() {
    var put = ROUTES.stream().filter(route -> route.operation().equals("PutObject")).findFirst();
    assertTrue(
        gaps(put.orElseThrow(), VERSION_4_LINK, SignedRoutesTest::unverified)
            .containsAll(
                List.of(
                    "PutObject with ?replica",
                    "PutObject without x-amz-acl",
                    "PutObject with another x-amz-tagging")));
  }

  /** The operations whose unchanged requests are refused. */
  private Set<String> refused(SignatureKind kind) {
    return ROUTES.stream()
        .filter(route -> effect(kind.sign(Draft.of(route)), authentication::authenticate).isEmpty())
        .map(Route::operation)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @ParameterizedTest
  @EnumSource(names = {"VERSION_4_HEADER", "VERSION_4_LINK"})
  void version4SignsEachRoute(SignatureKind kind) {
    assertEquals(Set.of(), refused(kind));
  }

  @Test
  void version2SignsTheRoutesOfS3AndNoOthers() {
    var expected = new TreeSet<String>();
    for (var route : ROUTES) {
      boolean own = OWN_SUBRESOURCES.contains(route.subresource());
      assertFalse(own && SigV2Request.signs(route.subresource()), route.operation());
      if (own || Draft.of(route).path().contains(Samples.DIRECTORY)) {
        expected.add(route.operation());
      }
    }
    assertEquals(expected, refused(VERSION_2_HEADER));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GetObject",
        "HeadObject",
        "PutObject",
        "DeleteObject",
        "CopyObject",
        "HeadBucket",
        "GetObjectTagging",
        "CreateMultipartUpload",
        "UploadPart",
        "ListParts",
        "CompleteMultipartUpload",
        "AbortMultipartUpload"
      })
  void ordinaryLinksOfVersion2Work(String operation) {
    assertTrue(ROUTES.stream().anyMatch(route -> route.operation().equals(operation)));
    assertFalse(refused(VERSION_2_LINK).contains(operation));
  }

  private static Draft object(String method) {
    return new Draft(method, "/general/key", Map.of("host", "127.0.0.1"));
  }

  private String refusal(Draft draft) {
    return assertThrows(
            S3Exception.class, () -> effect(authentication.authenticate(draft.request())))
        .error()
        .code();
  }

  @Test
  void signedPartCannotBeHiddenInAnother() {
    var name = "?response-content-disposition";
    var read = VERSION_2_LINK.sign(object("GET").with(name, "a&b").with("?versionId", "1"));
    assertTrue(effect(read, authentication::authenticate).isPresent());
    var rest = read.without("?versionId");
    assertEquals("InvalidRequest", refusal(rest.with(name, "a&b&versionId=1")));
    assertEquals("InvalidRequest", refusal(rest.without(name).with(name + "=a&b&versionId", "1")));

    var write =
        VERSION_2_LINK
            .sign(object("PUT").with("x-amz-meta-a", "1").with("x-amz-tagging", "b"))
            .without("x-amz-meta-a")
            .without("x-amz-tagging");
    assertEquals("InvalidRequest", refusal(write.with("?x-amz-meta-a", "1\nx-amz-tagging:b")));
    assertEquals("InvalidRequest", refusal(write.with("?x-amz-meta-a:1\nx-amz-tagging", "b")));
  }

  @Test
  void userAgentDoesNotChangeTheKeyOfALink() {
    var path = "/" + Samples.DIRECTORY + "//key";
    var link = VERSION_4_LINK.sign(new Draft("GET", path, Map.of("host", "127.0.0.1")));
    assertEquals(
        Optional.of("/key"),
        effect(link.with("user-agent", "aws-sdk-js/3.999.0"), authentication::authenticate)
            .flatMap(Effect::key));
  }
}
