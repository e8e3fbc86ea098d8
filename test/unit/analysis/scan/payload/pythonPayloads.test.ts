/** Tests the payload types of Python listeners and publishers. */
import assert from 'node:assert/strict';
import { describePayloads } from './describePayloads.ts';

const models = `
class Order(BaseModel):
    id: str
class Refund(BaseModel):
    amount: int
`;
const order = 'Order {id: string}';

function fastStream(parameters: string, declarations = models, options = ''): string {
  return `from faststream.kafka import KafkaBroker
${declarations}
@broker.subscriber("refunds")
async def refund(event: Refund): ...
@broker.subscriber("orders"${options})
async def handle(${parameters}): ...
`;
}

function read(code: string, role = 'reads'): Promise<readonly string[]> {
  return describePayloads(
    { 'app.py': `from kafka import KafkaConsumer\nimport faust\n${models}\n${code}\n` },
    { role },
  );
}

describe('payloads in Python', () => {
  describe('types', () => {
    const cases: Record<string, readonly [string, string]> = {
      'optional fields, literals, containers and dates': [
        `from datetime import datetime as dt
class Order(BaseModel):
    version: ClassVar[int] = 1
    _cache: dict = {}
    date: date
    at: dt
    state: Literal["new", "paid"]
    note: typing.Optional[str] = None
    owner: UUID | None
    items: List["Item"] = Field(default_factory=list)
    extra: dict[str, Any] = {}
    point: tuple[float, float]
class Item(BaseModel):
    parts: "list[Item] | None" = None`,
        "{date: date, at: date-time, state: 'new'|'paid', note?: string, owner: uuid | null, items?: [{parts?: [unknown]}], extra?: map<any>, point: [number] minItems=2 maxItems=2}",
      ],
      constraints: [
        `Code = Annotated[str, Field(pattern=r"^\\d+$")]
class Order(BaseModel):
    count: int = Field(..., gt=0, le=9)
    code: Code | None = None
    tags: Annotated[list[str], MinLen(2)]
    size: conint(ge=-1)
    total: PositiveInt`,
        '{count: integer exclusiveMinimum=0 maximum=9, code?: string pattern=^\\d+$, tags: [string] minItems=2, size: integer minimum=-1, total: integer minimum=1}',
      ],
      'aliases and an inherited alias generator': [
        `class Base(BaseModel):
    model_config = ConfigDict(alias_generator=to_camel, populate_by_name=True)
    event_id: str
class Order(Base):
    user: Annotated[str, Field(validation_alias=AliasChoices("userID", "uid"))]
    total: int = Field(0, serialization_alias="sum")`,
        '{eventId: string x-aliases=event_id, userID: string x-aliases=uid,user, total?: integer}',
      ],
      'the configuration of Pydantic 1': [
        `class Order(BaseModel):
    order_id: str
    class Config:
        alias_generator = to_pascal
        extra = "allow"`,
        '{OrderId: string, …}',
      ],
      enums: [
        `class State(str, Enum):
    NEW = "N"
class Size(StrEnum):
    SMALL = auto()
class Order(BaseModel):
    state: State
    size: Size
    fixed: Literal[State.NEW]`,
        "{state: 'N', size: 'small', fixed: 'N'}",
      ],
      'dataclasses, TypedDict and generics': [
        `T = TypeVar("T")
class Data(TypedDict, total=False):
    a: Required[int]
    b: int
@dataclass
class Envelope(Generic[T]):
    data: T
    seen: bool = field(init=False)
@dataclass
class Order(Envelope[Data]):
    tags: list[str] = field(default_factory=list)`,
        '{data: {a: integer, b?: integer}, tags?: [string]}',
      ],
      'a parent and a field from a library': [
        `from shop import Event, Money
class Order(Event):
    price: Money`,
        '{price: unknown, …} [: Event external] [price: Money external]',
      ],
    };
    for (const [title, [declarations, expected]] of Object.entries(cases))
      it(`reads ${title}`, async () => {
        assert.deepEqual(await describePayloads({ 'app.py': fastStream('event: Order', declarations) }), [
          `Order ${expected}`,
        ]);
      });

    it('ends at cyclic declarations', async () => {
      const cycles =
        'A = list[A]\nclass B(C): ...\nclass C(B): ...\nclass Order(BaseModel):\n    id: str\n    a: A\n    b: B';
      assert.match(
        (await describePayloads({ 'app.py': fastStream('event: Order', cycles) })).join(),
        /^Order \{id: string/,
      );
    });

    it("follows imports through a package of the listener's own service", async () => {
      const files = {
        'a/app/models/__init__.py': 'class Order(BaseModel):\n    wrong: str',
        'b/app/models/__init__.py': 'from .events import *',
        'b/app/models/events.py': models,
        'b/app/main.py': fastStream('event: m.Order', 'from app import models as m'),
      };
      assert.deepEqual(await describePayloads(files), [order]);
    });
  });

  describe('FastStream', () => {
    const readHandler = (parameters: string, options = '') =>
      describePayloads({ 'app.py': fastStream(parameters, models, options) });

    it('skips injected parameters, and reports headers', async () => {
      const parameters =
        'logger: Logger, event: Order, db: Annotated[Db, Depends(get)], tenant: str = Header(), n: int = Header("x-try", default=0)';
      assert.deepEqual(await readHandler(parameters), [
        `${order} header tenant: string header x-try?: integer`,
      ]);
    });

    it('makes an object of several parameters', async () => {
      assert.deepEqual(await readHandler('name: str, age: int = 0'), [
        'handle {name: string, age?: integer}',
      ]);
    });

    it('reports text, unless the handler parses it', async () => {
      assert.deepEqual(await readHandler('text: str'), ['string string']);
      const code = fastStream('text: str').replace(/\.\.\.\n$/, 'print(json.loads(text))');
      assert.deepEqual(await describePayloads({ 'app.py': code }), []);
    });

    it('takes one element of a batch', async () => {
      assert.deepEqual(await readHandler('events: list[Order]', ', batch=True'), [order]);
      assert.deepEqual(await readHandler('events: list[Order]'), ['Order[] [{id: string}]']);
    });

    it('finds a handler that a call registers, and the result that it publishes', async () => {
      const code = `from faststream.kafka import KafkaBroker
@broker.publisher("orders")
async def handle(event: Refund) -> Order: ...
broker.subscriber(
    "orders",
)(handle)`;
      assert.deepEqual(
        [await read(code), await read(code, 'writes')],
        [['Refund {amount: integer}'], [order]],
      );
    });
  });

  describe('Faust', () => {
    it("takes the types of the agent's topic", async () => {
      const code = `class Sale(faust.Record, serializer="json"):
    id: str
    note: Optional[str]
sales = app.topic("orders", key_type=str, value_type=Sale)
@app.agent(sales)
async def process(stream): ...`;
      assert.deepEqual(await read(code), ['Sale {id: string, note?: string} key?: string']);
    });

    it('finds a model that the agent builds', async () => {
      const code =
        '@app.agent(app.topic("orders"))\nasync def process(stream):\n    async for value in stream:\n        Order(**value)';
      assert.deepEqual(await read(code), [order]);
    });
  });

  describe('consumers', () => {
    const consume = (...lines: string[]) =>
      read(
        `def save(order: Order): ...\nfor message in KafkaConsumer("orders", "refunds"):\n    ${lines.join('\n    ')}`,
      );
    const bodies = {
      'keyword arguments': ['data = json.loads(message.value.decode("utf-8"))', 'Order(**data)'],
      "Pydantic's parser": ['Order.model_validate_json(message.value)'],
      'a table of handlers': [
        'handlers = {"refunds": None, "orders": save}',
        'handler = handlers.get(message.topic)',
        'handler(message.value)',
      ],
      'a type adapter': ['TypeAdapter(Order).validate_python(message.value)'],
      'the parameter of a function': ['save(order=message.value)'],
      'a branch on the topic': [
        'if message.topic == "refunds":',
        '    Refund(**message.value)',
        'elif message.topic in ("orders",):',
        '    Order(**message.value)',
      ],
      'a match on the topic': [
        'match message.topic:',
        '    case "refunds": Refund(**message.value)',
        '    case "orders": Order(**message.value)',
      ],
    };
    for (const [title, lines] of Object.entries(bodies))
      it(`finds the model in ${title}`, async () => assert.deepEqual(await consume(...lines), [order]));

    it('ignores a model that is not built from the message', async () => {
      assert.deepEqual(await consume('Refund(**load(message.offset))'), []);
    });

    it('ignores a class that declares no fields', async () => {
      assert.deepEqual(await consume('class Row(Base): id = Column()', 'Row(**message.value)'), []);
    });

    for (const [lookup, mark] of [
      ['headers.get("tries")', '?'],
      ['headers["tries"]', ''],
    ])
      it(`${mark ? 'does not require' : 'requires'} a header with a default after ${lookup}`, async () => {
        const code = `def count_tries(headers):
    raw = ${lookup}
    if not raw:
        return 0
    return int(raw)
for message in KafkaConsumer("orders", value_deserializer=json.loads):
    count_tries(dict(message.headers))
    Order(**message.value)`;
        assert.match((await read(code)).join(), mark ? /header tries\?:/ : /header tries:/);
      });

    it('finds the key and the headers', async () => {
      const lines = [
        'message.key.decode()',
        'headers = dict(message.headers)',
        'headers["tenant"]',
        'headers.get("trace")',
        'Order(**message.value)',
      ];
      assert.deepEqual(await consume(...lines), [
        `${order} key: string header tenant: string header trace?: string`,
      ]);
    });

    it('follows the consumer of a class into its methods', async () => {
      const code = `class Listener:
    def __init__(self):
        self.consumer = Consumer({})
        self.consumer.subscribe(["orders"])
    def run(self):
        while True:
            message = self.consumer.poll(1)
            if message is None:
                continue
            self.handle(message.value())
    def handle(self, value):
        Order.parse_raw(value)`;
      assert.deepEqual(await read(code), [order]);
    });

    it('follows a consumer from its factory, and no other consumer', async () => {
      const code = `def create():
    return KafkaConsumer("orders")
def refunds():
    for message in KafkaConsumer("refunds"):
        Refund(**message.value)
def orders():
    consumer = create()
    for message in consumer:
        Order(**message.value)`;
      assert.deepEqual(await read(code), [order]);
    });

    it('finds the model in a deserializer', async () => {
      assert.deepEqual(
        await read('KafkaConsumer("orders", value_deserializer=lambda raw: Order.parse_raw(raw))'),
        [order],
      );
    });
  });

  it('takes the model that a producer serializes', async () => {
    const code =
      'def send():\n    event = Order(id="1")\n    producer.send("orders", key=b"1", value=event.model_dump_json().encode())';
    assert.deepEqual(await read(code, 'writes'), [order]);
  });
});
