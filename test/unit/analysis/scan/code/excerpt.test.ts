/**
 * A long Java or Scala file is only partly parsed. It must yield the same names and locations as the whole
 * file.
 */
import assert from 'node:assert/strict';
import { minExcerptedLength } from '../../../../../src/analysis/scan/code/codeRecogniser.ts';
import { findRecogniser } from '../../../../../src/analysis/scan/recognisers.ts';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { projects } from '../../../../corpus/projects.ts';
import { selectCases } from '../../../../shortRun.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../workspace/testFolder.ts';

const isExcerpted = (path: string): boolean => /\.(?:java|scala)$/.test(path);
const padding = `\n/*${' padding\n'.repeat(minExcerptedLength / 8)}*/\n`;
const noise =
  'log.debug("this statement has nothing to do with a message broker, and is long enough for its method to be removed", 1);';

async function scan(files: Readonly<Record<string, string>>, suffix: string) {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write(
      Object.fromEntries(
        Object.entries(files).map(([path, text]) => [path, isExcerpted(path) ? text + suffix : text]),
      ),
    );
    const { files: found, uses } = await new FolderScan(folder.root, installedGrammars).scan();
    return { names: found.flatMap(({ path, names }) => names.map((name) => ({ path, ...name }))), uses };
  } finally {
    folder.remove();
  }
}

const till = `import org.apache.kafka.clients.producer.ProducerRecord;
/** A comment with a brace {. */
class Till {
  private String late;
  Till() { ${noise} }
  void prepare() { ${noise} late = "late"; }
  void send(String topic) { ${noise} producer.send(new ProducerRecord<>(topic, "}")); }
  void pay() {
    ${noise}
    String unused = "unused";
    // The same as in prepare()
    List<String> all = new ArrayList<>();
    all.add("listed");
    for (int index = 0; index < 3; index++) { ${noise} }
    if (isOpen) log.debug("open"); else send("closed");
    all.forEach(each -> { ${noise} send(each); });
    send(late);
    ${'/'.repeat(80)}
    return;
  }
  void build() { ${noise} check(new Entry("constructed")); }
  void unrelated() { ${noise} ${noise} }
  @Test void tests() { ${noise} }
  static class Entry { Entry(String name) { new ProducerRecord<>(name, ""); } }
}`;

describe('the excerpt of a long file', () => {
  it('omits code that cannot affect a topic name', () => {
    const context = { sinks: [], externalUses: [], modules: [] };
    const excerpt = findRecogniser('Till.java')?.language?.excerpt(till + padding, context);
    assert.deepEqual(excerpt?.text.match(/padding|unused|tests|import|unrelated\(\) \{\}/g), [
      'unrelated() {}',
    ]);
  });

  it('keeps fields, variables, lists, callers and constructors that lead to a topic', async () => {
    const padded = await scan({ 'Till.java': till }, padding);
    assert.deepEqual(
      padded.names.map(({ name }) => name),
      ['late', 'listed', 'closed', 'constructed'],
    );
    assert.deepEqual(padded, await scan({ 'Till.java': till }, ''));
  });

  it('gives the same names and uses for every project of the corpus', async () => {
    const excerpted = projects().filter((project) => Object.keys(project.files).some(isExcerpted));
    assert.ok(excerpted.length > 0);
    for (const { name, files } of selectCases(excerpted))
      assert.deepEqual(await scan(files, padding), await scan(files, ''), name);
  });
});
