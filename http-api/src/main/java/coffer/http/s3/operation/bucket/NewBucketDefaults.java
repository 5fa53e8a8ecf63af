package coffer.http.s3.operation.bucket;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.XmlBodies;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.bucket.RegionAliases;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The location and initial configuration of new buckets. Parses the {@code
 * CreateBucketConfiguration} of CreateBucket.
 *
 * @param aliases other location constraints that mean this region
 * @param zones the available zones of this region; empty to accept any
 * @param unblocked whether new buckets have no public access block
 * @param ownership the setting of general purpose buckets whose creator chooses none
 */
public record NewBucketDefaults(
    String region,
    RegionAliases aliases,
    Supplier<Set<String>> zones,
    boolean unblocked,
    ObjectOwnership ownership) {
  private static final Set<String> ZONE_TYPES = Set.of("AvailabilityZone", "LocalZone");

  /**
   * The requested location and tags.
   *
   * @param locationType the location type of a directory bucket
   * @param location the location constraint, or the zone of a directory bucket
   */
  record RequestedConfiguration(
      Optional<String> locationType, Optional<String> location, TagSet tags) {}

  /**
   * Parses the body; fails with an S3Exception if the bucket cannot be created here.
   *
   * @param body the request body; may be empty
   */
  RequestedConfiguration read(BucketKind kind, String name, byte[] body) {
    var configuration =
        body.length == 0
            ? new XmlElement("CreateBucketConfiguration", "", List.of())
            : XmlBodies.CREATE_BUCKET.read(body);
    var tags =
        configuration
            .child("Tags")
            .map(set -> TagSet.of(set, TagSet.OF_BUCKET_MAX))
            .orElse(TagSet.NONE);
    var location =
        configuration
            .childText("LocationConstraint")
            // Policies see where the bucket will really be.
            .map(given -> aliases.includes(given) ? region : given)
            .or(() -> configuration.child("Location").flatMap(one -> one.childText("Name")));
    return new RequestedConfiguration(locationType(kind, name, configuration), location, tags);
  }

  /** Returns the initial configuration. */
  BucketConfiguration configuration(TagSet tags) {
    BucketConfiguration.INITIAL.requireKnownRedundancy(tags.tags());
    return BucketConfiguration.initial(
        tags.tags(), unblocked ? Optional.empty() : Optional.of(PublicAccessBlock.ALL));
  }

  private Optional<String> locationType(BucketKind kind, String name, XmlElement configuration) {
    return switch (kind) {
      case DIRECTORY -> Optional.of(directory(name, configuration));
      case GENERAL_PURPOSE -> {
        general(configuration);
        yield Optional.empty();
      }
    };
  }

  private String directory(String name, XmlElement configuration) {
    if (configuration.child("LocationConstraint").isPresent()) {
      throw invalid("A directory bucket does not support a location constraint.");
    }
    var location =
        configuration.child("Location").orElseThrow(() -> invalid("Location is missing."));
    var bucket = configuration.child("Bucket").orElseThrow(() -> invalid("Bucket is missing."));
    var type = location.childText("Type").orElse("");
    if (!ZONE_TYPES.contains(type)) {
      throw invalid("The location type must be AvailabilityZone or LocalZone.");
    }
    var zone = BucketNames.zone(name).orElseThrow();
    if (!location.childText("Name").orElse("").equals(zone)) {
      throw new S3Exception(
          S3Error.InvalidBucketName,
          "The zone in the bucket name must be the location name of the request.");
    }
    var present = zones.get();
    if (!present.isEmpty() && !present.contains(zone)) {
      throw invalid(
          "The zone %s is not available. Available zones: %s."
              .formatted(zone, String.join(", ", new TreeSet<>(present))));
    }
    if (!bucket.childText("Type").orElse("").equals("Directory")) {
      throw invalid("The bucket type must be Directory.");
    }
    var redundancy = bucket.childText("DataRedundancy").orElse("");
    var expected = type.equals("LocalZone") ? "SingleLocalZone" : "SingleAvailabilityZone";
    if (!redundancy.equals(expected)) {
      throw invalid("The data redundancy must be " + expected + ".");
    }
    return type;
  }

  private void general(XmlElement configuration) {
    if (configuration.child("Location").isPresent() || configuration.child("Bucket").isPresent()) {
      throw invalid("Only the name of a directory bucket, base--zone--x-s3, may have a zone.");
    }
    var constraint = configuration.childText("LocationConstraint").filter(text -> !text.isEmpty());
    if (constraint.isEmpty()) {
      if (!region.equals("us-east-1") && !aliases.includes("us-east-1")) {
        throw new S3Exception(
            S3Error.IllegalLocationConstraintException,
            "The unspecified location constraint is incompatible for the region specific endpoint"
                + " this request was sent to. "
                + RegionAliases.advice(region));
      }
      return;
    }
    var wanted = constraint.get().equals("EU") ? "eu-west-1" : constraint.get();
    if (!wanted.equals(region) && !aliases.includes(constraint.get())) {
      throw new S3Exception(
          S3Error.InvalidLocationConstraint,
          S3Error.InvalidLocationConstraint.message() + ". " + RegionAliases.advice(region));
    }
  }

  private static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }
}
