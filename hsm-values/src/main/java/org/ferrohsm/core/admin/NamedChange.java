// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.Template;

/**
 * One change to a named key. Use the factories: a message has one shape, so each kind leaves most fields empty.
 *
 * @param chain certificates in DER, the key's own first
 * @param replacing whether what now stands under the new label is destroyed
 * @param reason why, for the audit log
 */
public record NamedChange(
        Kind kind,
        Target target,
        Optional<Material> material,
        Optional<Transition> transition,
        Optional<String> label,
        Optional<String> tags,
        List<byte[]> chain,
        boolean replacing,
        String reason) {

    /** The kinds of change. */
    public enum Kind {
        GENERATE,
        CREATE,
        KEEP,
        ROTATE,
        MOVE,
        DESTROY,
        EDIT,
        CERTIFY,
        STORE_CERTIFICATE,
        REPAIR
    }

    /** What a change is about: a name, or one version by its label {@code NAME@N} or by its id. */
    public record Target(String label, Optional<UUID> object) {

        public static Target named(String label) {
            return new Target(label, Optional.empty());
        }

        /** The version with this private or secret key. A public key or a certificate is changed alone. */
        public static Target object(UUID id) {
            return new Target("", Optional.of(id));
        }
    }

    /**
     * What a new version is made of. The token sets CKA_TOKEN and CKA_LABEL, and CKA_ID unless {@code secret} has one.
     *
     * @param source the mechanism that generates it, or the handle of the session key that it copies
     * @param open the template of the public key, if there is to be one
     */
    public record Material(long source, Template secret, Optional<Template> open) {}

    /** Generates the name's next version. Older versions keep their states, and become {@code NAME@N}. */
    public static NamedChange generate(String name, long mechanism, Template secret, Optional<Template> open) {
        return adding(Kind.GENERATE, name, new Material(mechanism, secret, open));
    }

    /** The same with templates for C_CreateObject. If a version has this value, nothing is added. */
    public static NamedChange create(String name, Template secret, Optional<Template> open) {
        return adding(Kind.CREATE, name, new Material(0, secret, open));
    }

    /** The same with a copy of a session key. {@code open} is a template for C_CreateObject. */
    public static NamedChange keep(String name, long sessionKey, Optional<Template> open) {
        return adding(Kind.KEEP, name, new Material(sessionKey, Template.EMPTY, open));
    }

    /** Generates a version like the newest, and retires the active ones. */
    public static NamedChange rotate(String name) {
        return of(Kind.ROTATE, Target.named(name));
    }

    /** Changes a version's state. A name suspends all active versions, and resumes those that were suspended together. */
    public static NamedChange move(Target target, Transition transition) {
        return of(Kind.MOVE, target).with(Optional.of(transition), Optional.empty(), Optional.empty());
    }

    /** Destroys a version with its parts, or moves them to the trash if the policy asks for that. */
    public static NamedChange destroy(Target target) {
        return of(Kind.DESTROY, target);
    }

    /**
     * Renames the whole key. An older version, or one of two with the same number, leaves its name alone. A single key that takes
     * the place of a name's current version gets the next number.
     */
    public static NamedChange rename(Target target, String name) {
        return edit(target, Optional.of(name), Optional.empty());
    }

    /** Replaces the comma-separated policy tags of all versions of a name, or of one version. */
    public static NamedChange retag(Target target, String tags) {
        return edit(target, Optional.empty(), Optional.of(tags));
    }

    /** Both at once. */
    public static NamedChange edit(Target target, Optional<String> name, Optional<String> tags) {
        return of(Kind.EDIT, target).with(Optional.empty(), name, tags);
    }

    /** Replaces a version's certificate. An empty chain removes it. */
    public static NamedChange certify(Target target, List<byte[]> chain) {
        return of(Kind.CERTIFY, target).withChain(chain);
    }

    /** Stores a certificate that belongs to no key, unless the label already has it. */
    public static NamedChange storeCertificate(String label, byte[] certificate) {
        return of(Kind.STORE_CERTIFICATE, Target.named(label)).withChain(List.of(certificate));
    }

    /** Relabels whatever clashes under a name. Nothing is destroyed. */
    public static NamedChange repair(String name) {
        return of(Kind.REPAIR, Target.named(name));
    }

    /** Also gives the version that is added or renamed a certificate. */
    public NamedChange withChain(List<byte[]> certificates) {
        return new NamedChange(kind, target, material, transition, label, tags, certificates, replacing, reason);
    }

    /** Also destroys the current version and the loose certificates of the label that is added to, or renamed to. */
    public NamedChange inPlaceOfCurrent() {
        return new NamedChange(kind, target, material, transition, label, tags, chain, true, reason);
    }

    public NamedChange because(String why) {
        return new NamedChange(kind, target, material, transition, label, tags, chain, replacing, why);
    }

    private NamedChange with(Optional<Transition> move, Optional<String> name, Optional<String> newTags) {
        return new NamedChange(kind, target, material, move, name, newTags, chain, replacing, reason);
    }

    private static NamedChange adding(Kind kind, String name, Material material) {
        return of(kind, Target.named(name), Optional.of(material));
    }

    private static NamedChange of(Kind kind, Target target) {
        return of(kind, target, Optional.empty());
    }

    private static NamedChange of(Kind kind, Target target, Optional<Material> material) {
        return new NamedChange(
                kind, target, material, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), false, "");
    }
}
