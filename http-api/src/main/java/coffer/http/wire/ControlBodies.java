package coffer.http.wire;

import static coffer.store.text.XmlSchema.element;
import static coffer.store.text.XmlSchema.text;
import static coffer.store.text.XmlType.BOOLEAN;
import static coffer.store.text.XmlType.STRING;

import coffer.store.text.XmlSchema;

/** The schemas of the request bodies of the S3 Control API. */
public final class ControlBodies {
  private static final int MANY = Integer.MAX_VALUE;

  private static final XmlSchema SCOPE =
      element(
          "Scope",
          element("Prefixes", text("Prefix", STRING).times(0, MANY)).optional(),
          element("Permissions", text("Permission", STRING).times(0, MANY)).optional());

  private static final XmlSchema TAGS =
      element("Tags", element("Tag", text("Key", STRING), text("Value", STRING)).times(0, MANY));

  /** CreateAccessPoint. */
  public static final XmlSchema CREATE_ACCESS_POINT =
      element(
          "CreateAccessPointRequest",
          text("Bucket", STRING),
          element("VpcConfiguration", text("VpcId", STRING)).optional(),
          element(
                  "PublicAccessBlockConfiguration",
                  text("BlockPublicAcls", BOOLEAN).optional(),
                  text("IgnorePublicAcls", BOOLEAN).optional(),
                  text("BlockPublicPolicy", BOOLEAN).optional(),
                  text("RestrictPublicBuckets", BOOLEAN).optional())
              .optional(),
          text("BucketAccountId", STRING).optional(),
          SCOPE.optional(),
          TAGS.optional());

  /** PutAccessPointPolicy. */
  public static final XmlSchema POLICY =
      element("PutAccessPointPolicyRequest", text("Policy", STRING));

  /** PutAccessPointScope. */
  public static final XmlSchema PUT_SCOPE = element("PutAccessPointScopeRequest", SCOPE);

  /** TagResource. */
  public static final XmlSchema TAG_RESOURCE = element("TagResourceRequest", TAGS);

  private ControlBodies() {}
}
