// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "config.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "configfile.h"
#include "debug.h"
#include "environment.h"
#include "homefolder.h"

#define DEFAULT_FOLDER "/var/lib/softhsm/tokens"
#define USERS_FILE "/.config/softhsm2/softhsm2.conf"
#define FILE_MAX ((size_t) 1 << 20)

static const struct {
    const char *name;
    CK_MECHANISM_TYPE type;
} known[] = {
#include "mechanismnames.inc"
};

/* The mechanisms of SoftHSM2 2.6.1. Programs that were written for it can fail when a list has others. */
static const CK_MECHANISM_TYPE usual[] = {
    CKM_AES_CBC, CKM_AES_CBC_ENCRYPT_DATA, CKM_AES_CBC_PAD, CKM_AES_CMAC, CKM_AES_CTR, CKM_AES_ECB, CKM_AES_ECB_ENCRYPT_DATA, CKM_AES_GCM,
    CKM_AES_KEY_GEN, CKM_AES_KEY_WRAP, CKM_AES_KEY_WRAP_PAD, CKM_DES2_KEY_GEN, CKM_DES3_CBC, CKM_DES3_CBC_ENCRYPT_DATA, CKM_DES3_CBC_PAD,
    CKM_DES3_CMAC, CKM_DES3_ECB, CKM_DES3_ECB_ENCRYPT_DATA, CKM_DES3_KEY_GEN, CKM_DES_CBC, CKM_DES_CBC_ENCRYPT_DATA, CKM_DES_CBC_PAD,
    CKM_DES_ECB, CKM_DES_ECB_ENCRYPT_DATA, CKM_DES_KEY_GEN, CKM_DH_PKCS_DERIVE, CKM_DH_PKCS_KEY_PAIR_GEN, CKM_DH_PKCS_PARAMETER_GEN,
    CKM_DSA, CKM_DSA_KEY_PAIR_GEN, CKM_DSA_PARAMETER_GEN, CKM_DSA_SHA1, CKM_DSA_SHA224, CKM_DSA_SHA256, CKM_DSA_SHA384, CKM_DSA_SHA512,
    CKM_ECDH1_DERIVE, CKM_ECDSA, CKM_EC_EDWARDS_KEY_PAIR_GEN, CKM_EC_KEY_PAIR_GEN, CKM_EDDSA, CKM_GENERIC_SECRET_KEY_GEN, CKM_MD5,
    CKM_MD5_HMAC, CKM_MD5_RSA_PKCS, CKM_RSA_PKCS, CKM_RSA_PKCS_KEY_PAIR_GEN, CKM_RSA_PKCS_OAEP, CKM_RSA_PKCS_PSS, CKM_RSA_X_509,
    CKM_SHA1_RSA_PKCS, CKM_SHA1_RSA_PKCS_PSS, CKM_SHA224, CKM_SHA224_HMAC, CKM_SHA224_RSA_PKCS, CKM_SHA224_RSA_PKCS_PSS, CKM_SHA256,
    CKM_SHA256_HMAC, CKM_SHA256_RSA_PKCS, CKM_SHA256_RSA_PKCS_PSS, CKM_SHA384, CKM_SHA384_HMAC, CKM_SHA384_RSA_PKCS,
    CKM_SHA384_RSA_PKCS_PSS, CKM_SHA512, CKM_SHA512_HMAC, CKM_SHA512_RSA_PKCS, CKM_SHA512_RSA_PKCS_PSS, CKM_SHA_1, CKM_SHA_1_HMAC};

static bool is_among(CK_MECHANISM_TYPE mechanism, const CK_MECHANISM_TYPE *list, size_t count)
{
    bool listed = false;
    for (size_t i = 0; i < count; i++) {
        listed |= list[i] == mechanism;
    }
    return listed;
}

static void add_mechanism(struct softhsm2_config *config, const char *name)
{
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcmp(known[i].name, name) == 0 && config->mechanism_count < MOST_MECHANISMS) {
            config->mechanisms[config->mechanism_count++] = known[i].type;
            return;
        }
    }
    debug("the mechanism \"%s\" in slots.mechanisms is ignored", name);
}

static void take_mechanisms(struct softhsm2_config *config, char *list)
{
    bool all = strcmp(list, "ALL") == 0;
    config->mechanism_count = 0;
    config->lists_allowed = !all && *list != '-';
    list += *list == '-';
    for (char *name; !all && (name = strsep(&list, ",")) != NULL;) {
        add_mechanism(config, config_strip(name));
    }
}

static void take(struct softhsm2_config *config, const char *key, char *value)
{
    if (strcmp(key, "directories.tokendir") == 0) {
        /* A path that is cut short could name another folder. */
        snprintf(config->token_folder, PATH_MAX, "%s", strlen(value) < PATH_MAX ? value : "");
    } else if (strcmp(key, "slots.removable") == 0) {
        config->removable = strcasecmp(value, "true") == 0;
    } else if (strcmp(key, "slots.mechanisms") == 0) {
        take_mechanisms(config, value);
    } else {
        debug("%s in softhsm2.conf is ignored", key);
    }
}

void softhsm2_config_parse(struct softhsm2_config *config, char *text)
{
    memset(config, 0, sizeof *config);
    strcpy(config->token_folder, DEFAULT_FOLDER);
    for (char *line; (line = strsep(&text, "\n")) != NULL;) {
        line[strcspn(line, "#")] = '\0';
        char *key = strsep(&line, "=");
        char *value = line == NULL ? NULL : config_strip(line);
        if (value != NULL && *value != '\0') {
            take(config, config_strip(key), value);
        }
    }
}

/* Distributions differ in where the system's file is. */
static const char *find_file(char own[PATH_MAX])
{
    static const char *const system_files[] = {"/etc/softhsm/softhsm2.conf", "/etc/softhsm2.conf", "/usr/local/etc/softhsm2.conf"};
    const char *named = environment_value("SOFTHSM2_CONF");
    if (named != NULL) {
        return named;
    }
    if (home_folder(own) && strlen(own) + sizeof USERS_FILE <= PATH_MAX && access(strcat(own, USERS_FILE), R_OK) == 0) {
        return own;
    }
    for (size_t i = 0; i < sizeof system_files / sizeof system_files[0]; i++) {
        if (os_exists(system_files[i])) {
            return system_files[i];
        }
    }
    return system_files[0];
}

static bool parse_file(struct softhsm2_config *config, const char *path)
{
    char *text = malloc(FILE_MAX + 1);
    FILE *file = text == NULL ? NULL : fopen(path, "re");
    size_t length = file == NULL ? 0 : fread(text, 1, FILE_MAX, file);
    bool is_read = file != NULL && !ferror(file);
    if (is_read) {
        text[length] = '\0';
        softhsm2_config_parse(config, text);
    } else {
        debug("cannot read %s (%s): set SOFTHSM2_CONF to a file with the line directories.tokendir = FOLDER", path, strerror(errno));
    }
    if (file != NULL) {
        fclose(file);
    }
    free(text);
    return is_read;
}

bool softhsm2_config_read(struct softhsm2_config *config)
{
    char own[PATH_MAX];
    char folder[PATH_MAX + 2];
    const char *path = find_file(own);
    if (!parse_file(config, path)) {
        return false;
    }
    char written[PATH_MAX];
    strcpy(written, config->token_folder);
    snprintf(folder, sizeof folder, "%s/.", written);
    if (realpath(written, config->token_folder) == NULL || access(folder, R_OK) != 0) {
        debug("cannot read the token folder %s (%s): create it, or correct directories.tokendir in %s", written, strerror(errno), path);
        return false;
    }
    return true;
}

bool softhsm2_config_allows(const struct softhsm2_config *config, CK_MECHANISM_TYPE mechanism)
{
    return is_among(mechanism, config->mechanisms, config->mechanism_count) == config->lists_allowed;
}

size_t softhsm2_config_select(const struct softhsm2_config *config, CK_MECHANISM_TYPE *mechanisms, size_t count)
{
    size_t selected = 0;
    for (size_t round = 0; round < (config->lists_allowed ? config->mechanism_count : 1); round++) {
        for (size_t i = selected; i < count; i++) {
            CK_MECHANISM_TYPE type = mechanisms[i];
            if (config->lists_allowed ? type == config->mechanisms[round]
                                      : softhsm2_config_allows(config, type) && is_among(type, usual, sizeof usual / sizeof *usual)) {
                mechanisms[i] = mechanisms[selected];
                mechanisms[selected++] = type;
            }
        }
    }
    return selected;
}
