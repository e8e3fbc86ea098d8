/** The suggestion for a listener whose class is generated from an `.avsc` file. */
// @slow
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../../src/analysis/workspace/folderScan.ts';
import { englishLocalizer } from '../../../../../../src/base/localizer.ts';
import { findNearestChoices } from '../../../../../../src/client/schemas/findNearestChoices.ts';
import { createTopicSample, type TopicSample } from '../../../../../../src/services/run/topicSample.ts';
import { installedGrammars } from '../../../workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../workspace/testFolder.ts';
import { java, listener, resources, springJson } from './jvmProject.ts';

type Files = Record<string, string>;

const schema = (namespace: string, name: string, field: string, type = 'int'): string =>
  JSON.stringify({ type: 'record', namespace, name, fields: [{ name: field, type }] });
const deserializer = (name: string): Files => ({
  [`${resources}/application.properties`]: `spring.kafka.consumer.value-deserializer=${name}`,
});
const project: Files = {
  ...deserializer('io.confluent.kafka.serializers.KafkaAvroDeserializer'),
  'avro/Placed.avsc': schema('old', 'Placed', 'dollars'),
  'avro/order_placed.avsc': schema('shop.events', 'Placed', 'cents'),
  'avro/paid.avsc': schema('shop', 'Paid', 'card'),
  ...java(`import shop.events.Placed;\n${listener('Placed event')}`),
};

async function createSample(files: Files, typeName?: string): Promise<TopicSample> {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write({ ...project, ...files });
    const { root } = folder;
    const found = await new FolderScan(root, installedGrammars).findTopicPayloads('orders');
    const choices = await findNearestChoices(root, root);
    const schemas = { registry: undefined, choices, folder: root, l10n: englishLocalizer };
    return await createTopicSample('orders', { found, schemas }, typeName, '--type');
  } finally {
    folder.remove();
  }
}

const listFields = ({ line }: TopicSample): readonly string[] => Object.keys(JSON.parse(line).value);

describe('the sample for a listener of a generated Avro class', () => {
  it('uses the schema with the full name of the class, whatever the name of its file', async () => {
    const sample = await createSample({});
    assert.deepEqual(listFields(sample), ['cents']);
    assert.equal(sample.source, 'Suggested from order_placed.avsc');
    assert.equal(sample.location?.path, 'avro/order_placed.avsc');
    assert.deepEqual([sample.text.valueFormat, sample.text.valueSchema], ['avro', 'avro/order_placed.avsc']);
  });

  it('uses the schema of a generated class that is checked in', async () => {
    const files = java(
      'class Paid extends org.apache.avro.specific.SpecificRecordBase {}',
      listener('Paid event'),
    );
    assert.deepEqual(listFields(await createSample(files)), ['card']);
  });

  it('uses the schema of the selected handler', async () => {
    const files = java(`import shop.events.Placed;
      @KafkaListener(topics = "orders") class Orders {
        @KafkaHandler void on(Placed event) {}
        @KafkaHandler void on(Paid event) {} }`);
    assert.deepEqual(listFields(await createSample(files, 'Paid')), ['card']);
  });

  it('sends no schema ID to a deserializer that uses no registry', async () => {
    const own = java('import org.apache.avro.io.DecoderFactory;\nclass AvroDeserializer {}');
    const { text } = await createSample({ ...own, ...deserializer('shop.AvroDeserializer') });
    assert.deepEqual([text.valueFormat, text.valueSchema], ['avro(avro/order_placed.avsc)', undefined]);
  });

  it('sends no Avro to a JSON deserializer', async () => {
    assert.equal((await createSample(deserializer(springJson))).text.valueFormat, '');
  });

  it('reports an invalid schema', async () => {
    const files = { 'avro/order_placed.avsc': schema('shop.events', 'Placed', 'cents', 'Money') };
    assert.match((await createSample(files)).source, /order_placed\.avsc cannot be read: .*Money/);
  });
});
