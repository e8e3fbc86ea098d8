/** Defines `ui`, `mcp` and `completion`. */
import { flag, list, text } from '../../base/process/optionTable.ts';
import {
  type CommandDefinition,
  connectionOptions,
  formatOption,
  readOnlyOption,
} from './commandDefinition.ts';

export const defaultUiPort = '9280';

export const uiDefinition = {
  summary: 'open the dashboard of a cluster in the browser',
  usage: '[options]',
  description: `Serves the dashboard on 127.0.0.1 until Ctrl+C, and prints "ui http://127.0.0.1:${defaultUiPort}/...". The link contains a
secret token. Flow and test messages use the code in the current folder.`,
  options: {
    port: text('PORT', 'port of the dashboard; 0 uses a free port', { fallback: defaultUiPort }),
    origin: text('URL', 'also accept this address of a reverse proxy, and print its link'),
    'no-open': flag('do not open the browser'),
    'allow-writes': flag('allow changes to a cluster that is not a local Eddy, which is otherwise read-only'),
    ...connectionOptions,
  },
  examples: ['--port 0 --no-open', '--config staging.properties'],
} satisfies CommandDefinition;

export const mcpDefinition = {
  summary: 'let a coding agent use a cluster, as an MCP server',
  usage: '[options]',
  description: `Runs an MCP server on standard input and output. An MCP client starts this command.
The server uses the editor's cluster, or the Eddy cluster at EDDY_BOOTSTRAP_SERVERS or on the port in the nearest
.eddy/cluster.json. Otherwise it starts a cluster from that file, on free ports. That cluster stops with the server.`,
  options: {
    workspace: text('DIR', 'the only folder whose files the tools read', { default: '.' }),
    cluster: list('NAME=FILE', 'make the cluster of this client.properties file available, read-only'),
    'allow-writes': list('NAME', 'allow the tools to publish to this cluster'),
    'read-only': readOnlyOption,
  },
  examples: ['--workspace .', '--cluster staging=staging.properties'],
} satisfies CommandDefinition;

export const completionDefinition = {
  summary: 'print a script that completes commands and options in a shell',
  usage: 'bash|zsh|fish|powershell [options]',
  description: `Prints a completion script. To load it, add the line for your shell to its startup file:

  bash                      eval "$(eddy completion bash)"
  zsh                       eval "$(eddy completion zsh)", after compinit
  fish                      eddy completion fish | source
  powershell                eddy completion powershell | Out-String | Invoke-Expression`,
  options: { format: formatOption('json has the subcommands and options of one command per line') },
  examples: ['fish > ~/.config/fish/completions/eddy.fish'],
} satisfies CommandDefinition;
