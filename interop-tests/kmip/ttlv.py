# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A small KMIP client that can send any message. The numbers of tags and values are PyKMIP's."""

import enum
import socket
import ssl
import struct
from datetime import datetime
from typing import Any, NamedTuple

from kmip.core import enums
from kmip.core.enums import Operation, ResultReason, Tags, Types


def squeezed(name: str) -> str:
    return name.replace("_", "").replace(" ", "").upper()


TAGS = {squeezed(tag.name): tag for tag in Tags}
NUMBERS = {
    Types.INTEGER: ">i",
    Types.ENUMERATION: ">I",
    Types.INTERVAL: ">I",
    Types.LONG_INTEGER: ">q",
    Types.BOOLEAN: ">q",
    Types.DATE_TIME: ">q",
}


class Field(NamedTuple):
    tag: Any
    type: Any
    value: Any

    def all(self, *path: str) -> list["Field"]:
        """The fields at the end of a path of tags."""
        return [found for child in self.value if child.tag == TAGS[squeezed(path[0])] for found in child.all(*path[1:])] if path else [self]

    def values(self, *path: str) -> list[Any]:
        return [found.value for found in self.all(*path)]

    def one(self, *path: str) -> Any:
        (value,) = self.values(*path)
        return value

    def encode(self) -> bytes:
        if self.type == Types.STRUCTURE:
            content = b"".join(child.encode() for child in self.value)
        elif self.type in NUMBERS:
            content = struct.pack(NUMBERS[self.type], self.value)
        else:
            content = self.value.encode() if self.type == Types.TEXT_STRING else self.value
        return struct.pack(">II", self.tag.value << 8 | self.type.value, len(content)) + content + bytes(-len(content) % 8)


def decode(data: bytes) -> list[Field]:
    found = []
    while data:
        head, length = struct.unpack(">II", data[:8])
        kind, content, data = Types(head & 255), data[8 : 8 + length], data[8 + length + -length % 8 :]
        value: Any = content.decode() if kind == Types.TEXT_STRING else content
        if kind == Types.STRUCTURE:
            value = decode(content)
        elif kind in NUMBERS:
            (value,) = struct.unpack(NUMBERS[kind], content)
        found.append(Field(Tags(head >> 8), kind, value))
    return found


def fields(*given: Field, **named: Any) -> list[Field]:
    """Each keyword is a tag, and its value's class decides the type. A list is a structure."""
    kinds = {bool: Types.BOOLEAN, int: Types.INTEGER, str: Types.TEXT_STRING, bytes: Types.BYTE_STRING, list: Types.STRUCTURE}
    made = []
    for name, value in named.items():
        tag = TAGS[squeezed(name)]
        if isinstance(value, enum.Enum):
            made.append(Field(tag, Types.ENUMERATION, value.value))
        elif isinstance(value, datetime):
            made.append(Field(tag, Types.DATE_TIME, int(value.timestamp())))
        else:
            made.append(Field(tag, kinds[type(value)], value))
    return made + list(given)


def attribute(name: str, value: Any, **index: int) -> Field:
    return fields(Attribute=fields(AttributeName=name, **index, AttributeValue=value))[0]


def named(name: str) -> Field:
    return attribute("Name", fields(NameValue=name, NameType=enums.NameType.UNINTERPRETED_TEXT_STRING))


def item(operation: Any, payload: list[Field], **batch_id: bytes) -> Field:
    return fields(BatchItem=fields(Operation=operation, **batch_id, RequestPayload=payload))[0]


def request(minor: int, *items: Field, **header: Any) -> Field:
    version = fields(ProtocolVersionMajor=1, ProtocolVersionMinor=minor)
    return fields(RequestMessage=fields(*items, RequestHeader=fields(ProtocolVersion=version, **header, BatchCount=len(items))))[0]


class Refused(Exception):
    def __init__(self, result: Field) -> None:
        self.reason = ResultReason(result.one("ResultReason"))
        super().__init__(f"{self.reason.name}: {result.one('ResultMessage')}")


def payload_of(result: Field) -> Field:
    if result.one("ResultStatus"):
        raise Refused(result)
    return result.all("ResponsePayload")[0]


class Connection:
    """Sends messages of version 1.minor, with these further fields in their headers."""

    def __init__(self, context: ssl.SSLContext, port: int, minor: int = 4, session: ssl.SSLSession | None = None, **header: Any) -> None:
        plain = socket.create_connection(("127.0.0.1", port), timeout=60)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket = context.wrap_socket(plain, server_hostname="localhost", session=session)
        self.minor, self.header = minor, header

    def close(self) -> None:
        self.socket.close()

    def read(self, size: int) -> bytes:
        data = b""
        while len(data) < size:
            if not (more := self.socket.recv(size - len(data))):
                raise ConnectionError("the server has closed the connection")
            data += more
        return data

    def exchange(self, message: bytes) -> bytes:
        self.socket.sendall(message)
        head = self.read(8)
        return head + self.read(int.from_bytes(head[4:], "big"))

    def batch(self, *items: Field) -> list[Field]:
        (response,) = decode(self.exchange(request(self.minor, *items, **self.header).encode()))
        assert response.one("ResponseHeader", "ProtocolVersion", "ProtocolVersionMinor") == self.minor
        return response.all("BatchItem")

    def call(self, operation: str, *given: Field, **named_fields: Any) -> Field:
        (result,) = self.batch(item(Operation[operation], fields(*given, **named_fields)))
        return payload_of(result)

    def create(self, *attributes: Field) -> str:
        template = [
            attribute("Cryptographic Algorithm", enums.CryptographicAlgorithm.AES),
            attribute("Cryptographic Length", 256),
            attribute("Cryptographic Usage Mask", 12),
            *attributes,
        ]
        return str(self.call("CREATE", ObjectType=enums.ObjectType.SYMMETRIC_KEY, TemplateAttribute=template).one("UniqueIdentifier"))

    def get(self, key: str, kind: str = "SymmetricKey", **more: Any) -> bytes:
        return bytes(self.call("GET", UniqueIdentifier=key, **more).one(kind, "KeyBlock", "KeyValue", "KeyMaterial"))

    def locate(self, *attributes: Field, **more: Any) -> list[str]:
        return self.call("LOCATE", *attributes, **more).values("UniqueIdentifier")

    def attribute(self, key: str, name: str) -> list[Any]:
        return self.call("GET_ATTRIBUTES", UniqueIdentifier=key, AttributeName=name).values("Attribute", "AttributeValue")
