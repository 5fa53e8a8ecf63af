package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Further;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.IdentityProvider;
import coffer.kms.ring.Stored;
import coffer.policy.Loopback;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** OpenID Connect providers, whose tokens AssumeRoleWithWebIdentity exchanges for credentials. */
final class ProviderOperations {
  private static final Area AREA = Area.PROVIDERS;
  private static final int PROVIDERS_MAX = 100;
  private static final int CLIENT_IDS_MAX = 100;
  private static final int THUMBPRINTS_MAX = 5;

  private final IamEnvironment of;

  private ProviderOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new ProviderOperations(of);
    table.add(
        new IamOperation(
            "CreateOpenIDConnectProvider",
            AREA,
            operations::newProvider,
            Further.tagging("OpenIDConnectProvider"),
            operations::create));
    table.add(operation("Get", "", operations::about, operations::get));
    table.add(operation("Delete", "", operations::about, operations::delete));
    table.add(operation("List", "s", call -> Target.ACCOUNT, operations::list));
    table.add(
        new IamOperation(
            "AddClientIDToOpenIDConnectProvider",
            AREA,
            operations::about,
            call -> operations.changeClient(call, true)));
    table.add(
        new IamOperation(
            "RemoveClientIDFromOpenIDConnectProvider",
            AREA,
            operations::about,
            call -> operations.changeClient(call, false)));
    table.add(operation("Update", "Thumbprint", operations::about, operations::updateThumbprints));
    TagOperations.add(
        table,
        "OpenIDConnectProvider",
        AREA,
        operations::about,
        operations::changeTags,
        operations::tags);
  }

  private static IamOperation operation(
      String verb, String end, IamOperation.ResourceOf about, IamOperation.Decision decision) {
    return new IamOperation(verb + "OpenIDConnectProvider" + end, AREA, about, decision);
  }

  /** The URL without its scheme, as it stands in ARNs and condition keys. */
  private static String issuer(String url) {
    try {
      var uri = new URI(url);
      var scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      boolean known = scheme.equals("https") || scheme.equals("http");
      if (known && uri.getHost() != null && uri.getQuery() == null && uri.getUserInfo() == null) {
        var rest = url.substring(scheme.length() + "://".length());
        return rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
      }
    } catch (URISyntaxException notOne) {
      // Refused below.
    }
    throw new IamException(Code.ValidationError, "Invalid Open ID Connect Provider URL");
  }

  private Target newProvider(IamCall call) {
    var issuer = issuer(call.parameters().required("Url", 255));
    return Target.of(IamEnvironment.arn(call, "oidc-provider/" + issuer), Map.of())
        .tagged(Tags.given(call.parameters()));
  }

  private Outcome create(IamCall call) {
    var parameters = call.parameters();
    var url = parameters.required("Url", 255);
    var issuer = issuer(url);
    if (Loopback.isLeftInTheClear(URI.create(url))) {
      throw new IamException(
          Code.ValidationError,
          "Invalid Open ID Connect Provider URL. The URL must begin with https://.");
    }
    if (of.directory().provider(call.account(), issuer).isPresent()) {
      throw new IamException(
          Code.EntityAlreadyExists, "Provider with url " + url + " already exists.");
    }
    if (of.directory().providerCount(call.account()) >= PROVIDERS_MAX) {
      throw IamEnvironment.quota("OpenIdConnectProvidersPerAccount", PROVIDERS_MAX);
    }
    var provider =
        new IdentityProvider(
            call.account(),
            issuer,
            url,
            clientIds(parameters.list("ClientIDList")),
            thumbprints(parameters),
            of.now(),
            Tags.given(parameters));
    return new Outcome(
        List.of(of.directory().providerTable().creation(provider)),
        new Fields().with("OpenIDConnectProviderArn", provider.arn()).tags(provider.tags()));
  }

  private static List<String> clientIds(List<String> ids) {
    if (ids.size() > CLIENT_IDS_MAX) {
      throw IamEnvironment.quota("ClientIdsPerOpenIdConnectProvider", CLIENT_IDS_MAX);
    }
    for (var id : ids) {
      if (id.isEmpty() || id.length() > 255) {
        throw IamParameters.violated("ClientID", "Member must have 1 to 255 characters");
      }
    }
    return ids;
  }

  private static List<String> thumbprints(IamParameters parameters) {
    var thumbprints = parameters.list("ThumbprintList");
    if (thumbprints.size() > THUMBPRINTS_MAX) {
      throw new IamException(
          Code.InvalidInput, "Thumbprint list must contain fewer than 5 entries.");
    }
    for (var thumbprint : thumbprints) {
      // AWS checks no more, and its own example has letters beyond F.
      if (thumbprint.length() != 40 || !thumbprint.chars().allMatch(Character::isLetterOrDigit)) {
        throw IamParameters.violated("ThumbprintList", "Members must have 40 digits or letters");
      }
    }
    return thumbprints;
  }

  private Stored<IdentityProvider> provider(IamCall call) {
    var arn = call.parameters().arn("OpenIDConnectProviderArn");
    return found(call.account(), arn)
        .orElseThrow(
            () ->
                new IamException(
                    Code.NoSuchEntity, "OpenIDConnect Provider not found for arn " + arn));
  }

  private Optional<Stored<IdentityProvider>> found(String account, String arn) {
    int slash = arn.indexOf('/');
    return of.directory()
        .provider(account, arn.substring(slash + 1))
        .filter(provider -> provider.value().arn().equals(arn));
  }

  private Target about(IamCall call) {
    var arn = call.parameters().arn("OpenIDConnectProviderArn");
    return Target.of(
        arn, found(call.account(), arn).map(found -> found.value().tags()).orElse(Map.of()));
  }

  private Outcome get(IamCall call) {
    var provider = provider(call).value();
    return Outcome.answer(
        new Fields()
            .with("Url", provider.issuer())
            .with("ClientIDList", provider.clientIds())
            .with("ThumbprintList", provider.thumbprints())
            .time("CreateDate", provider.createdMillis())
            .tags(provider.tags()));
  }

  private Outcome delete(IamCall call) {
    return Outcome.write(of.directory().providerTable().removal(provider(call)));
  }

  private Outcome list(IamCall call) {
    var arns =
        of.directory().providers(call.account()).stream()
            .map(provider -> new Fields().with("Arn", provider.arn()))
            .toList();
    return Outcome.answer(new Fields().with("OpenIDConnectProviderList", arns));
  }

  private Outcome change(Stored<IdentityProvider> was, IdentityProvider now) {
    return Outcome.write(of.directory().providerTable().change(was, now));
  }

  private Outcome changeClient(IamCall call, boolean add) {
    var stored = provider(call);
    var id = call.parameters().required("ClientID", 255);
    var ids = new ArrayList<>(stored.value().clientIds());
    ids.remove(id);
    if (add) {
      ids.add(id);
    }
    return change(stored, stored.value().with(clientIds(ids), stored.value().thumbprints()));
  }

  private Outcome updateThumbprints(IamCall call) {
    var stored = provider(call);
    return change(
        stored, stored.value().with(stored.value().clientIds(), thumbprints(call.parameters())));
  }

  private Outcome changeTags(IamCall call, TagOperations.Change change) {
    var stored = provider(call);
    return change(
        stored, stored.value().withTags(change.of(stored.value().tags(), call.parameters())));
  }

  private Map<String, String> tags(IamCall call) {
    return provider(call).value().tags();
  }
}
