/** Tests which of two similar names the linter reports, its first fix, and how `eddy rename` treats it. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { selectFix } from '../../../../src/formats/naming/selectFix.ts';
import { lintFolder } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';
import { renameIn } from './renameIn.ts';

describe('a misspelled topic name', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  /** Both arguments are lists of topics, separated by spaces. */
  function writeProject(published: string, read: string): void {
    const listeners = read
      .split(' ')
      .map((topic) => `new Kafka({}).consumer().subscribe({ topic: '${topic}' });\n`);
    folder.write({
      'dock/package.json': '{}',
      'yard/package.json': '{}',
      'dock/send.ts': producerSource(...published.split(' ')),
      'yard/listen.ts': producerSource() + listeners.join(''),
    });
  }

  const lint = async () =>
    (await lintFolder(folder.root, scannerInThisThread().scan, { service: 'depot' })).names;
  const rename = (...args: readonly string[]) => renameIn(folder.root, [...args, '--service', 'depot']);

  /** Returns the first fix of each name that is reported as similar. A question mark means "not preferred". */
  async function listFixes(): Promise<string> {
    const fixes = (await lint()).flatMap(({ location, findings }) => {
      if (!findings.some(({ code }) => code === 'near-duplicate' || code === 'mismatched-topics')) return [];
      const fix = selectFix(findings);
      return `${location.name} → ${fix?.newName}${fix?.isPreferred ? '' : '?'}`;
    });
    return [...new Set(fixes)].sort().join(', ');
  }

  const projects = {
    'one of two listeners has the typo': ['pallets', 'pallets palelts', 'palelts → pallets'],
    'one of two publishers has the typo': ['pallets palets', 'pallets', 'palets → pallets?'],
    'both names are only published': ['tax-filed tax-failed', 'boxes', 'tax-filed → tax-failed?'],
    'both names are only read': ['boxes', 'job-started job-starred', 'job-starred → job-started?'],
    'a second publisher has other separators': ['box.sent boxSent', 'box.sent', 'boxSent → box.sent'],
    'two typos resemble each other': [
      'pallets',
      'pallets palets palelts',
      'palelts → pallets, palets → pallets',
    ],
    'the only publisher misspells a verb': ['box-shiped', 'box-shipped', 'box-shiped → box-shipped'],
    'a listener has other separators': ['box.sent', 'box.sent boxSent', 'boxSent → box.sent'],
    'either side may have the typo': ['pallets', 'palets', 'palets → pallets?, pallets → palets?'],
    'the working topic misspells a verb': [
      'box-shiped',
      'box-shiped box-shipped',
      'box-shiped → box-shipped?, box-shipped → box-shiped?',
    ],
    'the sides use different words': [
      'box.create.failed',
      'box.failed',
      'box.create.failed → box.failed?, box.failed → box.create.failed?',
    ],
  } as const;
  for (const [situation, [published, read, expected]] of Object.entries(projects)) {
    it(`selects the fix if ${situation}`, async () => {
      writeProject(published, read);
      assert.equal(await listFixes(), expected);
    });
  }

  it('gets no suggestion that keeps the typo', async () => {
    writeProject('pallet-loaded', 'pallet-loaded palet-loaded');
    const suggestions = (await lint()).flatMap(({ findings }) =>
      findings.flatMap(({ suggestion }) => suggestion ?? []),
    );
    assert.deepEqual([...new Set(suggestions)], ['depot.dock.event.pallet_loaded.v1']);
    await assert.rejects(rename('palet-loaded'), /eddy rename palet-loaded pallet-loaded$/);
  });

  it('is skipped by --all together with the correct name, until it is corrected', async () => {
    writeProject('pallet-loaded box-sent', 'pallet-loaded palet-loaded box-sent');
    const readListeners = (): string => readFileSync(join(folder.root, 'yard/listen.ts'), 'utf8');
    const { code, notes } = await rename('--all', '--yes');
    assert.equal(code, 1);
    assert.match(notes.join(), /probably a typo .* eddy rename palet-loaded pallet-loaded/);
    assert.match(readListeners(), /'pallet-loaded'.*'palet-loaded'.*sent\.v1/s);
    await rename('palet-loaded', 'pallet-loaded', '--yes');
    assert.equal((await rename('--all', '--yes')).code, 0);
    assert.equal(readListeners().match(/pallet_loaded\.v1/g)?.length, 2);
  });

  it('is renamed only on request if either name may have the typo', async () => {
    writeProject('pallet-loaded', 'palet-loaded');
    const { code, stdout, notes } = await rename('--all');
    assert.deepEqual(
      [code, stdout, notes.filter((note) => note.includes('may have a typo')).length],
      [1, '', 1],
    );
    assert.match(notes.join(), /rename pallet-loaded palet-loaded/);
    assert.match(notes.join(), /rename palet-loaded pallet-loaded/);
    assert.match((await rename('pallet-loaded')).stdout, /pallet_loaded\.v1/);
  });

  it('only causes a note if it follows the convention', async () => {
    writeProject('depot.box.event.shipped.v1', 'depot.box.event.shiped.v1');
    const { code, stdout, notes } = await rename('--all');
    assert.deepEqual([code, stdout], [0, '']);
    assert.match(notes.join(), /shiped\.v1 is probably a typo/);
  });

  it('has a way to keep two topics apart', async () => {
    writeProject('box-sent', 'contact-added contract-added');
    assert.match((await rename('--all')).notes.join(), /If both are correct, rename each/);
    assert.match((await rename('contract-added')).stdout, /contract\.event\.added\.v1/);
  });

  for (const read of ['box-sent', 'plant-added', 'planet-added']) {
    it(`does not prevent --all if each name has a publisher, and ${read} is read`, async () => {
      writeProject('plant-added planet-added tax-filed tax-failed', read);
      const { code, stdout } = await rename('--all');
      assert.equal(code, 0);
      assert.equal(stdout.match(/(?:plane?t-added|tax-fa?iled) +→/g)?.length, 4);
    });
  }

  for (const argument of ['--all', 'palelt-loaded']) {
    it(`is reported once by "rename ${argument}", although it has a publisher and is renamed`, async () => {
      writeProject('pallet-loaded palelt-loaded palelt-loaded box-sent', 'pallet-loaded');
      const { code, stdout, notes } = await rename(argument);
      assert.equal(code, 0);
      assert.match(stdout, /palelt-loaded +→/);
      assert.equal(notes.filter((note) => /^"palelt-loaded" .* Check for a typo/.test(note)).length, 1);
    });
  }

  it('is not reported by its correction, or by the rename of another topic', async () => {
    writeProject('pallet-loaded palelt-loaded box-sent', 'pallet-loaded');
    assert.doesNotMatch((await rename('box-sent')).notes.join(), /typo/);
    assert.doesNotMatch((await rename('palelt-loaded', 'pallet-loaded')).notes.join(), /typo/);
  });

  it('does not prevent --all if Terraform declares the name without a publisher', async () => {
    writeProject('plant-added', 'plant-added planet-added');
    folder.write({ 'topics.tf': 'resource "kafka_topic" "a" {\n  name = "planet-added"\n}\n' });
    assert.equal((await rename('--all')).stdout.match(/plane?t-added +→/g)?.length, 2);
  });

  it('is skipped by --all if a second publisher misspells the verb of a working topic', async () => {
    writeProject('box-shipped box-shiped', 'box-shipped');
    assert.match((await rename('--all')).notes.join(), /may have a typo/);
  });

  it('is skipped by --all if only a .kafka file publishes to it', async () => {
    writeProject('pallet-loaded', 'palet-loaded');
    folder.write({ 'try.kafka': 'PRODUCER a\ntopic: palet-loaded\nx\n' });
    assert.match((await rename('--all')).notes.join(), /typo/);
  });

  it('does not prevent a rename if it is only in the documentation', async () => {
    writeProject('pallet-loaded', 'box-sent');
    folder.write({ 'README.md': '```sh\nkafka-console-consumer --topic palet-loaded\n```\n' });
    assert.match((await rename('--all')).stdout, /pallet-loaded →/);
  });

  it('is not suspected for another verb, version or region', async () => {
    const working = 'box-created gate-locked box-sent-v1 eu-box-sold';
    writeProject(`${working} box-updated gate-unlocked box-sent-v2 us-box-sold`, working);
    assert.equal(await listFixes(), '');
  });

  it('is not suspected if both topics have a publisher and a listener', async () => {
    writeProject('contact-added contract-added', 'contact-added contract-added');
    const { code, stdout } = await rename('--all');
    assert.equal(code, 0);
    assert.match(stdout, /contact_added.*contract_added/s);
    assert.match(await listFixes(), /^contact-added → \S+\.v1, contract-added → \S+\.v1$/);
  });
});
