/** Tests code that compares the topic of a record with a string, in each language. */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';

const programs: Readonly<Record<string, readonly [text: string, names: readonly string[]]>> = {
  'a.ts': [
    `import { Kafka } from 'kafkajs';
export const on = ({ topic }) => {
  if (topic === 'letters') go();
  switch (topic) { case 'parcels': stop(); }
  if (topic === '..') refuse();
  if (title === 'stamps') go();
};
`,
    ['letters', 'parcels'],
  ],
  'a.py': [
    `from aiokafka import AIOKafkaConsumer
async def run(consumer):
  async for record in consumer:
    if record.topic == "letters": pass
    elif record.key == "parcels": pass
def send(subject, topic: str):
  return subject if topic == "mail" else topic
`,
    ['letters'],
  ],
  'A.java': [
    `import org.apache.kafka.clients.consumer.ConsumerRecord;
class A {
  void on(ConsumerRecord<String, String> record) {
    if (record.topic().equals("letters")) return;
    switch (record.topic()) { case "parcels": break; default: return; }
    if (record.key().equals("stamps")) return;
  }
}
`,
    ['letters', 'parcels'],
  ],
  'a.go': [
    `package a
import "github.com/segmentio/kafka-go"
func on(m kafka.Message) {
  if m.Topic == "letters" { return }
  switch m.Topic {
  case "parcels":
    return
  }
}
`,
    ['letters', 'parcels'],
  ],
  'A.cs': [
    `using Confluent.Kafka;
class A { bool On(ConsumeResult<string, string> r) => r.Topic == "letters" || r.Key == "parcels"; }
`,
    ['letters'],
  ],
};

describe('a topic that is compared with a string', () => {
  for (const [path, [text, expected]] of Object.entries(programs)) {
    it(path, async () => {
      const { names } = await findNamesInFile(installedGrammars, { path, text, topicProperties: new Set() });
      assert.deepEqual(
        names.map(({ name }) => name),
        expected,
      );
    });
  }
});
