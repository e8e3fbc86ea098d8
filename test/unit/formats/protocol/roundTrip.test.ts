/**
 * Tests that every message round-trips in every version, and that corrupt input either decodes or throws a
 * ProtocolError.
 */
// @slow

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { ProtocolError, zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { allApis, allRecords } from '../../../../src/formats/protocol/messages/all.ts';
import {
  type AnyField,
  type AnyStruct,
  decodeMessage,
  encodeMessage,
  type Fields,
  type Message,
} from '../../../../src/formats/protocol/schema.ts';
import { scaleRuns, selectCases } from '../../../shortRun.ts';
import { arbitraryFields, isPresent } from './arbitraries.ts';

const messages: readonly Message<AnyStruct>[] = [
  ...allApis.flatMap((api) => [api.request, api.response]),
  ...allRecords,
];
const seed = 2_026;

describe('every message in every version', () => {
  for (const message of messages) {
    it(`round-trips ${message.name}`, async () => {
      await forEachVersion(message, 10, (version, value, bytes) => {
        assert.deepEqual(
          decodeMessage(message, version, bytes),
          withDefaults(message.struct.fields, version, value),
        );
      });
    });

    it(`rejects a truncated ${message.name}`, async () => {
      await forEachVersion(message, 1, (version, _value, bytes) => {
        for (const length of selectCases([...bytes.keys()], version)) {
          assert.throws(() => decodeMessage(message, version, bytes.subarray(0, length)), ProtocolError);
        }
      });
    });

    it(`rejects a corrupt ${message.name} or decodes it to an encodable value`, async () => {
      await forEachVersion(message, 5, async (version, _value, bytes) => {
        await fc.assert(
          fc.property(fc.array(damage(bytes.length), { minLength: 1, maxLength: 3 }), (changes) => {
            const damaged = Buffer.from(bytes);
            for (const [at, byte] of changes) damaged[at] = byte;
            expectErrorOrValue(message, version, damaged);
          }),
          { numRuns: scaleRuns(20), seed },
        );
      });
    });
  }
});

describe('random bytes', () => {
  it('decode or throw a ProtocolError for every message', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...messages), fc.uint8Array({ maxLength: 200 }), (message, noise) => {
        for (let version = message.minVersion; version <= message.maxVersion; version++) {
          expectErrorOrValue(message, version, Buffer.from(noise));
        }
      }),
      { numRuns: scaleRuns(2_000), seed },
    );
  });
});

async function forEachVersion(
  message: Message<AnyStruct>,
  numRuns: number,
  check: (version: number, value: Readonly<Record<string, unknown>>, bytes: Buffer) => Promise<void> | void,
): Promise<void> {
  for (let version = message.minVersion; version <= message.maxVersion; version++) {
    const values = arbitraryFields(message.struct.fields, version);
    for (const value of await fc.sample(values, { numRuns: scaleRuns(numRuns), seed: seed + version })) {
      await check(version, value, Buffer.concat(encodeMessage(message, version, value)));
    }
  }
}

function expectErrorOrValue(message: Message<AnyStruct>, version: number, bytes: Buffer): void {
  let value: unknown;
  try {
    value = decodeMessage(message, version, bytes);
  } catch (error) {
    assert.ok(error instanceof ProtocolError, String(error));
    return;
  }
  const written = Buffer.concat(encodeMessage(message, version, value as never));
  assert.deepEqual(decodeMessage(message, version, written), value);
}

/** Generates a one-byte change, biased towards values that produce invalid lengths. */
function damage(length: number): fc.Arbitrary<readonly [at: number, byte: number]> {
  const byte = fc.oneof(fc.constantFrom(0, 1, 0x7f, 0x80, 0xff), fc.integer({ min: 0, max: 255 }));
  return fc.tuple(fc.nat(Math.max(0, length - 1)), byte);
}

/** Returns the expected decoded value, with defaults for the fields that the version lacks. */
function withDefaults(fields: Fields, version: number, value: Readonly<Record<string, unknown>>): unknown {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      isPresent(field, version) ? completeValue(field, version, value[name]) : getDefault(field),
    ]),
  );
}

function completeValue(field: AnyField, version: number, value: unknown): unknown {
  if (value === null) return null;
  if (field.type === 'struct')
    return withDefaults(field.fields ?? {}, version, value as Record<string, unknown>);
  if (field.type === 'array') {
    return (value as unknown[]).map((element) => completeValue(field.element as AnyField, version, element));
  }
  return value;
}

function getDefault({ type, options, fields }: AnyField): unknown {
  if (options.default !== undefined) return options.default;
  if (type === 'struct') {
    return Object.fromEntries(Object.entries(fields ?? {}).map(([name, field]) => [name, getDefault(field)]));
  }
  if (type === 'array') return [];
  if (type === 'string') return '';
  if (type === 'boolean') return false;
  if (type === 'uuid') return zeroUuid;
  return type === 'bytes' || type === 'records' ? Buffer.alloc(0) : 0;
}
