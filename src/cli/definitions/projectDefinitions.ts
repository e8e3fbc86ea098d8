/** Defines the commands that work on the files of a project. */
import { flag, text } from '../../base/process/optionTable.ts';
import { lintOptions } from '../../services/lint/lintArguments.ts';
import { type CommandDefinition, connectionOptions, formatOption, yesOption } from './commandDefinition.ts';

export const initDefinition = {
  summary: "write the project's cluster file, from its Compose file",
  usage: '[options]',
  description: `Writes .eddy/cluster.json in the current folder. If the project has a Compose file with Kafka, it imports
the brokers, ports, configs and topics. It then also writes .eddy/compose.override.yaml, which connects the
containers to Eddy. Your Compose file is not changed, and nothing is executed.`,
  options: {
    from: text('FILE', 'Compose file to import', {
      multiple: true,
      fallback: 'a prompt if several have Kafka, or without a terminal the one for development',
    }),
    'add-topics': flag('add up to 200 topics that your code uses; in a terminal, Eddy offers that'),
    force: flag('replace existing files'),
    'override-only': flag('write only the override, after you changed brokers, port or containers'),
  },
  notes:
    'Exit codes: 0 success, 2 invalid arguments, an existing file, or a Compose file that cannot be imported.',
  examples: ['--from docker/compose.yaml', '--from compose.yaml --from compose.kafka.yaml --force'],
} satisfies CommandDefinition;

export const applyDefinition = {
  summary: "create the project's topics, schemas and ACLs on a cluster",
  usage: '[options]',
  description: `Compares .eddy/cluster.json with a cluster, shows the plan, and applies it after confirmation.
It can be repeated. It deletes no topic, schema or ACL, and warns of configs that can delete messages.`,
  options: {
    file: text('FILE', 'cluster file', { fallback: 'the nearest .eddy/cluster.json' }),
    yes: yesOption,
    seed: flag('also run the seed files; each run publishes their messages again'),
    env: text('NAME', 'with --seed: environment in .eddy/environments.json, and the name for "@cluster:"'),
    format: formatOption('json has one line for each change, seed file and note'),
    ...connectionOptions,
  },
  notes: `Exit codes: 0 success, 1 not confirmed, or a part of the file cannot be applied, 2 invalid arguments or an
invalid file, 3 a cluster request failed.`,
  examples: ['--seed', '--config client.properties --yes'],
} satisfies CommandDefinition;

export const lintDefinition = {
  summary: 'check the topic names in source code and configuration',
  usage: '[options] [PATH...]',
  description: `Finds topic names in code, configuration and infrastructure files, except those in .gitignore. It reports names
that Kafka does not allow, and names that break the convention in the nearest .eddy/naming.json or the default one.`,
  options: lintOptions,
  notes: `The default PATH is the current folder.
On a terminal, the text is grouped by name. In a file or a pipe, it has one line per location.
Exit codes: 0 success, 1 problems found, 2 invalid arguments, 3 an internal error or an unreadable PATH.`,
  examples: [
    '.',
    '--suggest-convention --write-baseline .',
    '--format sarif --fail-on error services > topics.sarif',
  ],
} satisfies CommandDefinition;

export const renameDefinition = {
  summary: 'rename a topic in source code and configuration',
  usage: '[options] OLD [NEW]',
  description: `Prints the diff that renames a topic in the current folder, and the remaining places that you must check.
Without NEW, it uses the suggestion of "eddy lint". Retry and dead-letter topics follow their topic.
It also searches ignored files, but prints only their paths and line numbers. It never connects to a cluster.
Unless the folder both reads and publishes a topic, standard error has the commands for other repositories.
Standard error also lists the object keys and enum constants that have the old name.`,
  options: {
    yes: flag('apply the diff, to all files or none; the remaining places are not changed'),
    all: flag('instead of OLD, rename every name that breaks the convention'),
    service: lintOptions.service,
  },
  notes:
    'Exit codes: 0 nothing remains, 1 places or names remain, 2 invalid arguments, 3 the scan or a write failed.',
  examples: ['order-created', 'order-created shop.order.event.created.v1 --yes', '--all'],
} satisfies CommandDefinition;
