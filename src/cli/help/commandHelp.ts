/** The structure of a command's help, and the lines that several commands share. */

export interface CommandHelp {
  /** The line in the list of commands. It has at most 67 characters. */
  readonly summary: string;
  /** The arguments after the name of the command. */
  readonly usage: string;
  /** The description and the options. Each option starts a line, after two spaces. */
  readonly text: string;
  /** The arguments of each example, without the name of the command. */
  readonly examples: readonly string[];
}

export const readOnlyHelp =
  '  --read-only               reject every change, including commits; the same as EDDY_READ_ONLY=1';

export const connectionOptions = `  --bootstrap-servers LIST  brokers to connect to, as host:port,host:port; default: EDDY_BOOTSTRAP_SERVERS,
                            then the port in the nearest .eddy/cluster.json, then 127.0.0.1:9092
  --config FILE             client.properties of a Java client, with the brokers, TLS settings and login
${readOnlyHelp}`;

/** For commands that need no registry. Completion omits the last line, which starts with no option. */
export const brokerOnlyOptions = `${connectionOptions}
  This command also accepts --schema-registry and --apicurio-id, but does not use them.`;

export const yesOption =
  '  --yes                     do not prompt for confirmation; required without a terminal';

export const apicurioIdHelp = `  --apicurio-id content-4|content-8|global-4|global-8
                            the kind of Apicurio's schema ID before the data, and its size in bytes`;
