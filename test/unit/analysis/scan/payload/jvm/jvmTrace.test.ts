/** Tests that the trace of a JVM listener either reads the code correctly or reports a gap. */
// @slow

import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';
import { java, listener, resources, scanShapes, springJson } from './jvmProject.ts';

const order = 'record Order(String type, String at) {}';
const createFiles = (body: string, ...others: string[]) =>
  java(listener('Order order', body), order, ...others);

async function scanGaps(body: string, ...others: string[]) {
  const [payload] = await scanPayloads(createFiles(body, ...others));
  return payload?.gaps.map(({ reason, field }) => `${reason} ${field}`.trim());
}

function repeat(count: number, write: (position: number) => string): string {
  return Array.from({ length: count }, (_, position) => write(position)).join('\n');
}

describe('the trace of a JVM listener', () => {
  it('reports calls that are too deep', async () => {
    const chain = (length: number) =>
      `class Steps { ${repeat(length, (step) => `static void run${step}(Order o) { run${step + 1}(o); }`)} }`;
    assert.deepEqual(await scanGaps('Steps.run0(order);', chain(4)), []);
    assert.deepEqual(await scanGaps('Steps.run0(order);', chain(8)), ['untraced']);
  });

  it('reports too many calls', async () => {
    const steps = `class Steps { static void run(Order o) { ${'save(o);\n'.repeat(100)} } }`;
    assert.deepEqual(await scanGaps('Steps.run(order);\n'.repeat(100), steps), ['untraced']);
  });

  it('follows a text through many variables', async () => {
    const copies = repeat(45, (step) => `var at${step + 1} = at${step};`);
    const files = createFiles(`var at0 = order.at(); ${copies} UUID.fromString(at45);`);
    assert.deepEqual(await scanShapes(files), ['Order {type: string, at: uuid}']);
  });

  for (const body of [
    'try { save(); } finally { UUID.fromString(order.at()); }',
    'Order copy = library.copy(order); UUID.fromString(copy.at());',
    'Steps.map(library.copy(order));',
    'Steps.logOrder(order);',
  ]) {
    it(`finds the parser in ${body}`, async () => {
      const steps = `class Steps {
        static void logOrder(Order o) { map(o); }
        static void map(Order o) { UUID.fromString(o.at()); } }`;
      assert.deepEqual(await scanShapes(createFiles(body, steps)), ['Order {type: string, at: uuid}']);
    });
  }

  it('reports too many subclasses', async () => {
    const scanReasons = async (count: number) => {
      const subclasses = repeat(count, (id) => `record Bet${id}(int cents) implements Bet {}`).split('\n');
      const [payload] = await scanPayloads({
        ...java(listener('Bet bet'), 'interface Bet {}', ...subclasses),
        [`${resources}/application.properties`]: `spring.kafka.consumer.value-deserializer=${springJson}
spring.kafka.consumer.properties.spring.json.trusted.packages=shop`,
      });
      return payload?.gaps.map(({ reason }) => reason);
    };
    assert.deepEqual([await scanReasons(12), await scanReasons(13)], [[], ['untraced']]);
  });

  it('reports too many types', async () => {
    const cases = repeat(41, (type) => `case "T${type}" -> save();`);
    assert.deepEqual(await scanGaps(`switch (order.type()) { ${cases} }`), ['untraced']);
  });

  it('reports a field that is split, unless a parser shows its format', async () => {
    const split = 'save(order.at().split("-")[1]);';
    assert.deepEqual(await scanGaps(split), ['untyped at']);
    assert.deepEqual(await scanGaps(`${split} LocalDate.parse(order.at());`), []);
  });

  it('reads the pattern of a SimpleDateFormat, or reports that it is unknown', async () => {
    const body = 'var day = new SimpleDateFormat("dd/MM/yyyy"); day.parse(order.at());';
    assert.deepEqual(await scanShapes(createFiles(body)), ['Order {type: string, at: dd/MM/yyyy}']);
    assert.deepEqual(await scanGaps('new SimpleDateFormat(load()).parse(order.at());'), ['untyped at']);
  });

  it('finds the cases after a default', async () => {
    const body = 'switch (order.type()) { default: return; case "PAID": save(); }';
    assert.deepEqual(await scanShapes(createFiles(body)), ['Order {type!: PAID, at: string}']);
  });

  it('skips the error handling of a try with resources', async () => {
    const body = `try (var span = open()) { save(); }
      catch (Exception e) { if (order.type().equals("PAID")) retry(); }`;
    assert.deepEqual(await scanShapes(createFiles(body)), ['Order {type: string, at: string}']);
  });

  for (const accessor of ['getCode', 'toString'])
    it(`compares with the constructor argument that ${accessor}() of an enum returns`, async () => {
      const files = createFiles(
        `if (!Type.PAID.${accessor}().equals(order.type())) return; save();`,
        `enum Type { PAID("p", "is paid"); final String label; final String code;
          Type(String code, String label) { this.code = code; this.label = label; }
          public String ${accessor}() { return code; } }`,
      );
      assert.deepEqual(await scanShapes(files), ['Order {type!: p, at: string}']);
    });

  for (const accessor of ['getCode', 'toString']) {
    const guard = `if (!Type.PAID.${accessor}().equals(order.type())) return; save();`;
    const createEnum = (assigned: string, returned: string): string =>
      `enum Type { PAID(1, "p"); final String code; Type(int rank, String c) { this.code = ${assigned}; }
        public String ${accessor}() { return ${returned}; } }`;

    it(`follows ${accessor}() of an enum to a parameter with another name`, async () => {
      const files = createFiles(guard, createEnum('c', 'code'));
      assert.deepEqual(await scanShapes(files), ['Order {type!: p, at: string}']);
    });

    it(`reports a gap if ${accessor}() of an enum returns a computed text`, async () => {
      for (const type of [createEnum('c', '"order." + code'), createEnum('"order." + c', 'code')])
        assert.deepEqual(await scanGaps(guard, type), ['untyped type']);
    });
  }

  it('reports a gap if the JSON value of an enum is computed', async () => {
    const type = 'enum Type { PAID; @JsonValue String code() { return "order." + name(); } }';
    const [payload] = await scanPayloads(
      java(listener('Order order', ''), 'record Order(Type type) {}', type),
    );
    assert.deepEqual(
      payload?.gaps.map(({ field }) => field),
      ['type'],
    );
  });

  it('retains the known JSON values of an enum, and allows others, if one value is unknown', async () => {
    const type = 'enum Type { NONE(null), PAID("p"); @JsonValue final String code; }';
    const [payload] = await scanPayloads(
      java(listener('Order order', ''), 'record Order(Type type) {}', type),
    );
    assert.deepEqual(payload?.value?.properties?.type, {
      anyOf: [{ enum: ['p'] }, { type: 'string' }, { type: 'number' }],
    });
    assert.deepEqual(payload?.gaps, []);
  });

  for (const condition of ['== Type.NEW', '!= Type.PAID'])
    it(`applies the guard "${condition}" to an enum with an unknown value`, async () => {
      const type = 'enum Type { NEW(1), PAID(2), NONE(null); @JsonValue final Integer code; }';
      const guarded = listener('Order order', `if (order.type() ${condition}) return; save();`);
      const [payload] = await scanPayloads(java(guarded, 'record Order(Type type) {}', type));
      const schema = payload?.value?.properties?.type;
      assert.deepEqual((schema?.anyOf?.[0] ?? schema)?.enum, [2]);
    });

  it('uses the constructor that an enum constant calls', async () => {
    const files = createFiles(
      'if (!Type.PAID.getCode().equals(order.type())) return; save();',
      `enum Type { PAID("is paid", "p"); final String label; final String code;
        Type(String code) { this("", code); }
        Type(String label, String code) { this.label = label; this.code = code; } }`,
    );
    assert.deepEqual(await scanShapes(files), ['Order {type!: p, at: string}']);
  });

  it('spells the constant of a case as the mapper does', async () => {
    const files = java(
      listener('Order order', 'switch (order.type()) { case PAID -> save(); }'),
      'record Order(Type type) {}',
      `enum Type { NEW("is new"), PAID("is paid"); final String label;
        public String toString() { return label; } }`,
    );
    files[`${resources}/application.properties`] =
      'spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JacksonJsonDeserializer';
    assert.deepEqual(await scanShapes(files), ['Order {type!: is paid}']);
  });
});
