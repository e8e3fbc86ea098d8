/**
 * Makes Kafka's own classes decode and re-encode Eddy's encoding of every version of every message. The bytes
 * must not change.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { type AnyStruct, encodeMessage, type Message } from '../../src/formats/protocol/schema.ts';
import { waitForProcess } from '../conformance/deadline.ts';
import { arbitraryFields } from '../unit/formats/protocol/arbitraries.ts';

/** The samples for each version. The seed is fixed, so that differences are reproducible. */
const samples = { numRuns: 20, seed: 4_4_0 };
const reencodeTimeoutMs = 600_000;

interface Encoding {
  readonly message: Message<AnyStruct>;
  readonly version: number;
  /** Prefixed with `=`, so that an empty encoding is still a token on the line. */
  readonly hex: string;
}

/**
 * Reports each encoding that Kafka rejects or encodes differently. Returns the number of encodings compared.
 */
export async function reencodeWithKafka(
  messages: readonly Message<AnyStruct>[],
  classPath: string,
  report: (difference: string) => void,
): Promise<number> {
  const encodings = (await Promise.all(messages.map(sampleEncodings))).flat();
  const java = spawn('java', ['-cp', classPath, join(import.meta.dirname, 'Reencode.java')], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  java.stdin.end(
    encodings.map(({ message, version, hex }) => `${message.name} ${version} ${hex}\n`).join(''),
  );
  const closed = Promise.all([text(java.stdout), once(java, 'close')]);
  const [output] = await waitForProcess('the exit of Reencode.java', java, closed, reencodeTimeoutMs);
  const results = output.trimEnd().split('\n');
  encodings.forEach(({ message, version, hex }, index) => {
    const result = results[index] ?? 'no output';
    if (result !== hex) report(`${message.name} v${version}: ours ${hex}, Kafka's ${result}`);
  });
  return encodings.length;
}

async function sampleEncodings(message: Message<AnyStruct>): Promise<readonly Encoding[]> {
  const encodings: Encoding[] = [];
  for (let version = message.minVersion; version <= message.maxVersion; version++) {
    for (const value of await fc.sample(arbitraryFields(message.struct.fields, version), samples)) {
      const bytes = Buffer.concat(encodeMessage(message, version, value));
      encodings.push({ message, version, hex: `=${bytes.toString('hex')}` });
    }
  }
  return encodings;
}
