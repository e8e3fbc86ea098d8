/** Tests the message types and the values that follow from branches and parsers. */
// @slow

import assert from 'node:assert/strict';
import { checkPayload } from '../../../../../src/formats/messages/shape/checkPayload.ts';
import { createPayloadSample } from '../../../../../src/formats/messages/shape/payloadSample.ts';
import { describePayloads } from './describePayloads.ts';
import { scanPayloads } from './scanPayloads.ts';

type Files = Record<string, string>;

const typescript = (body: string, type = '{ type: string; id: string }'): Files => ({
  'app.ts': `import { Kafka } from 'kafkajs'; type Order = ${type};
    const consumer = new Kafka({}).consumer({}); consumer.subscribe({ topic: 'orders' });
    consumer.run({ eachMessage({ message }) { const o: Order = JSON.parse(message.value);
    ${body} } });`,
});
const python = (body: string): Files => ({
  'app.py': `from kafka import KafkaConsumer\nfrom pydantic import BaseModel
class Order(BaseModel):\n  type: str\n  id: str
for m in KafkaConsumer("orders"):\n  o = Order.model_validate_json(m.value)\n  ${body}\n`,
});
const go = (body: string, types = 'type Order struct { Type string; Id string }'): Files => ({
  'go.mod': 'module shop',
  'main.go': `package main\nimport "github.com/segmentio/kafka-go"\n${types}
    func run() { r := kafka.NewReader(kafka.ReaderConfig{Topic: "orders"})
    m, _ := r.ReadMessage(ctx); var o Order\n${body}\n}\n`,
});
const decode = 'json.Unmarshal(m.Value, &o)\n';
const csharp = (body: string): Files => ({
  'Program.cs': 'services.AddSingleton(new Worker("orders"));',
  'Worker.cs': `using Confluent.Kafka; record Order(string Type, string Id);
    class Worker { string _source; IConsumer<string, string> _consumer;
    public Worker(string source) { _source = source; }
    void Run() { _consumer.Subscribe(_source);
    var m = _consumer.Consume().Message; var o = JsonSerializer.Deserialize<Order>(m.Value); ${body} } }`,
});

const java = (body: string, fields = 'String type, String id'): Files => ({
  'App.java': `import org.springframework.kafka.annotation.KafkaListener; record Order(${fields}) {}
    class App { @KafkaListener(topics = "orders") void on(Order o) { ${body} } }`,
});
const kotlin = (body: string): Files => ({
  'App.kt': `import org.springframework.kafka.annotation.KafkaListener
data class Order(val type: String, val id: String)
class App {\n@KafkaListener(topics = ["orders"])\nfun on(o: Order) {\n${body}\nsave(o)\n}\n}\n`,
});

async function listTypes(files: Files): Promise<string> {
  const names = (await scanPayloads(files)).map(({ discriminator }) => discriminator?.value ?? 'other');
  return [...new Set(names)].join(' ');
}

async function describeTypes(files: Files): Promise<string> {
  return [...new Set(await describePayloads(files))].join('; ').replace(/ x-aliases=\w+(?:,\w+)*/g, '');
}

describe('types of branches', () => {
  const cases: readonly (readonly [string, Files, string])[] = [
    ['a guard in TypeScript', typescript("if (o.type !== 'a') return;"), 'a'],
    ['a guard in Python', python('if o.type not in ("a", "b"): continue'), 'a b'],
    ['a guard with an unknown value', python('if o.type not in ("a", library.B): continue'), 'a other'],
    ['a guard in Go', go(`${decode}if o.Type != "a" { return }`), 'a'],
    ['a guard on a header', typescript("if (message.headers.eventType !== 'a') return;"), 'a'],
    ['a chain in TypeScript', typescript("if (o.type === 'a') f(); else if (o.type === 'b') g();"), 'a b'],
    ['a chain in Go', go(`${decode}if o.Type == "a" { f() } else if o.Type == "b" { g() }`), 'a b'],
    ['a switch in Go', go(`${decode}switch o.Type {\ncase "a", "b": f()\ndefault: log.Print()\n}`), 'a b'],
    ['a switch in C#', csharp('switch (o.Type) { case "a": F(); break; case "b": G(); break; }'), 'a b'],
    ['a default handler', python('if o.type in ("a", "b"): f()\n  else: save(o)'), 'a b other'],
    ['a special case', typescript("if (o.type === 'a') f(); save(o);"), 'a other'],
    ['a skipped type', typescript("if (o.type === 'ping') { console.log(o); return; }"), 'other'],
    ['a test of an ordinary field', python('if o.id == "a": f()'), 'other'],
  ];
  for (const [title, files, expected] of cases)
    it(`reads ${title}`, async () => assert.equal(await listTypes(files), expected));

  it('follows a message that a Go reader returns to its caller', async () => {
    const code = `package main\nimport "github.com/segmentio/kafka-go"
type Order struct { Type string }\ntype Inbox struct { r *kafka.Reader }
func open() *Inbox { r := kafka.NewReader(kafka.ReaderConfig{Topic: "orders"})\nreturn &Inbox{r: r} }
func (i *Inbox) Next() *Order { m, _ := i.r.ReadMessage(ctx); var o Order; ${decode}return &o }
func main() { o := open().Next()\nswitch o.Type {\ncase "a", "b": f()\n} }\n`;
    assert.equal(await listTypes({ 'go.mod': 'module shop', 'main.go': code }), 'a b');
  });

  it('narrows a union, and locates each branch', async () => {
    const files = typescript(
      "switch (o.type) {\ncase 'b': return f();\ncase 'a': return g(); }",
      "A | B; interface A { type: 'a'; x: string }; interface B { type: 'b'; y: string }",
    );
    assert.equal(await describeTypes(files), "B {type: 'b', y: string}; A {type: 'a', x: string}");
    assert.deepEqual(
      (await scanPayloads(files)).map(({ site }) => site.line),
      [4, 5],
    );
  });

  it('prefers the value that passes a guard on an ordinary field', async () => {
    assert.match(await describeTypes(python('if o.id != "a": continue')), /id: 'a' \| string/);
  });

  it('selects the branch of a topic that Go converts to its own type', async () => {
    const files = go(
      `switch Name(m.Topic) {\ncase Refunds: var r Refund; json.Unmarshal(m.Value, &r)\ncase Orders: ${decode}}`,
      `type Name string\nconst (\nRefunds Name = "refunds"\nOrders Name = "orders"\n)
      type Refund struct { Sum int }\ntype Order struct { Name Name }`,
    );
    assert.equal(await describeTypes(files), "Order {Name?: 'orders'|'refunds'}");
  });
});

describe('parsed texts', () => {
  const cases: readonly (readonly [string, Files, RegExp])[] = [
    ['TypeScript', typescript('new Date(o.id); parseFloat(message.key);'), /id: date-time.*key\??: decimal/],
    ['Python', python('uuid.UUID(m.key.decode()); float(o.id)'), /id: decimal.*key\??: uuid/],
    [
      'Go',
      go(`${decode}time.Parse(time.RFC3339, o.Id); uuid.Parse(string(m.Key))`),
      /date-time.*key\??: uuid/,
    ],
    ['C#', csharp('Guid.Parse(o.Id); decimal.Parse(m.Key);'), /Id\??: uuid.*key\??: decimal/],
    ['json.Number', go(decode, 'type Order struct { Sum json.Number }'), /Sum\?: integer \| number/],
  ];
  for (const [title, files, expected] of cases)
    it(`finds the format for ${title}`, async () => assert.match(await describeTypes(files), expected));
});

describe('guards that a sample may not pass', () => {
  const decodedGo = (body: string): Files => go(decode + body);
  const cases: readonly (readonly [(body: string) => Files, string, boolean])[] = [
    [typescript, "if ('a' !== o.type) return;", true],
    [typescript, "if (!o || o.type !== 'a') return;", true],
    [typescript, "if (o.id.startsWith('a')) save(o);", true],
    [typescript, "save(o); if (o.id.startsWith('a')) alert(o);", false],
    [typescript, "if (o.type !== 'a') return;", false],
    [typescript, "if (o.type === 'ping' || seen.has(o.id)) return;", false],
    [typescript, 'if (!message.value || !o.id || o.type === undefined || isStopping) return;', false],
    [python, 'if o.type != "a" and o.type != "b": continue', true],
    [python, 'if not accepts(o): consumer.commit(); continue', true],
    [python, 'if m.error() or o.id is None or not o.type: continue', false],
    [decodedGo, 'if o.Type != "a" && o.Type != "b" { return }', true],
    [decodedGo, 'if !strings.HasPrefix(o.Id, "a") { return }', true],
    [decodedGo, 'if o.Type != "a" { return }', false],
    [decodedGo, 'if err != nil || o.Id == "" || len(m.Value) == 0 { return }', false],
    [csharp, 'if (!o.Id.StartsWith("a")) return;', true],
    [csharp, 'if (o.Type is not "a") return;', true],
    [csharp, 'if (o is null || string.IsNullOrEmpty(o.Id)) return;', false],
    [java, 'if (o.id().length() < 40) return; save(o);', true],
    [java, 'if (o == null || o.id().isBlank() || !"a".equals(o.type())) return; save(o);', false],
    [java, 'if (!idempotency.begin(o.id())) return; save(o);', false],
    [java, 'if (!store.markIfNew(o.id())) return; save(o);', false],
    [java, 'if (!orders.existsById(o.id())) return; save(o);', true],
    [java, 'if (!isValid(o.id(), idempotencyKey)) return; save(o);', true],
    [kotlin, 'if (!o.id.startsWith("a")) return', true],
    [kotlin, 'if (o.id.isNullOrBlank() || o.type != "a") return', false],
  ];
  for (const [createFiles, guard, hasNote] of cases)
    it(`adds ${hasNote ? 'a' : 'no'} note for ${guard}`, async () => {
      const payloads = await scanPayloads(createFiles(guard));
      const sample = createPayloadSample('orders', { payloads, useCount: 1, unreadCount: 0 }, { now: 0 });
      assert.equal(sample.source?.typeName, 'Order');
      assert.equal(
        sample.notes.some(({ template }) => template.includes('may skip')),
        hasNote,
      );
    });

  it('locates a guard only for the type that reaches it', async () => {
    const body = "switch (o.type) { case 'a': f(); break;\ncase 'b': if (o.id < 'x') return; g(); }";
    const guards = (await scanPayloads(typescript(body))).map(({ unknownGuard }) => unknownGuard);
    assert.deepEqual(guards, [undefined, { path: 'app.ts', line: 4 }]);
  });
});

describe('declared types', () => {
  it('have the maximum of a narrow integer', async () => {
    for (const [files, expected] of [
      [java('', 'byte a, Short b, int c'), [127, 32_767, undefined]],
      [go(decode, 'type Order struct { A byte; B uint16; C int8 }'), [255, 65_535, 127]],
    ] as const) {
      const [payload] = await scanPayloads(files);
      const limits = Object.values(payload?.value?.properties ?? {}).map(({ maximum }) => maximum);
      assert.deepEqual(limits, expected);
    }
  });

  it('come from production code, even if a test has a nearer class with the same name', async () => {
    const files = {
      'app/src/main/java/shop/App.java': `package shop; import org.springframework.kafka.annotation.KafkaListener;
        class App { @KafkaListener(topics = "orders") void on(Order o) {} }`,
      'app/src/test/java/shop/Order.java': 'package shop; record Order(String stub) {}',
      'model/src/main/java/shop/Order.java': 'package shop; record Order(String id) {}',
    };
    assert.equal((await scanPayloads(files))[0]?.declaration?.path, 'model/src/main/java/shop/Order.java');
  });

  it('do not become lists because the listener iterates over derived values', async () => {
    const fields = 'List<String> tags, Map<String, String> labels';
    const body = `o.tags().stream().map(tag -> tag.trim()).toList().forEach(tag -> use(tag.toString()));
      o.labels().forEach((name, text) -> use(name.toString()));`;
    assert.equal(await describeTypes(java(body, fields)), await describeTypes(java('', fields)));
  });
});

describe('warnings and inferred uses', () => {
  const tree = (body: string): Files => ({
    'App.java': `import org.springframework.kafka.annotation.KafkaListener; record Item(int count) {}
      enum Kind { A, B } class App { ObjectMapper mapper; @KafkaListener(topics = "orders")
      void on(String text, @Header(name = "kind", required = false) String kind) {
      JsonNode o = mapper.readTree(text); ${body} } }`,
  });
  const withEnum = (body: string): Files => ({
    ...java(body, 'Kind type, String id'),
    'Kind.java': 'enum Kind { A, B, C }',
  });
  const other = '{"type":"b","id":"x"}';
  const wrongId = '{"type":"b","id":1}';
  const union = "{ type: 'a'; id: number } | { type: 'b'; id: string }";
  const inBranch = (part: string): Files =>
    tree(`if ("a".equals(o.get("type").asText())) save(mapper.treeToValue(${part}, Item.class));`);
  const cases: readonly (readonly [name: string, files: Files, valid: string, invalid: string])[] = [
    ['a comparison in Java', java('save(o); if ("a".equals(o.type())) f();'), other, wrongId],
    ['a compared field that is absent', java('if ("a".equals(o.type())) f();'), '{}', wrongId],
    ['a comparison in Kotlin', kotlin('if (o.type == "a") f()'), other, '{"id":"x"}'],
    ['a handled constant', withEnum('if (o.type() == Kind.A) f();'), '{"type":"B"}', '{"type":"D"}'],
    ['a skipped constant', withEnum('if (o.type() == Kind.A) return; f(o);'), '{"type":"A"}', '{"type":"D"}'],
    ['a parser in Java', java('try { UUID.fromString(o.id()); } catch (Exception e) {}'), other, wrongId],
    ['an accessor', tree('f(o.get("id").asInt());'), '{"id":"1"}', '{'],
    ['a lookup of a constant', tree('f(Kind.valueOf(o.get("type").asText()));'), other, '{'],
    ['a compared header', tree('f(o.get("id")); if ("a".equals(kind)) g();'), other, '{'],
    ['the class of another branch', inBranch('o'), other, '{"type":"a","count":"x"}'],
    [
      'the inner class of another branch',
      inBranch('o.get("data")'),
      '{"type":"b","data":{"count":"x"}}',
      '{"type":"a","data":{"count":"x"}}',
    ],
    ['a guard in TypeScript', typescript("if (o.type !== 'a') return;"), other, wrongId],
    ['a guard on a union', typescript("if (o.type !== 'a') return;", union), other, '{"type":"c","id":"x"}'],
    ['a guard on a header', typescript("if (message.headers.eventType !== 'a') return;"), other, wrongId],
    ['a guard in Python', python('if o.type != "a": continue'), other, wrongId],
    ['a parser in Python', python('UUID(o.id)'), other, wrongId],
    ['a guard in Go', go(`${decode}if o.Type != "a" { return }`), other, wrongId],
    [
      'a switch in C#',
      csharp('switch (o.Type) { case "a": F(); break; }'),
      '{"Type":"b","Id":"x"}',
      '{"Type":"b","Id":1}',
    ],
    [
      'a published literal',
      {
        'app.py': `from kafka import KafkaProducer\np = KafkaProducer()\np.send("orders", json.dumps({"id": 1}))\n`,
      },
      other,
      '{',
    ],
  ];
  for (const [name, files, valid, invalid] of cases) {
    it(`reports only the declaration, not ${name}`, async () => {
      const payloads = await scanPayloads(files);
      assert.deepEqual(checkPayload({ value: Buffer.from(valid) }, payloads), []);
      assert.equal(checkPayload({ value: Buffer.from(invalid) }, payloads).length, 1);
    });
  }

  const parse = 'save(UUID.fromString(o.id()));';
  for (const [createFiles, body, warns] of [
    [java, parse, true],
    [java, `if (seen(o)) { log.info("duplicate"); return; } ${parse}`, true],
    [java, `try { ${parse} } catch (Exception e) { log.error(e); throw e; }`, true],
    [java, 'load(o.id()); } void load(String id) { UUID.fromString(id);', true],
    [kotlin, 'save(UUID.fromString(o.id))', true],
    [java, `if (isNew(o)) ${parse}`, false],
    [java, `if (isOld(o)) { migrate(o); return; } ${parse}`, false],
    [java, `if ("b".equals(o.type())) return; ${parse}`, false],
    [java, 'f(isOld(o) || exists(UUID.fromString(o.id())));', false],
    [java, 'save(UUID.fromString(o.id().substring(4)));', false],
    [java, 'save(UUID.fromString(o.id().replace("order-", "")));', false],
    [java, `try { load(o); } catch (Exception e) {} } void load(Order o) { ${parse}`, false],
    [java, `load(o); save(o); } void load(Order o) { if (isOld(o)) return; ${parse}`, false],
    [java, `try { load(Long.parseLong(o.id())); return; } catch (Exception e) {} ${parse}`, false],
    [kotlin, 'findOld(o.id)?.let { migrate(it); return }; UUID.fromString(o.id)', false],
    [kotlin, 'findOld(o.id) ?: load(UUID.fromString(o.id))', false],
    [kotlin, 'runCatching { UUID.fromString(o.id) }', false],
    [kotlin, 'try { UUID.fromString(o.id) } catch (e: Exception) { f() }', false],
  ] as const) {
    it(`${warns ? 'requires a' : 'requires no'} UUID for ${body}`, async () => {
      const warnings = checkPayload({ value: Buffer.from(other) }, await scanPayloads(createFiles(body)));
      assert.deepEqual(
        warnings.map(({ values }) => values[0]),
        warns ? ['id'] : [],
      );
    });
  }

  it('reports no other fields if two listeners skip different constants of one enum', async () => {
    const payloads = await scanPayloads({
      ...withEnum('if (o.type() == Kind.A) return; f(o);'),
      'Audit.java': `import org.springframework.kafka.annotation.KafkaListener;
        record Entry(Kind type) {} class Audit {
        @KafkaListener(topics = "orders") void on(Entry o) { if (o.type() == Kind.C) return; f(o); } }`,
    });
    const { notes } = createPayloadSample('orders', { payloads, useCount: 2, unreadCount: 0 }, { now: 0 });
    assert.equal(payloads.length, 2);
    assert.deepEqual(notes, []);
  });
});
