/** Tests the payload types of C# consumers and producers. */
import assert from 'node:assert/strict';
import { describePayloads } from './describePayloads.ts';

const models = 'public record Order(string Id);\npublic record Refund(int Sum);';
const order = 'Order {Id?: string}';
const decodeOrder = 'JsonSerializer.Deserialize<Order>(result.Message.Value)';
const decodeRefund = 'JsonSerializer.Deserialize<Refund>(result.Message.Value)';

async function read(
  code: string,
  files: Record<string, string> = {},
  role = 'reads',
): Promise<readonly string[]> {
  const project = { 'Models.cs': models, 'App.cs': `using Confluent.Kafka;\n${code}`, ...files };
  return [...new Set(await describePayloads(project, { role }))];
}

function consume(body: string, members = ''): string {
  return `class Worker(IConsumer<string, string> consumer) {
  ${members}
  void Run() {
    consumer.Subscribe("orders");
    while (true) { var result = consumer.Consume(); ${body}; }
  }
}`;
}

function readEvent(declarations: string, options?: string): Promise<readonly string[]> {
  const body = `JsonSerializer.Deserialize<Event>(result.Message.Value${options ? ', Options' : ''})`;
  const member = options ? `static readonly JsonSerializerOptions Options = ${options};` : '';
  return read(consume(body, member), { 'Event.cs': declarations });
}

describe('payloads in C#', () => {
  describe('types', () => {
    it('reads parents, generics, collections and attributes', async () => {
      const event = `public class Base<T> { public T Data { get; set; } }
public class Event : Base<Order>, IEvent {
  [JsonPropertyName("key")] public required Guid Key { get; init; }
  [JsonProperty("ignored")] public DateTime? At { get; set; }
  public Dictionary<string, List<decimal>> Prices { get; set; } = new();
  public Money Total { get; set; }
  [JsonIgnore] public int Hidden { get; set; }
  public int Computed => 1;
  public int Field;
  private int Secret { get; set; }
}`;
      assert.deepEqual(await readEvent(event), [
        'Event {Data?: {Id?: string}, key: uuid, At?: date-time, Prices?: map<[number]>, Total?: unknown} [Total: Money external]',
      ]);
    });

    it('reads enums as numbers, unless a converter applies', async () => {
      const event = `public enum State { New = 1, InTransit }
public record Event(State A, [property: JsonConverter(typeof(JsonStringEnumConverter))] State B);`;
      assert.deepEqual(await readEvent(event), ["Event {A?: 1|2, B?: 'New'|'InTransit'}"]);
      const options = 'new() { Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) } }';
      assert.deepEqual(await readEvent(event, options), [
        "Event {A?: 'new'|'inTransit', B?: 'New'|'InTransit'}",
      ]);
    });

    it('applies the naming policy and the case sensitivity of the options', async () => {
      const event = 'public record Event(int URLCount);';
      const snake = 'new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower }';
      assert.deepEqual(await readEvent(event, snake), ['Event {url_count?: integer}']);
      assert.deepEqual(await readEvent(event, 'new(JsonSerializerDefaults.Web)'), [
        'Event {urlCount?: integer x-aliases=UrlCount,urlcount}',
      ]);
    });

    it('returns no type if the options are unknown', async () => {
      assert.deepEqual(await readEvent('public record Event(int A);', 'Library.Options'), []);
    });

    it('reads validation attributes', async () => {
      const event = `public class Event {
  [Required, EmailAddress] public string A { get; set; }
  [Range(1, 5)] public int B { get; set; }
  [StringLength(9, MinimumLength = 3)] public string C { get; set; }
}`;
      assert.deepEqual(await readEvent(event), [
        'Event {A: email, B?: integer minimum=1 maximum=5, C?: string minLength=3 maxLength=9}',
      ]);
    });

    it('reads the attributes and fields of Json.NET', async () => {
      const event = 'public class Event { [JsonProperty("a", Required = Required.Always)] public int X; }';
      const code = consume('JsonConvert.DeserializeObject<Event>(result.Message.Value)');
      assert.deepEqual(await read(code, { 'Event.cs': event }), ['Event {a: integer x-aliases=A}']);
    });

    it('selects the class in the imported namespace', async () => {
      const files = {
        'A/Event.cs': 'namespace A; public record Event(int Wrong);',
        'B/Event.cs': 'namespace B { public record Event(int Right); }',
      };
      const code = `using B;\n${consume('JsonSerializer.Deserialize<Event>(result.Message.Value)')}`;
      assert.deepEqual(await read(code, files), ['Event {Right?: integer}']);
    });

    it('ends at recursive types', async () => {
      const [line] = await readEvent(
        'class A : Event {} class Event : A { public Event Next { get; set; } }',
      );
      assert.match(line ?? '', /^Event \{Next\?: unknown/);
    });
  });

  describe('handlers', () => {
    const deserializer = `class JsonReader<T> : IDeserializer<T> {
  public T Deserialize(ReadOnlySpan<byte> data, bool isNull, SerializationContext c) => JsonSerializer.Deserialize<T>(data);
}`;
    const typedConsumer = (reader: string) => `var consumer = new ConsumerBuilder<string, Order>(config)
  .SetValueDeserializer(new ${reader}<Order>()).Build();
consumer.Subscribe("orders");
var result = consumer.Consume();
${deserializer}`;
    const cases: Readonly<Record<string, string>> = {
      'the record, but not other JSON': consume(`JsonSerializer.Deserialize<Refund>(body); ${decodeOrder}`),
      'a subscription in the constructor': `class Worker {
  private readonly IConsumer<Ignore, string> _consumer;
  public Worker() { _consumer = new ConsumerBuilder<Ignore, string>(config).Build(); _consumer.Subscribe("orders"); }
  Task ExecuteAsync() => Task.Run(() => { var result = _consumer.Consume(); Handle(result?.Message.Value); });
  void Handle(string json) { Order order = JsonSerializer.Deserialize<Order>(json)!; }
}`,
      "the topic's case": `class Worker { void Run(IConsumer<string, string> consumer) {
  consumer.Subscribe(new[] { Topics.Refunds, Topics.Orders });
  var result = consumer.Consume();
  switch (result.Topic) {
    case Topics.Refunds: ${decodeRefund}; break;
    case Topics.Orders: ${decodeOrder}; break;
  }
} }
static class Topics { public const string Orders = "orders", Refunds = "refunds"; }`,
      'an injected handler': `${consume('await scope.GetRequiredService<IHandler>().Handle(result)')}
interface IHandler { Task Handle(ConsumeResult<string, string> result); }
class Handler : IHandler { public async Task Handle(ConsumeResult<string, string> result) { ${decodeOrder}; } }`,
      'a generic parent class': `abstract class Worker<T> {
  private readonly string _topic;
  protected Worker(string topic) { _topic = topic; }
  void Run(IConsumer<string, string> consumer) {
    consumer.Subscribe(_topic);
    JsonSerializer.Deserialize<T>(consumer.Consume().Message.Value);
  }
}
class Refunds : Worker<Refund> { public Refunds() : base("refunds") {} }
class Orders : Worker<Order> { public Orders() : base("orders") {} }`,
      'a generic method': `class Bus { public void Listen<T>(string topic) {
  var consumer = new ConsumerBuilder<string, string>(config).Build();
  consumer.Subscribe(topic);
  JsonSerializer.Deserialize<T>(consumer.Consume().Message.Value);
} }
class App { void Run(Bus bus) {
  bus.Listen<Refund>("refunds");
  bus.Listen<Order>("orders");
} }`,
      'a typed consumer with a JSON deserializer': typedConsumer('JsonReader'),
    };
    for (const [title, code] of Object.entries(cases))
      it(`follows ${title}`, async () => assert.deepEqual(await read(code), [order]));

    it('returns no type for another deserializer', async () => {
      assert.deepEqual(await read(typedConsumer('AvroDeserializer')), []);
    });

    it('reads the header that selects the type, and a numeric key', async () => {
      const body = `var type = Encoding.UTF8.GetString(result.Message.Headers.GetLastBytes("type"));
if (type == nameof(Order)) ${decodeOrder}`;
      assert.deepEqual(await read(consume(body).replace('<string,', '<long,')), [
        `${order} key: integer header type: 'Order'`,
      ]);
    });

    it("reads the type of MassTransit's endpoint", async () => {
      const code = `using MassTransit;
rider.UsingKafka((context, k) => {
  k.TopicEndpoint<Refund>("refunds", "group", e => {});
  k.TopicEndpoint<string, Order>("orders", "group", e => {});
});`;
      assert.deepEqual(await read(code), ['Order {id?: string x-aliases=Id}']);
    });

    it("reads the parameter of CAP's subscriber", async () => {
      const code =
        'using DotNetCore.CAP;\nclass A { [CapSubscribe("orders")] public void On(Order order) {} }';
      assert.deepEqual(await read(code), [order]);
    });
  });

  it("reads a publisher's type", async () => {
    const code = `class Sender(IProducer<string, string> producer) {
  Task Send(Order order) => producer.ProduceAsync("orders", new Message<string, string> { Value = JsonSerializer.Serialize(order) });
}`;
    assert.deepEqual(await read(code, {}, 'writes'), [order]);
  });
});
