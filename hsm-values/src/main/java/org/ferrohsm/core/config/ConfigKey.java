// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import static org.ferrohsm.core.config.ValueRule.ANY;
import static org.ferrohsm.core.config.ValueRule.choice;
import static org.ferrohsm.core.config.ValueRule.flag;
import static org.ferrohsm.core.config.ValueRule.number;
import static org.ferrohsm.core.config.ValueRule.path;
import static org.ferrohsm.core.config.ValueRule.text;

import java.util.List;
import org.ferrohsm.core.config.ValueRule.Kind;

/**
 * Every setting: its key, its default and the values it accepts, and what it means. ConfigKeyFilesTest generates the C
 * library's list of keys and the table on the configuration page from these rows.
 */
public enum ConfigKey {
    STORE(
            "store",
            ValueRule.of(Kind.STORE, "sqlite:${data}/store.db"),
            "Where tokens are stored: sqlite:PATH, postgres://HOST/DATABASE or memory:."),
    SEAL_KEY_FILE(
            "seal.key.file",
            path("${config}/seal.key"),
            "The key that encrypts the store, created on first use with mode 0600. Without it the store"
                    + " is lost: back it up, separately from the store. A store in memory keeps its key in memory,"
                    + " unless this is set in the same place as store = memory:."),
    COSIGNER_FOLDER(
            "cosigner.folder", path("${config}/cosigners"), "Has a file NAME.conf for each co-signer of a shared key."),
    COSIGNER_TIMEOUT(
            "cosigner.timeout",
            number(4, 1, 600),
            "How many seconds a signature waits for co-signers. Each MiB of input adds one."),
    SEAL_FOLDER(
            "seal.folder",
            path("${config}/seals"),
            "Has a file NAME.conf for each seal in a KMS, a TPM or another HSM."),
    SEAL_ALLOW(
            "seal.allow",
            text(""),
            "The only types of seal that the store may have, separated by spaces; shares:3 requires a threshold of at least 3. If not set, all are allowed."),
    SEAL_ROOT(
            "seal.root",
            text(""),
            "The fingerprint of the store's root key, from `ferrohsm seal status`. If set, a process that starts refuses every other store, and this one after its root key has been rotated."),
    SEAL_CREDENTIALS_FOLDER(
            "seal.credentials.folder",
            path(""),
            "Where seals of the type credential find their secret. systemd sets this through CREDENTIALS_DIRECTORY."),
    ENGINE(
            "engine",
            choice("default", List.of("default", "bc-fips")),
            "With bc-fips, approved mechanisms run in Bouncy Castle's FIPS module, and strict tokens offer no others."),
    ENGINE_JAR("engine.jar", path(""), "The jar of that module, which FerroHSM does not include."),
    TOKEN_PROFILE(
            "token.profile",
            choice("default", List.of("default", "strict", "compat")),
            "The security profile of tokens made by C_InitToken, or without --profile."),
    COMPAT_DEFAULTS(
            "compat.defaults",
            choice("ferrohsm", List.of("ferrohsm", "softhsm2")),
            "The attributes of a new key in a compat token, where its template is silent. softhsm2: it also wraps and"
                    + " unwraps, and a private key is not sensitive."),
    GCM_IV(
            "gcm.iv",
            choice("", List.of("written", "appended", "given")),
            "What C_EncryptInit and C_WrapKey with CKM_AES_GCM do when the IV is 12 zeros. written: the"
                    + " token generates an IV and writes it over the zeros, as AWS CloudHSM does. appended: the"
                    + " token generates an IV and appends it to the ciphertext, as Luna HSMs do, also if the"
                    + " program passes no IV. given: the zeros are the IV. If not set, such calls are refused"
                    + " (profile compat: given)."),
    SLOTS_FREE(
            "slots.free",
            flag(true),
            "Whether PKCS#11 programs see the free slot, in which a new token can be created. Set false"
                    + " for programs that can handle only one slot. A store without tokens always shows it."),
    SLOTS_NEW_MECHANISMS(
            "slots.new-mechanisms",
            flag(true),
            "Whether PKCS#11 programs see the post-quantum and other recent mechanisms in a slot's list. Set false"
                    + " for programs that fail on a mechanism which they do not know. The mechanisms still work."),
    PIN_TRIES("pin.tries", number(10, 1, 100), "How many wrong PINs in a row lock a PIN."),
    PIN_REMEMBER(
            "pin.remember-seconds",
            number(300, 0, 86_400),
            "How many seconds a private daemon remembers a right user PIN, so that the next program logs in without the slow hash. With 0, it remembers none. The machine's daemon never does."),
    PIN_MEMORY(
            "pin.argon2.memory-kib",
            number(65_536, 19_456, 1_048_576),
            "Memory that each guess at a PIN costs (Argon2id m)."),
    PIN_PASSES("pin.argon2.passes", number(3, 2, 10), "Passes over that memory (Argon2id t)."),
    PIN_LANES("pin.argon2.lanes", number(4, 1, 16), "Lanes (Argon2id p)."),
    AUDIT_MODE(
            "audit.mode",
            choice("lease", List.of("lease", "per-use")),
            "How uses of keys are recorded. lease: one record before a series of uses, and one with"
                    + " their number after it. per-use: one record for each use."),
    AUDIT_LEASE_USES(
            "audit.lease.uses", number(100_000, 2, ANY).checkedOnUse(), "The most uses that one lease covers."),
    AUDIT_LEASE_SECONDS(
            "audit.lease.seconds",
            number(60, 1, ANY).checkedOnUse(),
            "How long one lease lasts at most, in seconds. It also ends at midnight UTC."),
    AUDIT_CHECKPOINT_SECONDS(
            "audit.checkpoint.seconds",
            number(60, 1, 3600),
            "How long a record waits for its checkpoint at most, in seconds. Until an anchor has that, a rollback of the record cannot be shown."),
    AUDIT_KEY_FOLDER(
            "audit.key.folder",
            path("${config}"),
            "Where the audit log's verification key is written when a log begins. Move the key to the auditor."
                    + " A store in memory writes none, unless this is set in the same place as store = memory:."),
    AUDIT_ANCHORS(
            "audit.anchors",
            ValueRule.of(Kind.ANCHORS, ""),
            "Where copies of the audit log's checkpoints are kept outside the store, separated by"
                    + " spaces: file:PATH, git:PATH, tsa:URL, witness:URL#VKEY, s3:URL."),
    AUDIT_ANCHOR_SPOOL(
            "audit.anchor.spool",
            number(1024, 1, 1_000_000),
            "How many checkpoints can wait for an anchor that cannot be reached."),
    AUDIT_ANCHOR_WHEN_AWAY(
            "audit.anchor.when-away",
            choice("continue", List.of("continue", "stop")),
            "What happens when that many are waiting. continue: the oldest is dropped. stop: no key can"
                    + " be used and nothing can be changed."),
    AUDIT_ANCHOR_FOLDER(
            "audit.anchor.folder",
            path("${data}/anchors"),
            "Where time stamps and cosigned checkpoints are kept, the largest checkpoint that an auditor has seen in each anchor, and the old log after a backup is restored."),
    AUDIT_ANCHOR_GIT_REMOTE(
            "audit.anchor.git.remote", text(""), "Where to push the git repository after each commit, if anywhere."),
    AUDIT_ANCHOR_S3_KEY_FILE(
            "audit.anchor.s3.key.file",
            path("${config}/s3.key"),
            "A file with the lines access-key-id = ID and secret-access-key = KEY, or with an identity as for an aws seal."),
    AUDIT_ANCHOR_S3_REGION(
            "audit.anchor.s3.region", text("us-east-1"), "The region that requests to S3 are signed for."),
    AUDIT_ANCHOR_S3_DAYS(
            "audit.anchor.s3.days",
            number(365, 1, 36_500).checkedOnUse(),
            "How many days objects in S3 are locked (mode COMPLIANCE)."),
    AUDIT_ARCHIVE_DAYS(
            "audit.archive.days",
            number(90, 0, 36_500),
            "`ferrohsm maintain` archives the log to the places of backup.to once its oldest record is so many days old. 0 means no limit."),
    AUDIT_ARCHIVE_RECORDS(
            "audit.archive.records",
            number(500_000, 0, ANY),
            "The same once it has so many records, of about 350 bytes each. With 0 for both, it never archives."),
    BACKUP_TO(
            "backup.to",
            ValueRule.of(Kind.ANCHORS, ""),
            "Where every change of the store is backed up, separated by spaces: a folder's path, or s3:URL. A bucket"
                    + " uses audit.anchor.s3.key.file and audit.anchor.s3.region."),
    BACKUP_WAIT(
            "backup.wait",
            number(10, 0, 600),
            "How many seconds a new key waits for one of those places before its creation fails. With 0, keys can be used before they are saved."),
    BACKUP_DAYS(
            "backup.days",
            number(7, 0, 36_500),
            "How many days a full backup and its increments stay in those places after a newer one has replaced them."),
    APPROVAL_WAIT(
            "approval.wait",
            number(0, 0, 86_400),
            "How many seconds a call waits for approval before it is refused. It"
                    + " stops waiting when the request is decided or the session is closed."),
    APPROVAL_PURPOSE(
            "approval.purpose",
            ValueRule.of(Kind.PROSE, ""),
            "What a program that needs approval is doing. Approvers see it as the program's own claim."
                    + " FERROHSM_PURPOSE sets it for one run."),
    PROXY(
            "proxy",
            text(""),
            "The proxy for all outgoing HTTP requests, as http://HOST:PORT, or none. If not set, HTTPS_PROXY and HTTP_PROXY apply."),
    PROXY_BYPASS(
            "proxy.bypass",
            text(""),
            "Domains, addresses and networks that are reached without the proxy, separated by commas. If not set, NO_PROXY applies."),
    PROXY_PASSWORD_FILE(
            "proxy.password-file",
            path(""),
            "A file with the password for a proxy that is given as http://USER@HOST:PORT."),
    NODE("node", text("${host}"), "The name of this machine in audit records."),
    NODE_FOLDER(
            "node.folder",
            path("${data}"),
            "Where a node of a PostgreSQL store keeps its own files: used IVs, and backups that are being written."),
    MODE(
            "mode",
            choice("auto", List.of("auto", "embedded", "daemon")),
            "Where the command and programs that use the PKCS#11 library find the tokens. embedded: in their own"
                    + " process. daemon: in the machine's daemon. auto: in the machine's daemon if it serves the"
                    + " user, otherwise in a private daemon that the first program starts."),
    REMOTE(
            "remote",
            path(""),
            "A file from `ferrohsm client remote`, or a folder of such files, one for each token. The PKCS#11 library and the Java provider then use the nodes"
                    + " that they name, and no local store."),
    REMOTE_TIMEOUT(
            "remote.timeout",
            number(15, 1, 3600),
            "For how many seconds a network client looks for a node that responds, before its call fails."),
    REMOTE_CALL_TIMEOUT(
            "remote.call-timeout",
            number(0, 0, 86_400),
            "How many seconds one call of a network client can take in all, 0 for no limit. It must be longer than approval.wait."),
    DAEMON_SOCKET(
            "daemon.socket",
            path("${runtime}/daemon.sock"),
            "The socket of the machine's daemon, in a folder that nobody else can write to."),
    DAEMON_ALLOW(
            "daemon.allow",
            text(""),
            "Who can connect, besides root and the daemon's own user: users, and groups with an @ before"
                    + " them, by name or number, separated by spaces."),
    DAEMON_OFFICERS(
            "daemon.officers",
            text(""),
            "Who can create tokens and log in as SO through the daemon, besides root and the daemon's own user. Written like daemon.allow."),
    DAEMON_OFFICERS_FIRST_POLICY(
            "daemon.officers.first-policy",
            flag(true),
            "Whether officers can give a token its first policy. With false, only root and the daemon's own user can. If it is not set, officers can only while no token has a policy. Every policy can block seal changes and backups for the whole store."),
    DAEMON_CONNECTIONS(
            "daemon.connections", number(4096, 1, 65_536), "How many connections the daemon accepts at once."),
    DAEMON_REQUIRE_LOGIN(
            "daemon.require-login",
            flag(true),
            "Whether the machine's daemon requires a login to create, change or destroy public stored objects. With false, every client can replace public keys and certificates."),
    DAEMON_USER_CONNECTIONS(
            "daemon.user.connections", number(1024, 1, 65_536), "How many connections one user can have at once."),
    DAEMON_USER_MEMORY(
            "daemon.user.memory-mib",
            number(0, 0, ANY),
            "How much of the daemon's memory one user can occupy, in MiB. 0 means a quarter of the Java heap."),
    DAEMON_USER_STORAGE(
            "daemon.user.storage-mib", number(512, 0, ANY), "How much one user can store in each token, in MiB."),
    DAEMON_USER_RECORDS(
            "daemon.user.records-per-day",
            number(5_000_000, 1, ANY),
            "How many audit records one user can cause in a day."),
    DAEMON_IDLE(
            "daemon.idle-seconds",
            number(0, 0, ANY),
            "After how many seconds without a call the daemon closes a connection, 0 for never. When a"
                    + " program's last connection closes, its sessions are closed too."),
    DAEMON_RESUME(
            "daemon.resume-seconds",
            number(86_400, 0, 2_592_000),
            "For how many seconds a node keeps the session objects and operations of a network client that has lost its connections."),
    DAEMON_LINGER(
            "daemon.linger-seconds",
            number(120, 0, 86_400),
            "How many seconds a private daemon keeps running after its last session has closed."),
    DAEMON_SHARED_MEMORY(
            "daemon.shared-memory",
            flag(true),
            "Whether a daemon exchanges a busy program's calls through shared memory, which is faster than its socket."),
    SERVE_LISTEN(
            "serve.listen",
            text("https://127.0.0.1:8443"),
            "Where the HTTP service accepts API tokens and serves its pages. http:// works on loopback addresses only."),
    SERVE_LISTEN_MTLS(
            "serve.listen-mtls", text(""), "A second https:// address, for programs with client certificates."),
    SERVE_LISTEN_REMOTE(
            "serve.listen-remote",
            text(""),
            "HOST:PORT at which the service accepts PKCS#11 and Java clients from other machines, with its TLS certificate."),
    SERVE_LISTEN_KMIP(
            "serve.listen-kmip",
            text(""),
            "HOST:PORT at which the service accepts KMIP clients, with its TLS certificate. KMIP's port is 5696."),
    SERVE_KMIP_FORWARD_SECRECY(
            "serve.kmip.forward-secrecy",
            flag(true),
            "Whether KMIP clients must use forward secrecy. With false, old appliances can use RSA key exchange, and whoever later gets the service's TLS key can read the keys in recorded traffic."),
    SERVE_LISTEN_SOCKET(
            "serve.listen-socket",
            path(""),
            "A Unix socket on which the service also listens, in plain HTTP. Callers need a credential as usual."),
    SERVE_URL(
            "serve.url",
            text(""),
            "The address at which people reach the service, for links and for its own certificate. If not set, it follows from serve.listen."),
    SERVE_FOLDER(
            "serve.folder",
            path("${config}/service"),
            "The service's files: tls.crt, tls.key, and by default the folder clients/."),
    SERVE_CLIENTS_FOLDER(
            "serve.clients.folder",
            path(""),
            "The service's credentials for certificates, JWTs and webhooks. If not set, it is clients/ in serve.folder."),
    SERVE_ACME(
            "serve.acme",
            text(""),
            "The directory URL of an ACME server, from which the service gets and renews its certificate. Setting it accepts that server's terms."),
    SERVE_ACME_LISTEN(
            "serve.acme.listen",
            text("http://0.0.0.0:80"),
            "Where the service responds to the ACME server's challenge, while it is ordering a certificate."),
    SERVE_ACME_CA("serve.acme.ca", path(""), "A PEM file with the CA of a private ACME server's own TLS certificate."),
    SERVE_ACME_PROFILE(
            "serve.acme.profile",
            text(""),
            "The kind of certificate to order, if the ACME server offers several, such as shortlived."),
    SERVE_RATE(
            "serve.rate",
            number(200, 1, 999_999),
            "How many calls a second one client can make to a service, with bursts of twice as many."),
    SERVE_CONNECTIONS(
            "serve.connections", number(512, 1, 999_999), "How many connections the service accepts at once."),
    SERVE_CONCURRENCY(
            "serve.concurrency", number(64, 1, 999_999), "How many requests of one client a service works on at once."),
    SERVE_TIMEOUT(
            "serve.timeout",
            number(30, 1, 999_999),
            "How many seconds the service waits for the daemon before it returns 503."),
    SERVE_OTLP(
            "serve.otlp",
            text(""),
            "An OpenTelemetry collector that takes traces over HTTP, such as http://localhost:4318."),
    SERVE_OTLP_HEADERS_FILE(
            "serve.otlp.headers-file",
            path(""),
            "A file with headers for the collector, such as an API key: one Name: value on each line."),
    SERVE_OTLP_CA(
            "serve.otlp.ca",
            path(""),
            "A PEM file with the CA of the collector's certificate, if Java does not trust it."),
    SERVE_OTLP_CERTIFICATE(
            "serve.otlp.certificate", path(""), "A PEM file with a client certificate for the collector."),
    SERVE_OTLP_KEY("serve.otlp.key", path(""), "A PEM file with the key of that certificate."),
    SERVE_KMS_SOCKET(
            "serve.kms.socket",
            path(""),
            "A Unix socket on which the service is a KMS v2 plugin for Kubernetes, with the API token in kms.token in serve.folder."),
    SERVE_KMS_KEY("serve.kms.key", text("kubernetes"), "The label of the key that the plugin uses.");

    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // Its list of choices is immutable.
    private final ValueRule rule;

    private final String meaning;

    ConfigKey(String key, ValueRule rule, String meaning) {
        this.key = key;
        this.rule = rule;
        this.meaning = meaning;
    }

    /** The name in the configuration file. */
    public String key() {
        return key;
    }

    /** The value where the file is silent; {@code ${config}} and {@code ${data}} are the user's folders. */
    public String byDefault() {
        return rule.byDefault();
    }

    /** One sentence for people. */
    public String meaning() {
        return meaning;
    }

    /** Whether it describes a program, which sends it to the process that has the tokens. */
    public boolean travels() {
        return this == APPROVAL_WAIT || this == GCM_IV || this == SLOTS_FREE || this == SLOTS_NEW_MECHANISMS;
    }

    /** Whether a program takes it from its own configuration, wherever the tokens are. */
    public boolean isForProgram() {
        return travels()
                || this == APPROVAL_PURPOSE
                || this == MODE
                || this == DAEMON_SOCKET
                || key.startsWith("remote");
    }

    ValueRule rule() {
        return rule;
    }

    boolean isForService() {
        return key.startsWith("serve.");
    }
}
