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

  <artifactId>hsm-core</artifactId>
  <name>FerroHSM core</name>
  <description>The token model: the only module that sees key material</description>

  <properties>
    <!-- All other modules wait for this one. -->
    <test.forks>2</test.forks>
    <maven.compiler.release>17</maven.compiler.release>
    <test.jvm.quick>${test.jvm.arithmetic}</test.jvm.quick>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-values</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-audit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>token-store</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-sandbox</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpg-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>org/ferrohsm/core/boot/TestTokens*</include>
                <include>org/ferrohsm/core/boot/MigratedPolicy.class</include>
                <include>org/ferrohsm/core/fixture/SteppedTime.class</include>
                <include>org/ferrohsm/core/governance/Voter.class</include>
                <include>org/ferrohsm/core/governance/ApproverFiles.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A build without tests makes no jar of fixtures, and Maven would still look for it. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.ferrohsm</groupId>
          <artifactId>hsm-audit</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.ferrohsm</groupId>
          <artifactId>hsm-values</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.ferrohsm</groupId>
          <artifactId>hsm-sandbox</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.ferrohsm</groupId>
          <artifactId>token-store</artifactId>
          <type>test-jar</type>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <!-- Not a dependency: its classes have the names of Bouncy Castle's. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>runtime-jars</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>bc-fips</id>
                <phase>generate-test-resources</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifact>org.bouncycastle:bc-fips:${bc-fips.version}</artifact>
                  <outputDirectory>${project.basedir}/target</outputDirectory>
                  <stripVersion>true</stripVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
