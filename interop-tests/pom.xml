<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.ferrohsm</groupId>
    <artifactId>ferrohsm</artifactId>
    <version>1.2.0</version>
  </parent>

  <artifactId>interop-tests</artifactId>
  <description>Tests that see everything: real programs against the built product</description>

  <dependencies>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-crypto</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-values</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>token-store</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-core</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-sandbox</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>ferrohsm-jca</artifactId>
      <scope>test</scope>
      <!-- Code here opens the provider's stores itself, which needs the same copy of SQLite. -->
      <exclusions>
        <exclusion>
          <groupId>org.ferrohsm</groupId>
          <artifactId>ferrohsm-embedded</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>ferrohsm-jca</artifactId>
      <type>test-jar</type>
      <!-- Code here opens the provider's stores itself, which needs the same copy of SQLite. -->
      <exclusions>
        <exclusion>
          <groupId>org.ferrohsm</groupId>
          <artifactId>ferrohsm-embedded</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>ferrohsm-test</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.ferrohsm</groupId>
          <artifactId>ferrohsm-jca</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The provider's tests make certificates with it. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>pkcs11-bridge</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>pkcs11-helper</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>admin-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>rest-sidecar</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
    </dependency>
    <!-- JavaApiTest compiles the SDK. -->
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- javax.crypto.KDF; see docs/adr/0008. -->
            <arg>--patch-module=java.base=${maven.multiModuleProjectDirectory}/jca-provider/src/jdk-signatures/java.base</arg>
            <arg>-implicit:none</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- *Test see classes; *IT see the product as it is laid out under dist/, run by `mvn verify`. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>${dist.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>${maven.multiModuleProjectDirectory}/scripts/dist.sh</executable>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}/dist</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <!-- The provider's own tests once more, with a daemon between the provider and the tokens. -->
          <execution>
            <id>java-daemon</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <skipITs>${daemon.skip}</skipITs>
              <argLine>${test.jvm.arithmetic} ${test.jvm.access} ${test.jvm.args}</argLine>
              <dependenciesToScan>
                <dependency>org.ferrohsm:ferrohsm-jca:test-jar:tests</dependency>
              </dependenciesToScan>
              <includes>
                <include>${provider.daemon.tests}</include>
              </includes>
              <reportsDirectory>${project.build.directory}/java-daemon-reports</reportsDirectory>
              <summaryFile>${project.build.directory}/java-daemon-reports/failsafe-summary.xml</summaryFile>
              <systemPropertyVariables>
                <ferrohsm.mode>daemon</ferrohsm.mode>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <!-- Once more with a daemon between the programs and the tokens. -->
          <execution>
            <id>daemon</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <skipITs>${daemon.skip}</skipITs>
              <includes>
                <include>${programs.daemon.tests}</include>
              </includes>
              <reportsDirectory>${project.build.directory}/daemon-reports</reportsDirectory>
              <summaryFile>${project.build.directory}/daemon-reports/failsafe-summary.xml</summaryFile>
              <systemPropertyVariables>
                <ferrohsm.mode>daemon</ferrohsm.mode>
                <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <properties>
    <!-- These tests often wait for a daemon, a server or a terminal. -->
    <test.forks>3</test.forks>
    <test.jvm.quick>${test.jvm.arithmetic}</test.jvm.quick>
    <!-- What differs by mode or JDK runs again in every `make test`. The profile `repeats` has longer lists. -->
    <provider.daemon.tests>org/ferrohsm/jca/ServiceTableTest.java, org/ferrohsm/jca/ManyThreadsTest.java</provider.daemon.tests>
    <programs.daemon.tests>CallsIT, JavaHostsIT, LiveProcessesIT</programs.daemon.tests>
    <programs.second-jdk.tests>CallsIT, JavaHostsIT, JavaToolsIT, LauncherIT</programs.second-jdk.tests>
  </properties>

  <profiles>
    <!-- make test PART=repeats, for which the test workflow has a nightly job. -->
    <profile>
      <id>repeats</id>
      <properties>
        <provider.daemon.tests>
          org/ferrohsm/jca/ServiceTableTest.java, org/ferrohsm/jca/ManyThreadsTest.java, org/ferrohsm/jca/KeyStoreTest.java,
          org/ferrohsm/jca/SignatureTest.java, org/ferrohsm/jca/*CipherTest.java, org/ferrohsm/jca/tls/ServerTest.java
        </provider.daemon.tests>
        <programs.daemon.tests>CallsIT, JavaHostsIT, LiveProcessesIT, Pkcs11Tool*IT, SlotsIT, SshIT, WebServersIT</programs.daemon.tests>
        <programs.second-jdk.tests>
          CallsIT, JavaHostsIT, JavaToolsIT, LauncherIT, BadSurroundingsIT, DaemonIT, ForkIT, LiveProcessesIT, OneChainIT, Pkcs11SealIT,
          ReadmeIT
        </programs.second-jdk.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <!-- Programs that otherwise share a private daemon, each with the tokens in its own process. -->
              <execution>
                <id>embedded</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>Pkcs11Tool*IT, SshIT</include>
                  </includes>
                  <reportsDirectory>${project.build.directory}/embedded-reports</reportsDirectory>
                  <summaryFile>${project.build.directory}/embedded-reports/failsafe-summary.xml</summaryFile>
                  <systemPropertyVariables>
                    <ferrohsm.mode>embedded</ferrohsm.mode>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>second-jdk</id>
      <activation>
        <property>
          <name>second.java.home</name>
        </property>
      </activation>
      <build>
        <plugins>
          <!-- Class-data archives fit one JDK, so the second gets a tree of its own. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>second-dist</id>
                <phase>${dist.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <executable>sh</executable>
                  <arguments>
                    <argument>-ec</argument>
                    <argument>rm -rf target/dist; cp -a ../dist target/dist; target/dist/lib/archive.sh</argument>
                  </arguments>
                  <environmentVariables>
                    <FERROHSM_JAVA_HOME>${second.java.home}</FERROHSM_JAVA_HOME>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <!-- The programs in which a JVM's own ways can be seen. -->
              <execution>
                <id>second-jdk</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <jvm>${second.java.home}/bin/java</jvm>
                  <!-- Several of these few classes mostly wait, and nothing else is left to do meanwhile. -->
                  <forkCount>5</forkCount>
                  <environmentVariables>
                    <FERROHSM_JAVA_HOME>${second.java.home}</FERROHSM_JAVA_HOME>
                  </environmentVariables>
                  <systemPropertyVariables>
                    <dist.folder>${project.build.directory}/dist</dist.folder>
                  </systemPropertyVariables>
                  <includes>
                    <include>${programs.second-jdk.tests}</include>
                  </includes>
                  <reportsDirectory>${project.build.directory}/second-jdk-it-reports</reportsDirectory>
                  <summaryFile>${project.build.directory}/second-jdk-it-reports/failsafe-summary.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
