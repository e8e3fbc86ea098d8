/** Tests the payload types of TypeScript listeners and publishers. */
import assert from 'node:assert/strict';
import { describePayloads } from './describePayloads.ts';
import { scanPayloads } from './scanPayloads.ts';

function nest(parameters: string, declarations = '', body = ''): string {
  return `import { Ctx, EventPattern, KafkaContext, Payload } from '@nestjs/microservices';
${declarations}
export class Controller {
  @EventPattern('refunds') refund(@Payload() event: { refund: string }) {}
  @EventPattern('orders')
  @UseFilters(filter)
  handle(${parameters}) { ${body} }
}`;
}

function kafkaJs(code: string): Record<string, string> {
  return {
    'app.ts': `import { Kafka } from 'kafkajs';
interface Order { id: string }
interface Refund { amount: number }
const consumer = new Kafka({}).consumer({});
${code}`,
  };
}

function consume(body: string, declarations = ''): Record<string, string> {
  return kafkaJs(`${declarations}
await consumer.subscribe({ topics: ['orders', 'refunds'] });
await consumer.run({ eachMessage: async ({ topic, message }) => { ${body} } });`);
}

async function readType(declarations: string, files: Record<string, string> = {}): Promise<string> {
  return (
    await describePayloads({ 'src/app.ts': nest('@Payload() event: Order', declarations), ...files })
  ).join('\n');
}

const order = 'Order {id: string}';
const parsed = 'JSON.parse(message.value!.toString())';

describe('payloads in TypeScript', () => {
  describe('types', () => {
    const cases: Record<string, readonly [string, string]> = {
      'optional fields, literals, lists, maps and dates': [
        `interface Order { 'order-id': string; note?: string | null; state: 'new' | 'paid'; at: Date;
          items: Array<{ count: number }>; tags: readonly string[]; extra: Record<string, unknown>; total(): number }`,
        "{order-id: string, note?: string, state: 'new'|'paid', at: date-time, items: [{count: number}], tags: [string], extra: map<any>}",
      ],
      'enums and constants': [
        `enum State { New = 'NEW', Paid = 'PAID' } enum Level { Low, High = 5, Top }
        const sizes = ['s', 'm'] as const; const Kind = { A: 'a' } as const; type Kind = (typeof Kind)[keyof typeof Kind];
        type Order = { state: State; paid: State.Paid; level: Level; size: (typeof sizes)[number]; kind: Kind; name: keyof typeof State }`,
        "{state: 'NEW'|'PAID', paid: 'PAID', level: 0|5|6, size: 's'|'m', kind: 'a', name: 'New'|'Paid'}",
      ],
      'generics, parents and intersections': [
        `interface Envelope<T, V = number> { data: T; version: V }
        interface Base extends Envelope<Envelope<boolean>> { id: string } type Order = Base & { id: 'x' }`,
        "{data: {data: boolean, version: number}, version: number, id: 'x'}",
      ],
      'utility types': [
        `interface Full { a: string; b: number; c?: boolean }
        interface Order { partial: Partial<Pick<Full, 'a' | 'b'>>; rest: Required<Omit<Full, 'a'>>; b: Full['b'] }`,
        '{partial: {a?: string, b?: number}, rest: {b: number, c: boolean}, b: number}',
      ],
      'classes with validation decorators': [
        `class Full { a: string; b: string }
        class Order extends PickType(Full, ['a'] as const) {
          static version = 1; readonly type = 'created'; @Exclude() secret: string;
          @IsUUID() @Expose({ name: 'order_id' }) id!: string; @IsInt() @Min(2) @IsOptional() count: number;
          @IsEmail({}, { each: true }) to: string[]; @IsIn(['x']) @Length(1, 3) code: string;
          constructor(public readonly at: Date, other: string) {} }`,
        "{a: string, type?: 'created', order_id: uuid, count?: integer minimum=2, to: [email], code: 'x' minLength=1 maxLength=3, at: date-time}",
      ],
      'Zod schemas': [
        `const base = z.object({ id: z.string().uuid(), drop: z.string() });
        const schema = base.omit({ drop: true }).extend({ count: z.number().int().positive(),
          tags: z.array(z.enum(['a', 'b'])).min(2), code: z.string().regex(/^A$/).optional() });
        type Order = z.infer<typeof schema>;`,
        "{id: uuid, count: integer exclusiveMinimum=0, tags: ['a'|'b'] minItems=2, code?: string pattern=^A$}",
      ],
      'a field from a library': [
        `import { Money } from 'money'; interface Order { price: Money; next?: Order }`,
        '{price: unknown, next?: unknown} [price: Money external]',
      ],
    };
    for (const [title, [declarations, expected]] of Object.entries(cases))
      it(`reads ${title}`, async () => assert.equal(await readType(declarations), `Order ${expected}`));

    it('ends at cyclic declarations', async () => {
      const cycles = `type A = Partial<A>; interface B extends B {} const c = c; interface Order { id: string; a: A; b: B; c: typeof c }`;
      assert.match(await readType(cycles), /^Order \{id: string/);
    });
  });

  describe('imports', () => {
    const declaration = 'export interface Order { id: string }';
    const decoy = { 'other/order.ts': 'export interface Order { wrong: string }' };

    it('follows renamed imports and re-exports, and locates the declaration', async () => {
      const files = {
        ...decoy,
        'src/app.ts': nest(
          '@Payload() event: Order',
          "import type { Created as Order } from './events/index.js';",
        ),
        'src/events/index.ts': "export * from './index'; export * from './all';",
        'src/events/all.ts': "export { Order as Created } from '../order';",
        'src/order.ts': `\n${declaration}`,
      };
      assert.deepEqual((await scanPayloads(files))[0]?.declaration, { path: 'src/order.ts', line: 1 });
    });

    it('follows the path aliases of an extended tsconfig.json', async () => {
      const files = {
        ...decoy,
        'tsconfig.json': '{ "extends": "./config/base" }',
        'config/base.json':
          '{ /* aliases */ "compilerOptions": { "baseUrl": "..", "paths": { "@app/*": ["libs/*/src"] } } }',
        'libs/events/src/index.ts': declaration,
      };
      assert.equal(await readType("import { Order } from '@app/events';", files), order);
    });

    it('follows a package of the workspace to its sources', async () => {
      const files = {
        'shared/package.json': '{ "name": "@shop/contracts", "main": "dist/main.js" }',
        'shared/src/main.ts': declaration,
      };
      assert.equal(
        await readType("import * as all from '@shop/contracts'; type Order = all.Order;", files),
        order,
      );
    });

    for (const fields of [
      { exports: { types: './dist/orders.d.ts', default: './dist/server.js' } },
      { types: 'dist/orders.d.ts', main: 'dist/server.js' },
    ]) {
      it(`prefers the types of a package to its program, with ${JSON.stringify(fields)}`, async () => {
        const files = {
          'shared/package.json': JSON.stringify({ name: '@shop/contracts', ...fields }),
          'shared/src/server.ts': 'export const port = 80;',
          'shared/src/orders.ts': declaration,
        };
        assert.equal(await readType("import { Order } from '@shop/contracts';", files), order);
      });
    }

    it('prefers the source index of a package to a folder that is named like its output', async () => {
      const files = {
        'shared/package.json': JSON.stringify({ name: '@shop/contracts', types: 'dist/types/index.d.ts' }),
        'shared/src/types/index.ts': 'export type Id = string;',
        'shared/src/index.ts': declaration,
      };
      assert.equal(await readType("import { Order } from '@shop/contracts';", files), order);
    });

    it('does not take a type of the same name for one from a library', async () => {
      assert.equal(
        await readType("import { Order } from 'order';", decoy),
        'Order external [: Order external]',
      );
    });
  });

  describe('NestJS', () => {
    const read = (parameters: string, body = '') =>
      describePayloads({ 'app.ts': nest(parameters, 'interface Order { id: string }', body) });

    it('takes the first parameter if none has @Payload()', async () =>
      assert.deepEqual(await read('event: Order'), [order]));

    it('takes the value of a record', async () => {
      assert.deepEqual(await read('@Payload() record: { key: string; value: Order }'), [order]);
    });

    it('combines the parameters that take one field', async () => {
      assert.deepEqual(await read("@Payload('id') id: string, @Payload('count') count?: number"), [
        'object {id: string, count?: number, …}',
      ]);
    });

    it('follows an untyped payload into the body', async () => {
      assert.deepEqual(await read('@Payload() data: any', 'const event: Order = data;'), [order]);
      assert.deepEqual(await read('@Payload() data: any', 'console.log(data);'), []);
    });

    it('takes `value` of an untyped payload for the value of a record', async () => {
      assert.deepEqual(await read('@Payload() message', 'const event: Order = message.value;'), [order]);
    });

    it('finds the key and the headers in the context', async () => {
      const body = `const { key, headers } = context.getMessage(); key.toString(); headers['tenant'].toString(); headers.trace?.toString();`;
      assert.deepEqual(await read('@Ctx() context: KafkaContext, @Payload() event: Order', body), [
        `${order} key: string header tenant: string header trace?: string`,
      ]);
    });
  });

  describe('consumers', () => {
    const bodies = {
      'a cast': `const event = ${parsed} as unknown as Order;`,
      'an annotated variable': `const text = message.value?.toString() ?? '{}'; let event: Order; event = JSON.parse(text);`,
      'the parameter of a function': `save(${parsed});`,
      'the result of a function': 'decode(message);',
      'a table of handlers': `const handlers = { refunds: (event: Refund) => {}, [Topic.Orders]: save }; handlers[topic](${parsed});`,
      'a condition with several parts': `if (message.value && topic === 'refunds') ${parsed} as Refund; else ${parsed} as Order;`,
      'a type argument': 'parseMessage<Order>(message);',
      'a switch on the topic': `switch (topic) { case 'refunds': ${parsed} as Refund; break; case Topic.Orders: save(${parsed}); }`,
      'an early return for another topic': `if (topic !== 'orders') { ${parsed} as Refund; return; } ${parsed} as Order;`,
    };
    const helpers = `enum Topic { Orders = 'orders' } function save(order: Order) {}
      const decode = (record): Order => JSON.parse(String(record.value));`;
    for (const [title, body] of Object.entries(bodies))
      it(`finds the type in ${title}`, async () =>
        assert.deepEqual(await describePayloads(consume(body, helpers)), [order]));

    it('reports nothing if it cannot tell which type belongs to the topic', async () => {
      for (const body of [
        `if (topic === lookUp()) ${parsed} as Refund; else ${parsed} as Order;`,
        `if (isRefund()) ${parsed} as Refund; else ${parsed} as Order;`,
        'JSON.parse(await cache.get()) as Refund;',
      ])
        assert.deepEqual(await describePayloads(consume(body)), [], body);
    });

    it('does not require a key or a header that only some messages need', async () => {
      const body = `message.key && message.key.toString(); if (isLate()) message.headers.retry.toString(); ${parsed} as Order;`;
      assert.deepEqual(await describePayloads(consume(body)), [
        `${order} key?: string header retry?: string`,
      ]);
    });

    for (const [helper, mark] of [
      ['if (raw === undefined) return 0; const count = countItems(raw); return count;', '?'],
      ["if (!raw) return 'web'; return raw.toString();", '?'],
      ['if (!raw) return null; return raw.toString();', ''],
      ["if (!raw) throw new Error('missing'); return raw.toString();", ''],
      ["if (!raw) return 'skipped'; save(); return 'done';", ''],
    ])
      it(`${mark ? 'does not require' : 'requires'} a header after: ${helper}`, async () => {
        const read = `function read(headers) { const raw = headers['source']; ${helper} }`;
        assert.deepEqual(
          await describePayloads(consume(`read(message.headers); ${parsed} as Order;`, read)),
          [`${order} header source${mark}: string`],
        );
      });

    it('separates two consumers in one file', async () => {
      const start = (
        topic: string,
        type: string,
      ) => `async function ${topic}() { const consumer = kafka.consumer({});
        await consumer.subscribe({ topic: '${topic}' });
        await consumer.run({ eachMessage: ({ message }) => use(${parsed}${type}) }); }`;
      assert.deepEqual(
        await describePayloads(kafkaJs(start('refunds', ' as Refund') + start('orders', ' as Order'))),
        [order],
      );
      assert.deepEqual(
        await describePayloads(kafkaJs(start('refunds', ' as Refund') + start('orders', ''))),
        [],
      );
    });

    it('finds the handler of a class in another method', async () => {
      const code = `class Listener { consumer = kafka.consumer({});
        async connect() { await this.consumer.subscribe({ topic: 'orders' }); }
        async start() { await this.consumer.run({ eachBatch: this.handle.bind(this) }); }
        handle({ batch }) { for (const message of batch.messages) { if (message.key) message.key.toString(); ${parsed} as Order; } } }`;
      assert.deepEqual(await describePayloads(kafkaJs(code)), [`${order} key?: string`]);
    });

    it('returns a payload for each event type, with its discriminator', async () => {
      const body = `const event = ${parsed};
        if (event.type === 'created') event.data as Order; else if (event.type === 'refunded') event.data as Refund;`;
      assert.deepEqual(await describePayloads(consume(body)), [
        "Order {type: 'created', data: {id: string}, …}",
        "Refund {type: 'refunded', data: {amount: number}, …}",
      ]);
    });
  });

  describe('publishers', () => {
    const read = (code: string) => describePayloads(kafkaJs(code), { role: 'writes' });

    it('takes the type of the serialized variable', async () => {
      const code = `function send(event: Order) { producer.send({ topic: 'orders', messages: [{ value: JSON.stringify(event) }] }); }`;
      assert.deepEqual(await read(code), [order]);
    });

    it('describes an object literal', async () => {
      const code = `function send(event: Order) { kafkaClient.emit('orders', { key: 'a', value: { id: event.id, at: new Date().toISOString() } }); }`;
      assert.deepEqual(await read(code), ['object {id?: string, at?: date-time}']);
    });
  });
});
