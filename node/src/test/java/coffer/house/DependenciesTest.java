package coffer.house;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.house.FloorPlan.Use;
import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.http.s3.configuration.RuleParsing;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerNetwork;
import coffer.policy.ParsedDocuments;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.bucket.BucketDocument;
import coffer.store.lock.ObjectLockConfiguration;
import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests of the dependencies between packages, where the modules do not enforce them. */
final class DependenciesTest {
  private static final String PREFIX = "coffer.";

  private static final JavaClasses CLASSES =
      ArchConfiguration.withThreadLocalScope(DependenciesTest::importClasses);

  private static final Set<String> PACKAGES =
      CLASSES.stream().map(DependenciesTest::packageOf).collect(Collectors.toSet());

  private static JavaClasses importClasses(ArchConfiguration configuration) {
    // The rules need only the names of the libraries' classes.
    configuration.setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
        .withImportOption(location -> !location.contains("-tests.jar"))
        .importPackages("coffer");
  }

  private static String packageOf(JavaClass type) {
    return type.getPackageName().substring(PREFIX.length());
  }

  @Test
  void packagesAreAsInTheDiagram() throws IOException {
    var page = Files.readString(SourcesTest.CHECKOUT.resolve("docs/design/architecture.md"));
    var uses =
        CLASSES.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> use.getTargetClass().getPackageName().startsWith(PREFIX))
            .map(use -> new Use(packageOf(use.getOriginClass()), packageOf(use.getTargetClass())))
            .collect(Collectors.toSet());
    // Key policies name users, and IAM keeps its rows in the key ring.
    var known = Set.of("kms uses iam, which is not below it");
    assertEquals(known, FloorPlan.of(page).differences(PACKAGES, uses));
  }

  /** A package with all below it counts as one, and so do the parent's own classes. */
  @Test
  void siblingPackagesHaveNoCycles() {
    for (var parent : FloorPlan.parents(PACKAGES)) {
      slices().assignedFrom(new Children(PREFIX + parent)).should().beFreeOfCycles().check(CLASSES);
    }
  }

  private record Children(String parent) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return FloorPlan.child(parent, type.getPackageName())
          .map(SliceIdentifier::of)
          .orElseGet(SliceIdentifier::ignore);
    }

    @Override
    public String getDescription() {
      return "the packages of " + parent;
    }
  }

  @Test
  void onlyAssemblyAndItsSettingsKnowHttp() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "coffer.http..",
            "coffer.node.cli..",
            "coffer.node.start..",
            "coffer.node.config..",
            "coffer.node.client..",
            "coffer.node.importer..")
        .should()
        .dependOnClassesThat(resideInAnyPackage("coffer.http..", "org.apache.pekko.http.."))
        .check(CLASSES);
  }

  @Test
  void onlyAssemblyAndCommandsKnowConversions() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "coffer.node.upgrade..", "coffer.node.start..", "coffer.node.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("coffer.node.upgrade..")
        .check(CLASSES);
  }

  /** A failure that is unwrapped in another way would escape a handler that looks for S3 errors. */
  @Test
  void frontEndTranslatesFailuresInOnePlace() {
    noClasses()
        .that(resideInAPackage("coffer.http..").and(not(resideInAPackage("coffer.http.error"))))
        .should()
        .dependOnClassesThat(belongToAnyOf(Failure.class, StageFailure.class))
        .check(CLASSES);
  }

  /** Those that are left out run on threads of their own, or define a kind of document. */
  @Test
  void requestsGetLongDocumentsOnlyFromRuleParsing() {
    var parses =
        DescribedPredicate.<JavaAccess<?>>describe(
            "parses a stored document", DependenciesTest::parsesStoredDocument);
    var inRequests =
        noClasses()
            .that(
                resideInAPackage("coffer.http..")
                    .and(
                        not(
                            resideInAnyPackage(
                                "coffer.http.batch..",
                                "coffer.http.declared..",
                                "coffer.http.observe.inventory..")))
                    .and(not(belongToAnyOf(RuleParsing.class, InventoryConfiguration.class))));
    inRequests.should().accessTargetWhere(parses).check(CLASSES);
    assertTrue(noClasses().should().accessTargetWhere(parses).evaluate(CLASSES).hasViolation());
    noClasses()
        .that()
        .resideInAnyPackage("coffer.http..", "coffer.store..")
        .and(not(belongToAnyOf(BucketDocument.class, ObjectLockConfiguration.class)))
        .and()
        .doNotHaveSimpleName("TrustedRole")
        .should()
        .callConstructor(ParsedDocuments.class, Function.class)
        .because("only policies and other short documents may be parsed on any thread")
        .check(CLASSES);
  }

  /** Whether the target is {@link BucketDocument#parse}, or a method that calls it. */
  private static boolean parsesStoredDocument(JavaAccess<?> access) {
    Predicate<JavaAccess<?>> direct =
        call ->
            call.getTargetOwner().isEquivalentTo(BucketDocument.class)
                && call.getName().equals("parse");
    return direct.test(access)
        || (!access.getTargetOwner().isEquivalentTo(RuleParsing.class)
            && access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit method
            && method.getAccessesFromSelf().stream().anyMatch(direct));
  }

  @Test
  void onlyNodeUsesDatabaseAndRaft() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.node..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.rocksdb..", "org.apache.ratis..")
        .check(CLASSES);
  }

  @Test
  void onlyReplicatedLogUsesRatis() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.node.index.log..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.ratis..")
        .check(CLASSES);
  }

  @Test
  void httpClientsAreMadeInOnePlace() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.outbound")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.net.http..", "org.apache.hc.client5.http.impl..")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.net.HttpURLConnection")
        .check(CLASSES);
  }

  @Test
  void onlyPeerCallsUseNetty() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.node.peer..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .check(CLASSES);
  }

  @Test
  void onlyChunksGoAroundTheRoutes() {
    noneGoesAroundTheRoutesBut("Chunk(Calls|Handler)");
    assertThrows(AssertionError.class, () -> noneGoesAroundTheRoutesBut("ChunkCalls"));
    assertThrows(AssertionError.class, () -> noneGoesAroundTheRoutesBut("ChunkHandler"));
  }

  private static void noneGoesAroundTheRoutesBut(String classes) {
    var outsideTheTransport =
        noClasses()
            .that()
            .resideOutsideOfPackages("coffer.node.peer", "coffer.node.peer.route")
            .and()
            .haveNameNotMatching(".*\\." + classes);
    outsideTheTransport
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.targetOwner(
                    JavaClass.Predicates.assignableTo(PeerCalls.class)
                        .or(JavaClass.Predicates.assignableTo(PeerNetwork.class)))
                .and(
                    JavaAccess.Predicates.target(
                        HasName.Predicates.nameMatching("call|stream|open|post"))))
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(PeerHandler.Answer.class, PeerHandler.Call.class)
        .check(CLASSES);
  }

  @Test
  void onlyItsMainClassLoadsTheFaultsOfTheLab() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.node.lab")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("coffer.node.lab")
        .check(CLASSES);
  }

  @Test
  void verificationOfAnImportUsesNoCodeOfTheCopy() {
    noClasses()
        .that()
        .resideInAPackage("..importer.verify..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("..importer.object..", "..importer.bucket..", "..client.copy..")
        .check(CLASSES);
  }

  @Test
  void healthIsJudgedWithoutClocksOrLiveParts() {
    usesNothingLive("coffer.node.cluster.status", "coffer.node.cluster.tolerance");
    assertThrows(AssertionError.class, () -> usesNothingLive("coffer.node.cluster.presence"));
  }

  private static void usesNothingLive(String... packages) {
    noClasses()
        .that()
        .resideInAnyPackage(packages)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            ".*\\.(IndexNode|Drives|PeerCalls|PeerTable|NodeClock|Clock|InstantSource)")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(Instant.class, "now")
        .check(CLASSES);
  }

  @Test
  void javaSerializationIsNotUsed() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.io.ObjectInputStream")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.io.ObjectOutputStream")
        .check(CLASSES);
  }

  @Test
  void encryptionRulesDoNotUseActors() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "coffer.http.s3.encryption..", "coffer.policy..", "coffer.kms.envelope..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.pekko.actor..")
        .check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("coffer.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void indexPackagesAreLayered() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("index")
        .definedBy("coffer.node.index")
        .layer("group")
        .definedBy("coffer.node.index.group..")
        .layer("outbox")
        .definedBy("coffer.node.index.outbox..")
        .layer("quota")
        .definedBy("coffer.node.index.quota..")
        .layer("decision")
        .definedBy("coffer.node.index.decision..")
        .layer("call")
        .definedBy("coffer.node.index.call..")
        .layer("database")
        .definedBy("coffer.node.index.database..")
        .layer("row")
        .definedBy("coffer.node.index.row..")
        .layer("record")
        .definedBy("coffer.node.index.record..")
        .whereLayer("group")
        .mayOnlyAccessLayers("outbox", "quota", "decision", "call", "database", "row")
        .whereLayer("outbox")
        .mayOnlyAccessLayers("decision", "call", "database", "row", "record")
        .whereLayer("quota")
        .mayOnlyAccessLayers("call", "database", "row")
        .whereLayer("decision")
        .mayOnlyAccessLayers("call", "row", "record")
        .whereLayer("call")
        .mayOnlyAccessLayers("row", "record")
        .whereLayer("database")
        .mayOnlyAccessLayers("row")
        .whereLayer("row")
        .mayOnlyAccessLayers("record")
        .whereLayer("record")
        .mayNotAccessAnyLayer()
        .check(CLASSES);
  }

  @Test
  void indexDecisionsUseNeitherActorsNorDatabase() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "coffer.node.index.decision..",
            "coffer.node.index.call..",
            "coffer.node.index.row..",
            "coffer.node.index.record..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.apache.pekko..", "org.rocksdb..")
        .check(CLASSES);
  }

  @Test
  void nodeUsesOnlyPublicIndexPackages() {
    noClasses()
        .that()
        .resideOutsideOfPackage("coffer.node.index..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "coffer.node.index.group..",
            "coffer.node.index.decision..",
            "coffer.node.index.call..",
            "coffer.node.index.database..",
            "coffer.node.index.row..")
        .check(CLASSES);
  }
}
