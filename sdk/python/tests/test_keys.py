# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
import asyncio
import copy
import hashlib
import io
import os
from datetime import UTC, datetime, timedelta

import jwt
import pytest
import tink
from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, hmac, serialization
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils, x25519
from tink import aead

import ferrohsm
from ferrohsm.tink import FerroHsmKmsClient

SHA256 = hashes.SHA256()
PSS = padding.PSS(padding.MGF1(SHA256), padding.PSS.DIGEST_LENGTH)


def self_signed(key, algorithm, **options):
    name, now = x509.Name.from_rfc4514_string("CN=test"), datetime.now(UTC)
    return x509.CertificateBuilder(name, name, key.public_key(), 1, now, now + timedelta(days=1)).sign(key, algorithm, **options)


@pytest.mark.parametrize(("name", "algorithm", "options"), [
    ("p384", hashes.SHA384(), {}), ("p521", hashes.SHA512(), {}), ("ed", None, {}), ("rsa", SHA256, {}),
    ("rsa", SHA256, {"rsa_padding": PSS})])
def test_a_key_signs_certificates(hsm, name, algorithm, options):
    certificate = self_signed(hsm.key(name), algorithm, **options)
    certificate.verify_directly_issued_by(certificate)


@pytest.mark.parametrize(("name", "algorithm"), [("p384", "ES384"), ("rsa", "RS256"), ("rsa", "PS512"), ("ed", "EdDSA")])
def test_pyjwt_takes_a_key(hsm, name, algorithm):
    key = hsm.key(name)
    private, public = jwt.Key.load(key, algorithm), jwt.Key.load(key.public_key(), algorithm)
    assert jwt.decode(jwt.encode({"sub": "alice"}, private, algorithm), public, [algorithm]) == {"sub": "alice"}


def test_a_salt_that_the_service_would_not_use_is_refused(hsm):
    with pytest.raises(ferrohsm.InvalidArgument, match="DIGEST_LENGTH"):
        self_signed(hsm.key("rsa"), SHA256, rsa_padding=padding.PSS(padding.MGF1(SHA256), padding.PSS.MAX_LENGTH))


def test_a_digest_is_signed_as_it_is(hsm):
    key, prehashed = hsm.key("rsa"), utils.Prehashed(SHA256)
    key.public_key().verify(key.sign(hashes.Hash.hash(SHA256, b"hello"), PSS, prehashed), b"hello", PSS, SHA256)
    with pytest.raises(ferrohsm.InvalidArgument, match="32 bytes"):
        key.sign(b"hello", PSS, prehashed)


def test_a_private_key_is_neither_exported_nor_copied(hsm):
    key = hsm.key("ec")
    assert copy.deepcopy(key) is key
    with pytest.raises(ferrohsm.NotExportable):
        key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    with pytest.raises(ferrohsm.InvalidArgument, match="no RSAKey"):
        hsm.key("ec", ferrohsm.RSAKey)


def test_rsa_decrypts_what_its_public_key_encrypted(hsm):
    key, oaep = hsm.key("rsa-decrypt"), padding.OAEP(padding.MGF1(SHA256), SHA256, b"label")
    assert key.decrypt(key.public_key().encrypt(b"secret", oaep), oaep) == b"secret"
    with pytest.raises(ferrohsm.InvalidArgument, match="OAEP"):
        key.decrypt(bytes(256), padding.PKCS1v15())


def test_secp256k1_and_ml_dsa_sign(hsm, label):
    key = hsm.create_key(label, "ec:secp256k1")
    key.public_key().verify(key.sign(b"hello", ec.ECDSA(SHA256)), b"hello", ec.ECDSA(SHA256))
    key = hsm.create_key(label + "-pq", "ml-dsa:65")
    for message in b"hello", bytes(100_000):
        key.public_key().verify(key.sign(message), message)


def test_ml_dsa_signs_an_external_mu_and_a_large_set(hsm, label, tmp_path):
    key, message = hsm.create_key(label, "ml-dsa:44"), bytes(3 << 20)
    public = key.public_key()
    mu = hashlib.shake_256(hashlib.shake_256(public.public_bytes_raw()).digest(64) + bytes(2) + message).digest(64)
    public.verify(key.sign_mu(mu), message)
    (tmp_path / "large").write_bytes(message)
    public.verify(key.sign_files({"image": tmp_path / "large"})["image"], message)


def test_both_sides_get_the_same_secret(hsm, label):
    key, peer = hsm.create_key(label + "-ec", "ec:P-384", usage="derive"), ec.generate_private_key(ec.SECP384R1())
    assert key.exchange(ec.ECDH(), peer.public_key()) == peer.exchange(ec.ECDH(), key.public_key())
    key, peer = hsm.create_key(label + "-x", "x25519"), x25519.X25519PrivateKey.generate()
    assert key.exchange(peer.public_key()) == peer.exchange(key.public_key())
    key = hsm.create_key(label + "-kem", "ml-kem:768")
    secret, ciphertext = key.public_key().encapsulate()
    assert key.decapsulate(ciphertext) == secret


def test_imported_keys_are_the_same_keys(hsm, label):
    importer, private, secret = hsm.create_key(label, "rsa:2048", usage="unwrap"), rsa.generate_private_key(65537, 2048), os.urandom(32)
    importer.import_key(private, label + "-rsa")
    assert hsm.key(label + "-rsa").sign(b"hello", padding.PKCS1v15(), SHA256) == private.sign(b"hello", padding.PKCS1v15(), SHA256)
    importer.import_key(secret, label + "-hmac", type="hmac")
    local = hmac.HMAC(secret, SHA256)
    local.update(b"hello")
    hsm.key(label + "-hmac").verify(tag := local.finalize(), b"hello", SHA256)
    with pytest.raises(InvalidSignature):
        hsm.key(label + "-hmac").verify(tag, b"other", SHA256)


def test_a_certificate_is_requested_stored_and_removed(hsm, label):
    key = hsm.create_key(label, "ec:P-256")
    request = key.request_certificate("CN=example.org", ["example.org"])
    assert request.is_signature_valid and request.public_key() == key.public_key()
    key.set_certificates(chain := [self_signed(key, SHA256)])
    assert key.certificates() == chain
    key.remove_certificate()
    with pytest.raises(ferrohsm.NotFound):
        key.certificates()


@pytest.mark.parametrize("size", [512 * 1024, 512 * 1024 + 1, 600 * 1024, 3 << 20])
def test_plaintexts_around_and_beyond_the_size_of_a_json_body_come_back(hsm, size):
    key, data = hsm.key("aes"), os.urandom(size)
    assert key.decrypt(key.encrypt(data, associated_data=b"row 1"), associated_data=b"row 1") == data


def test_ciphertexts_streams_and_tink_envelopes_outlast_a_rotation(hsm, label):
    aead.register()
    key, stream, result = hsm.create_key(label, "aes:256"), io.BytesIO(), io.BytesIO()
    remote = FerroHsmKmsClient(hsm).get_aead("ferrohsm://" + label.replace("-", "%2D"))
    envelope = aead.KmsEnvelopeAead(aead.aead_key_templates.AES128_GCM, remote)
    ciphertext, sealed = key.encrypt(b"one"), envelope.encrypt(b"two", b"context")
    key.encrypt_stream(io.BytesIO(b"three"), stream)
    hsm.rotate(key.label)
    assert (moved := key.rewrap(ciphertext)).startswith("fhsm:v2:")
    key.decrypt_stream(io.BytesIO(stream.getvalue()), result)
    assert (key.decrypt(moved), envelope.decrypt(sealed, b"context"), result.getvalue()) == (b"one", b"two", b"three")
    with pytest.raises(tink.TinkError):
        envelope.decrypt(sealed, b"other")
    with pytest.raises(tink.TinkError, match="AES"):
        FerroHsmKmsClient(hsm).get_aead("ferrohsm://rsa-decrypt")


@pytest.mark.parametrize("name", ["aes", "rsa-decrypt"])
def test_streams_work_with_pipes_that_move_a_few_bytes_at_a_time(hsm, name):
    class Pipe(io.BytesIO):
        def read(self, size):
            return super().read(min(size, 1000))

        def write(self, data):
            return super().write(data[:777])

    key, data, encrypted, result = hsm.key(name), os.urandom(2 * 65536), Pipe(), Pipe()
    key.encrypt_stream(Pipe(data), encrypted, associated_data=b"backup")
    key.decrypt_stream(Pipe(encrypted.getvalue()), result, associated_data=b"backup")
    assert result.getvalue() == data
    with pytest.raises(ferrohsm.InvalidCiphertext):
        key.decrypt_stream(Pipe(encrypted.getvalue()), Pipe())


def test_each_file_of_a_set_gets_its_own_signature(hsm, tmp_path):
    key, files = hsm.key("ec"), {"b/large.jar": tmp_path / "large", "a.pom": tmp_path / "small"}
    files["b/large.jar"].write_bytes(bytes(3 << 20))
    files["a.pom"].write_text("hello\n")
    signatures = key.sign_files(files)
    for name, path in files.items():
        key.public_key().verify(signatures[name], path.read_bytes(), ec.ECDSA(SHA256))
    with pytest.raises(ferrohsm.InvalidArgument, match="2 MiB"):
        key.sign_files(files, "openpgp")

    async def sign_clear():
        async with ferrohsm.AsyncClient.from_env() as client:
            return await (await client.key("ec")).sign_files({"a.pom": files["a.pom"]}, "openpgp-clear")

    assert b"\nhello\n-----BEGIN PGP SIGNATURE-----" in asyncio.run(sign_clear())["a.pom"]
