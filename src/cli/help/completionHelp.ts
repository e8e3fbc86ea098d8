/** The help of the `completion` command. */
import type { CommandHelp } from './commandHelp.ts';

export const completionHelp: CommandHelp = {
  summary: 'print a script that completes commands and options in a shell',
  usage: 'bash|zsh|fish|powershell [options]',
  text: `Prints a completion script. To load it, add the line for your shell to its startup file:

  bash                      eval "$(eddy completion bash)"
  zsh                       eval "$(eddy completion zsh)", after compinit
  fish                      eddy completion fish | source
  powershell                eddy completion powershell | Out-String | Invoke-Expression

  --format text             text, or json with the subcommands and options of one command per line`,
  examples: ['fish > ~/.config/fish/completions/eddy.fish'],
};
