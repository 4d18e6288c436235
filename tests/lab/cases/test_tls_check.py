# SPDX-License-Identifier: GPL-2.0-or-later
"""The ClientHello of the `tls` check against OpenSSL. Dovecot sends no alert if it refuses one, so a healthy
server passes only if it accepts the ClientHello."""

import os
import re
import ssl

import pytest

from support.lab.cluster import SOURCE, read, run


def client_hello():
    source = read(os.path.join(SOURCE, "zcsmgr", "lib", "resource", "health", "health_protocol.c"))
    strings = re.findall(r'"(.*)"', source.partition("client_hello[] =")[2].partition(";")[0])
    return "".join(strings).encode().decode("unicode_escape").encode("latin-1")


@pytest.mark.parametrize("version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
@pytest.mark.parametrize("key", ["rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"])
def test_a_server_with_forward_secrecy_accepts_it(tmp_path, key, version):
    run(f"openssl req -x509 -newkey {key} -nodes -subj /CN=x -keyout key -out certificate".split(),
        cwd=tmp_path)
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(tmp_path / "certificate", tmp_path / "key")
    server.set_ciphers("ECDHE+AESGCM")
    server.minimum_version = server.maximum_version = version
    received, sent = ssl.MemoryBIO(), ssl.MemoryBIO()
    received.write(client_hello())
    with pytest.raises(ssl.SSLWantReadError):
        server.wrap_bio(received, sent, server_side=True).do_handshake()
    assert sent.read(2) == b"\x16\x03"  # a handshake record
