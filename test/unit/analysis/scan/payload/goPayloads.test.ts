/** Tests the payload types of Go consumers and producers. */
import assert from 'node:assert/strict';
import { describePayloads } from './describePayloads.ts';
import { scanPayloads } from './scanPayloads.ts';

const models = `
type Order struct { ID string }
type Refund struct { Sum int }
`;
const order = 'Order {ID?: string}';
const decodeOrder = 'var o Order; json.Unmarshal(m.Value, &o)';
const decodeRefund = 'var r Refund; json.Unmarshal(m.Value, &r)';
const kafkaGo = 'github.com/segmentio/kafka-go';
const confluent = 'github.com/confluentinc/confluent-kafka-go/v2/kafka';

function createFile(code: string, ...imports: string[]): string {
  const lines = ['encoding/json', ...imports].map((path) => `import "${path}"`);
  return `package main\n${lines.join('\n')}\n${code.replaceAll("'", '`')}\n`;
}

async function describeFiles(files: Record<string, string>, role = 'reads'): Promise<readonly string[]> {
  const lines = await describePayloads({ 'go.mod': 'module example.com/shop', ...files }, { role });
  return [...new Set(lines.map((line) => line.replace(/ x-aliases=\w+(?:,\w+)*/g, '')))];
}

function read(code: string, library = kafkaGo, role = 'reads'): Promise<readonly string[]> {
  return describeFiles({ 'main.go': createFile(models + code, library) }, role);
}

function consume(body: string): string {
  return `
func run() {
  reader := kafka.NewReader(kafka.ReaderConfig{Topic: "orders"})
  for {
    m, _ := reader.ReadMessage(ctx)
    ${body}
  }
}
`;
}

function readEvent(declarations: string): Promise<readonly string[]> {
  return read(declarations + consume('e := new(Event); json.Unmarshal(m.Value, e)'));
}

describe('payloads in Go', () => {
  describe('types', () => {
    it('reads tags, and skips the fields that JSON does not set', async () => {
      const event = `type Event struct {
        A string 'db:"x" json:"a,omitempty"'
        B, C *float64
        D bool 'json:"-"'
        e int
        F bool 'json:"f,string"'
      }`;
      assert.deepEqual(await readEvent(event), [
        "Event {a?: string, B?: number, C?: number, f?: 'true'|'false'}",
      ]);
    });

    it('reads embedded structs, collections, generics and library types', async () => {
      const event = `type Page[T any] struct { Items []T }
      type Event struct {
        *Order
        Refund 'json:"refund"'
        At time.Time
        Key uuid.UUID
        Raw []byte
        Pages map[string]Page[Order]
        Price money.Amount
      }`;
      assert.deepEqual(await readEvent(event), [
        'Event {ID?: string, refund?: {Sum?: integer}, At?: date-time, Key?: uuid, Raw?: byte, ' +
          'Pages?: map<{Items?: [{ID?: string}]}>, Price?: unknown} [Price: money.Amount external]',
      ]);
    });

    it('reads the constants of named types, unless the type has its own parser', async () => {
      const event = `type State string
      type Level int
      type Color int
      const ( New State = "new"; Paid State = "paid" )
      const ( Low Level = iota + 1; High )\nfunc (c *Color) UnmarshalJSON(data []byte) error { return nil }
      type Event struct { S State; L Level; C Color }`;
      assert.deepEqual(await readEvent(event), [
        "Event {S?: 'new'|'paid', L?: 1|2, C?: unknown} [C: Color external]",
      ]);
    });

    it('reads validate tags', async () => {
      const event = `type Event struct {
        A string 'validate:"required,email"'
        B int 'validate:"gt=0,lte=5"'
        C []string 'validate:"min=2,dive,min=9"'
        D string 'validate:"oneof=x y"'
      }`;
      assert.deepEqual(await readEvent(event), [
        "Event {A: email, B?: integer exclusiveMinimum=0 maximum=5, C?: [string] minItems=2, D?: 'x'|'y'}",
      ]);
    });

    it('accepts other cases of a name', async () => {
      const [payload] = await scanPayloads({ 'main.go': createFile(models + consume(decodeOrder), kafkaGo) });
      assert.match(JSON.stringify(payload?.value), /"x-aliases":\[[^\]]*"id"/);
    });

    it('ends at recursive types and functions', async () => {
      const event =
        'type A B\ntype B A\ntype Event struct { *Event; Next *Event; X A }\nfunc f(m any) { f(m) }';
      const [line] = await read(event + consume('f(m); var e Event; json.Unmarshal(m.Value, &e)'));
      assert.match(line ?? '', /^Event \{Next\?: unknown, X\?: unknown/);
    });

    it('selects the imported package among packages with the same name', async () => {
      const main = createFile(
        consume('var o events.Order; json.Unmarshal(m.Value, &o)'),
        kafkaGo,
        'example.com/shop/b/events',
      );
      const files = {
        'main.go': main,
        'a/events/order.go': 'package events\ntype Order struct { Other int }\n',
        'b/events/order.go': `package events\n${models}`,
      };
      assert.deepEqual(await describeFiles(files), [order]);
    });
  });

  describe('handlers', () => {
    const wrapper = `
func listen(topic string, handle func(kafka.Message)) {
  reader := kafka.NewReader(kafka.ReaderConfig{Topic: topic})
  for { m, _ := reader.FetchMessage(ctx); handle(m) }
}`;
    const cases: readonly (readonly [string, string, string?])[] = [
      ['a Decoder', consume('var o Order; json.NewDecoder(bytes.NewReader(m.Value)).Decode(&o)')],
      [
        'the record, but not other JSON',
        consume(`var r Refund; json.Unmarshal(body, &r); json.Unmarshal(m.Key, &r); ${decodeOrder}`),
      ],
      [
        'the callback that is passed with the topic',
        `${wrapper}\nfunc onOrder(m kafka.Message) { ${decodeOrder} }
func main() {
  go listen("refunds", func(m kafka.Message) { ${decodeRefund} })
  go listen("orders", onOrder)
}`,
      ],
      [
        'a handler in a field',
        `type Consumer struct { reader *kafka.Reader; handler Handler }
type Handler interface { Handle(m kafka.Message) }
type Orders struct{}
type Refunds struct{}
func (Refunds) Handle(m kafka.Message) { ${decodeRefund} }
func (Orders) Handle(m kafka.Message) { ${decodeOrder} }
func NewConsumer(topic string, h Handler) *Consumer {
  return &Consumer{reader: kafka.NewReader(kafka.ReaderConfig{Topic: topic}), handler: h}
}
func (c *Consumer) Run() { m, _ := c.reader.ReadMessage(ctx); c.handler.Handle(m) }
func main() {
  a := NewConsumer("refunds", Refunds{})
  b := NewConsumer("orders", Orders{})
  go a.Run()
  go b.Run()
}`,
      ],
      [
        'a generic function',
        `func listen[T any](topic string, handle func(T)) {
  reader := kafka.NewReader(kafka.ReaderConfig{Topic: topic})
  m, _ := reader.ReadMessage(ctx)
  var value T
  json.Unmarshal(m.Value, &value)
}
func main() {
  listen[Refund]("refunds", nil)
  listen("orders", func(o Order) {})
}`,
      ],
      [
        'a worker behind a channel',
        `func work(jobs chan kafka.Message) { for m := range jobs { ${decodeOrder} } }
func run() {
  jobs := make(chan kafka.Message)
  go work(jobs)
  reader := kafka.NewReader(kafka.ReaderConfig{Topic: "orders"})
  for { m, _ := reader.ReadMessage(ctx); jobs <- m }
}`,
      ],
      [
        "the topic's case in a Sarama handler",
        `type handler struct{}
func (h *handler) ConsumeClaim(s sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
  for m := range claim.Messages() {
    switch m.Topic {
    case "refunds": ${decodeRefund}
    case "orders": ${decodeOrder}
    }
  }
}
func run(group sarama.ConsumerGroup) { group.Consume(ctx, []string{"refunds", "orders"}, &handler{}) }`,
        'github.com/IBM/sarama',
      ],
      [
        'a Sarama partition consumer',
        `func run(consumer sarama.Consumer) {
  partition, _ := consumer.ConsumePartition("orders", 0, 0)
  for { select { case m := <-partition.Messages(): ${decodeOrder} } }
}`,
        'github.com/IBM/sarama',
      ],
      [
        "a table of handlers with Confluent's client",
        `func run(c *kafka.Consumer) {
  handlers := map[string]func(*kafka.Message){
    "refunds": func(m *kafka.Message) { ${decodeRefund} },
    "orders": func(m *kafka.Message) { ${decodeOrder} },
  }
  c.SubscribeTopics([]string{"refunds", "orders"}, nil)
  switch e := c.Poll(100).(type) {
  case *kafka.Message: handlers[*e.TopicPartition.Topic](e)
  }
}`,
        confluent,
      ],
      [
        'a callback of franz-go',
        `func run() {
  client, _ := kgo.NewClient(kgo.SeedBrokers("b"), kgo.ConsumeTopics("orders"))
  client.PollFetches(ctx).EachRecord(func(m *kgo.Record) { ${decodeOrder} })
}`,
        'github.com/twmb/franz-go/pkg/kgo',
      ],
    ];
    for (const [title, code, library] of cases)
      it(`follows ${title}`, async () => assert.deepEqual(await read(code, library), [order]));

    it("does not use another topic's type if the handler is unknown", async () => {
      const main = `\nfunc main() {
  listen("refunds", func(m kafka.Message) { ${decodeRefund} })
  listen("orders", external.Handle)
}`;
      assert.deepEqual(await read(wrapper + main), []);
    });

    it('prefers the value that the handler requires', async () => {
      const body = `${decodeOrder}\nif o.ID != "first" { continue }`;
      assert.deepEqual(await read(consume(body)), ["Order {ID?: 'first' | string}"]);
    });

    it('returns one type for each content of an envelope', async () => {
      const envelope = 'type Envelope struct { Type string; Data json.RawMessage }';
      const body = `var e Envelope
json.Unmarshal(m.Value, &e)
switch e.Type {
case "order": var o Order; json.Unmarshal(e.Data, &o)
case "refund": ${decodeRefund}
}`;
      assert.deepEqual(await read(envelope + consume(body)), [
        "Envelope (Order) {Type: 'order', Data?: {ID?: string}}",
        "Refund {Sum?: integer, Type: 'refund'}",
      ]);
    });
  });

  it("reads a publisher's type through a wrapper", async () => {
    const code = `func send(w *kafka.Writer, topic string, event any) {
  data, _ := json.Marshal(event)
  w.WriteMessages(ctx, kafka.Message{Topic: topic, Value: data})
}
func create(w *kafka.Writer, o *Order) {
  send(w, "refunds", Refund{})
  send(w, "orders", o)
}`;
    assert.deepEqual(await read(code, kafkaGo, 'writes'), [order]);
  });
});
