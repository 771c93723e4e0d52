#!/usr/bin/python3
"""One member, asked over HTTP as curl would ask, and by a client that nobody here wrote: etcd3gw.

    http_test.py RAFTD
"""

import contextlib
import http.client
import json
import os
import socket
import sys
import time
import unittest

from cluster import PATIENCE, b64, begun_for

try:
    import etcd3gw
except ImportError:
    etcd3gw = None

RAFTD = os.path.abspath(sys.argv[1])


class OneMember(unittest.TestCase):
    """For all tests; each has keys of its own."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD, "--heartbeat-interval", "40",
                                "--election-timeout", "400", size=1)
        (cls.member,) = cls.cluster.members
        cls.member.wait_until_it_says("elected leader")
        cls.member.wait_until_it_says("serving HTTP")

    def connection(self):
        """To the member."""
        connection = self.member.connection()
        self.addCleanup(connection.close)
        return connection

    def ask(self, method, path, body=None, headers=None):
        """The status and the text of the answer."""
        connection = self.connection()
        connection.request(method, path, body, headers or {})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def wait_until_ready(self):
        """Returns when it serves clients again."""
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            with contextlib.suppress(ConnectionError):
                if self.ask("GET", "/readyz")[0] == 200:
                    return
            time.sleep(0.02)
        raise TimeoutError(self.member.log())

    def refused(self, path, request):
        """How a call is refused."""
        status, text = self.ask("POST", path, json.dumps(request))
        self.assertNotEqual(status, 200, text)
        return status, json.loads(text)

    def call(self, path, **request):
        """The answer to a call that succeeds, without its header."""
        status, text = self.ask("POST", path, json.dumps(request))
        self.assertEqual(status, 200, text)
        answer = json.loads(text)
        self.assertGreater(int(answer.pop("header")["cluster_id"]), 0)
        return answer


class TheInterface(OneMember):
    """Calls of etcd in JSON."""

    def test_what_is_unset_is_left_out_and_long_numbers_are_text(self):
        self.assertEqual(self.call("/v3/kv/put", key=b64("a"), value=b64("1")), {})
        answer = self.call("/v3/kv/range", key=b64("a"))
        (key_value,) = answer.pop("kvs")
        self.assertEqual(answer, {"count": "1"})
        self.assertEqual((key_value["key"], key_value["value"], key_value["version"]),
                         (b64("a"), b64("1"), "1"))
        self.assertNotIn("lease", key_value)
        self.assertEqual(self.call("/v3/kv/range", key=b64("nothing"), news="ignored"), {})

    def test_a_transaction_takes_one_branch(self):
        txn = {"compare": [{"key": b64("txn"), "target": "VERSION", "version": 0}],
               "success": [{"request_put": {"key": b64("txn"), "value": b64("first")}}],
               "failure": [{"request_range": {"key": b64("txn")}}]}
        self.assertTrue(self.call("/v3/kv/txn", **txn)["succeeded"])
        second = self.call("/v3/kv/txn", **txn)
        self.assertNotIn("succeeded", second)
        self.assertEqual(second["responses"][0]["response_range"]["kvs"][0]["value"], b64("first"))

    def test_errors_are_told_as_etcd_tells_them(self):
        words = "etcdserver: key is not provided"
        self.assertEqual(self.refused("/v3/kv/range", {}),
                         (400, {"error": words, "code": 3, "message": words}))
        status, error = self.refused("/v3/lease/revoke", {"ID": 4711})
        self.assertEqual((status, error["code"]), (404, 5))
        for asked, words in (({"version": "old"}, "wrong downgrade target version format"),
                             ({"version": "3.3"}, "invalid downgrade target version"),
                             ({"action": "CANCEL"}, "no inflight downgrade job")):
            self.assertEqual(self.refused("/v3/maintenance/downgrade", asked)[1]["message"],
                             "etcdserver: " + words)
        self.assertEqual(self.refused("/v3/nothing", {})[0], 404)
        self.assertEqual(self.ask("GET", "/v3/kv/range")[0], 405)
        self.assertEqual(self.ask("POST", "/v3/kv/range", "{not json")[0], 400)

    def test_a_connection_takes_one_request_after_the_other(self):
        connection = self.connection()
        for i in range(20):
            connection.request("POST", "/v3/kv/put", json.dumps({"key": b64("k"), "lease": i - i}))
            self.assertEqual(connection.getresponse().read()[:10], b'{"header":')

    def test_a_watch_goes_on_until_its_client_leaves(self):
        connection = self.connection()
        connection.request("POST", "/v3/watch",
                           json.dumps({"create_request": {"key": b64("watched")}}))
        lines = connection.getresponse()
        self.assertTrue(json.loads(lines.readline())["result"]["created"])
        for value in "123":
            self.call("/v3/kv/put", key=b64("watched"), value=b64(value))
            (event,) = json.loads(lines.readline())["result"]["events"]
            self.assertEqual(event["kv"]["value"], b64(value))
        self.call("/v3/kv/deleterange", key=b64("watched"))
        self.assertEqual(json.loads(lines.readline())["result"]["events"][0]["type"], "DELETE")

    def test_a_lease_is_kept_alive_by_each_request(self):
        lease = self.call("/v3/lease/grant", TTL=60)["ID"]
        status, lines = self.ask("POST", "/v3/lease/keepalive", json.dumps({"ID": lease}))
        self.assertEqual(status, 200)
        (line,) = lines.splitlines()
        self.assertEqual(json.loads(line)["result"]["TTL"], "60")
        self.assertEqual(self.call("/v3/lease/leases")["leases"], [{"ID": lease}])
        self.call("/v3/lease/revoke", ID=lease)

    def test_a_page_of_another_site_can_do_nothing(self):
        put = json.dumps({"key": b64("foreign")})
        here = f"127.0.0.1:{self.member.http_port}"
        for headers, status in (({"Origin": "http://example.org"}, 403),
                                ({"Origin": "http://example.org", "Host": "example.org"}, 403),
                                ({"Origin": f"http://{here}"}, 200)):
            self.assertEqual(self.ask("POST", "/v3/kv/put", put, headers)[0], status, headers)

    def test_nor_can_it_read_the_run_by_giving_this_machine_its_own_name(self):
        for host, status in (("example.org:2378", 403), ("localhost:2378", 200)):
            connection = self.connection()
            connection.request("GET", "/trace", headers={"Host": host})
            self.assertEqual(connection.getresponse().status, status)


class TheDescription(OneMember):
    """What /openapi.json says, held against what the member does."""

    def setUp(self):
        status, text = self.ask("GET", "/openapi.json")
        self.assertEqual(status, 200)
        self.document = json.loads(text)

    def check(self, schema, value, where):
        """Fails unless the value is as the schema says, and has nothing that it does not name."""
        if "$ref" in schema:
            schema = self.document["components"]["schemas"][schema["$ref"].split("/")[-1]]
        types = {"object": dict, "array": list, "string": str, "boolean": bool, "integer": int}
        self.assertIsInstance(value, types[schema["type"]], where)
        self.assertIn(value, schema.get("enum", [value]), where)
        for name, inner in value.items() if schema["type"] == "object" else ():
            self.assertIn(name, schema["properties"], where)
            self.check(schema["properties"][name], inner, f"{where}.{name}")
        for inner in value if schema["type"] == "array" else ():
            self.check(schema["items"], inner, where)

    def test_every_path_answers_as_described(self):
        key = {"key": b64("described"), "value": b64("1")}
        txn = {"success": [{"request_put": key}]}
        requests = {"/v3/kv/put": key, "/v3/kv/range": key, "/v3/kv/deleterange": key,
                    "/v3/kv/txn": txn, "/v3/lease/grant": {"TTL": 60},
                    # In the queue of the lock it would wait.
                    "/v3/election/campaign": {"name": b64("described")}}
        answered = 0
        for path, operations in self.document["paths"].items():
            connection = self.connection()
            connection.request("POST", path, json.dumps(requests.get(path, {})))
            if path == "/v3/watch":
                continue  # says nothing as long as nothing is asked
            answer = connection.getresponse()
            responses = operations["post"]["responses"]
            described = responses["200"] if answer.status == 200 else \
                self.document["components"]["responses"]["error"]
            if answer.status != 200 and "result" in str(responses["200"]):
                continue  # a stream tells its errors in its own way
            self.check(described["content"]["application/json"]["schema"],
                       json.loads(answer.readline()), path)
            answered += answer.status == 200
        self.assertGreater(answered, 10)


class ThePages(OneMember):
    """What load balancers and Prometheus read."""

    def test_a_member_that_serves_says_so(self):
        self.assertEqual(self.ask("GET", "/health"), (200, '{"health":"true","reason":""}'))
        for page in ("/livez", "/readyz"):
            self.assertEqual(self.ask("GET", page), (200, "ok\n"))
        self.assertIn("etcdserver", json.loads(self.ask("GET", "/version")[1]))

    def test_head_returns_the_header_of_get_and_no_body(self):
        for path in ("/", "/metrics", "/health", "/livez", "/readyz", "/version", "/members",
                     "/openapi.json", "/trace", "/trace?x", "/nothing"):
            connection = self.connection()
            connection.request("GET", path)
            expected = connection.getresponse()
            with socket.create_connection(("127.0.0.1", self.member.http_port), PATIENCE) as client:
                client.sendall(f"HEAD {path} HTTP/1.1\r\nHost: localhost\r\n"
                               "Connection: close\r\n\r\n".encode())
                response = b"".join(iter(lambda: client.recv(4096), b"")).decode()
            header, body = response.split("\r\n\r\n", 1)
            self.assertEqual((header.split()[1], body), (str(expected.status), ""), path)
            self.assertIn("Content-Type: " + expected.getheader("Content-Type"), header)

    def test_a_wrong_method_is_told_which_are_allowed(self):
        for path, allowed in (("/metrics", "GET, HEAD"), ("/version", "GET, HEAD"),
                              ("/trace", "GET, HEAD, OPTIONS"), ("/v3/kv/put", "POST")):
            connection = self.connection()
            connection.request("PUT", path)
            response = connection.getresponse()
            self.assertEqual((response.status, response.getheader("Allow")), (405, allowed))

    def test_an_alarm_is_no_good_health(self):
        alarm = {"action": "ACTIVATE", "alarm": "NOSPACE"}
        self.call("/v3/maintenance/alarm", **alarm)
        self.assertEqual(self.ask("GET", "/health"),
                         (503, '{"health":"false","reason":"ALARM NOSPACE"}'))
        self.assertEqual(self.ask("GET", "/readyz")[0], 200)
        self.call("/v3/maintenance/alarm", **{**alarm, "action": "DEACTIVATE"})
        self.assertEqual(self.ask("GET", "/health")[0], 200)

    def test_the_run_is_told_in_server_sent_events(self):
        connection = self.connection()
        connection.request("GET", "/trace")
        events = connection.getresponse()
        self.assertEqual(events.getheader("Content-Type"), "text/event-stream")
        name, event = events.readline().split(b": ", 1)
        self.assertEqual((name, json.loads(event)["kind"], events.readline()),
                         (b"data", "joined", b"\n"))

    def test_metrics_have_the_names_of_etcd(self):
        lines = self.ask("GET", "/metrics")[1].splitlines()
        numbers = dict(line.split() for line in lines if not line.startswith("#"))
        self.assertEqual(numbers["etcd_server_has_leader"], "1")
        self.assertEqual(numbers["etcd_server_is_leader"], "1")
        self.assertGreater(float(numbers["process_resident_memory_bytes"]), 1e6)


class Limits(OneMember):
    """Clients that want too much."""

    def say(self, text):
        """What the member says to this, until it hangs up."""
        with contextlib.closing(socket.create_connection(
                ("127.0.0.1", self.member.http_port), PATIENCE)) as client:
            client.sendall(text)
            return b"".join(iter(lambda: client.recv(4096), b""))

    def test_a_client_that_goes_on_and_on_after_its_refusal_is_hung_up_on(self):
        for beginning in (b"GET / HTTP/1.1\r\nLong: ",
                          b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 7000000000\r\n\r\n"):
            with self.assertRaises(ConnectionError):
                self.say(beginning + b"x" * (64 << 20))

    def test_headers_and_bodies_have_an_end(self):
        self.assertIn(b" 431 ", self.say(b"GET / HTTP/1.1\r\nLong: " + b"x" * 9000))
        self.assertIn(b" 413 ", self.say(b"POST /v3/kv/put HTTP/1.1\r\nHost: a\r\n"
                                         b"Content-Length: 7000000000\r\n\r\n"))
        endless = b"POST /v3/kv/put HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
        self.assertIn(b" 413 ", self.say(endless + b"100000\r\n" + b"x" * 0x100000 + b"\r\n"
                                         + b"600000\r\n"))
        self.assertIn(b" 400 ", self.say(b"\x16\x03\x01 no HTTP\r\n\r\n"))

    def test_a_value_above_etcd_s_limit_is_refused_in_its_words(self):
        put = json.dumps({"key": b64("large"), "value": b64("x" * 1_600_000)})
        status, text = self.ask("POST", "/v3/kv/put", put)
        self.assertEqual(json.loads(text)["message"], "etcdserver: request is too large")
        self.assertEqual(status, 400)

    def test_a_member_stops_although_somebody_watches(self):
        connection = self.connection()
        connection.request("POST", "/v3/watch", json.dumps({"create_request": {"key": b64("w")}}))
        lines = connection.getresponse()
        lines.readline()
        self.assertEqual(self.member.stop(), 0, self.member.log())
        with contextlib.suppress(http.client.IncompleteRead, ConnectionError):
            lines.read()
        self.member.start()
        self.wait_until_ready()


@unittest.skipUnless(etcd3gw, "etcd3gw is not installed (package python3-etcd3gw)")
class AnotherClient(OneMember):
    """etcd3gw and what it is used for."""

    def setUp(self):
        self.client = etcd3gw.Etcd3Client("127.0.0.1", self.member.http_port, api_path="/v3/")
        self.addCleanup(self.client.session.close)

    def test_keys(self):
        self.assertTrue(self.client.put("gw/a", "1"))
        self.assertTrue(self.client.create("gw/b", "2"))
        self.assertFalse(self.client.create("gw/b", "3"))
        self.assertTrue(self.client.replace("gw/b", "2", "3"))
        self.assertEqual([value for value, _ in self.client.get_prefix("gw/")], [b"1", b"3"])
        self.assertTrue(self.client.delete_prefix("gw/"))
        self.assertEqual(self.client.get("gw/a"), [])

    def test_leases_and_locks(self):
        lease = self.client.lease(ttl=60)
        self.client.put("gw/leased", "1", lease=lease)
        self.assertEqual((lease.refresh(), lease.keys()), (60, [b"gw/leased"]))
        self.assertTrue(lease.revoke())
        self.assertEqual(self.client.get("gw/leased"), [])
        with self.client.lock("gw-lock", ttl=60) as lock:
            self.assertTrue(lock.is_acquired())
            self.assertFalse(self.client.lock("gw-lock", ttl=60).acquire())

    def test_watches(self):
        events, cancel = self.client.watch("gw/watched")
        self.client.put("gw/watched", "1")
        self.assertEqual(next(events)["kv"]["value"], b"1")
        cancel()
        self.assertEqual(len(self.client.members()), 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
