/** The help of the `apply` command. */
import { apicurioIdHelp, type CommandHelp, connectionOptions, yesOption } from './commandHelp.ts';

export const applyHelp: CommandHelp = {
  summary: "create the project's topics, schemas and ACLs on a cluster",
  usage: '[options]',
  text: `Compares .eddy/cluster.json with a cluster, shows the plan, and applies it after confirmation.
It can be repeated. It deletes no topic, schema or ACL, and warns of configs that can delete messages.

  --file FILE               cluster file to use instead of the nearest .eddy/cluster.json
${yesOption}
  --seed                    also run the seed files; each run publishes their messages again
  --env NAME                with --seed: environment in .eddy/environments.json, and the name for "@cluster:"
  --format text|json        json prints one object per line for each change, seed file and note
${connectionOptions}
  --schema-registry URL     schema registry, optionally with user:password@; default: from --config,
                            EDDY_SCHEMA_REGISTRY_URL or the cluster file
${apicurioIdHelp}

Exit codes: 0 success, 1 not confirmed, or a part of the file cannot be applied, 2 invalid arguments or an
invalid file, 3 a cluster request failed.`,
  examples: ['--seed', '--config client.properties --yes'],
};
