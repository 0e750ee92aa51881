// The Python half of the runtime: the `tabswarm` module, the loop counter, and stand-ins for the clock and randomness.
// It is a string so that Node, the site and the sandbox can all import it without a loader.

import { wireValueDepthMax } from '../../engine/core/wire-value.ts'
import { effectsMax, logLengthMax, logsMax } from '../program.ts'

export const harness = `
import ast, builtins, collections, enum, functools, io, itertools, json, math, os, random, sys, time, traceback, types, warnings

FILE = "solution.py"
SAFE_INTEGER = 2**53 - 1
# The limit on loop iterations and function calls in one handler. The last few are used to find the loop at fault.
TICKS_MAX = 300_000
TICKS_WATCHED = 20_000

encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
decode = json.JSONDecoder().raw_decode


# ---- Failures

class Stop(BaseException):
    """Unwinds the student's code. The failure is recorded first, so catching this does not hide it."""


def fail(kind, message, line):
    current.failure = current.failure or {"kind": kind, "message": message, "line": line}
    raise Stop


def calling_line():
    frame = sys._getframe(1)
    while frame and frame.f_code.co_filename != FILE:
        frame = frame.f_back
    return frame and frame.f_lineno


def describe_exception(error, default_line):
    lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == FILE]
    if isinstance(error, RecursionError):
        del lines[-1:]  # The last function had only just been entered. Its caller's line is more helpful.
    summary = traceback.TracebackException.from_exception(error, lookup_lines=False)
    message = "".join(summary.format_exception_only()).strip()
    return {"kind": "exception", "message": message, "line": lines[-1] if lines else default_line}


# ---- Endless loops

ticks = 0
outermost = None


def tick(line):
    global ticks, outermost
    ticks += 1
    if ticks > TICKS_MAX - TICKS_WATCHED:
        # Most ticks may come from inner loops and helpers. The endless loop is the outermost one that is still ticking.
        depth, frame = 0, sys._getframe()
        while frame:
            depth, frame = depth + 1, frame.f_back
        outermost = min(outermost or (depth, line), (depth, line))
        if ticks > TICKS_MAX:
            fail("endlessLoop", f"more than {TICKS_MAX} loop iterations and calls in one handler", outermost[1])
    return True


class Instrumenter(ast.NodeTransformer):
    def tick_at(self, node):
        return ast.copy_location(ast.Call(ast.Name("__tick__", ast.Load()), [ast.Constant(node.lineno)], []), node)

    def visit_While(self, node):
        self.generic_visit(node)
        node.body.insert(0, ast.copy_location(ast.Expr(self.tick_at(node)), node))
        return node

    visit_For = visit_FunctionDef = visit_While

    def visit_comprehension(self, node):
        self.generic_visit(node)
        node.ifs.insert(0, self.tick_at(node.iter))
        return node

    def visit_ClassDef(self, node):
        self.generic_visit(node)
        node.bases = node.bases or [ast.Name("__object__", ast.Load())]
        return node


@functools.lru_cache(maxsize=8)
def compile_solution(source):
    with warnings.catch_warnings(action="ignore"):
        tree = Instrumenter().visit(ast.parse(source, FILE))
        return compile(ast.fix_missing_locations(tree), FILE, "exec")


# ---- Determinism

class StableObject:
    """The base of the student's classes. The default hash is an address, which would make the order of a set vary."""

    __slots__ = ()

    def __hash__(self):
        if type(self).__eq__ is not object.__eq__:
            return super().__hash__()
        # The table keeps the object alive, so that its address is not reused.
        return current.hashes.setdefault(id(self), (len(current.hashes), self))[0]


def sfc32(seed):
    """The generator behind SeededRandom, so a solution draws the same numbers in both languages."""
    mask = 0xFFFFFFFF
    a, b, c = seed & mask, seed >> 32, 0
    for counter in itertools.count(1):
        result = (a + b + counter) & mask
        a, b, c = b ^ (b >> 9), (c + (c << 3)) & mask, ((c << 21 | c >> 11) + result) & mask
        if counter > 12:
            yield result


def random_bytes(count):
    return bytes(next(current.numbers) >> 24 for _ in range(count))


def seed_generator(self, a=None, version=2, seed=random.Random.seed):
    seed(self, next(current.numbers) if a is None else a, version)


def sleep(seconds):
    raise RuntimeError("time.sleep is not available in the simulator. Use self.set_timer.")


def replace_environment():
    # SystemRandom has no state and reads urandom, so the module's functions draw from whichever node is running.
    os.urandom = random._urandom = random_bytes
    generator = random.SystemRandom()
    for name in random.__all__:
        if hasattr(generator, name):
            setattr(random, name, getattr(generator, name))
    random.Random.seed = seed_generator

    for name in "time", "monotonic", "perf_counter", "process_time":
        setattr(time, name, lambda: current.now / 1000)
        setattr(time, name + "_ns", lambda: int(current.now * 1_000_000))
    time.sleep = sleep
    # The C version of datetime reads the real clock. The Python version calls time.time.
    sys.modules.pop("datetime", None)
    sys.modules["_datetime"] = None

    sys.stdin = io.StringIO()
    sys.stdout = sys.stderr = Output()


class Output(io.TextIOBase):
    def write(self, text):
        if current.printed_length < ${logsMax * logLengthMax}:
            current.printed.append(text[:${logLengthMax}])
            current.printed_length += len(current.printed[-1])
        return len(text)


# ---- Values that leave a node

def find_problem(value, depth):
    """Returns None if JSON preserves the value. Otherwise, returns the path to the offending part and an explanation."""
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                return "", f"has the key {key!r}, but keys must be strings. Use str(key), or a list of pairs."
        parts = value.items()
    elif isinstance(value, list):
        parts = enumerate(value)
    elif value is None or isinstance(value, str):
        return None
    elif isinstance(value, int):
        return None if abs(value) <= SAFE_INTEGER else ("", "is too large. Integers must be between -2**53 and 2**53.")
    elif isinstance(value, float):
        return "", f"is the float {value!r}, but numbers must be integers. Use // or round()."
    elif isinstance(value, (tuple, set, frozenset)):
        return "", f"is a {type(value).__name__}, which JSON does not have. Convert it to a list."
    else:
        return "", f"has the type {type(value).__name__}. Use only dict, list, str, int, bool and None."
    if depth == 0:
        return "", "is nested too deeply, or contains itself."
    for key, part in parts:
        kind = type(part)
        if kind is str or kind is int and -SAFE_INTEGER <= part <= SAFE_INTEGER:
            continue
        if problem := find_problem(part, depth - 1):
            return f"[{key!r}]{problem[0]}", problem[1]
    return None


def checked(name, value):
    if problem := find_problem(value, ${wireValueDepthMax}):
        fail("invalidValue", f"{name}{problem[0]} {problem[1]}", calling_line())
    return value


def perform(**effect):
    effect["line"] = calling_line()
    if len(current.effects) == ${effectsMax}:
        fail("tooMuchWork", "more than ${effectsMax} effects in one handler", effect["line"])
    # Encoding takes a copy, so later changes to the value do not affect what was sent.
    current.effects.append(encode(effect))


def displayed(value, depth):
    if isinstance(value, enum.Enum):
        return value.name
    if value is None or isinstance(value, str) or isinstance(value, int) and abs(value) <= SAFE_INTEGER:
        return value
    if isinstance(value, (int, float)):
        return str(value)
    if depth == 0:
        return "…"
    if isinstance(value, dict):
        return {key if type(key) is str else str(key): displayed(part, depth - 1) for key, part in value.items()}
    if isinstance(value, (list, tuple, set, frozenset, collections.deque)):
        return [displayed(part, depth - 1) for part in value]
    if callable(value):
        return "function"
    if hasattr(value, "__dict__"):
        return displayed(vars(value), depth)
    slots = getattr(value, "__slots__", None)
    return displayed({name: getattr(value, name, None) for name in slots}, depth) if slots else type(value).__name__


# ---- The student's API, which node.ts documents

class BaseNode(StableObject):
    id = property(lambda self: current.id)
    nodes = property(lambda self: list(current.nodes))
    peers = property(lambda self: list(current.peers))
    now = property(lambda self: current.now)

    def on_start(self, saved):
        pass

    def on_message(self, sender, message):
        pass

    def on_timer(self, name):
        pass

    def on_request(self, id, request):
        pass

    def send(self, to, message):
        perform(type="send", to=[checked("to", to)], message=checked("message", message))

    def broadcast(self, message):
        perform(type="send", to=current.peers, message=checked("message", message))

    def set_timer(self, name, delay_ms):
        perform(type="setTimer", name=checked("name", name), delayMs=math.ceil(delay_ms))

    def cancel_timer(self, name):
        perform(type="cancelTimer", name=checked("name", name))

    def save(self, value):
        perform(type="save", value=checked("saved", value))

    def respond(self, id, response=None):
        perform(type="respond", id=checked("id", id), response=checked("response", response))

    def refuse(self, id, reason="refused"):
        perform(type="refuse", id=checked("id", id), reason=checked("reason", reason))

    def emit(self, event):
        perform(type="emit", event=checked("event", event))

    def random(self, low, high):
        if not (isinstance(low, int) and isinstance(high, int) and low <= high):
            raise ValueError(f"random({low}, {high}) needs two integers, the smaller one first")
        return low + math.floor(next(current.numbers) / 2**32 * (high - low + 1))


# ---- Running a node

def create_modules():
    """Returns the modules that hold a node's global variables. The rest of the standard library is too slow to load per node."""
    api, solution, own_builtins = map(types.ModuleType, ("tabswarm", "solution", "builtins"))
    api.Node = type("Node", (BaseNode,), {})
    vars(own_builtins).update(vars(builtins))
    vars(solution).update(__builtins__=vars(own_builtins), __tick__=tick, __object__=StableObject)
    return {"tabswarm": api, "solution": solution, "__main__": solution, "builtins": own_builtins}


class Incarnation:
    """One node, from its start until it crashes."""

    def __init__(self, code):
        self.code = code
        self.node = None
        self.hashes = {}
        self.modules = create_modules()

    def step(self, input):
        self.now = input["now"]
        self.effects, self.printed, self.printed_length = [], [], 0
        self.failure = self.handler = None
        try:
            self.handle(input)
        except BaseException as error:
            # A handler with the wrong parameters fails before it has a frame.
            code = getattr(self.handler, "__code__", None)
            line = code.co_firstlineno if code and code.co_filename == FILE else None
            self.failure = self.failure or describe_exception(error, line)
        logs = encode("".join(self.printed).splitlines()) if self.printed else "[]"
        failure = encode(self.failure) if self.failure else "null"
        return '{"effects":[%s],"logs":%s,"failure":%s}' % (",".join(self.effects), logs, failure)

    def handle(self, input):
        match input["type"]:
            case "message":
                self.call(self.node.on_message, input["sender"], input["message"])
            case "timer":
                self.call(self.node.on_timer, input["name"])
            case "request":
                self.call(self.node.on_request, input["id"], input["request"])
            case "start":
                self.id, self.nodes, self.numbers = input["id"], input["nodes"], sfc32(input["seed"])
                self.peers = [node for node in self.nodes if node != self.id]
                node_class = self.evaluate_file()
                self.handler = node_class.__init__
                self.node = node_class()
                self.call(self.node.on_start, input["saved"])

    def call(self, handler, *arguments):
        self.handler = handler
        result = handler(*arguments)
        if isinstance(result, (types.CoroutineType, types.GeneratorType)):
            result.close()
            raise TypeError("Handlers cannot be async or yield. Keep what you are waiting for in a field, and return.")

    def evaluate_file(self):
        api, module = self.modules["tabswarm"], self.modules["solution"]
        exec(self.code, vars(module))
        classes = [value for value in vars(module).values() if isinstance(value, type) and issubclass(value, api.Node)]
        leaves = {found for found in classes if found is not api.Node and not found.__subclasses__()}
        if len(leaves) != 1:
            raise TypeError(f"The file needs exactly one class that extends tabswarm.Node, but it has {len(leaves)}.")
        return leaves.pop()


# ---- The functions that runtime.ts calls

incarnations = {}
handles = itertools.count()
current = None


def enter(handle):
    global current, ticks, outermost
    current, ticks, outermost = incarnations[handle], 0, None
    # Imports, dataclasses and pickle look up modules by name, and must find those of the running node.
    sys.modules.update(current.modules)
    return current


def check(source):
    try:
        compile_solution(source)
        return "null"
    except SyntaxError as error:
        return encode({"kind": "syntax", "message": error.msg, "line": error.lineno or None})
    except (ValueError, RecursionError, MemoryError) as error:
        return encode({"kind": "syntax", "message": str(error), "line": None})


def create(source):
    handle = next(handles)
    incarnations[handle] = Incarnation(compile_solution(source))
    return handle


def step(handle, input):
    return enter(handle).step(decode(input)[0])


def inspect(handle):
    try:
        return encode(displayed(enter(handle).node, 8))
    except BaseException:
        return "null"


def dispose(handle):
    del incarnations[handle]


replace_environment()
check, create, step, inspect, dispose
`
