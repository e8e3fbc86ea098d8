/** The keys and values of `.eddy/cluster.json`. `media/cluster.schema.json` is generated from this rule. */

import { aclOperationNames } from '../../client/admin/aclOperations.ts';
import { ruleIds } from '../../cluster/diagnosis/ruleIds.ts';
import { validateTopicName } from '../../formats/naming/validity.ts';
import { getMember } from '../../formats/schema/exactJson.ts';
import {
  annotated,
  boolean,
  both,
  described,
  either,
  integer,
  type JsonRule,
  listOf,
  mapOf,
  matching,
  objectOf,
  oneOf,
  onlyTrue,
  problemAt,
  string,
  valueRule,
} from '../../formats/schema/jsonRules.ts';

export const maxBrokers = 9;
/** The limit of each of the two `listeners` lists. */
const maxListeners = 8;
export const maxPartitions = 10_000;
const compatibilityLevels = [
  'NONE',
  ...['BACKWARD', 'FORWARD', 'FULL'].flatMap((level) => [level, `${level}_TRANSITIVE`]),
];
/** The file has no key for the resource type `user`, to which the token operations apply. */
const aclOperations = aclOperationNames.filter((name) => !/^(?:Unknown|Any)$|Tokens$/.test(name));
const aclResourceKeys = ['topic', 'group', 'transactionalId', 'cluster'];

const port = integer(1, 65_535);
const host = matching(
  /^[A-Za-z0-9_][A-Za-z0-9_.-]*$/,
  (l10n) => l10n.t('a host name such as "kafka"'),
  'Write a host name without a port.',
);
const onePerBroker = { minItems: 1, maxItems: maxBrokers };
const ports = either(port, listOf(port, '[9092, 9192]', onePerBroker));
const hosts = either(host, listOf(host, '["kafka-1", "kafka-2"]', onePerBroker));
const userName = string((l10n) => l10n.t('a user name in quotes'));

const path = described(
  both(
    string((l10n) => l10n.t('a path in quotes')),
    matching(
      /^(?!\/|[A-Za-z]:)[^\\]+$/,
      (l10n) => l10n.t('relative to the folder that contains .eddy, with forward slashes'),
      'Write a relative path with forward slashes.',
    ),
  ),
  'A path relative to the folder that contains .eddy.',
);

const nonEmptyKey: JsonRule = {
  schema: { minLength: 1 },
  check: (key) =>
    key.type === 'string' && key.value === ''
      ? problemAt(key, (l10n) => l10n.t('The key is empty. Write a name between the quotes.'))
      : [],
};

const configTypes = ['string', 'number', 'boolean'];
const configValue = valueRule<string | number | boolean>(
  { type: configTypes },
  (node) => configTypes.includes(node.type),
  (l10n) => l10n.t('a string, a number or a boolean. Write a list as one string with commas'),
);

const topicName = both(nonEmptyKey, {
  schema: {
    pattern: '^(?!\\.{1,2}$)[a-zA-Z0-9._-]{1,249}$',
    patternErrorMessage: 'Use at most 249 ASCII letters, digits, ".", "_", and "-".',
  },
  check: (key) => {
    const reason = key.type === 'string' ? validateTopicName(key.value)?.reason : undefined;
    return reason === undefined ? [] : problemAt(key, (l10n) => l10n.t(reason.template, ...reason.values));
  },
});

const topic = objectOf(
  {
    partitions: described(
      integer(1, maxPartitions),
      "The number of partitions. Defaults to the cluster's num.partitions.",
    ),
    replicationFactor: described(
      integer(1, maxBrokers),
      "The replication factor. Defaults to the cluster's default.replication.factor.",
    ),
    configs: described(
      mapOf(configValue, '{ "cleanup.policy": "compact" }', nonEmptyKey),
      "Kafka's topic configs.",
      { examples: [{ 'cleanup.policy': 'compact' }] },
    ),
  },
  '{ "partitions": 3 }',
);

const registrySettings = objectOf(
  {
    port: described(port, 'The port of the registry.', { examples: [8081] }),
    compatibility: described(oneOf(compatibilityLevels), 'The default compatibility level.'),
  },
  '{ "port": 8081 }, or true or false',
);

const resourceName = matching(
  /^(?:[^*]+\*?|\*)$/,
  (l10n) => l10n.t('a name such as "orders", or a prefix such as "orders.*"'),
  'Write * only at the end of the name.',
);

const aclExample = '{ "user": "alice", "operations": ["Read"], "topic": "orders" }';
const aclKeys = objectOf(
  {
    user: described(userName, 'The user name, or * for all users.'),
    operations: described(
      listOf(oneOf(aclOperations), '["Read", "Write"]', { minItems: 1 }),
      "Kafka's operations.",
    ),
    topic: described(resourceName, 'The topic. A name that ends with * is a prefix.'),
    group: described(resourceName, 'The consumer group. A name that ends with * is a prefix.'),
    transactionalId: described(resourceName, 'The transactional ID. A name that ends with * is a prefix.'),
    cluster: described(onlyTrue, 'Selects the cluster as the resource.'),
    deny: described(boolean, 'Denies the operations instead of allowing them.'),
  },
  aclExample,
  { required: ['user', 'operations'] },
);

const exactlyOneResource: JsonRule = {
  schema: { oneOf: aclResourceKeys.map((key) => ({ required: [key] })) },
  check: (node, name) => {
    const count = aclResourceKeys.filter((key) => getMember(node, key) !== undefined).length;
    if (count === 1) return [];
    return problemAt(node, (l10n) =>
      count === 0
        ? l10n.t('"{0}" has no resource. Add one of: {1}.', name, aclResourceKeys.join(', '))
        : l10n.t('"{0}" has several resources. Write one ACL for each resource.', name),
    );
  },
};

const acl = described(
  both(aclKeys, exactlyOneResource),
  'An ACL for exactly one resource: a topic, a group, a transactional ID or the cluster.',
  {
    defaultSnippets: [
      { label: 'An ACL for a topic', body: { user: '$1', operations: ['Read'], topic: '$2' } },
    ],
  },
);

const listenerSasl = described(
  boolean,
  'If false, the clients of this listener do not log in, even if there are users.',
);

const listener = objectOf(
  {
    port: described(
      ports,
      "The first broker's port on loopback, which the other brokers' ports follow, or a list with one port per broker.",
      { examples: [29092] },
    ),
    advertisedHost: described(host, 'The host name that clients receive in the metadata.', {
      examples: ['localhost'],
    }),
    advertisedPort: described(
      ports,
      'The port or ports that clients receive in the metadata, such as those of a proxy.',
      { examples: [9092] },
    ),
    sasl: listenerSasl,
  },
  '{ "port": 29092 }',
  { required: ['port'] },
);

const containerExample = '{ "host": "kafka", "port": 29092 }';
const requiresAddress = { required: ['host', 'port'] } as const;

const containerListenerKeys = {
  host: described(hosts, 'The host name of the brokers, or a list with one name per broker.', {
    examples: ['kafka'],
  }),
  port: described(
    ports,
    'The port of the first broker, or a list with one port per broker. With one host name, the other brokers use the following ports.',
    { examples: [29092] },
  ),
  loopbackPort: described(
    port,
    "The first broker's port on the host, to which the forwarder connects. By default, it is derived from the file's port.",
    { examples: [19092] },
  ),
  sasl: listenerSasl,
};
const containerListener = objectOf(containerListenerKeys, containerExample, requiresAddress);

const containerRegistry = objectOf(
  {
    host: described(hosts, 'The host name of the registry, or a list of names.', {
      examples: ['schema-registry'],
    }),
    port: described(ports, 'The port of the registry, or a list of ports.', { examples: [8081] }),
    loopbackPort: described(
      port,
      "The registry's port on the host, to which the forwarder connects. By default, it is derived from the file's port.",
      { examples: [19091] },
    ),
  },
  '{ "host": "schema-registry", "port": 8081 }',
  requiresAddress,
);

const containers = objectOf(
  {
    ...containerListenerKeys,
    listeners: described(
      listOf(containerListener, `[${containerExample}]`, { maxItems: maxListeners }),
      'Additional listeners for containers.',
    ),
    schemaRegistry: described(containerRegistry, 'The address of the schema registry.'),
  },
  containerExample,
  requiresAddress,
);

const text = valueRule<string>(
  { type: 'string' },
  (node) => node.type === 'string',
  (l10n) => l10n.t('a string'),
);
const referenceExample = '{ "name": "shop.Money", "subject": "money", "version": 1 }';
const reference = objectOf(
  {
    name: described(text, 'The Avro type, the Protobuf import or the $ref that the schema uses.'),
    subject: described(text, 'A subject of this file.'),
    version: described(integer(1, 2 ** 31 - 1), "The position in that subject's list of versions, from 1."),
  },
  referenceExample,
  { required: ['name', 'subject', 'version'] },
);

const metadata = objectOf(
  {
    tags: described(mapOf(listOf(text, '["PII"]'), '{ "**.email": ["PII"] }'), 'The tags by field path.'),
    properties: described(mapOf(text, '{ "owner": "billing" }'), 'The properties by name.'),
    sensitive: described(listOf(text, '["password"]'), 'The names of the properties that contain secrets.'),
  },
  '{ "properties": { "owner": "billing" } }',
);

const ruleSet = valueRule<object>(
  { type: 'object' },
  (node) => node.type === 'object',
  (l10n) => l10n.t('an object such as {0}', '{ "domainRules": [] }'),
);

const schemaVersion = objectOf(
  {
    file: path,
    references: described(
      listOf(reference, `[${referenceExample}]`),
      'The references. By default, Eddy searches for the files that the schema imports.',
    ),
    metadata: described(metadata, 'The metadata. Defaults to that of the previous version.'),
    ruleSet: described(ruleSet, 'The data contract rules. Defaults to those of the previous version.'),
    skipCompatibilityCheck: described(boolean, 'Registers this version even if it is incompatible.'),
  },
  '{ "file": "v1.avsc" }',
  { required: ['file'] },
);

const versionsExample = '["v1.avsc", "v2.avsc"]';
const subjectSettings = objectOf(
  {
    compatibility: described(oneOf(compatibilityLevels), 'The compatibility level of the subject.'),
    versions: described(
      listOf(either(path, schemaVersion), versionsExample, { minItems: 1 }),
      'The versions, oldest first. Each is a path or an object.',
    ),
  },
  `{ "versions": ${versionsExample} }`,
  { required: ['versions'] },
);
const subject = either(either(path, listOf(path, versionsExample, { minItems: 1 })), subjectSettings);
const password = string((l10n) => l10n.t('a password in quotes'));

const fileKeys = {
  $schema: string((l10n) => l10n.t('a URL in quotes')),
  brokers: described(integer(1, maxBrokers), 'The number of brokers.'),
  port: described(port, 'The port of the first broker. The other brokers use the following ports.', {
    examples: [9092],
  }),
  sasl: described(
    boolean,
    'If false, the clients of the first listener need no login, even if there are users.',
  ),
  listeners: described(
    listOf(listener, '[{ "port": 29092 }]', { maxItems: maxListeners }),
    'Additional listeners for programs on the host.',
  ),
  configs: described(mapOf(configValue, '{ "num.partitions": 1 }', nonEmptyKey), "Kafka's broker configs.", {
    examples: [{ 'num.partitions': 1 }],
  }),
  topics: described(
    mapOf(described(topic, 'A topic.'), '{ "orders": { "partitions": 3 } }', topicName),
    'The topics by name. Removing a topic from the file does not delete it.',
    { defaultSnippets: [{ label: 'A topic', body: { '${1:orders}': { partitions: 3 } } }] },
  ),
  schemaRegistry: described(
    either(registrySettings, boolean),
    'Whether to run a schema registry, or its settings. By default, it runs only if the file has schemas.',
  ),
  schemas: described(
    mapOf(subject, '{ "orders-value": "schemas/order.avsc" }', nonEmptyKey),
    'The schema files by subject. A list holds the versions of a subject, oldest first. An object can also have a compatibility level, references, metadata and rules.',
    { examples: [{ 'orders-value': 'schemas/order.avsc' }] },
  ),
  seed: described(
    listOf(path, '["kafka/seed.kafka"]'),
    'The .kafka files that publish the initial messages, in order.',
  ),
  users: described(
    mapOf(password, '{ "alice": "alice-secret" }', nonEmptyKey),
    'Passwords by user name. If there are users, clients must log in with SASL.',
  ),
  acls: described(listOf(acl, `[${aclExample}]`), 'If there are ACLs, they are enforced.'),
  superUsers: described(listOf(userName, '["admin"]'), 'The users that need no ACL.'),
  containers: described(containers, "The addresses that the project's containers use."),
  terminalVariables: described(
    boolean,
    'Gives new terminals and debug launches KAFKA_BOOTSTRAP_SERVERS and SCHEMA_REGISTRY_URL while the cluster runs.',
  ),
  disabledRules: described(
    listOf(described(oneOf(ruleIds), 'The ID of a rule.'), '["skipped-messages"]'),
    'The diagnosis rules that do not report findings for this project.',
  ),
};

export const clusterFileRule = annotated(objectOf(fileKeys, '{ "topics": { "orders": {} } }'), {
  title: 'The Kafka cluster of a project',
});
