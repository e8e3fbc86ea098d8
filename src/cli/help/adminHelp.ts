/** The help of the administration commands: `topic`, `group` and `schema`. */
import { brokerOnlyOptions, type CommandHelp, readOnlyHelp, yesOption } from './commandHelp.ts';

const formatOption = '  --format text             text or json';

const exitCodes =
  'Exit codes: 0 success, 1 not confirmed, 2 invalid arguments or missing --yes, 3 a cluster request failed.';

export const topicHelp: CommandHelp = {
  summary: 'create, describe, alter, purge or delete a topic',
  usage: 'create|describe|alter|purge|delete NAME [options]',
  text: `Manages one topic. To list the topics, run "eddy topics". purge deletes all messages and keeps the topic.
Purging, deleting, adding partitions, and a config that can delete messages need confirmation after a preview.

  --partitions N            create, alter: total number of partitions; default: the cluster's
  --replication-factor N    create: number of replicas of each partition; default: the cluster's
  --set NAME=VALUE          create, alter: set a topic config; can be repeated
  --unset NAME              alter: reset a topic config to its default; can be repeated
  --all                     describe: also print the configs that are not set on the topic
${yesOption}
${formatOption}
${brokerOnlyOptions}

${exitCodes}`,
  examples: [
    'create orders --partitions 3 --set cleanup.policy=compact',
    'alter orders --partitions 6 --unset cleanup.policy',
    'purge orders',
    'delete orders --yes',
  ],
};

export const groupHelp: CommandHelp = {
  summary: 'describe or delete a consumer group, or reset its offsets',
  usage: 'describe|reset|delete NAME [options]',
  text: `Manages one consumer group. To list the groups, run "eddy groups". reset and delete need a group whose
consumers have stopped, and confirmation after a preview.

  --topic TOPIC             reset: the topic whose offsets are reset; delete: delete only this topic's offsets
  --all-topics              reset: every topic in which the group has an offset, to earliest, latest or a time
  --partition 0,2-3         reset: only these partitions; default: all
  --to earliest|latest|TIME|OFFSET
                            reset: the new position of the group
  --shift N                 reset: move the committed offsets by N instead; a negative N moves back
  --assume-stopped          treat a silent or disconnected consumer as stopped, although it may still be running
${yesOption}
${formatOption}
${brokerOnlyOptions}

A time is 2026-11-22T14:05, 14:05 (today), epoch milliseconds, or an age such as 10m or 1.5h (ms, s, m, h, d).
${exitCodes}`,
  examples: [
    'describe billing',
    'reset billing --topic orders --to earliest',
    'reset billing --all-topics --to 09:00',
    'reset billing --topic orders --partition 2 --shift 1',
  ],
};

export const schemaHelp: CommandHelp = {
  summary: 'list, print, register or check the schemas of a registry',
  usage: 'list|get|register|check [SUBJECT [FILE]] [options]',
  text: `Works with a schema registry, and needs no broker. FILE is an .avsc, .proto or .json file.

  list                      print the subjects with their latest versions
  get SUBJECT               print a schema
  register SUBJECT FILE     register the file, and the files that it references
  check SUBJECT FILE        check that the subject would accept the file; changes nothing

  --version latest          get: the version to print
${formatOption}
  --schema-registry URL     schema registry, optionally with user:password@; default: from --config,
                            EDDY_SCHEMA_REGISTRY_URL or the nearest .eddy/cluster.json
  --config FILE             client.properties of a Java client, with schema.registry.url and its login
  --bootstrap-servers LIST  select another cluster, so that the project's registry is not the default
${readOnlyHelp}
  This command also accepts --apicurio-id, but does not use it.

Exit codes: 0 success, 1 the schema is incompatible, 2 invalid arguments or file, 3 a registry request failed.`,
  examples: [
    'list --schema-registry http://127.0.0.1:8081',
    'check orders-value order.avsc --config client.properties',
  ],
};
