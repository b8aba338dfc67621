{{- /* SPDX-FileCopyrightText: The FerroHSM authors */ -}}
{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- $v := .Values }}
{{- $name := include "ferrohsm.prefix" . }}
{{- $tlsSecret := include "ferrohsm.tlsSecret" . }}
{{- $sealAudience := include "ferrohsm.sealAudience" . }}
{{- $hasIdentity := or $sealAudience (eq $v.seal.type "transit") $v.audit.s3.role $v.audit.s3.secret }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "ferrohsm.metadata" (list . "") | nindent 2 }}
spec:
  replicas: {{ $v.replicas }}
  serviceName: {{ $name }}-nodes
  # A sealed pod is not ready, and must not hold up the others.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ eq $v.seal.type "shares" | ternary "OnDelete" "RollingUpdate" }}
  selector:
    matchLabels:
      {{- include "ferrohsm.selector" (list . "node") | nindent 6 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- with $v.persistence.annotations }}
        annotations: {{ toJson . }}
        {{- end }}
      spec:
        {{- include "ferrohsm.claimSpec" . | nindent 8 }}
  template:
    metadata:
      {{- $own := dict "checksum/config" (include "ferrohsm.config" . | sha256sum) "kubectl.kubernetes.io/default-container" "setup" }}
      {{- /* With this label, Azure's webhook gives containers the token that opens the seal. */}}
      {{- if hasKey (merge dict ($v.podLabels | default dict) ($v.commonLabels | default dict)) "azure.workload.identity/use" }}
      {{- $skip := "azure.workload.identity/skip-containers" }}
      {{- $_ := set $own $skip (list "service" "setup" (get ($v.podAnnotations | default dict) $skip) | compact | join ";") }}
      {{- end }}
      {{- include "ferrohsm.podMetadata" (list . "node" $own) | nindent 6 }}
    spec:
      {{- include "ferrohsm.pod" . | nindent 6 }}
      serviceAccountName: {{ include "ferrohsm.account" . | quote }}
      terminationGracePeriodSeconds: 60
      {{- with $v.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- if $v.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson $v.topologySpreadConstraints }}
      {{- else if $v.postgres.hosts }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "ferrohsm.selector" (list $ "node") | nindent 14 }}
        {{- end }}
      {{- end }}
      initContainers:
        - name: init
          {{- include "ferrohsm.container" (list . "daemon") | nindent 10 }}
          args: [kubernetes, init, {{ quote $name }}]
          env:
            - {name: FERROHSM_CONF, value: /etc/ferrohsm/daemon.conf}
            - {name: FERROHSM_JAVA_OPTIONS, value: "-XX:+UseSerialGC -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1"}
            {{- include "ferrohsm.extra" (list $v.extraEnv "daemon") | indent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/ferrohsm}
            - {name: data, mountPath: /var/lib/ferrohsm}
            - {name: seal, mountPath: /run/seal}
            - {name: service, mountPath: /run/service}
            - {name: api, mountPath: /run/kubernetes}
            - {name: daemon-tmp, mountPath: /tmp}
            {{- if $v.postgres.hosts }}
            - {name: database, mountPath: /run/database}
            {{- end }}
            {{- if $hasIdentity }}
            - {name: identity, mountPath: /run/identity}
            {{- end }}
            {{- if $v.restore.claim }}
            - {name: restore, mountPath: /run/restore, readOnly: true}
            {{- end }}
            {{- include "ferrohsm.extra" (list $v.extraVolumeMounts "daemon") | indent 12 }}
        # A sidecar, so that it stops last. It has no liveness probe, because a restart would seal it.
        - name: daemon
          restartPolicy: Always
          {{- include "ferrohsm.container" (list . "daemon") | nindent 10 }}
          args: [daemon]
          env:
            - {name: FERROHSM_CONF, value: /etc/ferrohsm/daemon.conf}
            - {name: FERROHSM_JAVA_OPTIONS, value: "-XX:+UseSerialGC -XX:MaxRAMPercentage=45"}
            {{- include "ferrohsm.extra" (list $v.extraEnv "daemon") | indent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/ferrohsm}
            - {name: data, mountPath: /var/lib/ferrohsm}
            - {name: seal, mountPath: /run/seal, readOnly: true}
            - {name: socket, mountPath: /run/ferrohsm}
            - {name: daemon-tmp, mountPath: /tmp}
            {{- if $v.postgres.hosts }}
            - {name: database, mountPath: /run/database}
            {{- end }}
            {{- if $hasIdentity }}
            - {name: identity, mountPath: /run/identity}
            {{- end }}
            {{- include "ferrohsm.extra" (list $v.extraVolumeMounts "daemon") | indent 12 }}
      containers:
        - name: service
          {{- include "ferrohsm.container" (list . "service") | nindent 10 }}
          args: [serve]
          env:
            - {name: FERROHSM_CONF, value: /etc/ferrohsm/service.conf}
            - {name: FERROHSM_JAVA_OPTIONS, value: "-XX:MaxRAMPercentage=50"}
            {{- include "ferrohsm.extra" (list $v.extraEnv "service") | indent 12 }}
          ports:
            - {name: https, containerPort: 8443}
            {{- if $v.remote.enabled }}
            - {name: remote, containerPort: 8445}
            {{- end }}
            {{- if ($v.kmip).enabled }}
            - {name: kmip, containerPort: 5696}
            {{- end }}
          startupProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/live}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/live}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/ready}
            periodSeconds: 3
            timeoutSeconds: 5
          lifecycle:
            # New connections arrive until every node has learnt that this pod is leaving.
            preStop: {exec: {command: [sleep, "5"]}}
          volumeMounts:
            - {name: config, mountPath: /etc/ferrohsm}
            # Read-only, or the service could put its own socket there, and get the PINs from setup.
            - {name: socket, mountPath: /run/ferrohsm, readOnly: true}
            - {name: service, mountPath: /run/service, readOnly: true}
            - {name: service-tmp, mountPath: /tmp}
            {{- if $tlsSecret }}
            - {name: tls, mountPath: /run/tls}
            {{- end }}
            {{- include "ferrohsm.extra" (list $v.extraVolumeMounts "service") | indent 12 }}
        - name: setup
          {{- include "ferrohsm.container" (list . "setup") | nindent 10 }}
          args: [kubernetes, setup, {{ quote $name }}]
          env:
            - {name: FERROHSM_CONF, value: /etc/ferrohsm/setup.conf}
            - {name: FERROHSM_JAVA_OPTIONS, value: "-XX:+UseSerialGC -Xms16m -Xmx96m -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError"}
            {{- include "ferrohsm.extra" (list $v.extraEnv "setup") | indent 12 }}
          readinessProbe:
            exec: {command: [test, -e, /tmp/ready]}
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts:
            - {name: config, mountPath: /etc/ferrohsm}
            - {name: socket, mountPath: /run/ferrohsm, readOnly: true}
            - {name: service, mountPath: /run/service}
            - {name: api, mountPath: /run/kubernetes}
            - {name: setup-tmp, mountPath: /tmp}
            {{- include "ferrohsm.extra" (list $v.extraVolumeMounts "setup") | indent 12 }}
      volumes:
        - name: config
          configMap: {name: {{ $name }}-config}
        - {{ include "ferrohsm.apiVolume" . | indent 10 | trim }}
        {{- range list "seal" "socket" "service" "daemon-tmp" "service-tmp" "setup-tmp" }}
        - name: {{ . }}
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        {{- end }}
        {{- if $v.postgres.hosts }}
        - {{ include "ferrohsm.databaseVolume" (list . $v.postgres.secret (print $name "-config")) | indent 10 | trim }}
        {{- end }}
        {{- if $hasIdentity }}
        - name: identity
          projected:
            defaultMode: 0440
            sources:
              {{- if $sealAudience }}
              - serviceAccountToken: {path: seal-token, audience: {{ quote $sealAudience }}, expirationSeconds: 3600}
              {{- else if eq $v.seal.type "transit" }}
              - secret: {name: {{ quote $v.seal.secret }}, items: [{key: token, path: seal-token}]}
              {{- end }}
              {{- if $v.audit.s3.role }}
              - serviceAccountToken: {path: s3-token, audience: sts.amazonaws.com, expirationSeconds: 3600}
              {{- else if $v.audit.s3.secret }}
              - secret: {name: {{ quote $v.audit.s3.secret }}, items: [{key: s3.key, path: s3.key}]}
              {{- end }}
        {{- end }}
        {{- with $tlsSecret }}
        - name: tls
          secret:
            secretName: {{ quote . }}
            defaultMode: 0440
            items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}]
        {{- end }}
        {{- with $v.restore.claim }}
        - name: restore
          persistentVolumeClaim: {claimName: {{ quote . }}, readOnly: true}
        {{- end }}
        {{- include "ferrohsm.extraVolumes" (list . "daemon" "service" "setup") | indent 8 }}
{{- if gt (int $v.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "ferrohsm.metadata" (list . "") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "ferrohsm.selector" (list . "node") | nindent 6 }}
{{- end }}
