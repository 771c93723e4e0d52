"""Pairs the clients' requests in a run with their responses."""

from dataclasses import dataclass

from pictures import event_words
from pictures.event_words import Event
from pictures.form import Form
from pictures.run import Run
from pictures.script import Arguments, NoMatch


@dataclass(eq=False)
class Operation:
    client: str  # "" if the trace names none
    command: str
    request: Event
    response: Event | None = None

    @property
    def result(self) -> str:
        return str(event_words.fields(self.response)["result"]) if self.response else ""

    @property
    def has_response(self) -> bool:
        return self.response is not None and (self.response.get("outcome") != "unknown"
                                              or event_words.is_named_response(self.response))


def operations(run: Run) -> list[Operation]:
    """A command that a scenario proposes has no client in the trace. Its request is the leader's
    append, and its response is the result of applying that index on the same server."""
    found: list[Operation] = []
    pending: dict[object, list[Operation]] = {}
    leaders: set[str] = set()

    def begin(key: object, operation: Operation) -> None:
        found.append(operation)
        pending.setdefault(key, []).append(operation)

    def finish(key: object, event: Event) -> None:
        if pending.get(key):
            pending[key].pop(0).response = event

    for event in run.events:
        server = event.get("server", "")
        match event["kind"]:
            case "role_changed":
                (leaders.add if event["role"] == "leader" else leaders.discard)(server)
            case "crashed" | "stopped":
                leaders.discard(server)
                pending = {key: waiting for key, waiting in pending.items()
                           if not (isinstance(key, tuple) and key[0] == server)}
            case "invoked" if "again" not in event:
                begin((event["client"], event["operation"]),
                      Operation(event_words.client_of(event), event["command"], event))
            case "returned" if not event_words.is_retried_rejection(event):
                finish((event["client"], event["operation"]), event)
            case "read_asked":
                begin((server, event["key"]), Operation("", f"get {event['key']}", event))
            case "read_answered":
                finish((server, event["key"]), event)
            case "appended" if server in leaders and "command" in event["entries"][0]:
                begin((server, event["first"]),
                      Operation("", event["entries"][0]["command"], event))
            case "applied":
                finish((server, event["index"]), event)
    return found


def named_clients(form: Form) -> dict[str, list[Operation]]:
    """Reads the statements `client "NAME" [words]...`, which select each client's requests."""
    everything, clients = operations(form.run), {}

    def read(line: Arguments) -> None:
        name = line.text(required=True)
        chosen = {event["seq"] for selector in line.selectors()
                  for event in form.run.select(selector, form.run.whole)}
        own = [operation for operation in everything if operation.request["seq"] in chosen]
        if not own:
            raise NoMatch("these words select no request, read, or command that a leader appends")
        clients[name] = own

    form.panel.each("client", read)
    return clients
