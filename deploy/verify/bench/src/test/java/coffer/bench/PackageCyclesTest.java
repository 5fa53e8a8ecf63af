package coffer.bench;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

final class PackageCyclesTest {
  @Test
  void packagesHaveNoCycles() {
    // Classes of libraries are not read: they cannot be part of a cycle.
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    var classes = new ClassFileImporter().importPath("target/classes");
    slices().matching("coffer.(**)").should().beFreeOfCycles().check(classes);
  }
}
