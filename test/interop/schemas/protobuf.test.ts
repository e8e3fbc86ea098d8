/** Compares Eddy's `.proto` parser with protoc, and Eddy's JSON for messages with Google's `json_format`. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLinkedFile } from '../../../src/formats/schema/protobuf/files.ts';
import {
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
  fromBinary,
  toJson,
} from '../../../src/formats/schema/protobuf/library.ts';
import { linkTypes } from '../../../src/formats/schema/protobuf/link.ts';
import { printProtoFile } from '../../../src/formats/schema/protobuf/printFile.ts';
import { readProtobuf } from '../../../src/formats/schema/protobuf/protobuf.ts';
import { readProtoFile } from '../../../src/formats/schema/protobuf/readFile.ts';
import { registryFiles } from '../../../src/formats/schema/protobuf/registryFiles.ts';
import { validateProtoFile } from '../../../src/formats/schema/protobuf/validate.ts';
import { seededRandom } from '../../simulation/seededRandom.ts';
import { allFieldTypesProto, randomBytes } from '../../unit/formats/schema/protobuf/randomMessage.ts';
import { run, splitLines } from '../clients/command.ts';
import { pythonFolder, pythonForSchemas } from '../pythonEnvironment.ts';

describe("Protobuf compared with Google's implementation", function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), 'eddy-protobuf-'));
  const descriptors = join(folder, 'all.desc');
  const files = new Map<string, FileDescriptorProto>();
  let paths: readonly (readonly [name: string, path: string])[] = [];
  let python: (...args: readonly string[]) => Promise<string>;
  after(() => rmSync(folder, { recursive: true, force: true }));

  before('generate descriptors with protoc', async () => {
    const interpreter = await pythonForSchemas();
    const program = join(pythonFolder, 'protobuf_schemas.py');
    python = (input = '', ...args) => run(interpreter, [program, ...args], { input });
    writeFileSync(join(folder, 'everything.proto'), allFieldTypesProto);
    const output = await python('', 'describe', descriptors, folder);
    paths = splitLines(output).map((line) => line.split('\t') as [string, string]);
    for (const file of fromBinary(FileDescriptorSetSchema, readFileSync(descriptors)).file) {
      files.set(file.name, file);
    }
  });

  it('parses each file as protoc does, without problems', () => {
    assert.ok(paths.length > 70);
    for (const [name, path] of paths) assertSame(readFileSync(path, 'utf8'), name);
  });

  it('has the same built-in Google types as protoc', () => {
    const google = [...registryFiles].filter(([name]) => name.startsWith('google/'));
    assert.equal(google.length, 16);
    for (const [name, text] of google) assertSame(text, name, ['options']);
  });

  it('prints each descriptor as text that parses to the same descriptor', () => {
    for (const [name, file] of files) {
      assertSame(printProtoFile(file, 'reader'), name);
      assertSame(printProtoFile(file, 'registry'), name);
    }
  });

  it('writes the same JSON as Python, which parses it to the same message', async () => {
    const name = 'shop.Everything';
    const schema = readProtobuf(allFieldTypesProto, [], name);
    const desc = readLinkedFile(allFieldTypesProto, []).registry.getMessage(name);
    assert.ok(desc);
    const random = seededRandom(11);
    const messages = Array.from({ length: 200 }, () => randomBytes(desc, random));
    const ours = messages.map((bytes) => schema.decode(bytes));
    const inputLines = messages.map(
      (bytes, index) => `${name}\t${Buffer.from(bytes).toString('hex')}\t${ours[index]}\n`,
    );
    const results = splitLines(await python(inputLines.join(''), 'json', descriptors));
    assert.equal(results.length, messages.length);
    for (const [index, result] of results.entries()) {
      const [verdict, theirs = ''] = result.split('\t');
      assert.deepEqual(JSON.parse(ours[index] ?? ''), JSON.parse(theirs));
      assert.equal(verdict, 'same', ours[index]);
    }
  });

  function assertSame(text: string, name: string, ignoredKeys: readonly string[] = []): void {
    const file = readProtoFile(text, name);
    assert.deepEqual([...linkTypes(file, files), ...validateProtoFile(file)], [], name);
    const theirs = files.get(name);
    assert.ok(theirs);
    assert.deepEqual(normalize(file.descriptor, ignoredKeys), normalize(theirs, ignoredKeys), name);
  }
});

/**
 * Removes the known differences: custom options, which protoc turns into fields; two aggregate options that
 * only Protobuf's own files use; and the order of messages, which printing changes.
 */
function normalize(file: FileDescriptorProto, ignoredKeys: readonly string[]): unknown {
  const ignored = ['uninterpretedOption', 'editionDefaults', 'featureSupport', ...ignoredKeys];
  const strip = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(strip);
    if (typeof value !== 'object' || value === null) return value;
    const entries = Object.entries(value)
      .filter(([name]) => !ignored.includes(name))
      .map(([name, child]): [string, unknown] => [
        name,
        name === 'nestedType' ? sortByName(child) : strip(child),
      ])
      .filter(([name, child]) => !/options$/i.test(name) || Object.keys(child as object).length > 0);
    return Object.fromEntries(entries);
  };
  const sortByName = (messages: readonly { readonly name: string }[]): unknown =>
    messages.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map(strip);
  return strip(toJson(FileDescriptorProtoSchema, file));
}
