{{- /* SPDX-FileCopyrightText: The FerroHSM authors */ -}}
{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- $v := .Values }}
apiVersion: v1
kind: Service
metadata:
  {{- include "ferrohsm.metadata" (list . "" (pick $v.service "labels" "annotations")) | nindent 2 }}
spec:
  type: {{ $v.service.type }}
  {{- range $field := list "externalTrafficPolicy" "loadBalancerClass" "loadBalancerIP" "loadBalancerSourceRanges" }}
  {{- with get $v.service $field }}
  {{ $field }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  selector:
    {{- include "ferrohsm.selector" (list . "node") | nindent 4 }}
  ports:
    - {name: https, port: {{ $v.service.port }}, targetPort: https, appProtocol: https{{ with $v.service.nodePort }}, nodePort: {{ . }}{{ end }}}
    {{- if $v.remote.enabled }}
    - {name: remote, port: 8445, targetPort: remote{{ with $v.remote.nodePort }}, nodePort: {{ . }}{{ end }}}
    {{- end }}
    {{- if ($v.kmip).enabled }}
    - {name: kmip, port: 5696, targetPort: kmip{{ with $v.kmip.nodePort }}, nodePort: {{ . }}{{ end }}}
    {{- end }}
---
# Every pod, also a sealed one: PKCS#11 and Java clients choose for themselves, and Prometheus must see them all.
apiVersion: v1
kind: Service
metadata:
  {{- include "ferrohsm.metadata" (list . "nodes") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "ferrohsm.selector" (list . "node") | nindent 4 }}
  ports:
    - {name: https, port: 8443, targetPort: https}
    {{- if $v.remote.enabled }}
    - {name: remote, port: 8445, targetPort: remote}
    {{- end }}
{{- if $v.ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "ferrohsm.metadata" (list . "" (pick $v.ingress "labels" "annotations")) | nindent 2 }}
spec:
  {{- with $v.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ include "ferrohsm.host" . | quote }}]
      {{- with $v.ingress.secret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ include "ferrohsm.host" . | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ quote (include "ferrohsm.prefix" .) }}, port: {name: https}}}
{{- end }}
{{- if $v.networkPolicy.enabled }}
{{- if and (or $v.ingress.enabled (ne $v.service.type "ClusterIP")) (not $v.networkPolicy.from) }}
{{- fail "the network policy would keep out the Ingress or the load balancer: admit it in networkPolicy.from" }}
{{- end }}
{{- $namespaces := list .Release.Namespace }}
{{- range $client := $v.clients }}
{{- with $client.serviceAccount }}
{{- $namespaces = append $namespaces (splitList "/" . | first) }}
{{- end }}
{{- end }}
{{- if $v.monitoring.enabled }}
{{- $namespaces = append $namespaces $v.monitoring.namespace }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "ferrohsm.metadata" (list . "") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "ferrohsm.selector" (list . "node") | nindent 6 }}
  policyTypes: [Ingress{{ if $v.networkPolicy.egress }}, Egress{{ end }}]
  ingress:
    - ports:
        - {port: 8443, protocol: TCP}
        {{- if $v.remote.enabled }}
        - {port: 8445, protocol: TCP}
        {{- end }}
        {{- if ($v.kmip).enabled }}
        - {port: 5696, protocol: TCP}
        {{- end }}
      from:
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: In, values: {{ uniq $namespaces | toJson }}}
        {{- range $v.networkPolicy.from }}
        - {{ toJson . }}
        {{- end }}
  {{- with $v.networkPolicy.egress }}
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    {{- range . }}
    - {{ toJson . }}
    {{- end }}
  {{- end }}
{{- end }}
