# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# No value is a secret. Those named `secret` or `...Secret` are the names of Secrets in the release's namespace.

# NAME below is the release's name, or RELEASE-ferrohsm in a subchart. All objects' names begin with it, and it cannot be changed later.
# This makes it RELEASE-nameOverride.
nameOverride: ""
# This replaces it.
fullnameOverride: ""

image:
  # Where you have pushed the image of `make image`.
  repository: localhost/ferrohsm
  # The default is the chart's appVersion.
  tag: ""
  # sha256:..., which wins over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# More than one needs PostgreSQL.
replicas: 1

token:
  label: main
  # default, strict or compat. It cannot be changed later.
  profile: default

# keys, clients, people, issuers and webhooks have the fields of `ferrohsm apply`. No key is ever destroyed or replaced.
#   shop-login: {type: "ec:P-256"}
keys: {}
# A client can have a `serviceAccount`, as NAMESPACE/NAME, instead of `jwt`.
#   shop: {serviceAccount: shop/api, owners: [alice], allow: [sign], keys: ["shop-*"]}
clients: {}
#   ann: {groups: [admins], keys: {ann: ann.key.pub}}
people: {}
issuers: {}
# A webhook has a `secret` with the key `url`, instead of `url`.
#   team: {format: slack, secret: slack-hook}
webhooks: {}
# The text of a policy: --set-file policy=policy.json
policy: ""
# Name and base64 of each module that the policy names: {pay.wasm: AGFzbQ...}. Together they must stay under 300 KB.
modules: {}
# Name and text of each file that people and clients refer to: public keys and certificates.
files: {}
# Removes the clients, people and webhooks that these values lack. Set false if you also add some with the command.
prune: true
# The audience of the service accounts' tokens. Give each release in a cluster its own.
audience: ferrohsm
# More keys that sign those tokens, besides the API server's. By default, the issuer's own are added if the API server lacks them.
jwks:
  url: ""
  # The CA of that address in PEM, if it is a private one.
  ca: ""

pins:
  # Your own, with the keys `so-pin` and `pin`. Otherwise, the first start creates NAME-pins.
  secret: ""

seal:
  # credential, shares, aws, gcp, azure or transit. This is also the seal's name.
  type: credential
  # credential: your own, with 32 or more random bytes in `ferrohsm.seal`. Otherwise, the first start creates NAME-seal.
  # transit: has the key `token`.
  secret: ""
  # shares: how many there are, and how many of them unseal a pod.
  shares: 5
  threshold: 3
  # aws: the key's ARN. gcp: projects/P/locations/L/keyRings/R/cryptoKeys/K. azure and transit: the key's name.
  key: ""
  # azure and transit: the vault's address. aws and gcp: another endpoint than the usual one.
  address: ""
  # aws: the ARN of a role that trusts the pods' service account.
  role: ""
  # gcp: the workload identity provider, as //iam.googleapis.com/projects/N/locations/global/workloadIdentityPools/P/providers/X
  provider: ""
  # azure: the identity that has a federated credential for the pods' service account.
  tenant: ""
  clientId: ""
  # The audience of the token that the cloud gets. The defaults are sts.amazonaws.com, https: and the provider, and
  # api://AzureADTokenExchange.
  audience: ""
  # aws, gcp and azure: another address for exchanging that token. With aws, audit.s3.role uses it too.
  identityAddress: ""
  # The CA of those addresses in PEM, if it is a private one.
  ca: ""
  # More lines for the seal's file, such as `mount: transit`.
  settings: {}

# Without hosts, the store is SQLite on the pod's volume.
postgres:
  # HOST or HOST:PORT
  hosts: []
  database: ferrohsm
  # The pods' role, and a Secret with its `password`.
  user: ferrohsm
  secret: ""
  # The database's owner, and a Secret with its `password`. A hook creates the tables with it, and gives the pods' role its
  # password. Without this Secret, the pods' role must be allowed to create the tables.
  owner: ferrohsm_owner
  ownerSecret: ""
  # required, storage or none: what guarantees that a failover loses no commit.
  standby: required
  sslmode: verify-full
  # The server's CA: a Secret with `ca.crt`, or the PEM itself.
  caSecret: ""
  ca: ""

migrate:
  # For an upgrade to a new format of the PostgreSQL store: a backup from the last hour.
  backup: {claim: "", file: ""}

# Each pod's volume. It outlives the release, and an upgrade cannot change its size, class or annotations.
persistence:
  size: 8Gi
  # Needed if the cluster has no default class, as on EKS.
  storageClass: ""
  annotations: {}
  # Refuses a first install whose claim gets neither a class nor a volume.
  check: true

# The address in links and in the issuers' JWTs. The default is https://NAME.NAMESPACE.svc:8443
url: ""
clusterDomain: cluster.local

# By default, the pods make a CA and a certificate, and renew them. Or set one of secret, issuerRef and acme.email.
tls:
  # More names for the certificate, besides the Services' and the host of `url`.
  names: []
  # Set false if the CA cannot certify the Services' names, as a public one cannot. Then set `url`.
  clusterNames: true
  # Namespaces that get a copy of the ConfigMap NAME-ca. They must exist.
  caNamespaces: []
  # Your own, with `tls.crt`, `tls.key` and, for a private CA, `ca.crt`.
  secret: ""
  # An issuer of cert-manager: {kind: ClusterIssuer, name: internal}
  issuerRef: {}
  # Makes an ACME issuer for cert-manager, which accepts the CA's terms. This implies `clusterNames: false`.
  acme:
    email: ""
    server: https://acme-v02.api.letsencrypt.org/directory
    solvers: []

service:
  type: ClusterIP
  port: 8443
  labels: {}
  annotations: {}
  # For the types NodePort and LoadBalancer. With 0, Kubernetes chooses the port.
  nodePort: 0
  externalTrafficPolicy: ""
  # For the type LoadBalancer.
  loadBalancerClass: ""
  loadBalancerIP: ""
  loadBalancerSourceRanges: []

# The port for PKCS#11 and Java clients, 8445.
remote:
  enabled: false
  nodePort: 0

# The port for KMIP clients, 5696. A client names its certificates, which are among the `files`:
#   db1: {owners: [dba], allow: [kmip, create, fetch, edit], keys: ["db1/*"], kmip: [db1.pem]}
kmip:
  enabled: false
  nodePort: 0

# For the host of `url`. The pods speak only TLS, so annotate the Ingress to pass it through, or to encrypt again.
ingress:
  enabled: false
  className: ""
  labels: {}
  annotations: {}
  # The certificate of an Ingress that encrypts again.
  secret: ""

networkPolicy:
  enabled: true
  # Peers that may connect, besides the release's namespace and those of the clients' service accounts.
  from: []
  # Egress rules for Kubernetes' API, the database, the seal, anchors and webhooks. With any, all else but DNS is closed.
  egress: []

monitoring:
  # A ServiceMonitor and alert rules for the Prometheus Operator, and an API token for them.
  enabled: false
  # Prometheus' namespace, which the network policy admits.
  namespace: monitoring
  # The labels by which your Prometheus selects both.
  labels: {}
  interval: 30s
  owners: [operators]
  # A ConfigMap that Grafana's sidecar finds.
  dashboard: false

backup:
  # Places that get every change: s3:https://s3.eu-central-1.amazonaws.com/BUCKET/PREFIX with audit.s3, or a folder in a volume of
  # extraVolumeMounts that all pods share.
  to: []
  # For a CronJob that fetches full backups, such as "0 2 * * *".
  schedule: ""
  # Such as Europe/Berlin. The default is that of Kubernetes' controller manager.
  timeZone: ""
  # A PersistentVolumeClaim whose data outlives this namespace.
  claim: ""
  keep: 14
  owners: [operators]

# Fills an empty store from a place as in backup.to, or from a file in a claim.
restore:
  place: ""
  claim: ""
  file: ""

audit:
  # Such as s3:https://s3.eu-central-1.amazonaws.com/BUCKET/PREFIX, tsa:URL or witness:URL#KEY
  anchors: []
  s3:
    region: us-east-1
    # The ARN of a role that trusts the pods' service account, or a Secret with the key file `s3.key`.
    role: ""
    secret: ""

# More settings of ferrohsm.conf, such as `serve.rate: 1000`.
config: {}

# Memory cannot be locked in a restricted pod. Keep each request equal to its limit, which rules out swap.
resources:
  daemon:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  service:
    requests: {cpu: 250m, memory: 384Mi}
    limits: {memory: 384Mi}
  setup:
    requests: {cpu: 10m, memory: 320Mi}
    limits: {memory: 320Mi}
  # The hooks and the backup job.
  jobs:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 256Mi}

# The jobs check, migrate and wait.
hooks:
  # helm: they are Helm's hooks, and run before and after all else.
  # jobs: they are ordinary Jobs that try again, for Secrets, claims or a database that come with this release.
  # none: they are left out.
  mode: helm
  deadlineSeconds: 1800
  annotations: {}

# The pods' account, which can read the seal and the PINs. No other pod may use it.
serviceAccount:
  create: true
  # The default is NAME.
  name: ""
  annotations: {}

# Fields that replace the chart's own. runAsUser is 1000 by default, and also the default of fsGroup and runAsGroup.
# On OpenShift, set runAsUser to the first id of the namespace's range.
podSecurityContext: {}
# The user of the container `service`. With 0, it is runAsUser + 1.
serviceUser: 0
# Fields for all containers, except for the user and the group.
securityContext: {}

# Each entry of extraEnv and extraVolumeMounts is for all containers, unless it has a list of daemon, service, setup and jobs:
#   - {name: proxy, mountPath: /run/proxy, containers: [daemon]}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# For every object of the chart, but not for those that the pods create.
commonLabels: {}
commonAnnotations: {}

# For the pods of the hooks and the backup job alone. They win over podLabels and podAnnotations.
jobs:
  podLabels: {}
  podAnnotations: {}

# For all pods.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
runtimeClassName: ""
schedulerName: ""
dnsPolicy: ""
dnsConfig: {}
hostAliases: []
# Jobs get only its nodeAffinity.
affinity: {}
# The default spreads several replicas over nodes and zones, where it can.
topologySpreadConstraints: []
