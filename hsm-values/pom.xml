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

  <artifactId>hsm-values</artifactId>
  <name>FerroHSM values</name>
  <description>Constants, faults, attributes, parameters and configuration, shared by the token and its clients</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <native.folder>${project.basedir}/../pkcs11-native</native.folder>
    <native.generator>${native.folder}/generator/src/main/java</native.generator>
  </properties>

  <build>
    <plugins>
      <!-- org.ferrohsm.core.ck comes from pkcs11-native/spec/constants.csv. -->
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
            <id>generate-constants</id>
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
                <argument>constants</argument>
                <argument>${native.folder}</argument>
                <argument>${project.build.directory}/generated-sources/ck</argument>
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
            <id>add-constants</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/ck</source>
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
                <include>org/ferrohsm/core/ChildJvm*</include>
                <include>org/ferrohsm/core/FullCollection*</include>
                <include>org/ferrohsm/core/Signals*</include>
                <include>org/ferrohsm/core/fault/Corpus*</include>
                <include>org/ferrohsm/core/fault/FaultAssertions*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
