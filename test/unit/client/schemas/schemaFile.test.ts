/** Tests reading local schema files and resolving their references. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { mock } from 'node:test';
import { FolderIndex } from '../../../../src/client/schemas/folderIndex.ts';
import { readSchemaFile, type SchemaFileOptions } from '../../../../src/client/schemas/schemaFile.ts';
import { parseSchemaOrigin } from '../../../../src/formats/schema/origin.ts';
import { requireFeature } from '../../../requireFeature.ts';

describe('readSchemaFile', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-schemas-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  /** Writes the files and returns the kind and the reference names of the first one. */
  async function read(files: Readonly<Record<string, string>>, options?: SchemaFileOptions): Promise<string> {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    const { kind, references } = await readSchemaFile(
      join(folder, Object.keys(files)[0] ?? 'none.avsc'),
      options,
    );
    return [kind, ...references.map(({ name }) => name)].join(' ');
  }

  const avroRecord = (name: string, type = 'int'): string =>
    JSON.stringify({ type: 'record', name, fields: [{ name: 'first', type }] });

  it('does not parse the other files of a folder again for the next schema', async () => {
    const other = avroRecord('Unrelated');
    await read({ 'a.avsc': avroRecord('A', 'Head'), 'head.avsc': avroRecord('Head'), 'other.avsc': other });
    const readName = mock.fn(async (path: string) => basename(path, '.avsc'));
    const find = () => new FolderIndex({ folder, root: folder, extension: '.avsc', readName }).find('head');
    mock.timers.enable({ apis: ['Date'], now: Date.now() });
    try {
      for (let search = 0; search < 10; search += 1)
        assert.deepEqual(await find(), [join(folder, 'head.avsc')]);
    } finally {
      mock.timers.reset();
    }
    assert.equal(readName.mock.callCount(), 3 + 9);
  });

  it('does not parse a large folder again for each schema that uses a name without a file', async () => {
    const others = Array.from({ length: 60 }, (_, index) => [`other${index}.avsc`, avroRecord(`R${index}`)]);
    await read({ 'a.avsc': avroRecord('A'), ...Object.fromEntries(others) });
    mock.timers.enable({ apis: ['Date'], now: Date.now() });
    const readName = mock.fn(async (path: string) => {
      mock.timers.tick(1);
      return basename(path, '.avsc');
    });
    const find = () => new FolderIndex({ folder, root: folder, extension: '.avsc', readName }).find('Nested');
    try {
      for (let search = 0; search < 10; search += 1) assert.deepEqual(await find(), []);
      assert.equal(readName.mock.callCount(), 61);
      mock.timers.tick(1000);
      await find();
      assert.equal(readName.mock.callCount(), 2 * 61);
    } finally {
      mock.timers.reset();
    }
  });

  it('finds a type immediately after it was added or has moved to another file', async () => {
    const main = { 'a.avsc': avroRecord('A', 'Head') };
    assert.equal(await read({ ...main, 'b.avsc': avroRecord('B'), 'c.avsc': avroRecord('C') }), 'AVRO');
    assert.equal(await read({ ...main, 'b.avsc': avroRecord('Head') }), 'AVRO Head');
    const moved = { 'b.avsc': avroRecord('B'), 'c.avsc': avroRecord('Head', 'B') };
    assert.equal(await read({ ...main, ...moved }), 'AVRO Head B');
  });

  it('resolves imports from parent folders and protoPaths', async () => {
    const files = {
      'shop/a.proto': 'import "shop/b.proto"; import "lost.proto";',
      'shop/b.proto': 'import "c.proto";',
      'lib/c.proto': '',
    };
    assert.equal(await read(files, { protoPaths: [join(folder, 'lib')] }), 'PROTOBUF shop/b.proto c.proto');
  });

  it('resolves a $ref to the $id of a neighbouring file', async () => {
    const names = ['urn:shop:money', 'https://shop.example/customer', '/address', 'urn:shop:missing'];
    const files = {
      'order.json': JSON.stringify({
        $id: 'https://shop.example/order',
        allOf: names.map(($ref) => ({ $ref })),
      }),
      'broken.json': '{',
      'a.json': '{"id": "urn:shop:money#"}',
      'b.json': '{"$id": "https://shop.example/customer"}',
      'types/c.json': '{"$id": "https://shop.example/address"}',
    };
    assert.equal(await read(files), 'JSON urn:shop:money https://shop.example/customer /address');
  });

  it('adds no reference by $id if the named files complete the schema', async () => {
    const money = '{"$id": "urn:shop:money"}';
    const files = {
      'order.json': '{"allOf": [{"$ref": "a.json"}, {"$ref": "urn:shop:money"}]}',
      'a.json': money,
    };
    assert.equal(await read({ ...files, 'copy.json': money }), 'JSON a.json');
  });

  it('rejects a $ref to an $id that two files have', async () => {
    const money = '{"$id": "urn:shop:money"}';
    const files = { 'order.json': '{"$ref": "urn:shop:money"}', 'a.json': money, 'b.json': money };
    await assert.rejects(read(files), /both .*a\.json and .*b\.json/);
  });

  it('resolves Avro types by name, including in files with a byte order mark', async () => {
    const files = {
      'a.json': '{"type": "record", "name": "shop.A", "fields": [{"name": "b", "type": "B"}]}',
      'types/other.avsc': '\uFEFF{"type": "fixed", "namespace": "shop", "name": "B", "size": 1}',
    };
    assert.equal(await read(files), 'AVRO shop.B');
  });

  it('follows a cycle once and rejects a name that refers to two files', async () => {
    assert.equal(
      await read({ 'a.json': '{"$ref": "b.json"}', 'b.json': '{"$ref": "a.json"}' }),
      'JSON b.json a.json',
    );
    const files = {
      'a.json': '{"$ref": "x/b.json"}',
      'x/b.json': '{"$ref": "x/b.json"}',
      'x/x/b.json': '{}',
    };
    await assert.rejects(read(files), /refers to both/);
  });

  it('detects and resolves Avro schemas that have comments', async () => {
    const files = {
      'a.json': '// A\n{"type": "record", "name": "A", "fields": [{"name": "b", "type": "B"}]}',
      'b.avsc': '/* B */ {"type": "fixed", "name": "B", "size": 1}',
    };
    assert.equal(await read(files), 'AVRO B');
  });

  it('rejects Avro IDL and protocols, also where a subject could be meant', async () => {
    await assert.rejects(read({ 'a.avdl': 'protocol P {}' }), /a\.avdl: Avro IDL is not supported.*\.avsc/);
    await assert.rejects(read({ 'a.avpr': '{"protocol": "P"}' }), /Avro protocols are not supported/);
    assert.equal(parseSchemaOrigin('a.avdl').type, 'registeredFile');
  });

  for (const ownName of ['span.json', './span.json', 'file://span.json']) {
    it(`makes a $ref to ${ownName} local in span.json, and keeps all positions`, async () => {
      const text = `{"items": {"$ref": "${ownName}#/$defs/id"}, "$defs": {"id": {"$ref": "${ownName}"}}}`;
      assert.equal(await read({ 'span.json': text }), 'JSON');
      const source = await readSchemaFile(join(folder, 'span.json'));
      assert.deepEqual(JSON.parse(source.text), {
        items: { $ref: '#/$defs/id' },
        $defs: { id: { $ref: '#' } },
      });
      assert.equal(source.text.indexOf('"$defs"'), text.indexOf('"$defs"'));
    });
  }

  it('reads nothing outside the root', async () => {
    const root = join(folder, 'inner');
    assert.equal(
      await read({ 'inner/a.json': '{"$ref": "../outer/b.json"}', 'outer/b.json': '{}' }, { root }),
      'JSON',
    );
    await assert.rejects(readSchemaFile(join(folder, 'outer/b.json'), { root }), /is outside/);
  });

  it('reads nothing outside the root through a link', async function () {
    requireFeature(this, 'folderLinks');
    const root = join(folder, 'inner');
    await read({ 'inner/a.json': '{}', 'outer/b.json': '{}' }, { root });
    symlinkSync(join(folder, 'outer'), join(root, 'link'), 'junction');
    await assert.rejects(readSchemaFile(join(root, 'link/b.json'), { root }), /is outside/);
  });

  it('reports a missing file', async () => {
    await assert.rejects(read({}), /none\.avsc: it does not exist/);
  });
});
