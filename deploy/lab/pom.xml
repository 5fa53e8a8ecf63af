<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.coffer</groupId>
    <artifactId>coffer</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lab</artifactId>
  <name>Coffer: lab</name>

  <properties>
    <!-- That of the toolchain. -->
    <javac>javac</javac>
  </properties>

  <!-- Knows Coffer only as its users do: by its command line and over HTTP. It runs with a node's libraries, so that packages
    need no others: only what a node has may stand here without a scope. -->
  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- For the certificates of "lab run" as a proxy, which users of @CofferLab do not need. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- For @CofferLab, whose users bring their own. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For examples/ContainerTest.java. -->
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <version>2.0.5</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>apache5-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>eventstream</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The example with a container needs Docker: it is compiled, and not run. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>examples</id>
            <phase>test-compile</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/examples</compileSourceRoot>
              </compileSourceRoots>
              <useIncrementalCompilation>false</useIncrementalCompilation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Compiles @CofferLab, and all classes that it names, again for Java 17. The compiler plugin would find them up to date. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>java-17</id>
            <phase>compile</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${javac}</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>--release=17</argument>
                <argument>-g</argument>
                <argument>-parameters</argument>
                <argument>-proc:none</argument>
                <argument>-Xprefer:source</argument>
                <argument>--source-path=${project.build.sourceDirectory}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>-d</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/junit/CofferLab.java</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/package-info.java</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/cluster/package-info.java</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/fault/package-info.java</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/gateway/package-info.java</argument>
                <argument>${project.build.sourceDirectory}/coffer/lab/junit/package-info.java</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/*$*</exclude>
            <exclude>ContainerTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <!-- Its integration tests start nodes from node/target, which a module before this one has packaged. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <skip>${slow.skip}</skip>
          <argLine>${jvm.flags} ${test.flags} -Xmx1g</argLine>
          <systemPropertyVariables>
            <coffer.installation>${project.basedir}/../..</coffer.installation>
          </systemPropertyVariables>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- There is no toolchain then, and the PATH may have no compiler. -->
    <profile>
      <id>java-25</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <properties>
        <javac>${java.home}/bin/javac</javac>
      </properties>
    </profile>
    <!-- Playwright drives the console in a browser. A build without tests does not download its 200 MB. -->
    <profile>
      <id>browser</id>
      <activation>
        <property>
          <name>!skipTests</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>playwright</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
