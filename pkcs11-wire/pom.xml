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

  <artifactId>pkcs11-wire</artifactId>
  <name>FerroHSM wire protocol</name>
  <description>The messages of the wire: read and written, by the daemon and by its Java clients</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <native.folder>${project.basedir}/../pkcs11-native</native.folder>
    <native.generator>${native.folder}/generator/src/main/java</native.generator>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ferrohsm</groupId>
      <artifactId>hsm-values</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Call, AttributeKind and ParameterLayout come from the tables of pkcs11-native. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-generator</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/javac</executable>
              <arguments>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>-d</argument>
                <argument>${project.build.directory}/generator</argument>
                <argument>-sourcepath</argument>
                <argument>${native.generator}</argument>
                <argument>${native.generator}/org/ferrohsm/generator/Main.java</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>generate-wire</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-cp</argument>
                <argument>${project.build.directory}/generator</argument>
                <argument>org.ferrohsm.generator.Main</argument>
                <argument>wire</argument>
                <argument>${native.folder}</argument>
                <argument>${project.build.directory}/generated-sources/wire</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-wire</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/wire</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
                <include>org/ferrohsm/wire/Bytes*</include>
                <include>org/ferrohsm/wire/Golden*</include>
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
          <artifactId>hsm-values</artifactId>
          <type>test-jar</type>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
