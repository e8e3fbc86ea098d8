/** The structure of a command's definition, and the options that several commands share. */
import { choice, flag, type OptionTable, text } from '../../base/process/optionTable.ts';

export interface CommandDefinition {
  /** The line in the list of commands. It has at most 67 characters. */
  readonly summary: string;
  /** The arguments after the name of the command. Subcommands come first, separated by `|`. */
  readonly usage: string;
  readonly description: string;
  readonly options: OptionTable;
  /** The text after the options, with the exit codes. */
  readonly notes?: string;
  /** The arguments of each example, without the name of the command. */
  readonly examples: readonly string[];
}

export const readOnlyOption = flag('reject every change, including commits; the same as EDDY_READ_ONLY=1');
export const yesOption = flag('do not prompt for confirmation; required without a terminal');

export const connectionOptions = {
  'bootstrap-servers': text('LIST', 'brokers to connect to, as host:port,host:port', {
    fallback: 'EDDY_BOOTSTRAP_SERVERS, then the port in the nearest .eddy/cluster.json, then 127.0.0.1:9092',
  }),
  config: text('FILE', 'client.properties of a Java client, with the brokers, TLS settings and login'),
  'schema-registry': text('URL', 'schema registry, optionally with user:password@', {
    fallback:
      'from --config, EDDY_SCHEMA_REGISTRY_URL or the cluster file, else that of a local Eddy cluster',
  }),
  'apicurio-id': choice(
    ['content-4', 'content-8', 'global-4', 'global-8'],
    "the kind of Apicurio's schema ID before the data, and its size in bytes",
  ),
  'read-only': readOnlyOption,
};

/** The connection options of a command that needs no registry. */
export const brokerOnlyOptions = {
  ...connectionOptions,
  'schema-registry': { ...connectionOptions['schema-registry'], isUnused: true },
  'apicurio-id': { ...connectionOptions['apicurio-id'], isUnused: true },
};

export function formatOption(description = 'output format') {
  return choice(['text', 'json'], description, { default: 'text' });
}
