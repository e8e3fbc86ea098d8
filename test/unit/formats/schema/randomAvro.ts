/** Generates random Avro schemas, each with a random value encoded as the Apache Avro libraries encode it. */
import type { GeneratorValue } from 'fast-check';
import * as fc from 'fast-check';
import { AvroWriter } from '../../../../src/formats/schema/avro/bytes.ts';
import { decimalBytes } from '../../../../src/formats/schema/avro/decimals.ts';

export interface RandomAvro {
  readonly schema: string;
  readonly bytes: Uint8Array;
}

type Write = (writer: AvroWriter) => void;
/** A schema as JSON and a function that writes a random value of it. */
type GeneratedType = readonly [schema: unknown, write: Write];

export function randomAvro(random: GeneratorValue): RandomAvro {
  const [schema, write] = new SchemaGenerator(random).record(4);
  const writer = new AvroWriter();
  write(writer);
  return { schema: JSON.stringify(schema), bytes: writer.toBytes() };
}

const anyLong = fc.oneof(
  fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  fc.bigInt({ min: -70n, max: 70n }),
);
const anyInt = fc.oneof(fc.integer(), fc.integer({ min: -70, max: 70 }));
const anyText = fc.string({ unit: 'binary', maxLength: 5 });

class SchemaGenerator {
  readonly #random: GeneratorValue;
  #nameCount = 0;

  constructor(random: GeneratorValue) {
    this.#random = random;
  }

  record(depth: number): GeneratedType {
    const parts = Array.from({ length: this.#randomInt(4) }, () => this.#any(depth - 1));
    const fields = parts.map(([type], index) => ({ name: `f${index}`, type }));
    const name = this.#name();
    return [
      { type: 'record', name, fields },
      (writer) => {
        for (const [, write] of parts) write(writer);
      },
    ];
  }

  #any(depth: number): GeneratedType {
    const kind = depth <= 0 ? 0 : this.#randomInt(8);
    if (kind === 1) return this.record(depth);
    if (kind === 2) return this.#union(depth);
    if (kind > 4) return this.#logical();
    if (kind < 3) return this.#primitive();
    const [items, write] = this.#any(depth - 1);
    const writeAll =
      (isMap: boolean): Write =>
      (writer) => {
        const count = this.#randomInt(4);
        if (count > 0) writer.long(count);
        for (let index = 0; index < count; index++) {
          if (isMap) writer.bytes(Buffer.from(['10', '2', '__proto__', 'string'][index] ?? ''));
          write(writer);
        }
        writer.long(0);
      };
    return kind === 3
      ? [{ type: 'array', items }, writeAll(false)]
      : [{ type: 'map', values: items }, writeAll(true)];
  }

  #union(depth: number): GeneratedType {
    const all = Array.from({ length: 1 + this.#randomInt(5) }, () => this.#any(depth - 1));
    const branchKey = ([schema]: GeneratedType): string => {
      const { type, name } = Object(schema) as { type?: string; name?: string };
      return Array.isArray(schema) ? 'union' : (name ?? type ?? String(schema));
    };
    const kinds = all.map(branchKey);
    const parts = all.filter(
      (part, index) => branchKey(part) !== 'union' && kinds.indexOf(branchKey(part)) === index,
    );
    if (parts.length === 0) return this.#primitive();
    return [
      parts.map(([schema]) => schema),
      (writer) => {
        const index = this.#randomInt(parts.length);
        writer.long(index);
        parts[index]?.[1](writer);
      },
    ];
  }

  #primitive(): GeneratedType {
    const sample = <T>(arbitrary: fc.Arbitrary<T>): T => this.#random(() => arbitrary);
    const parts: readonly GeneratedType[] = [
      ['null', () => {}],
      ['boolean', (writer) => writer.byte(this.#randomInt(2))],
      ['int', (writer) => writer.long(sample(anyInt))],
      ['long', (writer) => writer.long(sample(anyLong))],
      ['float', (writer) => writer.float(sample(fc.float()))],
      ['double', (writer) => writer.double(sample(fc.double()))],
      ['bytes', (writer) => writer.bytes(Buffer.from(sample(fc.uint8Array({ maxLength: 5 }))))],
      ['string', (writer) => writer.bytes(Buffer.from(sample(anyText)))],
    ];
    return parts[this.#randomInt(parts.length)] as GeneratedType;
  }

  #logical(): GeneratedType {
    const sample = <T>(arbitrary: fc.Arbitrary<T>): T => this.#random(() => arbitrary);
    const decimal = (): bigint => sample(fc.bigInt({ min: -(10n ** 12n) + 1n, max: 10n ** 12n - 1n }));
    const long = (logicalType: string): GeneratedType => [
      { type: 'long', logicalType },
      (writer) => writer.long(sample(anyLong)),
    ];
    const int = (logicalType: string): GeneratedType => [
      { type: 'int', logicalType },
      (writer) => writer.long(sample(anyInt)),
    ];
    const parts: readonly GeneratedType[] = [
      int('date'),
      int('time-millis'),
      long('time-micros'),
      ...['timestamp', 'local-timestamp'].flatMap((prefix) =>
        ['millis', 'micros', 'nanos'].map((unit) => long(`${prefix}-${unit}`)),
      ),
      [
        { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 3 },
        (writer) => writer.bytes(decimalBytes(decimal(), undefined) ?? Buffer.alloc(0)),
      ],
      [
        { type: 'fixed', name: this.#name(), size: 7, logicalType: 'decimal', precision: 12 },
        (writer) => writer.fixed(decimalBytes(decimal(), 7) ?? Buffer.alloc(7)),
      ],
      [
        { type: 'fixed', name: this.#name(), size: 16, logicalType: 'uuid' },
        (writer) => writer.fixed(Buffer.from(sample(fc.uint8Array({ minLength: 16, maxLength: 16 })))),
      ],
      [
        { type: 'enum', name: this.#name(), symbols: ['A', 'B', 'null'] },
        (writer) => writer.long(this.#randomInt(3)),
      ],
    ];
    return parts[this.#randomInt(parts.length)] as GeneratedType;
  }

  #name(): string {
    return `${['', 'shop.', 'a.b.'][this.#randomInt(3)]}N${this.#nameCount++}`;
  }

  #randomInt(end: number): number {
    return this.#random(fc.nat, { max: end - 1 });
  }
}
