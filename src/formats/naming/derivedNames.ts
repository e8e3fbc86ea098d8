/**
 * Recognizes topic names that a tool such as Debezium derives from its configuration. If such a name is
 * changed only in the code, the code and the tool no longer use the same topic.
 */
import { type Sentence, sentence } from './sentence.ts';

/**
 * Describes the topic names that result from one setting of a Kafka Connect connector. It is plain data
 * because it is sent between threads.
 */
export interface ConnectorRule {
  /** A regular expression for the whole topic name. */
  readonly pattern: string;
  readonly setting: string;
  /** The file that defines the connector. */
  readonly path: string;
}

/**
 * The regular expression for the variable part of a routed topic name. The connector reads this part from a
 * database row.
 */
export const routedValue = '[\\w-]+';

const connectorPath =
  /connect|debezium|dbz|cdc|outbox|(?<!re)source|regist|compose|postgres|mysql|mongo|mirror/i;
const configFile = /\.(?:json|ya?ml|properties|sh|k?sql|tf)(?:\.\w+)?$/;
const settingName = /topic\.prefix|database\.server\.name|source\.cluster\.alias|route\.topic\.replacement/;
const assignment = /\\?["']?\s*[:=]\s*\\?["']?/;
const settingValue = /(?:\\\$|[\w.${}-])+/;
/** Matches JSON, YAML, properties and SQL, also inside a quoted shell argument. */
const namingSetting = new RegExp(
  `\\b(${settingName.source})${assignment.source}(${settingValue.source})`,
  'g',
);

/**
 * Returns true if the file may define a connector. It tests only the path, so that most files do not have to
 * be read.
 */
export function mayDefineConnector(path: string): boolean {
  return configFile.test(path) && connectorPath.test(path.split('/').slice(-2).join('/'));
}

export function findConnectorRules(path: string, text: string): readonly ConnectorRule[] {
  if (!/debezium|connector/i.test(text)) return [];
  return [...text.matchAll(namingSetting)].flatMap(([, setting = '', value = '']) => {
    const pattern = topicPattern(setting, value.replaceAll('\\', ''), text);
    return pattern === undefined ? [] : [{ pattern, setting, path }];
  });
}

function topicPattern(setting: string, value: string, text: string): string | undefined {
  const literals = value.split(/\$+\{[^}]*\}/);
  // Without literal text, the pattern would match every name.
  if (!/[a-z]/i.test(literals.join(''))) return undefined;
  const pattern = literals.map((literal) => literal.replace(/[.${}]/g, '\\$&')).join(routedValue);
  if (setting === 'route.topic.replacement') return literals.length > 1 ? pattern : undefined;
  if (setting === 'source.cluster.alias') return `${pattern}\\..+`;
  // The JDBC source connector appends the table name without a separator.
  if (text.includes('JdbcSourceConnector') && !/debezium/i.test(text)) return `${pattern}.+`;
  return `${pattern}\\.(?:transaction|[\\w-]+(?:\\.[\\w-]+){1,2})`;
}

/** Explains which tool derives the name and what to change instead. Returns undefined for any other name. */
export function explainDerivedName(name: string, rules: readonly ConnectorRule[] = []): Sentence | undefined {
  const rule = rules.find(({ pattern }) => new RegExp(`^${pattern}$`).test(name));
  if (rule !== undefined) {
    return sentence(
      'A connector derives "{0}" from {1} in {2}. If you rename it only here, it no longer matches the topic. Change the connector configuration first, or ignore the name.',
      name,
      rule.setting,
      rule.path.slice(rule.path.lastIndexOf('/') + 1),
    );
  }
  if (/^outbox\.event\.[\w-]+$/.test(name)) {
    return sentence(
      'The Debezium outbox router derives "{0}" from the aggregate type. If you rename it only here, it no longer matches the topic. Change route.topic.replacement in the connector first, or ignore the name.',
      name,
    );
  }
  if (/^[\w-]+\.[\w-]+\.(?:\w+_)?outbox(?:_?(?:events?|messages?|table))?$/i.test(name)) {
    return sentence(
      'Debezium derives names like "{0}" from the topic prefix, schema, and table. If you rename it only here, it no longer matches the topic. Add a routing transform to the connector first, or ignore the name.',
      name,
    );
  }
  if (/^[a-zA-Z]\w*-(?:in|out)-\d$/.test(name)) {
    return sentence(
      'Spring Cloud Stream derives "{0}" from the function name. To use another topic, set spring.cloud.stream.bindings.{0}.destination.',
      name,
    );
  }
  return undefined;
}
