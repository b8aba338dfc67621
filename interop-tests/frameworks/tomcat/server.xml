<?xml version="1.0" encoding="UTF-8"?>
<Server port="-1">
  <Listener className="org.apache.catalina.core.JreMemoryLeakPreventionListener"/>
  <Service name="Catalina">
    <!-- Threads are never renewed, so that whatever a stopped application leaves in them shows. -->
    <Connector address="127.0.0.1" port="0" maxThreads="10"/>
    <!-- The background thread would close jars at varying times, and so change the number of descriptors. -->
    <Engine name="Catalina" defaultHost="localhost" backgroundProcessorDelay="-1">
      <Realm className="org.apache.catalina.realm.MemoryRealm"/>
      <Host name="localhost" appBase="webapps" autoDeploy="false"/>
    </Engine>
  </Service>
</Server>
