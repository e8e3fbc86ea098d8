/** The map shows a direction only if the code proves it. Creating an object is not always such a proof. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { installedGrammars } from '../analysis/installedGrammars.ts';
import { TestFolder } from '../testFolder.ts';

type Files = Readonly<Record<string, string>>;

const clients = 'import org.apache.kafka.clients.producer.ProducerRecord;\n';
const reader = (body: string) => `${clients}class Inbox { KafkaConsumer<String, String> consumer; ${body} }`;
const mail: Files = {
  'Address.java': 'record Address(String topic, String replyTopic) {}',
  'Post.java': `${clients}class Post { void send(Address to) { new ProducerRecord<>(to.topic(), ""); } }`,
};
const listen = reader('void listen(Address from) { consumer.subscribe(List.of(from.topic())); }');
const storeAddress = 'class Till { void open() { book.add(new Address("paid", null)); } }';

const cases: readonly (readonly [title: string, files: Files, arrows: readonly string[]])[] = [
  [
    'an object that producers and consumers accept has the direction of the call that receives it',
    {
      ...mail,
      'Inbox.java': listen,
      'Till.java': `class Till { Inbox inbox; Post post;
        void open() { inbox.listen(new Address("ordered", null)); }
        void pay() { post.send(new Address("paid", null)); } }`,
    },
    ['Till.java reads ordered', 'Till.java writes paid'],
  ],
  [
    'such an object has no direction if it is only created',
    { ...mail, 'Inbox.java': listen, 'Till.java': storeAddress },
    ['Inbox.java reads ?', 'Post.java writes ?'],
  ],
  [
    'the callers of a function that creates such an object have no direction either',
    {
      ...mail,
      'Inbox.java': listen,
      'Book.java': 'class Book { void add(String topic) { entries.add(new Address(topic, null)); } }',
      'Till.java': 'class Till { Book book; void open() { book.add("paid"); } }',
    },
    ['Inbox.java reads ?', 'Post.java writes ?'],
  ],
  [
    'a consumer that receives the object counts even if its topic cannot be traced',
    {
      ...mail,
      'Inbox.java': reader('void listen(Set<Address> all) { consumer.subscribe(Names.sort(all, 1)); }'),
      'Till.java': storeAddress,
    },
    ['Inbox.java reads ?', 'Post.java writes ?'],
  ],
  [
    'two properties of one class keep their own directions',
    {
      ...mail,
      'Inbox.java': reader('void listen(Address from) { consumer.subscribe(List.of(from.replyTopic())); }'),
      'Till.java': 'class Till { void open() { book.add(new Address("paid", "receipts")); } }',
    },
    ['Till.java reads receipts', 'Till.java writes paid'],
  ],
  [
    'a client class that can publish and subscribe gives its creator no direction',
    {
      'link.py': `from kafka import KafkaConsumer, KafkaProducer
class Link:
    def __init__(self, topic):
        self.topic = topic
    def send(self):
        KafkaProducer().send(self.topic)
    def listen(self):
        return KafkaConsumer(self.topic)
`,
      'till.py': 'from link import Link\nlinks.append(Link("paid"))\n',
    },
    ['link.py reads ?', 'link.py writes ?'],
  ],
];

describe('the direction of a topic use', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  for (const [title, files, expected] of cases)
    it(title, async () => {
      folder.write(files);
      const { uses } = await new FolderScan(folder.root, installedGrammars).scan();
      const arrows = uses
        .filter(({ role }) => role !== undefined)
        .map(({ path, role, name }) => `${path} ${role} ${name || '?'}`);
      assert.deepEqual(arrows.sort(), expected);
    });
});
