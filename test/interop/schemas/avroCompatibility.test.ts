/**
 * Checks that Eddy and Apache Avro find the same incompatibilities between two schemas, at the same
 * locations.
 */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { findAvroIncompatibilities } from '../../../src/formats/schema/avro/compatibility.ts';
import { parseAvroSchema } from '../../../src/formats/schema/avro/parseSchema.ts';
import { splitLines } from '../clients/command.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { randomPair } from './randomSchemas.ts';

const samples = { numRuns: 4000, seed: 18 };

describe('compatibility of Avro schemas', function () {
  this.timeout(300_000);

  it('matches the results of Apache Avro', async () => {
    const pairs = (await fc.sample(fc.gen(), samples)).map((random) => {
      const { reader, writer } = randomPair(random);
      return [JSON.stringify(reader), JSON.stringify(writer)] as const;
    });
    const folder = await mkdtemp(join(tmpdir(), 'eddy-avro-'));
    try {
      const file = join(folder, 'pairs');
      await writeFile(file, pairs.map((pair) => pair.join('\t')).join('\n'));
      const results = splitLines(await runJava(await compileJava('java-avro'), 'AvroCompatibility', [file]));
      assert.equal(results.length, pairs.length);
      const counts = { compatible: 0, incompatible: 0, rejected: 0 };
      const differences: string[] = [];
      results.forEach((result, index) => {
        const [reader, writer] = pairs[index] ?? ['', ''];
        if (result.startsWith('refused: ')) {
          counts.rejected++;
          return;
        }
        const incompatibilities = findAvroIncompatibilities(
          parseAvroSchema(reader, []),
          parseAvroSchema(writer, []),
        );
        const formatted = incompatibilities.map(({ type, location }) => `${type}@${location}`).join(' ');
        // Java repeats the problems of a shared type for each use.
        const withoutRepeats = (text: string): string => [...new Set(text.split(' '))].join(' ');
        if (withoutRepeats(`found: ${formatted}`) !== withoutRepeats(result))
          differences.push(`${reader}\n${writer}\n${formatted}\n${result}`);
        counts[incompatibilities.length === 0 ? 'compatible' : 'incompatible']++;
      });
      assert.equal(differences.length, 0, differences.slice(0, 3).join('\n\n'));
      assert.ok(counts.compatible > 500 && counts.incompatible > 500, JSON.stringify(counts));
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
