package coffer.http.iam;

import static coffer.http.fakes.Samples.ACCOUNT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.auth.SessionEncryption;
import coffer.http.auth.SessionTicket;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.Samples;
import coffer.http.fakes.Signer;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.IamService;
import coffer.kms.ring.MemoryKeyRing;
import coffer.leniency.Strictness;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.KeyUses;
import coffer.store.identity.ReplicatedIdentities;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/** IAM and STS for two accounts, called by signed requests without sockets. */
final class TwoAccounts {
  static final String OTHER = "111111111111";
  static final Keys ROOT = new Keys("AKIDROOT", "root-secret", "");
  static final Keys OTHER_ROOT = new Keys("AKIDOTHER", "other-secret", "");
  static final Keys NOBODY = new Keys("", "", "");
  static final String ALL = "{'Effect':'Allow','Action':'*','Resource':'*'}";

  private static final String REGION = "us-east-1";
  private static final Clock CLOCK = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<JsonNode> audited = new ArrayList<>();
  private final SessionTickets tickets =
      new SessionTickets(new byte[32], new SecureRandom(), CLOCK);
  private final Authentication authentication;
  private final QueryEndpoint endpoint;
  private int names;

  /** The mode of later calls. */
  Strictness strictness = Strictness.LENIENT;

  /** Credentials; the token is empty if they are not temporary. */
  record Keys(String id, String secret, String token) {}

  /** The result of an operation, or its error. */
  record Answer(JsonNode json) {
    String text(String member) {
      assertTrue(json.findPath("Error").isMissingNode(), json::toString);
      return json.findPath(member).asText();
    }

    Keys keys() {
      return new Keys(text("AccessKeyId"), text("SecretAccessKey"), text("SessionToken"));
    }

    void refused(String code, String cause) {
      assertEquals(code, json.findPath("Code").asText(), json::toString);
      assertTrue(json.findPath("Message").asText().contains(cause), json::toString);
    }
  }

  TwoAccounts() {
    this(Optional.empty());
  }

  TwoAccounts(Optional<SignOnSettings> signOn) {
    IamService iam = EmptyServices.iam(CLOCK, ACCOUNT, OTHER);
    var identities =
        new ReplicatedIdentities(
            new ConfiguredIdentities(List.of(account(ACCOUNT, ROOT), account(OTHER, OTHER_ROOT))),
            iam,
            new KeyUses(new MemoryKeyRing(), iam.directory(), CLOCK, REGION));
    authentication =
        new Authentication(identities, tickets, new SigV4Verifier(REGION, CLOCK), false);
    endpoint =
        new QueryEndpoint(
            authentication,
            iam,
            new StsOperations(iam, tickets.temporary(), CLOCK, REGION, identities, signOn),
            new AuditRecords(record -> audited.add(JSON.valueToTree(record)), CLOCK, REGION));
  }

  private static Account account(String id, Keys root) {
    return new Account(id, List.of(new Credentials(root.id(), root.secret())), List.of());
  }

  /** A policy of statements with single quotes. */
  static String policy(String... statements) {
    return "{'Version':'2012-10-17','Statement':[%s]}"
        .formatted(String.join(",", statements))
        .replace('\'', '"');
  }

  /** A statement that denies everything under a condition of StringEquals. */
  static String denyIf(String key, String value) {
    return "{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'StringEquals':{'%s':'%s'}}}"
        .formatted(key, value);
  }

  /** The parameter Tags, from {@code KEY=VALUE}. */
  static String tags(String... tags) {
    var form = new ArrayList<String>();
    for (int at = 0; at < tags.length; at++) {
      var tag = tags[at].split("=", 2);
      form.add("Tags.member.%d.Key=%s&Tags.member.%1$d.Value=%s".formatted(at + 1, tag[0], tag[1]));
    }
    return String.join("&", form);
  }

  /** Creates a user with one inline policy. */
  Keys user(Keys root, String name, String policy, String... more) {
    iam(root, "CreateUser", "UserName=" + name, String.join("&", more)).text("Arn");
    iam(root, "PutUserPolicy", "UserName=" + name, "PolicyName=p", "PolicyDocument=" + policy)
        .text("RequestId");
    return iam(root, "CreateAccessKey", "UserName=" + name).keys();
  }

  /** Creates a role in the first account, and returns its ARN. */
  String role(String trust, String policy, String... more) {
    var name = "RoleName=r" + ++names;
    var arn =
        iam(ROOT, "CreateRole", name, "AssumeRolePolicyDocument=" + trust, String.join("&", more))
            .text("Arn");
    iam(ROOT, "PutRolePolicy", name, "PolicyName=p", "PolicyDocument=" + policy).text("RequestId");
    return arn;
  }

  Answer assume(Keys caller, String role, String... more) {
    return sts(
        caller, "AssumeRole", "RoleArn=" + role, "RoleSessionName=one", String.join("&", more));
  }

  Answer iam(Keys caller, String action, String... parameters) {
    return send(caller, "iam", "Version=2010-05-08&Action=" + action, parameters);
  }

  /**
   * @param parameters {@code NAME=VALUE}, not encoded; several may be joined by {@code &}
   */
  Answer sts(Keys caller, String action, String... parameters) {
    return send(caller, "sts", "Version=2011-06-15&Action=" + action, parameters);
  }

  private Answer send(Keys caller, String service, String operation, String... parameters) {
    var form =
        Stream.of((operation + "&" + String.join("&", parameters)).split("&+"))
            .map(one -> one.split("=", 2))
            .map(one -> one[0] + "=" + URLEncoder.encode(one[1], UTF_8))
            .collect(Collectors.joining("&"))
            .getBytes(UTF_8);
    var headers = new HashMap<>(Map.of("accept", "application/json"));
    headers.put("content-type", "application/x-www-form-urlencoded");
    var request = request(caller, service, "POST", "/", headers, form);
    var response = endpoint.handle(request.with(strictness)).toCompletableFuture().join();
    try {
      return new Answer(JSON.readTree(((S3Response.Whole) response.content()).bytes()));
    } catch (IOException notJson) {
      throw new UncheckedIOException(notJson);
    }
  }

  private static S3Request request(
      Keys caller,
      String service,
      String method,
      String path,
      Map<String, String> given,
      byte[] body) {
    var headers = new HashMap<>(given);
    if (!caller.token().isEmpty()) {
      boolean ofBucket = service.equals("s3express");
      headers.put(ofBucket ? "x-amz-s3session-token" : "x-amz-security-token", caller.token());
    }
    var signer = new Signer(caller.id(), caller.secret(), service);
    var head =
        Samples.request(
            method,
            path,
            caller.equals(NOBODY) ? headers : signer.sign(method, path, headers, body));
    var entity = new Entity.Whole(ByteString.fromArray(body));
    return new S3Request(
        method,
        path,
        "",
        head.query(),
        head.headers(),
        head.bucket(),
        head.key(),
        OptionalLong.of(body.length),
        entity,
        head.remoteAddress(),
        false,
        head.requestId());
  }

  private Caller caller(Keys keys, String service) {
    var path = "/" + Samples.DIRECTORY + "/key";
    return authentication
        .authenticate(request(keys, service, "GET", path, Map.of(), new byte[0]))
        .caller();
  }

  /** Who makes a request to S3 with these credentials; fails with S3Exception. */
  Principal principal(Keys keys) {
    return caller(keys, "s3").principal();
  }

  /** Who makes a request in a session of a directory bucket that these credentials created. */
  Principal inBucketSession(Keys keys) {
    var creator = caller(keys, "s3").reference();
    var made =
        tickets.issue(
            Samples.DIRECTORY, SessionTicket.Mode.READ_ONLY, creator, Optional.empty(), false);
    return caller(new Keys(made.ticket().accessKeyId(), made.secret(), made.token()), "s3express")
        .principal();
  }

  /** Creates a session of a directory bucket, and returns a request in it. */
  Supplier<Principal> bucketSession(Keys keys) {
    var made =
        tickets.issue(
            Samples.DIRECTORY,
            SessionTicket.Mode.READ_ONLY,
            caller(keys, "s3"),
            SessionEncryption.UNDECIDED,
            false,
            strictness);
    return () ->
        caller(new Keys(made.ticket().accessKeyId(), made.secret(), made.token()), "s3express")
            .principal();
  }

  /** Whether the caller's own policies allow reading, judged with the global condition keys. */
  boolean reads(Keys keys) {
    var request = Samples.request("GET", "/", Map.of());
    var context =
        new StsContext(
            principal(keys), Samples.NOW, REGION, request, SessionRequest.NONE, Optional.empty());
    return PolicyEvaluator.evaluate(context.asking("s3:GetObject", "arn:aws:s3:::b/k")).allowed();
  }

  /** The audit records of an operation in an account, oldest first. */
  List<JsonNode> events(String account, String operation) {
    return audited.stream()
        .filter(event -> event.path("recipientAccountId").asText().equals(account))
        .filter(event -> event.path("eventName").asText().equals(operation))
        .toList();
  }
}
