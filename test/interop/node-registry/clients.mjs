/**
 * Runs the two JavaScript registry clients. registryClients.test.ts describes the input and output.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const [installed, name, mode, url, folder] = process.argv.slice(2);
const load = createRequire(join(installed, 'package.json'));
const textOf = (file) => readFileSync(join(folder, file), 'utf8');
const definitions = { avro: ['AVRO', textOf('order.avsc')], json: ['JSON', textOf('order.json')] };

const client = name === 'kafkajs' ? kafkajs() : confluent();
for await (const line of createInterface({ input: process.stdin })) {
  const [form, topic, text] = line.split('\t');
  if (mode === 'write') console.log((await client.write(form, topic, JSON.parse(text))).toString('hex'));
  else console.log(JSON.stringify(await client.read(form, topic, Buffer.from(text, 'hex'))));
}

function kafkajs() {
  const { SchemaRegistry } = load('@kafkajs/confluent-schema-registry');
  const registry = new SchemaRegistry({ host: url });
  async function protobuf() {
    const subject = 'people/customer.proto';
    await registry.register({ type: 'PROTOBUF', schema: textOf(subject) }, { subject });
    return ['PROTOBUF', textOf('order.proto'), [{ name: subject, subject, version: 1 }]];
  }
  return {
    async write(form, topic, value) {
      const [type, schema, references] = definitions[form] ?? (await protobuf());
      const { id } = await registry.register({ type, schema, references }, { subject: `${topic}-value` });
      return registry.encode(id, value);
    },
    read: (_form, _topic, bytes) => registry.decode(bytes),
  };
}

function confluent() {
  const serdes = load('@confluentinc/schemaregistry');
  const { createFileRegistry, createMutableRegistry, fromBinary, fromJson } = load('@bufbuild/protobuf');
  const { FileDescriptorSetSchema } = load('@bufbuild/protobuf/wkt');
  const files = createFileRegistry(
    fromBinary(FileDescriptorSetSchema, readFileSync(join(folder, 'order.pb'))),
  );
  const messages = { protobuf: files.getMessage('shop.Order'), nested: files.getMessage('shop.Order.Copy') };
  const registry = new serdes.SchemaRegistryClient({ baseURLs: [url] });
  const open = (form, role, config) =>
    new serdes[`${{ avro: 'Avro', json: 'Json' }[form] ?? 'Protobuf'}${role}`](
      registry,
      serdes.SerdeType.VALUE,
      config,
    );
  return {
    async write(form, topic, value) {
      if (form in messages) {
        const config = { autoRegisterSchemas: true, registry: createMutableRegistry(files) };
        return open(form, 'Serializer', config).serialize(topic, fromJson(messages[form], value));
      }
      const [schemaType, schema] = definitions[form];
      await registry.register(`${topic}-value`, { schemaType, schema });
      return open(form, 'Serializer', { useLatestVersion: true }).serialize(topic, value);
    },
    async read(form, topic, bytes) {
      const value = await open(form, 'Deserializer', {}).deserialize(topic, bytes);
      return JSON.parse(JSON.stringify(value, (key, member) => (key === '$typeName' ? undefined : member)));
    },
  };
}
