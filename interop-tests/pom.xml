<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.ferrohsm</groupId>
    <artifactId>ferrohsm</artifactId>
    <version>2.0.0-SNAPSHOT</version>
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
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- These tests mostly compute, so a third JVM would only compile the same code once more. -->
          <forkCount>2</forkCount>
        </configuration>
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
    <java17.skip>true</java17.skip>
    <!-- The integration tests often wait for a daemon, a server or a terminal. -->
    <test.forks>3</test.forks>
    <test.jvm.quick>${test.jvm.arithmetic}</test.jvm.quick>
    <!-- The integration tests of `make test`. They may use only the packages of the set quick-test in .ci/provision.sh. -->
    <programs.quick.tests>ReadmeIT, Pkcs11ToolKeysIT, SshIT, NssIT, WebServersIT</programs.quick.tests>
    <!-- What differs by mode or JDK runs again in `make test-all`. The profile `repeats` has a longer list for each mode. -->
    <provider.daemon.tests>org/ferrohsm/jca/ServiceTableTest.java, org/ferrohsm/jca/ManyThreadsTest.java</provider.daemon.tests>
    <programs.daemon.tests>CallsIT, LiveProcessesIT</programs.daemon.tests>
    <programs.java17.tests>JavaHostsIT, JavaIsolationIT, JavaTestTokenIT, JavaToolsIT, Pkcs11SealIT</programs.java17.tests>
  </properties>

  <profiles>
    <!-- make test. ReplayTest takes as long as all the programs together, so it runs beside them, and no core waits for it. -->
    <profile>
      <id>quick</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <excludes>
                <exclude>**/simulator/ReplayTest.java</exclude>
                <exclude>**/*$*</exclude>
              </excludes>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <configuration>
                  <includes>
                    <include>**/simulator/ReplayTest.java, ${programs.quick.tests}</include>
                  </includes>
                  <!-- The longest classes then begin first. -->
                  <runOrder>reversealphabetical</runOrder>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- make test-rest -->
    <profile>
      <id>slow</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <configuration>
                  <excludes>
                    <exclude>${programs.quick.tests}</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- make test-rest PART=repeats, for which the test workflow has a nightly job. -->
    <profile>
      <id>repeats</id>
      <properties>
        <provider.daemon.tests>
          org/ferrohsm/jca/ServiceTableTest.java, org/ferrohsm/jca/ManyThreadsTest.java, org/ferrohsm/jca/KeyStoreTest.java,
          org/ferrohsm/jca/SignatureTest.java, org/ferrohsm/jca/*CipherTest.java, org/ferrohsm/jca/tls/ServerTest.java
        </provider.daemon.tests>
        <programs.daemon.tests>CallsIT, JavaHostsIT, LiveProcessesIT, Pkcs11Tool*IT, SlotsIT, SshIT, WebServersIT</programs.daemon.tests>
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
      <id>java-17</id>
      <activation>
        <property>
          <name>java17.home</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <!-- Other people's programs run on Java 17, while the tests and the product's own processes stay on 25. -->
              <execution>
                <id>java-17</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <systemPropertyVariables>
                    <application.jdk>${java17.home}</application.jdk>
                  </systemPropertyVariables>
                  <includes>
                    <include>${programs.java17.tests}</include>
                  </includes>
                  <reportsDirectory>${project.build.directory}/java-17-reports</reportsDirectory>
                  <summaryFile>${project.build.directory}/java-17-reports/failsafe-summary.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
