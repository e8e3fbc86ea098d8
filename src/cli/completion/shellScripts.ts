/**
 * Generates the completion script of each shell. All scripts complete a command, then its subcommand, options
 * and option values. Everywhere else, and after `--`, they complete file names.
 */
import type { CommandCompletion } from './completionTable.ts';

type Table = readonly CommandCompletion[];

export const shellScripts: ReadonlyMap<string, (table: Table) => string> = new Map([
  ['bash', bashScript],
  ['zsh', zshScript],
  ['fish', fishScript],
  ['powershell', powerShellScript],
]);

/**
 * Returns the candidates for each context. A context is empty for the first word. Otherwise it is the command
 * and the previous word, or the command and `-` if the current word starts an option.
 */
function candidatesByContext(table: Table): readonly (readonly [string, readonly string[]])[] {
  const contexts = table.flatMap(({ command, subcommands, options, values }) =>
    Object.entries({ [command]: subcommands, '-': options, ...values })
      .filter(([, words]) => words.length > 0)
      .map(([previous, words]) => [`${command} ${previous}`, words] as const),
  );
  return [['', table.map(({ command }) => command)], ...contexts];
}

/** A `case` statement for bash and zsh, which sets the array `candidates`. */
function caseStatement(table: Table): string {
  const branches = candidatesByContext(table).map(
    ([context, words]) => `    '${context}') candidates=(${words.join(' ')}) ;;\n`,
  );
  return `  case $key in\n${branches.join('')}  esac`;
}

function bashScript(table: Table): string {
  return `_eddy() {
  local current=\${COMP_WORDS[COMP_CWORD]} key="\${COMP_WORDS[1]} \${COMP_WORDS[COMP_CWORD-1]}" candidates=()
  [[ $current == -* ]] && key="\${COMP_WORDS[1]} -"
  [[ $COMP_CWORD == 1 ]] && key=''
  [[ " \${COMP_WORDS[*]:0:COMP_CWORD} " == *' -- '* ]] && key=--
${caseStatement(table)}
  COMPREPLY=($(compgen -W "\${candidates[*]}" -- "$current"))
}
complete -o default -F _eddy eddy
`;
}

function zshScript(table: Table): string {
  return `_eddy() {
  local key="$words[2] $words[CURRENT-1]"
  local -a candidates
  [[ $PREFIX == -* ]] && key="$words[2] -"
  (( CURRENT == 2 )) && key=''
  [[ " $words[1,CURRENT-1] " == *' -- '* ]] && key=--
${caseStatement(table)}
  if (( $#candidates )); then compadd -a candidates; else _files; fi
}
compdef _eddy eddy
`;
}

function fishScript(table: Table): string {
  const branches = candidatesByContext(table).map(
    ([context, words]) => `    case '${context}'\n      printf '%s\\n' ${words.join(' ')}\n`,
  );
  return `function __eddy_candidates
  set -l words (commandline -opc)
  set -l key "$words[2] $words[-1]"
  string match -q -- '-*' (commandline -ct); and set key "$words[2] -"
  test (count $words) = 1; and set key ''
  contains -- -- $words; and return 1
  switch $key
${branches.join('')}    case '*'
      return 1
  end
end
complete -c eddy -f -n '__eddy_candidates >/dev/null' -a '(__eddy_candidates)'
`;
}

function powerShellScript(table: Table): string {
  const entries = candidatesByContext(table).map(
    ([context, words]) => `    '${context}' = '${words.join(' ')}'\n`,
  );
  return `Register-ArgumentCompleter -Native -CommandName eddy -ScriptBlock {
  param($current, $command, $cursor)
  $candidates = @{
${entries.join('')}  }
  $words = @($command.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor } | ForEach-Object { "$_" })
  $key = "$($words[1]) $($words[-1])"
  if ($current -like '-*') { $key = "$($words[1]) -" }
  if ($words.Count -eq 1) { $key = '' }
  if ($words -contains '--' -or -not $candidates.ContainsKey($key)) { return }
  $candidates[$key].Split(' ') | Where-Object { $_.StartsWith($current) }
}
`;
}
