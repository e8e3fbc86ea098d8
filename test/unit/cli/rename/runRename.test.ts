/** Tests `eddy rename` on real files, with the linter in this thread. */
import assert from 'node:assert/strict';
import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import iconv from 'iconv-lite';
import { encodeText } from '../../../../src/base/text/decodeText.ts';
import type { TextEncoding } from '../../../../src/base/text/textEncoding.ts';
import { TestFolder } from '../../analysis/workspace/testFolder.ts';
import { renameIn } from './renameIn.ts';

const oldName = 'invoice-paid';
const newName = 'shop.invoice.event.paid.v1';
const setting = (name: string): string => `spring.kafka.template.default-topic=${name}`;

describe('eddy rename', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());
  const pathTo = (path: string): string => join(folder.root, path);
  const read = (path: string): string => readFileSync(pathTo(path), 'utf8');
  const write = (path: string, contents: string | Buffer): void => folder.write({ [path]: contents });

  const rename = (...args: readonly string[]) => renameIn(folder.root, args);

  it('prints the diff, and changes nothing without --yes', async () => {
    write('application.properties', setting(oldName));
    const { code, stdout } = await rename(oldName, newName);
    assert.equal(code, 0);
    assert.ok(
      stdout.includes(
        `+++ b/application.properties\n@@ -1 +1 @@\n-${setting(oldName)}\n+${setting(newName)}\n`,
      ),
    );
    assert.equal(read('application.properties'), setting(oldName));
  });

  for (const selection of [oldName, '--all']) {
    it(`completes the suggestion for ${selection} with --service`, async () => {
      write('application.properties', setting(oldName));
      assert.equal((await rename(selection, '--service', 'shop', '--yes')).code, 0);
      assert.equal(read('application.properties'), setting(newName));
    });
  }

  it('suggests a name for a selected name in the baseline, which --all skips', async () => {
    write('application.properties', setting(oldName));
    write('.eddy/naming.json', JSON.stringify({ service: 'shop', baseline: [oldName] }));
    assert.equal((await rename('--all', '--yes')).stdout, 'No topic name needs a change.\n');
    await rename(oldName, '--yes');
    assert.equal(read('application.properties'), setting(newName));
  });

  it('neither lists nor changes an entry of the baseline', async () => {
    const config = JSON.stringify({ baseline: [oldName, `${oldName}.DLT`, `old.${oldName}`] });
    write('application.properties', setting(oldName));
    write('.eddy/naming.json', config);
    write('billing/.eddy/naming.json', `// Old names\n${config}`);
    const { code, stdout } = await rename(oldName, newName, '--yes');
    assert.doesNotMatch(stdout, /naming\.json/);
    assert.deepEqual([code, read('.eddy/naming.json')], [0, config]);
  });

  it('lists the name in other keys of the naming file, and in the baseline of another tool', async () => {
    write('application.properties', setting(oldName));
    write('.eddy/naming.json', `{ "baseline": ["${oldName}"],\n"ignore": ["${oldName}"] }`);
    write('naming.json', JSON.stringify({ baseline: [oldName] }));
    const { code, stdout } = await rename(oldName, newName);
    assert.deepEqual(
      [code, stdout.match(/\S*naming\.json:\d/g)],
      [1, ['.eddy/naming.json:2', 'naming.json:1']],
    );
  });

  it('prefers --service to the configured service', async () => {
    write('application.properties', setting(oldName));
    write('.eddy/naming.json', '{ "service": "acme" }');
    await rename(oldName, '--service', 'shop', '--yes');
    assert.equal(read('application.properties'), setting(newName));
  });

  it('rejects a missing or invalid service word', async () => {
    write('application.properties', setting(oldName));
    await assert.rejects(rename(oldName), /pass --service WORD/);
    for (const word of ['', 'My Shop', 'a.b', 'prod', 'a'.repeat(51)])
      await assert.rejects(rename(oldName, '--service', word), /--service: expected a lowercase word/);
  });

  it('reports the remaining places again, and prints no text of ignored files', async () => {
    write('application.properties', setting(oldName));
    write('.gitignore', 'local/\ntarget/\n*.log');
    const secret = `password=hunter2\n${setting(oldName)} # hunter2\n`;
    for (const path of ['local/application.properties', 'target/a.txt', 'node_modules/a.txt', 'app.log'])
      write(path, secret);
    for (const options of [[], ['--yes'], ['--yes']]) {
      const { code, stdout, notes } = await rename(oldName, newName, ...options);
      assert.equal(code, 1);
      assert.match(stdout, /yourself:\nlocal\/application.properties:2: in an ignored file\n\n/);
      assert.doesNotMatch(stdout + notes.join(), /hunter2/);
    }
    assert.equal(read('application.properties'), setting(newName));
    assert.equal(read('local/application.properties'), secret);
  });

  it('reports a text file that is too large, but not a binary file', async () => {
    write('application.properties', setting(oldName));
    write('dump.txt', Buffer.alloc(17 * 1024 * 1024, 'a'));
    write('image.bin', Buffer.alloc(17 * 1024 * 1024));
    assert.match(
      (await rename(oldName, newName)).stdout,
      /yourself:\ndump.txt: Eddy could not search it.\n\n/,
    );
  });

  const headers: readonly (readonly [TextEncoding, Buffer])[] = [
    ['utf8', Buffer.from('\uFEFF# 😀\r\n')],
    ['utf8', Buffer.concat([Buffer.from('# 결제 완료 '), Buffer.from([0xff, 0xe2, 0x82, 0x0a])])],
    ['utf16le', encodeText('\uFEFF# 결제\r\n', 'utf16le')],
    ['utf16be', encodeText('# é\r', 'utf16be')],
    ['euckr', encodeText('# 결제 완료\n', 'euckr')],
    ['windows1252', Buffer.from('# caf\xe9 \x81\r', 'latin1')],
  ];
  for (const [encoding, header] of headers) {
    it(`preserves the mode and all other bytes in ${encoding} after ${header.toString('hex', 0, 4)}`, async () => {
      const toBytes = (name: string): Buffer =>
        Buffer.concat([header, encodeText(`${setting(name)}\r\napp.kafka.topic=${name}\n`, encoding)]);
      const path = pathTo('application.properties');
      writeFileSync(path, toBytes(newName));
      chmodSync(path, 0o770);
      const { mode } = statSync(path);
      assert.equal((await rename(newName, oldName, '--yes')).code, 0);
      assert.deepEqual([readFileSync(path), statSync(path).mode], [toBytes(oldName), mode]);
    });
  }

  it('changes no file if one is read-only', async () => {
    for (const service of ['a', 'b']) write(`${service}/application.properties`, setting(oldName));
    chmodSync(pathTo('b/application.properties'), 0o444);
    await assert.rejects(
      rename(oldName, newName, '--yes'),
      /b\/application.properties: it is read-only. No file/,
    );
    assert.equal(read('a/application.properties'), setting(oldName));
  });

  it('uses the suggestions, and skips the baseline with --all', async () => {
    write('.eddy/naming.json', '{"service":"shop","baseline":["order-sent"]}');
    write('application.properties', `${setting(oldName)}\napp.kafka.topic=order-sent`);
    assert.ok((await rename(oldName)).stdout.startsWith(`${oldName} → ${newName}\n`));
    assert.equal((await rename('--all', '--yes')).code, 0);
    assert.equal(read('application.properties'), `${setting(newName)}\napp.kafka.topic=order-sent`);
    assert.equal((await rename('--all')).stdout, 'No topic name needs a change.\n');
  });

  it('skips a conforming name with --all, even if it has a finding', async () => {
    write('.eddy/naming.json', '{"template":"{domain}-{name+}","baseline":["invoice_paid"]}');
    write('application.properties', `${setting(oldName)}\napp.kafka.topic=invoice_paid`);
    assert.deepEqual(await rename('--all'), {
      code: 0,
      stdout: 'No topic name needs a change.\n',
      notes: [],
    });
  });

  it('shows an incomplete suggestion, and does not advise --service if the service is known', async () => {
    write('.eddy/naming.json', '{"service":"shop"}');
    write('application.properties', setting('events'));
    await assert.rejects(rename('events'), /shop\.\S*<\w+>.* is incomplete\. .* eddy rename events NEW$/);
  });

  it('lists each remaining line once, and the likely uses first', async () => {
    write('application.properties', setting(oldName));
    write('a.txt', `/api/${oldName} ${'-'.repeat(100)} /v2/${oldName}`);
    write('b.test.txt', `isEqualTo("${oldName}")`);
    write('c.txt', `contains("${oldName}")`);
    const { stdout } = await rename(oldName, newName);
    assert.deepEqual(stdout.match(/^\S+\.txt/gm), ['c.txt', 'b.test.txt', 'a.txt']);
  });

  it('shows a remaining line with its certain changes', async () => {
    write('application.properties', `app.kafka.topic.${oldName}=${oldName}`);
    const { stdout } = await rename(oldName, newName, '--yes');
    assert.ok(stdout.includes(`\n    app.kafka.topic.${oldName}=${newName}\n`), stdout);
  });

  it('warns if two topics become one', async () => {
    write('application.properties', `${setting(oldName)}\napp.kafka.topic=${newName}`);
    assert.match((await rename(oldName, newName)).notes.join(), /two topics become one/);
  });

  it('rejects invalid arguments', async () => {
    write('application.properties', setting(oldName));
    await assert.rejects(rename(), /missing topic name/);
    await assert.rejects(rename('--all', oldName), /cannot be combined/);
    await assert.rejects(rename(oldName, oldName), /the same/);
    await assert.rejects(rename(oldName, 'a b'), /invalid new name/);
    await assert.rejects(rename('invoice-piad', newName), /Did you mean "invoice-paid"/);
  });

  it('changes or reports every place where the name is planted', async () => {
    const plantedFile = fc.record({
      directory: fc.constantFrom('src', 'src/test', 'src/build', '.github', 'local', 'docs/한글 a'),
      name: fc.constantFrom(
        'App.java',
        'app.py',
        'app.ts',
        'application.properties',
        'a.yml',
        '.env',
        'a.md',
        'a.sql',
        'Makefile',
      ),
      encoding: fc.constantFrom<TextEncoding>('utf8', 'utf16le', 'euckr'),
      lineEnding: fc.constantFrom('\n', '\r\n', '\r'),
      lines: fc.array(
        fc.constantFrom(
          '# 결제 완료',
          oldName,
          setting(oldName),
          `KAFKA_TOPIC: ${oldName}`,
          `case "${oldName}":`,
          `assertEquals("${oldName}", topic); // ${oldName}`,
          `class A { @KafkaListener(topics = "\${app.topic:${oldName}}.DLT") void on() {} }`,
          `producer.send({ topic: '${oldName}' })`,
          `curl localhost/topics/${oldName}/records`,
        ),
        { minLength: 1, maxLength: 6 },
      ),
    });
    const property = fc.property(fc.array(plantedFile, { minLength: 15, maxLength: 25 }), async (planted) => {
      folder.remove();
      folder.create();
      write('.gitignore', 'local/\n.env');
      write('application.properties', setting(oldName));
      const files = planted.map((file, index) => ({
        ...file,
        path: `m${index}/${file.directory}/${file.name}`,
      }));
      for (const { path, lines, lineEnding, encoding } of files)
        write(path, encodeText(lines.join(lineEnding), encoding));
      const { stdout } = await rename(oldName, newName, '--yes');
      for (const { path, lines, lineEnding, encoding } of files) {
        const text = iconv.decode(readFileSync(pathTo(path)), encoding);
        assert.equal(text.replaceAll(newName, oldName), lines.join(lineEnding));
        for (const [index, line] of text.split(lineEnding).entries()) {
          const place = `\n${path}:${index + 1}: `;
          if (line.includes(oldName)) assert.ok(stdout.includes(place), place + line);
        }
      }
    });
    await fc.assert(property, { numRuns: 5, endOnFailure: true });
  });
});
