<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.coffer</groupId>
  <artifactId>coffer</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Coffer</name>
  <description>An S3-compatible object store that encrypts every object</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- A module uses only modules that are listed before it. docs/design/architecture.md says what each owns. -->
  <modules>
    <module>kms-actor/base</module>
    <module>kms-actor/policy</module>
    <module>kms-actor</module>
    <module>http-api/store</module>
    <module>http-api</module>
    <module>node/runtime</module>
    <module>node/peer</module>
    <module>node/storage</module>
    <module>node/index</module>
    <module>node/objects</module>
    <module>node/server</module>
    <module>node</module>
    <module>deploy/lab</module>
    <module>deploy</module>
    <module>deploy/verify/bench</module>
    <module>deploy/verify/rig</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <archunit.version>1.5.1</archunit.version>
    <awssdk.version>2.59.7</awssdk.version>
    <axe.version>4.11.3</axe.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <caffeine.version>3.3.1</caffeine.version>
    <correttocrypto.version>2.5.0</correttocrypto.version>
    <!-- Error Prone runs its default checks, except for these:
      AddressSelection: addresses are literals, which have one address
      AnnotateFormatMethod: needs an annotation of Error Prone, which not every module has
      ArrayRecordComponent: records hold keys and ciphertext as byte arrays and are not compared by them
      ByteBufferBackingArray: these buffers are allocated on the heap by their callers
      DefaultCharset: it is UTF-8 since JDK 18
      EnumOrdinal: formats store positions
      FutureReturnValueIgnored: failures are handled within the stage; periodic tasks are workers
      ImmutableEnumChecker: does not recognize unmodifiable lists and functions
      JavaUtilDate: the JDK has it in certificates
      MissingSummary: a comment may consist of its tags
      MixedMutabilityReturnType: it suggests Guava
      NonApiType: TreeMap and TreeSet tell that the order matters
      OperatorPrecedence: and binds more tightly than or
      ReferenceEquality: identity is a shortcut before a longer comparison
      StaticAssignmentOfThrowable: exceptions without a stack trace are preallocated where each request throws one
      StringConcatToTextBlock: HTTP needs CR LF
      StringSplitter: it suggests Guava
      TypeParameterUnusedInFormals: test fixtures return what the caller expects
      UnnecessaryLambda: a function can be a constant
      VoidUsed: stages without a result are combined
      BoxingComparator, ExposedPrivateType, JUnitMethodInvoked, RefactorSwitch, UnnamedVariable: matters of style that are newer than the sources
    -->
    <errorprone.checks>-Xep:AddressSelection:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ArrayRecordComponent:OFF -Xep:BoxingComparator:OFF -Xep:ByteBufferBackingArray:OFF -Xep:DefaultCharset:OFF -Xep:EnumOrdinal:OFF -Xep:ExposedPrivateType:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:ImmutableEnumChecker:OFF -Xep:JavaUtilDate:OFF -Xep:JUnitMethodInvoked:OFF -Xep:MissingSummary:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:RefactorSwitch:OFF -Xep:ReferenceEquality:OFF -Xep:StaticAssignmentOfThrowable:OFF -Xep:StringConcatToTextBlock:OFF -Xep:StringSplitter:OFF -Xep:TypeParameterUnusedInFormals:OFF -Xep:UnnamedVariable:OFF -Xep:UnnecessaryLambda:OFF -Xep:VoidUsed:OFF</errorprone.checks>
    <errorprone-annotations.version>2.54.0</errorprone-annotations.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- Version 2 has another style, and 1.37 fails under Spotless. -->
    <google-java-format.version>1.36.1</google-java-format.version>
    <hash4j.version>0.32.0</hash4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <!-- The AWS SDK brings the same. -->
    <httpclient.version>5.6.4</httpclient.version>
    <jackson.version>2.23.1</jackson.version>
    <java.release>25</java.release>
    <jazzer.version>0.30.0</jazzer.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <lit.version>3.3.2</lit.version>
    <lit-element.version>4.2.2</lit-element.version>
    <lit-html.version>3.3.2</lit-html.version>
    <lit-reactive-element.version>2.1.2</lit-reactive-element.version>
    <logback.version>1.6.10</logback.version>
    <!-- The AWS SDK's asynchronous client, which tests use, brings the same. -->
    <netty.version>4.1.138.Final</netty.version>
    <!-- The version that Netty's own pom names. -->
    <netty-tcnative.version>2.0.84.Final</netty-tcnative.version>
    <nimbus-jose-jwt.version>10.11.2</nimbus-jose-jwt.version>
    <nullaway.version>0.14.4</nullaway.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <pekko-http.version>1.4.2</pekko-http.version>
    <pekko.version>1.7.0</pekko.version>
    <picocli.version>4.7.7</picocli.version>
    <playwright.version>1.66.1</playwright.version>
    <prometheus.version>1.10.0</prometheus.version>
    <!-- Many workarounds depend on this version: see "Upgrade a library" in CONTRIBUTING.md. -->
    <ratis.version>3.3.0</ratis.version>
    <!-- Its gRPC and Netty. -->
    <ratis-thirdparty.version>1.1.2</ratis-thirdparty.version>
    <!-- 11.14 rewrites tables after each start, which a replica then fetches again (ReceiverTest), and does not replace a lost
         file OPTIONS (RowDamageTest). -->
    <rocksdb.version>11.13.2</rocksdb.version>
    <scala.binary>2.13</scala.binary>
    <slf4j.version>2.0.20</slf4j.version>
    <uplot.version>1.6.30</uplot.version>
    <!-- How many JVMs test side by side; the profile java-25 raises it. -->
    <forks>1</forks>
    <!-- The tests that run, as tag expressions of JUnit. The profile slow runs the complement, so no test is left out of both. -->
    <!-- Surefire and Failsafe delete this folder of target when the tests end. The host folder of the tests' nodes is in it. -->
    <tempDir>surefire</tempDir>
    <unit.tags>!slow</unit.tags>
    <it.tags>!slow</it.tags>
    <!-- A module whose fakes and samples the tests of others use sets this to package, and gets a jar of its test classes. -->
    <fixtures.phase>none</fixtures.phase>
    <!-- For the modules whose integration tests are all slow. -->
    <slow.skip>true</slow.skip>
    <!-- The tests whose tools .ci/tools provides. -->
    <tools.tests>default</tools.tests>
    <tools.phase>validate</tools.phase>
    <!-- Whether packaging a node makes its ahead-of-time cache; deploy/bin/prepare says what "brief" does. -->
    <train>true</train>
    <!-- So that -Dtest and -Dit.test may name a test of one module. -->
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- What the JVM needs for Pekko, RocksDB and Ratis to start without a warning; deploy/bin/coffer sets the same. -->
    <jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-opens java.base/jdk.internal.misc=ALL-UNNAMED</jvm.flags>
    <!-- The JVMs of tests end before the second compiler would pay, except for the loops in .ci/short-lived.json. Those need no
         profile, so the first compiler's code collects none. Nothing warms up for its first requests. -->
    <short-lived.flags>-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-C1UpdateMethodData -XX:MetaspaceSize=256m -XX:+UseTransparentHugePages -Dcoffer.warming-rounds=0 -Dcoffer.mount.wait.ms=0</short-lived.flags>
    <!-- The JVM counts calls, not bytes: AES-GCM would run without the processor's instructions for its first hundreds of megabytes. -->
    <cipher.flags>-XX:CompileCommand=quiet ${compile.early}GHASH::processBlocks,0.02 ${compile.early}GHASH::update,0.02 ${compile.early}CounterMode::crypt,0.02</cipher.flags>
    <compile.early>-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.</compile.early>
    <test.flags>${short-lived.flags} ${cipher.flags} -XX:+UseSerialGC -XX:+DisplayVMOutputToStderr "-XX:CompilerDirectivesFile=${maven.multiModuleProjectDirectory}/.ci/short-lived.json"</test.flags>
    <!-- For the nodes and commands that tests start. They compile only what they use often, not all that the training did.
         The launcher splits at spaces, so the path is relative to the module. -->
    <node.flags>${short-lived.flags} -XX:-AOTReplayTraining -XX:CompilerDirectivesFile=${checkout.path}/.ci/short-lived.json</node.flags>
    <checkout.path>../..</checkout.path>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${awssdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-bom</artifactId>
        <version>${prometheus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-base</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-index</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-objects</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-peer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-policy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>coffer-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>http-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>kms-actor</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>lab</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.coffer</groupId>
        <artifactId>node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient.version}</version>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>${hash4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
        <exclusions>
          <!-- Only compilers read these. -->
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone-annotations.version}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus-jose-jwt.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-codec-http</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-handler</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${netty-tcnative.version}</version>
        <classifier>linux-x86_64</classifier>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http_${scala.binary}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-thirdparty-misc</artifactId>
        <version>${ratis-thirdparty.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Each without its dependencies: these name ranges of versions. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit</artifactId>
        <version>${lit.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-element</artifactId>
        <version>${lit-element.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-html</artifactId>
        <version>${lit-html.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit__reactive-element</artifactId>
        <version>${lit-reactive-element.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${uplot.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.cryptools</groupId>
        <artifactId>AmazonCorrettoCryptoProvider</artifactId>
        <version>${correttocrypto.version}</version>
        <classifier>linux-x86_64</classifier>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- For @GuardedBy, which .ci/lint checks. No node loads it. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <reflowLongStrings>true</reflowLongStrings>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <environmentVariables>
              <COFFER_JAVA_OPTS>${node.flags}</COFFER_JAVA_OPTS>
              <LC_ALL>C.UTF-8</LC_ALL>
              <!-- .ci/tools installs the AWS CLI, boto3 and pytest here. -->
              <PATH>${maven.multiModuleProjectDirectory}/target/clients/bin:${env.PATH}:/usr/sbin</PATH>
              <COFFER_ROOT_KEY_SAVED>true</COFFER_ROOT_KEY_SAVED>
              <XDG_STATE_HOME>${project.build.directory}/${tempDir}/state</XDG_STATE_HOME>
            </environmentVariables>
            <!-- The clients of the tests must not take the user's account or endpoint, nor their nodes the user's host folder. -->
            <excludedEnvironmentVariables>AWS_CA_BUNDLE,AWS_DEFAULT_PROFILE,AWS_ENDPOINT_URL_S3,AWS_PROFILE,AWS_REGION,AWS_SESSION_TOKEN,COFFER_HOST_FOLDER</excludedEnvironmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${jvm.flags} ${test.flags} -Xms1g -Xmx1g</argLine>
            <environmentVariables>
              <!-- The JVM encodes file names by the locale, and that of a container is often ASCII. -->
              <LC_ALL>C.UTF-8</LC_ALL>
              <COFFER_ROOT_KEY_SAVED>true</COFFER_ROOT_KEY_SAVED>
              <XDG_STATE_HOME>${project.build.directory}/${tempDir}/state</XDG_STATE_HOME>
            </environmentVariables>
            <excludedEnvironmentVariables>COFFER_HOST_FOLDER</excludedEnvironmentVariables>
            <forkCount>${forks}</forkCount>
            <groups>${unit.tags}</groups>
            <systemPropertyVariables>
              <coffer.checkout>${maven.multiModuleProjectDirectory}</coffer.checkout>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <executions>
            <execution>
              <id>fixtures</id>
              <phase>${fixtures.phase}</phase>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <!-- Maven resolves the jar even where it compiles no tests; it is empty then. -->
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Coffer needs Maven 3.10 or later. Run ./mvnw, which downloads it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,26)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${java.release}</release>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <failOnWarning>true</failOnWarning>
          <parameters>true</parameters>
          <compilerArgs>
            <!-- classfile: annotations of optional dependencies are absent; processing: JMH claims only its own. -->
            <arg>-Xlint:all,-classfile,-processing,-requires-automatic,-serial,-this-escape</arg>
            <!-- The compiler ends before the JVM's second compiler would pay: half the CPU time without it. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseParallelGC</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- Launchers and packages take every jar that they find, so none of another version may stay. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>stale-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>*.jar</include>
                    <include>lib/*</include>
                  </includes>
                  <excludes>
                    <exclude>${project.build.finalName}.jar</exclude>
                  </excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A missing tool stops the build at its start, and not when a test first calls it. Unlike the exec plugin, Ant can
           make the script's message the build's last words. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>tools</id>
            <phase>${tools.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="${project.basedir}/.ci/tools" errorproperty="message" resultproperty="status">
                  <arg value="${tools.tests}"/>
                </exec>
                <fail message="${message}">
                  <condition>
                    <isfailure code="${status}"/>
                  </condition>
                </fail>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What the JVM of Maven itself has to do: for several forks it loads the test classes to hand them out. -->
    <profile>
      <id>java-25</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <properties>
        <forks>2</forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- In this JVM, whose compiler is warm after the first module. -->
              <fork>false</fork>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For .ci/lint. It has folders of its own, so that it can run beside the tests, and takes no class of theirs for checked. -->
    <profile>
      <id>lint</id>
      <properties>
        <mdep.skip>true</mdep.skip>
        <tools.phase>none</tools.phase>
      </properties>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/.* ${errorprone.checks} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <!-- Of the lab. -->
              <execution>
                <id>examples</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/.* ${errorprone.checks} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <!-- Tests need no annotations of nullness. -->
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/.* ${errorprone.checks} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Who only packages, as the first start from a clone does, neither compiles the tests nor installs their tools. -->
    <profile>
      <id>package-only</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <tools.phase>none</tools.phase>
      </properties>
    </profile>
    <!-- No integration tests, and no ahead-of-time cache. -->
    <profile>
      <id>quick</id>
      <properties>
        <skipITs>true</skipITs>
        <tools.phase>none</tools.phase>
        <train>false</train>
      </properties>
    </profile>
    <!-- The tests that the default build leaves out, and only those. -->
    <profile>
      <id>slow</id>
      <properties>
        <unit.tags>slow</unit.tags>
        <it.tags>slow</it.tags>
        <slow.skip>false</slow.skip>
        <tools.tests>slow</tools.tests>
      </properties>
    </profile>
    <!-- A test that is named by -Dtest or -Dit.test runs, slow or not. -->
    <profile>
      <id>named-unit-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <unit.tags>any() | none()</unit.tags>
      </properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <it.tags>any() | none()</it.tags>
        <slow.skip>false</slow.skip>
      </properties>
    </profile>
    <!-- Tests what the last build made, without compiling or training again: for the slow tests in .ci/run. -->
    <profile>
      <id>prebuilt</id>
      <properties>
        <exec.skip>true</exec.skip>
        <maven.clean.skip>true</maven.clean.skip>
        <maven.main.skip>true</maven.main.skip>
        <mdep.skip>true</mdep.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <!-- The property that skips the compilation of tests would skip the tests too. -->
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <skip>true</skip>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-resources-plugin</artifactId>
              <configuration>
                <skip>true</skip>
              </configuration>
            </plugin>
            <!-- A checkout that was never built has no tests, and must not pass for that. -->
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <failIfNoTests>true</failIfNoTests>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
