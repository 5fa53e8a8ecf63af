package coffer.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests of the dependencies between modules and packages: {@code node} depends on {@code http-api},
 * which depends on {@code kms-actor}.
 */
final class DependenciesTest {
  private static final int CLASSES_MAX = 37;

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("coffer");

  @Test
  void keyServiceIsIndependent() {
    noClasses()
        .that()
        .resideInAPackage("coffer.kms..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("coffer.http..", "coffer.node..")
        .check(CLASSES);
  }

  @Test
  void httpApiIsIndependentOfNode() {
    noClasses()
        .that()
        .resideInAPackage("coffer.http..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("coffer.node..", "org.rocksdb..", "org.apache.ratis..")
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
  void policyLanguageIsIndependentOfServices() {
    noClasses()
        .that()
        .resideInAPackage("coffer.policy..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("coffer.kms..", "coffer.http..", "coffer.node..")
        .check(CLASSES);
  }

  @Test
  void nodePackagesHaveNoCycles() {
    slices().matching("coffer.node.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("coffer.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** Larger packages are hard to navigate. */
  @Test
  void packageSizeIsLimited() {
    var sizes =
        CLASSES.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(type -> !type.getSimpleName().equals("package-info"))
            .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));
    sizes.values().removeIf(size -> size <= CLASSES_MAX);
    assertEquals(Map.of(), sizes);
  }

  @Test
  void indexPackagesAreLayered() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("index")
        .definedBy("coffer.node.index")
        .layer("group")
        .definedBy("coffer.node.index.group..")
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
        .mayOnlyAccessLayers("decision", "call", "database", "row")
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
