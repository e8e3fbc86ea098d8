/** The help of the `mcp` command. */
import { type CommandHelp, readOnlyHelp } from './commandHelp.ts';

export const mcpHelp: CommandHelp = {
  summary: 'let a coding agent use a cluster, as an MCP server',
  usage: '[options]',
  text: `Runs an MCP server on standard input and output. An MCP client starts this command.
The server uses the editor's cluster, or the Eddy cluster at EDDY_BOOTSTRAP_SERVERS or on the port in the nearest
.eddy/cluster.json. Otherwise it starts a cluster from that file, on free ports. That cluster stops with the server.

  --workspace DIR           the only folder whose files the tools read; default: the current folder
  --cluster NAME=FILE       make the cluster of this client.properties file available, read-only; can be repeated
  --allow-writes NAME       allow the tools to publish to this cluster; can be repeated
${readOnlyHelp}`,
  examples: ['--workspace .', '--cluster staging=staging.properties'],
};
