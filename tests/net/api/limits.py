"""The steps of limits.sh."""
import email.utils
import http.client
import select
import socket
import time

from client import Client, new_client

api = new_client("erp", "read,write")
HEAD = f"Host: x\r\nAuthorization: {api.headers['Authorization']}\r\n"
POST = "POST /api/v1/events HTTP/1.1\r\n" + HEAD
CHUNKS = "2 ;name=value\r\n[]\r\n0\r\n\r\n"


def connect(text):
    s = socket.create_connection((api.url.hostname, api.url.port), timeout=20)
    s.sendall(text.encode())
    return s


def expect(status, text):
    with connect(text) as s:
        r = http.client.HTTPResponse(s)
        r.begin()
        assert r.status == status, (text[:200], r.status, r.read())
        api.description.check("GET", "/", status, r.getheader("Content-Type"), r.read())
        return r


print("every error is a problem document")
for status, text in [
        (400, "hello\r\n\r\n"),
        (400, "GET /api/v1/devices HTTP/1.1\r\n\r\n"),
        (400, "GET /api/v1/devices/%ff HTTP/1.1\r\n" + HEAD + "\r\n"),
        (400, "GET /api/v1/devices/a%00b HTTP/1.1\r\n" + HEAD + "\r\n"),
        (400, "GET /api/v1/devices?limit=1&limit=2 HTTP/1.1\r\n" + HEAD + "\r\n"),
        (400, POST + " folded\r\n\r\n"),
        (400, POST + "Content-Length: -1\r\n\r\n"),
        (400, POST + "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n[]"),
        (400, POST + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"),
        (400, POST + "Host: y\r\nContent-Length: 2\r\n\r\n[]"),
        (400, POST.replace("1.1", "1.0") + "Transfer-Encoding: chunked\r\n\r\n" + CHUNKS),
        (403, POST + "X-Forwarded-Proto: https, http\r\n\r\n"),
        (403, POST + "X-Forwarded-Proto: https\r\nX-Forwarded-Proto: http\r\n\r\n"),
        (415, POST + "Content-Encoding: gzip\r\nContent-Length: 2\r\n\r\n[]"),
        (404, "GET / HTTP/1.0\r\n\r\n"),
        (413, POST + "Content-Length: 99999999999999999999999\r\nExpect: 100-continue\r\n\r\n"),
        (413, POST + "Transfer-Encoding: chunked\r\n\r\nffffff\r\n["),
        (431, POST + "A: b\r\n" * 100 + "\r\n"),
        (431, POST + "A: " + "b" * 200000),
        (401, "POST /api/v1/events HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n")]:
    expect(status, text)
r = expect(405, "DELETE /api/v1/events HTTP/1.1\r\n" + HEAD + "\r\n")
assert r.getheader("Allow") == "GET, POST"
api.post(b" " * (8 * 1024 * 1024 + 1), 413)
api.post([{"kind": "received", "model": "x" * 300000}], 413)

print("the headers that the RFCs require, and the syntax that they allow")
r = expect(401, "GET /api/v1/alarms HTTP/1.1\r\nHost: x\r\n\r\n")
assert r.getheader("WWW-Authenticate") == 'Basic realm="trac", Bearer realm="trac"'
assert abs(email.utils.parsedate_to_datetime(r.getheader("Date")).timestamp() - time.time()) < 300
with connect(POST + "X-Forwarded-Proto: https, https\r\nTransfer-Encoding: chunked\r\n\r\n"
             + CHUNKS) as s:
    assert s.recv(100).startswith(b"HTTP/1.1 200")

print("pipelined requests, HEAD and 100 Continue")
with connect("HEAD /api/v1/openapi.json HTTP/1.1\r\nHost: x\r\n\r\n" + POST
             + "Content-Length: 2\r\nExpect: 100-continue\r\nConnection: close\r\n\r\n[]") as s:
    answers = s.makefile("rb").read().split(b"\r\n\r\n")
assert [a[:12] for a in answers[:3]] == [b"HTTP/1.1 200", b"HTTP/1.1 100", b"HTTP/1.1 200"]

print("more slow clients than connections delay nobody, and interrupt no request")
sender = new_client("slow", "write")
sending = connect("POST /api/v1/events HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
                  f"Authorization: {sender.headers['Authorization']}\r\nContent-Length: 2\r\n\r\n")
assert sending.recv(100).startswith(b"HTTP/1.1 100")
slow = [connect("GET /api/v1/dev") for _ in range(100)]
new_client("quick", "read").get("/events")
closed = select.select(slow, [], [], 0)[0]
assert slow[0] in closed and slow[-1] not in closed and len(closed) >= 100 - 64
sending.sendall(b"[]")
assert sending.recv(100).startswith(b"HTTP/1.1 200")
for s in slow:
    s.close()

print("one token has 16 requests at a time")
greedy = new_client("greedy", "read,write")
held = []
for _ in range(16):
    held.append(connect(
        "POST /api/v1/events HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
        f"Authorization: {greedy.headers['Authorization']}\r\nContent-Length: 2\r\n\r\n"))
    assert held[-1].recv(100).startswith(b"HTTP/1.1 100")
assert "in progress" in greedy.get("/events", 429)["detail"]
for s in held:
    s.close()


def count_until_limited(client, status):
    for count in range(5000):
        client.send("GET", "/events")
        client.receive(status, 429)
        if client.response.status == 429:
            assert int(client.response.getheader("Retry-After")) >= 1
            return count
    raise AssertionError("the rate is not limited")


print("the rate of one token, or of strangers, does not affect other tokens")
assert count_until_limited(new_client("busy", "read"), 200) >= 60
assert count_until_limited(Client("trac_wrong"), 401) >= 500
new_client("calm", "read").get("/events")
