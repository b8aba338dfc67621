{{- /* SPDX-FileCopyrightText: The FerroHSM authors */ -}}
{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}

{{- /* The token as `ferrohsm apply` reads it, except for the cluster's issuer and the webhooks' addresses. */}}
{{- define "ferrohsm.token" -}}
{{- $v := .Values }}
{{- $clients := deepCopy $v.clients }}
{{- if $v.backup.schedule }}
{{- $_ := set $clients "backup" (dict "owners" $v.backup.owners "allow" (list "backup") "serviceAccount" (printf "%s/%s-backup" .Release.Namespace (include "ferrohsm.prefix" .))) }}
{{- end }}
{{- if $v.monitoring.enabled }}
{{- $_ := set $clients "metrics" (dict "owners" $v.monitoring.owners "allow" (list "monitor")) }}
{{- end }}
{{- range $client := $clients }}
{{- with $client.serviceAccount }}
{{- $_ := set $client "jwt" (dict "subject" (print "system:serviceaccount:" (replace "/" ":" .)) "audience" $v.audience) }}
{{- $_ = unset $client "serviceAccount" }}
{{- end }}
{{- end }}
{{- $token := dict "profile" $v.token.profile "keys" $v.keys "clients" $clients "people" $v.people "issuers" $v.issuers "webhooks" $v.webhooks }}
{{- if $v.policy }}
{{- $_ := set $token "policy" "policy.json" }}
{{- end }}
{{- with $v.modules }}
{{- $_ := set $token "modules" (keys . | sortAlpha) }}
{{- end }}
{{- toJson $token }}
{{- end }}

{{- /* The Secrets and claims that the values name, as a JSON list. "when" is the first run, later ones, or always. */}}
{{- define "ferrohsm.requirements" -}}
{{- $v := .Values }}
{{- $secrets := list
  (list "postgres.secret" $v.postgres.secret "password" "always")
  (list "postgres.ownerSecret" $v.postgres.ownerSecret "password" "always")
  (list "postgres.caSecret" $v.postgres.caSecret "ca.crt" "always")
  (list "pins.secret" $v.pins.secret "so-pin pin" "first")
  (list "tls.secret" $v.tls.secret "tls.crt tls.key" "always")
  (list "audit.s3.secret" $v.audit.s3.secret "s3.key" "always") }}
{{- if eq $v.seal.type "credential" }}
{{- $when := or $v.seal.secret $v.restore.claim $v.restore.place | empty | ternary "later" "always" }}
{{- $secrets = append $secrets (list "the seal" (include "ferrohsm.sealSecret" .) "ferrohsm.seal" $when) }}
{{- else }}
{{- $secrets = append $secrets (list "seal.secret" $v.seal.secret "token" "always") }}
{{- end }}
{{- range $name, $hook := $v.webhooks }}
{{- $secrets = append $secrets (list (printf "webhooks.%s.secret" $name) $hook.secret "url" "always") }}
{{- end }}
{{- $all := list }}
{{- range $secrets }}
{{- if index . 1 }}
{{- $all = append $all (dict "kind" "SECRET" "purpose" (first .) "name" (index . 1) "keys" (index . 2 | splitList " ") "when" (last . | upper)) }}
{{- end }}
{{- end }}
{{- range $purpose, $name := dict "backup.claim" $v.backup.claim "restore.claim" $v.restore.claim "migrate.backup.claim" $v.migrate.backup.claim }}
{{- if $name }}
{{- $all = append $all (dict "kind" "CLAIM" "purpose" $purpose "name" $name "keys" list "when" "ALWAYS") }}
{{- end }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{- /* What the pods and the hooks need to know of their surroundings, as JSON. The claim is empty if it is not to be checked. */}}
{{- define "ferrohsm.platform" -}}
{{- $v := .Values }}
{{- $claim := dict }}
{{- if and $v.replicas (ne (toString $v.persistence.check) "false") }}
{{- $labels := include "ferrohsm.selector" (list . "node") | fromYaml }}
{{- $claim = dict "labels" $labels "annotations" ($v.persistence.annotations | default dict) "spec" (include "ferrohsm.claimSpec" . | fromYaml) }}
{{- end }}
{{- dict
  "release" .Release.Name
  "nameRecord" (include "ferrohsm.nameRecord" .)
  "serviceUser" (include "ferrohsm.ids" . | fromJson).service
  "jwksUrl" (($v.jwks).url | default "")
  "jwksCa" (($v.jwks).ca | default "")
  "claim" $claim
  | toJson }}
{{- end }}

{{- /* What the verbs of `ferrohsm kubernetes` go by. They read it from Kubernetes' API, so all pods see a change at once. */}}
{{- define "ferrohsm.plan" -}}
{{- $v := .Values }}
{{- $files := deepCopy $v.files }}
{{- if $v.policy }}
{{- $_ := set $files "policy.json" $v.policy }}
{{- end }}
{{- /* The first images would ignore another name or user, and notice no changed name. They refuse a plan without "requirements". */}}
{{- $fitsAnyImage := and (eq (include "ferrohsm.prefix" .) .Release.Name) (eq (include "ferrohsm.ids" . | fromJson).service "1001") }}
{{- dict
  "label" $v.token.label
  "token" (include "ferrohsm.token" . | fromJson)
  "files" $files
  "modules" $v.modules
  "prune" $v.prune
  "url" (include "ferrohsm.url" .)
  "replicas" $v.replicas
  "monitoring" $v.monitoring.enabled
  "restore" ($v.restore.place | default $v.restore.file)
  "pins" (dict "name" (include "ferrohsm.pinsSecret" .) "provided" (not (empty $v.pins.secret)))
  "seal" (dict "type" $v.seal.type "shares" $v.seal.shares "threshold" $v.seal.threshold
    "secret" (dict "name" (include "ferrohsm.sealSecret" .) "provided" (not (empty (include "ferrohsm.ownSealSecret" .)))))
  "tls" (dict "secret" (include "ferrohsm.tlsSecret" .) "names" (include "ferrohsm.names" . | fromJsonArray)
    "caNamespaces" (without $v.tls.caNamespaces .Release.Namespace | uniq))
  (ternary "requirements" "needs" $fitsAnyImage) (include "ferrohsm.requirements" . | fromJsonArray)
  "platform" (include "ferrohsm.platform" . | fromJson)
  | toPrettyJson }}
{{- end }}
