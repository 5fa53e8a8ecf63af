package coffer.node.cli.option;

import coffer.node.config.StartException;
import picocli.CommandLine.Parameters;

/** The bucket that a verb works on. */
public final class BucketParameter {
  @Parameters(paramLabel = "BUCKET", description = "the name of the bucket")
  private String name = "";

  /** Returns the name; fails for one that would address an object, or the list of buckets. */
  public String name() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
      throw new StartException("BUCKET needs the name of one bucket, not " + name);
    }
    return name;
  }

  /** Returns the path of a request to the bucket. */
  public String path() {
    return "/" + name();
  }
}
