{{- /* SPDX-FileCopyrightText: The FerroHSM authors */ -}}
{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}

{{- /* Values that cannot work together. The schema could refuse them too, but could not say why. */}}
{{- define "ferrohsm.validate" -}}
{{- $v := .Values }}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" (include "ferrohsm.prefix" .)) }}
{{- fail (printf "%s cannot be the Service's name: give the release or fullnameOverride up to 40 lower-case letters, digits and hyphens, with a letter first" (include "ferrohsm.prefix" .)) }}
{{- end }}
{{- if eq (toString $v.enabled) "false" }}
{{- fail "enabled is false, but the chart would be installed: add a condition to the parent chart's dependency" }}
{{- end }}
{{- include "ferrohsm.validatePods" . }}

{{- range $field := list "nodePort" "externalTrafficPolicy" "loadBalancerClass" "loadBalancerIP" "loadBalancerSourceRanges" }}
{{- if and (get $v.service $field) (ne $v.service.type "LoadBalancer") (or (eq $v.service.type "ClusterIP") (hasPrefix "load" $field)) }}
{{- fail (printf "service.%s does not apply to a Service of the type %s: check service.type" $field $v.service.type) }}
{{- end }}
{{- end }}
{{- if and $v.remote.nodePort (or (not $v.remote.enabled) (eq $v.service.type "ClusterIP")) }}
{{- fail "remote.nodePort needs remote.enabled, and the service.type NodePort or LoadBalancer" }}
{{- end }}
{{- if and ($v.kmip).nodePort (or (not $v.kmip.enabled) (eq $v.service.type "ClusterIP")) }}
{{- fail "kmip.nodePort needs kmip.enabled, and the service.type NodePort or LoadBalancer" }}
{{- end }}
{{- range $name, $client := $v.clients }}
{{- if and $client.kmip (not ($v.kmip).enabled) }}
{{- fail (printf "clients.%s.kmip needs kmip.enabled" $name) }}
{{- end }}
{{- end }}
{{- if and ($v.jwks).ca (not ($v.jwks).url) }}
{{- fail "jwks.ca needs jwks.url" }}
{{- end }}

{{- with $v.postgres }}
{{- if and (gt (int $v.replicas) 1) (not .hosts) }}
{{- fail "several replicas cannot share SQLite: set postgres.hosts, or replicas to 1" }}
{{- else if and (not .hosts) (or .secret .ownerSecret .caSecret .ca $v.migrate.backup.claim) }}
{{- fail "the values for PostgreSQL would be ignored, and the store would be SQLite: set postgres.hosts" }}
{{- else if and .hosts (not .secret) }}
{{- fail "set postgres.secret to the name of a Secret with the key password" }}
{{- else if and .ca .caSecret }}
{{- fail "set postgres.ca or postgres.caSecret, but not both" }}
{{- else if and .hosts (hasPrefix "verify" .sslmode) (not (or .ca .caSecret)) }}
{{- fail "the database's certificate cannot be verified: set postgres.caSecret or postgres.ca" }}
{{- else if and (eq .standby "none") (gt (len .hosts) 1) }}
{{- fail "postgres.standby is none, which allows only one of postgres.hosts" }}
{{- else if and .ownerSecret (or (eq .user .owner) (eq .secret .ownerSecret)) }}
{{- fail "the pods must not be the database's owner: give postgres.user and postgres.secret other values than the owner's" }}
{{- else if and $v.migrate.backup.claim (not .ownerSecret) }}
{{- fail "migrate.backup needs postgres.ownerSecret" }}
{{- else if and .ownerSecret (eq (include "ferrohsm.hookMode" $) "none") }}
{{- fail "no job would use postgres.ownerSecret: set hooks.mode to jobs, or leave the Secret out and run `ferrohsm store migrate` yourself" }}
{{- end }}
{{- end }}

{{- $needs := dict "aws" (list "key" "role") "gcp" (list "key" "provider") "azure" (list "key" "address" "tenant" "clientId") "transit" (list "key" "address" "secret") }}
{{- $cloud := list "address" "audience" "identityAddress" "ca" "settings" }}
{{- $takes := dict "aws" $cloud "gcp" $cloud "azure" $cloud "transit" (list "ca" "settings") "credential" (list "secret") }}
{{- range $field := without (keys $v.seal | sortAlpha) "type" "shares" "threshold" }}
{{- $needed := has $field (get $needs $v.seal.type | default list) }}
{{- if and $needed (not (get $v.seal $field)) }}
{{- fail (printf "a seal of the type %s needs seal.%s" $v.seal.type $field) }}
{{- else if and (get $v.seal $field) (not $needed) (not (has $field (get $takes $v.seal.type | default list))) }}
{{- fail (printf "seal.%s does not apply to a seal of the type %s: check seal.type" $field $v.seal.type) }}
{{- end }}
{{- end }}
{{- if gt (int $v.seal.threshold) (int $v.seal.shares) }}
{{- fail "seal.threshold cannot be more than seal.shares" }}
{{- end }}

{{- with $v.tls }}
{{- if gt (list .secret .issuerRef .acme.email | compact | len) 1 }}
{{- fail "set only one of tls.secret, tls.issuerRef and tls.acme.email" }}
{{- else if and .issuerRef (not .issuerRef.name) }}
{{- fail "tls.issuerRef needs a name" }}
{{- else if ne (empty .acme.email) (empty .acme.solvers) }}
{{- fail "set both tls.acme.email and tls.acme.solvers, as cert-manager takes them" }}
{{- else if and .secret .names }}
{{- fail "tls.names cannot change the certificate in tls.secret" }}
{{- else if and (not (include "ferrohsm.hasClusterNames" $)) (not $v.url) }}
{{- fail "the certificate will not have the Services' names: set url to the address that it is for" }}
{{- end }}
{{- end }}
{{- if and $v.ingress.enabled (not $v.url) }}
{{- fail "an Ingress needs url, such as https://hsm.example.org" }}
{{- end }}

{{- if ne (empty $v.backup.schedule) (empty $v.backup.claim) }}
{{- fail "set both backup.schedule and backup.claim" }}
{{- end }}
{{- range $name, $source := dict "restore" $v.restore "migrate.backup" $v.migrate.backup }}
{{- if ne (empty $source.claim) (empty $source.file) }}
{{- fail (printf "set both %s.claim and %s.file" $name $name) }}
{{- end }}
{{- end }}
{{- if and $v.restore.claim $v.restore.place }}
{{- fail "set restore.place or restore.claim, but not both" }}
{{- else if and (or $v.restore.claim $v.restore.place) (gt (int $v.replicas) 1) }}
{{- fail "restore with one replica, and add the others when you remove the value restore" }}
{{- end }}

{{- $places := append ($v.backup.to | default list) $v.restore.place | compact }}
{{- range $place := $places }}
{{- $isMounted := hasPrefix "s3:" $place }}
{{- range include "ferrohsm.extra" (list $v.extraVolumeMounts "daemon") | fromYamlArray }}
{{- $isMounted = or $isMounted (hasPrefix (print (clean .mountPath) "/") (print (clean $place) "/")) }}
{{- end }}
{{- if not $isMounted }}
{{- fail (printf "the place %s is in no volume of extraVolumeMounts, so it would be lost with the pod or the store" $place) }}
{{- end }}
{{- end }}

{{- $s3 := regexMatch "(^| )s3:" (concat ($v.audit.anchors | default list) $places | join " ") }}
{{- if ne (list $v.audit.s3.role $v.audit.s3.secret | compact | len) (ternary 1 0 $s3) }}
{{- fail "s3: in audit.anchors, backup.to or restore.place, and exactly one of audit.s3.role and audit.s3.secret, go together" }}
{{- end }}

{{- range $name, $client := $v.clients }}
{{- if and $client.serviceAccount $client.jwt }}
{{- fail (printf "clients.%s can have serviceAccount or jwt, but not both" $name) }}
{{- else if or (and (eq $name "backup") $v.backup.schedule) (and (eq $name "metrics") $v.monitoring.enabled) }}
{{- fail (printf "the chart makes a client named %s itself: give clients.%s another name" $name $name) }}
{{- end }}
{{- end }}
{{- if and $v.modules (not $v.policy) }}
{{- fail "modules need the policy that names them: set policy" }}
{{- end }}
{{- if hasKey $v.files "policy.json" }}
{{- fail "give the policy in the value policy, and not in files" }}
{{- end }}
{{- range $key := keys $v.config | sortAlpha }}
{{- if regexMatch "^(store|mode|node|remote|token\\.profile|backup\\.to|daemon\\.(socket|allow|officers)|audit\\.(anchors|anchor\\.s3\\.region)|serve\\.(url|listen.*|acme.*|kms.*)|.*\\.(folder|file))$" $key }}
{{- fail (printf "config cannot set %s, which the chart decides" $key) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Values that would give the seal to others, or that the platform would refuse without a word to Helm. */}}
{{- define "ferrohsm.validatePods" -}}
{{- $v := .Values }}
{{- $ids := include "ferrohsm.ids" . | fromJson }}
{{- if eq $ids.daemon $ids.service }}
{{- fail "the daemon would take the service for its own user: give serviceUser another id than podSecurityContext.runAsUser" }}
{{- end }}
{{- if pick ($v.securityContext | default dict) "runAsUser" "runAsGroup" }}
{{- fail "the containers cannot all have one user: set podSecurityContext.runAsUser, runAsGroup or serviceUser instead of those of securityContext" }}
{{- end }}
{{- if and .Release.IsInstall (.Capabilities.APIVersions.Has "security.openshift.io/v1") (not ($v.podSecurityContext).runAsUser) }}
{{- fail "OpenShift refuses the user 1000: set podSecurityContext.runAsUser to the first number of the namespace's annotation openshift.io/sa.scc.uid-range, or to 1000 if the service accounts may use nonroot-v2" }}
{{- end }}

{{- $account := $v.serviceAccount | default dict }}
{{- if eq (toString $account.name) "default" }}
{{- fail "every pod of the namespace could read the seal: give serviceAccount.name another value than default" }}
{{- else if regexMatch (printf "^%s-(hooks|backup)$" (include "ferrohsm.prefix" .)) (toString $account.name) }}
{{- fail (printf "the jobs run as %s, and could read the seal: give serviceAccount.name another value" $account.name) }}
{{- else if and (eq (toString $account.create) "false") (or (not $account.name) $account.annotations) }}
{{- fail "without serviceAccount.create, set serviceAccount.name, and no serviceAccount.annotations" }}
{{- end }}
{{- range $key := keys ($account.annotations | default dict) ($v.commonAnnotations | default dict) | sortAlpha }}
{{- if has $key (list "eks.amazonaws.com/role-arn" "iam.gke.io/gcp-service-account" "azure.workload.identity/client-id") }}
{{- fail (printf "the annotation %s would give the cloud's identity to the service's container too: use the values seal and audit.s3" $key) }}
{{- end }}
{{- end }}
{{- range $name, $client := $v.clients }}
{{- if and (or $account.name (not $.Chart.IsRoot)) (eq (toString $client.serviceAccount) (print $.Release.Namespace "/" (include "ferrohsm.account" $))) }}
{{- fail (printf "clients.%s has the HSM's own service account, which can read the seal and the PINs: give serviceAccount.name another value" $name) }}
{{- end }}
{{- end }}

{{- range $v.extraEnv }}
{{- if hasPrefix "FERROHSM_" .name }}
{{- fail (printf "extraEnv cannot set %s: use the value config" .name) }}
{{- end }}
{{- end }}
{{- $unused := dict }}
{{- range $v.extraVolumes }}
{{- if regexMatch "^(api|backups?|client|config|data|database|identity|restore|role|seal|service|socket|tls|(daemon|service|setup)-tmp)$" .name }}
{{- fail (printf "the chart has a volume named %s itself: give that of extraVolumes another name" .name) }}
{{- end }}
{{- $_ := set $unused .name true }}
{{- end }}
{{- $names := keys $unused }}
{{- range $v.extraVolumeMounts }}
{{- if not (has .name $names) }}
{{- fail (printf "extraVolumeMounts names %s, which is not in extraVolumes" .name) }}
{{- else if regexMatch "^/(var/lib/ferrohsm|backups)(/|$)" (clean .mountPath) }}
{{- fail (printf "a volume at %s would hide the store or the backups: give extraVolumeMounts another mountPath" .mountPath) }}
{{- else if regexMatch "^/(tmp|etc/ferrohsm|run/(backup|client|database|ferrohsm|identity|kubernetes|restore|role|seal|service|tls))$" (clean .mountPath) }}
{{- fail (printf "the chart mounts a volume at %s itself: give extraVolumeMounts another mountPath" .mountPath) }}
{{- end }}
{{- $_ := unset $unused .name }}
{{- end }}
{{- with $unused }}
{{- fail (printf "no container would see the volume %s: add it to extraVolumeMounts" (keys . | sortAlpha | first)) }}
{{- end }}
{{- end }}
