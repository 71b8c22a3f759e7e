"""Frames the requests that tests send to the socket of tracd in place of trac."""
import pathlib
import re
import struct

CHANGELOG = pathlib.Path(__file__).parents[2] / 'conf/debian/changelog'
VERSION = re.search(rb'\((.*?)\)', CHANGELOG.read_bytes())[1]
VERSION_TAG = b'\xa2\x06'  # Request.version of proto/wire/control.proto


def varint(value):
    out = b''
    while value > 127:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def number(field, value):
    return varint(field << 3) + varint(value)


def sized(field, data):
    return varint(field << 3 | 2) + varint(len(data)) + data


def framed(request):
    """Returns the packed Request with the version of this tree, after its size."""
    request += VERSION_TAG + bytes([len(VERSION)]) + VERSION
    return struct.pack('>I', len(request)) + request
