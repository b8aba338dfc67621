{{- /* SPDX-FileCopyrightText: The FerroHSM authors */ -}}
{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}

{{- /* The audience of the token that the seal exchanges; empty for a seal that has none. */}}
{{- define "ferrohsm.sealAudience" -}}
{{- with .Values.seal }}
{{- .audience | default (get (dict "aws" "sts.amazonaws.com" "gcp" (print "https:" .provider) "azure" "api://AzureADTokenExchange") .type) }}
{{- end }}
{{- end }}

{{- /* The files of /etc/ferrohsm, as the data of a ConfigMap. A change restarts the pods. */}}
{{- define "ferrohsm.config" -}}
{{- $v := .Values }}
{{- $common := merge (dict "mode" "daemon" "daemon.socket" "/run/ferrohsm/socket/daemon.sock" "serve.url" (include "ferrohsm.url" .)) $v.config }}
{{- $daemon := dict
  "store" ($v.postgres.hosts | empty | ternary "sqlite:/var/lib/ferrohsm/store/store.db" (include "ferrohsm.postgresUrl" (list . $v.postgres.user)))
  "node.folder" "/var/lib/ferrohsm/node"
  "daemon.allow" (include "ferrohsm.ids" . | fromJson).service
  "seal.folder" "/etc/ferrohsm"
  "seal.key.file" "/etc/ferrohsm/seal.key"
  "seal.credentials.folder" "/run/seal"
  "audit.key.folder" "/var/lib/ferrohsm/audit-keys"
  "audit.anchors" (join " " $v.audit.anchors)
  "backup.to" (join " " $v.backup.to)
  "audit.anchor.folder" "/var/lib/ferrohsm/anchors"
  "audit.anchor.s3.region" $v.audit.s3.region
  "audit.anchor.s3.key.file" ($v.audit.s3.secret | empty | ternary "/etc/ferrohsm/s3.key" "/run/identity/s3.key") }}
{{- $service := dict
  "serve.listen" "https://0.0.0.0:8443"
  "serve.listen-remote" ($v.remote.enabled | ternary "0.0.0.0:8445" "")
  "serve.listen-kmip" (($v.kmip).enabled | empty | ternary "" "0.0.0.0:5696")
  "serve.folder" (include "ferrohsm.tlsSecret" . | empty | ternary "/run/service/tls" "/run/tls")
  "serve.clients.folder" "/run/service/clients" -}}
daemon.conf: |
  {{- include "ferrohsm.lines" (merge $daemon $common) | trim | nindent 2 }}
service.conf: |
  {{- include "ferrohsm.lines" (merge $service $common) | trim | nindent 2 }}
setup.conf: |
  {{- include "ferrohsm.lines" (merge (dict "serve.clients.folder" "/tmp/clients") $common) | trim | nindent 2 }}

{{- with $v.seal }}
{{- $token := "/run/identity/seal-token" }}
{{- $lines := get (dict
  "aws" (dict "identity" "web-identity" "role" .role "identity-token-file" $token "identity-address" .identityAddress)
  "gcp" (dict "credentials-file" "federation.json")
  "azure" (dict "identity" "workload" "tenant" .tenant "client-id" .clientId "identity-token-file" $token "authority" .identityAddress)
  "transit" (dict "token-file" $token)) .type }}
{{- if $lines }}
{{ .type }}.conf: |
  {{- $all := merge $lines (dict "type" .type "key" .key "address" .address "ca-file" (.ca | empty | ternary "" "seal-ca.crt")) .settings }}
  {{- include "ferrohsm.lines" $all | trim | nindent 2 }}
{{- end }}
{{- with .ca }}
seal-ca.crt: {{ quote . }}
{{- end }}
{{- if eq .type "gcp" }}
federation.json: |
  {{- dict
    "type" "external_account"
    "audience" .provider
    "subject_token_type" "urn:ietf:params:oauth:token-type:jwt"
    "token_url" (.identityAddress | default "https://sts.googleapis.com/v1/token")
    "credential_source" (dict "file" $token)
    | toPrettyJson | nindent 2 }}
{{- end }}
{{- end }}

{{- with $v.audit.s3.role }}
s3.key: |
  identity = web-identity
  identity-token-file = /run/identity/s3-token
  role = {{ . }}
  {{- if eq $v.seal.type "aws" }}
  {{- include "ferrohsm.lines" (dict "identity-address" $v.seal.identityAddress "ca-file" ($v.seal.ca | empty | ternary "" "seal-ca.crt")) | indent 2 }}
  {{- end }}
{{- end }}
{{- with $v.postgres.ca }}
database-ca: {{ quote . }}
{{- end }}
{{- end }}
