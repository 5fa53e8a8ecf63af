package coffer.policy;

import static coffer.policy.ConditionKey.always;
import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;
import static coffer.policy.ConditionKey.never;

import coffer.policy.ConditionKey.Finder;
import coffer.policy.Principal.TemporarySession;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The global condition keys, which apply to all services. Their values are those of an AWS account
 * that belongs to no organization and has no VPC endpoints; {@link #ABSENT} lists the keys of such
 * features, which no request to Coffer has.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_condition-keys.html">IAM:
 *     AWS global condition context keys</a>
 */
final class GlobalKeys {
  static final String SOURCE_ARN = "aws:sourcearn";
  static final String SOURCE_ACCOUNT = "aws:sourceaccount";

  private static final List<ConditionKey<RequestContext>> PRESENT =
      List.of(
          key("aws:principalarn", ConditionType.ARN, notOfServices(signed(Principal::identityArn))),
          key(
              "aws:principalaccount",
              ConditionType.STRING,
              notOfServices(always(GlobalKeys::account))),
          key("aws:principaltype", ConditionType.STRING, always(GlobalKeys::principalType)),
          key(
              "aws:principalisawsservice",
              ConditionType.BOOL,
              signed(principal -> Boolean.toString(principal.isAwsService()))),
          key("aws:principalservicename", ConditionType.STRING, GlobalKeys::serviceName),
          key("aws:principalservicenameslist", ConditionType.STRING, GlobalKeys::serviceName),
          key(SOURCE_ARN, ConditionType.ARN, (of, member) -> of.principal().claim(SOURCE_ARN)),
          key(
              SOURCE_ACCOUNT,
              ConditionType.STRING,
              (of, member) -> of.principal().claim(SOURCE_ACCOUNT)),
          key("aws:userid", ConditionType.STRING, always(of -> of.principal().principalId())),
          key("aws:username", ConditionType.STRING, GlobalKeys::userName),
          key("aws:principaltag/", ConditionType.TEXT, member(of -> of.principal().tags())),
          key("aws:tokenissuetime", ConditionType.DATE, GlobalKeys::tokenIssued),
          key("aws:sourceidentity", ConditionType.STRING, maybe(GlobalKeys::sourceIdentity)),
          key(
              "aws:federatedprovider",
              ConditionType.ARN,
              (of, member) -> of.principal().claim("aws:federatedprovider")),
          key("aws:multifactorauthpresent", ConditionType.BOOL, notOfServices(GlobalKeys::mfa)),
          key("aws:currenttime", ConditionType.DATE, always(GlobalKeys::time)),
          key("aws:epochtime", ConditionType.DATE, always(GlobalKeys::seconds)),
          key("aws:requestedregion", ConditionType.STRING, always(RequestContext::region)),
          key("aws:securetransport", ConditionType.BOOL, flag(RequestContext::secure)),
          key(
              "aws:sourceip",
              ConditionType.IP_ADDRESS,
              notOfServices(always(RequestContext::sourceIp))),
          key("aws:useragent", ConditionType.STRING, maybe(RequestContext::userAgent)),
          key("aws:referer", ConditionType.STRING, maybe(RequestContext::referer)),
          key("aws:viaawsservice", ConditionType.BOOL, flag(RequestContext::viaService)),
          key("aws:requesttag/", ConditionType.TEXT, member(RequestContext::requestTags)),
          key("aws:tagkeys", ConditionType.TEXT, (of, member) -> List.copyOf(of.tagKeys())),
          key("aws:resourceaccount", ConditionType.STRING, maybe(RequestContext::resourceAccount)),
          key("aws:resourcetag/", ConditionType.TEXT, member(RequestContext::resourceTags)));

  /** Keys of organizations, VPC endpoints, MFA and chains of AWS services. */
  private static final List<ConditionKey<RequestContext>> ABSENT =
      Stream.of(
              absent(
                  ConditionType.STRING,
                  "aws:principalorgid",
                  "aws:principalorgpaths",
                  "aws:resourceorgid",
                  "aws:resourceorgpaths",
                  "aws:sourceorgid",
                  "aws:sourceorgpaths",
                  "aws:sourceowner",
                  "aws:sourcevpc",
                  "aws:sourcevpce",
                  "aws:vpceaccount",
                  "aws:vpceorgid",
                  "aws:vpceorgpaths",
                  "aws:calledvia",
                  "aws:calledviafirst",
                  "aws:calledvialast",
                  "aws:ec2instancesourcevpc",
                  "ec2:roledelivery",
                  "glue:credentialissuingservice",
                  "identitystore:userid"),
              absent(
                  ConditionType.ARN,
                  "aws:sourcevpcarn",
                  "aws:chatbotsourcearn",
                  "ec2:sourceinstancearn",
                  "glue:roleassumedby",
                  "lambda:sourcefunctionarn",
                  "ssm:sourceinstancearn"),
              absent(ConditionType.BOOL, "aws:assumedroot"),
              absent(ConditionType.NUMERIC, "aws:multifactorauthage"),
              absent(
                  ConditionType.IP_ADDRESS, "aws:vpcsourceip", "aws:ec2instancesourceprivateipv4"))
          .flatMap(keys -> keys)
          .toList();

  static final List<ConditionKey<RequestContext>> ALL =
      Stream.concat(PRESENT.stream(), ABSENT.stream()).toList();

  private GlobalKeys() {}

  private static ConditionKey<RequestContext> key(
      String name, ConditionType type, Finder<? super RequestContext> finder) {
    return new ConditionKey<>(name, type, Set.of(), finder);
  }

  private static Stream<ConditionKey<RequestContext>> absent(ConditionType type, String... names) {
    return Stream.of(names).map(name -> key(name, type, never()));
  }

  private static Finder<RequestContext> flag(Function<RequestContext, Boolean> value) {
    return always(facts -> value.apply(facts).toString());
  }

  /** The finder of a key that all signed requests have. */
  private static Finder<RequestContext> signed(Function<Principal, String> value) {
    return (facts, member) ->
        facts.principal().type() == Principal.Type.ANONYMOUS
            ? List.of()
            : List.of(value.apply(facts.principal()));
  }

  /** The finder of a key that requests of AWS services lack. */
  private static Finder<RequestContext> notOfServices(Finder<RequestContext> finder) {
    return (facts, member) ->
        facts.principal().isAwsService() ? List.of() : finder.find(facts, member);
  }

  /** Only temporary credentials have the key, and Coffer issues none with a second factor. */
  private static List<String> mfa(RequestContext facts, String member) {
    return facts.principal().session().isPresent() ? List.of("false") : List.of();
  }

  private static List<String> serviceName(RequestContext facts, String member) {
    return facts.principal().isAwsService() ? List.of(facts.principal().name()) : List.of();
  }

  private static Optional<String> sourceIdentity(RequestContext facts) {
    return facts.principal().session().flatMap(TemporarySession::sourceIdentity);
  }

  private static String account(RequestContext facts) {
    var principal = facts.principal();
    return principal.type() == Principal.Type.ANONYMOUS ? "anonymous" : principal.account();
  }

  /** The values listed on the AWS page "IAM policy elements: variables and tags". */
  private static String principalType(RequestContext facts) {
    return switch (facts.principal().type()) {
      case ROOT -> "Account";
      case USER -> "User";
      case ASSUMED_ROLE -> "AssumedRole";
      case FEDERATED_USER -> "FederatedUser";
      case SERVICE -> "Service";
      case ANONYMOUS -> "Anonymous";
    };
  }

  private static List<String> userName(RequestContext facts, String member) {
    return switch (facts.principal().type()) {
      case USER -> List.of(facts.principal().name());
      case ROOT, ASSUMED_ROLE, FEDERATED_USER, SERVICE, ANONYMOUS -> List.of();
    };
  }

  private static List<String> tokenIssued(RequestContext facts, String member) {
    var issued = facts.tokenIssued();
    return issued.isEmpty()
        ? List.of()
        : List.of(issued.get().truncatedTo(ChronoUnit.SECONDS).toString());
  }

  private static String time(RequestContext facts) {
    return facts.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String seconds(RequestContext facts) {
    return Long.toString(facts.now().getEpochSecond());
  }
}
