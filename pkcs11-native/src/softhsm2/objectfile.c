// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "objectfile.h"

#include <openssl/core_names.h>
#include <openssl/pem.h>
#include <string.h>

#include "tool.h"

#define LONGEST_POINT 256
#define LONGEST_AES_KEY 32

void object_add(struct object *object, CK_ATTRIBUTE_TYPE type, const void *value, size_t length)
{
    void *copy = value == NULL || object->count == MOST_ATTRIBUTES ? NULL : OPENSSL_malloc(length + 1);
    if (copy == NULL) {
        object->is_incomplete = true;
        return;
    }
    object->attributes[object->count++] = (CK_ATTRIBUTE){type, memcpy(copy, value, length), length};
}

void object_add_flag(struct object *object, CK_ATTRIBUTE_TYPE type, bool value)
{
    object_add(object, type, &(CK_BBOOL){value}, sizeof(CK_BBOOL));
}

void object_free(struct object *object)
{
    for (CK_ULONG i = 0; i < object->count; i++) {
        OPENSSL_clear_free(object->attributes[i].pValue, object->attributes[i].ulValueLen);
    }
    object->count = 0;
}

static void add_ulong(struct object *object, CK_ATTRIBUTE_TYPE type, CK_ULONG value)
{
    object_add(object, type, &value, sizeof value);
}

/* Takes over what an i2d function has allocated. */
static void add_der(struct object *object, CK_ATTRIBUTE_TYPE type, unsigned char **der, int length)
{
    object_add(object, type, length > 0 ? *der : NULL, (size_t) length);
    OPENSSL_free(*der);
    *der = NULL;
}

static void add_number(struct object *object, CK_ATTRIBUTE_TYPE type, const EVP_PKEY *key, const char *name)
{
    BIGNUM *number = NULL;
    size_t length = EVP_PKEY_get_bn_param(key, name, &number) ? (size_t) BN_num_bytes(number) : 0;
    unsigned char *bytes = length == 0 ? NULL : OPENSSL_malloc(length);
    if (bytes != NULL) {
        BN_bn2bin(number, bytes);
    }
    object_add(object, type, bytes, length);
    OPENSSL_clear_free(bytes, length);
    BN_clear_free(number);
}

static void add_point(struct object *public, const EVP_PKEY *key)
{
    unsigned char point[LONGEST_POINT];
    unsigned char *der = NULL;
    size_t length;
    ASN1_OCTET_STRING *string = ASN1_OCTET_STRING_new();
    bool found = string != NULL && EVP_PKEY_get_octet_string_param(key, OSSL_PKEY_PARAM_PUB_KEY, point, sizeof point, &length)
        && ASN1_OCTET_STRING_set(string, point, (int) length);
    add_der(public, CKA_EC_POINT, &der, found ? i2d_ASN1_OCTET_STRING(string, &der) : 0);
    ASN1_OCTET_STRING_free(string);
}

static void add_rsa(struct object *half, const EVP_PKEY *key, bool is_private)
{
    add_ulong(half, CKA_KEY_TYPE, CKK_RSA);
    add_number(half, CKA_MODULUS, key, OSSL_PKEY_PARAM_RSA_N);
    add_number(half, CKA_PUBLIC_EXPONENT, key, OSSL_PKEY_PARAM_RSA_E);
    if (is_private) {
        add_number(half, CKA_PRIVATE_EXPONENT, key, OSSL_PKEY_PARAM_RSA_D);
        add_number(half, CKA_PRIME_1, key, OSSL_PKEY_PARAM_RSA_FACTOR1);
        add_number(half, CKA_PRIME_2, key, OSSL_PKEY_PARAM_RSA_FACTOR2);
        add_number(half, CKA_EXPONENT_1, key, OSSL_PKEY_PARAM_RSA_EXPONENT1);
        add_number(half, CKA_EXPONENT_2, key, OSSL_PKEY_PARAM_RSA_EXPONENT2);
        add_number(half, CKA_COEFFICIENT, key, OSSL_PKEY_PARAM_RSA_COEFFICIENT1);
    }
}

static void add_dsa(struct object *half, const EVP_PKEY *key, bool is_private)
{
    add_ulong(half, CKA_KEY_TYPE, CKK_DSA);
    add_number(half, CKA_PRIME, key, OSSL_PKEY_PARAM_FFC_P);
    add_number(half, CKA_SUBPRIME, key, OSSL_PKEY_PARAM_FFC_Q);
    add_number(half, CKA_BASE, key, OSSL_PKEY_PARAM_FFC_G);
    add_number(half, CKA_VALUE, key, is_private ? OSSL_PKEY_PARAM_PRIV_KEY : OSSL_PKEY_PARAM_PUB_KEY);
}

static void add_ec(struct object *half, const EVP_PKEY *key, bool is_private)
{
    unsigned char *der = NULL;
    add_ulong(half, CKA_KEY_TYPE, CKK_EC);
    add_der(half, CKA_EC_PARAMS, &der, i2d_KeyParams(key, &der));
    if (is_private) {
        add_number(half, CKA_VALUE, key, OSSL_PKEY_PARAM_PRIV_KEY);
    } else {
        add_point(half, key);
    }
}

/* SoftHSM2 gives X25519 and X448 this type too. */
static void add_edwards(struct object *half, const EVP_PKEY *key, bool is_private)
{
    unsigned char value[LONGEST_POINT];
    unsigned char *der = NULL;
    size_t length = sizeof value;
    add_ulong(half, CKA_KEY_TYPE, CKK_EC_EDWARDS);
    add_der(half, CKA_EC_PARAMS, &der, i2d_ASN1_OBJECT(OBJ_nid2obj(EVP_PKEY_get_base_id(key)), &der));
    if (is_private) {
        bool found = EVP_PKEY_get_raw_private_key(key, value, &length);
        object_add(half, CKA_VALUE, found ? value : NULL, length);
        OPENSSL_cleanse(value, sizeof value);
    } else {
        add_point(half, key);
    }
}

static bool add_half(struct object *half, const EVP_PKEY *key, bool is_private)
{
    int type = EVP_PKEY_get_base_id(key);
    bool is_rsa = type == EVP_PKEY_RSA || type == EVP_PKEY_RSA_PSS;
    bool is_montgomery = type == EVP_PKEY_X25519 || type == EVP_PKEY_X448;
    add_ulong(half, CKA_CLASS, is_private ? CKO_PRIVATE_KEY : CKO_PUBLIC_KEY);
    object_add_flag(half, CKA_PRIVATE, is_private);
    object_add_flag(half, is_montgomery ? CKA_DERIVE : is_private ? CKA_SIGN : CKA_VERIFY, true);
    object_add_flag(half, is_private ? CKA_DECRYPT : CKA_ENCRYPT, is_rsa);
    object_add_flag(half, is_private ? CKA_UNWRAP : CKA_WRAP, is_rsa);
    if (is_private) {
        object_add_flag(half, CKA_SENSITIVE, true);
        object_add_flag(half, CKA_EXTRACTABLE, false);
    }
    if (is_rsa) {
        add_rsa(half, key, is_private);
    } else if (type == EVP_PKEY_DSA) {
        add_dsa(half, key, is_private);
    } else if (type == EVP_PKEY_EC) {
        add_ec(half, key, is_private);
    } else if (is_montgomery || type == EVP_PKEY_ED25519 || type == EVP_PKEY_ED448) {
        add_edwards(half, key, is_private);
    } else {
        return fail("Keys of the type %s cannot be imported.", EVP_PKEY_get0_type_name(key));
    }
    return true;
}

/* A test's OPENSSL_CONF often loads a PKCS#11 provider, which would load this library again. */
static void start_openssl(void)
{
    OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
}

bool object_read_pair(FILE *file, const char *password, struct object *private, struct object *public)
{
    start_openssl();
    /* With no password at all, OpenSSL would prompt. */
    EVP_PKEY *key = PEM_read_PrivateKey(file, NULL, NULL, (void *) (uintptr_t) (password == NULL ? "" : password));
    if (key == NULL) {
        return fail("Could not read a private key in PEM from the file. If it is encrypted, give its password with --file-pin.");
    }
    bool is_known = add_half(private, key, true) && add_half(public, key, false);
    EVP_PKEY_free(key);
    return is_known;
}

bool object_read_aes(FILE *file, struct object *key)
{
    static const CK_ATTRIBUTE_TYPE flags[] = {CKA_PRIVATE, CKA_SENSITIVE, CKA_ENCRYPT, CKA_DECRYPT, CKA_SIGN, CKA_VERIFY, CKA_WRAP, CKA_UNWRAP};
    unsigned char value[LONGEST_AES_KEY + 1];
    size_t length = fread(value, 1, sizeof value, file);
    add_ulong(key, CKA_CLASS, CKO_SECRET_KEY);
    add_ulong(key, CKA_KEY_TYPE, CKK_AES);
    object_add(key, CKA_VALUE, value, length);
    OPENSSL_cleanse(value, sizeof value);
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        object_add_flag(key, flags[i], true);
    }
    return length == 16 || length == 24 || length == 32 || fail("The file of an AES key must have 16, 24 or 32 bytes.");
}

bool object_read_certificate(FILE *file, struct object *certificate)
{
    unsigned char *der = NULL;
    start_openssl();
    X509 *x509 = PEM_read_X509(file, NULL, NULL, NULL);
    if (x509 == NULL) {
        return fail("Could not read a certificate in PEM from the file.");
    }
    add_ulong(certificate, CKA_CLASS, CKO_CERTIFICATE);
    add_ulong(certificate, CKA_CERTIFICATE_TYPE, CKC_X_509);
    object_add_flag(certificate, CKA_PRIVATE, false);
    add_der(certificate, CKA_VALUE, &der, i2d_X509(x509, &der));
    add_der(certificate, CKA_SUBJECT, &der, i2d_X509_NAME(X509_get_subject_name(x509), &der));
    add_der(certificate, CKA_ISSUER, &der, i2d_X509_NAME(X509_get_issuer_name(x509), &der));
    add_der(certificate, CKA_SERIAL_NUMBER, &der, i2d_ASN1_INTEGER(X509_get0_serialNumber(x509), &der));
    X509_free(x509);
    return true;
}
