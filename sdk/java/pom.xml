<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- For its compiler checks and formatter. This is no module of that build, because its tests need the built service. -->
  <parent>
    <groupId>org.ferrohsm</groupId>
    <artifactId>ferrohsm</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ferrohsm-sdk-parent</artifactId>
  <packaging>pom</packaging>

  <modules>
    <module>client</module>
    <module>tink</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <errorprone.options>../../.mvn/error-prone.txt</errorprone.options>
  </properties>

  <build>
    <plugins>
      <!-- The published poms have no parent, so that each jar can be installed alone. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <outputDirectory>${project.build.directory}</outputDirectory>
          <pomElements>
            <name>resolve</name>
            <description>resolve</description>
          </pomElements>
        </configuration>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
