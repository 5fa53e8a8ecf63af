package coffer.policy;

/** The kinds of policy that can deny a request, with the words that AWS's denials have for them. */
public enum PolicyType {
  IDENTITY("an", "identity-based policy"),
  BOUNDARY("a", "permissions boundary"),
  SESSION("a", "session policy"),
  /** The policy of a bucket, access point or key; also stands for ACLs and grants. */
  RESOURCE("a", "resource-based policy"),
  TRUST("the", "role trust policy");

  private final String article;
  private final String noun;

  PolicyType(String article, String noun) {
    this.article = article;
    this.noun = noun;
  }

  String explicitDeny() {
    return "with an explicit deny in " + article + " " + noun;
  }

  String implicitDeny(String action) {
    return "because no " + noun + " allows the " + action + " action";
  }
}
